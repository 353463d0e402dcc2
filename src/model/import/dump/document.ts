/**
 * Converts a dump (a real master's saved `/state` or similar) to a scenario with the same agents, frameworks and
 * running tasks. `notes` collects warnings for the user. Linear in the number of agents and tasks.
 */
import { parsePodTaskId } from '../../marathon/ids.ts'
import { isPodDocument } from '../../marathon/podDocument.ts'
import {
  addResources,
  formatResources,
  NO_RESOURCES,
  type Resources,
  resourcesOf,
  scalarMilli,
  subtractResources,
  withRole,
} from '../../resources.ts'
import { INITIAL_TASK_STATES } from '../../scenario/agent.ts'
import type {
  Action,
  AgentDocument,
  ExecutorDocument,
  FrameworkDocument,
  RoleDocument,
  RunningDocument,
  ScenarioDocument,
} from '../../scenario/document.ts'
import { CAPABILITIES } from '../../scenario/framework.ts'
import { badTaskId, LONGEST_TASK_ID, withoutDefaultPorts } from '../../scenario/leaves.ts'
import { MAX_MS } from '../../scenario/shape.ts'
import { isTerminal } from '../../taskState.ts'
import { DCOS_FEATURES, DCOS_FLAGS, DCOS_ROLE } from '../dcos.ts'
import type { Notes } from '../note.ts'
import { masterSettingsFromDump } from './flags.ts'
import { type HeldTask, savedOrGuessedApps, needFeatures } from './marathon.ts'
import { UniqueIds } from './names.ts'
import { takeResources } from './freeResources.ts'
import { appsByMarathon, type SavedApps, type SavedByMarathon } from './savedApps.ts'
import type { DumpedAgent, DumpedCluster, DumpedExecutor, DumpedFramework, DumpedTask } from './read.ts'

/** Data about the cluster from other documents. */
export interface SupplementaryData extends SavedByMarathon {
  readonly roles: Readonly<Record<string, RoleDocument>>
}

/** An agent to which tasks are being assigned. */
interface AgentSlot {
  readonly agent: DumpedAgent
  readonly id: string
  /** `takeResources` removes a task's share from these, and returns it (`held`), or null if it does not fit. */
  free: Resources
  readonly tasks: RunningDocument[]
  readonly executors: ExecutorDocument[]
  /** Resources of the assigned tasks and executors, summed without their roles. */
  assigned: Resources
}

/** A framework (the `owner` of tasks) with its id in the scenario and the tasks assigned so far. */
interface FrameworkSlot {
  readonly framework: DumpedFramework
  readonly id: string
  readonly role: string
  readonly tasks: HeldTask[]
}

/** Time at which inactive agents and frameworks of the dump become inactive: all are registered by then. */
const SETTLED_MS = 4000
/** Time at which the drains and kills that were under way in the dump are issued again. */
const DRAIN_AND_KILL_MS = 6000

export function scenarioFromDump(cluster: DumpedCluster, extras: SupplementaryData, notes: Notes): ScenarioDocument {
  const uniqueIds = new UniqueIds()
  const owners = cluster.frameworks.map((framework): FrameworkSlot => {
    const id = uniqueIds.idFor(framework.name || framework.id)
    return { framework, id, role: framework.roles[0] ?? '*', tasks: [] }
  })
  const agentSlots = new Map<string, AgentSlot>()
  for (const agent of cluster.agents) {
    const id = uniqueIds.idFor(agent.hostname || agent.id)
    agentSlots.set(agent.id, { agent, id, free: agent.total, tasks: [], executors: [], assigned: NO_RESOURCES })
  }
  for (const owner of owners) assignTasksAndExecutors(owner, agentSlots, notes)
  const placeholders = addPlaceholderTasks(owners, agentSlots, uniqueIds, notes)
  const actions = [...agentActions(agentSlots.values(), notes), ...frameworkActions(owners, notes)]
  const saved = appsByMarathon(cluster.frameworks, extras, notes)
  for (const { agent, id } of agentSlots.values())
    if (scalarMilli(agent.total, 'cpus') === 0 || scalarMilli(agent.total, 'mem') === 0) notes.add('emptyAgent', id)
  return {
    version: 1,
    title: cluster.name || 'A cluster',
    ...masterSettingsFromDump(cluster),
    ...(Object.keys(extras.roles).length === 0 ? {} : { roles: extras.roles }),
    agents: [...agentSlots.values()].map(agentDocument),
    frameworks: [
      ...owners.map((owner) => frameworkDocument(owner, saved.get(owner.framework), notes)),
      ...placeholders,
    ],
    ...(actions.length === 0 ? {} : { actions: actions.sort((a, b) => a.atMs - b.atMs) }),
  }
}

function assignTasksAndExecutors(owner: FrameworkSlot, agentSlots: ReadonlyMap<string, AgentSlot>, notes: Notes): void {
  const { tasks, executors, unreachable } = owner.framework
  // Not all versions of the master name an executor's type, but a pod always has the default executor.
  const podExecutorIds = new Set(tasks.flatMap(({ id, executorId }) => (parsePodTaskId(id) ? executorId : [])))
  for (const executor of executors) {
    const isDefault = executor.isDefault || podExecutorIds.has(executor.id)
    assignExecutor(owner, { ...executor, isDefault }, agentSlots.get(executor.agentId), notes)
  }
  for (const id of unreachable) notes.add('unreachable', id)
  const seen = new Set<string>()
  for (const task of tasks) {
    const slot = agentSlots.get(task.agentId)
    if (slot && !seen.has(task.id)) assignTask(owner, task, slot, notes)
    else notes.add('taskWithoutAgent', task.id)
    seen.add(task.id)
  }
}

function assignExecutor(
  owner: FrameworkSlot,
  executor: DumpedExecutor,
  slot: AgentSlot | undefined,
  notes: Notes,
): void {
  const role = executor.role || owner.role
  const held = slot && takeResources(slot, executor.resources, role)
  if (!slot || !held) return notes.add(slot ? 'taskTooLarge' : 'taskWithoutAgent', executor.id)
  slot.executors.push({
    id: executor.id,
    framework: owner.id,
    ...(held.length === 0 ? {} : { resources: formatResources(held) }),
    ...(role === owner.role ? {} : { role }),
    ...(executor.isDefault ? { type: 'DEFAULT' } : {}),
  })
  slot.assigned = addResources(slot.assigned, withRole(held, '*'))
}

function assignTask(owner: FrameworkSlot, task: DumpedTask, slot: AgentSlot, notes: Notes): void {
  const state = INITIAL_TASK_STATES.find((one) => one === task.state)
  const role = task.role || owner.role
  if (state === undefined || task.id.length > LONGEST_TASK_ID || badTaskId(task.id))
    return notes.add('taskUnreadable', task.id)
  // A task that has ended and waits for its acknowledgement uses no resources.
  const held = isTerminal(state) ? task.resources : takeResources(slot, task.resources, role)
  if (!held) return notes.add('taskTooLarge', task.id)
  slot.tasks.push({
    id: task.id,
    framework: owner.id,
    ...(task.name === task.id || task.name === '' ? {} : { name: task.name }),
    ...(held.length === 0 ? {} : { resources: formatResources(held) }),
    ...(role === owner.role ? {} : { role }),
    ...(task.executorId === '' || task.executorId === task.id ? {} : { executor: task.executorId }),
    ...(state === 'TASK_RUNNING' ? {} : { state }),
    ...(task.image === '' ? {} : { image: task.image }),
  })
  if (isTerminal(state)) return
  const executor = slot.executors.find(({ id, framework }) => id === task.executorId && framework === owner.id)
  owner.tasks.push({ task, held, executor: executor?.resources ? resourcesOf(executor.resources) : NO_RESOURCES })
  slot.assigned = addResources(slot.assigned, withRole(held, '*'))
}

/**
 * Adds a task for the used resources that no dumped task explains: `/state-summary` and `/slaves` list no tasks.
 * Returns a placeholder framework if some of these tasks have no known owner.
 */
function addPlaceholderTasks(
  owners: readonly FrameworkSlot[],
  agentSlots: ReadonlyMap<string, AgentSlot>,
  uniqueIds: UniqueIds,
  notes: Notes,
): readonly FrameworkDocument[] {
  let placeholderId: string | null = null
  for (const slot of agentSlots.values()) {
    const { agent } = slot
    // Remainders of at most 0.01 (`milli` is in thousandths) are rounding errors.
    const unexplained = subtractResources(agent.used ?? [], slot.assigned).filter((one) => one.ranges || one.milli > 10)
    if (unexplained.length === 0) continue
    const owner = owners.find(({ framework }) => agent.frameworkIds.includes(framework.id))
    const role = owner?.role ?? slot.free.find((resource) => resource.role !== '*')?.role ?? '*'
    const held = takeResources(slot, unexplained, role)
    if (!held) continue
    if (!owner) placeholderId ??= uniqueIds.idFor('in-use')
    const id = `in-use-on-${slot.id}`
    slot.tasks.push({ id, framework: owner?.id ?? placeholderId ?? '', resources: formatResources(held), role })
    notes.add('usedWithoutTasks', slot.id)
  }
  return placeholderId === null
    ? []
    : [{ id: placeholderId, kind: 'batch', checkpoint: true, failoverTimeoutMs: WEEK_MS }]
}

function agentDocument({ agent, id, tasks, executors }: AgentSlot): AgentDocument {
  const { hostname, reserved, total, attributes, domain } = agent
  const staticResources = addResources(subtractResources(total, reserved), withRole(reserved, '*'))
  return {
    id,
    resources: withoutDefaultPorts(formatResources(staticResources)),
    ...(Object.keys(attributes).length === 0 ? {} : { attributes }),
    ...(domain === null ? {} : { domain }),
    agentId: agent.id,
    ...(hostname === id || hostname === '' ? {} : { hostname }),
    ...(reserved.length === 0 ? {} : { reserved: formatResources(reserved) }),
    ...(executors.length === 0 ? {} : { executors }),
    ...(tasks.length === 0 ? {} : { tasks }),
  }
}

const NEVER_MS = MAX_MS
const WEEK_MS = 604_800_000

/** `saved`: undefined if the framework is no Marathon. */
function frameworkDocument(owner: FrameworkSlot, saved: SavedApps | undefined, notes: Notes): FrameworkDocument {
  const { framework, id, role, tasks } = owner
  const { name, roles, active } = framework
  const failoverTimeoutMs = Math.min(MAX_MS, Math.round(framework.failoverTimeoutMs))
  const singleRole = role === '*' ? {} : { role }
  const common = {
    id,
    frameworkId: framework.id,
    ...(name === id ? {} : { name }),
    ...(roles.length === 1 ? singleRole : { roles }),
    capabilities: CAPABILITIES.filter((one) => framework.capabilities.includes(one)),
    // The framework is known only from its tasks, as after a failover, so its scheduler never starts.
    ...(active || tasks.length === 0 ? {} : { startAtMs: NEVER_MS }),
  }
  if (!saved) return { ...common, kind: 'batch', checkpoint: framework.checkpoint, failoverTimeoutMs }
  const apps = savedOrGuessedApps(tasks, saved, role, notes)
  const flags = role === DCOS_ROLE ? DCOS_FLAGS : needFeatures(apps, role) ? { enableFeatures: DCOS_FEATURES } : {}
  const pods = apps.filter(isPodDocument)
  return {
    ...common,
    kind: 'marathon',
    flags: { ...flags, failoverTimeoutMs },
    apps: apps.filter((app) => !isPodDocument(app)),
    ...(pods.length > 0 ? { pods } : {}),
  }
}

function* agentActions(agentSlots: Iterable<AgentSlot>, notes: Notes): Generator<Action> {
  for (const { agent, id } of agentSlots) {
    if (agent.draining) yield { atMs: DRAIN_AND_KILL_MS, do: 'drainAgent', agent: id }
    if (agent.deactivated) yield { atMs: SETTLED_MS, do: 'deactivateAgent', agent: id }
    else if (!agent.active) {
      yield { atMs: SETTLED_MS, do: 'crashAgent', agent: id }
      notes.add('inactiveAgent', id)
    }
  }
}

function* frameworkActions(owners: readonly FrameworkSlot[], notes: Notes): Generator<Action> {
  for (const { framework, id, tasks } of owners) {
    if (!framework.active) notes.add('inactiveFramework', id)
    if (!framework.active && tasks.length === 0) yield { atMs: SETTLED_MS, do: 'crashScheduler', framework: id }
    for (const { task } of tasks)
      if (task.state === 'TASK_KILLING' && framework.active)
        yield { atMs: DRAIN_AND_KILL_MS, do: 'killTask', framework: id, task: task.id }
  }
}
