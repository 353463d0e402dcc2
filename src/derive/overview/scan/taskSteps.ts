/**
 * Records in the Overview's chapters (episodes of a run) what goes wrong with a task. It is called for each step of a
 * task, that is, each change of its state. Two things are recorded, in the chapter of the task's workload (app or job):
 *
 *     what happens to the task             a loss?   a failure?
 *     it crashes while it serves           yes       yes
 *     it crashes before it has served      no        yes
 *     it is lost with its agent            yes       no
 *     the user kills this very task        yes       no          the task then has an `actionChapter`
 *     an upgrade or a scaling kills it     no        no
 *
 * A loss usually begins a new chapter, which tells the recovery. Failures add up to a crash loop. Both matter mainly
 * for workloads that replace their tasks (`isAppOrBcsProcess`), unlike a job. An ordinal is the index of a trace record.
 */
import { stepAt } from '../../history/steps.ts'
import type { EndCause, Task, TaskStep } from '../../history/types.ts'
import { schedulerDisconnectionCause } from '../../why/connections.ts'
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
    if (workload.isAppOrBcsProcess && isFailure(scan, task, step)) recordFailure(scan, task, ordinal)
  }
  // These are the chapters that show the task. It has a `contestChapter` if frameworks competed for its offer.
  for (const chapter of [workload.currentChapter, contestChapter, actionChapter]) chapter?.invalidateSummary(ordinal)
}

/**
 * When the user crashes an agent or cuts it off, the master still believes that its tasks run. That is a discrepancy.
 * The chapter of that action lists the tasks that it has hit, and its summary changes with each discrepancy.
 */
function recordDiscrepancy(scan: Scan, task: Task, { ordinal, atMs }: TaskStep, previous: TaskStep | undefined): void {
  const agentChapter = scan.latest.chapterAbout('agent', task.agent)
  const isOutageByUser = agentChapter?.kind === 'fault' && agentChapter.action !== null
  if (!isOutageByUser) return
  const agentChange = stepAt(scan.history.component(task.agent)?.steps ?? [], ordinal)
  const beginsWithOutage = previous?.discrepancy === null && agentChange?.atMs === atMs
  if (beginsWithOutage) agentChapter.losses.push({ ordinal, task })
  agentChapter.invalidateSummary(ordinal)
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
  if (!workload.isAppOrBcsProcess) {
    // A job has no recovery to tell, so the chapter of the user's action says it all.
    if (actionChapter) return
    // So does the chapter of an outage, unless the Overview is already following the job.
    if (outage && !workload.currentChapter) return
  }

  let chapter = resolveCurrentChapter(scan, workload, ordinal)
  if (!chapter || !belongsToChapter(scan, chapter, task, step))
    chapter = beginChapterAtIncident(scan, task, ordinal, 'loss')
  else if (chapter.hasEnded) chapter.reopen(ordinal)
  chapter.losses.push({ ordinal, task })
  chapter.invalidateSummary(ordinal)
  if (outage && workload.isAppOrBcsProcess && !outage.affectedChapters.includes(chapter))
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
  // A chapter that is under way takes the loss. But if it says why the app waits, an outage is a different story.
  if (!end) return !isDueToOutage || chapter.recordedWait === null
  // Tasks that are lost at nearly the same time share a chapter.
  if (chapter.origin === 'loss' && step.atMs - scan.timeOf(chapter.firstOrdinal) < SAME_FAULT_MS) return true
  // A crash soon after the chapter's end shows that its launch did not succeed after all.
  const hasRunOnlyBriefly = step.atMs - end.atMs < minStableRunMs(scan, chapter, step.ordinal)
  return hasRunOnlyBriefly && !isDueToOutage && isInstanceFailing(scan, task, step)
}

function isInstanceFailing(scan: Scan, task: Task, step: TaskStep): boolean {
  const { workload } = scan.taskLog(task)
  // The first sign of a pod's failure may be that its executor stops the other containers (the siblings).
  const isPodFailing = endCauseOfStep(step) === 'sibling' && !isSchedulerAway(scan, workload, step.ordinal)
  return isPodFailing || isFailure(scan, task, step)
}

function isSchedulerAway(scan: Scan, { framework }: WorkloadLog, ordinal: number): boolean {
  return Boolean(schedulerDisconnectionCause(scan.traceMomentAt(ordinal), framework))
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
  // A summary tells only one state. If it says why the app waited, we keep that and begin a follow-up chapter.
  if (chapter.recordedWait) chapter = beginChapterAtIncident(scan, task, ordinal, 'sequel')
  // The containers of a pod that fail together are one failure.
  const isSibling = (failure: TaskIncident): boolean => launchKey(failure.task) === launchKey(task)
  if (task.workload.kind !== 'pod' || !chapter.failures.some(isSibling)) chapter.failures.push({ ordinal, task })
  chapter.invalidateSummary(ordinal)
}
