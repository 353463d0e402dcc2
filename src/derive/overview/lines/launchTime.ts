/**
 * Describes how long the launch of a workload (an app or job) took: "took 7.1 s, mostly pulling nginx".
 *
 * The Overview lists a run as chapters, such as "Submit /web", and these texts go into a chapter's summary. If /web has
 * to wait long for an offer, its launch gets a second chapter (`isSequel`). The time then counts from the start
 * of the wait. An ordinal is the index of a trace record, and `moment` is the point that the summary describes.
 */
import { launchOfTask } from '../../cluster/launch.ts'
import type { Task } from '../../history/types.ts'
import { isSampledCoarsely } from '../../history/thresholds.ts'
import { waitPeriodsUntil } from '../../history/waitPeriods.ts'
import { runningTasks, taskStepAt } from '../facts.ts'
import { dominantPhaseText } from './dominantPhase.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** A shorter time needs no explanation. */
export const NOTABLE_DELAY_MS = 2500
/** The cluster panel's duration of a launch replaces ours if they differ by less than this. */
const SAME_LAUNCH_TOLERANCE_MS = 50

export interface LaunchTime {
  /** `7.1 s` */
  readonly time: string
  /** For the title: `took 7.1 s, mostly pulling nginx`. */
  readonly remark: string
  /** For the caption: `Most of the time went into pulling nginx.` */
  readonly sentence: () => string | null
}

/** Null if nothing was launched. */
export function describeLaunchTime(context: WorkloadContext): LaunchTime | null {
  const { phrases, chapter } = context
  const lastToRun = newRunningTasks(context).at(-1)
  if (!lastToRun) return null
  const durationMs = chapter.isSequel ? waitedMs(context, lastToRun) : launchDurationMs(context, lastToRun)
  const time = phrases.duration(durationMs)
  if (chapter.isSequel)
    return { time, remark: phrases.t('remark.waited', { time }), sentence: () => phrases.t('tell.waited', { time }) }
  // The remark names the longest phase only for a slow launch. The sentence does for any, but is computed on demand.
  const phaseInRemark = durationMs >= NOTABLE_DELAY_MS ? dominantPhaseText(context, lastToRun, durationMs) : null
  return {
    time,
    remark: phaseInRemark
      ? phrases.t('remark.mostly', { time, mostly: phaseInRemark })
      : phrases.t('remark.took', { time }),
    sentence: () => {
      const phase = phaseInRemark ?? dominantPhaseText(context, lastToRun, durationMs)
      return phase && phrases.t('tell.mostly', { mostly: phase })
    },
  }
}

/** The running tasks whose ACCEPT was sent since the root chapter began, ordered by their latest change of state. */
export function newRunningTasks({ workload, chapter, moment }: WorkloadContext): readonly Task[] {
  const lastChangeOrdinal = (task: Task): number => taskStepAt(task, moment.ordinal)?.ordinal ?? 0
  return runningTasks(workload, moment.ordinal)
    .filter((task) => task.acceptOrdinal >= chapter.root.firstOrdinal)
    .sort((a, b) => lastChangeOrdinal(a) - lastChangeOrdinal(b))
}

/** The length of the wait that the launch has ended. It may have begun before the latest request. */
function waitedMs({ scan, chapter, moment }: WorkloadContext, { workload, acceptOrdinal }: Task): number {
  const period = waitPeriodsUntil(scan.traceMomentAt(moment), workload).findLast(
    ({ step }) => step.ordinal <= acceptOrdinal,
  )
  return moment.atMs - (period?.fromMs ?? scan.timeOf(chapter.root.firstOrdinal))
}

/** The time from the beginning of the root chapter until `moment`, at which all instances run. */
function launchDurationMs({ scan, workload, chapter, moment }: WorkloadContext, lastToRun: Task): number {
  const durationMs = moment.atMs - scan.timeOf(chapter.root.firstOrdinal)
  // The cluster panel shows this launch too, timed without the request's latency. Two figures for a short launch would
  // confuse, so we adopt the panel's figure if it is close to ours and cheap to compute.
  if (durationMs >= NOTABLE_DELAY_MS || isSampledCoarsely(scan.scenario)) return durationMs
  // The panel times the task that was launched last, which need not be the last to run.
  const lastLaunched = workload.tasks.findLast(({ acceptOrdinal }) => acceptOrdinal <= moment.ordinal) ?? lastToRun
  const { phases = [] } = launchOfTask(scan.traceMomentAt(moment), workload.framework, lastLaunched.id) ?? {}
  const panelMs = (phases.at(-1)?.toMs ?? 0) - (phases[0]?.fromMs ?? 0)
  return Math.abs(panelMs - durationMs) < SAME_LAUNCH_TOLERANCE_MS ? panelMs : durationMs
}
