/** The apps and jobs beside Flow, with the status, the menu and the “Why?” that their tracks have in the Overview. */
import { existingApps } from '#narration/cluster/apps.ts'
import { historyOf } from '#facts/history/history.ts'
import { serviceSince } from '#facts/history/service.ts'
import { stepAt, workloadOwner, workloadsUntil } from '#facts/history/steps.ts'
import type { Workload } from '#facts/history/types.ts'
import { isBlocked } from '#narration/result/period.ts'
import { Phrases } from '#narration/text/phrases.ts'
import { briefCauseText, shortCauseText } from '#narration/text/shortCauseText.ts'
import { appName } from '#facts/trace/appName.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { AppSnapshot } from '#facts/trace/seriesIndex.ts'
import { waitCauseAt } from '#facts/waits/waits.ts'
import { isUpgrading } from '#facts/why/appState.ts'
import { keepsArriving } from '#facts/why/relaunching.ts'
import { suspendPlayback } from '#store/playback/interruption.ts'
import type { ComponentProps, ReactNode } from 'react'
import { componentActionMenu } from '../acting/actionMenus.ts'
import { actionMenuEntry } from '../acting/perform.ts'
import { appMenuEntries, jobKillMenu } from '../acting/workMenus.ts'
import { PROCESS_ACTIONS, useAppAtCursor } from '../panels/inspect/apps/AppHead.tsx'
import { useFrameworkFacts } from '../panels/inspect/apps/FrameworkHead.tsx'
import { type HeadFacts, HeadMenu, openWhy, WhyButton } from '../panels/inspect/apps/OwnerHead.tsx'
import { problemText, withOldCount } from '../panels/inspect/apps/statusLine.ts'
import { blockStyle } from '../theme/fills.ts'
import { useApp, useOpenPanels, useWords } from '../widgets/context.ts'
import type { MenuGroup } from '../widgets/Menu.tsx'
import { useShownMoment } from '../widgets/moment.ts'
import { useHidesCauses } from '../widgets/useHidesCauses.ts'
import { useOwnerColor } from '../widgets/useOwnerColor.ts'
import { ScaleButtons } from './ScaleButtons.tsx'
import styles from './side.module.css'

/** A longer name may be cut. */
const MAX_WHOLE_NAME = 12

interface LineProps extends ComponentProps<'li'> {
  readonly workload: Workload
  readonly facts: HeadFacts
  /** Null for a recurring job that is not held up. */
  readonly status: string | null
  /** An app has Why? only beside its problem, and in its menu. */
  readonly problem?: string | null
  readonly menu: () => readonly MenuGroup[]
}

function Line({ workload, facts, status, problem, menu, children, ...item }: LineProps): ReactNode {
  const page = useApp()
  const { t } = useWords('apps')
  const { name, state, hasWhy } = facts
  const owner = workloadOwner(workload)
  const why = hasWhy ? <WhyButton owner={owner} name={name} /> : null
  const whyEntry = { label: t('apps.whyOf', { name }), run: () => openWhy(page.panels, owner) }
  const groups = () => (hasWhy ? [{ items: [whyEntry] }, ...menu()] : menu())
  return (
    <li {...item} data-routine={status === null || undefined}>
      <i style={blockStyle(useOwnerColor()(owner))} />
      <strong data-tip={name.length > MAX_WHOLE_NAME ? name : undefined}>
        <bdi>{name}</bdi>
      </strong>
      {status === null ? null : <span className={styles.status}>{status}</span>}
      {status === null ? null : <span className={styles.count}>{state.numbers ?? state.short}</span>}
      {problem === undefined ? why : null}
      <span className={styles.buttons} data-not-exported>
        {children}
        <HeadMenu label={t('apps.menu', { name })} groups={groups} onOpen={() => suspendPlayback(page)} />
      </span>
      {problem ? (
        <span className={styles.problem}>
          <span>{problem}</span> {why}
        </span>
      ) : null}
    </li>
  )
}

type WorkloadProps = Readonly<{ now: TraceMoment; workload: Workload }>

function AppLine({ now, workload, snapshot }: WorkloadProps & { readonly snapshot: AppSnapshot }): ReactNode {
  const page = useApp()
  const words = useWords()
  const isInLesson = useOpenPanels(({ lesson }) => lesson !== null)
  const hidesCauses = useHidesCauses()
  const { app, facts } = useAppAtCursor({ moment: now, workload, snapshot })
  if (!app) return null
  const { id, framework, kind } = workload
  const isWaiting = facts.status === 'waits' && isBlocked(now, workload)
  const diagnosis = isWaiting && !hidesCauses ? waitCauseAt(now, workload) : null
  const phrases = new Phrases(words)
  const cause = diagnosis && (briefCauseText(phrases, diagnosis) || shortCauseText(phrases, diagnosis, workload))
  const isTrouble = isWaiting || app.state.isCrashLooping || serviceSince(workload, now.at, now).isShort
  // The sheet and the boxes show launches, checks and dead instances.
  const { isCrashLooping, isHanging } = app.state
  const problem = isWaiting || isCrashLooping || isHanging ? problemText(words, app.state, cause) : null
  const processEntries = () =>
    PROCESS_ACTIONS.map((name) => actionMenuEntry(page, words, { do: name, framework, process: id }))
  return (
    <Line
      data-app={id}
      data-trouble={isTrouble || undefined}
      workload={workload}
      facts={facts}
      status={isUpgrading(app.state) ? withOldCount(words, app.state, facts.state.short) : facts.state.short}
      problem={problem}
      menu={() => [{ items: kind === 'process' ? processEntries() : appMenuEntries(page, words, snapshot) }]}
    >
      {kind === 'process' || isInLesson ? null : <ScaleButtons snapshot={snapshot} name={facts.name} />}
    </Line>
  )
}

function JobLine({ now, workload }: WorkloadProps): ReactNode {
  const page = useApp()
  const words = useWords('apps')
  const { id, framework } = workload
  const name = appName(now.scenario, framework, id)
  const facts = useFrameworkFacts({ moment: now, framework, name, workload })
  const isRecurring = keepsArriving(now, workload)
  // A recurring job stays in the background unless it is held up. Its host shows a task that has died.
  const hasWhy = facts.hasWhy && (facts.status === 'unhealthy' ? !isRecurring : isBlocked(now, workload))
  return (
    <Line
      data-job={id}
      data-trouble={facts.status === 'unhealthy' || undefined}
      workload={workload}
      facts={{ ...facts, hasWhy }}
      status={isRecurring && !hasWhy ? null : facts.state.short}
      menu={() => [...jobKillMenu(page, words, workload), ...componentActionMenu(page, words, framework)]}
    />
  )
}

/** A finished job stays until the next action, so that no button moves from under the pointer. */
function listedJobs(now: TraceMoment): readonly Workload[] {
  const history = historyOf(now)
  const lastAction = stepAt(history.actions, now.ordinal)?.ordinal ?? -1
  const jobs = workloadsUntil(history, now.ordinal).filter(({ kind }) => kind === 'job')
  const recurring = jobs.filter((job) => keepsArriving(now, job))
  const others = jobs.filter((job) => {
    const counts = stepAt(job.counts, now.ordinal)
    return counts && !recurring.includes(job) && (counts.wanted > 0 || counts.ordinal > lastAction)
  })
  return [...others, ...recurring]
}

export function FlowApps(): ReactNode {
  const { t } = useWords('flow')
  const now = useShownMoment()
  const history = historyOf(now)
  const apps = existingApps(now.trace, now.ordinal).flatMap((snapshot) => {
    const { framework, point } = snapshot
    const workload = history.workload(point.id, framework)
    return workload ? <AppLine key={`${framework} ${point.id}`} {...{ now, workload, snapshot }} /> : []
  })
  const jobs = listedJobs(now).map((job) => <JobLine key={`${job.framework} ${job.id}`} now={now} workload={job} />)
  if (apps.length + jobs.length === 0) return null
  return (
    <ul className={styles.apps} aria-label={t('apps')} data-flow-apps>
      {apps}
      {jobs}
    </ul>
  )
}
