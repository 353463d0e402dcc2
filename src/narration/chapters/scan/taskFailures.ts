/**
 * Records the failures of an app's tasks in the app's current chapter (an episode of the run in the Overview), where
 * they add up to a crash loop. A step is a change of a task's state, and `ordinal` its index in the trace.
 */
import { endCauseOfStep } from '#facts/history/steps.ts'
import type { EndCause, Task, TaskStep } from '#facts/history/types.ts'
import { schedulerDisconnectionCause } from '#facts/why/connections.ts'
import { endCauseOf, versionAt } from '../facts.ts'
import { launchKey } from '#facts/history/census.ts'
import { resolveCurrentChapter } from './chapters.ts'
import { beginChapterAtIncident } from './incidentStart.ts'
import type { Scan } from './scan.ts'
import type { TaskIncident, WorkloadLog } from './types.ts'

/** `finished` is among them because the task of an app is meant to run for ever. */
const FAILURE_CAUSES = new Set<EndCause | null>(['failed', 'memory', 'health', 'overdue', 'invalid', 'finished'])

/** An agent drops a launch for these reasons. Mesos reports it like a loss, but the next launch will fail as well. */
const AGENT_REFUSALS = new Set<string | null>(['REASON_RESOURCES_UNKNOWN', 'REASON_TASK_INVALID'])

/** Whether a task has ended by itself although it should run, or fails its health check. */
export function isFailure(scan: Scan, task: Task, step: TaskStep): boolean {
  const { workload, actionChapter } = scan.taskLog(task)
  const isCausedByUser = actionChapter !== null
  const isOldVersion = task.version < (versionAt(workload, step.ordinal)?.number ?? 0)
  if (isCausedByUser || isOldVersion || isPlannedEnd(task, step)) return false
  return step.state === 'unhealthy' || FAILURE_CAUSES.has(endCauseOfStep(step)) || isRefusedByAgent(step)
}

/** A container of a pod may finish. With the last one the instance ends, and Marathon launches another, as for an app. */
export function isPlannedEnd(task: Task, step: TaskStep): boolean {
  if (step.state !== 'ended' || !step.end.planned) return false
  if (task.workload.kind !== 'pod' || step.end.cause !== 'finished') return true
  const containers = task.workload.tasks.filter(
    (other) => other.instance === task.instance && launchKey(other) === launchKey(task),
  )
  return containers.some((container) => endCauseOf(container, step.ordinal) !== 'finished')
}

function isRefusedByAgent(step: TaskStep): boolean {
  return step.state === 'ended' && AGENT_REFUSALS.has(step.end.reason)
}

/** Whether the task fails, or is stopped because another container of its pod (a sibling) has failed. */
export function isInstanceFailing(scan: Scan, task: Task, step: TaskStep): boolean {
  const { workload } = scan.taskLog(task)
  const isPodFailing = endCauseOfStep(step) === 'sibling' && !isSchedulerAway(scan, workload, step.ordinal)
  return isPodFailing || isFailure(scan, task, step)
}

function isSchedulerAway(scan: Scan, { framework }: WorkloadLog, ordinal: number): boolean {
  return Boolean(schedulerDisconnectionCause(scan.traceMomentAt(ordinal), framework))
}

export function recordFailure(scan: Scan, task: Task, ordinal: number): void {
  const { workload } = scan.taskLog(task)
  let chapter = resolveCurrentChapter(scan, workload, ordinal)
  if (!chapter || chapter.hasEnded) return
  // While the scheduler is down or cut off, the chapter reports that outage, unless it is counting failures already.
  const isCounting = chapter.failures.length > 0 && !chapter.recordedWait
  if (!isCounting && isSchedulerAway(scan, workload, ordinal)) return
  // A chapter that already says why the app waited cannot also tell a crash loop, so a follow-up chapter begins.
  if (chapter.recordedWait) chapter = beginChapterAtIncident(scan, task, ordinal, 'sequel')
  // The containers of a pod that fail together are one failure.
  const isSibling = (failure: TaskIncident): boolean => launchKey(failure.task) === launchKey(task)
  if (task.workload.kind !== 'pod' || !chapter.failures.some(isSibling)) chapter.failures.push({ ordinal, task })
  chapter.invalidateSummary(ordinal)
}
