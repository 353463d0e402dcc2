/**
 * Fits the sequence diagram's lanes, one per component of a program, into the width. A column is one lifeline on the
 * screen: a lane, all lanes of a folded program, or several programs of one role (such as "agent"; not a Mesos role).
 *
 * Every role starts as one column. The spare columns are then given away, the busiest programs first. With room for 8:
 *
 *     You | Marathon           | Master  | agent-1         | 2 agents | Executor
 *         | scheduler | driver | 3 parts | agent | updates |          | 3 parts
 */
import type { Lane, LaneGroup } from '#derive/diagram/types.ts'
import { group, sum } from 'd3'

export interface Column {
  readonly lanes: readonly Lane[]
  readonly x: number
}

/** The columns under one name: those of a program, or the one that several programs share. */
export interface Head {
  /** `shared` by programs; a program's lanes `folded` into one column, or `unfolded`; a program's `single` lane. */
  readonly kind: 'shared' | 'folded' | 'unfolded' | 'single'
  /** The first lane under the head, which gives it its colour and status. */
  readonly lane: Lane
  readonly programs: readonly Program[]
  readonly columns: readonly Column[]
}

export interface Columns {
  readonly heads: readonly Head[]
  readonly all: readonly Column[]
  /** Undefined for a lane that is not shown. */
  readonly x: (lane: string) => number | undefined
  /** The name of a lane's program if it shares its column with other programs. */
  readonly sharedName: (lane: string) => string | undefined
  /** Distance between two columns, px. */
  readonly columnWidth: number
  /** Width of the time gutter at the left, px. */
  readonly gutter: number
  readonly width: number
}

export interface Fit {
  readonly width: number
  readonly hasGutter: boolean
  /** By program: true folds it, false unfolds it. A later entry outranks an earlier one. */
  readonly folded: Readonly<Record<string, boolean>>
  /** Ids of the lanes, or of their components, that need a column of their own because a lesson points at them. */
  readonly highlighted: readonly string[]
}

interface Program {
  readonly id: string
  readonly name: string
  readonly role: LaneGroup
  readonly lanes: readonly Lane[]
  /** How busy it is: the sum of the diagram rows of its lanes. */
  readonly rowCount: number
}

/** A program's wish for `count` columns. It is granted if all columns stay at least `minSpacingPx` apart. */
interface Claim {
  readonly program: Program
  readonly count: number
  readonly minSpacingPx: number
}

/** Below this width there is no gutter, and columns stand closer. */
export const NARROW_PX = 560
const GUTTER_PX = 62
/** Least distance between columns: normally, in a narrow diagram, and for a program that the user unfolds. */
const SPACING_PX = { wide: 74, narrow: 66, requested: 52 }
/** Maximum number of programs that are considered for a column of their own; a cluster may have thousands. */
const MAX_CANDIDATES = 32

export function fitColumns(lanes: readonly Lane[], fit: Fit): Columns {
  const { width } = fit
  const gutter = fit.hasGutter && width >= NARROW_PX ? GUTTER_PX : 0
  const programs = programsOf(lanes)
  const allotted = allotColumns(programs, width - gutter, fit)
  const programsByHead = [...group(programs, (program) => (allotted.has(program) ? program : program.role)).values()]
  const columnCountOf = ([first]: readonly Program[]): number => (first && allotted.get(first)) ?? 1
  const columnWidth = (width - gutter) / Math.max(1, sum(programsByHead, columnCountOf))
  const centreOf = (index: number): number => Math.round(gutter + columnWidth * (index + 0.5))
  const heads: Head[] = []
  const all: Column[] = []
  for (const members of programsByHead) {
    const headLanes = members.flatMap((program) => program.lanes)
    const kind = headKind(members.length, headLanes.length, columnCountOf(members))
    const lanesByColumn = kind === 'unfolded' ? headLanes.map((lane) => [lane]) : [headLanes]
    const columns = lanesByColumn.map((columnLanes, i) => ({ lanes: columnLanes, x: centreOf(all.length + i) }))
    heads.push({ kind, lane: headLanes[0] as Lane, programs: members, columns })
    all.push(...columns)
  }
  const xByLane = new Map(all.flatMap((column) => column.lanes.map(({ id }) => [id, column.x] as const)))
  const sharing = programsByHead.filter((members) => members.length > 1).flat()
  const sharedNames = new Map(sharing.flatMap((program) => program.lanes.map(({ id }) => [id, program.name] as const)))
  return { heads, all, x: (id) => xByLane.get(id), sharedName: (id) => sharedNames.get(id), columnWidth, gutter, width }
}

/** Grants the claims that fit. Returns each program's number of columns; the other programs share one per role. */
function allotColumns(programs: readonly Program[], availablePx: number, fit: Fit): Map<Program, number> {
  const programsByRole = [...group(programs, ({ role }) => role).values()]
  const allotted = new Map<Program, number>()
  for (const { program, count, minSpacingPx } of claimsOf(programs, fit)) {
    const added = count - (allotted.get(program) ?? 0)
    const wouldShare = (other: Program): boolean => other !== program && !allotted.has(other)
    const sharedColumns = programsByRole.filter((members) => members.some(wouldShare)).length
    const maxColumns = Math.max(programsByRole.length, availablePx / minSpacingPx)
    if (added > 0 && sum(allotted.values()) + added + sharedColumns <= maxColumns) allotted.set(program, count)
  }
  return allotted
}

/** All claims by priority: the requested programs; all non-agents and the busiest agent; the other agents. */
function claimsOf(programs: readonly Program[], fit: Fit): readonly Claim[] {
  // Each candidate first claims one column of its own. Only then does each claim a column per lane.
  const claimsFor = (candidates: readonly Program[], minSpacingPx: number): Claim[] => [
    ...candidates.map((program) => ({ program, count: 1, minSpacingPx })),
    ...candidates.map((program) => ({ program, count: program.lanes.length, minSpacingPx })),
  ]
  const requested = requestedPrograms(programs, fit).flatMap((program) => claimsFor([program], SPACING_PX.requested))
  const busiest = programs.toSorted((a, b) => b.rowCount - a.rowCount).slice(0, MAX_CANDIDATES)
  const busiestAgent = busiest.find(({ role }) => role === 'agent')
  const main = busiest.filter((program) => program.role !== 'agent' || program === busiestAgent)
  const spacingPx = fit.width < NARROW_PX ? SPACING_PX.narrow : SPACING_PX.wide
  const automatic = [...claimsFor(main, spacingPx), ...claimsFor(busiest, spacingPx)]
  return [...requested, ...automatic.filter(({ program, count }) => count === 1 || !fit.folded[program.id])]
}

function programsOf(lanes: readonly Lane[]): readonly Program[] {
  return [...group(lanes, ({ program }) => program)].map(([id, programLanes]) => ({
    id,
    name: (programLanes[0] as Lane).programName,
    role: (programLanes[0] as Lane).role,
    lanes: programLanes,
    rowCount: sum(programLanes, ({ rows }) => rows),
  }))
}

export const isAmong = (ids: readonly string[], { id, component }: Lane): boolean =>
  ids.includes(id) || (component !== null && ids.includes(component))

/** The programs that a lesson points at, then those that the user has unfolded, the latest first. */
function requestedPrograms(programs: readonly Program[], { folded, highlighted }: Fit): readonly Program[] {
  const unfoldedIds = Object.keys(folded).filter((id) => folded[id] === false)
  return [
    ...programs.filter(({ lanes }) => lanes.some((lane) => isAmong(highlighted, lane))),
    ...unfoldedIds.toReversed().flatMap((id) => programs.filter((program) => program.id === id)),
  ]
}

function headKind(programCount: number, laneCount: number, columnCount: number): Head['kind'] {
  if (programCount > 1) return 'shared'
  if (laneCount === 1) return 'single'
  return columnCount === 1 ? 'folded' : 'unfolded'
}
