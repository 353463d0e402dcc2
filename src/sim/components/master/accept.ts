/**
 * Handles ACCEPT: checks and removes the offers, then performs the operations in order on their resources. Unused
 * resources are released with the filters. Source: master.cpp, accept, _accept; validation.cpp, offer::validate.
 */
import type { MessageBodies } from '#model/messages/bodies.ts'
import type { ExecutorInfo, Operation, TaskInfo } from '#model/messages/objects.ts'
import { addResources, NO_RESOURCES, overlappingEntry, type Resources, subtractResources } from '#model/resources.ts'
import { resourceText, toResources } from '../resourceText.ts'
import type { FrameworkRecord, MasterApi } from './data.ts'
import { isPartitionAware, pidOf } from './lookUp.ts'
import { callAllocator } from './calls.ts'
import { endOffer, recordOfferEnd } from './offers.ts'
import { convert, isValidConversion } from './reservations.ts'
import { addTask } from './tasks.ts'
import { sendMasterStatus } from './updates.ts'
import { executorNeeds, groupError, type AcceptContext, taskError } from './validate.ts'
import { findOffer } from './offerIndex.ts'
import { addExecutor } from './usage.ts'

/** State of an ACCEPT while its operations are performed. */
interface AcceptState extends AcceptContext {
  readonly offered: Resources
  remaining: Resources
  launched: Resources
}

export function ACCEPT(api: MasterApi, framework: FrameworkRecord, body: MessageBodies['ACCEPT']): void {
  const error = offersError(api, framework, body.offerIds)
  if (error !== null) return refuseOffers(api, framework, body, error)
  const offers = body.offerIds.flatMap((id) => findOffer(api.data, id) ?? [])
  const [first] = offers
  if (!first?.agent.registered) return
  if (launchesNothing(body.operations)) {
    for (const offer of offers) endOffer(api, offer, 'decline', body.filters)
    return
  }
  const offered = offers.reduce((sum, { resources }) => addResources(sum, resources), NO_RESOURCES)
  const { agent, role } = first
  const accept: AcceptState = { framework, agent, role, offered, remaining: offered, launched: NO_RESOURCES }
  for (const offer of offers) endOffer(api, offer, 'accept')
  for (const operation of body.operations) performOperation(api, accept, operation)
  for (const offer of offers) recordOfferEnd(api, offer, { end: 'accepted', used: resourceText(accept.launched) })
  updateAllocator(api, accept, body.filters)
}

/** Whether there is no operation but LAUNCH without tasks, which declines the offers. */
function launchesNothing(operations: readonly Operation[]): boolean {
  return operations.every((operation) => operation.type === 'LAUNCH' && operation.taskInfos.length === 0)
}

function tasksOf(operation: Operation): readonly TaskInfo[] {
  if (operation.type === 'LAUNCH') return operation.taskInfos
  return operation.type === 'LAUNCH_GROUP' ? operation.taskGroup.tasks : []
}

/** Reason for refusing the list of offers, or null. Source: validation.cpp, offer::validate. */
function offersError(api: MasterApi, framework: FrameworkRecord, ids: readonly string[]): string | null {
  if (ids.length === 0) return 'No offers specified'
  const repeated = ids.find((id, index) => ids.indexOf(id) < index)
  if (repeated !== undefined) return `Duplicate offer ${repeated} in offer list`
  const expired = ids.find((id) => !findOffer(api.data, id))
  if (expired !== undefined) return `Offer ${expired} is no longer valid`
  const offers = ids.flatMap((id) => findOffer(api.data, id) ?? [])
  const foreign = offers.find((offer) => offer.framework.id !== framework.id)
  if (foreign)
    return `Offer ${foreign.id} has invalid framework ${foreign.framework.id} while framework ${framework.id} is expected`
  const [first] = offers
  if (!first) return null
  const otherRole = offers.find(({ role }) => role !== first.role)
  if (otherRole)
    return `Aggregated offers must be allocated to the same role. Offer ${otherRole.id} uses role '${otherRole.role} but another is using role '${first.role}`
  const elsewhere = offers.find(({ agent }) => agent.id !== first.agent.id)
  return elsewhere
    ? `Aggregated offers must belong to one single agent. Offer ${elsewhere.id} uses agent ${elsewhere.agent.id} and agent ${first.agent.id}`
    : null
}

/** Discards the listed offers that still exist, whoever has them, and reports every task as dropped or lost. */
function refuseOffers(api: MasterApi, framework: FrameworkRecord, body: MessageBodies['ACCEPT'], error: string): void {
  for (const id of body.offerIds) {
    const offer = findOffer(api.data, id)
    if (offer) endOffer(api, offer, 'discard')
  }
  const state = isPartitionAware(framework) ? 'TASK_DROPPED' : 'TASK_LOST'
  const message = `Task launched with invalid offers: ${error}`
  for (const { taskId, slaveId } of body.operations.flatMap(tasksOf))
    sendMasterStatus(api, framework, { taskId, slaveId, state, reason: 'REASON_INVALID_OFFERS', message })
}

/** Error of an operation with overlapping ranges, or null. Source: resources_utils.cpp, validateAndUpgradeResources. */
function overlappingRangesError(operation: Operation): string | null {
  const executor = operation.type === 'LAUNCH_GROUP' ? operation.executor : undefined
  const resourceOwners = [
    executor,
    'resources' in operation ? operation : undefined,
    ...tasksOf(operation).flatMap((task) => [task, task.executor]),
  ]
  for (const owner of resourceOwners) {
    const entry = owner && overlappingEntry(owner.resources)
    if (entry)
      return `Resource '${entry.replaceAll(',', ', ')}' is invalid: Invalid ranges resource: overlapping ranges`
  }
  return null
}

function performOperation(api: MasterApi, accept: AcceptState, operation: Operation): void {
  const rangesError = overlappingRangesError(operation)
  const reason = operation.type === 'LAUNCH' ? 'REASON_TASK_INVALID' : 'REASON_TASK_GROUP_INVALID'
  // An invalid operation without tasks is dropped in silence.
  if (rangesError !== null) for (const task of tasksOf(operation)) refuseTask(api, accept, task, reason, rangesError)
  else if (operation.type === 'LAUNCH') for (const task of operation.taskInfos) launchTask(api, accept, task)
  else if (operation.type === 'LAUNCH_GROUP') launchGroup(api, accept, operation.executor, operation.taskGroup.tasks)
  // The other operations convert resources: RESERVE, UNRESERVE, CREATE and DESTROY.
  else if (isValidConversion(accept, operation)) accept.remaining = convert(api, accept, operation)
}

function refuseTask(api: MasterApi, { framework }: AcceptState, task: TaskInfo, reason: string, message: string): void {
  const { taskId, slaveId } = task
  sendMasterStatus(api, framework, { taskId, slaveId, state: 'TASK_ERROR', reason, message })
}

function consume(accept: AcceptState, needs: Resources): void {
  accept.remaining = subtractResources(accept.remaining, needs)
  accept.launched = addResources(accept.launched, needs)
}

function recordLaunch(api: MasterApi, accept: AcceptState, task: TaskInfo): void {
  const { framework, agent, role } = accept
  const { taskId, name } = task
  const executorId = task.executor?.executorId
  const resources = toResources(task.resources)
  addTask(api, framework, agent, { taskId, name, executorId, role, resources, state: 'TASK_STAGING' })
}

/**
 * Records the executor. Returns true if the agent must start it. The executor of a command task is created by the agent
 * and not recorded here.
 */
function recordExecutor(api: MasterApi, accept: AcceptState, executor: ExecutorInfo | undefined): boolean {
  const { framework, agent, role } = accept
  if (!executor) return true
  if (agent.executors.get(framework.id)?.has(executor.executorId)) return false
  addExecutor(api, framework.id, agent, executor, role)
  return true
}

function launchTask(api: MasterApi, accept: AcceptState, requested: TaskInfo): void {
  const { framework, agent, role } = accept
  const error = taskError(accept, requested)
  if (error !== null) return refuseTask(api, accept, requested, 'REASON_TASK_INVALID', error)
  const executor = requested.executor && withMasterFields(framework, requested.executor, role)
  const task: TaskInfo = { ...requested, ...(executor ? { executor } : {}), allocationInfo: { role } }
  consume(accept, addResources(toResources(task.resources), executorNeeds(accept, executor)))
  recordLaunch(api, accept, task)
  const launchExecutor = recordExecutor(api, accept, executor)
  const body = { framework: framework.info, frameworkId: framework.id, task, pid: pidOf(framework), launchExecutor }
  api.send(agent.name, 'RunTaskMessage', body)
}

/** The executor with the fields that the master sets. */
function withMasterFields(framework: FrameworkRecord, executor: ExecutorInfo, role: string): ExecutorInfo {
  return { ...executor, frameworkId: framework.id, allocationInfo: { role } }
}

function launchGroup(
  api: MasterApi,
  accept: AcceptState,
  requested: ExecutorInfo,
  requestedTasks: readonly TaskInfo[],
): void {
  const { framework, agent, role } = accept
  const error = groupError(accept, requested, requestedTasks)
  if (error !== null) {
    for (const task of requestedTasks) refuseTask(api, accept, task, 'REASON_TASK_GROUP_INVALID', error)
    return
  }
  const executor = withMasterFields(framework, requested, role)
  const tasks = requestedTasks.map((task): TaskInfo => ({ ...task, executor, allocationInfo: { role } }))
  consume(accept, executorNeeds(accept, executor))
  for (const task of tasks) consume(accept, toResources(task.resources))
  const launchExecutor = recordExecutor(api, accept, executor)
  for (const task of tasks) recordLaunch(api, accept, task)
  const { info, id: frameworkId } = framework
  const body = { framework: info, frameworkId, executor, taskGroup: { tasks }, pid: pidOf(framework), launchExecutor }
  api.send(agent.name, 'RunTaskGroupMessage', body)
}

/**
 * Updates the allocator in one step, so that no allocation run sees a partial result. Resources that were reserved,
 * unreserved or made a volume but not used are released without a filter: they were not declined and may be offered in
 * the next run. Source: master.cpp, _accept.
 */
function updateAllocator(api: MasterApi, accept: AcceptState, filters: MessageBodies['ACCEPT']['filters']): void {
  const { framework, role, offered, remaining, launched } = accept
  const converted = subtractResources(remaining, offered) // What is left in a form that was not offered.
  const declined = converted.length === 0 ? remaining : subtractResources(remaining, converted)
  const holder = { frameworkId: framework.id, agent: accept.agent.name, role }
  callAllocator(api, 'pause', {})
  if (converted.length > 0)
    callAllocator(api, 'recoverResources', { ...holder, resources: resourceText(converted), isAllocated: false })
  if (declined.length > 0)
    callAllocator(api, 'recoverResources', {
      ...holder,
      resources: resourceText(declined),
      filters,
      isAllocated: false,
    })
  if (launched.length > 0)
    callAllocator(api, 'transitionOfferedToAllocated', { ...holder, resources: resourceText(launched) })
  callAllocator(api, 'resume', {})
}
