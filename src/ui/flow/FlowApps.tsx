/** The apps beside Flow: each with its status, and with buttons that remove or add an instance. */
import { existingApps } from '#derive/cluster/apps.ts'
import { appName } from '#derive/trace/appName.ts'
import { serviceSince } from '#derive/history/service.ts'
import { isBlocked } from '#derive/result/period.ts'
import { IN_FLIGHT_MS } from '#derive/history/steps.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { type AppState, appStateAt, classifyAppStatus } from '#derive/why/appState.ts'
import { isLive, liveStore } from '#store/live/live.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { performUserAction } from '../acting/perform.ts'
import { causeText } from '../panels/inspect/apps/causeText.ts'
import { appStatusText, problemText } from '../panels/inspect/apps/statusLine.ts'
import { blockStyle } from '../theme/fills.ts'
import { useApp, useOpenPanels, useWords } from '../widgets/context.ts'
import { useShownMoment } from '../widgets/moment.ts'
import { useHidesCauses } from '../widgets/useHidesCauses.ts'
import { useOwnerColor } from '../widgets/useOwnerColor.ts'
import styles from './side.module.css'

/** The count that the user last asked for. A second click comes before Marathon has heard of the first. */
function requestedCount(session: Session, { workload, counts }: AppState): number {
  const { at } = session.cursor
  const pending = [...currentBranch(session).scenario.actions, ...(isLive(session) ? liveStore.getState().sent : [])]
    .filter((action) => action.do === 'scaleApp')
    .filter(({ framework, app }) => framework === workload.framework && app === workload.id)
    .toSorted((a, b) => a.atMs - b.atMs)
    .findLast(({ atMs }) => atMs > at - IN_FLIGHT_MS && (atMs <= at + 1 || isLive(session)))
  return pending?.instances ?? counts.wanted
}

function AppLine({ app, name, now }: Readonly<{ app: AppState; name: string; now: TraceMoment }>): ReactNode {
  const page = useApp()
  const words = useWords('flow')
  const { id, framework, kind } = app.workload
  const color = useOwnerColor()({ framework, app: id })
  const isInLesson = useOpenPanels(({ lesson }) => lesson !== null)
  const status = classifyAppStatus(app)
  const isWaiting = status === 'waits' && isBlocked(now, app.workload)
  const cause = !useHidesCauses() && isWaiting ? causeText(words, now, app.workload) : null
  const isTrouble = isWaiting || app.isCrashLooping || serviceSince(app.workload, now.at, now).isShort
  const { short, numbers = short } = appStatusText(words, app, cause)
  // The sheet shows the steps of a plain launch.
  const problem = isTrouble || status === 'unhealthy' ? problemText(words, app, cause) : null
  const scale = (by: 1 | -1): void => {
    const instances = requestedCount(page.store.getState(), app) + by
    if (instances >= 0) performUserAction(page, words, { do: 'scaleApp', framework, app: id, instances, force: true })
  }
  return (
    <li data-app={id} data-trouble={isTrouble || undefined}>
      <i style={blockStyle(color)} />
      <strong>{name}</strong>
      <span className={styles.status}>{short}</span>
      <span className={styles.count}>{numbers}</span>
      {kind === 'process' || isInLesson ? null : (
        <span className={styles.scale} data-not-exported>
          <button
            type="button"
            aria-label={words.t('fewer', { name })}
            aria-disabled={app.counts.wanted === 0 || undefined}
            onClick={() => scale(-1)}
          >
            −
          </button>
          <button type="button" aria-label={words.t('more', { name })} onClick={() => scale(1)}>
            +
          </button>
        </span>
      )}
      {problem ? <span className={styles.problem}>{problem}</span> : null}
    </li>
  )
}

export function FlowApps(): ReactNode {
  const { t } = useWords('flow')
  const now = useShownMoment()
  const snapshots = existingApps(now.trace, now.ordinal)
  const apps = snapshots.map((snapshot) => appStateAt(now, snapshot)).filter((app) => app !== null)
  if (apps.length === 0) return null
  return (
    <ul className={styles.apps} aria-label={t('apps')} data-flow-apps>
      {apps.map((app) => {
        const { framework, id } = app.workload
        return <AppLine key={`${framework} ${id}`} app={app} name={appName(now.scenario, framework, id)} now={now} />
      })}
    </ul>
  )
}
