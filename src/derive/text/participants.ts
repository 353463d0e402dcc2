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
import { DEPTH } from '../diagram/depths.ts'
import { GROUP_BY_ROLE, laneIdAtDepth, type TraceParticipant } from '../diagram/participants.ts'
import { isBcsExecutor, PROCESS_DAEMON, PROCESS_EXECUTOR } from '../diagram/sourceNames.ts'
import type { Components } from '../trace/components.ts'

export interface Participant {
  readonly id: string
  /** `agents` stands for all agents without a participant of their own. */
  readonly role: Role | 'agents'
  /** The position in `ORDER`, followed by numbers that break ties. */
  readonly sortKey: readonly number[]
  /** The display name; set only for the executor and the daemon of BCS. */
  readonly name?: string
}

export const SHOWN_AGENTS = 4
/** From left to right. Each scheduler is followed by its driver. */
const ORDER = [
  'client',
  'scheduler',
  'master',
  'allocator',
  'observer', // pings the agents for the master
  'agent',
  'agents',
  'updates', // the status update managers
  'execdriver',
  'executor',
  'task',
  PROCESS_EXECUTOR, // the executor of BCS, if other frameworks use the lifeline 'executor'
  'daemon',
  'registry', // where the daemon of BCS downloads packages from
  'process', // what the daemon of BCS runs
]

export function participantFor(source: TraceParticipant, components: Components, depth: Depth): Participant {
  const id = laneIdAtDepth(source, depth)
  if (GROUP_BY_ROLE[source.role] === 'scheduler') return schedulerParticipant(id, source, components)
  if (GROUP_BY_ROLE[source.role] === 'agent') return agentParticipant(id, components)
  // The registry is a program of its own, but the lowest depth draws it as part of the daemon.
  const isRegistryHidden = source.role === 'registry' && depth === DEPTH.messages
  const role = isRegistryHidden ? 'daemon' : (id as Role)
  if (role === 'daemon') return { ...sharedBy(role), name: PROCESS_DAEMON }
  if (role === 'executor' && isBcsExecutor(source.component)) return bcsExecutorParticipant(components)
  return sharedBy(role)
}

export function leftToRight(a: Participant, b: Participant): number {
  const differences = a.sortKey.map((value, index) => value - (b.sortKey[index] ?? 0))
  return differences.find((difference) => difference !== 0) ?? 0
}

/** The one participant for all components of a role. */
function sharedBy(role: Participant['role']): Participant {
  return { id: role, role, sortKey: [ORDER.indexOf(role)] }
}

function schedulerParticipant(id: string, source: TraceParticipant, { frameworks }: Components): Participant {
  const { program, framework } = source
  const knownIndex = frameworks.findIndex((candidate) => candidate.id === framework)
  const frameworkIndex = knownIndex < 0 ? frameworks.length : knownIndex
  // A second scheduler of the framework `marathon` is named `marathon~2`.
  const schedulerNumber = Number(program.split('~')[1] ?? 1)
  const isDriver = id.startsWith('driver:')
  const sortKey = [ORDER.indexOf('scheduler'), frameworkIndex, schedulerNumber, isDriver ? 1 : 0]
  return { id, role: isDriver ? 'driver' : 'scheduler', sortKey }
}

function agentParticipant(id: string, { agents }: Components): Participant {
  if (id.startsWith('updates:')) return sharedBy('updates')
  const agentIndex = agents.slice(0, SHOWN_AGENTS).indexOf(id)
  return agentIndex < 0 ? sharedBy('agents') : { id, role: 'agent', sortKey: [ORDER.indexOf('agent'), agentIndex] }
}

/** If all frameworks are BCS, its executor takes the usual lifeline of executors. Otherwise it needs a second one. */
function bcsExecutorParticipant({ frameworks }: Components): Participant {
  const id = frameworks.every(({ kind }) => kind === 'bcs') ? 'executor' : PROCESS_EXECUTOR
  return { id, role: 'executor', sortKey: [ORDER.indexOf(id)], name: PROCESS_EXECUTOR }
}
