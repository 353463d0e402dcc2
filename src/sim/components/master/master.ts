/**
 * Defines the components of the master's process. Each is a state machine (`machines/`) plus a table of effects, which
 * maps the machine's action names to functions. `on(event, handler)` declares which event a handler expects; the event
 * `written` reports a finished write to the registry. Source: master.cpp.
 */
import type { Scenario } from '#model/scenario/types.ts'
import type { Effects, Definition, ProcessPlan } from '../../kernel/definition.ts'
import { on } from '../../kernel/handlers.ts'
import { ALLOCATOR } from '../allocator/allocator.ts'
import { defineComponent } from '../define.ts'
import * as agents from './agents.ts'
import { type MasterApi, MasterData } from './data.ts'
import { DEPARTURE_EFFECTS } from './departures.ts'
import { FRAMEWORK_EFFECTS } from './frameworks.ts'
import * as startup from './startup.ts'
import { LEADING_EFFECTS } from './leading.ts'
import { agentMachine } from './machines/agent.ts'
import { frameworkMachine } from './machines/framework.ts'
import { masterMachine } from './machines/master.ts'
import { observerMachine, type ObserverInput } from './machines/observer.ts'
import { offerMachine } from './machines/offer.ts'
import { taskMachine } from './machines/task.ts'
import { rescindAllOn } from './maintenance.ts'
import * as observers from './observers.ts'
import { OFFER_EFFECTS } from './offers.ts'
import { DRAIN_EFFECTS } from './draining.ts'
import * as reregister from './reregister.ts'
import { TASK_EFFECTS } from './tasks.ts'
import { thenRecordAgentUsage } from './series.ts'

export const MASTER_EFFECTS = {
  awaitSessionExpiry: startup.awaitSessionExpiry,
  readRegistry: startup.readRegistry,
  startLeading: startup.startLeading,
  replyUnavailable: on('SUBSCRIBE', startup.replyUnavailable),
  redirect: on('SUBSCRIBE', startup.redirect),
  exitFatally: startup.exitFatally,
  ...LEADING_EFFECTS,
} satisfies Effects<MasterApi>

const MASTER = defineComponent<MasterApi>({
  kind: 'master',
  machine: masterMachine,
  data: () => new MasterData(),
  // After each effect, the resources of the changed agents are recorded for the UI. Timers of child machines do not
  // pass through here, so their effects must record them.
  effects: Object.fromEntries(Object.entries(MASTER_EFFECTS).map(([name, run]) => [name, thenRecordAgentUsage(run)])),
})

export const AGENT_EFFECTS = {
  writeAdmit: on('RegisterSlaveMessage', agents.writeAdmit),
  writeReachable: on('ReregisterSlaveMessage', reregister.writeReachable),
  ...DEPARTURE_EFFECTS,
  admit: on('written', agents.admit),
  readmit: on(['ReregisterSlaveMessage', 'written'], reregister.readmit),
  resendRegistered: agents.sendSlaveRegistered,
  reconcile: on('ReregisterSlaveMessage', reregister.reconcile),
  reconnect: reregister.reconnect,
  sendDrainAndFrameworks: on('ReregisterSlaveMessage', reregister.sendDrainAndFrameworks),
  disconnect: agents.disconnect,
  rescindOffers: (api) => rescindAllOn(api, agents.currentAgent(api)),
  endUncheckpointedTasks: agents.endUncheckpointedTasks,
  removeWhenPermitted: observers.removeWhenPermitted,
  ...DRAIN_EFFECTS,
} satisfies Effects<MasterApi>

const OBSERVER = defineComponent<observers.ObserverApi>({
  kind: 'observer',
  machine: observerMachine,
  data: (input) => ({ ...(input as ObserverInput), hasRequestedRemoval: false }),
  effects: observers.OBSERVER_EFFECTS,
  awaitsTimer: (data, view) => observers.missesPings(data as observers.ObserverData, view),
})

/** The master has a child machine (`master/…`) for each framework, agent, offer and task. */
export const MASTER_DEFINITIONS: readonly Definition[] = [
  MASTER,
  defineComponent<MasterApi>({ kind: 'master/framework', machine: frameworkMachine, effects: FRAMEWORK_EFFECTS }),
  defineComponent<MasterApi>({ kind: 'master/agent', machine: agentMachine, effects: AGENT_EFFECTS }),
  defineComponent<MasterApi>({ kind: 'master/offer', machine: offerMachine, effects: OFFER_EFFECTS }),
  defineComponent<MasterApi>({ kind: 'master/task', machine: taskMachine, effects: TASK_EFFECTS }),
  OBSERVER,
  ALLOCATOR,
]

/** The master and its allocator. Observers start with the agents. */
export function masterProcess({ master }: Scenario): ProcessPlan {
  return {
    process: 'master',
    host: 'master',
    members: [
      { kind: 'allocator', id: 'allocator', input: null },
      { kind: 'master', id: 'master', input: { registryFetchTimeoutMs: master.registryFetchTimeoutMs } },
    ],
  }
}
