/**
 * Forwards status updates to schedulers, and acknowledgements to agents. Source: master.cpp, statusUpdate, forward,
 * acknowledge, exitedExecutor. A function that is named after a message is the master's handler for it.
 */
import { secondsAt } from '#base/units.ts'
import type { MessageBodies } from '#model/messages/bodies.ts'
import type { StatusUpdate, TaskStatus } from '#model/messages/objects.ts'
import { isTerminal } from '#model/taskState.ts'
import type { Received } from '../../kernel/handlers.ts'
import type { FrameworkRecord, MasterApi, TaskRecord } from './data.ts'
import { isAgentConnected, isConnected, taskKey } from './lookUp.ts'
import { applyReportedState, checkDrained, completeTask, endTask, frameworkOf } from './tasks.ts'
import { appendFullStatus } from '../seenStatuses.ts'
import { forwardUpdate } from './frameworkMessages.ts'
import { recordCause } from '../causes.ts'
import { removeExecutor } from './usage.ts'

/** Forwards the update first, then changes the task's record. Reports of removed and unknown agents are ignored. */
export function StatusUpdateMessage(api: MasterApi, event: Received<'master', 'StatusUpdateMessage'>): void {
  const { update } = event.body
  const { status } = update
  const agent = api.data.agents.get(update.slaveId ?? status.slaveId ?? '')
  const framework = api.data.frameworks.get(update.frameworkId)
  if (!agent || !framework) return
  const task = agent.tasks.get(taskKey(framework.id, status.taskId))
  if (isConnected(api, framework)) {
    if (task) noteForwarded(task, update)
    forwardUpdate(api, framework, update, /* agent pid */ agent.name)
  }
  if (!task) return
  task.statuses = appendFullStatus(task.statuses, status)
  applyReportedState(api, task, update.latestState ?? status.state, status.reason ?? null)
  if (status.healthy === undefined || isTerminal(task.state)) return
  const result = status.healthy ? 'passed' : 'failed'
  // Annotates the run's recording with the result of the health check.
  recordCause(api, { note: 'check', framework: framework.name, task: task.taskId, by: 'executor', result })
}

/** Stores the forwarded state, for reconciliation and to match the acknowledgement. Source: master.cpp, forward. */
function noteForwarded(task: TaskRecord, { status, uuid }: StatusUpdate): void {
  task.forwardedState = status.state
  task.forwardedUuid = uuid ?? status.uuid
}

export interface MasterStatus {
  readonly taskId: string
  readonly state: string
  readonly reason: string
  readonly message: string
  readonly slaveId?: string | undefined
  readonly executorId?: string | undefined
  readonly unreachableTime?: number | undefined
  readonly healthy?: boolean
}

/** Sends an update created by the master, with the source MASTER and no uuid. Disconnected frameworks get none. */
export function sendMasterStatus(api: MasterApi, framework: FrameworkRecord, fields: MasterStatus): void {
  if (!isConnected(api, framework)) return
  const { taskId, state, reason, message, slaveId, executorId, unreachableTime, healthy } = fields
  const timestamp = secondsAt(api.now)
  const ids = { ...(slaveId === undefined ? {} : { slaveId }), ...(executorId === undefined ? {} : { executorId }) }
  const status: TaskStatus = {
    taskId,
    state,
    ...(message === '' ? {} : { message }),
    source: 'SOURCE_MASTER',
    reason,
    ...ids,
    timestamp,
    ...(healthy === undefined ? {} : { healthy }),
    ...(unreachableTime === undefined ? {} : { unreachableTime }),
  }
  forwardUpdate(api, framework, { frameworkId: framework.id, ...ids, status, timestamp }, /* agent pid */ '')
}

type Outcome = Omit<MasterStatus, 'taskId'>

/** Sends an update of a recorded task to its framework. */
export function sendTaskStatus(api: MasterApi, task: TaskRecord, outcome: Outcome): void {
  const { taskId, slaveId, executorId } = task
  sendMasterStatus(api, frameworkOf(api, task), { taskId, slaveId, executorId, ...outcome })
}

/** Ends a task by decision of the master and reports that to its framework. */
export function endTaskAndNotify(api: MasterApi, task: TaskRecord, outcome: Outcome): void {
  endTask(api, task, outcome.state, outcome.reason)
  sendTaskStatus(api, task, outcome)
}

/** Forwards an acknowledgement if the agent is connected. Otherwise the agent resends its update later. */
export function ACKNOWLEDGE(api: MasterApi, _caller: FrameworkRecord, body: MessageBodies['ACKNOWLEDGE']): void {
  const { slaveId, taskId, uuid, frameworkId } = body
  const agent = api.data.agents.get(slaveId)
  if (!agent || !isAgentConnected(api, agent)) return
  const task = agent.tasks.get(taskKey(frameworkId, taskId))
  if (task && task.forwardedState === undefined) return // This master has forwarded no update of the task.
  if (task && isTerminal(task.forwardedState ?? '') && task.forwardedUuid === uuid) completeTask(api, task)
  api.send(agent.name, 'StatusUpdateAcknowledgementMessage', { slaveId, frameworkId, taskId, uuid })
  checkDrained(api, agent)
}

/**
 * Handles the end of an executor. If the master does not know it, the framework is not notified: it belongs to a
 * command task, or was removed already.
 */
export function ExitedExecutorMessage(api: MasterApi, { body }: Received<'master', 'ExitedExecutorMessage'>): void {
  const agent = api.data.agents.get(body.slaveId)
  if (!agent?.executors.get(body.frameworkId)?.has(body.executorId)) return
  removeExecutor(api, agent, body.frameworkId, body.executorId)
  const framework = api.data.frameworks.get(body.frameworkId)
  if (!framework || !isConnected(api, framework)) return
  const { slaveId, executorId, status } = body
  if (framework.v1) api.send(framework.pid, 'FAILURE', { agentId: slaveId, executorId, status })
  else api.send(framework.pid, 'ExitedExecutorMessage', body)
}

export function ExecutorToFrameworkMessage(
  api: MasterApi,
  { body }: Received<'master', 'ExecutorToFrameworkMessage'>,
): void {
  const framework = api.data.frameworks.get(body.frameworkId)
  if (!api.data.agents.has(body.slaveId) || !framework || !isConnected(api, framework)) return
  const { slaveId, executorId, data } = body
  if (framework.v1) api.send(framework.pid, 'MESSAGE', { agentId: slaveId, executorId, data })
  else api.send(framework.pid, 'ExecutorToFrameworkMessage', body)
}
