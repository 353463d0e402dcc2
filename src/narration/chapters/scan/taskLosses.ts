/**
 * Records a loss, a task that stops serving unexpectedly, in the Overview's chapters (episodes of a run). A loss
 * usually begins a new chapter of the task's workload (its app or batch job), which then tells the recovery.
 *
 * The cause of the loss may have a chapter too: an outage such as "Crash agent-1", or an action that the user has aimed
 * at this very task (`actionChapter`). A step is a change of the task's state, and `ordinal` its index in the trace.
 */
import { cutsOfChecks } from '#facts/history/causes.ts'
import { endCauseOfStep } from '#facts/history/steps.ts'
import type { EndCause, Task, TaskStep } from '#facts/history/types.ts'
import { isServing } from '../facts.ts'
import { chapterOfCause, findCauseChapter } from './causeChapters.ts'
import { minStableRunMs, resolveCurrentChapter } from './chapters.ts'
import { beginChapterAtIncident, SAME_FAULT_MS } from './incidentStart.ts'
import type { Scan } from './scan.ts'
import { isInstanceFailing, isPlannedEnd } from './taskFailures.ts'
import type { ChapterLog, WorkloadChapter } from './types.ts'

/**
 * Kills that are no loss. The first four follow from a user's request. `givenUp` and `surplus` remove a task that was
 * unreachable, has come back and is now one too many.
 */
const INTENDED_KILLS = new Set<EndCause | null>(['upgrade', 'scale', 'destroy', 'user', 'givenUp', 'surplus'])

export function isLoss(scan: Scan, task: Task, step: TaskStep, previous: TaskStep): boolean {
  // A state that did not last a millisecond was only the master's bookkeeping, and does not count.
  const wasServing = isServing(previous) && previous.atMs !== step.atMs
  if (!wasServing || isServing(step)) return false
  const hasCompletedWork = endCauseOfStep(step) === 'finished' && isPlannedEnd(task, step)
  if (hasCompletedWork) return false
  // If the user has aimed an action at this very task, even an intended kill counts, so that its recovery is told.
  return scan.taskLog(task).actionChapter !== null || !INTENDED_KILLS.has(endCauseOfStep(step))
}

export function recordLoss(scan: Scan, task: Task, step: TaskStep): void {
  const { workload, actionChapter } = scan.taskLog(task)
  const { ordinal } = step
  const outageChapter = outageChapterBehind(scan, task, step)
  // A batch job does not replace its tasks, so there is no recovery to tell, and the chapter of the cause is enough.
  // The exception is an outage that hits a job which already has a chapter: that loss is recorded like an app's.
  const isBatchJob = !workload.isAppOrBcsProcess
  if (isBatchJob && actionChapter) return
  if (isBatchJob && outageChapter && !workload.currentChapter) return

  let chapter = resolveCurrentChapter(scan, workload, ordinal)
  if (!chapter || !belongsToChapter(scan, chapter, task, step))
    chapter = beginChapterAtIncident(scan, task, ordinal, 'loss')
  else if (chapter.hasEnded) chapter.reopen(ordinal)
  chapter.losses.push({ ordinal, task })
  chapter.invalidateSummary(ordinal)
  if (outageChapter && !isBatchJob && !outageChapter.affectedChapters.includes(chapter))
    outageChapter.affectedChapters.push(chapter)
}

/** The chapter of the outage that caused this step, if any. */
function outageChapterBehind(scan: Scan, task: Task, step: TaskStep): ChapterLog | null {
  const cuts = step.state === 'unhealthy' ? cutsOfChecks(scan, task, step.ordinal) : []
  return chapterOfCause(scan, cuts) ?? findCauseChapter(scan, task, step.ordinal)
}

/** Whether a loss is added to the workload's current chapter, instead of beginning a new one. */
function belongsToChapter(scan: Scan, chapter: WorkloadChapter, task: Task, step: TaskStep): boolean {
  const isDueToOutage = outageChapterBehind(scan, task, step) !== null
  const { end } = chapter
  // An unfinished chapter takes the loss, except that one about a wait ("too few CPUs") is not mixed with an outage.
  const isAboutWait = chapter.recordedWait !== null
  if (!end) return !(isAboutWait && isDueToOutage)
  // Tasks that are lost at nearly the same time share a chapter.
  if (chapter.origin === 'loss' && step.atMs - scan.timeOf(chapter.firstOrdinal) < SAME_FAULT_MS) return true
  // A crash soon after the chapter's end shows that its launch did not succeed after all.
  const hasRunOnlyBriefly = step.atMs - end.atMs < minStableRunMs(scan, chapter, step.ordinal)
  return hasRunOnlyBriefly && !isDueToOutage && isInstanceFailing(scan, task, step)
}
