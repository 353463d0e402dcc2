/** The dialog shown after an import. It simulates ahead and says for each app where it runs, or why it does not. */
import { IMPORT_TEXTS } from '#content/locales/features/import.ts'
import { appsAt } from '#derive/trace/seriesIndex.ts'
import { historyOf } from '#derive/history/history.ts'
import { type Upgrade, measureUpgrade } from '#derive/history/service.ts'
import { type AppState, appStateAt, classifyAppStatus } from '#derive/history/appState.ts'
import { importPlanStore, type RefusedApp } from '#store/links/importPlan.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { type ReactNode, useEffect } from 'react'
import { useStore } from 'zustand'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useGrowingBranch, useSession, useWords } from '../../../widgets/context.ts'
import { DialogFrame } from '../../../widgets/DialogFrame.tsx'
import { Icon } from '../../../widgets/Icon.tsx'
import { causeText } from '../../inspect/apps/causeText.ts'
import styles from './plan.module.css'

/**
 * Virtual ms after the last submit within which the outcome is known: images are pulled, and health checks have passed.
 */
const HORIZON_MS = 60_000
/** Limit for rolling upgrades, which replace one instance after the other. */
const UPGRADE_HORIZON_MS = 900_000
const RECORDS_AT_ONCE = 20_000
const MAX_AGENTS = 4

/** The virtual time at which the outcome is read. It moves as the simulation finds that an upgrade starts or ends. */
function outcomeHorizonMs(upgrades: readonly (Upgrade | null)[], changedAtMs: number, lastSubmitMs: number): number {
  const upgradeEnds = upgrades.map((upgrade) => {
    if (upgrade === null) return changedAtMs // Not started.
    if (upgrade.tookMs === null) return lastSubmitMs + UPGRADE_HORIZON_MS // Not finished.
    return changedAtMs + upgrade.tookMs
  })
  return Math.max(lastSubmitMs + HORIZON_MS, ...upgradeEnds)
}

/** Simulates the run up to the virtual ms `horizon`; returns false until then. */
function useSimulatedUntil(horizon: number): boolean {
  const { opener } = useApp()
  const { trace, halted, revision } = useGrowingBranch()
  const settled = halted !== null || (trace.at[trace.count - 1] ?? 0) >= horizon
  // Each move of the cursor replaces the worker's target with a nearer one, so the request is repeated.
  const cursor = useSession((session) => (settled ? null : session.cursor))
  useEffect(() => {
    if (!settled) opener.writer.lookAhead.simulateUpTo(trace.count + RECORDS_AT_ONCE)
  }, [opener, trace, settled, revision, cursor])
  return settled
}

interface RowProps {
  readonly id: string
  /** Null if Marathon does not know the app. */
  readonly app: AppState | null
  /** Why it waits, in a few words, if that is known. */
  readonly cause: string | null
  /** The upgrade of an app that was already running, else null. */
  readonly upgrade: Upgrade | null
  /** Whether the simulation has reached the time at which the outcome is read. */
  readonly settled: boolean
}

/** Whether all wanted instances of an app run (none, if it is scaled to 0), and its deployment is over. */
function isDeployed({ app }: Pick<RowProps, 'app'>): boolean {
  return app !== null && !app.counts.deploying && ['runs', 'stopped'].includes(classifyAppStatus(app))
}

function ImportedAppRow({ id, app, cause, upgrade, settled }: RowProps): ReactNode {
  const { panels } = useApp()
  const words = useWords(IMPORT_TEXTS)
  const { running = 0, wanted = 0 } = app?.counts ?? {}
  const state = isDeployed({ app }) ? 'runs' : settled ? 'waits' : 'busy'
  const text = (): string => {
    if (!app) return words.t(settled ? 'plan.none' : 'plan.soon')
    if (wanted === 0) return words.t('plan.stopped')
    if (app.isLooping) return words.t('plan.crashLoop')
    if (cause !== null) return words.t('plan.waits', { running, wanted, why: cause })
    if (state !== 'runs') return words.t(settled ? 'plan.stuck' : 'plan.starts', { running, wanted })
    const agents = [...new Set(app.tasks.filter((task) => task.state === 'running').map(({ agent }) => agent))]
    const more = agents.length > MAX_AGENTS ? [`+${agents.length - MAX_AGENTS}`] : []
    return words.t('plan.runs', { where: words.series([...agents.slice(0, MAX_AGENTS), ...more]) })
  }
  const upgradeText = (): string => {
    if (!upgrade) return ''
    // `least` and `most`: the range of the number of instances that served during the upgrade.
    const { tookMs, least, most } = upgrade
    if (tookMs !== null) return words.t('plan.upgraded', { seconds: Math.ceil(tookMs / 1000), least, most })
    return words.t(settled ? 'plan.upgradeStuck' : 'plan.upgrades', { fresh: running, wanted })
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
  const { t, maybe } = useWords(IMPORT_TEXTS)
  const correct = (): void => {
    intents.setDraft('submit', text)
    openDialog(panels, 'submit')
  }
  const { path = '', words: message = '', advice = null } = problems[0] ?? {}
  const marathonError = [path === '/' ? '' : path, message].filter(Boolean).join(': ')
  const adviceText = advice && maybe(`advice.${advice.key}`, advice.params, marathonError)
  return (
    <li className={styles.row} data-state="refused">
      <Icon name="warning" />
      <b>{id}</b>
      <span>
        {t('plan.refused', { words: adviceText ?? marathonError })}
        {adviceText ? <small lang="en">{marathonError}</small> : null}
      </span>
      <Button onClick={correct}>{t('plan.fix')}</Button>
    </li>
  )
}

export function Plan(): ReactNode {
  const words = useWords()
  const { t, maybe } = words.with(IMPORT_TEXTS)
  const { apps, refused, unknownFiles, changed, changedAtMs, openInNewCluster } = useStore(importPlanStore)
  const { trace, scenario, document } = useGrowingBranch()
  const history = historyOf({ trace, scenario })
  const upgrades = new Map(
    history.workloads.filter(({ id }) => changed.has(id)).map((app) => [app.id, measureUpgrade(app, changedAtMs)]),
  )
  const horizon = outcomeHorizonMs([...upgrades.values()], changedAtMs, document.actions?.at(-1)?.atMs ?? 0)
  // The worker may be far beyond the horizon; the outcome must not depend on its speed.
  const at = Math.min(horizon, trace.at[trace.count - 1] ?? 0)
  const moment = { trace, scenario, at, ordinal: trace.ordinalAt(at) }
  const states = new Map(appsAt(trace, moment.ordinal).map((app) => [app.point.id, appStateAt(moment, app)]))
  const settled = useSimulatedUntil(horizon)
  const rows = apps.map((id) => {
    const app = states.get(id) ?? null
    const cause = settled && !isDeployed({ app }) ? causeText(words, moment, history.workload(id)) : null
    return { id, app, cause, upgrade: upgrades.get(id) ?? null }
  })
  const running = rows.filter(isDeployed).length
  const problemsFirst = settled ? rows.toSorted((a, b) => Number(isDeployed(a)) - Number(isDeployed(b))) : rows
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
        {problemsFirst.map((row) => (
          <ImportedAppRow key={row.id} {...row} settled={settled} />
        ))}
      </ul>
    </DialogFrame>
  )
}
