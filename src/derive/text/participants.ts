/**
 * The participants of Mermaid and PlantUML diagrams. Those cannot fold lanes to fit a width, so they differ from the
 * page's lanes: only four agents have their own, and all status update managers share one.
 */
import type { Role } from '#model/roles.ts'
import type { Depth } from '#model/trace/records.ts'
import { laneIdAtDepth, type TraceParticipant, GROUP_BY_ROLE } from '../diagram/participants.ts'
import { isBcsExecutor, PROCESS_DAEMON, PROCESS_EXECUTOR } from '../diagram/sourceNames.ts'
import type { Components } from '../trace/components.ts'

export interface Participant {
  readonly id: string
  /** `agents` stands for all agents without a participant of their own. */
  readonly role: Role | 'agents'
  /** Participants stand in ascending order of this. */
  readonly rank: number
  /** The name of a program of BCS. */
  readonly name?: string
}

export const SHOWN_AGENTS = 4
/** From left to right. Each scheduler is followed by its driver. */
const ORDER =
  `client scheduler master allocator observer agent agents updates execdriver executor task ${PROCESS_EXECUTOR} daemon registry process`.split(
    ' ',
  )

/** Sorts by the position of the kind in `ORDER`, and then by `place` among participants of that kind. */
const rankOf = (kind: string, place = 0): number => ORDER.indexOf(kind) * 1e6 + place

/** Returns the participant that stands for a component (`part`) at a level of detail (`depth`). */
export function participantOf(part: TraceParticipant, { frameworks, agents }: Components, depth: Depth): Participant {
  const { role, program, component } = part
  const id = role === 'registry' && depth === 1 ? 'daemon' : laneIdAtDepth(part, depth)
  const shared = (kind: Participant['role']): Participant => ({ id: kind, role: kind, rank: rankOf(kind) })
  if (GROUP_BY_ROLE[role] === 'scheduler') {
    const framework = frameworks.findIndex((one) => one.id === part.framework)
    const [instance, isDriver] = [Number(program.split('~')[1] ?? 1), id !== program]
    const rank = rankOf(
      'scheduler',
      (framework < 0 ? frameworks.length : framework) * 100 + instance * 2 + Number(isDriver),
    )
    return { id, role: isDriver ? 'driver' : 'scheduler', rank }
  }
  if (GROUP_BY_ROLE[role] === 'agent') {
    if (id !== program) return shared('updates')
    const place = agents.slice(0, SHOWN_AGENTS).indexOf(id)
    return place < 0 ? shared('agents') : { id, role: 'agent', rank: rankOf('agent', place) }
  }
  if (id === 'daemon') return { ...shared(id), name: PROCESS_DAEMON }
  if (id !== 'executor' || !isBcsExecutor(component)) return shared(id as Role)
  // Beside other frameworks, the executor of BCS is a participant of its own.
  const own = frameworks.every(({ kind }) => kind === 'bcs') ? id : PROCESS_EXECUTOR
  return { id: own, role: id, rank: rankOf(own), name: PROCESS_EXECUTOR }
}
