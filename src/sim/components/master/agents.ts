/**
 * Handles the registration and disconnection of agents on the master. The master runs one state machine per agent
 * (`machines/agent.ts`); in its actions, the `current…` functions return that agent. A registration goes from
 * `RegisterSlaveMessage` to the action `writeAdmit` and, once the registry is written, to the action `admit`.
 *
 * An agent has a `name` (its host and address, `agent-1`), an `id` (the slave id, `MASTER-S3`) and a `key` in the id of
 * its state machine: the name, or `agent-1~S3` while an earlier agent of that name still has a state machine.
 * Source: master.cpp, registerSlave … __registerSlave, exited. How an agent leaves: `departures.ts`.
 */
import { must } from '#base/assert.ts'
import type { MessageBodies } from '#model/messages/bodies.ts'
import type { SimEvent } from '../../kernel/definition.ts'
import type { MessageEvent, Received } from '../../kernel/handlers.ts'
import { resourceText, toResources, withReserved } from '../resourceText.ts'
import type { AgentRecord, MasterApi } from './data.ts'
import {
  agentMachineId,
  frameworkMachineId,
  unusedMachineKey,
  isAgentConnected,
  observerId,
  idSuffix,
} from './lookUp.ts'
import { callAllocator } from './calls.ts'
import { usageByRole, removeExecutorsOf } from './usage.ts'
import type { AgentContext } from './machines/agent.ts'
import { rejectIfDown } from './maintenance.ts'
import { endOffer } from './offers.ts'
import { writeRegistry } from './registrar.ts'
import { unavailabilityOf } from './schedule.ts'
import { checkDrained } from './tasks.ts'
import { endTaskAndNotify } from './updates.ts'
import { offersOn } from './offerIndex.ts'

const FORMER_AGENT_STATES: ReadonlySet<string> = new Set(['removed', 'gone', 'unreachable'])

/** Registers an agent without an id. Source: registerSlave. */
export function RegisterSlaveMessage(api: MasterApi, event: Received<'master', 'RegisterSlaveMessage'>): void {
  const { data } = api
  const name = event.from ?? ''
  const { slave } = event.body
  if (data.registering.has(name) || rejectIfDown(api, name) || !mayRegister(api, event.body)) return
  const known = data.agentsByName.get(name)
  if (known) {
    // The known agent's state machine resends the id if it is connected. Otherwise it removes that agent.
    const isRetry = isAgentConnected(api, known)
    api.sendEvent(agentMachineId(known), event)
    if (isRetry) return
  }
  const slaveId = `${data.info.id}-S${data.nextAgent}`
  data.nextAgent += 1
  data.registering.add(name)
  const key = spawnAgent(api, name, slaveId)
  api.sendEvent(agentMachineId({ key }), { ...event, body: { ...event.body, slave: { ...slave, id: slaveId } } })
}

/** Slave id of the agent whose state machine is running the current action. */
export function currentSlaveId(api: MasterApi): string {
  return (api.context as AgentContext).id
}

export function currentAgent(api: MasterApi): AgentRecord {
  const id = currentSlaveId(api)
  return must(api.data.agents.get(id), `the agent ${id} is registered`)
}

/** The agent's part of its state machine's id, `master/agent:KEY`. */
export function currentAgentKey(api: MasterApi): string {
  return api.id.slice('master/agent:'.length)
}

/**
 * Starts the state machine of an agent with an unknown id, and returns its key. The state machine of an earlier agent
 * with the same name is removed if that agent has left.
 */
export function spawnAgent(api: MasterApi, name: string, slaveId: string): string {
  const namesakeMachine = agentMachineId({ key: name })
  const namesakeState = api.stateOf(namesakeMachine)
  if (namesakeState !== null && FORMER_AGENT_STATES.has(namesakeState)) api.removeMachine(namesakeMachine)
  const key = unusedMachineKey(api, 'agent', name, idSuffix(slaveId))
  const input: AgentContext = { id: slaveId, reregisterTimeoutMs: api.scenario.master.agentReregisterTimeoutMs }
  api.data.agentNames.set(slaveId, name)
  api.data.agentKeys.set(slaveId, key)
  api.spawn('master/agent', agentMachineId({ key }), input)
  return key
}

/**
 * Whether the agent may register. The master ignores agents older than MINIMUM_AGENT_VERSION (1.0), and agents with a
 * domain if it has none itself; they keep trying. Source: master.cpp, _registerSlave, _reregisterSlave.
 */
export function mayRegister(
  { scenario }: MasterApi,
  { slave, version }: Pick<MessageBodies['RegisterSlaveMessage'], 'slave' | 'version'>,
): boolean {
  return Number(version.split('.')[0]) >= 1 && (slave.domain === undefined || scenario.master.domain !== null)
}

/** Writes the new agent to the registry. `admit` then gets the `eventFields` in the event `written`. */
export function writeAdmit(api: MasterApi, event: Received<'master', 'RegisterSlaveMessage'>): void {
  const { body } = event
  const slaveId = currentSlaveId(api)
  const agent = { name: event.from ?? '', info: body.slave }
  const eventFields = { body, name: agent.name }
  writeRegistry(api, { kind: 'admit', key: currentAgentKey(api), slaveId, agent, eventFields })
}

/** Completes the registration, once it is written to the registry. */
export function admit(api: MasterApi, event: MessageEvent<'written', MessageBodies['RegisterSlaveMessage']>): void {
  const { body } = event
  const agent = addAgentRecord(api, event['name'] as string, body)
  api.data.registering.delete(agent.name)
  watchAgent(api, agent)
  addAgentToAllocator(api, agent)
  sendSlaveRegistered(api)
}

/** Adds an agent to the master's data. Called by an action of the agent's state machine. */
export function addAgentRecord(api: MasterApi, name: string, body: MessageBodies['RegisterSlaveMessage']): AgentRecord {
  const { data } = api
  const { slave: info, agentCapabilities: capabilities, checkpointedResources } = body
  const reserved = toResources(checkpointedResources ?? '')
  // Fields read for every offer come first, because 10,000 records exceed the CPU cache.
  const agent: AgentRecord = {
    registered: true,
    name,
    machine: null, // A cache of the state machine, filled on first use.
    id: currentSlaveId(api),
    // Outstanding offers: the oldest, and a list only if there are more.
    offer: null,
    furtherOffers: null,
    executors: new Map(),
    attributes: info.attributes,
    domain: info.domain,
    key: currentAgentKey(api),
    info,
    total: withReserved(toResources(info.resources), reserved),
    reserved,
    capabilities,
    tasks: new Map(),
    killed: new Map(),
    operations: new Set(),
    used: new Map(),
    seriesId: null,
    registeredAt: api.now,
    reregisteredAt: null,
  }
  data.lastOfferedAgents.length = 0 // Clears a look-up cache.
  data.agents.set(agent.id, agent)
  data.agentsByName.set(name, agent)
  data.agentNames.set(agent.id, name)
  data.changedAgents.add(agent.id)
  return agent
}

/** Starts the observer that pings the agent, and links to the agent to be notified of the end of its process. */
export function watchAgent(api: MasterApi, agent: AgentRecord): void {
  const { agentPingTimeoutMs: pingTimeoutMs, maxAgentPingTimeouts: maxPingTimeouts } = api.scenario.master
  const input = { agent: agent.name, slaveId: agent.id, pingTimeoutMs, maxPingTimeouts }
  api.link(agent.name)
  if (!api.hasMachine(observerId(agent))) api.spawn('observer', observerId(agent), input)
}

export function addAgentToAllocator(api: MasterApi, agent: AgentRecord): void {
  const { name, info, capabilities, total } = agent
  const body = { agent: name, slaveInfo: info, capabilities, total: resourceText(total), used: usageByRole(agent) }
  callAllocator(api, 'addSlave', { ...body, ...unavailabilityOf(api, name) })
  if (api.data.deactivated.has(agent.id)) callAllocator(api, 'deactivateSlave', { agent: name })
}

export function pingSettings(api: MasterApi): { readonly totalPingTimeoutSeconds: number } {
  const { agentPingTimeoutMs, maxAgentPingTimeouts } = api.scenario.master
  return { totalPingTimeoutSeconds: (agentPingTimeoutMs * maxAgentPingTimeouts) / 1000 }
}

export function sendSlaveRegistered(api: MasterApi): void {
  const { name, id } = currentAgent(api)
  api.send(name, 'SlaveRegisteredMessage', { slaveId: id, connection: pingSettings(api) })
}

/** Called when the link to the agent broke. Source: master.cpp, exited, disconnect. */
export function disconnect(api: MasterApi): void {
  const agent = currentAgent(api)
  callAllocator(api, 'deactivateSlave', { agent: agent.name })
  api.send(observerId(agent), 'disconnect', {})
}

/** Ends tasks of frameworks without checkpoints: they are assumed to have ended with the agent. */
export function endUncheckpointedTasks(api: MasterApi): void {
  const agent = currentAgent(api)
  const message = `Agent ${agent.info.hostname} disconnected`
  const outcome = { state: 'TASK_LOST', reason: 'REASON_SLAVE_DISCONNECTED', message }
  for (const { id, info } of api.data.frameworks.values()) {
    if (info.checkpoint) continue
    for (const task of agent.tasks.values()) if (task.frameworkId === id) endTaskAndNotify(api, task, outcome)
    removeExecutorsOf(api, agent, id)
  }
}

/** Called when a process that the master linked to has ended. */
export function exited(api: MasterApi, event: SimEvent): void {
  const { data } = api
  const peer = event.peer ?? ''
  for (const framework of data.frameworks.values())
    if (framework.pid === peer) api.sendEvent(frameworkMachineId(framework), event)
  const agent = data.agentsByName.get(peer)
  if (agent) api.sendEvent(agentMachineId(agent), event)
}

/**
 * Handles the total resources and pending operations that an agent reports after each registration. Only then can the
 * master know that a draining agent is drained. Source: updateSlave.
 */
export function UpdateSlaveMessage(api: MasterApi, event: Received<'master', 'UpdateSlaveMessage'>): void {
  const { slaveId, total, operations = [] } = event.body
  const agent = api.data.agents.get(slaveId)
  if (!agent) return
  // The master asks about pending operations that the agent does not list: they may have been lost.
  const reported = new Set(operations)
  const missing = [...agent.operations].filter((uuid) => !reported.has(uuid))
  if (missing.length > 0)
    api.send(agent.name, 'ReconcileOperationsMessage', {
      operations: missing.map((operationUuid) => ({ operationUuid })),
    })
  agent.operations = new Set([...missing, ...operations])
  if (total !== undefined && total !== resourceText(agent.total)) {
    agent.total = toResources(total)
    api.data.changedAgents.add(agent.id)
    for (const offer of offersOn(agent)) endOffer(api, offer, 'rescind')
    callAllocator(api, 'updateSlave', { agent: agent.name, slaveInfo: agent.info, total })
  }
  checkDrained(api, agent)
}
