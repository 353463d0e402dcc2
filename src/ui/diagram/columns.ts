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
  /** The first lane of each program. */
  readonly programs: readonly Lane[]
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
  /** Lanes that need a column of their own, such as the subjects of a lesson. */
  readonly kept: readonly string[]
}

interface Program {
  readonly id: string
  readonly role: LaneGroup
  readonly lanes: readonly Lane[]
  readonly rows: number
}

/** Below this width there is no gutter, and columns stand closer. */
export const NARROW_PX = 560
const GUTTER_PX = 62
/** Least distance between columns: normally, in a narrow diagram, and for a program that the user unfolds. */
const STEP_PX = { wide: 74, narrow: 66, requested: 52 }
/** Maximum number of programs that are considered for a column of their own; a cluster may have thousands. */
const MAX_CANDIDATES = 32

function programsOf(lanes: readonly Lane[]): readonly Program[] {
  return [...group(lanes, ({ program }) => program)].map(([id, parts]) => ({
    id,
    role: (parts[0] as Lane).role,
    lanes: parts,
    rows: sum(parts, ({ rows }) => rows),
  }))
}

/** The number of columns of each program that does not share one. */
function allotColumns(programs: readonly Program[], maxPx: number, { width, folded, kept }: Fit): Map<Program, number> {
  const byRole = group(programs, ({ role }) => role)
  const allotted = new Map<Program, number>()
  const columnCount = (): number =>
    sum(allotted.values()) + sum(byRole.values(), (members) => Number(members.some((member) => !allotted.has(member))))
  // Raises a program's columns to `count`, and undoes that if columns would then be closer than `step` px.
  const tryAllot = (program: Program, count: number, step: number): void => {
    const before = allotted.get(program)
    if (count <= (before ?? 0)) return
    allotted.set(program, count)
    if (columnCount() <= Math.max(byRole.size, maxPx / step)) return
    if (before === undefined) allotted.delete(program)
    else allotted.set(program, before)
  }
  const step = width < NARROW_PX ? STEP_PX.narrow : STEP_PX.wide
  const separate = (program: Program): void => tryAllot(program, 1, step)
  const unfold = (program: Program): void => tryAllot(program, folded[program.id] ? 1 : program.lanes.length, step)
  const unfolded = Object.keys(folded).filter((id) => folded[id] === false)
  const requested = [
    ...programs.filter(({ lanes }) =>
      lanes.some(({ id, component }) => kept.includes(id) || kept.includes(component ?? id)),
    ),
    ...unfolded.toReversed().flatMap((id) => programs.filter((program) => program.id === id)),
  ]
  for (const program of requested)
    for (const count of [1, program.lanes.length]) tryAllot(program, count, STEP_PX.requested)
  // After the requested programs, serve all non-agents and the busiest agent, then the other agents.
  const busiest = programs.toSorted((a, b) => b.rows - a.rows).slice(0, MAX_CANDIDATES)
  const hasPriority = (program: Program): boolean =>
    program.role !== 'agent' || busiest.find(({ role }) => role === program.role) === program
  for (const candidates of [busiest.filter(hasPriority), busiest]) {
    candidates.forEach(separate)
    candidates.forEach(unfold)
  }
  return allotted
}

export function fitColumns(lanes: readonly Lane[], fit: Fit): Columns {
  const { width } = fit
  const gutter = fit.hasGutter && width >= NARROW_PX ? GUTTER_PX : 0
  const programs = programsOf(lanes)
  const allotted = allotColumns(programs, width - gutter, fit)
  const groups = [...group(programs, (program) => (allotted.has(program) ? program : program.role)).values()]
  const count = sum(groups, ([first]) => allotted.get(first as Program) ?? 1)
  const step = (width - gutter) / Math.max(1, count)
  let columnsPlaced = 0
  const columnOf = (members: readonly Lane[]): Column => ({
    lanes: members,
    x: Math.round(gutter + step * ((columnsPlaced += 1) - 0.5)),
  })
  const heads = groups.map((members) => {
    const parts = members.flatMap((program) => program.lanes)
    const isUnfolded = (allotted.get(members[0] as Program) ?? 1) > 1
    return {
      programs: members.map((program) => program.lanes[0] as Lane),
      columns: isUnfolded ? parts.map((lane) => columnOf([lane])) : [columnOf(parts)],
    }
  })
  const placementByLane = new Map(
    heads.flatMap((head) =>
      head.columns.flatMap((column) => column.lanes.map((lane) => [lane.id, { head, lane, x: column.x }] as const)),
    ),
  )
  const sharedName = (id: string): string | undefined => {
    const found = placementByLane.get(id)
    return found && found.head.programs.length > 1 ? found.lane.programName : undefined
  }
  const all = heads.flatMap(({ columns }) => columns)
  return { heads, all, x: (id) => placementByLane.get(id)?.x, sharedName, columnWidth: step, gutter, width }
}
