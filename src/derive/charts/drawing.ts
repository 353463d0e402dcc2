/** Reduces a machine to what its chart draws: boxes, frames around them, and one arrow for each pair. */
import type { Chart } from '#model/chart.ts'
import { type Grid, type Plan, PLANS } from './plans.ts'
import { isWithin, leafOf, type Move, movesFrom, type Step } from './transitions.ts'

/** First and last of the rows or columns that a box takes. */
export type Span = readonly [first: number, last: number]

export interface Box {
  /** Its name in the plan. */
  readonly id: string
  /** A `fold` opens; a `frame` stands for a frame of the whole chart while a fold is open. */
  readonly kind: 'state' | 'fold' | 'frame'
  /** Dotted paths of the states that it stands for. */
  readonly states: readonly string[]
  /** What is said in words, in place of many arrows. */
  readonly note: 'restores' | 'fromAny' | null
  readonly rows: Span
  readonly columns: Span
}

export interface Frame {
  /** `frame:NAME`, because a state may have the same name. */
  readonly id: string
  readonly name: string
  readonly boxes: readonly Box[]
  readonly isAnyOrder: boolean
}

export interface Arrow {
  /** Ids of boxes or frames. */
  readonly from: string
  readonly to: string
  readonly moves: readonly Move[]
  /** The plan's name for its events, or null. */
  readonly name: string | null
}

export interface Drawing {
  readonly boxes: readonly Box[]
  readonly frames: readonly Frame[]
  readonly arrows: readonly Arrow[]
}

const COLUMNS = 4
/** Moves from one box to at least so many boxes of a frame are drawn once, to the frame. */
const MIN_MERGED = { wholeChart: 2, openFold: 3 }

const namesIn = (text: string | undefined): readonly string[] => text?.split(' ') ?? []
const isNamed = (path: string, name: string): boolean => path === name || path.endsWith(`.${name}`)

/** The innermost states that a name stands for: the one that has it, or else those within the state that has it. */
function statesNamed(chart: Chart, name: string): readonly string[] {
  const leaves = Object.keys(chart.next)
  const outer = chart.picture.states.find(({ path }) => path === name)
  return leaves.filter((path) => (outer ? isWithin(path, name) : isNamed(path, name)))
}

function foldStates(chart: Chart, plan: Plan, fold: string): readonly string[] {
  return namesIn(plan.folds?.[fold]?.states).flatMap((name) => statesNamed(chart, name))
}

/** What a cell stands for. `open`: the states of the opened fold, which are boxes of their own. */
function contentOf(chart: Chart, plan: Plan, id: string, open: readonly string[]): Pick<Box, 'kind' | 'states'> {
  const member = open.find((path) => isNamed(path, id))
  if (member) return { kind: 'state', states: [member] }
  if (plan.folds?.[id]) return { kind: 'fold', states: foldStates(chart, plan, id) }
  if (open.length > 0 && plan.frames?.[id]) {
    const states = namesIn(plan.frames[id]).flatMap((name) => contentOf(chart, plan, name, []).states)
    return { kind: 'frame', states }
  }
  const folded = Object.keys(plan.folds ?? {}).flatMap((fold) => foldStates(chart, plan, fold))
  return {
    kind: 'state',
    states: Object.keys(chart.next).filter((path) => isNamed(path, id) && !folded.includes(path)),
  }
}

function boxesOf(chart: Chart, plan: Plan, grid: Grid, open: readonly string[]): readonly Box[] {
  const boxes = new Map<string, Box>()
  grid.forEach((cells, row) =>
    namesIn(cells).forEach((id, column) => {
      if (id === '.') return
      const first = boxes.get(id)
      boxes.set(id, {
        id,
        ...contentOf(chart, plan, id, open),
        note: id === plan.restores ? 'restores' : id === plan.fromAny ? 'fromAny' : null,
        rows: [first?.rows[0] ?? row, row],
        columns: [first?.columns[0] ?? column, column],
      })
    }),
  )
  return [...boxes.values()]
}

/** The plan of a machine. States that it does not place are added below, so that none is ever missing. */
function planOf(chart: Chart): Plan {
  const plan = PLANS[chart.kind] ?? { grid: [] }
  const placed = boxesOf(chart, plan, plan.grid, []).flatMap(({ states }) => states)
  const rest = Object.keys(chart.next).filter((path) => !placed.includes(path))
  const rows = Array.from({ length: Math.ceil(rest.length / COLUMNS) }, (_, row) =>
    rest.slice(row * COLUMNS, (row + 1) * COLUMNS).join(' '),
  )
  return { ...plan, grid: [...plan.grid, ...rows] }
}

export function boxOf({ boxes }: Pick<Drawing, 'boxes'>, state: string): Box | undefined {
  return boxes.find(({ states }) => states.includes(state))
}

/** A move between two boxes. */
interface Link {
  readonly from: Box
  readonly to: Box
  readonly move: Move
}

function isUsual(plan: Plan, { from, to }: Link): boolean {
  return ` ${plan.usual} `.includes(` ${from.id} ${to.id} `)
}

/** Whether a title or a note says it, so that it needs no arrow. */
function isSaidInWords(frames: readonly Frame[], { from, to, move }: Link): boolean {
  if (from.note === 'restores' || (to.note === 'fromAny' && move.transition.from === '')) return true
  return frames.some(({ isAnyOrder, boxes }) => isAnyOrder && boxes.includes(from) && boxes.includes(to))
}

/** The ends of a link's arrow: a frame instead of a box if the frame's other boxes have the same link. */
function endsOf(link: Link, links: readonly Link[], frames: readonly Frame[], minMerged: number): [string, string] {
  const frameOf = (box: Box): Frame | undefined => frames.find(({ boxes }) => boxes.includes(box))
  const [source, target] = [frameOf(link.from), frameOf(link.to)]
  if (source === target) return [link.from.id, link.to.id]
  const has = (from: Box, to: Box): boolean => links.some((other) => other.from === from && other.to === to)
  const isEntered = target && target.boxes.filter((box) => has(link.from, box)).length >= minMerged
  const targets = isEntered ? target.boxes : [link.to]
  const isLeft = source?.boxes.every((box) => targets.some((to) => has(box, to)))
  return [source && isLeft ? source.id : link.from.id, isEntered ? target.id : link.to.id]
}

function framesOf(plan: Plan, boxes: readonly Box[]): readonly Frame[] {
  return Object.entries(plan.frames ?? {}).map(([name, members]) => ({
    id: `frame:${name}`,
    name,
    boxes: boxes.filter(({ id }) => namesIn(members).includes(id)),
    isAnyOrder: name === plan.anyOrder,
  }))
}

/** The whole chart, or with `fold` the inside of one fold among its neighbours. */
export function drawingOf(chart: Chart, fold: string | null = null): Drawing {
  const plan = planOf(chart)
  const open = fold === null ? [] : foldStates(chart, plan, fold)
  const boxes = boxesOf(chart, plan, plan.folds?.[fold ?? '']?.grid ?? plan.grid, open)
  const inside = boxes.filter(({ states }) => states.length === 1 && open.includes(states[0] as string))
  const frames =
    fold === null ? framesOf(plan, boxes) : [{ id: `frame:${fold}`, name: fold, boxes: inside, isAnyOrder: false }]
  const links = Object.keys(chart.next)
    .flatMap((state) => movesFrom(chart, state))
    .filter((move) => fold === null || open.includes(move.from) || open.includes(move.to))
    .flatMap((move): Link[] => {
      const [from, to] = [boxOf({ boxes }, move.from), boxOf({ boxes }, move.to)]
      return from && to && from !== to ? [{ from, to, move }] : []
    })
    .filter((link) => fold !== null || isUsual(plan, link) || !isSaidInWords(frames, link))
  const arrows = new Map<string, Arrow>()
  for (const link of links) {
    const minMerged = fold === null ? MIN_MERGED.wholeChart : MIN_MERGED.openFold
    const [from, to] = isUsual(plan, link) ? [link.from.id, link.to.id] : endsOf(link, links, frames, minMerged)
    const key = `${from}>${to}`
    const name = plan.names?.[key.replaceAll('frame:', '')] ?? null
    arrows.set(key, { from, to, name, moves: [...(arrows.get(key)?.moves ?? []), link.move] })
  }
  return { boxes, frames, arrows: [...arrows.values()] }
}

/**
 * The arrow of a step, from the box that it left to the box that it entered. If the chart has the step only in words
 * or as an arrow of a frame, this is a new arrow without moves. Null for a step within one box, or outside an opened
 * fold.
 */
export function arrowOf(chart: Chart, drawing: Drawing, step: Step): Arrow | null {
  // A machine may leave its first state before it is recorded.
  const before = step.before === '' ? leafOf(chart, '') : step.before
  const [from, to] = [boxOf(drawing, before), boxOf(drawing, step.state)]
  if (!from || !to || from === to) return null
  const drawn = drawing.arrows.find((arrow) => arrow.from === from.id && arrow.to === to.id)
  return drawn ?? { from: from.id, to: to.id, moves: [], name: null }
}
