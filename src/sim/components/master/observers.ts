/** Pings agents; marks silent ones unreachable, rate-limited. Source: master.cpp, SlaveObserver, markUnreachable. */
import type { SentBy } from '#model/messages/channels.ts'
import type { Api, Effects } from '../../kernel/definition.ts'
import type { MessageEvent, Received } from '../../kernel/handlers.ts'
import type { MasterApi } from './data.ts'
import { sendToAgentMachine } from './lookUp.ts'
import type { ObserverInput } from './machines/observer.ts'

export interface ObserverData extends ObserverInput {
  /** Whether the observer has requested to mark the agent unreachable and has not cancelled the request. */
  hasRequestedRemoval: boolean
}

export type ObserverApi = Api<ObserverData, SentBy['observer']>

export const OBSERVER_EFFECTS = {
  sendPing: (api) => {
    const { agent, pingTimeoutMs } = api.data
    api.send(agent, 'PingSlaveMessage', { connected: api.stateOf(api.id) !== 'disconnected' })
    api.startTimer('agentPingTimeout', pingTimeoutMs, { type: 'agentPingTimeout' }, { isBackground: true })
  },
  markUnreachable: (api) => {
    const { data } = api
    if (data.hasRequestedRemoval) return
    data.hasRequestedRemoval = true
    api.send('master', 'markUnreachable', { agent: data.agent, slaveId: data.slaveId })
  },
  cancelMarkUnreachable: (api) => {
    const { data } = api
    if (!data.hasRequestedRemoval) return
    data.hasRequestedRemoval = false
    api.send('master', 'ponged', { agent: data.agent, slaveId: data.slaveId })
  },
} satisfies Effects<ObserverApi>

/** Request to mark an agent unreachable, from its observer or from the master itself. */
interface RemovalRequest {
  readonly agent: string
  readonly slaveId: string
  /** Whether the rate limit permits the removal already. */
  readonly permitted?: boolean
  /** Set for an agent recovered from the registry after a failover: the request is void once the agent is back. */
  readonly unlessReregistered?: boolean | undefined
}

/** Marks an agent unreachable, at once or when the rate limit permits. */
export function markUnreachable(api: MasterApi, event: MessageEvent<'markUnreachable', RemovalRequest>): void {
  const { agent, slaveId, permitted, unlessReregistered } = event.body
  if (unlessReregistered && !api.data.recovered.has(slaveId)) return
  const waitMs = permitted ? 0 : reservePermit(api)
  if (waitMs > 0) {
    const body: RemovalRequest = { agent, slaveId, permitted: true, unlessReregistered }
    api.startTimer(permitTimer(agent), waitMs, { type: 'markUnreachable', body })
  } else sendToAgentMachine(api, slaveId, { type: 'markUnreachable' })
}

/**
 * Marks an agent unreachable that did not re-register after its link broke, when the rate limit permits. If it
 * re-registers before, it is not marked. Source: agentReregisterTimeout.
 */
export function removeWhenPermitted(api: MasterApi): void {
  const waitMs = reservePermit(api)
  if (waitMs > 0) api.startTimer('agentRemovalRateLimit', waitMs, { type: 'notBack' })
  else api.sendEvent(api.id, { type: 'notBack' })
}

function permitTimer(agent: string): string {
  return `agentRemovalRateLimit/${agent}`
}

/** Takes the next of the evenly spaced permits, and returns the ms until it. Source: libprocess RateLimiter. */
function reservePermit(api: MasterApi): number {
  const limit = api.scenario.master.agentRemovalRateLimit
  if (!limit) return 0
  const permitAtMs = Math.max(api.now, api.data.nextPermitMs)
  api.data.nextPermitMs = permitAtMs + Math.ceil(limit.perMs / limit.count)
  return permitAtMs - api.now
}

/** The agent has answered a ping after all: cancels the removal that waits for a permit. */
export function ponged(api: MasterApi, event: Received<'master', 'ponged'>): void {
  api.cancelTimer(permitTimer(event.body.agent))
}
