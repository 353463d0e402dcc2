/**
 * Describes how long the launch of a workload (an app or job) took, and which phase took most of that time: "took 7.1
 * s, mostly pulling nginx". Used for the summary of a chapter (an episode of a run). A sequel is the chapter of a
 * launch after a long wait, and its root is the chapter in which that wait began. Any other chapter is its own root.
 * `moment` is what the summary describes: a trace record (its index is the `ordinal`) and a time (`atMs`).
 */
import { launchOfTask } from '../../cluster/launch.ts'
import type { Task } from '../../history/types.ts'
import { SMALL_CLUSTER_AGENTS } from '../../history/waits.ts'
import { runningTasks, taskStepAt } from '../facts.ts'
import { dominantPhaseText } from './dominantPhase.ts'
import type { WorkloadContext } from './workloadStatus.ts'

/** A shorter time needs no explanation. */
export const NOTABLE_DELAY_MS = 2500
/** Two measurements of one launch differ by less than this. */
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
  const durationMs = launchMs(context, lastToRun)
  const time = phrases.duration(durationMs)
  if (chapter.isSequel)
    return { time, remark: phrases.t('remark.waited', { time }), sentence: () => phrases.t('tell.waited', { time }) }
  // The title names the phase only for a slow launch. The caption always does, but is computed only when it is shown.
  const slowPhase = durationMs >= NOTABLE_DELAY_MS ? dominantPhaseText(context, lastToRun, durationMs) : null
  return {
    time,
    remark: slowPhase ? phrases.t('remark.mostly', { time, mostly: slowPhase }) : phrases.t('remark.took', { time }),
    sentence: () => {
      const phase = slowPhase ?? dominantPhaseText(context, lastToRun, durationMs)
      return phase && phrases.t('tell.mostly', { mostly: phase })
    },
  }
}

/** The running tasks that a chapter has launched, ordered by their latest change of state. */
export function newRunningTasks({ workload, chapter, moment }: WorkloadContext): readonly Task[] {
  const lastChangeOrdinal = (task: Task): number => taskStepAt(task, moment.ordinal)?.ordinal ?? 0
  return runningTasks(workload, moment.ordinal)
    .filter((task) => task.acceptOrdinal >= chapter.root.firstOrdinal)
    .sort((a, b) => lastChangeOrdinal(a) - lastChangeOrdinal(b))
}

/** The time from the beginning of a chapter, or of the wait that it ends, until its last instance ran. */
function launchMs({ scan, workload, chapter, moment }: WorkloadContext, lastToRun: Task): number {
  const durationMs = moment.atMs - scan.timeOf(chapter.root.firstOrdinal)
  // The cluster panel shows this launch too, timed without the request's latency. Two figures for a short launch would
  // confuse, so we adopt the panel's figure if it is close to ours and cheap to compute.
  const isLargeCluster = scan.scenario.agents.length > SMALL_CLUSTER_AGENTS
  if (durationMs >= NOTABLE_DELAY_MS || isLargeCluster) return durationMs
  const lastLaunched = workload.tasks.findLast(({ acceptOrdinal }) => acceptOrdinal <= moment.ordinal) ?? lastToRun
  const { phases = [] } = launchOfTask(scan.traceMomentAt(moment), workload.framework, lastLaunched.id) ?? {}
  const panelMs = (phases.at(-1)?.toMs ?? 0) - (phases[0]?.fromMs ?? 0)
  return Math.abs(panelMs - durationMs) < SAME_LAUNCH_TOLERANCE_MS ? panelMs : durationMs
}
