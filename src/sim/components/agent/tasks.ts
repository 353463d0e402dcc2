/**
 * Moves an agent's tasks between an executor's buckets: queued, launched, terminated. Source: slave.cpp,
 * Executor::updateTaskState, Framework.
 */
import type { Task, TaskInfo, TaskStatus } from '#model/messages/objects.ts'
import { isTerminal } from '#model/taskState.ts'
import { appendBriefStatus } from '../seenStatuses.ts'
import { type ExecutorEntry, executorWithTask, type FrameworkEntry } from './data.ts'

export function isKnownTask(framework: FrameworkEntry, taskId: string): boolean {
  return framework.pending.has(taskId) || executorWithTask(framework, taskId) !== undefined
}

type Owner = Pick<ExecutorEntry, 'frameworkId' | 'executorId' | 'isForCommandTask'>

export function taskRecord(executor: Owner, info: TaskInfo, state: string): Task {
  const { name, taskId, slaveId, resources, allocationInfo } = info
  const { frameworkId, executorId, isForCommandTask } = executor
  const executorField = isForCommandTask ? {} : { executorId } // Mesos omits the id of an executor that it generated.
  const allocationField = allocationInfo ? { allocationInfo } : {}
  return { name, taskId, frameworkId, slaveId, ...executorField, state, resources, ...allocationField }
}

/** Tasks that leave the queue together with this one: its whole task group, or only itself. */
export function queuedGroupOf(executor: ExecutorEntry, taskId: string): readonly string[] {
  const group = executor.queuedGroups.find(({ tasks }) => tasks.some((task) => task.taskId === taskId))
  return group ? group.tasks.map((task) => task.taskId) : [taskId]
}

function leaveQueue(executor: ExecutorEntry, taskId: string): void {
  executor.queued.delete(taskId)
  const at = executor.queuedGroups.findIndex(({ tasks }) => tasks.every((task) => !executor.queued.has(task.taskId)))
  if (at >= 0) executor.queuedGroups.splice(at, 1) // A group leaves the queue with its last task.
}

/** State of a task in the agent's data, or null. A queued task is staging. */
export function stateOfTask({ queued, launched, terminated }: ExecutorEntry, taskId: string): string | null {
  return queued.has(taskId) ? 'TASK_STAGING' : ((launched.get(taskId) ?? terminated.get(taskId))?.state ?? null)
}

/** Returns false if the status is ignored: an ended task keeps its final state, and a queued task can only end. */
export function updateTaskState(executor: ExecutorEntry, status: TaskStatus): boolean {
  const { taskId, state } = status
  const ends = isTerminal(state)
  const queued = executor.queued.get(taskId)
  if (queued) {
    if (!ends) return false
    leaveQueue(executor, taskId)
    executor.terminated.set(taskId, { ...taskRecord(executor, queued, state), statuses: appendBriefStatus([], status) })
    return true
  }
  const task = executor.launched.get(taskId)
  if (!task) return false
  const changed = { ...task, state, statuses: appendBriefStatus(task.statuses ?? [], status) }
  if (ends) executor.launched.delete(taskId)
  const bucket = ends ? executor.terminated : executor.launched
  bucket.set(taskId, changed)
  return true
}

/** Records the last forwarded status. Returns the task's newest state, for the update's `latest_state`. */
export function markForwarded(executor: ExecutorEntry, status: TaskStatus): string | null {
  const bucket = executor.launched.has(status.taskId) ? executor.launched : executor.terminated
  const task = bucket.get(status.taskId)
  if (!task) return null
  const uuid = status.uuid === undefined ? {} : { statusUpdateUuid: status.uuid }
  bucket.set(status.taskId, { ...task, statusUpdateState: status.state, ...uuid })
  return task.state
}

/** False if the executor never got a task and none waits for it. It would then never exit by itself. */
export function hasWork({ queued, everSentTask }: ExecutorEntry): boolean {
  return queued.size > 0 || everSentTask
}

/** A task stays in `terminated` until its final update is acknowledged. */
export function hasIncompleteTasks(executor: ExecutorEntry): boolean {
  return executor.queued.size > 0 || executor.launched.size > 0 || executor.terminated.size > 0
}
