/**
 * Decides which boxes, frames and arrows a state chart shows; layout.ts adds the pixels. The inputs are the state
 * machine (`Chart`) and its hand-written `Plan` from plans.ts. For example:
 *
 *     grid: ['staging running',                           ┌ launched ───────────┐
 *            'ended ended'],                              │ [staging]→[running] │
 *     frames: { launched: 'staging running' },            └──────────┬──────────┘
 *     folds: { ended: { states: 'finished failed' } }       [      ended      ]
 *
 * A frame is an outline around related boxes. A fold is one box for several rare states; when the user opens it, the
 * chart is redrawn from the fold's own grid. Each transition (`Move`) between two boxes is a `Link`, and links are
 * bundled into arrows. Here, all transitions to finished or failed become the one arrow from launched to ended.
 */
import type { Chart } from '#model/chart.ts'
import { type Grid, type Plan, PLANS } from './plans.ts'
import { isWithin, initialLeafState, type Move, movesFrom, type MachineStep } from './transitions.ts'
import { bundleIntoArrows, isCoveredByNote, isOnUsualPath, type Link } from './arrows.ts'

/** First and last of the rows or columns that a box takes. */
export type Span = { readonly first: number; readonly last: number }

export interface Box {
  /** Cell name in the hand-written layout (plans.ts). */
  readonly id: string
  /** `collapsedFrame`: while a fold is open, each neighbouring frame is drawn as one box. */
  readonly kind: 'state' | 'fold' | 'collapsedFrame'
  /** Dotted paths of the states in the box. */
  readonly states: readonly string[]
  /**
   * A text in the box that saves drawing many arrows. `fromAny` says that every state leads here, and `restores` that
   * this state leads to whichever state was saved before a restart.
   */
  readonly note: 'restores' | 'fromAny' | null
  readonly rows: Span
  readonly columns: Span
}

export interface Frame {
  /** `frame:NAME`, because a state may have the same name. */
  readonly id: string
  readonly name: string
  readonly boxes: readonly Box[]
  /** Whether its states follow each other in any order. The frame's title then says so, in place of arrows. */
  readonly isAnyOrder: boolean
}

export interface Arrow {
  /** Ids of boxes or frames. */
  readonly from: string
  readonly to: string
  readonly moves: readonly Move[]
  /** Label from `Plan.names`; null if the arrow is labelled with its events. */
  readonly name: string | null
}

export interface Drawing {
  readonly boxes: readonly Box[]
  readonly frames: readonly Frame[]
  readonly arrows: readonly Arrow[]
}

/** The path of the state that contains all others. */
const ROOT_PATH = ''
const UNPLACED_STATES_PER_ROW = 4
/** A box that leads to at least this many boxes of a frame gets a single arrow, to the frame. */
const MIN_TARGETS_FOR_FRAME_ARROW = { wholeChart: 2, openFold: 3 }

const splitNames = (text: string | undefined): readonly string[] => text?.split(' ') ?? []
/** The dotted paths of the states that a machine can be in. `chart.next` maps each of them to its transitions. */
export const allLeafStates = (chart: Chart): readonly string[] => Object.keys(chart.next)
const pathEndsWith = (path: string, name: string): boolean => path === name || path.endsWith(`.${name}`)

export function buildDrawing(chart: Chart, openFold: string | null = null): Drawing {
  const plan = completePlan(chart)
  return openFold === null ? drawWholeChart(chart, plan) : drawOpenFold(chart, plan, openFold)
}

function drawWholeChart(chart: Chart, plan: Plan): Drawing {
  const boxes = boxesInGrid(plan, plan.grid, (id) => wholeChartCell(chart, plan, id))
  const frames = framesOf(plan, boxes)
  // A note replaces the arrows that it describes, except along the sequence of states that the plan calls usual.
  const needsArrow = (link: Link): boolean => isOnUsualPath(plan, link) || !isCoveredByNote(frames, link)
  const links = linksBetween(chart, boxes).filter(needsArrow)
  return { boxes, frames, arrows: bundleIntoArrows(plan, links, frames, MIN_TARGETS_FOR_FRAME_ARROW.wholeChart) }
}

/** Draws a fold's states in a frame, among their neighbours, with only the arrows from and to those states. */
function drawOpenFold(chart: Chart, plan: Plan, fold: string): Drawing {
  const openStates = foldStates(chart, plan, fold)
  const grid = plan.folds?.[fold]?.grid ?? plan.grid
  const boxes = boxesInGrid(plan, grid, (id) => openFoldCell(chart, plan, id, openStates))
  const inFold = boxes.filter(({ states }) => states.length === 1 && openStates.includes(states[0] as string))
  const frames = [{ id: `frame:${fold}`, name: fold, boxes: inFold, isAnyOrder: false }]
  const touchesFold = ({ move }: Link): boolean => openStates.includes(move.from) || openStates.includes(move.to)
  const links = linksBetween(chart, boxes).filter(touchesFold)
  return { boxes, frames, arrows: bundleIntoArrows(plan, links, frames, MIN_TARGETS_FOR_FRAME_ARROW.openFold) }
}

/** The leaf states in a fold. The plan lists a leaf by the end of its path, or a whole subtree by its full path. */
function foldStates(chart: Chart, plan: Plan, fold: string): readonly string[] {
  const leaves = allLeafStates(chart)
  return splitNames(plan.folds?.[fold]?.states).flatMap((name) => {
    const subtree = leaves.filter((path) => isWithin(path, name))
    return subtree.length > 0 ? subtree : leaves.filter((path) => pathEndsWith(path, name))
  })
}

type CellContent = Pick<Box, 'kind' | 'states'>

/** In the whole chart, a grid cell names a fold, or else a state that is in no fold. */
function wholeChartCell(chart: Chart, plan: Plan, id: string): CellContent {
  if (plan.folds?.[id]) return { kind: 'fold', states: foldStates(chart, plan, id) }
  const folded = Object.keys(plan.folds ?? {}).flatMap((fold) => foldStates(chart, plan, fold))
  const states = allLeafStates(chart).filter((path) => pathEndsWith(path, id) && !folded.includes(path))
  return { kind: 'state', states }
}

/** In an open fold, a cell names one of `openStates`, or else a neighbour: a frame or box of the whole chart. */
function openFoldCell(chart: Chart, plan: Plan, id: string, openStates: readonly string[]): CellContent {
  const state = openStates.find((path) => pathEndsWith(path, id))
  if (state) return { kind: 'state', states: [state] }
  const frameMembers = plan.frames?.[id]
  if (!frameMembers) return wholeChartCell(chart, plan, id)
  const states = splitNames(frameMembers).flatMap((name) => wholeChartCell(chart, plan, name).states)
  return { kind: 'collapsedFrame', states }
}

function boxesInGrid(plan: Plan, grid: Grid, contentOf: (id: string) => CellContent): readonly Box[] {
  // A name that fills several neighbouring cells makes one box that spans them. `.` is an empty cell.
  const boxes = new Map<string, Box>()
  grid.forEach((cells, row) =>
    splitNames(cells).forEach((id, column) => {
      if (id === '.') return
      const boxSoFar = boxes.get(id)
      boxes.set(id, {
        id,
        ...contentOf(id),
        // `plan.restores` and `plan.fromAny` each name the box that gets that note.
        note: (['restores', 'fromAny'] as const).find((note) => plan[note] === id) ?? null,
        rows: { first: boxSoFar?.rows.first ?? row, last: row },
        columns: { first: boxSoFar?.columns.first ?? column, last: column },
      })
    }),
  )
  return [...boxes.values()]
}

/** The machine's plan, with extra rows for any states that the plan omits, so that no state is ever missing. */
function completePlan(chart: Chart): Plan {
  const plan = PLANS[chart.kind] ?? { grid: [] }
  const boxes = boxesInGrid(plan, plan.grid, (id) => wholeChartCell(chart, plan, id))
  const placed = boxes.flatMap(({ states }) => states)
  const unplaced = allLeafStates(chart).filter((path) => !placed.includes(path))
  const rows = Array.from({ length: Math.ceil(unplaced.length / UNPLACED_STATES_PER_ROW) }, (_, row) =>
    unplaced.slice(row * UNPLACED_STATES_PER_ROW, (row + 1) * UNPLACED_STATES_PER_ROW).join(' '),
  )
  return { ...plan, grid: [...plan.grid, ...rows] }
}

export function boxWithState({ boxes }: Pick<Drawing, 'boxes'>, state: string): Box | undefined {
  return boxes.find(({ states }) => states.includes(state))
}

function framesOf(plan: Plan, boxes: readonly Box[]): readonly Frame[] {
  return Object.entries(plan.frames ?? {}).map(([name, members]) => ({
    id: `frame:${name}`,
    name,
    boxes: boxes.filter(({ id }) => splitNames(members).includes(id)),
    isAnyOrder: name === plan.anyOrder,
  }))
}

function linksBetween(chart: Chart, boxes: readonly Box[]): readonly Link[] {
  const moves = allLeafStates(chart).flatMap((state) => movesFrom(chart, state))
  return moves.flatMap((move) => {
    const [from, to] = [boxWithState({ boxes }, move.from), boxWithState({ boxes }, move.to)]
    return from && to && from !== to ? [{ from, to, move }] : []
  })
}

/**
 * The arrow to highlight for a state change (`step`) in the run. The drawing may have no arrow between the two boxes,
 * because a note or a frame stands for it; we then return a new one without moves. Null if the change stays within one
 * box, or one of its states is not drawn.
 */
export function arrowForStep(chart: Chart, drawing: Drawing, step: MachineStep): Arrow | null {
  // `before` is '' in a machine's first record, by which time the machine may have left its initial state.
  const before = step.before === '' ? initialLeafState(chart, ROOT_PATH) : step.before
  const [from, to] = [boxWithState(drawing, before), boxWithState(drawing, step.state)]
  if (!from || !to || from === to) return null
  const drawn = drawing.arrows.find((arrow) => arrow.from === from.id && arrow.to === to.id)
  return drawn ?? { from: from.id, to: to.id, moves: [], name: null }
}
