/**
 * The Overview tells a run as chapters, such as "Scale /web to 5". This file decides whether a chapter about a workload
 * has reached its outcome at `check.moment`. A workload is a batch job or a long-running app (`isAppOrBcsProcess`).
 *
 * Of the master's counts of instances, `serving` has all that run and have passed their checks. `running` leaves out
 * those of an `old` version and those about to be killed. An ordinal is the index of a trace record, and a step is a
 * state in a history. At the end of the run, we no longer wait for tasks to stop.
 */
import { stepAt } from '../../history/steps.ts'
import { appAt } from '../../trace/seriesIndex.ts'
import { isCrashLooping } from '../../why/failures.ts'
import { type Counts, countsAt, isServing, taskStepAt } from '../facts.ts'
import { waitsInSchedulerView } from './schedulerView.ts'
import type { ProgressCheck, WorkloadChapter } from './types.ts'

/**
 * - `running`: the wanted instances run
 * - `stopped`: an app that wants no instances has none left
 * - `ended`: all tasks of a job have ended
 * - `crashLoop`: the wanted instances run, but only between two failures
 */
type Outcome = 'running' | 'stopped' | 'ended' | 'crashLoop'

/** Null if the chapter goes on. */
export function outcomeOf(check: ProgressCheck, chapter: WorkloadChapter): Outcome | null {
  const { scan, moment, isEndOfRun } = check
  const { workload } = chapter
  const counts = countsAt(workload, moment.ordinal)
  if (!counts) return null
  if (counts.wanted === 0) {
    if (workload.isAppOrBcsProcess) return isEndOfRun || hasStopped(check, chapter, counts) ? 'stopped' : null
    const hasHadTasks = workload.tasks.some((task) => taskStepAt(task, moment.ordinal) !== undefined)
    return hasHadTasks ? 'ended' : null
  }
  if (!hasEnoughInstances(check, chapter, counts)) return null
  if (!isEndOfRun && awaitsStops(check, chapter, counts)) return null
  // The counts are the master's. The chapter must not say "running" while the scheduler still waits.
  if (waitsInSchedulerView(scan, workload, moment)) return null
  return isInCrashLoop(check, chapter) ? 'crashLoop' : 'running'
}

function hasEnoughInstances({ isEndOfRun }: ProgressCheck, chapter: WorkloadChapter, counts: Counts): boolean {
  if (counts.running >= counts.wanted) return true
  // An instance no longer counts as `running` once Marathon decides to kill it. If the kill never arrives, the instance
  // serves on, and the chapter would never end. So after a long wait or at the end of the run, serving is enough.
  const hasWaitedLong = chapter.recordedWait !== null
  const areKillsStuck = hasWaitedLong || isEndOfRun
  return areKillsStuck && counts.old === 0 && counts.serving >= counts.wanted
}

/** Whether some of the running instances have yet to stop: after a scale-down, a destroy, or an action on a task. */
function awaitsStops({ scan, moment }: ProgressCheck, chapter: WorkloadChapter, counts: Counts): boolean {
  const { workload, action, losses: lostTasks } = chapter
  if (counts.running > counts.wanted) return true
  // These actions are complete only when no instance is wanted any more, and the caller has found that some still are.
  if (action?.do === 'destroyApp' || action?.do === 'stopProcess') return true
  // Right after the user kills a task, the counts still look complete. We wait until the app has lost a task.
  if (lostTasks.length > 0) return false
  return workload.tasks.some(
    (task) => scan.taskLog(task).actionChapter === chapter && isServing(taskStepAt(task, moment.ordinal)),
  )
}

function isInCrashLoop({ scan, moment }: ProgressCheck, chapter: WorkloadChapter): boolean {
  if (!chapter.hasFailedRepeatedly(moment.ordinal)) return false
  const app = appAt(scan.trace, chapter.workload.framework, chapter.workload.id, moment.ordinal)
  return app ? isCrashLooping(scan.traceMomentAt(moment), app) : false
}

/** Whether an app that wants no instances has none left. */
function hasStopped({ moment }: ProgressCheck, chapter: WorkloadChapter, { presence }: Counts): boolean {
  const { tasks } = chapter.workload
  // A destroyed app has the `presence` 'deleted' while its tasks are being stopped, and 'gone' afterwards. If the user
  // submits it again, it keeps these counts for a moment, which must not end the new launch as "stopped".
  const isSubmittedAgain = chapter.kind === 'launch' && presence !== 'present'
  if (isSubmittedAgain && areCountsOlderThan(chapter, moment.ordinal)) return false
  const states = tasks.flatMap((task) => taskStepAt(task, moment.ordinal)?.state ?? [])
  const liveStates = states.filter((state) => state !== 'ended')
  // Unreachable tasks cannot be killed, so they are not awaited.
  if (liveStates.length > 0) return liveStates.every((state) => state === 'unreachable')
  return presence !== 'deleted'
}

/** Whether the workload's counts last changed before the scheduler accepted the chapter's request. */
function areCountsOlderThan({ workload, currentSinceOrdinal: acceptedOrdinal }: WorkloadChapter, ordinal: number) {
  const lastChangeOrdinal = stepAt(workload.history?.counts ?? [], ordinal)?.ordinal ?? 0
  return lastChangeOrdinal < acceptedOrdinal
}
