/**
 * How an agent accepts an executor that registers (v0 API) or subscribes (v1 API), or does so again after a restart of
 * the agent. The `confirm…` functions are actions of the agent's state machine for one executor, the `currentExecutor`.
 * Source: slave.cpp, registerExecutor, reregisterExecutor, subscribe.
 */
import type { StatusUpdate, TaskInfo } from '#model/messages/objects.ts'
import type { ExecutorEvents } from '#model/messages/executorBodies.ts'
import type { SimEvent } from '../../kernel/definition.ts'
import { type AgentApi, type ExecutorEntry, frameworkOf, currentExecutor, stateOrLost } from './data.ts'
import { checkpointedTasks, checkpointPid } from './disk.ts'
import { watchMemory } from './memory.ts'
import { makeUpdate, handleStatusUpdate } from './statusUpdates.ts'
import { hasWork } from './tasks.ts'

/** Time to update a container's resources before its executor gets tasks. Simplified: always 1 ms. */
const CONTAINER_UPDATE_MS = 1
/** DEFAULT_EXECUTOR_HEARTBEAT_INTERVAL. Source: slave/constants.hpp. */
const HEARTBEAT_MS = 30 * 60_000

export function confirmRegistration(api: AgentApi, event: SimEvent): void {
  const executor = currentExecutor(api)
  const pid = connectToExecutor(api, executor, event)
  const { id: frameworkId, info: frameworkInfo } = frameworkOf(api, executor)
  const { info: slaveInfo } = api.data
  const body = { executorInfo: executor.info, frameworkId, frameworkInfo, slaveId: slaveInfo.id ?? '', slaveInfo }
  api.send(pid, 'ExecutorRegisteredMessage', body)
  updateContainer(api)
}

export function confirmReregistration(api: AgentApi, event: SimEvent): void {
  const executor = currentExecutor(api)
  const pid = connectToExecutor(api, executor, event)
  const { info: slaveInfo } = api.data
  api.send(pid, 'ExecutorReregisteredMessage', { slaveId: slaveInfo.id ?? '', slaveInfo })
  reconcileExecutor(api, executor, event)
  if (hasWork(executor)) updateContainer(api)
  else api.sendEvent(executor.machine, { type: 'shutdown' })
}

export function confirmSubscription(api: AgentApi, event: SimEvent): void {
  const executor = currentExecutor(api)
  const pid = connectToExecutor(api, executor, event)
  const { info: frameworkInfo } = frameworkOf(api, executor)
  const { info: agentInfo } = api.data
  const { info: executorInfo, containerId } = executor
  const body: ExecutorEvents['SUBSCRIBED'] = { executorInfo, frameworkInfo, agentInfo, containerId }
  api.send(pid, '200', {}) // The HTTP response that opens the stream of events.
  reconcileExecutor(api, executor, event)
  if (!hasWork(executor)) return void api.sendEvent(executor.machine, { type: 'shutdown' })
  api.send(pid, 'SUBSCRIBED', body)
  updateContainer(api)
  scheduleHeartbeat(api)
}

/** Stores and returns the executor's address (`pid`). Links to its driver, to get `exited` when its process ends. */
function connectToExecutor(api: AgentApi, executor: ExecutorEntry, event: SimEvent): string {
  executor.pid = event.from ?? null
  api.link(executor.driver)
  checkpointPid(api, executor)
  return executor.pid ?? ''
}

/** Gives the container the resources of the queued tasks. We simulate only the delay, after which they are sent. */
export function updateContainer(api: AgentApi): void {
  if (api.timerDueAt('containerUpdate') === null) api.startTimer('containerUpdate', CONTAINER_UPDATE_MS)
}

export function scheduleHeartbeat(api: AgentApi): void {
  api.startTimer('heartbeat', HEARTBEAT_MS, { type: 'heartbeat' }, { isBackground: true })
}

/**
 * Catches up with an executor that may have outlived a restart of the agent. The event has the `tasks` and `updates`
 * that the executor holds as unacknowledged.
 */
function reconcileExecutor(api: AgentApi, executor: ExecutorEntry, { tasks, updates }: SimEvent): void {
  for (const update of updates as readonly StatusUpdate[])
    handleStatusUpdate(api, update, /* sender */ executor.pid ?? '')
  dropUndeliveredTasks(api, executor, tasks as readonly TaskInfo[])
  // A restart loses the timers that simulate memory use, so we start them again.
  for (const task of checkpointedTasks(api, executor))
    if (executor.launched.has(task.taskId)) watchMemory(api, executor, task)
  // It also loses `everSentTask`. An executor that has a task, or has reported on one, must have been sent it.
  if (executor.hasSentUpdate || executor.launched.size > 0) executor.everSentTask = true
}

/** A task that is still staging, and that the executor does not know, was lost on its way there. */
function dropUndeliveredTasks(api: AgentApi, executor: ExecutorEntry, received: readonly TaskInfo[]): void {
  const { info, id: frameworkId } = frameworkOf(api, executor)
  const receivedTaskIds = new Set(received.map(({ taskId }) => taskId))
  for (const { taskId, state } of executor.launched.values()) {
    if (state !== 'TASK_STAGING' || receivedTaskIds.has(taskId)) continue
    const reason = 'REASON_SLAVE_RESTARTED'
    const message = 'Task launched during agent restart'
    const { executorId } = executor
    const dropped = { frameworkId, taskId, state: stateOrLost(info, 'TASK_DROPPED'), reason, message, executorId }
    handleStatusUpdate(api, makeUpdate(api, dropped))
  }
}
