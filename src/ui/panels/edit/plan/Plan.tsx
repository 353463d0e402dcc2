/** The dialog shown after an import. It simulates ahead and says for each app where it runs, or why it does not. */
import { instancesOfKind } from '#facts/why/appState.ts'
import { importPlanStore, type RefusedApp } from '#store/links/importPlan.ts'
import { isLive } from '#store/live/live.ts'
import { openDialog } from '#store/session/openPanels.ts'
import type { ReactNode } from 'react'
import { useStore } from 'zustand'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import { DialogFrame } from '../../../widgets/DialogFrame.tsx'
import { Icon } from '../../../widgets/Icon.tsx'
import { replaceFullDraft } from '../../act/submit/newAppDrafts.ts'
import styles from './plan.module.css'
import { type AppOutcome, isDeployed, useOutcomes } from './useOutcomes.ts'

const MAX_LISTED_AGENTS = 4

interface ImportedAppProps extends AppOutcome {
  /** Whether the simulation ahead has finished, so that the outcome is final. */
  readonly settled: boolean
  /** The time that the outcome describes. */
  readonly atMs: number
}

function ImportedAppRow({ id, app, cause, upgrade, settled, atMs }: ImportedAppProps): ReactNode {
  const { panels, playback, store } = useApp()
  const words = useWords('import')
  const { running: fresh = 0, wanted = 0 } = app?.counts ?? {}
  const running = app?.serving ?? 0
  const state = isDeployed({ app }) ? 'runs' : settled ? 'waits' : 'busy'
  const statusText = (): string => {
    if (!app) return words.t(settled ? 'plan.none' : 'plan.soon')
    if (wanted === 0) return words.t('plan.stopped')
    if (app.isCrashLooping) return words.t('plan.crashLoop')
    if (cause !== null) return words.t('plan.waits', { running, wanted, why: cause })
    if (state !== 'runs') return words.t(settled ? 'plan.stuck' : 'plan.starts', { running, wanted })
    const agents = [...new Set(instancesOfKind(app, 'serving').map(({ agent }) => agent))]
    const more = agents.length > MAX_LISTED_AGENTS ? [`+${agents.length - MAX_LISTED_AGENTS}`] : []
    return words.t('plan.runs', { where: words.series([...agents.slice(0, MAX_LISTED_AGENTS), ...more]) })
  }
  const upgradeText = (): string => {
    if (!upgrade) return ''
    // During the upgrade, between `least` and `most` instances were serving.
    const { tookMs, least, most } = upgrade
    if (tookMs !== null) return words.t('plan.upgraded', { seconds: Math.ceil(tookMs / 1000), least, most })
    return words.t(settled ? 'plan.upgradeStuck' : 'plan.upgrades', { fresh, wanted })
  }
  const openWhy = (): void => {
    // Why? explains the moment at the cursor. A live cluster's outcome is its present, which the cursor follows.
    if (!isLive(store.getState())) playback.seekTime(atMs)
    openDialog(panels, 'why', id, app?.workload.framework)
  }
  return (
    <li className={styles.row} data-state={state}>
      <Icon name={state === 'runs' ? 'check' : state === 'waits' ? 'warning' : 'info'} />
      <b>{id}</b>
      <span>{[upgradeText(), statusText()].filter(Boolean).join(' ')}</span>
      {state === 'waits' && app ? <Button onClick={openWhy}>{words.t('apps.why')}</Button> : null}
    </li>
  )
}

function RefusedAppRow({ app: { id, text, problems } }: { readonly app: RefusedApp }): ReactNode {
  const page = useApp()
  const { t, maybe } = useWords('import')
  const openInSubmitDialog = (): void => {
    importPlanStore.setState({ correctedId: id })
    replaceFullDraft(page, text)
    openDialog(page.panels, 'submit')
  }
  const { path = '', message = '', advice = null } = problems[0] ?? {}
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
      <Button onClick={openInSubmitDialog}>{t('plan.fix')}</Button>
    </li>
  )
}

export function Plan(): ReactNode {
  const { t, maybe } = useWords('import')
  const plan = useStore(importPlanStore)
  const { unknownFiles, openInNewCluster } = plan
  const { outcomes, refusals, settled, atMs } = useOutcomes(plan)
  const refused = [...plan.refused, ...refusals]
  const running = outcomes.filter(isDeployed).length
  const problemsFirst = settled ? outcomes.toSorted((a, b) => Number(isDeployed(a)) - Number(isDeployed(b))) : outcomes
  return (
    <DialogFrame
      title={t('plan.title')}
      size="wide"
      actions={openInNewCluster === null ? null : <Button onClick={openInNewCluster}>{t('notice.import.dcos')}</Button>}
    >
      <p className={styles.sum} aria-live="polite">
        {t('plan.sum', { running, count: outcomes.length, refused: refused.length })}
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
        {problemsFirst.map((outcome) => (
          <ImportedAppRow key={outcome.id} {...outcome} settled={settled} atMs={atMs} />
        ))}
      </ul>
    </DialogFrame>
  )
}
