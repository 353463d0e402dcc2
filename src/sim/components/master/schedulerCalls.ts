/**
 * Calls of schedulers other than SUBSCRIBE, ACCEPT and DECLINE. Source: master.cpp, revive, suppress, kill, shutdown,
 * reconcile, schedulerMessage, resourceRequest, updateFramework. `recordCause` only annotates the run's recording.
 */
import { getOrAdd } from '#base/collections.ts'
import { sameJson } from '#base/json.ts'
import { NANOS_PER_MS, EPOCH_MS } from '#base/units.ts'
import type { MessageBodies } from '#model/messages/bodies.ts'
import type { FrameworkInfo } from '#model/messages/objects.ts'
import { latestHealthField } from '../seenStatuses.ts'
import type { FrameworkRecord, MasterApi } from './data.ts'
import { isAgentConnected, isPartitionAware } from './lookUp.ts'
import { callAllocator } from './calls.ts'
import { updateInAllocator, updateOnAgents } from './frameworks.ts'
import { infoError, principalError, offerSettingsError } from './subscribe.ts'
import { sendFrameworkError } from './frameworkMessages.ts'
import { type MasterStatus, sendMasterStatus } from './updates.ts'
import { recordCause } from '../causes.ts'

/** Whether the framework is subscribed to all the roles. If not, the whole call is ignored. */
function hasAllRoles(framework: FrameworkRecord, roles: readonly string[]): boolean {
  return roles.every((role) => framework.info.roles.includes(role))
}

export function REVIVE(api: MasterApi, framework: FrameworkRecord, { roles }: MessageBodies['REVIVE']): void {
  if (!hasAllRoles(framework, roles)) return
  const affectedRoles = roles.length > 0 ? roles : framework.info.roles
  framework.suppressed = framework.suppressed.filter((role) => !affectedRoles.includes(role))
  callAllocator(api, 'reviveOffers', { frameworkId: framework.id, roles })
}

export function SUPPRESS(api: MasterApi, framework: FrameworkRecord, { roles }: MessageBodies['SUPPRESS']): void {
  if (!hasAllRoles(framework, roles)) return
  const affectedRoles = roles.length > 0 ? roles : framework.info.roles
  framework.suppressed = [...new Set([...framework.suppressed, ...affectedRoles])]
  callAllocator(api, 'suppressOffers', { frameworkId: framework.id, roles })
}

/** Kills a task. The kill is stored until the agent confirms it. An unknown task is answered by reconciliation. */
export function KILL(api: MasterApi, framework: FrameworkRecord, message: MessageBodies['KILL']): void {
  const { taskId, slaveId, killPolicy } = message
  const task = framework.tasks.get(taskId)
  if (!task) return reconcileOne(api, framework, taskId, slaveId)
  if (slaveId !== undefined && slaveId !== task.slaveId) return
  const agent = api.data.agents.get(task.slaveId)
  if (!agent) return
  getOrAdd(agent.killed, framework.id, () => new Set()).add(taskId)
  recordCause(api, { note: 'killReceived', framework: framework.name, task: taskId })
  if (!isAgentConnected(api, agent)) return
  const body = { frameworkId: framework.id, taskId }
  api.send(agent.name, 'KillTaskMessage', killPolicy ? { ...body, killPolicy } : body)
}

export function SHUTDOWN(api: MasterApi, framework: FrameworkRecord, body: MessageBodies['SHUTDOWN']): void {
  const { slaveId, executorId } = body
  const agent = api.data.agents.get(slaveId)
  if (!agent) return
  for (const task of agent.tasks.values())
    if (task.frameworkId === framework.id && (task.executorId ?? task.taskId) === executorId)
      recordCause(api, { note: 'killReceived', framework: framework.name, task: task.taskId })
  api.send(agent.name, 'ShutdownExecutorMessage', { executorId, frameworkId: framework.id })
}

export function MESSAGE(api: MasterApi, framework: FrameworkRecord, message: MessageBodies['MESSAGE']): void {
  const { slaveId, executorId, data } = message
  const agent = api.data.agents.get(slaveId)
  if (!agent || !isAgentConnected(api, agent)) return
  const body = { slaveId, frameworkId: framework.id, executorId, data }
  api.send(agent.name, 'FrameworkToExecutorMessage', body)
}

export function REQUEST(api: MasterApi, framework: FrameworkRecord, { requests }: MessageBodies['REQUEST']): void {
  callAllocator(api, 'requestResources', { frameworkId: framework.id, requests })
}

export function RECONCILE(api: MasterApi, framework: FrameworkRecord, { tasks }: MessageBodies['RECONCILE']): void {
  // Without a list (implicit reconciliation), every active task is reported, also an ended but unacknowledged one.
  const asked = tasks.length > 0 ? tasks : framework.tasks.values()
  for (const { taskId, slaveId } of asked) reconcileOne(api, framework, taskId, slaveId)
}

const REASON = 'REASON_RECONCILIATION'

/**
 * Reconciles one task, with the checks in Mesos' order: known task; an agent that may still re-register;
 * registered, unreachable, gone or unknown agent.
 */
function reconcileOne(api: MasterApi, framework: FrameworkRecord, taskId: string, slaveId: string | undefined): void {
  const answer = reconciledStatus(api, framework, taskId, slaveId)
  if (answer) sendMasterStatus(api, framework, { taskId, slaveId, reason: REASON, ...answer })
}

type Answer = Pick<MasterStatus, 'state' | 'message'> & Partial<MasterStatus>

function reconciledStatus(
  api: MasterApi,
  framework: FrameworkRecord,
  taskId: string,
  slaveId: string | undefined,
): Answer | null {
  const { agents, recovered, unreachable, gone } = api.data
  const isAware = isPartitionAware(framework)
  const task = framework.tasks.get(taskId)
  if (task) {
    const { statusState, state, executorId, statuses } = task
    const message = 'Reconciliation: Latest task state'
    return { state: statusState ?? state, slaveId: task.slaveId, executorId, message, ...latestHealthField(statuses) }
  }
  const agentMayReregister = slaveId === undefined ? recovered.size > 0 : recovered.has(slaveId)
  if (agentMayReregister) return null
  if (slaveId !== undefined && agents.has(slaveId))
    return { state: isAware ? 'TASK_GONE' : 'TASK_LOST', message: 'Reconciliation: Task is unknown to the agent' }
  const unreachableAgent = unreachable.get(slaveId ?? '')
  if (unreachableAgent)
    return {
      state: isAware ? 'TASK_UNREACHABLE' : 'TASK_LOST',
      message: 'Reconciliation: Task is unreachable',
      unreachableTime: (EPOCH_MS + unreachableAgent.atMs) * NANOS_PER_MS,
    }
  if (slaveId !== undefined && gone.has(slaveId))
    return { state: isAware ? 'TASK_GONE_BY_OPERATOR' : 'TASK_LOST', message: 'Reconciliation: Task is gone' }
  return { state: isAware ? 'TASK_UNKNOWN' : 'TASK_LOST', message: 'Reconciliation: Task is unknown' }
}

type Update = MessageBodies['UPDATE_FRAMEWORK']

/** Updates a framework, and rescinds the offers of roles that it leaves. User and checkpoint must not change. */
export function UPDATE_FRAMEWORK(api: MasterApi, framework: FrameworkRecord, body: Update): void {
  const { frameworkInfo: requested, suppressedRoles, offerConstraints = null } = body
  const error = updateError(api, framework, body)
  if (error !== null)
    return framework.v1
      ? api.send(framework.pid, '400', { message: error })
      : sendFrameworkError(api, framework.pid, framework.v1, error)
  const changed = !sameJson({ ...requested, id: framework.id }, framework.info)
  framework.info = { ...requested, id: framework.id }
  framework.suppressed = suppressedRoles
  framework.constraints = offerConstraints
  updateInAllocator(api, framework)
  if (changed) updateOnAgents(api, framework)
  if (framework.v1) api.send(framework.pid, '200', {})
}

function updateError(api: MasterApi, framework: FrameworkRecord, body: Update): string | null {
  const requested = { ...body.frameworkInfo, id: framework.id }
  const invalid = infoError(api, requested)
  if (invalid !== null) return `Supplied FrameworkInfo is not valid: ${invalid}`
  const forbiddenChange = principalError(api, requested) ?? immutableError(framework.info, requested)
  if (forbiddenChange !== null) return `FrameworkInfo update is not valid: ${forbiddenChange}`
  const settingsError = offerSettingsError(body)
  return settingsError === null ? null : `'UpdateFramework' call is not valid: ${settingsError}`
}

/** Source: validation.cpp, framework::validateUpdate. */
function immutableError(info: FrameworkInfo, requested: FrameworkInfo): string | null {
  if (requested.user !== info.user)
    return `Updating 'FrameworkInfo.user' is unsupported; attempted to update from '${info.user}' to '${requested.user}'`
  if (requested.checkpoint !== info.checkpoint)
    return `Updating 'FrameworkInfo.checkpoint' is unsupported; attempted to update from '${info.checkpoint}' to '${requested.checkpoint}'`
  return null
}
