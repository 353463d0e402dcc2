/**
 * Handles the registration and disconnection of agents on the master. The master runs one state machine per agent
 * (`machines/agent.ts`); the `own…` functions refer to the agent of the running machine. Source: master.cpp,
 * registerSlave … __registerSlave, exited. How an agent leaves: `departures.ts`.
 */
import { must } from '#base/assert.ts'
import type { MessageBodies } from '#model/messages/bodies.ts'
import type { SimEvent } from '../../kernel/definition.ts'
import type { MessageEvent, Received } from '../../kernel/handlers.ts'
import { resourceText, resourcesIn, withReserved } from '../resourceText.ts'
import type { AgentRecord, FrameworkRecord, MasterApi } from './data.ts'
import { agentMachine, frameworkMachine, freeKey, isAgentConnected, observerOf, offersOn, lastPart } from './lookUp.ts'
import { call } from './calls.ts'
import { usedParts } from './holdings.ts'
import type { AgentContext } from './machines/agent.ts'
import { rejectIfDown } from './maintenance.ts'
import { endOffer } from './offers.ts'
import { apply } from './registrar.ts'
import { unavailabilityOf } from './schedule.ts'
import { checkDrained, removeExecutorsOf } from './tasks.ts'
import { endAndTell } from './updates.ts'

/** Slave id of the agent whose machine's effect runs. */
export function slaveIdOf(api: MasterApi): string {
  return (api.context as AgentContext).id
}

/** Record of a registered agent, whose machine's effect runs. */
export function recordOf(api: MasterApi): AgentRecord {
  const id = slaveIdOf(api)
  return must(api.data.agents.get(id), `the agent ${id} is registered`)
}

/** The agent's part of the running machine's id, `master/agent:KEY`. */
export function keyOf(api: MasterApi): string {
  return api.id.slice('master/agent:'.length)
}

/**
 * Starts the machine of an agent with an unknown id. The machine of an earlier agent with the same name is removed if
 * that agent has left.
 */
export function spawnAgent(api: MasterApi, name: string, slaveId: string): string {
  const own = agentMachine({ key: name })
  const before = api.stateOf(own)
  if (before !== null && FORMER_AGENT_STATES.has(before)) api.remove(own)
  const key = freeKey(api, 'agent', name, lastPart(slaveId))
  const input: AgentContext = { id: slaveId, reregisterTimeoutMs: api.scenario.master.agentReregisterTimeoutMs }
  api.data.names.set(slaveId, name)
  api.spawn('master/agent', agentMachine({ key }), input)
  return key
}

const FORMER_AGENT_STATES: ReadonlySet<string> = new Set(['removed', 'gone', 'unreachable'])

/** Registers an agent without an id. Source: registerSlave. */
export function RegisterSlaveMessage(api: MasterApi, event: Received<'master', 'RegisterSlaveMessage'>): void {
  const { data } = api
  const name = event.from ?? ''
  const { slave } = event.body
  if (data.registering.has(name) || rejectIfDown(api, name) || !isAcceptable(api, event.body)) return
  const known = data.agentAt.get(name)
  if (known) {
    const resent = isAgentConnected(api, known)
    api.step(agentMachine(known), event)
    if (resent) return
  }
  const slaveId = `${data.info.id}-S${data.nextAgent}`
  data.nextAgent += 1
  data.registering.add(name)
  const key = spawnAgent(api, name, slaveId)
  api.step(agentMachine({ key }), { ...event, body: { ...event.body, slave: { ...slave, id: slaveId } } })
}

/**
 * Whether the agent may register. The master ignores agents older than MINIMUM_AGENT_VERSION, and agents with a domain
 * if it has none itself; they keep trying. Source: master.cpp, _registerSlave, _reregisterSlave.
 */
export function isAcceptable(
  { scenario }: MasterApi,
  { slave, version }: Pick<MessageBodies['RegisterSlaveMessage'], 'slave' | 'version'>,
): boolean {
  return Number(version.split('.')[0]) >= 1 && (slave.domain === undefined || scenario.master.domain !== null)
}

export function writeAdmit(api: MasterApi, event: Received<'master', 'RegisterSlaveMessage'>): void {
  const body = event.body
  const slaveId = slaveIdOf(api)
  const agent = { name: event.from ?? '', info: body.slave }
  apply(api, { kind: 'admit', key: keyOf(api), slaveId, agent, pass: { body, name: agent.name } })
}

/**
 * Called when the registration is written to the registry: starts the agent's observer, adds the agent to the allocator
 * and sends it its id.
 */
export function admit(api: MasterApi, event: MessageEvent<'written', MessageBodies['RegisterSlaveMessage']>): void {
  const { body } = event
  const agent = register(api, event['name'] as string, body)
  api.data.registering.delete(agent.name)
  watchAgent(api, agent)
  tellAllocator(api, agent)
  tellRegistered(api)
}

type Registering = Pick<
  MessageBodies['ReregisterSlaveMessage'],
  'slave' | 'agentCapabilities' | 'checkpointedResources'
>

/** Adds an agent to the master's data. Its machine `master/agent` is registered already, or will be at once. */
export function register(api: MasterApi, name: string, body: Registering): AgentRecord {
  const { data } = api
  const { slave: info, agentCapabilities: capabilities, checkpointedResources } = body
  const reserved = resourcesIn(checkpointedResources ?? '')
  const agent: AgentRecord = {
    registered: true,
    name,
    machine: null,
    id: slaveIdOf(api),
    offer: null,
    furtherOffers: null,
    executors: new Map(),
    attributes: info.attributes,
    domain: info.domain,
    key: keyOf(api),
    info,
    total: withReserved(resourcesIn(info.resources), reserved),
    reserved,
    capabilities,
    tasks: new Map(),
    killed: new Map(),
    operations: new Set(),
    used: new Map(),
    series: -1,
    registeredAt: api.now,
    reregisteredAt: null,
  }
  data.named.length = 0
  data.agents.set(agent.id, agent)
  data.agentAt.set(name, agent)
  data.names.set(agent.id, name)
  data.touched.add(agent.id)
  return agent
}

/** Starts the agent's observer, and links to the agent to be notified of the end of its process. */
export function watchAgent(api: MasterApi, agent: AgentRecord): void {
  const { agentPingTimeoutMs, maxAgentPingTimeouts } = api.scenario.master
  const input = {
    agent: agent.name,
    slaveId: agent.id,
    pingTimeoutMs: agentPingTimeoutMs,
    maxPingTimeouts: maxAgentPingTimeouts,
  }
  api.link(agent.name)
  if (!api.has(observerOf(agent))) api.spawn('observer', observerOf(agent), input)
}

export function tellAllocator(api: MasterApi, agent: AgentRecord): void {
  const { name, info, capabilities, total } = agent
  const body = { agent: name, slaveInfo: info, capabilities, total: resourceText(total), used: usedParts(agent) }
  call(api, 'addSlave', { ...body, ...unavailabilityOf(api, name) })
  if (api.data.deactivated.has(agent.id)) call(api, 'deactivateSlave', { agent: name })
}

export function connectionOf(api: MasterApi): { readonly totalPingTimeoutSeconds: number } {
  const { agentPingTimeoutMs, maxAgentPingTimeouts } = api.scenario.master
  return { totalPingTimeoutSeconds: (agentPingTimeoutMs * maxAgentPingTimeouts) / 1000 }
}

export function tellRegistered(api: MasterApi): void {
  const { name, id } = recordOf(api)
  api.send(name, 'SlaveRegisteredMessage', { slaveId: id, connection: connectionOf(api) })
}

/** Called when the link to the agent broke. Source: master.cpp, exited, disconnect. */
export function disconnect(api: MasterApi): void {
  const agent = recordOf(api)
  call(api, 'deactivateSlave', { agent: agent.name })
  api.send(observerOf(agent), 'disconnect', {})
}

/** Ends tasks of frameworks without checkpoints: they are assumed to have ended with the agent. */
export function loseUncheckpointed(api: MasterApi): void {
  const agent = recordOf(api)
  for (const framework of api.data.frameworks.values())
    if (!framework.info.checkpoint) loseFrameworkOn(api, agent, framework)
}

function loseFrameworkOn(api: MasterApi, agent: AgentRecord, framework: FrameworkRecord): void {
  const [reason, message] = ['REASON_SLAVE_DISCONNECTED', `Agent ${agent.info.hostname} disconnected`]
  for (const task of agent.tasks.values())
    if (task.frameworkId === framework.id) endAndTell(api, task, { state: 'TASK_LOST', reason, message }, false)
  removeExecutorsOf(api, agent, framework.id, false)
}

/** Called when a process that the master linked to has ended. */
export function exited(api: MasterApi, event: SimEvent): void {
  const { data } = api
  const peer = event.peer ?? ''
  for (const framework of data.frameworks.values())
    if (framework.pid === peer) api.step(frameworkMachine(framework), event)
  const agent = data.agentAt.get(peer)
  if (agent) api.step(agentMachine(agent), event)
}

/**
 * Handles the agent's totals, which mostly have not changed: there are no oversubscribed resources and no resource
 * providers. The message follows each registration; only after it can a draining agent be known to be drained. Source:
 * updateSlave.
 */
export function UpdateSlaveMessage(api: MasterApi, event: Received<'master', 'UpdateSlaveMessage'>): void {
  const { slaveId, total, operations = [] } = event.body
  const agent = api.data.agents.get(slaveId)
  if (!agent) return
  const reported = new Set(operations)
  const missing = [...agent.operations].filter((uuid) => !reported.has(uuid))
  if (missing.length > 0)
    api.send(agent.name, 'ReconcileOperationsMessage', {
      operations: missing.map((operationUuid) => ({ operationUuid })),
    })
  agent.operations = new Set([...missing, ...operations])
  if (total !== undefined && total !== resourceText(agent.total)) {
    agent.total = resourcesIn(total)
    api.data.touched.add(agent.id)
    for (const offer of offersOn(agent)) endOffer(api, offer, 'rescind')
    call(api, 'updateSlave', { agent: agent.name, slaveInfo: agent.info, total })
  }
  checkDrained(api, agent)
}
