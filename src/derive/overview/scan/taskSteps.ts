/**
 * Updates the Overview's chapters (episodes of a run) at each step of a task, that is, at each change of its state.
 * A step can be a loss (an instance stops serving unexpectedly), a failure (the task itself is at fault), or both:
 *
 *     what happens to the task             a loss?   a failure?
 *     it crashes while it serves           yes       yes
 *     it crashes before it has served      no        yes
 *     it is lost with its agent            yes       no
 *     an upgrade or a scaling kills it     no        no
 *
 * A task's workload is its app or batch job. An ordinal is the index of a trace record.
 */
import { stepAt } from '../../history/steps.ts'
import type { Task, TaskStep } from '../../history/types.ts'
import { findCauseChapter } from './causeChapters.ts'
import type { Scan } from './scan.ts'
import { addTaskEvent } from './taskEvents.ts'
import { isFailure, recordFailure } from './taskFailures.ts'
import { isLoss, recordLoss } from './taskLosses.ts'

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
  // The task is also shown where frameworks competed for its offer, and where the user aimed an action at it.
  for (const chapter of [workload.currentChapter, contestChapter, actionChapter]) chapter?.invalidateSummary(ordinal)
}

/**
 * A task has a discrepancy while the master believes that it runs, although it is dead or cut off. If that is because
 * the user has crashed or cut off its agent, the chapter of that action lists the task among its losses.
 */
function recordDiscrepancy(scan: Scan, task: Task, { ordinal, atMs }: TaskStep, previous: TaskStep | undefined): void {
  const agentChapter = scan.latest.chapterAbout('agent', task.agent)
  const isOutageByUser = agentChapter?.kind === 'fault' && agentChapter.action !== null
  if (!isOutageByUser) return
  const outageStartMs = stepAt(scan.history.component(task.agent)?.steps ?? [], ordinal)?.atMs
  const isNewDiscrepancy = previous?.discrepancy === null
  if (isNewDiscrepancy && atMs === outageStartMs) agentChapter.losses.push({ ordinal, task })
  agentChapter.invalidateSummary(ordinal)
}
