/** The master's messages to a v0 driver, and the equivalent events to a v1 scheduler. Source: evolve.cpp. */
import { evolve } from '#model/dialects.ts'
import type { Offer, StatusUpdate } from '#model/messages/objects.ts'
import { statusForScheduler } from '../driver/data.ts'
import type { FrameworkRecord, MasterApi } from './data.ts'
import { isConnected } from './lookUp.ts'

/** DEFAULT_HEARTBEAT_INTERVAL. Source: master/constants.hpp. */
export const HEARTBEAT_MS = 15_000

export function sendRegistered(api: MasterApi, framework: FrameworkRecord, isReregistration: boolean): void {
  const body = { frameworkId: framework.id, masterInfo: api.data.info }
  if (framework.v1) {
    api.send(framework.pid, '200', {})
    api.send(framework.pid, 'SUBSCRIBED', { ...body, heartbeatIntervalSeconds: HEARTBEAT_MS / 1000 })
  } else if (isReregistration) api.send(framework.pid, 'FrameworkReregisteredMessage', body)
  else api.send(framework.pid, 'FrameworkRegisteredMessage', body)
}

export function sendOffers(api: MasterApi, framework: FrameworkRecord, offers: readonly Offer[]): void {
  if (framework.v1) api.send(framework.pid, 'OFFERS', { offers: evolve(offers) })
  else {
    const pids = offers.map(({ hostname }) => hostname) // A simulated agent's address is its host name.
    api.send(framework.pid, 'ResourceOffersMessage', { offers, pids })
  }
}

/** Sends a status update. `pid`: the agent that awaits the acknowledgement; empty if the master made the update. */
export function forwardUpdate(api: MasterApi, framework: FrameworkRecord, update: StatusUpdate, pid: string): void {
  if (framework.v1) api.send(framework.pid, 'UPDATE', { status: evolve(statusForScheduler(update, pid)) })
  else api.send(framework.pid, 'StatusUpdateMessage', { update, pid })
}

/** Sends an error to an address, which need not be that of a registered framework. */
export function sendFrameworkError(api: MasterApi, to: string, v1: boolean, message: string): void {
  api.send(to, v1 ? 'ERROR' : 'FrameworkErrorMessage', { message })
}

/** Notifies all connected frameworks that an agent is lost (master.cpp, sendSlaveLost). */
export function broadcastSlaveLost(api: MasterApi, slaveId: string): void {
  for (const framework of api.data.frameworks.values()) {
    if (!isConnected(api, framework)) continue
    if (framework.v1) api.send(framework.pid, 'FAILURE', { agentId: slaveId })
    else api.send(framework.pid, 'LostSlaveMessage', { slaveId })
  }
}
