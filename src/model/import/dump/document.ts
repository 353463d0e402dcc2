/**
 * Converts a dump (a real master's saved `/state` or similar) to a scenario with the same agents, frameworks and
 * running tasks. `notes` collects warnings for the user. Linear in the number of agents and tasks.
 * A draft holds an agent or framework as `dumped`, its id in the scenario, and the tasks that are placed so far.
 */
import { isPodDocument } from '../../marathon/podDocument.ts'
import { addResources, formatResources, scalarMilli, subtractResources, withRole } from '../../resources.ts'
import type { Action, AgentDocument, FrameworkDocument, ScenarioDocument } from '../../scenario/document.ts'
import { CAPABILITIES } from '../../scenario/framework.ts'
import { withExplicitPorts } from '../../scenario/leaves.ts'
import { MAX_MS } from '../../scenario/shape.ts'
import type { Notes } from '../note.ts'
import { FIRST_SUBMIT_MS, submitOf } from '../submits.ts'
import { countFailedTasks } from './failedTasks.ts'
import { masterSettingsFromDump } from './flags.ts'
import { allocateOnAgent, ROUNDING_ERROR_MILLI } from './freeResources.ts'
import { type MarathonApps, marathonFlagsFor, savedOrGuessedApps } from './marathon.ts'
import { UniqueIds } from './names.ts'
import { type AgentDraft, type FrameworkDraft, placeTasksOf } from './placement.ts'
import { appsByMarathon, type MarathonResponses } from './savedApps.ts'
import type { DumpedCluster } from './read.ts'

/** Data about the cluster from other documents. */
export interface SupplementaryData extends MarathonResponses {
  readonly roles: NonNullable<ScenarioDocument['roles']>
}

/** Time at which inactive agents and frameworks of the dump become inactive: all are registered by then. */
const DEACTIVATE_AT_MS = 4000
/** Time at which the drains and kills that were under way in the dump are issued again. */
const DRAIN_AND_KILL_AT_MS = 6000
const NEVER_MS = MAX_MS
const WEEK_MS = 604_800_000
/** The framework of placeholder tasks whose real framework the dump does not name. */
const UNKNOWN_OWNER = { kind: 'batch', checkpoint: true, failoverTimeoutMs: WEEK_MS } as const

export function scenarioFromDump(cluster: DumpedCluster, extras: SupplementaryData, notes: Notes): ScenarioDocument {
  const uniqueIds = new UniqueIds()
  const frameworks = cluster.frameworks.map((dumped): FrameworkDraft => {
    const id = uniqueIds.idFor(dumped.name || dumped.id)
    return { dumped, id, role: dumped.roles[0] ?? '*', tasks: [] }
  })
  const agentsByMesosId = new Map<string, AgentDraft>()
  for (const dumped of cluster.agents) {
    const id = uniqueIds.idFor(dumped.hostname || dumped.id)
    for (const attribute of dumped.repeatedAttributes) notes.add('attributeRepeated', `${id} (${attribute})`)
    agentsByMesosId.set(dumped.id, { dumped, id, free: dumped.total, allocations: [], tasks: [], executors: [] })
  }
  const agents = [...agentsByMesosId.values()]
  const unknownOwner = { id: uniqueIds.idFor('in-use'), ...UNKNOWN_OWNER }

  for (const framework of frameworks) placeTasksOf(framework, agentsByMesosId, notes)
  for (const agent of agents) addPlaceholderTask(agent, frameworks, unknownOwner.id, notes)

  const actions = [...agentActions(agents, notes), ...frameworkActions(frameworks, notes)]
  const savedApps = appsByMarathon(cluster.frameworks, extras, notes)
  for (const { dumped, id } of agents)
    if (scalarMilli(dumped.total, 'cpus') === 0 || scalarMilli(dumped.total, 'mem') === 0) notes.add('emptyAgent', id)
  const frameworkDocuments: FrameworkDocument[] = []
  for (const draft of frameworks) {
    const saved = savedApps.get(draft.dumped)
    const definitions = saved ? savedOrGuessedApps(draft.tasks, saved, draft.role, notes) : null
    frameworkDocuments.push(frameworkDocument(draft, definitions, notes))
    // Submitting a refused app keeps it in the scenario, so that the run shows the refusal and `explain` can fix it.
    for (const app of definitions?.refused ?? [])
      actions.push({ atMs: FIRST_SUBMIT_MS, framework: draft.id, ...submitOf(app) })
  }
  const hasOwnerlessTasks = agents.some(({ tasks }) => tasks.some((task) => task.framework === unknownOwner.id))
  return {
    version: 1,
    title: cluster.name || 'A cluster',
    ...masterSettingsFromDump(cluster),
    ...(Object.keys(extras.roles).length > 0 && { roles: extras.roles }),
    agents: agents.map(agentDocument),
    frameworks: hasOwnerlessTasks ? [...frameworkDocuments, unknownOwner] : frameworkDocuments,
    ...(actions.length > 0 && { actions: actions.sort((a, b) => a.atMs - b.atMs) }),
  }
}

/** Adds a task for the used resources that no dumped task explains: `/state-summary` and `/slaves` list no tasks. */
function addPlaceholderTask(agent: AgentDraft, frameworks: FrameworkDraft[], unknownOwnerId: string, notes: Notes) {
  const { used, frameworkIds } = agent.dumped
  const usedByTasks = withRole(agent.allocations.reduce(addResources, []), '*')
  const remainder = subtractResources(used ?? [], usedByTasks)
  const unexplained = remainder.filter(({ ranges, milli }) => ranges || milli > ROUNDING_ERROR_MILLI)
  if (unexplained.length === 0) return
  const owner = frameworks.find(({ dumped }) => frameworkIds.includes(dumped.id))
  const role = owner?.role ?? agent.free.find((resource) => resource.role !== '*')?.role ?? '*'
  const allocated = allocateOnAgent(agent, unexplained, role)
  if (!allocated) return
  const framework = owner?.id ?? unknownOwnerId
  agent.tasks.push({ id: `in-use-on-${agent.id}`, framework, resources: formatResources(allocated), role })
  notes.add('usedWithoutTasks', agent.id)
}

function agentDocument({ dumped, id, tasks, executors }: AgentDraft): AgentDocument {
  const { hostname, reserved, total, attributes, domain } = dumped
  // Dynamic reservations count as unreserved in `resources`, and are listed in `reserved`.
  const staticResources = addResources(subtractResources(total, reserved), withRole(reserved, '*'))
  return {
    id,
    resources: withExplicitPorts(formatResources(staticResources)),
    ...(Object.keys(attributes).length === 0 ? {} : { attributes }),
    ...(domain === null ? {} : { domain }),
    agentId: dumped.id,
    ...(hostname === id || hostname === '' ? {} : { hostname }),
    ...(reserved.length === 0 ? {} : { reserved: formatResources(reserved) }),
    ...(executors.length === 0 ? {} : { executors }),
    ...(tasks.length === 0 ? {} : { tasks }),
  }
}

/** `definitions`: null if the framework is no Marathon. */
function frameworkDocument(draft: FrameworkDraft, definitions: MarathonApps | null, notes: Notes): FrameworkDocument {
  const { dumped: framework, id, role, tasks } = draft
  const { name, roles, active } = framework
  const failoverTimeoutMs = Math.min(MAX_MS, Math.round(framework.failoverTimeoutMs))
  const singleRole = role === '*' ? {} : { role }
  const apps = definitions?.apps ?? null
  const failedTasks = countFailedTasks(framework, apps, notes)
  const common = {
    id,
    frameworkId: framework.id,
    ...(name === id ? {} : { name }),
    ...(roles.length === 1 ? singleRole : { roles }),
    capabilities: CAPABILITIES.filter((capability) => framework.capabilities.includes(capability)),
    // An inactive framework with tasks is simulated as after a master failover: its scheduler never connects.
    ...(active || tasks.length === 0 ? {} : { startAtMs: NEVER_MS }),
    ...(failedTasks.length > 0 && { failedTasks }),
  }
  if (!apps) return { ...common, kind: 'batch', checkpoint: framework.checkpoint, failoverTimeoutMs }
  const pods = apps.filter(isPodDocument)
  return {
    ...common,
    kind: 'marathon',
    flags: { ...marathonFlagsFor(apps, role), failoverTimeoutMs },
    apps: apps.filter((app) => !isPodDocument(app)),
    ...(pods.length > 0 ? { pods } : {}),
  }
}

function* agentActions(agents: readonly AgentDraft[], notes: Notes): Generator<Action> {
  for (const { dumped: agent, id } of agents) {
    if (agent.draining) yield { atMs: DRAIN_AND_KILL_AT_MS, do: 'drainAgent', agent: id }
    if (agent.deactivated) yield { atMs: DEACTIVATE_AT_MS, do: 'deactivateAgent', agent: id }
    else if (!agent.active) {
      yield { atMs: DEACTIVATE_AT_MS, do: 'crashAgent', agent: id }
      notes.add('inactiveAgent', id)
    }
  }
}

function* frameworkActions(frameworks: readonly FrameworkDraft[], notes: Notes): Generator<Action> {
  for (const { dumped: framework, id, tasks } of frameworks) {
    if (!framework.active) notes.add('inactiveFramework', id)
    if (!framework.active && tasks.length === 0) yield { atMs: DEACTIVATE_AT_MS, do: 'crashScheduler', framework: id }
    for (const { task } of tasks)
      if (task.state === 'TASK_KILLING' && framework.active)
        yield { atMs: DRAIN_AND_KILL_AT_MS, do: 'killTask', framework: id, task: task.id }
  }
}
