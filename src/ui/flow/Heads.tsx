/** The boxes at the lower edge of Flow, which is the present: the user, each scheduler, the master and each host. */
import { taskBarsOf } from '#derive/flow/bars.ts'
import { flowSheetOf } from '#derive/flow/sheet.ts'
import { historyOf } from '#derive/history/history.ts'
import { stepAt } from '#derive/history/steps.ts'
import type { ComponentStep } from '#derive/history/types.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { appsAt } from '#derive/trace/seriesIndex.ts'
import { summarizeBatchTasks } from '#derive/why/batchTasks.ts'
import { type ActionDraft, clusterStatusAt, noEffectReason } from '#store/session/possible.ts'
import { playbackMoment } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { actionLabel } from '../acting/actionLabel.ts'
import { performUserAction } from '../acting/perform.ts'
import { useApp, useOpenPanels, useSession, useWords } from '../widgets/context.ts'
import { Icon } from '../widgets/Icon.tsx'
import { useRerenderOnRecordsUpTo } from '../widgets/moment.ts'
import { componentName } from '../widgets/names.ts'
import { RoleBadge } from '../widgets/RoleBadge.tsx'
import { useOwnerColor } from '../widgets/useOwnerColor.ts'
import styles from './heads.module.css'
import { HostBlocks } from './HostBlocks.tsx'
import type { Lane, Lanes } from './lanes.ts'
import { barTop } from './scene.ts'

const MAX_QUEUED = 2
/** A narrower box has no room for its state beside Restart. */
const ROOMY_PX = 132

interface HeadProps {
  readonly lane: Lane
  readonly now: TraceMoment
  readonly children?: ReactNode
}

function stateOf({ states, down }: ComponentStep) {
  return down === 'powerOff' || down === 'restarting' || down === 'recovering' ? down : states[0]
}

/** Restart for whatever is down, and Power off for a host. Break it has the other faults. */
function actionOf({ id, kind }: Lane, now: TraceMoment): ActionDraft | undefined {
  if (kind === 'client') return undefined
  const drafts: Record<typeof kind, readonly ActionDraft[]> = {
    master: [{ do: 'restartMaster' }],
    scheduler: [{ do: 'restartScheduler', framework: id }],
    agent: [
      { do: 'restartAgent', agent: id },
      { do: 'powerOff', agent: id },
    ],
  }
  const status = clusterStatusAt(now)
  return drafts[kind].find((draft) => noEffectReason(draft, status) === null)
}

function ActionButton({ draft }: { readonly draft: ActionDraft }): ReactNode {
  const app = useApp()
  const words = useWords('flow')
  const verb = draft.do === 'powerOff' ? 'powerOff' : 'restart'
  return (
    <button
      type="button"
      className={styles.action}
      aria-label={actionLabel(words, draft)}
      data-restarts={verb === 'restart' || undefined}
      data-not-exported
      onClick={() => performUserAction(app, words, draft)}
    >
      <Icon name={verb === 'powerOff' ? 'power' : 'restart'} />
      <span>{words.t(verb)}</span>
    </button>
  )
}

function Head({ lane, now, children }: HeadProps): ReactNode {
  const words = useWords('flow')
  const colorOf = useOwnerColor()
  const isInLesson = useOpenPanels(({ lesson }) => lesson !== null)
  const step = stepAt(historyOf(now).component(lane.id)?.steps ?? [], now.ordinal)
  const state = step && stateOf(step)
  // A restarting Marathon comes back by itself.
  const draft = isInLesson || state === 'restarting' ? undefined : actionOf(lane, now)
  const name = componentName(words, lane.id)
  return (
    <li
      className={styles.head}
      style={{ left: lane.left, width: lane.width }}
      data-head={lane.id}
      data-tight={lane.width < ROOMY_PX || undefined}
      data-host={lane.kind === 'agent' ? lane.id : undefined}
      data-trouble={
        step?.states.some((one) => one === 'down' || one === 'cutOff' || one === 'unreachable') || undefined
      }
    >
      <div className={styles.name} title={name}>
        <RoleBadge
          icon={lane.kind}
          color={lane.kind === 'scheduler' ? colorOf({ framework: lane.id, app: null }) : undefined}
        />
        <strong>{name}</strong>
      </div>
      <div className={styles.body}>{children}</div>
      {state ? <em className={styles.state}>{words.t(`is.${state}`)}</em> : null}
      {draft ? <ActionButton draft={draft} /> : null}
    </li>
  )
}

/** What a scheduler has waiting for an offer. */
function queuedIn(now: TraceMoment, framework: string) {
  const spec = now.scenario.frameworks.find(({ id }) => id === framework)
  if (spec?.kind === 'batch')
    return summarizeBatchTasks(now, spec).missing.map(({ task, count }) => ({ name: task.id, count, app: null }))
  return appsAt(now.trace, now.ordinal)
    .filter((app) => app.framework === framework && app.point.gone !== true)
    .map(({ point }) => ({ name: point.id, count: point.unmatched ?? point.queued, app: point.id }))
    .filter(({ count }) => count > 0)
}

function Purpose({ lane, now, isNarrow }: HeadProps & { readonly isNarrow: boolean }): ReactNode {
  const { t, number } = useWords('flow')
  const colorOf = useOwnerColor()
  const queued = lane.kind === 'scheduler' ? queuedIn(now, lane.id).slice(-MAX_QUEUED) : []
  const isBatch = now.scenario.frameworks.some(
    ({ id, kind }) => id === lane.id && kind !== 'marathon' && kind !== 'bcs',
  )
  const purpose = lane.kind === 'client' || lane.kind === 'master' ? lane.kind : isBatch ? 'jobs' : 'apps'
  if (queued.length === 0) return <span className={styles.purpose}>{t(`does.${purpose}`)}</span>
  // Each of several entries has one line, which is too short for a count, and on a phone for more than the name.
  const textOf = (name: string, count: number): string => {
    if (queued.length > 1) return isNarrow ? name : t('queued', { name })
    return t('queued', { name: count > 1 ? `${name} × ${number(count)}` : name })
  }
  return queued.map(({ name, count, app }, index) => (
    <b key={index} className={styles.queued} style={{ color: colorOf({ framework: lane.id, app }) }}>
      {textOf(name, count)}
    </b>
  ))
}

export function Heads({ lanes }: { readonly lanes: Lanes }): ReactNode {
  const { t } = useWords('flow')
  const cursor = useSession((session) => session.cursor)
  useRerenderOnRecordsUpTo(cursor.ordinal)
  const now = playbackMoment(useApp().store.getState())
  const sheet = flowSheetOf(now)
  const nowY = sheet.yAt(now)
  const bars = taskBarsOf(sheet.run).filter(
    (bar) => bar.from <= now.ordinal && now.ordinal < bar.to && barTop(sheet, bar) <= nowY,
  )
  return (
    <div className={styles.row} style={{ width: lanes.totalWidth }}>
      <ul
        className={styles.fixed}
        style={{ width: lanes.hostsLeft }}
        aria-label={t('schedulers')}
        data-sticky={lanes.isSticky || undefined}
      >
        {lanes.fixed.map((lane) => (
          <Head key={lane.id} lane={lane} now={now}>
            <Purpose lane={lane} now={now} isNarrow={lanes.isNarrow} />
          </Head>
        ))}
      </ul>
      <ul aria-label={t('hosts')}>
        {lanes.hosts.map((host) => (
          <Head key={host.id} lane={host} now={now}>
            <HostBlocks lanes={lanes} host={host} bars={bars.filter(({ task }) => task.agent === host.id)} now={now} />
          </Head>
        ))}
      </ul>
    </div>
  )
}
