/** The duration and the phases of a chapter's launch, for the headline and for the Timing tab. */
import { launchOfTask } from '../cluster/launch.ts'
import { censusAt } from '#facts/history/census.ts'
import { serviceSince } from '#facts/history/service.ts'
import { isApp, stepAt, tasksUntil } from '#facts/history/steps.ts'
import { LASTING_MS } from '#facts/history/thresholds.ts'
import type { Task, Workload } from '#facts/history/types.ts'
import type { Chapter } from '../chapters/chapter.ts'
import { onlyAddsInstances } from '../chapters/facts.ts'
import { launchPeriod } from '../chapters/lines/launchTime.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { stretchesOf } from '#facts/waits/waits.ts'
import type { Context } from './context.ts'
import { isOutage } from './outageParts.ts'
import { awaitsLaunch, isWaiting, kindOfWait, type Phase, phasesOfLaunch } from './phases.ts'
import { workloadOfChapter } from './subject.ts'

type RunAt = Pick<Context, 'now' | 'scan'>

/** The scheduler may hear last of another task than the master. */
const MAX_LAUNCHES_READ = 10

/** Whether an app had all its instances during a wait, so that only its scheduler was waiting. */
function hasServedDuring(now: TraceMoment, workload: Workload, { kind, spans }: Phase): boolean {
  if (!isApp(workload) || !isWaiting(kind) || kind === 'offer' || kind === 'stopping') return false
  const wanted = stepAt(workload.counts, now.ordinal)?.wanted ?? 0
  return spans.some(
    ({ fromMs, toMs }) => toMs - fromMs > LASTING_MS && serviceSince(workload, toMs - LASTING_MS, now).fewest >= wanted,
  )
}

/** The launch that a chapter has completed, with the tasks that began to run last. Null if it has none. */
export function launchOfChapter({ now, scan }: RunAt, chapter: Chapter) {
  const { id, outcome, toMs } = chapter
  const log = scan.chaptersById.get(id)
  const workload = workloadOfChapter(scan, chapter)
  if (!log?.workload || !workload || outcome !== 'running' || log.root.origin === 'loss') return null
  const { firstOrdinal } = log.root
  const runningSince = (task: Task): number => {
    const step = stepAt(task.steps, now.ordinal)
    return step?.state === 'running' && step.atMs <= toMs ? step.ordinal : -1
  }
  const launched = tasksUntil(workload, now.ordinal).filter(
    (task) => task.acceptOrdinal >= firstOrdinal && runningSince(task) >= 0,
  )
  if (launched.length === 0) return null
  const latest = launched.sort((a, b) => runningSince(b) - runningSince(a)).slice(0, MAX_LAUNCHES_READ)
  const moment = log.endAt(now.ordinal) ?? scan.momentOfRecord(now.ordinal)
  const period = launchPeriod({ scan, workload: log.workload, chapter: log, moment })
  return { root: log.root, workload, latest, period }
}

export function launchPhases(context: RunAt, chapter: Chapter): readonly Phase[] {
  const { now } = context
  const launch = launchOfChapter(context, chapter)
  if (!launch) return []
  const { root, workload, latest, period } = launch
  const phases = phasesOfLaunch(now, workload, latest, period)
  const hasServed = onlyAddsInstances(root, now.ordinal) && phases.some((one) => hasServedDuring(now, workload, one))
  return hasServed ? [] : phases
}

/** Whether the master or the scheduler has gone down after all instances were launched, and before the last was up. */
export function isLaunchedBeforeOutage(now: TraceMoment, workload: Workload): boolean {
  const stretch = stretchesOf(now, workload).at(-1)
  if (!stretch?.open || !isOutage(kindOfWait(stretch, workload)) || awaitsLaunch(now, workload)) return false
  return censusAt(now, workload).some(
    ({ tasks: [task] }) => launchOfTask(now, task.framework, task.id)?.progress === 'underWay',
  )
}

/** For a chapter that has no outcome yet, or is stuck. */
export function phasesSoFar({ now, scan }: RunAt, workload: Workload, { id, outcome }: Chapter): readonly Phase[] {
  const firstOrdinal = scan.chaptersById.get(id)?.root.firstOrdinal ?? now.ordinal
  // For a stuck chapter, the causes of its wait say more than any task, unless the agents are still launching them all.
  const followsTasks = outcome === null || isLaunchedBeforeOutage(now, workload)
  const newest = followsTasks ? tasksUntil(workload, now.ordinal).slice(-MAX_LAUNCHES_READ) : []
  const underWay = newest.filter(
    (task) => task.acceptOrdinal >= firstOrdinal && launchOfTask(now, task.framework, task.id)?.progress === 'underWay',
  )
  return phasesOfLaunch(now, workload, underWay, { fromMs: scan.timeOf(firstOrdinal), toMs: now.at })
}
