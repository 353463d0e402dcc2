/**
 * Decides how many columns of the sequence diagram each program gets. A program, such as Marathon or one agent, has a
 * lane for each of its components, and there is rarely room for all lanes.
 *
 * At first, all programs of one kind share a column: one for all agents, for example. Then, in order of importance,
 * programs are given a column of their own, or one for each lane, wherever the columns stay wide enough.
 */
import type { Lane } from '#views/diagram/types.ts'
import type { LaneGroup } from '#facts/records/participants.ts'
import { group, sum } from 'd3'

export interface Program {
  readonly id: string
  readonly name: string
  readonly kind: LaneGroup
  readonly lanes: readonly Lane[]
  /** How busy the program is: the sum of the diagram rows of its lanes. */
  readonly rowCount: number
}

interface Constraints {
  readonly availablePx: number
  readonly isNarrow: boolean
  /** The programs whose lanes the user or a lesson has asked to see, the most important first. */
  readonly requested: readonly Program[]
  /** True for the id of a program that the user has folded into one column. */
  readonly folded: Readonly<Record<string, boolean>>
}

/** To make room for a requested program, all columns may become narrower than usual. */
const MIN_COLUMN_PX = { wideDiagram: 74, narrowDiagram: 66, onRequest: 52 }
/** Maximum number of programs that are considered for a column of their own; a cluster may have thousands. */
const MAX_CANDIDATES = 32

/** Returns the number of columns of each program that has its own. The other programs are not in the map. */
export function allotColumns(programs: readonly Program[], constraints: Constraints): ReadonlyMap<Program, number> {
  const { availablePx, isNarrow, requested, folded } = constraints
  const programsByKind = [...group(programs, ({ kind }) => kind).values()]
  let allotted = new Map<Program, number>()

  function giveIfRoom(program: Program, count: number, minColumnPx: number): void {
    if (count <= (allotted.get(program) ?? 0)) return
    const proposal = new Map(allotted).set(program, count)
    const sharedColumns = programsByKind.filter((members) => members.some((member) => !proposal.has(member))).length
    const maxColumns = Math.max(programsByKind.length, availablePx / minColumnPx) // One for each kind always fits.
    if (sum(proposal.values()) + sharedColumns <= maxColumns) allotted = proposal
  }

  for (const program of requested) {
    giveIfRoom(program, 1, MIN_COLUMN_PX.onRequest)
    giveIfRoom(program, program.lanes.length, MIN_COLUMN_PX.onRequest)
  }
  // A process needs a column of its own to show where it starts and exits.
  const hasProcess = ({ lanes }: Program): number => Number(lanes.some(({ id }) => id === 'task' || id === 'process'))
  const busiest = programs
    .toSorted((a, b) => hasProcess(b) - hasProcess(a) || b.rowCount - a.rowCount)
    .slice(0, MAX_CANDIDATES)
  // Only one agent takes part in the first round, so that many agents do not crowd out the other programs' lanes.
  const busiestAgent = busiest.find(({ kind }) => kind === 'agent')
  const firstRound = busiest.filter((program) => program.kind !== 'agent' || program === busiestAgent)
  const minColumnPx = isNarrow ? MIN_COLUMN_PX.narrowDiagram : MIN_COLUMN_PX.wideDiagram
  for (const candidates of [firstRound, busiest]) {
    for (const program of candidates) giveIfRoom(program, 1, minColumnPx)
    for (const program of candidates) if (!folded[program.id]) giveIfRoom(program, program.lanes.length, minColumnPx)
  }
  return allotted
}
