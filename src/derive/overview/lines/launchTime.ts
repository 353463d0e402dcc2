/**
 * Describes how long a launch took and which phase took most of that time: "took 7.1 s, mostly pulling nginx". Used for
 * the summary line of an Overview chapter. If the chapter follows up on a wait, `chapter.root` is where that began.
 */
import type { Task } from '../../history/types.ts'
import { launchOfTask, type Phase } from '../../cluster/launch.ts'
import { lastingWaitsOf, SMALL_CLUSTER_AGENTS } from '../../history/waits.ts'
import { toTraceMoment } from '../context.ts'
import { runningTasks, taskStepAt } from '../facts.ts'
import { isObstacle } from '../waits.ts'
import { isResourceShortage } from './why.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** A shorter time needs no explanation. */
export const NOTABLE_DELAY_MS = 2500
/** Two measurements of one launch differ by less than this. */
const SAME_LAUNCH_TOLERANCE_MS = 50

/** The running tasks that a chapter has launched, ordered by their latest change of state. */
export function launchedTasks({ topic, chapter, cursor }: WorkloadContext): readonly Task[] {
  const since = (task: Task): number => taskStepAt(task, cursor)?.ordinal ?? 0
  const first = (chapter.root ?? chapter).first
  return runningTasks(topic, cursor)
    .filter(({ accepted }) => accepted >= first)
    .sort((a, b) => since(a) - since(b))
}

/** Returns the workload's waits with their causes. Empty in a large cluster, where diagnosing them costs too much. */
function waitsSoFar({ scan, topic: { workload }, moment }: WorkloadContext) {
  return workload && scan.scenario.agents.length <= SMALL_CLUSTER_AGENTS
    ? lastingWaitsOf(toTraceMoment(scan, moment), workload)
    : []
}

/** Names a wait of more than `ms` for a deployment or for the launch to reach its agent; else empty. */
function delayText(context: WorkloadContext, ms: number): string {
  const { scan, phrases, chapter } = context
  const long = waitsSoFar(context).find(({ fromMs, toMs }) => toMs - Math.max(fromMs, scan.timeOf(chapter.first)) > ms)
  if (long?.step.why === 'DeploymentWaits') return phrases.t('phase.deployment')
  return long?.step.why === 'Starting' && long.step.facts.how === 'unheard' ? phrases.t('phase.unheard') : ''
}

/** Names what a launch waited for before it got its offer, by the cause in the middle of that phase. */
function waitText(context: WorkloadContext, { fromMs, toMs }: Phase): string {
  const { scan, phrases, events } = context
  const middleMs = (fromMs + toMs) / 2
  const { why = null, facts = {} } = waitsSoFar(context).findLast((wait) => wait.fromMs <= middleMs)?.step ?? {}
  if (why === 'DeploymentWaits') return phrases.t('phase.deployment')
  if (why !== null && isResourceShortage(why))
    return phrases.t(facts.oldOn === undefined ? 'phase.room' : 'phase.oldInstances')
  if (why !== null && isObstacle(why)) return ''
  const hasDeclined = events.some(
    ({ round }) => round && round.declines.length > 0 && scan.timeOf(round.sent) <= middleMs,
  )
  return phrases.t(hasDeclined ? 'phase.fittingOffer' : 'phase.offer')
}

/** The phase of a launch that took more than `ms`, as `pulling nginx`; empty if there is none. */
function longPhaseText(context: WorkloadContext, task: Task, ms: number): string {
  const { scan, phrases, topic, chapter, moment } = context
  const launch = launchOfTask(toTraceMoment(scan, moment), topic.framework, task.id)
  const phases = launch?.phases.map((one) => ({ ...one, fromMs: Math.max(one.fromMs, scan.timeOf(chapter.first)) }))
  const phase = phases?.find(({ fromMs, toMs }) => toMs - fromMs > ms)
  if (!launch || !phase) return delayText(context, ms)
  const { kind } = phase
  if (kind === 'offer') return waitText(context, phase)
  const image = (scan.history.tasksWithId(launch.awaited, moment.ordinal).at(-1) ?? task).image ?? ''
  return (
    phrases.optional(`phase.${kind === 'starting' && topic.kind === 'process' ? 'process' : kind}`, { image }) ||
    delayText(context, ms)
  )
}

/** The time from the beginning of a chapter, or of the wait that it ends, until its last instance ran. */
function launchMs({ scan, topic, chapter, moment }: WorkloadContext, last: Task): number {
  const ms = moment.at - scan.timeOf((chapter.root ?? chapter).first)
  if (ms >= NOTABLE_DELAY_MS || scan.scenario.agents.length > SMALL_CLUSTER_AGENTS) return ms
  // The cluster's panel shows the same launch without the request's latency. Use its figure, so that both agree.
  const newest = topic.tasks.findLast(({ accepted }) => accepted <= moment.ordinal) ?? last
  const { phases = [] } = launchOfTask(toTraceMoment(scan, moment), topic.framework, newest.id) ?? {}
  const panelMs = (phases.at(-1)?.toMs ?? 0) - (phases[0]?.fromMs ?? 0)
  return Math.abs(panelMs - ms) < SAME_LAUNCH_TOLERANCE_MS ? panelMs : ms
}

export interface LaunchTime {
  /** `7.1 s` */
  readonly time: string
  /** For the title: `took 7.1 s, mostly pulling nginx`. */
  readonly remark: string
  /** For the caption: `Most of the time went into pulling nginx.` */
  readonly sentence: () => string | false
}

/** Null if nothing was launched. */
export function describeLaunchTime(context: WorkloadContext): LaunchTime | null {
  const { phrases, chapter } = context
  const last = launchedTasks(context).at(-1)
  if (!last) return null
  const ms = launchMs(context, last)
  const time = phrases.duration(ms)
  if (chapter.root)
    return { time, remark: phrases.t('remark.waited', { time }), sentence: () => phrases.t('tell.waited', { time }) }
  // "Mostly" means more than half of the time. After failures, the last launch's phases do not explain the total.
  const phase = (): string => (chapter.failures.length > 0 ? '' : longPhaseText(context, last, ms / 2))
  const mostly = ms < NOTABLE_DELAY_MS ? '' : phase()
  const sentence = (): string | false => {
    const text = mostly || phase()
    return text !== '' && phrases.t('tell.mostly', { mostly: text })
  }
  return { time, remark: phrases.t(mostly === '' ? 'remark.took' : 'remark.mostly', { time, mostly }), sentence }
}
