/**
 * Describes how long the launch of a workload (an app or job) took: "took 7.1 s, mostly pulling nginx".
 *
 * The Overview lists a run as chapters, such as "Submit /web", and these texts go into a chapter's summary. If /web has
 * to wait long for an offer, its launch gets a second chapter (`isSequel`), which has no time of its own.
 * An ordinal is the index of a trace record, and `moment` is the point that the summary describes.
 */
import { sum } from 'd3'
import { unique } from '#base/collections.ts'
import { launchOfTask } from '../../cluster/launch.ts'
import type { Task } from '#facts/history/types.ts'
import { isSampledCoarsely } from '#facts/history/thresholds.ts'

import { acceptedTasks } from '../context.ts'
import { countsAt, faultBetween, runningTasks, taskStepAt } from '../facts.ts'
import { diagnoseAt, stretchesBetween } from '../waits.ts'
import { finishesEarlierUpgrade } from './versions.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** A shorter time needs no explanation. */
const NOTABLE_DELAY_MS = 2500
/** The cluster panel's duration of a launch replaces ours if they differ by less than this. */
const SAME_LAUNCH_TOLERANCE_MS = 50

export interface LaunchTime {
  /** `7.1 s` */
  readonly time: string
  /** For the title: `took 7.1 s, mostly pulling nginx`. */
  readonly remark: string
}

/** Whether the chapter began in the middle of a deployment, as with the loss of an instance during an upgrade. */
export function continuesDeployment(context: WorkloadContext): boolean {
  const {
    chapter: { root },
    workload,
  } = context
  if (finishesEarlierUpgrade(context)) return true
  const isAboutLostTask = root.origin === 'loss' || root.events[0]?.task !== undefined
  return isAboutLostTask && countsAt(workload, root.firstOrdinal - 1)?.deploying === true
}

/** Null if nothing was launched, or the launch began in an earlier chapter, so that this one has only a part of it. */
export function describeLaunchTime(context: WorkloadContext): LaunchTime | null {
  const { phrases, chapter } = context
  const lastToRun = newRunningTasks(context).at(-1)
  if (!lastToRun || chapter.isSequel || continuesDeployment(context)) return null
  const { fromMs, toMs } = launchPeriod(context)
  const durationMs = toMs - fromMs
  const time = phrases.duration(durationMs)
  const mostly =
    durationMs >= NOTABLE_DELAY_MS &&
    (dependencyText(context, durationMs) || dominantPhaseText(context, lastToRun, durationMs))
  return { time, remark: mostly ? phrases.t('remark.mostly', { time, mostly }) : phrases.t('remark.took', { time }) }
}

/** Names the apps that a group's deployment has started first, if that took more than half of `totalMs`. */
function dependencyText({ scan, phrases, workload, chapter, moment }: WorkloadContext, totalMs: number): string {
  if (chapter.events[0]?.kind !== 'member' || phrases.words.hidesCauses) return ''
  // That wait comes first. Unless a fault interrupts it, it includes the middle if it takes more than half.
  const middle = scan.momentAtTime(moment.atMs - totalMs / 2)
  const fault = faultBetween(scan, chapter.firstOrdinal, middle.ordinal)
  if (!fault && diagnoseAt(scan, workload, middle).why !== 'DeploymentWaits') return ''
  const waits = stretchesBetween(scan, workload, moment.atMs - totalMs, moment).filter(
    ({ step }) => step.why === 'DeploymentWaits' && step.facts.app,
  )
  if (sum(waits, ({ fromMs, toMs }) => toMs - fromMs) <= totalMs / 2) return ''
  return phrases.t('phase.dependency', {
    apps: phrases.truncatedList(unique(waits.flatMap(({ step }) => step.facts.app ?? []))),
  })
}

/** Names the work on the agent, such as a pull, if it took more than half of `totalMs` within the chapter. */
function dominantPhaseText(context: WorkloadContext, task: Task, totalMs: number): string {
  const { scan, phrases, workload, chapter, moment } = context
  // After failures, the phases of the last launch do not explain the total.
  const launch =
    chapter.failures.length > 0 ? null : launchOfTask(scan.traceMomentAt(moment), workload.framework, task.id)
  const startMs = scan.timeOf(chapter.firstOrdinal)
  const phase = launch?.phases.find(({ fromMs, toMs }) => toMs - Math.max(fromMs, startMs) > totalMs / 2)
  if (!launch || !phase) return ''
  if (phase.kind === 'starting' && workload.kind === 'process') return phrases.t('phase.process')
  // In a pod, the task that held up the launch (`awaited`) may be another container, with another image.
  const { image } = scan.history.tasksWithId(launch.awaited, moment.ordinal).at(-1) ?? task
  return phrases.tOrEmpty(`phase.${phase.kind}`, { image: image ?? '' })
}

/** The running tasks whose ACCEPT was sent since the root chapter began, ordered by their latest change of state. */
export function newRunningTasks({ workload, chapter, moment }: WorkloadContext): readonly Task[] {
  const lastChangeOrdinal = (task: Task): number => taskStepAt(task, moment.ordinal)?.ordinal ?? 0
  return runningTasks(workload, moment.ordinal)
    .filter((task) => task.acceptOrdinal >= chapter.root.firstOrdinal)
    .sort((a, b) => lastChangeOrdinal(a) - lastChangeOrdinal(b))
}

/** Those of `newRunningTasks` that this chapter has launched, and not the one before a wait. */
export function ownRunningTasks(context: WorkloadContext): readonly Task[] {
  if (!context.chapter.isSequel) return newRunningTasks(context)
  const launched = new Set(acceptedTasks(context.chapter, context.cursor))
  return newRunningTasks(context).filter((task) => launched.has(task))
}

/** From the beginning of the root chapter until `moment`, at which all instances run. A result's bar shows it too. */
export function launchPeriod(context: Pick<WorkloadContext, 'scan' | 'workload' | 'chapter' | 'moment'>) {
  const { scan, workload, chapter, moment } = context
  const period = { fromMs: scan.timeOf(chapter.root.firstOrdinal), toMs: moment.atMs }
  const durationMs = period.toMs - period.fromMs
  // The cluster panel shows this launch too, timed without the request's latency. Two figures for a short launch would
  // confuse, so we adopt the panel's figure if it is close to ours and cheap to compute.
  if (durationMs >= NOTABLE_DELAY_MS || isSampledCoarsely(scan.scenario)) return period
  // The panel times the task that was launched last, which need not be the last to run.
  const last = workload.tasks.findLast(({ acceptOrdinal }) => acceptOrdinal <= moment.ordinal)
  const { phases = [] } = (last && launchOfTask(scan.traceMomentAt(moment), workload.framework, last.id)) ?? {}
  const inPanel = { fromMs: phases[0]?.fromMs ?? 0, toMs: phases.at(-1)?.toMs ?? 0 }
  return Math.abs(inPanel.toMs - inPanel.fromMs - durationMs) < SAME_LAUNCH_TOLERANCE_MS ? inPanel : period
}
