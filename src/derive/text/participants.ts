/**
 * The participants of Mermaid and PlantUML diagrams. Those cannot be folded to fit a width, as the page's lanes
 * can. So only four agents have their own participant, and all status update managers share one.
 *
 * The input (`TraceParticipant`) is a component of the simulation, and the output (`Participant`) a diagram's lifeline.
 * A component's `program` is the process that contains it: a driver's is its scheduler, and a status update manager's
 * is its agent. BCS is a framework that runs plain processes through its own executor and a daemon on each agent.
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
  /** The name of a program of BCS. */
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
  PROCESS_EXECUTOR, // the executor of BCS, whose name also serves as its id
  'daemon',
  'registry',
  'process', // what the daemon of BCS runs
]

/** Returns the participant that stands for a component at a level of detail (`depth`, from 1 to 3). */
export function participantFor(source: TraceParticipant, components: Components, depth: Depth): Participant {
  // At a low depth this is the program (`marathon`), and at a greater one its component (`driver:marathon`).
  const id = laneIdAtDepth(source, depth)
  if (GROUP_BY_ROLE[source.role] === 'scheduler') return schedulerParticipant(id, source, components)
  if (GROUP_BY_ROLE[source.role] === 'agent') return agentParticipant(id, source, components)
  // `registry` is where BCS downloads packages from. The lowest depth shows it as part of the daemon.
  if (id === 'daemon' || (source.role === 'registry' && depth === DEPTH.messages))
    return { ...sharedBy('daemon'), name: PROCESS_DAEMON }
  if (id === 'executor' && isBcsExecutor(source.component)) return bcsExecutorParticipant(components)
  // The ids of all other participants are roles.
  return sharedBy(id as Role)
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
  const isDriver = id !== program // The scheduler itself has the id of its program.
  const sortKey = [ORDER.indexOf('scheduler'), frameworkIndex, schedulerNumber, isDriver ? 1 : 0]
  return { id, role: isDriver ? 'driver' : 'scheduler', sortKey }
}

function agentParticipant(id: string, { program }: TraceParticipant, { agents }: Components): Participant {
  const isStatusUpdateManager = id !== program // `updates:agent-1` in the program `agent-1`.
  if (isStatusUpdateManager) return sharedBy('updates')
  const agentIndex = agents.slice(0, SHOWN_AGENTS).indexOf(id)
  return agentIndex < 0 ? sharedBy('agents') : { id, role: 'agent', sortKey: [ORDER.indexOf('agent'), agentIndex] }
}

/** Beside other frameworks, the executor of BCS is a participant of its own. */
function bcsExecutorParticipant({ frameworks }: Components): Participant {
  const id = frameworks.every(({ kind }) => kind === 'bcs') ? 'executor' : PROCESS_EXECUTOR
  return { id, role: 'executor', sortKey: [ORDER.indexOf(id)], name: PROCESS_EXECUTOR }
}
