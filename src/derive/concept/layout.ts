/**
 * Lays out the concept figure, an animated architecture diagram. It has three horizontal bands (the layers), with
 * client, schedulers and master on the left, and tasks, executors and agents on the right. Wires connect the boxes, and
 * messages move along them. Positions are in px from the top left corner.
 */
import { clamp } from '#base/clamp.ts'
import { pairs, sum } from 'd3'
import type { Point } from '../charts/geometry.ts'
import { LAYERS, type Box, type ConceptComponents, type Layer } from './components.ts'

export interface Rect extends Point {
  readonly width: number
  readonly height: number
}

/** A line of the figure. `logical`: connects the two sides of one layer, but no message takes this path. */
export interface Wire {
  /** Ids of the boxes at its ends. */
  readonly a: string
  readonly b: string
  readonly points: readonly Point[]
  readonly dashed: boolean
  readonly logical: boolean
  /** Key of the interface's name; set only on the first line of its kind. */
  readonly label: WireLabel | null
}

export type WireLabel = 'rest' | 'schedulerApi' | 'bash' | 'executorApi' | 'internalApi'

export interface ConceptLayout {
  readonly narrow: boolean
  readonly width: number
  readonly height: number
  readonly bands: readonly { readonly layer: Layer; readonly y: number; readonly height: number }[]
  readonly rects: ReadonlyMap<string, Rect>
  readonly wires: readonly Wire[]
  /** Width reserved for the names of the layers on the left. */
  readonly nameWidth: number
}

const NARROW_BELOW = 560
/** Offset in px of a message to the right of its path, so that opposite messages do not overlap. */
export const MESSAGE_OFFSET_PX = 8

/** Sizes in px on a wide screen. The side gap separates the left half of the figure from the right half. */
const WIDE = {
  layerNameWidth: 96,
  margin: 20,
  minColumn: 92,
  maxColumn: 236,
  boxGap: 18,
  minSideGap: 104,
  maxSideGap: 260,
  /** Height of the texts below the boxes of the lowest layer. */
  footerHeight: 20,
}
type Sizes = typeof WIDE
const NARROW: Sizes = {
  layerNameWidth: 0,
  margin: 10,
  minColumn: 78,
  maxColumn: 150,
  boxGap: 8,
  minSideGap: 46,
  maxSideGap: 80,
  footerHeight: 8,
}
const MIN_ROW_PX = 98
const SIDE_GAP_SHARE = 0.22
const BOX_HEIGHT = { min: 62, max: 96, shareOfRow: 0.46 }
/** A narrow figure has each layer's name above the boxes, which move down by this much. */
const NARROW_BOX_SHIFT = 6
const DETOUR = { shareOfSideGap: 0.36, shareOfRowGap: 0.28, maxDepth: 26 }
const LOOP = { inset: 18, width: 34, height: 18 }

/** Number of columns of both sides together that fit with readable boxes. */
export function columnsThatFit(width: number): number {
  const sizes = width < NARROW_BELOW ? NARROW : WIDE
  const available = width - sizes.layerNameWidth - 2 * sizes.margin - sizes.minSideGap
  return Math.max(2, Math.floor(available / sizes.minColumn))
}

/** In px: the width of a column, the side gap, the left edge of the first column and the height of a band. */
interface Grid {
  readonly sizes: Sizes
  readonly column: number
  readonly gap: number
  readonly left: number
  readonly row: number
}

export function conceptLayout(components: ConceptComponents, widthPx: number, heightPx: number): ConceptLayout {
  const narrow = widthPx < NARROW_BELOW
  const sizes = narrow ? NARROW : WIDE
  const columns = components.controlColumns + components.executionColumns
  const fixed = sizes.layerNameWidth + 2 * sizes.margin
  const freeWidth = widthPx - fixed
  const preferred = Math.min(sizes.maxSideGap, freeWidth * SIDE_GAP_SHARE, freeWidth - columns * sizes.minColumn)
  const gap = Math.max(sizes.minSideGap, preferred)
  const column = clamp((freeWidth - gap) / columns, sizes.minColumn, sizes.maxColumn)
  const used = fixed + columns * column + gap
  const width = Math.max(widthPx, used)
  // The figure is centred in the room beside the names.
  const left = sizes.layerNameWidth + sizes.margin + Math.max(0, (width - used) / 2)
  const row = Math.max(MIN_ROW_PX, (heightPx - sizes.footerHeight) / LAYERS.length)
  const grid = { sizes, column, gap, left, row }
  const rects = new Map(components.boxes.map((box) => [box.id, rectOf(box, components, grid)]))
  const height = Math.max(heightPx, row * LAYERS.length + sizes.footerHeight)
  const bands = LAYERS.map((layer, i) => ({
    layer,
    y: i * row,
    height: i === LAYERS.length - 1 ? height - i * row : row,
  }))
  const wires = wiresOf(components, rects, grid)
  return { narrow, width, height, bands, rects, wires, nameWidth: sizes.layerNameWidth }
}

function rectOf(box: Box, components: ConceptComponents, { sizes, column, gap, left, row }: Grid): Rect {
  const height = clamp(row * BOX_HEIGHT.shareOfRow, BOX_HEIGHT.min, BOX_HEIGHT.max)
  const y = LAYERS.indexOf(box.layer) * row + (row - height) / 2 + (sizes === NARROW ? NARROW_BOX_SHIFT : 0)
  const sideLeft = box.side === 'control' ? left : left + components.controlColumns * column + gap
  const spansSide = box.column < 0
  const x = spansSide ? sideLeft : sideLeft + box.column * column
  const width = (spansSide ? components.controlColumns * column : column) - sizes.boxGap
  return { x: x + sizes.boxGap / 2, y, width, height }
}

/** Vertical line between two boxes of one column, from edge to edge. */
function verticalLine(upper: Rect, lower: Rect): readonly Point[] {
  const x = centre(upper.width > lower.width ? lower : upper).x
  return [
    { x, y: upper.y + upper.height },
    { x, y: lower.y },
  ]
}

function horizontalLine(left: Rect, right: Rect): readonly Point[] {
  return [
    { x: left.x + left.width, y: left.y + left.height / 2 },
    { x: right.x, y: right.y + right.height / 2 },
  ]
}

/** Line to one of several agents: down beside the master, along below the row, and up. */
function lineBelowRow(master: Rect, agent: Rect, grid: Grid): readonly Point[] {
  const y = master.y + master.height / 2
  const x = master.x + master.width + grid.gap * DETOUR.shareOfSideGap
  const below = master.y + master.height + Math.min(DETOUR.maxDepth, (grid.row - master.height) * DETOUR.shareOfRowGap)
  const up = centre(agent).x
  return [
    { x: master.x + master.width, y },
    { x, y },
    { x, y: below },
    { x: up, y: below },
    { x: up, y: agent.y + agent.height },
  ]
}

function wiresOf(components: ConceptComponents, rects: ReadonlyMap<string, Rect>, grid: Grid): Wire[] {
  const at = (id: string): Rect => rects.get(id) as Rect
  const wires: Wire[] = []
  const add = (a: string, b: string, points: readonly Point[], label: WireLabel | null): void => {
    const logical = label === null
    const shown = wires.some((wire) => wire.label === label) ? null : label
    wires.push({ a, b, points, dashed: logical || label === 'internalApi', logical, label: shown })
  }
  const boxesIn = (layer: Layer, side: Box['side']) =>
    components.boxes.filter((it) => it.layer === layer && it.side === side)
  const agents = boxesIn('core', 'execution')
  for (const box of boxesIn('service', 'control')) {
    add('client', box.id, verticalLine(at('client'), at(box.id)), 'rest')
    add(box.id, 'master', verticalLine(at(box.id), at('master')), 'schedulerApi')
  }
  for (const agent of agents) {
    const name = agent.agent ?? '*'
    const [task, executor] = [`task@${name}`, `executor@${name}`]
    add(task, executor, verticalLine(at(task), at(executor)), 'bash')
    add(executor, agent.id, verticalLine(at(executor), at(agent.id)), 'executorApi')
    const points =
      agents.length === 1 ? horizontalLine(at('master'), at(agent.id)) : lineBelowRow(at('master'), at(agent.id), grid)
    add('master', agent.id, points, 'internalApi')
  }
  // Logical lines between the sides of the upper layers; the actual messages go down, across and up again.
  // Source: docs/reference/launch-steps.md#layers.
  for (const layer of ['application', 'service'] as const) {
    const left = boxesIn(layer, 'control').at(-1)
    const [right] = boxesIn(layer, 'execution')
    if (left && right) add(left.id, right.id, horizontalLine(at(left.id), at(right.id)), null)
  }
  return wires
}

/** Position of an interface's name: above a horizontal line, or beside a vertical one and above the bands' border. */
export function wireLabelPosition({ points }: Wire): Point & { readonly anchor: 'start' | 'middle' } {
  // A line with corners has its name at its first vertical part.
  const [p, q] = (points.length > 2 ? points.slice(1, 3) : points) as [Point, Point]
  const [x, y] = [(p.x + q.x) / 2, (p.y + q.y) / 2]
  return p.y === q.y ? { x, y: y - 26, anchor: 'middle' } : { x: x + 15, y: y - 6, anchor: 'start' }
}

const WIRE_NAME_WIDTH = 104

/** Areas that labels of messages avoid: boxes, and the names of the interfaces. */
export function obstacles({ rects, wires, bands, narrow }: ConceptLayout): readonly Rect[] {
  const names = narrow ? [] : wires.filter(({ label }) => label !== null).map(wireLabelPosition)
  const nameRects = names.map(({ x, y, anchor }) => ({
    x: anchor === 'start' ? x : x - WIRE_NAME_WIDTH / 2,
    y: y - 13,
    width: WIRE_NAME_WIDTH,
    height: 17,
  }))
  // A narrow figure has the name of each band in its corner.
  const corners = narrow ? bands.map(({ y }) => ({ x: 8, y: y + 5, width: 64, height: 16 })) : []
  return [...rects.values(), ...nameRects, ...corners]
}

/** Path of a message between boxes, on the right-hand side of a line; straight if the figure has no line. */
export function messagePath(layout: ConceptLayout, from: Box, to: Box): readonly Point[] {
  const a = layout.rects.get(from.id) as Rect
  if (from.id === to.id) return loop(a)
  const isEnd = (id: string): boolean => id === from.id || id === to.id
  const wire = layout.wires.find((one) => !one.logical && isEnd(one.a) && isEnd(one.b))
  if (wire) return offsetPath(wire.a === from.id ? wire.points : wire.points.toReversed(), MESSAGE_OFFSET_PX)
  const b = layout.rects.get(to.id) as Rect
  return offsetPath([edgeTowards(a, centre(b)), edgeTowards(b, centre(a))], MESSAGE_OFFSET_PX)
}

/** Path within one box: out at its upper edge and in again. */
function loop({ x, y, width }: Rect): readonly Point[] {
  const right = x + width - LOOP.inset
  return [
    { x: right, y },
    { x: right, y: y - LOOP.height },
    { x: right - LOOP.width, y: y - LOOP.height },
    { x: right - LOOP.width, y },
  ]
}

function centre({ x, y, width, height }: Rect): Point {
  return { x: x + width / 2, y: y + height / 2 }
}

/** Point at which the line from a box's centre to a point crosses the edge. */
function edgeTowards(rect: Rect, to: Point): Point {
  const from = centre(rect)
  const dx = to.x - from.x
  const dy = to.y - from.y
  const fractionToEdge = (size: number, delta: number): number => size / 2 / Math.max(1e-9, Math.abs(delta))
  const part = Math.min(1, fractionToEdge(rect.width, dx), fractionToEdge(rect.height, dy))
  return { x: from.x + dx * part, y: from.y + dy * part }
}

/** A path shifted to the right of its direction; corners stay right angles. */
export function offsetPath(points: readonly Point[], by: number): readonly Point[] {
  const normals = pairs(points, normalOf)
  return points.map(({ x, y }, i) => {
    const before = normals[Math.max(0, i - 1)] as Point
    const after = normals[i] ?? before
    const isCorner = before.x !== after.x || before.y !== after.y
    const shift = isCorner ? { x: before.x + after.x, y: before.y + after.y } : after
    return { x: x + shift.x * by, y: y + shift.y * by }
  })
}

function normalOf(p: Point, q: Point): Point {
  const length = Math.hypot(q.x - p.x, q.y - p.y) || 1
  return { x: (p.y - q.y) / length, y: (q.x - p.x) / length }
}

export interface PathPoint extends Point {
  /** Direction as a unit vector. */
  readonly ux: number
  readonly uy: number
  /** Corners of the part that is already travelled. */
  readonly travelled: readonly Point[]
}

/** Position at a fraction, 0..1, of a path's length. */
export function pointAlongPath(points: readonly Point[], fraction: number): PathPoint {
  const lengths = pairs(points, (p, q) => Math.hypot(q.x - p.x, q.y - p.y))
  let remaining = clamp(fraction, 0, 1) * sum(lengths)
  let i = 0
  while (i < lengths.length - 1 && remaining > (lengths[i] as number)) {
    remaining -= lengths[i] as number
    i += 1
  }
  const [p, q] = [points[i] as Point, points[i + 1] as Point]
  const length = lengths[i] || 1
  const [ux, uy] = [(q.x - p.x) / length, (q.y - p.y) / length]
  const at = { x: p.x + ux * remaining, y: p.y + uy * remaining }
  return { ...at, ux, uy, travelled: [...points.slice(0, i + 1), at] }
}
