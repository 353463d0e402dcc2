/**
 * The Overview tells a run as chapters, such as "Scale /web to 5". This file decides whether a chapter about a workload
 * has reached its outcome at `check.moment`. A workload is a batch job or a long-running app (`isAppOrBcsProcess`).
 *
 * The counts are the master's. In an upgrade with two old instances and one new one, all healthy, `serving`
 * is 3, `old` is 2, and `running` is 1: it counts only the newest version, and no instance that is about to be killed.
 *
 * An ordinal is the index of a record in the run's trace. `stepAt` and `taskStepAt` look up the state at an ordinal. At
 * the end of the run, we no longer wait for tasks to stop, because no later check could end the chapter.
 */
import { isForgotten, stepAt } from '#facts/history/steps.ts'
import { LASTING_MS } from '#facts/history/thresholds.ts'
import { appWithoutDefinitionAt } from '#facts/trace/seriesIndex.ts'
import { schedulerDisconnectionCause } from '#facts/why/connections.ts'
import { type Counts, countsAt, isServing, taskStepAt } from '../facts.ts'
import { waitsOnlyForOtherFault } from './ownInstances.ts'
import { deploymentHangsSinceMs, schedulerCountsAt, waitsInSchedulerView } from './schedulerView.ts'
import type { ProgressCheck, WorkloadChapter } from './types.ts'
import { keepsFailing } from '#facts/why/relaunching.ts'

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
    const endsWhileStopping = isEndOfRun && deploymentHangsSinceMs(scan, workload, moment) === null
    if (workload.isAppOrBcsProcess) return endsWhileStopping || hasStopped(check, chapter, counts) ? 'stopped' : null
    if (workload.tasks.length === 0 && workload.jobParts.some(({ isStopped }) => isStopped)) return 'stopped'
    const hasHadTasks = workload.tasks.some((task) => taskStepAt(task, moment.ordinal) !== undefined)
    return hasHadTasks ? 'ended' : null
  }
  // A job is not complete just because its scheduler has forgotten the rest of its queue.
  const lastTask = workload.kind === 'job' && workload.tasks.at(-1)
  if (lastTask && isForgotten(lastTask, moment.ordinal)) return null
  if (!hasEnoughInstances(check, chapter, counts)) return null
  if (!isEndOfRun && awaitsStops(check, chapter, counts)) return null
  if (hasUnsentKill(check, chapter, counts)) return null
  // The scheduler may know less than the master. The chapter must not say "running" while it still waits for tasks.
  if (waitsInSchedulerView(scan, workload, moment) && !waitsOnlyForOtherFault(check, chapter)) return null
  return isInCrashLoop(check, chapter) ? 'crashLoop' : 'running'
}

function hasEnoughInstances({ isEndOfRun }: ProgressCheck, chapter: WorkloadChapter, counts: Counts): boolean {
  if (counts.running >= counts.wanted) return true
  // An instance no longer counts as `running` once Marathon decides to kill it. If the kill never arrives, the instance
  // serves on, and the chapter would never end. So after a long wait or at the end of the run, serving is enough.
  const hasWaitedLong = chapter.recordedWait !== null // A wait is recorded once it has lasted several seconds.
  const isServingEnough = hasWaitedLong || isEndOfRun
  return isServingEnough && counts.old === 0 && counts.serving >= counts.wanted
}

/** Whether some of the running instances have yet to stop: after a scale-down, a destroy, or an action on a task. */
function awaitsStops({ scan, moment }: ProgressCheck, chapter: WorkloadChapter, counts: Counts): boolean {
  const { workload, action, losses } = chapter
  const isDeletion = action?.do === 'destroyApp' || action?.do === 'stopProcess'
  if (isDeletion) return true
  // A surplus instance that has come back with its agent may stay for long. It is awaited only until its scheduler knows.
  const running = counts.running - orphansBefore(scan, chapter)
  if (running > counts.wanted) {
    if (counts.deploying && !chapter.recordedWait) return true
    // BCS never counts a process that it has replaced.
    const sinceMs = stepAt(workload.history?.counts ?? [], moment.ordinal)?.atMs ?? moment.atMs
    const isLasting = moment.atMs - Math.max(sinceMs, scan.timeOf(chapter.firstOrdinal)) > LASTING_MS
    const serving = schedulerCountsAt(scan, workload, moment.ordinal)?.serving
    return serving !== running && !(isLasting && serving === counts.wanted && !counts.deploying && !action)
  }
  // Right after the user kills a task, the counts still look complete. We wait until the app has lost a task.
  const hasLostTask = losses.length > 0
  if (hasLostTask) return false
  return workload.tasks.some((task) => {
    const isTargetOfAction = scan.taskLog(task).actionChapter === chapter
    if (!isTargetOfAction || !isServing(taskStepAt(task, moment.ordinal))) return false
    // BCS' daemon may restart a process so quickly that its executor reports no change.
    const change = stepAt(task.processChanges, moment.ordinal)
    const isRestarted = change?.isAlive && change !== task.processChanges[0] && change.ordinal > chapter.firstOrdinal
    return !isRestarted || moment.atMs - change.atMs < LASTING_MS
  })
}

/** The surplus that a chapter began with, and that BCS does not count. It never stops a process that it has replaced. */
function orphansBefore(scan: ProgressCheck['scan'], { workload, root }: WorkloadChapter): number {
  if (workload.kind !== 'process') return 0
  const ordinal = root.firstOrdinal - 1
  const { running = 0, wanted = 0 } = countsAt(workload, ordinal) ?? {}
  return Math.max(0, running - Math.max(wanted, schedulerCountsAt(scan, workload, ordinal)?.serving ?? running))
}

/** A scheduler that is cut off from the master stops no instance, although the counts omit those that it wants to. */
function hasUnsentKill({ scan, moment }: ProgressCheck, { workload }: WorkloadChapter, counts: Counts): boolean {
  if (!counts.deploying || counts.serving <= counts.wanted) return false
  return schedulerDisconnectionCause(scan.traceMomentAt(moment), workload.framework) !== null
}

function isInCrashLoop({ scan, moment }: ProgressCheck, chapter: WorkloadChapter): boolean {
  return chapter.hasFailedRepeatedly(moment.ordinal) && keepsFailing(scan.traceMomentAt(moment), chapter.workload)
}

/**
 * Whether an app that wants no instances has none left. An app that is scaled to 0 keeps the `presence` 'present'. A
 * destroyed app is 'deleted' while its scheduler is still removing it, and 'gone' afterwards.
 */
function hasStopped({ scan, moment }: ProgressCheck, chapter: WorkloadChapter, { presence }: Counts): boolean {
  if (presence !== 'present' && isJustResubmitted(chapter, moment.ordinal)) return false
  const states = new Set(chapter.workload.tasks.map((task) => taskStepAt(task, moment.ordinal)?.state ?? 'ended'))
  states.delete('ended')
  // Unreachable tasks cannot be killed, so they are not awaited.
  if (states.size > 0) return states.size === 1 && states.has('unreachable')
  if (presence !== 'deleted') return true
  // An app that a group's update removes stays 'deleted' until the other apps of that deployment are done.
  const { framework, id } = chapter.workload
  return !chapter.root.action && appWithoutDefinitionAt(scan.trace, framework, id, moment.ordinal)?.tasks.length === 0
}

/**
 * If the user submits a destroyed app again, its counts still say "0 wanted" for a moment, which must not end the new
 * chapter as "stopped". We recognize such counts because they are older than the chapter.
 */
function isJustResubmitted({ kind, workload, currentSinceOrdinal }: WorkloadChapter, ordinal: number): boolean {
  const countsOrdinal = stepAt(workload.history?.counts ?? [], ordinal)?.ordinal ?? 0
  return kind === 'launch' && countsOrdinal < currentSinceOrdinal
}
