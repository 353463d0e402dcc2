/**
 * Routes task status updates through an agent and its status-update manager (the component `updates:AGENT`):
 * 1. `handleStatusUpdate` applies an update to the task and passes it to the manager.
 * 2. `onUpdateStored`: the manager has stored the update, so the agent acknowledges it to the executor.
 * 3. `forwardToMaster`: the manager keeps asking the agent to send the update until the scheduler acknowledges it.
 * 4. `onSchedulerAck` passes that acknowledgement to the manager, which confirms it (`onSchedulerAckStored`).
 * Source: slave.cpp,
 * statusUpdate to ___statusUpdate, forward.
 */
import { secondsAt } from '#base/units.ts'
import { devolve } from '#model/dialects.ts'
import type { StatusUpdate, TaskStatus } from '#model/messages/objects.ts'
import type { Received } from '../../kernel/handlers.ts'
import { MASTER } from '../detector.ts'
import {
  type AgentApi,
  agentId,
  type ExecutorEntry,
  executorOf,
  executorsOf,
  executorWithTask,
  type FrameworkEntry,
  isPartitionAware,
  liveFramework,
} from './data.ts'
import { checkpointFirstUpdate, forgetTask, agentDisk } from './disk.ts'
import { removeExecutorIfDone, removeFrameworkIfIdle } from './removal.ts'
import { markForwarded, stateOfTask, updateTaskState } from './tasks.ts'
import { recordCause } from '../causes.ts'
import type { EndStatus } from '#model/failureKind.ts'
import { isTerminal } from '#model/taskState.ts'
import { usesHttpApi } from './executorApi.ts'

/** The sender address of an update that the agent itself made, so that no executor awaits an acknowledgement. */
const NO_EXECUTOR_PID = ''

export interface AgentStatusFields {
  readonly frameworkId: string
  readonly taskId: string
  readonly state: string
  readonly reason: string
  readonly message: string
  readonly executorId?: string
}

/** Creates an update of the agent itself. It is acknowledged like that of an executor. */
export function makeUpdate(api: AgentApi, fields: AgentStatusFields): StatusUpdate {
  const { frameworkId, taskId, state, reason, message } = fields
  const slaveId = api.data.info.id ?? ''
  const timestamp = secondsAt(api.now)
  const uuid = api.uuid()
  const executorField = fields.executorId === undefined ? {} : { executorId: fields.executorId }
  const source = 'SOURCE_SLAVE'
  const status = { taskId, state, message, source, reason, slaveId, ...executorField, timestamp, uuid } as const
  return { frameworkId, ...executorField, slaveId, status, timestamp, uuid }
}

/** Writes the agent's view of a task's state to the trace. Called only for tasks that the agent has. */
export function recordTaskState(
  api: AgentApi,
  frameworkName: string,
  status: EndStatus & { readonly taskId: string },
): void {
  const { taskId: task, state, reason = null, message, healthy } = status
  api.recordTask({ framework: frameworkName, task, agent: agentId(api), state, seenBy: 'agent', reason })
  if (isTerminal(state) && state !== 'TASK_FINISHED')
    recordCause(api, { note: 'end', framework: frameworkName, task, reason, message, healthy })
}

/** Passes an update to the status-update manager. `pid`: the executor to acknowledge it to; empty for none. */
export function storeUpdate(
  api: AgentApi,
  update: StatusUpdate,
  frameworkName: string,
  { checkpoint = false, pid = NO_EXECUTOR_PID } = {},
) {
  api.send(`updates:${agentId(api)}`, 'update', { update, framework: frameworkName, checkpoint, pid })
}

/**
 * Changes the update of a task that a draining agent kills. If the agent is to be marked gone, TASK_KILLING is reported
 * as the end already, although the process still runs. Source: slave.cpp, statusUpdate.
 */
export function withDrainReason(api: AgentApi, framework: FrameworkEntry, update: StatusUpdate): StatusUpdate {
  const { draining } = agentDisk(api)
  const { state } = update.status
  if (draining === null || (state !== 'TASK_KILLING' && state !== 'TASK_KILLED')) return update
  const reportsGone = draining.markGone && isPartitionAware(framework.info)
  const reported = reportsGone ? 'TASK_GONE_BY_OPERATOR' : state
  return { ...update, status: { ...update.status, state: reported, reason: 'REASON_SLAVE_DRAINING' } }
}

/**
 * Handles an update of an executor (`pid`: its address) or of the agent itself (empty `pid`). Updates of unknown or
 * ending frameworks are ignored; an update of a task without an executor is stored.
 */
export function handleStatusUpdate(api: AgentApi, received: StatusUpdate, pid = NO_EXECUTOR_PID): void {
  const framework = liveFramework(api, received.frameworkId)
  if (!framework || received.uuid === undefined) return
  const update = withDrainReason(api, framework, received)
  const { name } = framework.info
  const executor = executorWithTask(framework, update.status.taskId)
  if (!executor) return storeUpdate(api, update, name, { pid })
  if (pid !== NO_EXECUTOR_PID) checkpointFirstUpdate(api, executor)
  const oldState = stateOfTask(executor, update.status.taskId)
  const isApplied = updateTaskState(executor, update.status)
  // A rejected update is still acknowledged, so that the executor does not keep it.
  if (!isApplied) return sendAckToExecutor(api, update, pid)
  const { state, reason } = update.status
  if (state !== oldState || reason !== undefined) recordTaskState(api, name, update.status)
  storeUpdate(api, update, name, { checkpoint: executor.checkpoint, pid })
}

/** Acknowledges a stored update, which the executor may then remove. */
function sendAckToExecutor(api: AgentApi, update: StatusUpdate, pid: string): void {
  const { uuid, frameworkId, status } = update
  if (pid === NO_EXECUTOR_PID || uuid === undefined) return
  const { taskId } = status
  const executor = executorAt(api, pid)
  if (executor && usesHttpApi(api, executor)) return api.send(pid, 'ACKNOWLEDGED', { taskId, uuid })
  const slaveId = api.data.info.id ?? ''
  api.send(pid, 'StatusUpdateAcknowledgementMessage', { slaveId, frameworkId, taskId, uuid })
}

/** The executor at an address. `executor.driver` always holds it, `executor.pid` only after the registration. */
export function executorAt(api: AgentApi, pid: string): ExecutorEntry | undefined {
  for (const executor of executorsOf(api.data)) if (executor.driver === pid) return executor
  return undefined
}

/** Handles an executor's update. Executors must not send TASK_STAGING: one that does is shut down. */
export function executorUpdate(api: AgentApi, event: Received<'agent', 'StatusUpdateMessage'>): void {
  const { update, pid } = event.body
  if (update.status.state !== 'TASK_STAGING') return handleStatusUpdate(api, update, pid)
  const executor = executorAt(api, pid ?? NO_EXECUTOR_PID)
  if (executor) api.sendEvent(executor.machine, { type: 'shutdown' })
}

/** Handles an update over HTTP. A refused one is answered with an error status. Source: slave/http.cpp, executor. */
export function executorCallUpdate(api: AgentApi, event: Received<'agent', 'UPDATE'>): void {
  const { frameworkId, executorId } = event.body
  const status = devolve<TaskStatus>(event.body.status) // From the v1 form to the v0 form.
  const from = event.from ?? ''
  const executor = executorOf(api.data, frameworkId, executorId)
  if (!executor || status.uuid === undefined || status.state === 'TASK_STAGING') return api.send(from, '400', {})
  if (executor.pid === null) return api.send(from, '403', {})
  api.send(from, '202', {})
  handleStatusUpdate(api, updateFromStatus(api, executor, status), from)
}

/** Wraps the status of a v1 UPDATE call. Source: slave/http.cpp, executor; protobuf_utils.cpp, createStatusUpdate. */
export function updateFromStatus(api: AgentApi, executor: ExecutorEntry, status: TaskStatus): StatusUpdate {
  const { frameworkId, executorId } = executor
  const { timestamp, uuid } = status
  const slaveId = api.data.info.id ?? ''
  return { frameworkId, executorId, slaveId, status, timestamp, ...(uuid === undefined ? {} : { uuid }) }
}

export function onUpdateStored(api: AgentApi, event: Received<'agent', 'updated'>): void {
  const { update, pid } = event.body
  sendAckToExecutor(api, update, pid)
}

export function forwardToMaster(api: AgentApi, event: Received<'agent', 'forward'>): void {
  const { update } = event.body
  const framework = api.data.frameworks.get(update.frameworkId)
  const executor = framework && executorWithTask(framework, update.status.taskId)
  const latestState = executor ? markForwarded(executor, update.status) : null
  api.send(MASTER, 'StatusUpdateMessage', {
    update: latestState === null ? update : { ...update, latestState },
    pid: agentId(api),
  })
}

export function onSchedulerAck(api: AgentApi, event: Received<'agent', 'StatusUpdateAcknowledgementMessage'>): void {
  const { frameworkId, taskId, uuid } = event.body
  api.send(`updates:${agentId(api)}`, 'acknowledgement', { frameworkId, taskId, uuid })
}

/** Removes a task once its terminal update is acknowledged. Source: slave.cpp, _statusUpdateAcknowledgement. */
export function onSchedulerAckStored(api: AgentApi, event: Received<'agent', 'acknowledged'>): void {
  const { frameworkId, taskId, open: isStreamOpen } = event.body
  const framework = api.data.frameworks.get(frameworkId)
  const executor = framework && executorWithTask(framework, taskId)
  if (!framework || !executor) return
  if (!isStreamOpen && executor.terminated.delete(taskId)) {
    executor.killGracePeriods.delete(taskId)
    forgetTask(api, executor, taskId)
  }
  removeExecutorIfDone(api, framework, executor)
  removeFrameworkIfIdle(api, framework)
}
