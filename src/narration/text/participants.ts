/**
 * Decides on which lifeline (`Participant`) of an exported Mermaid or PlantUML diagram a simulated component
 * (`TraceParticipant`) is drawn. At the lowest level of detail (`depth`), a component is drawn on the lifeline of its
 * `program`, the OS process that contains it. At higher levels it is split off:
 *
 *     component            role        lifeline at depth 1   at depth 3
 *     driver:marathon      driver      marathon              driver:marathon
 *     allocator            allocator   master                allocator
 *     updates:agent-1      updates     agent-1               updates
 *     executor:E@agent-1   executor    executor              executor
 *
 * A role is a kind of component, not a Mesos role. To keep the diagram narrow, only schedulers, their drivers and the
 * first few agents get individual lifelines. All other components share one per role, whose id is that role.
 *
 * BCS is a framework that runs plain processes through its own executor and a daemon on each agent.
 */
import type { Role } from '#model/roles.ts'
import type { Depth } from '#model/trace/records.ts'
import { DEPTH } from '#facts/records/depths.ts'
import { GROUP_BY_ROLE, laneIdAtDepth, type TraceParticipant } from '#facts/records/participants.ts'
import { isBcsExecutor, PROCESS_DAEMON, PROCESS_EXECUTOR } from '#facts/records/sourceNames.ts'
import type { Components } from '#facts/trace/components.ts'

export interface Participant {
  readonly id: string
  /** `agents` stands for all agents without a participant of their own. */
  readonly role: Role | 'agents'
  /** The position in `LIFELINE_ORDER`, followed by numbers that break ties. */
  readonly sortKey: readonly number[]
  /** The display name; set only for the executor and the daemon of BCS. */
  readonly name?: string
}

export const SHOWN_AGENTS = 4
/** From left to right. Each scheduler is followed by its driver. */
const LIFELINE_ORDER = [
  'client',
  'scheduler',
  'master',
  'allocator',
  'observer', // pings the agents for the master
  'agent',
  'agents',
  'updates', // the status update managers
  'execdriver', // the executors' drivers
  'executor',
  'task',
  PROCESS_EXECUTOR, // the executor of BCS, if other frameworks use the lifeline 'executor'
  'daemon',
  'registry', // where the daemon of BCS downloads packages from
  'process', // what the daemon of BCS runs
]

export function participantFor(source: TraceParticipant, components: Components, depth: Depth): Participant {
  const id = laneIdAtDepth(source, depth)
  const group = GROUP_BY_ROLE[source.role] // Puts a driver with its scheduler, and an update manager with its agent.
  if (group === 'scheduler') return schedulerParticipant(id, source, components)
  if (group === 'agent') return agentParticipant(id, components)
  // For all other components, `id` is the name of a role.
  // The package registry of BCS is a program of its own, but the lowest depth draws it as part of the daemon.
  const isRegistryHidden = source.role === 'registry' && depth === DEPTH.messages
  const role = isRegistryHidden ? 'daemon' : (id as Role)
  if (role === 'daemon') return { ...sharedParticipant(role), name: PROCESS_DAEMON }
  if (role === 'executor' && isBcsExecutor(source.component)) return bcsExecutorParticipant(components)
  return sharedParticipant(role)
}

export function leftToRight(a: Participant, b: Participant): number {
  const differences = a.sortKey.map((value, index) => value - (b.sortKey[index] ?? 0))
  return differences.find((difference) => difference !== 0) ?? 0
}

/** The one participant for all components of a role. */
function sharedParticipant(role: Participant['role']): Participant {
  return { id: role, role, sortKey: [LIFELINE_ORDER.indexOf(role)] }
}

function schedulerParticipant(id: string, source: TraceParticipant, { frameworks }: Components): Participant {
  const { program, framework } = source
  const knownIndex = frameworks.findIndex((candidate) => candidate.id === framework)
  const frameworkIndex = knownIndex < 0 ? frameworks.length : knownIndex
  // A second scheduler of the framework `marathon` is named `marathon~2`.
  const schedulerNumber = Number(program.split('~')[1] ?? 1)
  const isDriver = id.startsWith('driver:')
  const sortKey = [LIFELINE_ORDER.indexOf('scheduler'), frameworkIndex, schedulerNumber, isDriver ? 1 : 0]
  return { id, role: isDriver ? 'driver' : 'scheduler', sortKey }
}

function agentParticipant(id: string, { agents }: Components): Participant {
  if (id.startsWith('updates:')) return sharedParticipant('updates')
  const agentIndex = agents.slice(0, SHOWN_AGENTS).indexOf(id)
  return agentIndex < 0
    ? sharedParticipant('agents')
    : { id, role: 'agent', sortKey: [LIFELINE_ORDER.indexOf('agent'), agentIndex] }
}

/** If all frameworks are BCS, its executor takes the usual lifeline of executors. Otherwise it needs a second one. */
function bcsExecutorParticipant({ frameworks }: Components): Participant {
  const id = frameworks.every(({ kind }) => kind === 'bcs') ? 'executor' : PROCESS_EXECUTOR
  return { id, role: 'executor', sortKey: [LIFELINE_ORDER.indexOf(id)], name: PROCESS_EXECUTOR }
}
