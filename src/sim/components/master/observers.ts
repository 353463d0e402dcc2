/**
 * Detects agents that no longer answer pings. Source: master.cpp, SlaveObserver, markUnreachable.
 *
 * Three state machines pass on the request `markUnreachable`:
 * 1. The agent's observer pings it (`OBSERVER_EFFECTS`), and sends the request after too many missed pongs.
 * 2. The master delays the request until `--agent_removal_rate_limit` gives it a permit.
 * 3. The master's machine for that agent (`machines/agent.ts`) carries it out.
 *
 * `api.id` is the machine that runs a function. `api.startTimer(name, ms, event)` sends that machine the event later.
 */
import type { SentBy } from '#model/messages/channels.ts'
import type { Api, Effects, NetworkView } from '../../kernel/definition.ts'
import type { MessageEvent, Received } from '../../kernel/handlers.ts'
import type { MasterApi } from './data.ts'
import { observerId, sendToAgentMachine } from './lookUp.ts'
import type { ObserverContext, ObserverInput } from './machines/observer.ts'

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

/** Whether the next ping will go unanswered, or the last one did. */
export function missesPings({ agent }: ObserverData, view: NetworkView): boolean {
  const id = observerId({ name: agent })
  const { awaitsPong } = view.contextOf(id) as ObserverContext
  if (awaitsPong || !view.areConnected(id, agent)) return true
  return view.losesNext(id, agent, 'PingSlaveMessage') || view.losesNext(agent, id, 'PongSlaveMessage')
}

/** Request to mark an agent unreachable, from its observer or from the master itself. */
interface RemovalRequest {
  readonly agent: string
  readonly slaveId: string
  /** Whether the rate limit permits the removal already. */
  readonly permitted?: boolean
  /** Set for an agent recovered from the registry after a failover: the request is void once the agent is back. */
  readonly unlessReregistered?: boolean | undefined
}

/** Step 2. If the request must wait for its permit, a timer brings it back to this function with `permitted` set. */
export function markUnreachable(api: MasterApi, event: MessageEvent<'markUnreachable', RemovalRequest>): void {
  const { agent, slaveId, permitted, unlessReregistered } = event.body
  if (unlessReregistered && !api.data.recovered.has(slaveId)) return
  const waitMs = permitted ? 0 : reservePermit(api)
  if (waitMs > 0) {
    const body: RemovalRequest = { agent, slaveId, permitted: true, unlessReregistered }
    api.startTimer(permitTimerName(agent), waitMs, { type: 'markUnreachable', body })
  } else sendToAgentMachine(api, slaveId, { type: 'markUnreachable' })
}

/**
 * Runs in the machine of a disconnected agent that has not re-registered in time. Once it has a permit, the event
 * `notBack` marks the agent unreachable. The machine ignores that event if the agent is connected again by then.
 * Source: master.cpp, agentReregisterTimeout.
 */
export function removeWhenPermitted(api: MasterApi): void {
  const waitMs = reservePermit(api)
  if (waitMs > 0) api.startTimer('agentRemovalRateLimit', waitMs, { type: 'notBack' })
  else api.sendEvent(api.id, { type: 'notBack' })
}

function permitTimerName(agent: string): string {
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
  api.cancelTimer(permitTimerName(event.body.agent))
}
