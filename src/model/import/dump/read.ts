/**
 * Parses answers of a Mesos master into one cluster: `/state` from 0.22 on, `/state-summary`, `/slaves`,
 * `/frameworks` and the operator's GET_STATE. Source: http.cpp of these versions; master.proto, Response.GetState.
 */
import { pushTo } from '#base/collections.ts'
import { type Fields, isPlainObject } from '#base/json.ts'
import { parseDiskSource } from '../../diskJson.ts'
import { normalise, type Resources, scalarMilli, subtractResources, withRole } from '../../resources.ts'
import type { Domain } from '../../scenario/types.ts'
import type { DumpedAgent, DumpedCluster, DumpedExecutor, DumpedFramework, DumpedTask } from './types.ts'
import {
  parseSummaryResources,
  parseAnyResources,
  booleanAt,
  objectAt,
  objectsAt,
  numberOf,
  parseProtobufResources,
  dynamicReservations,
  textAt,
  textsAt,
} from './values.ts'

export function parseMasterResponse(answer: Fields): DumpedCluster {
  const state = isPlainObject(answer['get_state']) ? answer['get_state'] : answer
  return 'get_agents' in state || 'get_frameworks' in state ? readGetState(state) : readState(answer)
}

function domainOf(value: unknown): Domain | null {
  const fault = objectAt(value, 'fault_domain')
  const [region, zone] = [textAt(objectAt(fault, 'region'), 'name'), textAt(objectAt(fault, 'zone'), 'name')]
  return region === '' || zone === '' ? null : { region, zone }
}

function readState(answer: Fields): DumpedCluster {
  return {
    name: textAt(answer, 'cluster') || textAt(answer, 'hostname'),
    agents: objectsAt(answer, 'slaves').map(agentOf),
    frameworks: objectsAt(answer, 'frameworks').map(frameworkOf),
    flags: objectAt(answer, 'flags'),
    domain: domainOf(answer['domain']),
  }
}

/** Attributes by name: texts unchanged, numbers formatted as in a flag. */
function attributesOf(value: Fields): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, String(one)]))
}

/**
 * Unreserved resources with their mount and path disks. The answer does not say which disk a task uses, so if more
 * disk is in use than the root disk has, we drop the sources and count all disks as root disk.
 */
function unreservedOf(agent: Fields): Resources {
  const all = objectsAt(agent, 'unreserved_resources_full')
  const withSources = all.flatMap((entry) => {
    const source = parseDiskSource(entry['disk'])
    return parseProtobufResources([entry]).map((resource) =>
      source === undefined ? resource : { ...resource, source },
    )
  })
  const reserved = Object.values(objectAt(agent, 'reserved_resources_full')).flatMap(parseProtobufResources)
  const rootDiskMilli = scalarMilli(
    [...withSources, ...reserved].filter(({ source }) => source === undefined),
    'disk',
  )
  return scalarMilli(parseSummaryResources(agent['used_resources']), 'disk') > rootDiskMilli
    ? parseProtobufResources(all)
    : withSources
}

/** Total resources, with reservations if the answer lists them; masters before 0.26 only return the sum. */
function totalOf(agent: Fields): Resources {
  if (Array.isArray(agent['unreserved_resources_full']))
    return normalise([
      ...unreservedOf(agent),
      ...Object.values(objectAt(agent, 'reserved_resources_full')).flatMap(parseProtobufResources),
    ])
  const reserved = Object.entries(objectAt(agent, 'reserved_resources')).flatMap(([role, part]) =>
    parseSummaryResources(part, role),
  )
  const unreserved =
    'unreserved_resources' in agent
      ? parseSummaryResources(agent['unreserved_resources'])
      : subtractResources(parseSummaryResources(agent['resources']), withRole(normalise(reserved), '*'))
  return normalise([...reserved, ...unreserved])
}

function agentOf(agent: Fields): DumpedAgent {
  const full = Object.values(objectAt(agent, 'reserved_resources_full'))
  return {
    id: textAt(agent, 'id'),
    hostname: textAt(agent, 'hostname'),
    total: totalOf(agent),
    reserved: normalise(full.flatMap(dynamicReservations)),
    used: 'used_resources' in agent ? parseSummaryResources(agent['used_resources']) : null,
    attributes: attributesOf(objectAt(agent, 'attributes')),
    domain: domainOf(agent['domain']),
    active: booleanAt(agent, 'active', true),
    deactivated: booleanAt(agent, 'deactivated', false),
    draining: 'drain_info' in agent,
    frameworkIds: textsAt(agent, 'framework_ids'),
  }
}

function rolesOf(framework: Fields): readonly string[] {
  const roles = textsAt(framework, 'roles')
  return roles.length > 0 ? roles : [textAt(framework, 'role') || '*']
}

const SECOND_MS = 1000

function frameworkOf(framework: Fields): DumpedFramework {
  const roles = rolesOf(framework)
  const name = textAt(framework, 'name')
  return {
    id: textAt(framework, 'id'),
    name,
    roles,
    capabilities: textsAt(framework, 'capabilities'),
    active: booleanAt(framework, 'active', true) && booleanAt(framework, 'connected', true),
    failoverTimeoutMs: (numberOf(framework['failover_timeout']) ?? 0) * SECOND_MS,
    checkpoint: booleanAt(framework, 'checkpoint', false),
    ...tasksOf(objectsAt(framework, 'tasks'), objectsAt(framework, 'unreachable_tasks')),
    executors: objectsAt(framework, 'executors').map(executorOf),
  }
}

/** Separates unreachable tasks, which older masters list among the others and newer ones `apart`. */
function tasksOf(listed: readonly Fields[], apart: readonly Fields[]): Pick<DumpedFramework, 'tasks' | 'unreachable'> {
  const all = listed.map(taskOf)
  const isUnreachable = ({ state }: DumpedTask): boolean => state === 'TASK_UNREACHABLE'
  return {
    tasks: all.filter((task) => !isUnreachable(task)),
    unreachable: [...all.filter(isUnreachable), ...apart.map(taskOf)].map(({ id }) => id),
  }
}

/** Role to which the resources are allocated, if the answer contains it. */
function allocatedTo(value: Fields): string {
  const [first] = Array.isArray(value['resources']) ? objectsAt(value, 'resources') : []
  return textAt(value, 'role') || (first ? textAt(objectAt(first, 'allocation_info'), 'role') : '')
}

function taskOf(task: Fields): DumpedTask {
  const docker = objectAt(objectAt(task, 'container'), 'docker')
  const mesos = objectAt(objectAt(objectAt(task, 'container'), 'mesos'), 'image')
  return {
    id: textAt(task, 'id', 'task_id'),
    name: textAt(task, 'name'),
    agentId: textAt(task, 'slave_id', 'agent_id'),
    executorId: textAt(task, 'executor_id'),
    state: textAt(task, 'state'),
    resources: parseAnyResources(task['resources']),
    role: allocatedTo(task),
    image: textAt(docker, 'image') || textAt(objectAt(mesos, 'docker'), 'name'),
  }
}

function executorOf(executor: Fields): DumpedExecutor {
  return {
    id: textAt(executor, 'executor_id', 'id'),
    isDefault: executor['type'] === 'DEFAULT',
    agentId: textAt(executor, 'slave_id', 'agent_id'),
    resources: parseAnyResources(executor['resources']),
    role: allocatedTo(executor),
  }
}

/** Text of an attribute in protobuf form: a scalar, a text, a set or ranges. */
function attributeText({ scalar, text, set, ranges }: Fields): string {
  if (isPlainObject(scalar)) return String(scalar['value'])
  if (isPlainObject(text)) return String(text['value'])
  if (isPlainObject(set)) return `{${textsAt(set, 'item').join(', ')}}`
  return `[${objectsAt(ranges, 'range')
    .map(({ begin, end }) => `${String(begin)}-${String(end)}`)
    .join(', ')}]`
}

function operatorAgent(agent: Fields): DumpedAgent {
  // Tools that imitate the operator's API return agents in the form of GET /slaves.
  if (!('agent_info' in agent)) return agentOf(agent)
  const info = objectAt(agent, 'agent_info')
  const total = agent['total_resources'] ?? info['resources']
  const attributes = objectsAt(info, 'attributes').map((one) => [textAt(one, 'name'), attributeText(one)])
  return {
    ...agentOf(agent),
    id: textAt(info, 'id'),
    hostname: textAt(info, 'hostname'),
    total: parseProtobufResources(total),
    reserved: dynamicReservations(total),
    used: 'allocated_resources' in agent ? withRole(parseProtobufResources(agent['allocated_resources']), '*') : null,
    attributes: Object.fromEntries(attributes),
    domain: domainOf(info['domain']),
  }
}

function byFramework(list: readonly Fields[], idOf: (entry: Fields) => string): ReadonlyMap<string, readonly Fields[]> {
  const found = new Map<string, Fields[]>()
  for (const entry of list) pushTo(found, idOf(entry), entry)
  return found
}

function readGetState(state: Fields): DumpedCluster {
  const [tasks, unreachableTasks] = ['tasks', 'unreachable_tasks'].map((name) =>
    byFramework(objectsAt(state['get_tasks'], name), (task) => textAt(task, 'framework_id')),
  )
  const executors = byFramework(objectsAt(state['get_executors'], 'executors'), (executor) =>
    textAt(objectAt(executor, 'executor_info'), 'framework_id'),
  )
  const frameworks = objectsAt(state['get_frameworks'], 'frameworks').map((framework): DumpedFramework => {
    const info = objectAt(framework, 'framework_info')
    const id = textAt(info, 'id')
    const capabilities = objectsAt(info, 'capabilities').map((one) => textAt(one, 'type'))
    const own = (executors.get(id) ?? []).map((executor) => ({
      ...objectAt(executor, 'executor_info'),
      agent_id: executor['agent_id'],
    }))
    return {
      ...frameworkOf({ ...framework, ...info }),
      capabilities,
      ...tasksOf(tasks?.get(id) ?? [], unreachableTasks?.get(id) ?? []),
      executors: own.map(executorOf),
    }
  })
  const agents = objectsAt(state['get_agents'], 'agents').map(operatorAgent)
  return { name: '', agents, frameworks, flags: {}, domain: null }
}
