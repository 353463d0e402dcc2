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
 * A task's workload is either a service (a Marathon app, or a process of Tencent's BCS framework) or a batch job.
 * Failures are recorded to detect crash loops, and so only for services: a batch job does not relaunch its tasks.
 * An ordinal is the index of a trace record.
 */
import { stepAt } from '#facts/history/steps.ts'
import type { Task, TaskStep } from '#facts/history/types.ts'
import { chapterOfAgent, findCauseChapter } from './causeChapters.ts'
import type { Scan } from './scan.ts'
import { addTaskEvent } from './taskEvents.ts'
import { isFailure, recordFailure } from './taskFailures.ts'
import { isLoss, recordLoss } from './taskLosses.ts'

export function scanTaskStep(scan: Scan, task: Task, step: TaskStep): void {
  const { workload, contestChapter, actionChapter } = scan.taskLog(task)
  const { ordinal } = step
  const previous = task.steps[task.steps.lastIndexOf(step) - 1]
  // A task has a discrepancy while the master is wrong about it: it counts as running, say, but is dead or cut off.
  if (step.discrepancy !== (previous?.discrepancy ?? null)) updateOutageChapter(scan, task, step, previous)
  if (previous && isLoss(scan, task, step, previous)) recordLoss(scan, task, step)
  if (step.state === 'ended' && previous?.state !== 'ended') {
    // No status update tells that a task is removed with its framework, so the event is added here.
    if (step.end.cause === 'teardown')
      addTaskEvent(scan, { ordinal, kind: 'removedWith', task }, findCauseChapter(scan, task, ordinal))
    if (workload.isAppOrBcsProcess && isFailure(scan, task, step)) recordFailure(scan, task, ordinal)
  }
  // Up to three chapters describe the task: its workload's, the one in which frameworks competed for its offer, and
  // the one of an action that the user aimed at it.
  for (const chapter of [workload.currentChapter, contestChapter, actionChapter]) chapter?.invalidateSummary(ordinal)
}

/**
 * Updates a chapter such as "Crash agent-1" when a discrepancy of one of that agent's tasks begins or ends. This
 * chapter has its own list of `losses`. `recordLoss` fills another one, in the chapter of the workload.
 */
function updateOutageChapter(
  scan: Scan,
  task: Task,
  { ordinal, atMs }: TaskStep,
  previous: TaskStep | undefined,
): void {
  const agentChapter = chapterOfAgent(scan, task.agent, ordinal)
  const isOutageByUser = agentChapter?.kind === 'fault' && agentChapter.action !== null
  if (!isOutageByUser) return
  const lastAgentChange = stepAt(scan.history.component(task.agent)?.steps ?? [], ordinal)
  const isCausedByOutage = atMs === lastAgentChange?.atMs // An outage hits the agent and its tasks in the same ms.
  const isNewDiscrepancy = previous?.discrepancy === null
  // Tasks that had outlived the agent's process, or ran behind a cut link, still die with the host.
  const diesWithHost = lastAgentChange?.down === 'powerOff' && previous?.discrepancy === 'cutOff'
  if ((isNewDiscrepancy || diesWithHost) && isCausedByOutage) agentChapter.losses.push({ ordinal, task })
  agentChapter.invalidateSummary(ordinal)
}
