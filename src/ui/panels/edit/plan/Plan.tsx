/** The dialog shown after an import. It simulates ahead and says for each app where it runs, or why it does not. */
import { IMPORT_TEXTS } from '#content/locales/features/import.ts'
import { appsAt } from '#derive/trace/seriesIndex.ts'
import { historyOf } from '#derive/history/history.ts'
import { type Upgrade, measureUpgrade } from '#derive/history/service.ts'
import type { AppPoint } from '#model/trace/series.ts'
import { importPlanStore, type RefusedApp } from '#store/links/importPlan.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { type ReactNode, useEffect } from 'react'
import { useStore } from 'zustand'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useGrowingBranch, useSession, useWords } from '../../../widgets/context.ts'
import { DialogFrame } from '../../../widgets/DialogFrame.tsx'
import { Icon } from '../../../widgets/Icon.tsx'
import { importedAppOutcome } from './outcome.ts'
import styles from './plan.module.css'

/**
 * Virtual ms after the last submit within which the outcome is known: images are pulled, and health checks have passed.
 */
const HORIZON_MS = 60_000
/** Limit for rolling upgrades, which replace one instance after the other. */
const UPGRADE_HORIZON_MS = 900_000
const RECORDS_AT_ONCE = 20_000
const MAX_AGENTS = 4

/** Simulates the run up to the virtual ms `horizon`; returns false until then. */
function useSimulatedUntil(horizon: number): boolean {
  const { opener } = useApp()
  const { trace, halted, revision } = useGrowingBranch()
  const settled = halted !== null || (trace.at[trace.count - 1] ?? 0) >= horizon
  // Each move of the cursor replaces the worker's target with a nearer one, so the request is repeated.
  const cursor = useSession((session) => (settled ? null : session.cursor))
  useEffect(() => {
    if (!settled) opener.writer.simulateUpTo(trace.count + RECORDS_AT_ONCE)
  }, [opener, trace, settled, revision, cursor])
  return settled
}

interface RowProps {
  readonly id: string
  readonly point: AppPoint | undefined
  /** The upgrade of an app that was already running, else null. */
  readonly upgrade: Upgrade | null
  readonly settled: boolean
}

function ImportedAppRow({ id, point, upgrade, settled }: RowProps): ReactNode {
  const { panels } = useApp()
  const words = useWords(IMPORT_TEXTS)
  const outcome = importedAppOutcome(point)
  const wanted = point?.wanted ?? 0
  const state = outcome.kind === 'runs' ? 'runs' : settled ? 'waits' : 'busy'
  const text = (): string => {
    switch (outcome.kind) {
      case 'runs': {
        const names = outcome.agents.slice(0, MAX_AGENTS)
        const more = outcome.agents.length > MAX_AGENTS ? [`+${outcome.agents.length - MAX_AGENTS}`] : []
        return names.length === 0
          ? words.t('plan.stopped')
          : words.t('plan.runs', { where: words.series([...names, ...more]) })
      }
      case 'waits': {
        const reasons = outcome.reasons.slice(0, 2).map((reason) => words.maybe(`reason.${reason}`, {}, reason))
        return words.t('plan.waits', { running: outcome.running, wanted, why: words.series(reasons) })
      }
      case 'starts':
        return words.t(settled ? 'plan.stuck' : 'plan.starts', { running: outcome.running, wanted })
      case 'ends':
        return words.t('plan.ends')
      case 'none':
        return words.t(settled ? 'plan.none' : 'plan.soon')
    }
  }
  const upgradeText = (): string => {
    if (!upgrade) return ''
    const { tookMs, least, most } = upgrade
    if (tookMs !== null) return words.t('plan.upgraded', { seconds: Math.ceil(tookMs / 1000), least, most })
    return words.t(settled ? 'plan.upgradeStuck' : 'plan.upgrades', { fresh: point?.serving ?? 0, wanted })
  }
  return (
    <li className={styles.row} data-state={state}>
      <Icon name={state === 'runs' ? 'check' : state === 'waits' ? 'warning' : 'info'} />
      <b>{id}</b>
      <span>{[upgradeText(), text()].filter(Boolean).join(' ')}</span>
      {state === 'waits' ? <Button onClick={() => openDialog(panels, 'why', id)}>{words.t('apps.why')}</Button> : null}
    </li>
  )
}

function RefusedAppRow({ app: { id, text, problems } }: { readonly app: RefusedApp }): ReactNode {
  const { panels, intents } = useApp()
  const say = useWords(IMPORT_TEXTS).t
  const correct = (): void => {
    intents.setDraft('submit', text)
    openDialog(panels, 'submit')
  }
  const [first] = problems
  const { path = '', words = '', advice = null } = first ?? {}
  const verdict = [path === '/' ? '' : path, words].filter(Boolean).join(': ')
  const adviceText = advice && (say as (key: string, params: object) => string)(`advice.${advice.key}`, advice.params)
  return (
    <li className={styles.row} data-state="refused">
      <Icon name="warning" />
      <b>{id}</b>
      <span>
        {say('plan.refused', { words: adviceText ?? verdict })}
        {adviceText ? <small lang="en">{verdict}</small> : null}
      </span>
      <Button onClick={correct}>{say('plan.mend')}</Button>
    </li>
  )
}

/** Whether an app runs; apps with problems are listed first. */
function isRunning({ point }: Pick<RowProps, 'point'>): boolean {
  return importedAppOutcome(point).kind === 'runs'
}

export function Plan(): ReactNode {
  const { t, maybe } = useWords(IMPORT_TEXTS)
  const { apps, refused, unknownFiles, changed, changedAtMs, openInNewCluster } = useStore(importPlanStore)
  const { trace, scenario, document } = useGrowingBranch()
  const upgrades = new Map(
    historyOf({ trace, scenario })
      .workloads.filter(({ id }) => changed.has(id))
      .map((app) => [app.id, measureUpgrade(app, changedAtMs)]),
  )
  const last = document.actions?.at(-1)?.atMs ?? 0
  const ends = [...upgrades.values()].map((upgrade) =>
    upgrade?.tookMs === null ? last + UPGRADE_HORIZON_MS : changedAtMs + (upgrade?.tookMs ?? 0),
  )
  const horizon = Math.max(last + HORIZON_MS, ...ends)
  // The worker may be far beyond the horizon; the outcome must not depend on its speed.
  const points = new Map(appsAt(trace, trace.ordinalAt(horizon)).map(({ point }) => [point.id, point]))
  const rows = apps.map((id) => ({ id, point: points.get(id), upgrade: upgrades.get(id) ?? null }))
  const settled = useSimulatedUntil(horizon)
  const running = rows.filter(isRunning).length
  const inOrder = settled ? rows.toSorted((a, b) => Number(isRunning(a)) - Number(isRunning(b))) : rows
  return (
    <DialogFrame
      title={t('plan.title')}
      size="wide"
      actions={openInNewCluster === null ? null : <Button onClick={openInNewCluster}>{t('notice.import.dcos')}</Button>}
    >
      <p className={styles.sum} aria-live="polite">
        {t('plan.sum', { running, count: rows.length, refused: refused.length })}
      </p>
      <ul aria-label={t('plan.title')} aria-busy={!settled}>
        {refused.map((app) => (
          <RefusedAppRow key={`${app.name} ${app.id}`} app={app} />
        ))}
        {unknownFiles.map(({ name, what }) => (
          <li key={name} className={styles.row} data-state="refused">
            <Icon name="warning" />
            <b>{name}</b>
            <span>{maybe(`foreign.${what}`, {}, what)}</span>
          </li>
        ))}
        {inOrder.map((row) => (
          <ImportedAppRow key={row.id} {...row} settled={settled} />
        ))}
      </ul>
    </DialogFrame>
  )
}
