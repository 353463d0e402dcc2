/** Agents in the format of the master's endpoints. Source: readonly_handler.cpp, SlaveWriter, SlavesWriter. */
import { secondsAt } from '#base/units.ts'
import type { Json, JsonObject } from '#model/marathon/jsonText.ts'
import type { AgentInfo } from '#model/messages/objects.ts'
import type { Resources } from '#model/resources.ts'
import { resourcesProtobuf } from '#model/scheduler/resources.ts'
import { sumResources } from '../../resourceText.ts'
import type { AgentRecord } from '../data.ts'
import { agentMachineId } from '../lookUp.ts'
import type { RegistryDrain } from '../registry.ts'
import { attributesJson, domainJson, reservedByRole, resourcesJson, unreservedOf } from './values.ts'
import { addressOf, type MasterView } from './view.ts'
import { offeredOn } from '../offerIndex.ts'

/** Version of the Mesos build that the simulator reproduces. */
export const MESOS_VERSION = '1.12.0'

/** `GET /version`. */
export const VERSION = {
  version: MESOS_VERSION,
  build_date: '2026-01-01 00:00:00',
  build_time: 1_767_225_600,
  build_user: 'mesoscope',
}

function infoJson(view: MasterView, id: string, info: AgentInfo): JsonObject {
  const { port, attributes, domain } = info
  return {
    id,
    hostname: view.hostname(info.hostname),
    port,
    attributes: attributesJson(attributes),
    ...(domain === undefined ? {} : { domain: domainJson(domain) }),
  }
}

export function drainJson({ state, maxGraceMs, markGone }: RegistryDrain): JsonObject {
  const grace = maxGraceMs === null ? {} : { max_grace_period: { nanoseconds: maxGraceMs * 1_000_000 } }
  return { state, config: { ...grace, mark_gone: markGone } }
}

function byRole(resources: Resources, toJson: (part: Resources) => Json): JsonObject {
  return Object.fromEntries([...reservedByRole(resources)].map(([role, part]) => [role, toJson(part)]))
}

export function agentJson(view: MasterView, agent: AgentRecord): JsonObject {
  const { data, stateOf } = view
  const { id, info, total, registeredAt, reregisteredAt, capabilities } = agent
  const drain = data.draining.get(id)
  return {
    ...infoJson(view, id, info),
    pid: `slave(1)@${addressOf(view, view.hostname(info.hostname), info.port)}`,
    registered_time: secondsAt(registeredAt),
    ...(reregisteredAt === null ? {} : { reregistered_time: secondsAt(reregisteredAt) }),
    resources: resourcesJson(total),
    used_resources: resourcesJson(sumResources(agent.used.values())),
    offered_resources: resourcesJson(offeredOn(agent)),
    reserved_resources: byRole(total, resourcesJson),
    unreserved_resources: resourcesJson(unreservedOf(total)),
    active: stateOf(agentMachineId(agent)) === 'registered.connected.active',
    deactivated: data.deactivated.has(id),
    version: MESOS_VERSION,
    capabilities: [...capabilities],
    ...(drain === undefined ? {} : { drain_info: drainJson(drain) }),
  }
}

/** An agent with its resources as protobufs, as only `/slaves` returns them. */
function fullAgentJson(view: MasterView, agent: AgentRecord): JsonObject {
  return {
    ...agentJson(view, agent),
    reserved_resources_full: byRole(agent.total, resourcesProtobuf),
    unreserved_resources_full: resourcesProtobuf(unreservedOf(agent.total)),
    used_resources_full: resourcesProtobuf(sumResources(agent.used.values())),
    offered_resources_full: resourcesProtobuf(offeredOn(agent)),
  }
}

/** Agents of the registry that have not re-registered since the failover. */
export function recoveredAgents(view: MasterView): readonly JsonObject[] {
  return [...view.data.recovered].map(([id, { info }]) => infoJson(view, id, info))
}

/** `GET /slaves`. `only`: id of a single agent. */
export function slavesAnswer(view: MasterView, only?: string): JsonObject {
  const agents = [...view.data.agents.values()].filter(({ id }) => only === undefined || id === only)
  const recovered = recoveredAgents(view).filter(({ id }) => only === undefined || id === only)
  return { slaves: agents.map((agent) => fullAgentJson(view, agent)), recovered_slaves: recovered }
}
