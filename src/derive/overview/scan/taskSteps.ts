/**
 * Records losses and failures in the Overview's chapters when a task gets a new step (an entry of its history).
 *
 * - A loss is a task that stops serving although no change of its app asked for that. It usually begins a chapter.
 * - A failure is a task that ends by itself, whether or not it has served. Failures add up to a crash loop.
 *
 * Both go to the current chapter of the task's workload (its app or job). An outage, such as "Crash agent-1", has a
 * chapter of its own. A task has an `actionChapter` if the user aimed an action at that very task, such as a kill; its
 * end then counts as a loss, but never as a failure. An ordinal is the index of a trace record. `recordedWait` is the
 * cause of waiting that a chapter reports.
 */
import { stepAt } from '../../history/steps.ts'
import type { EndCause, Task, TaskStep } from '../../history/types.ts'
import { schedulerConnectionCause } from '../../why/connections.ts'
import { endCauseOfStep, isServing, launchKey, versionAt } from '../facts.ts'
import { resolveCurrentChapter, minStableRunMs } from './chapters.ts'
import { findCauseChapter } from './causeChapters.ts'
import { beginChapterAtIncident, SAME_FAULT_MS } from './incidentStart.ts'
import { linkIdOf } from './latestChapters.ts'
import type { Scan } from './scan.ts'
import { addTaskEvent } from './taskEvents.ts'
import type { ChapterLog, TaskIncident, WorkloadChapter, WorkloadLog } from './types.ts'

/** Kills that are no loss: a request asked for them, or an unreachable task came back (`givenUp`, `surplus`). */
const EXPECTED_KILLS = new Set<EndCause | null>(['upgrade', 'scale', 'destroy', 'user', 'givenUp', 'surplus'])
/** `finished` is among them because the task of an app is meant to run for ever. */
const FAILURE_CAUSES = new Set<EndCause | null>(['failed', 'memory', 'health', 'overdue', 'invalid', 'finished'])

export function scanTaskStep(scan: Scan, task: Task, step: TaskStep): void {
  const { workload, contestChapter, actionChapter } = scan.taskLog(task)
  const { ordinal } = step
  const previous = task.steps[task.steps.lastIndexOf(step) - 1]
  if (step.discrepancy !== (previous?.discrepancy ?? null)) recordDiscrepancy(scan, task, step, previous)
  if (previous && isLoss(scan, task, step, previous)) recordLoss(scan, task, step)
  if (step.state === 'ended' && previous?.state !== 'ended') {
    // No status update tells that a task is removed with its framework, so the event is added here.
    if (step.end.cause === 'teardown')
      addTaskEvent(scan, { ordinal, kind: 'removedWith', task }, findCauseChapter(scan, task, ordinal))
    if (workload.isAppOrProcess && isFailure(scan, task, step)) recordFailure(scan, task, ordinal)
  }
  // Besides its workload's chapter, those about the contest for its offer and about an action on it show the task.
  for (const chapter of [workload.currentChapter, contestChapter, actionChapter]) chapter?.invalidateSummary(ordinal)
}

/** Updates the chapter of an agent's outage when the master's view of a task turns wrong (a discrepancy) or right. */
function recordDiscrepancy(scan: Scan, task: Task, { ordinal, atMs }: TaskStep, previous: TaskStep | undefined): void {
  const outage = scan.latest.chapterAbout('agent', task.agent)
  if (outage?.kind !== 'fault' || !outage.action) return
  const agentChange = stepAt(scan.history.component(task.agent)?.steps ?? [], ordinal)
  // The outage has hit the task if the master's view of it became wrong in the very instant of the agent's outage.
  const isHitByOutage = previous?.discrepancy === null && agentChange?.atMs === atMs
  if (isHitByOutage) outage.losses.push({ ordinal, task })
  outage.invalidateSummary(ordinal)
}

function isLoss(scan: Scan, task: Task, step: TaskStep, previous: TaskStep): boolean {
  // A state that did not last a millisecond was only the master's bookkeeping, and does not count.
  const hasServed = isServing(previous) && previous.atMs !== step.atMs
  if (!hasServed || isServing(step)) return false
  const hasCompletedWork = step.state === 'ended' && step.end.cause === 'finished' && step.end.planned
  const isExpectedKill = EXPECTED_KILLS.has(endCauseOfStep(step)) && scan.taskLog(task).actionChapter === null
  return !hasCompletedWork && !isExpectedKill
}

function recordLoss(scan: Scan, task: Task, step: TaskStep): void {
  const { workload, actionChapter } = scan.taskLog(task)
  const { ordinal } = step
  const outage = outageChapterBehind(scan, task, step)
  // A job does not replace a task, so there is no recovery to add to the chapter of the action or the outage.
  const isReportedElsewhere = actionChapter !== null || (outage !== null && workload.currentChapter === null)
  if (!workload.isAppOrProcess && isReportedElsewhere) return

  let chapter = resolveCurrentChapter(scan, workload, ordinal)
  if (!chapter || !belongsToChapter(scan, chapter, task, step))
    chapter = beginChapterAtIncident(scan, task, ordinal, 'loss')
  else if (chapter.hasEnded) chapter.reopen(ordinal)
  chapter.losses.push({ ordinal, task })
  chapter.invalidateSummary(ordinal)
  if (outage && workload.isAppOrProcess && !outage.affectedChapters.includes(chapter))
    outage.affectedChapters.push(chapter)
}

function outageChapterBehind(scan: Scan, task: Task, step: TaskStep): ChapterLog | null {
  // Marathon's own health checks fail when its link to the agent is cut.
  const linkId = linkIdOf({ kind: 'agent', id: task.agent }, { kind: 'framework', id: task.framework })
  const linkChapter = scan.latest.chapterAbout('link', linkId)
  if (step.state === 'unhealthy' && linkChapter?.kind === 'fault') return linkChapter
  return findCauseChapter(scan, task, step.ordinal)
}

/** Whether a loss is added to the workload's current chapter, instead of beginning a new one. */
function belongsToChapter(scan: Scan, chapter: WorkloadChapter, task: Task, step: TaskStep): boolean {
  const isDueToOutage = outageChapterBehind(scan, task, step) !== null
  const { end } = chapter
  // A chapter under way takes any loss, except that an outage must not overwrite the wait that the chapter reports.
  if (!end) return !(isDueToOutage && chapter.recordedWait)
  const isSameIncident = chapter.origin === 'loss' && step.atMs - scan.timeOf(chapter.firstOrdinal) < SAME_FAULT_MS
  if (isSameIncident) return true
  // A failure soon after the chapter's end shows that its launch did not succeed after all.
  const hasRunOnlyBriefly = step.atMs - end.atMs < minStableRunMs(scan, chapter, step.ordinal)
  if (!hasRunOnlyBriefly || isDueToOutage) return false
  // The first sign of a pod's failure may be that its executor stops the other containers (the siblings).
  const isPodFailing = endCauseOfStep(step) === 'sibling' && !isSchedulerAway(scan, chapter.workload, step.ordinal)
  return isPodFailing || isFailure(scan, task, step)
}

function isSchedulerAway(scan: Scan, { framework }: WorkloadLog, ordinal: number): boolean {
  return Boolean(schedulerConnectionCause(scan.runAt(ordinal), framework))
}

/** Whether a task of the newest version has ended by itself although it should run, or fails its check. */
function isFailure(scan: Scan, task: Task, step: TaskStep): boolean {
  const { workload, actionChapter } = scan.taskLog(task)
  if (actionChapter !== null || task.version < (versionAt(workload, step.ordinal)?.number ?? 0)) return false
  if (step.state === 'ended' && step.end.planned) return false
  return step.state === 'unhealthy' || FAILURE_CAUSES.has(endCauseOfStep(step))
}

function recordFailure(scan: Scan, task: Task, ordinal: number): void {
  const { workload } = scan.taskLog(task)
  let chapter = resolveCurrentChapter(scan, workload, ordinal)
  // While the scheduler is down or cut off, the chapter reports that outage, so the failure is not recorded.
  if (!chapter || chapter.hasEnded || isSchedulerAway(scan, workload, ordinal)) return
  // The failure must not overwrite the wait that the chapter reports, so it goes into a follow-up chapter.
  if (chapter.recordedWait) chapter = beginChapterAtIncident(scan, task, ordinal, 'sequel')
  // The containers of a pod that fail together are one failure.
  const isSibling = (failure: TaskIncident): boolean => launchKey(failure.task) === launchKey(task)
  if (task.workload.kind !== 'pod' || !chapter.failures.some(isSibling)) chapter.failures.push({ ordinal, task })
  chapter.invalidateSummary(ordinal)
}
