/**
 * The master's handlers for the simpler calls of schedulers. Source: master.cpp, revive, suppress, kill, shutdown,
 * reconcile, schedulerMessage, resourceRequest, updateFramework. `recordCause` only annotates the run's recording.
 */
import { getOrAdd } from '#base/collections.ts'
import { sameJson } from '#base/json.ts'
import { NANOS_PER_MS, EPOCH_MS } from '#base/units.ts'
import type { MessageBodies } from '#model/messages/bodies.ts'
import type { FrameworkInfo } from '#model/messages/objects.ts'
import type { Effects } from '../../kernel/definition.ts'
import { latestHealthField } from '../seenStatuses.ts'
import { onCall } from './callers.ts'
import type { FrameworkRecord, MasterApi } from './data.ts'
import { isAgentConnected, isPartitionAware } from './lookUp.ts'
import { callAllocator } from './calls.ts'
import { updateInAllocator, updateOnAgents } from './frameworks.ts'
import { infoError, principalError, offerSettingsError } from './subscribe.ts'
import { sendFrameworkError } from './frameworkMessages.ts'
import { type MasterStatus, sendMasterStatus } from './updates.ts'
import { recordCause } from '../causes.ts'

export const CALL_EFFECTS = {
  REVIVE: onCall('REVIVE', (api, framework, { roles }) => {
    if (!hasAllRoles(framework, roles)) return
    const affectedRoles = roles.length > 0 ? roles : framework.info.roles
    framework.suppressed = framework.suppressed.filter((role) => !affectedRoles.includes(role))
    callAllocator(api, 'reviveOffers', { frameworkId: framework.id, roles })
  }),
  SUPPRESS: onCall('SUPPRESS', (api, framework, { roles }) => {
    if (!hasAllRoles(framework, roles)) return
    const affectedRoles = roles.length > 0 ? roles : framework.info.roles
    framework.suppressed = [...new Set([...framework.suppressed, ...affectedRoles])]
    callAllocator(api, 'suppressOffers', { frameworkId: framework.id, roles })
  }),
  /** Kills a task. The kill is stored until the agent confirms it. An unknown task is answered by reconciliation. */
  KILL: onCall('KILL', (api, framework, { taskId, slaveId, killPolicy }) => {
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
  }),
  SHUTDOWN: onCall('SHUTDOWN', (api, framework, { slaveId, executorId }) => {
    const agent = api.data.agents.get(slaveId)
    if (!agent) return
    // A command task's executor has the task's id.
    for (const task of agent.tasks.values())
      if (task.frameworkId === framework.id && (task.executorId ?? task.taskId) === executorId)
        recordCause(api, { note: 'killReceived', framework: framework.name, task: task.taskId })
    api.send(agent.name, 'ShutdownExecutorMessage', { executorId, frameworkId: framework.id })
  }),
  RECONCILE: onCall('RECONCILE', (api, framework, { tasks }) => {
    // Without a list (implicit reconciliation), every active task is reported, also an ended but unacknowledged one.
    const asked = tasks.length > 0 ? tasks : framework.tasks.values()
    for (const { taskId, slaveId } of asked) reconcileOne(api, framework, taskId, slaveId)
  }),
  MESSAGE: onCall('MESSAGE', (api, framework, { slaveId, executorId, data }) => {
    const agent = api.data.agents.get(slaveId)
    if (!agent || !isAgentConnected(api, agent)) return
    const body = { slaveId, frameworkId: framework.id, executorId, data }
    api.send(agent.name, 'FrameworkToExecutorMessage', body)
  }),
  REQUEST: onCall('REQUEST', (api, framework, { requests }) => {
    callAllocator(api, 'requestResources', { frameworkId: framework.id, requests })
  }),
  /** Updates a framework, and rescinds the offers of roles that it leaves. User and checkpoint must not change. */
  UPDATE_FRAMEWORK: onCall('UPDATE_FRAMEWORK', (api, framework, body) => {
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
    if (framework.v1) api.send(framework.pid, '200', {}) // Only the v1 API has HTTP responses.
  }),
} satisfies Effects<MasterApi>

/** Whether the framework is subscribed to all the roles. If not, the whole call is ignored. */
function hasAllRoles(framework: FrameworkRecord, roles: readonly string[]): boolean {
  return roles.every((role) => framework.info.roles.includes(role))
}

/**
 * Reconciles one task, with the checks in Mesos' order: known task; an agent that may still re-register;
 * registered, unreachable, gone or unknown agent.
 */
function reconcileOne(api: MasterApi, framework: FrameworkRecord, taskId: string, slaveId: string | undefined): void {
  const { agents, recovered, unreachable, gone } = api.data
  const answer = (state: string, message: string, more?: Partial<MasterStatus>): void => {
    sendMasterStatus(api, framework, { taskId, slaveId, state, reason: 'REASON_RECONCILIATION', message, ...more })
  }
  const task = framework.tasks.get(taskId)
  if (task) {
    const details = { slaveId: task.slaveId, executorId: task.executorId, ...latestHealthField(task.statuses) }
    const stateLastSentToScheduler = task.forwardedState ?? task.state
    return answer(stateLastSentToScheduler, 'Reconciliation: Latest task state', details)
  }
  const agentMayReregister = slaveId === undefined ? recovered.size > 0 : recovered.has(slaveId)
  if (agentMayReregister) return // No answer: the scheduler must ask again.
  const orLost = (state: string): string => (isPartitionAware(framework) ? state : 'TASK_LOST')
  if (agents.has(slaveId ?? '')) return answer(orLost('TASK_GONE'), 'Reconciliation: Task is unknown to the agent')
  const unreachableAgent = unreachable.get(slaveId ?? '')
  if (unreachableAgent) {
    const unreachableTime = (EPOCH_MS + unreachableAgent.atMs) * NANOS_PER_MS
    return answer(orLost('TASK_UNREACHABLE'), 'Reconciliation: Task is unreachable', { unreachableTime })
  }
  if (gone.has(slaveId ?? '')) answer(orLost('TASK_GONE_BY_OPERATOR'), 'Reconciliation: Task is gone')
  else answer(orLost('TASK_UNKNOWN'), 'Reconciliation: Task is unknown')
}

type Update = MessageBodies['UPDATE_FRAMEWORK']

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
