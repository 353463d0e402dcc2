/**
 * Parses answers of a Mesos master into one cluster: `/state` from 0.22 on, `/state-summary`, `/slaves`,
 * `/frameworks` and the operator's GET_STATE. Source: http.cpp of these versions; master.proto, Response.GetState.
 * Summary resources look like `{ cpus: 4 }`, protobuf resources like `[{ name: 'cpus', scalar: { value: 4 } }]`.
 * `textAt(object, ...keys)` reads the first key that has a string or a `{ value }`, or else returns ''.
 */
import { pushTo } from '#base/collections.ts'
import { type Fields, isPlainObject } from '#base/json.ts'
import { parseDiskSource } from '../../diskJson.ts'
import { normalise, type Resources, scalarMilli, subtractResources, withRole } from '../../resources.ts'
import type { Domain } from '../../scenario/types.ts'
import { booleanAt, firstAttributes, objectAt, objectsAt, numberOf, textAt, textsAt } from './values.ts'
import {
  parseSummaryResources,
  parseAnyResources,
  parseProtobufResources,
  dynamicReservations,
} from './resourceValues.ts'

/** A real cluster as read from a dump (a master's saved `/state` or similar), before it becomes a scenario. */
export type DumpedCluster = ReturnType<typeof clusterOfState>
export type DumpedAgent = ReturnType<typeof agentOf>
export type DumpedFramework = ReturnType<typeof frameworkOf>
export type DumpedTask = ReturnType<typeof taskOf>
export type DumpedExecutor = ReturnType<typeof executorOf>

export function parseMasterResponse(answer: Fields): DumpedCluster {
  const state = isPlainObject(answer['get_state']) ? answer['get_state'] : answer
  return 'get_agents' in state || 'get_frameworks' in state ? clusterOfOperatorApi(state) : clusterOfState(answer)
}

function domainOf(value: unknown): Domain | null {
  const domain = objectAt(value, 'fault_domain')
  const [region, zone] = [textAt(objectAt(domain, 'region'), 'name'), textAt(objectAt(domain, 'zone'), 'name')]
  return region === '' || zone === '' ? null : { region, zone }
}

function clusterOfState(answer: Fields) {
  return {
    name: textAt(answer, 'cluster') || textAt(answer, 'hostname'),
    agents: objectsAt(answer, 'slaves').map(agentOf),
    frameworks: objectsAt(answer, 'frameworks').map(frameworkOf),
    flags: objectAt(answer, 'flags'),
    domain: domainOf(answer['domain']),
  }
}

/**
 * Unreserved resources with their mount and path disks. The answer does not say which disk a task uses, so if more
 * disk is in use than the root disk has, we drop the sources and count all disks as root disk.
 */
function unreservedOf(agent: Fields, reserved: Resources): Resources {
  const entries = objectsAt(agent, 'unreserved_resources_full')
  const withSources = entries.flatMap((entry) => {
    const source = parseDiskSource(entry['disk'])
    const resources = parseProtobufResources([entry])
    return source === undefined ? resources : resources.map((resource) => ({ ...resource, source }))
  })
  const withoutSource = [...withSources, ...reserved].filter(({ source }) => source === undefined)
  const rootDiskMilli = scalarMilli(withoutSource, 'disk')
  const usedDiskMilli = scalarMilli(parseSummaryResources(agent['used_resources']), 'disk')
  return usedDiskMilli > rootDiskMilli ? parseProtobufResources(entries) : withSources
}

/** Total resources, with reservations if the answer lists them; masters before 0.26 only return the sum. */
function totalOf(agent: Fields): Resources {
  if (Array.isArray(agent['unreserved_resources_full'])) {
    const reservations = Object.values(objectAt(agent, 'reserved_resources_full')).flatMap(parseProtobufResources)
    return normalise([...unreservedOf(agent, reservations), ...reservations])
  }
  const reserved = Object.entries(objectAt(agent, 'reserved_resources')).flatMap(([role, part]) =>
    parseSummaryResources(part, role),
  )
  const unreserved =
    'unreserved_resources' in agent
      ? parseSummaryResources(agent['unreserved_resources'])
      : subtractResources(parseSummaryResources(agent['resources']), withRole(normalise(reserved), '*'))
  return normalise([...reserved, ...unreserved])
}

function agentOf(agent: Fields) {
  const attributes = Object.entries(objectAt(agent, 'attributes'))
  const reservationsByRole = Object.values(objectAt(agent, 'reserved_resources_full'))
  return {
    id: textAt(agent, 'id'),
    hostname: textAt(agent, 'hostname'),
    /** Total resources, with the roles of reservations. */
    total: totalOf(agent),
    /** Dynamically reserved part of `total`. */
    reserved: normalise(reservationsByRole.flatMap(dynamicReservations)),
    /** Used resources, without roles; null if the dump does not contain them. */
    used: 'used_resources' in agent ? parseSummaryResources(agent['used_resources']) : null,
    ...firstAttributes(attributes.map(([name, value]) => [name, String(value)])),
    domain: domainOf(agent['domain']),
    active: booleanAt(agent, 'active', true),
    deactivated: booleanAt(agent, 'deactivated', false),
    draining: 'drain_info' in agent,
    /** Frameworks that a summary lists for the agent. */
    frameworkIds: textsAt(agent, 'framework_ids'),
  }
}

function frameworkOf(framework: Fields) {
  const roles = textsAt(framework, 'roles')
  // Older masters list unreachable tasks among the others, and newer ones apart.
  const tasks = objectsAt(framework, 'tasks').map(taskOf)
  const isUnreachable = ({ state }: DumpedTask) => state === 'TASK_UNREACHABLE'
  const listedSeparately = objectsAt(framework, 'unreachable_tasks').map(taskOf)
  return {
    id: textAt(framework, 'id'),
    name: textAt(framework, 'name'),
    roles: roles.length > 0 ? roles : [textAt(framework, 'role') || '*'],
    capabilities: textsAt(framework, 'capabilities'),
    active: booleanAt(framework, 'active', true) && booleanAt(framework, 'connected', true),
    failoverTimeoutMs: (numberOf(framework['failover_timeout']) ?? 0) * 1000,
    checkpoint: booleanAt(framework, 'checkpoint', false),
    tasks: tasks.filter((task) => !isUnreachable(task)),
    /** Ids of tasks on unreachable agents; these tasks are not simulated. */
    unreachable: [...tasks.filter(isUnreachable), ...listedSeparately].map(({ id }) => id),
    /** Ids of the failed tasks among the completed ones that the master remembers. */
    failed: objectsAt(framework, 'completed_tasks').flatMap((task) =>
      /^TASK_(?:FAILED|ERROR)$/.test(textAt(task, 'state')) ? textAt(task, 'id', 'task_id') : [],
    ),
    executors: objectsAt(framework, 'executors').map(executorOf),
  }
}

/** Role to which the resources are allocated, if the answer contains it. */
function allocationRoleOf(value: Fields): string {
  return textAt(value, 'role') || textAt(objectAt(objectsAt(value, 'resources')[0], 'allocation_info'), 'role')
}

function taskOf(task: Fields) {
  const docker = objectAt(objectAt(task, 'container'), 'docker')
  const mesosImage = objectAt(objectAt(objectAt(task, 'container'), 'mesos'), 'image')
  return {
    id: textAt(task, 'id', 'task_id'),
    name: textAt(task, 'name'),
    agentId: textAt(task, 'slave_id', 'agent_id'),
    /** Id of the executor; empty for a command task. */
    executorId: textAt(task, 'executor_id'),
    state: textAt(task, 'state'),
    resources: parseAnyResources(task['resources']),
    role: allocationRoleOf(task),
    image: textAt(docker, 'image') || textAt(objectAt(mesosImage, 'docker'), 'name'),
  }
}

function executorOf(executor: Fields) {
  return {
    id: textAt(executor, 'executor_id', 'id'),
    /** Whether the executor is Mesos' own for task groups. */
    isDefault: executor['type'] === 'DEFAULT',
    agentId: textAt(executor, 'slave_id', 'agent_id'),
    resources: parseAnyResources(executor['resources']),
    role: allocationRoleOf(executor),
  }
}

/** Text of an attribute in protobuf form: a scalar, a text, a set or ranges. */
function attributeText({ scalar, text, set, ranges }: Fields): string {
  if (isPlainObject(scalar)) return String(scalar['value'])
  if (isPlainObject(text)) return String(text['value'])
  if (isPlainObject(set)) return `{${textsAt(set, 'item').join(', ')}}`
  const rangeTexts = objectsAt(ranges, 'range').map(({ begin, end }) => `${String(begin)}-${String(end)}`)
  return `[${rangeTexts.join(', ')}]`
}

function agentOfOperatorApi(agent: Fields): DumpedAgent {
  // Tools that imitate the operator's API return agents in the form of GET /slaves.
  if (!('agent_info' in agent)) return agentOf(agent)
  const info = objectAt(agent, 'agent_info')
  const total = agent['total_resources'] ?? info['resources']
  const attributes = objectsAt(info, 'attributes').map(
    (entry) => [textAt(entry, 'name'), attributeText(entry)] as const,
  )
  return {
    ...agentOf(agent),
    id: textAt(info, 'id'),
    hostname: textAt(info, 'hostname'),
    total: parseProtobufResources(total),
    reserved: dynamicReservations(total),
    used: 'allocated_resources' in agent ? withRole(parseProtobufResources(agent['allocated_resources']), '*') : null,
    ...firstAttributes(attributes),
    domain: domainOf(info['domain']),
  }
}

function groupByFrameworkId(list: readonly Fields[]): ReadonlyMap<string, readonly Fields[]> {
  const groups = new Map<string, Fields[]>()
  for (const entry of list) pushTo(groups, textAt(entry, 'framework_id'), entry)
  return groups
}

/** GET_STATE lists tasks and executors separately. We nest them in their frameworks, as `/state` does. */
function clusterOfOperatorApi(state: Fields): DumpedCluster {
  const tasks = groupByFrameworkId(objectsAt(state['get_tasks'], 'tasks'))
  const unreachableTasks = groupByFrameworkId(objectsAt(state['get_tasks'], 'unreachable_tasks'))
  const completedTasks = groupByFrameworkId(objectsAt(state['get_tasks'], 'completed_tasks'))
  const flatten = (executor: Fields) => ({ ...objectAt(executor, 'executor_info'), agent_id: executor['agent_id'] })
  const executors = groupByFrameworkId(objectsAt(state['get_executors'], 'executors').map(flatten))
  const frameworks = objectsAt(state['get_frameworks'], 'frameworks').map((framework): DumpedFramework => {
    const info = objectAt(framework, 'framework_info')
    const id = textAt(info, 'id')
    const capabilities = objectsAt(info, 'capabilities').map((capability) => textAt(capability, 'type'))
    const lists = { tasks: tasks.get(id), unreachable_tasks: unreachableTasks.get(id), executors: executors.get(id) }
    return frameworkOf({ ...framework, ...info, ...lists, completed_tasks: completedTasks.get(id), capabilities })
  })
  const agents = objectsAt(state['get_agents'], 'agents').map(agentOfOperatorApi)
  return { name: '', agents, frameworks, flags: {}, domain: null }
}
