/**
 * Agents, frameworks and roles in the format of the master's operator API, version 1. Source:
 * include/mesos/v1/master/master.proto, Response; readonly_handler.cpp; common/protobuf_utils.cpp, createAgentResponse.
 */
import { EPOCH_MS, NANOS_PER_MS, secondsAt, type SimTime } from '#base/units.ts'
import type { AgentInfo } from '#model/messages/objects.ts'
import { attributeJson, masterInfoJson, wrapId } from '#model/scheduler/events.ts'
import { resourcesProtobuf } from '#model/scheduler/resources.ts'
import { toResources, sumResources } from '../../resourceText.ts'
import type { AgentRecord, FrameworkRecord } from '../data.ts'
import { agentMachineId, frameworkMachineId } from '../lookUp.ts'
import { drainJson, MESOS_VERSION } from './agents.ts'
import { rolesJson, usedBy } from './frameworks.ts'
import { rolesAnswer } from './roles.ts'
import { domainJson } from './values.ts'
import { addressOf, masterInfoOf, type MasterView } from './view.ts'
import { offersOf, offeredOn } from '../offerIndex.ts'

const timeAt = (at: SimTime) => ({ nanoseconds: (EPOCH_MS + at) * NANOS_PER_MS })

function agentInfo(view: MasterView, id: string, info: AgentInfo): object {
  return {
    id: wrapId(id),
    hostname: view.hostname(info.hostname),
    port: info.port,
    resources: resourcesProtobuf(toResources(info.resources)),
    attributes: Object.entries(info.attributes).map(([name, text]) => attributeJson(name, text)),
    ...(info.domain === undefined ? {} : { domain: domainJson(info.domain) }),
  }
}

export function agentResponse(view: MasterView, record: AgentRecord): object {
  const { id, info, total, registeredAt, reregisteredAt, used, capabilities } = record
  const drain = view.data.draining.get(id)
  return {
    agent_info: agentInfo(view, id, info),
    active: view.stateOf(agentMachineId(record)) === 'registered.connected.active',
    deactivated: view.data.deactivated.has(id),
    version: MESOS_VERSION,
    pid: `slave(1)@${addressOf(view, view.hostname(info.hostname), info.port)}`,
    registered_time: timeAt(registeredAt),
    ...(reregisteredAt === null ? {} : { reregistered_time: timeAt(reregisteredAt) }),
    total_resources: resourcesProtobuf(total),
    allocated_resources: resourcesProtobuf(sumResources(used.values())),
    offered_resources: resourcesProtobuf(offeredOn(record)),
    capabilities: [...capabilities].map((type) => ({ type })),
    ...(drain === undefined ? {} : { drain_info: drainJson(drain) }),
  }
}

export function agentsResponse(view: MasterView): object {
  const { agents, recovered } = view.data
  return {
    agents: [...agents.values()].map((record) => agentResponse(view, record)),
    recovered_agents: [...recovered].map(([id, { info }]) => agentInfo(view, id, info)),
  }
}

export function frameworkResponse(view: MasterView, record: FrameworkRecord): object {
  const { id, name, info, pid, registeredAt, reregisteredAt, unregisteredAt } = record
  const state = view.stateOf(frameworkMachineId(record)) ?? ''
  const offers = offersOf(view.data, record)
  return {
    framework_info: {
      user: info.user,
      name: view.frameworkName(name),
      id: wrapId(id),
      failover_timeout: info.failoverTimeout,
      checkpoint: info.checkpoint,
      ...rolesJson(record),
      hostname: info.hostname,
      ...(info.principal === undefined ? {} : { principal: info.principal }),
      capabilities: info.capabilities.map((type) => ({ type })),
      ...(info.webuiUrl === undefined ? {} : { webui_url: info.webuiUrl }),
      ...(info.labels === undefined ? {} : { labels: { labels: info.labels } }),
    },
    active: state === 'connected.active',
    connected: state.startsWith('connected'),
    recovered: pid === '' && unregisteredAt === null, // Not subscribed since the master's failover.
    registered_time: timeAt(registeredAt),
    ...(registeredAt === reregisteredAt ? {} : { reregistered_time: timeAt(reregisteredAt) }),
    ...(unregisteredAt === null ? {} : { unregistered_time: timeAt(unregisteredAt) }),
    offers: offers.map((offer) => ({
      id: wrapId(offer.id),
      framework_id: wrapId(id),
      agent_id: wrapId(offer.agent.id),
      hostname: view.hostname(offer.agent.info.hostname),
      allocation_info: { role: offer.role },
      resources: resourcesProtobuf(offer.resources, offer.role),
    })),
    allocated_resources: resourcesProtobuf(usedBy(view, id)),
    offered_resources: resourcesProtobuf(sumResources(offers.map(({ resources }) => resources))),
  }
}

export function frameworksResponse(view: MasterView): object {
  const { frameworks, completedFrameworks } = view.data
  return {
    frameworks: [...frameworks.values()].map((record) => frameworkResponse(view, record)),
    completed_frameworks: [...completedFrameworks.values()].map((record) => frameworkResponse(view, record)),
  }
}

export function rolesResponse(view: MasterView): object {
  return {
    roles: rolesAnswer(view).roles.map(({ name, weight, frameworks, resources }) => ({
      name,
      weight,
      frameworks: frameworks.map(wrapId),
      resources: Object.entries(resources).map(([resourceName, amount]) => ({
        name: resourceName,
        type: 'SCALAR',
        scalar: { value: amount },
      })),
    })),
  }
}

export function masterResponse(view: MasterView): object {
  const at = secondsAt(view.data.startedAt)
  return { master_info: masterInfoJson(masterInfoOf(view), view.served?.ip), start_time: at, elected_time: at }
}
