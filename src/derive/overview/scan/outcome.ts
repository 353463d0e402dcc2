/**
 * Decides whether an Overview chapter about a workload (an app or job), such as "Scale /web to 5", has reached its
 * outcome at `check.moment`. An ordinal is the index of a trace record, and a step is one state in a history. At the
 * end of the run, tasks that have yet to stop are no longer awaited.
 */
import { stepAt } from '../../history/steps.ts'
import { appAt } from '../../trace/seriesIndex.ts'
import { isLooping } from '../../why/failures.ts'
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
    if (workload.isAppOrProcess) return isEndOfRun || hasStopped(check, chapter, counts) ? 'stopped' : null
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
  // `serving` also counts old instances and those about to be killed. After a long wait or at the end of the run, such
  // a kill has evidently not been delivered, so its instance counts as running.
  const hasWaitedLong = chapter.recordedWait !== null
  const areKillsStuck = hasWaitedLong || isEndOfRun
  return areKillsStuck && counts.old === 0 && counts.serving >= counts.wanted
}

/** Whether some of the running instances have yet to stop: after a scale-down, a destroy, or an action on a task. */
function awaitsStops({ scan, moment }: ProgressCheck, chapter: WorkloadChapter, counts: Counts): boolean {
  const { workload, action, losses } = chapter
  const stopsAll = action?.do === 'destroyApp' || action?.do === 'stopProcess'
  if (counts.running > counts.wanted || stopsAll) return true
  // An action on a task, such as a kill, is awaited until the chapter has lost a task.
  const hasTakenEffect = losses.length > 0
  if (hasTakenEffect) return false
  return workload.tasks.some(
    (task) => scan.taskLog(task).actionChapter === chapter && isServing(taskStepAt(task, moment.ordinal)),
  )
}

function isInCrashLoop({ scan, moment }: ProgressCheck, chapter: WorkloadChapter): boolean {
  if (!chapter.hasFailedRepeatedly(moment.ordinal)) return false
  const app = appAt(scan.trace, chapter.workload.framework, chapter.workload.id, moment.ordinal)
  return app ? isLooping(scan.runAt(moment), app) : false
}

/** Whether an app that wants no instances has none left. Its `presence` goes from `present` via `deleted` to `gone`. */
function hasStopped({ moment }: ProgressCheck, chapter: WorkloadChapter, { presence }: Counts): boolean {
  const { tasks, history } = chapter.workload
  // When a destroyed app is submitted again, its old counts may outlast Marathon's answer. They are ignored.
  const countsOrdinal = stepAt(history?.counts ?? [], moment.ordinal)?.ordinal ?? 0
  const predatesRequest = countsOrdinal < chapter.currentSinceOrdinal
  const areCountsOfDestroyedApp = chapter.kind === 'launch' && presence !== 'present' && predatesRequest
  if (areCountsOfDestroyedApp) return false
  const states = tasks.flatMap((task) => taskStepAt(task, moment.ordinal)?.state ?? [])
  const liveStates = states.filter((state) => state !== 'ended')
  // Unreachable tasks cannot be killed, so they are not awaited.
  if (liveStates.length > 0) return liveStates.every((state) => state === 'unreachable')
  return presence !== 'deleted' // A destroyed app is awaited until it is gone.
}
