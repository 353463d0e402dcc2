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
import type { MasterApi, Removal } from './data.ts'
import { observerId, sendToAgentMachine } from './lookUp.ts'
import type { AgentContext } from './machines/agent.ts'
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
  readonly slaveId: string
  /** Set for an agent recovered from the registry after a failover: the request is void once the agent is back. */
  readonly unlessReregistered?: boolean
}

const PERMIT_TIMER = 'agentRemovalRateLimit'

/** Step 2. */
export function markUnreachable(api: MasterApi, event: MessageEvent<'markUnreachable', RemovalRequest>): void {
  const { slaveId, unlessReregistered } = event.body
  const removal: Removal = { slaveId, after: unlessReregistered ? 'failover' : 'missedPings' }
  if (queueRemoval(api, removal)) awaitPermit(api)
  else remove(api, removal)
}

/**
 * Runs in the machine of a disconnected agent that has not re-registered in time. Once it has a permit, the event
 * `notBack` marks the agent unreachable. The machine ignores that event if the agent is connected again by then.
 * Source: master.cpp, agentReregisterTimeout.
 */
export function removeWhenPermitted(api: MasterApi): void {
  const removal: Removal = { slaveId: (api.context as AgentContext).id, after: 'disconnection' }
  // The timer belongs to the master, not to this agent's machine.
  if (queueRemoval(api, removal)) api.sendEvent('master', { type: 'awaitPermit' })
  else remove(api, removal)
}

/** Returns false if the removal need not wait, and then takes its permit. Source: limiter.hpp, acquire. */
function queueRemoval(api: MasterApi, removal: Removal): boolean {
  const { removalQueue, nextPermitMs } = api.data
  const mustWait = removalQueue.length > 0 || api.now < nextPermitMs
  if (mustWait) removalQueue.push(removal)
  else takePermit(api)
  return mustWait
}

function takePermit({ data, now, scenario }: MasterApi): void {
  const limit = scenario.master.agentRemovalRateLimit
  if (limit) data.nextPermitMs = now + Math.ceil(limit.perMs / limit.count)
}

export function awaitPermit(api: MasterApi): void {
  if (api.data.removalQueue.length > 0 && api.timerDueAt(PERMIT_TIMER) === null)
    api.startTimer(PERMIT_TIMER, api.data.nextPermitMs - api.now, { type: 'grantPermit' })
}

export function grantPermit(api: MasterApi): void {
  takePermit(api)
  remove(api, api.data.removalQueue.shift() as Removal) // The timer runs only while the queue has an entry.
  awaitPermit(api)
}

function remove(api: MasterApi, { slaveId, after }: Removal): void {
  if (after === 'failover' && !api.data.recovered.has(slaveId)) return
  sendToAgentMachine(api, slaveId, { type: after === 'disconnection' ? 'notBack' : 'markUnreachable' })
}

/**
 * The agent has answered a ping after all: its observer's request leaves the queue, and the later ones move up. The
 * master's own requests use up their permit even if the agent is back. Source: master.cpp, SlaveObserver::pong;
 * limiter.hpp, _acquire; MESOS-8386.
 */
export function ponged(api: MasterApi, event: Received<'master', 'ponged'>): void {
  const { removalQueue } = api.data
  const index = removalQueue.findIndex(
    ({ slaveId, after }) => slaveId === event.body.slaveId && after === 'missedPings',
  )
  if (index >= 0) removalQueue.splice(index, 1)
  if (removalQueue.length === 0) api.cancelTimer(PERMIT_TIMER)
}
