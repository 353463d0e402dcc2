/**
 * Lays out the concept figure, an animated architecture diagram. Each layer is drawn as a horizontal band:
 *
 *     layer          control side    execution side
 *     application    client          tasks
 *     service        schedulers      executors
 *     core           master          agents
 *
 * Wires connect the boxes, and messages move along them. Positions are in px from the top left corner.
 */
import { clamp } from '#base/clamp.ts'
import type { Point } from '../charts/geometry.ts'
import { LAYERS, type Box, type ConceptComponents, type Layer } from './components.ts'

export interface Rect extends Point {
  readonly width: number
  readonly height: number
}

/** A connection of two boxes. `logical`: connects the two sides of one layer, but no message takes this path. */
export interface Wire {
  /** Ids of the boxes at its ends. */
  readonly a: string
  readonly b: string
  readonly points: readonly Point[]
  readonly dashed: boolean
  readonly logical: boolean
  /** Text key of the API that the wire stands for; set only on the first wire of its kind. */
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

const MIN_WIDE_WIDTH = 560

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
const MIN_BAND_HEIGHT = 98
const SIDE_GAP_SHARE = 0.22
const BOX_HEIGHT = { min: 62, max: 96, shareOfBand: 0.46 }
/** A narrow figure has each layer's name above the boxes, which move down by this much. */
const NARROW_BOX_SHIFT = 6
/** Where `detourToAgent` turns: how far right of the master, and how far below the boxes (at most `maxDepth` px). */
const DETOUR = { shareOfSideGap: 0.36, shareOfBandGap: 0.28, maxDepth: 26 }

/** Number of columns of both sides together that fit with readable boxes. */
export function columnsThatFit(width: number): number {
  const sizes = width < MIN_WIDE_WIDTH ? NARROW : WIDE
  const available = width - sizes.layerNameWidth - 2 * sizes.margin - sizes.minSideGap
  return Math.max(2, Math.floor(available / sizes.minColumn))
}

interface Grid {
  readonly sizes: Sizes
  readonly columnWidth: number
  readonly sideGap: number
  readonly left: number
  readonly bandHeight: number
}

export function conceptLayout(components: ConceptComponents, widthPx: number, heightPx: number): ConceptLayout {
  const narrow = widthPx < MIN_WIDE_WIDTH
  const sizes = narrow ? NARROW : WIDE
  const columns = components.controlColumns + components.executionColumns
  const fixedWidth = sizes.layerNameWidth + 2 * sizes.margin
  const freeWidth = widthPx - fixedWidth
  const preferredSideGap = Math.min(sizes.maxSideGap, freeWidth * SIDE_GAP_SHARE, freeWidth - columns * sizes.minColumn)
  const sideGap = Math.max(sizes.minSideGap, preferredSideGap)
  const columnWidth = clamp((freeWidth - sideGap) / columns, sizes.minColumn, sizes.maxColumn)
  const usedWidth = fixedWidth + columns * columnWidth + sideGap
  const width = Math.max(widthPx, usedWidth)
  // The figure is centred in the room beside the names.
  const left = sizes.layerNameWidth + sizes.margin + (width - usedWidth) / 2
  const bandHeight = Math.max(MIN_BAND_HEIGHT, (heightPx - sizes.footerHeight) / LAYERS.length)
  const grid = { sizes, columnWidth, sideGap, left, bandHeight }
  const rects = new Map(components.boxes.map((box) => [box.id, rectOf(box, components, grid)]))
  const height = Math.max(heightPx, bandHeight * LAYERS.length + sizes.footerHeight)
  const bands = LAYERS.map((layer, i) => ({
    layer,
    y: i * bandHeight,
    height: i === LAYERS.length - 1 ? height - i * bandHeight : bandHeight,
  }))
  const wires = wiresOf(components, rects, grid)
  return { narrow, width, height, bands, rects, wires, nameWidth: sizes.layerNameWidth }
}

function rectOf(box: Box, components: ConceptComponents, grid: Grid): Rect {
  const { sizes, columnWidth, sideGap, left, bandHeight } = grid
  const height = clamp(bandHeight * BOX_HEIGHT.shareOfBand, BOX_HEIGHT.min, BOX_HEIGHT.max)
  const y =
    LAYERS.indexOf(box.layer) * bandHeight + (bandHeight - height) / 2 + (sizes === NARROW ? NARROW_BOX_SHIFT : 0)
  const sideLeft = box.side === 'control' ? left : left + components.controlColumns * columnWidth + sideGap
  const spansSide = box.column < 0 // Such a box has no column of its own, and is as wide as the control side.
  const x = spansSide ? sideLeft : sideLeft + box.column * columnWidth
  const width = (spansSide ? components.controlColumns * columnWidth : columnWidth) - sizes.boxGap
  return { x: x + sizes.boxGap / 2, y, width, height }
}

export const centre = ({ x, y, width, height }: Rect): Point => ({ x: x + width / 2, y: y + height / 2 })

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

/** Line to one of several agents: down beside the master, along below the boxes, and up. */
function detourToAgent(master: Rect, agent: Rect, grid: Grid): readonly Point[] {
  const y = master.y + master.height / 2
  const x = master.x + master.width + grid.sideGap * DETOUR.shareOfSideGap
  const belowY =
    master.y + master.height + Math.min(DETOUR.maxDepth, (grid.bandHeight - master.height) * DETOUR.shareOfBandGap)
  const agentX = centre(agent).x
  return [
    { x: master.x + master.width, y },
    { x, y },
    { x, y: belowY },
    { x: agentX, y: belowY },
    { x: agentX, y: agent.y + agent.height },
  ]
}

function wiresOf(components: ConceptComponents, rects: ReadonlyMap<string, Rect>, grid: Grid): Wire[] {
  const rect = (id: string): Rect => rects.get(id) as Rect
  const wires: Wire[] = []
  const add = (a: string, b: string, points: readonly Point[], kind: WireLabel | 'logical'): void => {
    const logical = kind === 'logical'
    const label = logical || wires.some((wire) => wire.label === kind) ? null : kind
    wires.push({ a, b, points, dashed: logical || kind === 'internalApi', logical, label })
  }
  const boxesIn = (layer: Layer, side: Box['side']) =>
    components.boxes.filter((box) => box.layer === layer && box.side === side)
  const agents = boxesIn('core', 'execution')
  for (const box of boxesIn('service', 'control')) {
    add('client', box.id, verticalLine(rect('client'), rect(box.id)), 'rest')
    add(box.id, 'master', verticalLine(rect(box.id), rect('master')), 'schedulerApi')
  }
  for (const agent of agents) {
    const name = agent.agent ?? '*' // `*` is the one box for all agents that have no column of their own.
    const [task, executor] = [`task@${name}`, `executor@${name}`]
    add(task, executor, verticalLine(rect(task), rect(executor)), 'bash')
    add(executor, agent.id, verticalLine(rect(executor), rect(agent.id)), 'executorApi')
    const lineToAgent = agents.length === 1 ? horizontalLine : detourToAgent
    add('master', agent.id, lineToAgent(rect('master'), rect(agent.id), grid), 'internalApi')
  }
  // Logical wires between the sides of the upper layers; the actual messages go down, across and up again.
  // Source: docs/reference/launch-steps.md#layers.
  for (const layer of ['application', 'service'] as const) {
    const left = boxesIn(layer, 'control').at(-1)
    const [right] = boxesIn(layer, 'execution')
    if (left && right) add(left.id, right.id, horizontalLine(rect(left.id), rect(right.id)), 'logical')
  }
  return wires
}

const LABEL_OFFSET = { aboveWire: 26, besideWire: 15, aboveBorder: 6 }

/** Position of a wire's label: above a horizontal line, or beside a vertical one and above the bands' border. */
export function wireLabelPosition({ points }: Wire): Point & { readonly anchor: 'start' | 'middle' } {
  // A line with corners has its label at its first vertical part.
  const [p, q] = (points.length > 2 ? points.slice(1, 3) : points) as [Point, Point]
  const [x, y] = [(p.x + q.x) / 2, (p.y + q.y) / 2]
  if (p.y === q.y) return { x, y: y - LABEL_OFFSET.aboveWire, anchor: 'middle' }
  return { x: x + LABEL_OFFSET.besideWire, y: y - LABEL_OFFSET.aboveBorder, anchor: 'start' }
}

const WIRE_LABEL = { width: 104, height: 17, aboveBaseline: 13 }

/** Areas that labels of messages avoid: boxes, and the labels of the wires. */
export function obstacles({ rects, wires, bands, narrow }: ConceptLayout): readonly Rect[] {
  const labelPositions = narrow ? [] : wires.filter(({ label }) => label !== null).map(wireLabelPosition)
  const wireLabelRects = labelPositions.map(({ x, y, anchor }) => ({
    x: anchor === 'start' ? x : x - WIRE_LABEL.width / 2,
    y: y - WIRE_LABEL.aboveBaseline,
    width: WIRE_LABEL.width,
    height: WIRE_LABEL.height,
  }))
  // A narrow figure has the name of each band in its corner.
  const layerNameRects = narrow ? bands.map(({ y }) => ({ x: 8, y: y + 5, width: 64, height: 16 })) : []
  return [...rects.values(), ...wireLabelRects, ...layerNameRects]
}
