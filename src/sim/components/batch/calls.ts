/** A batch framework's calls to Mesos: methods of the v0 driver, or calls through the v1 library. */
import { evolve } from '#model/dialects.ts'
import type { Filters, Operation, TaskStatus } from '#model/messages/objects.ts'
import { sendAcknowledge, sendCall } from '../driver/v1.ts'
import type { BatchApi } from './data.ts'

function isV0(api: BatchApi): boolean {
  return api.data.spec.api === 'v0'
}

export function accept(api: BatchApi, offerId: string, operations: readonly Operation[]): void {
  const { filters } = api.data
  const offerIds = [offerId]
  if (!isV0(api)) return sendCall(api, 'ACCEPT', { offerIds, operations: evolve(operations), filters })
  const [only] = operations
  if (operations.length === 1 && only?.type === 'LAUNCH')
    return api.send(api.data.driver, 'launchTasks', { offerIds, tasks: only.taskInfos, filters })
  api.send(api.data.driver, 'acceptOffers', { offerIds, operations, filters })
}

/** Tells the master whether the framework will leave the agents before their maintenance. This is only advisory. */
export function answerInverse(
  api: BatchApi,
  type: 'ACCEPT_INVERSE_OFFERS' | 'DECLINE_INVERSE_OFFERS',
  inverseOfferIds: readonly string[],
): void {
  if (inverseOfferIds.length === 0) return
  sendCall(api, type, { inverseOfferIds, filters: api.data.filters })
}

export function decline(api: BatchApi, offerId: string, filters: Filters): void {
  if (isV0(api)) return api.send(api.data.driver, 'declineOffer', { offerId, filters })
  sendCall(api, 'DECLINE', { offerIds: [offerId], filters })
}

/**
 * Ends the callback of a status update. Only then the v0 driver acknowledges the update, unless it was stopped in the
 * callback. A v1 scheduler acknowledges updates itself. Source: sched.cpp, statusUpdate.
 */
export function endUpdateCallback(api: BatchApi, status: TaskStatus): void {
  if (isV0(api)) api.sendEvent(api.data.driver, { type: 'returned', status })
  else sendAcknowledge(api, status.taskId, status.slaveId, status.uuid)
}

export function kill(api: BatchApi, taskId: string): void {
  if (isV0(api)) return api.send(api.data.driver, 'killTask', { taskId })
  const agentId = api.data.store.tasks.get(taskId)?.slaveId
  sendCall(api, 'KILL', { taskId, ...(agentId === undefined ? {} : { agentId }) })
}

export function reviveOrSuppress(api: BatchApi, what: 'revive' | 'suppress', roles: readonly string[]): void {
  if (isV0(api)) return api.send(api.data.driver, what === 'revive' ? 'reviveOffers' : 'suppressOffers', { roles })
  sendCall(api, what === 'revive' ? 'REVIVE' : 'SUPPRESS', { roles })
}

/** Implicit reconciliation: an empty list requests the states of all the framework's tasks. */
export function reconcile(api: BatchApi): void {
  if (isV0(api)) return api.send(api.data.driver, 'reconcileTasks', { statuses: [] })
  sendCall(api, 'RECONCILE', { tasks: [] })
}

/** The master only logs a resource request. Source: docs/reference/mesos.md#driver-methods, #scheduler-to-master. */
export function request(api: BatchApi, resources: string): void {
  const requests = [{ resources }]
  if (isV0(api)) return api.send(api.data.driver, 'requestResources', { requests })
  sendCall(api, 'REQUEST', { requests })
}

/** Sends a message to the framework's own executor on an agent. */
export function message(api: BatchApi, executorId: string, slaveId: string, data: string): void {
  if (isV0(api)) return api.send(api.data.driver, 'sendFrameworkMessage', { executorId, slaveId, data })
  sendCall(api, 'MESSAGE', { agentId: slaveId, executorId, data })
}

/** Removes the framework, or only closes the connection, so that its tasks run until the failover timeout. */
export function leave(api: BatchApi, how: 'teardown' | 'disconnect'): void {
  if (isV0(api)) return api.send(api.data.driver, 'stop', { failover: how === 'disconnect' })
  if (how === 'teardown') sendCall(api, 'TEARDOWN', {}) // v1 has no call to disconnect: the scheduler just exits.
}
