/**
 * Computes the pixel layout of a state chart: boxes (states) on a hand-written grid, frames (outlines around related
 * boxes), then arrows, then labels. The layout does not depend on the run, so nothing moves while the user steps.
 */
import type { Arrow, Box, Drawing, Frame, Span } from './drawing.ts'
import {
  inflateRect,
  NAME_TEXT,
  outlineOf,
  overlaps,
  type Point,
  type Rect,
  segmentsOf,
  SMALL_TEXT,
  estimateTextWidth,
  wrapChartText,
} from './geometry.ts'
import { type RoutingSpace, type Label, labelBeside, routesBetween } from './routes.ts'

export interface Size {
  readonly width: number
  readonly height: number
}

/** The texts of a drawing in one language. */
export interface ChartTexts {
  readonly name: (box: Box) => string
  /** The names of the states of a group (a box that stands for several states). */
  readonly members: (box: Box) => string
  readonly title: (frame: Frame) => string
  readonly label: (arrow: Arrow) => string
}

export interface Line {
  readonly arrow: Arrow
  readonly points: readonly Point[]
  /** Null if there is no space for the label. */
  readonly label: Label | null
}

export interface Layout {
  /** Larger than the area only if that is too small for the names alone. */
  readonly size: Size
  /** Bounds of the boxes and frames, by id. */
  readonly rects: ReadonlyMap<string, Rect>
  /** Titles of the frames, by id. */
  readonly titles: ReadonlyMap<string, Label>
  readonly lines: readonly Line[]
  /** Ids of the groups (boxes of several states) that are large enough to list their states. */
  readonly groupsListingStates: ReadonlySet<string>
  /** Obstacles for routing: boxes, titles and frames, without the arrows. */
  readonly routingSpace: RoutingSpace
}

const MARGIN = 12
const TITLE_INDENT = 4
const CLEARANCE = 3
const FRAME_PADDING = 7
/** Padding plus border. */
const BOX_INSET = 6
/** Width factor of bold text, in which visited states are named. */
const BOLD = 1.04
const BOX_WIDTH = { min: 84, max: 130 }
const COLUMN_GAP = { min: 36, wanted: 104, max: 170 }
const ROW_GAP = { min: 32, wanted: 40, max: 84 }
/** If a column would be narrower than this, a wide grid is transposed. */
const NARROW_COLUMN = 140
/** A group extends this far beyond its cells on each side, to fit the list of its states. */
const GROUP_OVERHANG = 14
/** Line limits for a group's list of states, tried in order until the rows are far enough apart for the arrows. */
const LIST_LINES = [5, 3, 2, 1]

/** Distance of the outermost channel (a free track along which arrows run) from the grid. */
const OUTER_CHANNEL = 24
/** Distances of the arrow channels from the middle of their gap. */
const CHANNEL_OFFSETS = [0, -10, 10, -22, 22]
/** Added to the distance of two boxes that share no row or column, because their arrow needs a bend. */
const DIAGONAL_PENALTY = 100

const clamp = (value: number, min: number, max: number): number => Math.floor(Math.min(max, Math.max(min, value)))
const gridLength = (spans: readonly Span[]): number => Math.max(...spans.map(([, last]) => last)) + 1
const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)

/** Height of a box: its name, a line for the time, and in a group its states or else one line with their number. */
function measureBox(
  box: Box,
  texts: ChartTexts,
  width: number,
  maxListLines: number,
): { height: number; isListing: boolean } {
  const textWidth = width - 2 * BOX_INSET
  const memberLines = box.kind === 'state' ? 0 : wrapChartText(texts.members(box), SMALL_TEXT.size, textWidth).length
  const isListing = memberLines > 0 && memberLines <= maxListLines
  const smallLines = 1 + (isListing ? memberLines : Math.min(memberLines, 1))
  const nameLines = wrapChartText(texts.name(box), NAME_TEXT.size * BOLD, textWidth).length
  return { height: nameLines * NAME_TEXT.line + smallLines * SMALL_TEXT.line + 2 * BOX_INSET, isListing }
}

interface Placement {
  readonly size: Size
  readonly rects: Map<string, Rect>
  readonly channels: RoutingSpace['channels']
  readonly rowGap: number
  readonly listing: ReadonlySet<string>
}

/** Coordinates on one axis along which arrows can run: up to five in each gap between cells and in both margins. */
function arrowChannels(starts: readonly number[], sizes: readonly number[], total: number): readonly number[] {
  return [...starts, total].flatMap((end, k) => {
    const start = k === 0 ? 0 : (starts[k - 1] as number) + (sizes[k - 1] as number)
    let middle = Math.round((start + end) / 2)
    if (k === 0) middle = end - OUTER_CHANNEL
    else if (k === starts.length) middle = start + OUTER_CHANNEL
    return CHANNEL_OFFSETS.map((by) => middle + by).filter((at) => at > start + CLEARANCE && at < end - CLEARANCE)
  })
}

/** Sizes the grid's columns, rows and gaps to fit `area`, centres the grid, and computes each box's rectangle. */
function placeBoxes({ boxes, frames }: Drawing, area: Size, texts: ChartTexts, maxListLines: number): Placement {
  const [across, down] = [gridLength(boxes.map((box) => box.columns)), gridLength(boxes.map((box) => box.rows))]
  const isTransposed = area.width / across < NARROW_COLUMN && down < across
  // `x` and `y` are the first and last column and row of each box.
  const cells = boxes.map((box) => ({
    box,
    x: isTransposed ? box.rows : box.columns,
    y: isTransposed ? box.columns : box.rows,
  }))
  const [columns, rows] = isTransposed ? [down, across] : [across, down]

  // All columns have the same width. Boxes shrink before the gaps do, because the gaps hold the arrows' labels.
  const freeWidth = area.width - 2 * MARGIN
  const boxWidth = clamp((freeWidth - (columns - 1) * COLUMN_GAP.wanted) / columns, BOX_WIDTH.min, BOX_WIDTH.max)
  const columnGap = clamp((freeWidth - columns * boxWidth) / Math.max(1, columns - 1), COLUMN_GAP.min, COLUMN_GAP.max)
  const extent = ([first, last]: Span): number => (last - first) * (boxWidth + columnGap) + boxWidth
  const overhang = (box: Box, isOuter: boolean): number =>
    box.kind === 'state' || isOuter || columnGap < COLUMN_GAP.wanted ? 0 : GROUP_OVERHANG
  const sizes = cells.map(({ box, x, y }) => {
    const [before, after] = [overhang(box, x[0] === 0), overhang(box, x[1] === columns - 1)]
    return { before, after, ...measureBox(box, texts, extent(x) + before + after, maxListLines * (y[1] - y[0] + 1)) }
  })

  // A row is as high as its highest box. The gaps share the remaining height, with half a gap left as margin.
  const boxHeights = sizes.map(({ height }) => height)
  const rowHeights = Array.from({ length: rows }, (_, row) =>
    Math.max(
      0,
      ...cells.map(({ y }, k) => (y[0] <= row && row <= y[1] ? (boxHeights[k] as number) / (y[1] - y[0] + 1) : 0)),
    ),
  )
  const hasTopFrame = frames.some((frame) => cells.some(({ box, y }) => y[0] === 0 && frame.boxes.includes(box)))
  const titleHeight = hasTopFrame ? SMALL_TEXT.line : 0
  const freeHeight = area.height - 2 * MARGIN - titleHeight - sum(rowHeights)
  const rowGap = clamp(freeHeight / Math.max(1, rows - 0.5), ROW_GAP.min, ROW_GAP.max)

  // Centre the grid in the area, and each box in its row.
  const [usedWidth, usedHeight] = [extent([0, columns - 1]), titleHeight + sum(rowHeights) + (rows - 1) * rowGap]
  const size = {
    width: Math.max(area.width, usedWidth + 2 * MARGIN),
    height: Math.max(area.height, Math.ceil(usedHeight) + 2 * MARGIN),
  }
  const lefts = Array.from(
    { length: columns },
    (_, k) => Math.round((size.width - usedWidth) / 2) + k * (boxWidth + columnGap),
  )
  const tops = rowHeights.map((_, k) =>
    Math.round((size.height - usedHeight) / 2 + titleHeight + sum(rowHeights.slice(0, k)) + k * rowGap),
  )
  const rects = cells.map(({ box, x, y }, k): [string, Rect] => {
    const left = lefts[x[0]] as number
    const { before, after } = sizes[k] as (typeof sizes)[number]
    const [top, bottom] = [tops[y[0]] as number, Math.round((tops[y[1]] as number) + (rowHeights[y[1]] as number))]
    const spare = y[0] === y[1] ? Math.floor((bottom - top - (boxHeights[k] as number)) / 2) : 0
    return [box.id, { left: left - before, right: left + extent(x) + after, top: top + spare, bottom: bottom - spare }]
  })
  const columnWidths = lefts.map(() => boxWidth)
  const channels = {
    x: arrowChannels(lefts, columnWidths, size.width),
    y: arrowChannels(tops, rowHeights, size.height),
  }
  const listing = new Set(boxes.filter((_, k) => sizes[k]?.isListing).map(({ id }) => id))
  return { size, rects: new Map(rects), channels, rowGap, listing }
}

function frameAround(rects: readonly Rect[]): Rect {
  const all = (side: keyof Rect): readonly number[] => rects.map((rect) => rect[side])
  const [left, top] = [Math.min(...all('left')), Math.min(...all('top'))]
  return inflateRect({ left, top, right: Math.max(...all('right')), bottom: Math.max(...all('bottom')) }, FRAME_PADDING)
}

function withLinesAsObstacles(routingSpace: RoutingSpace, lines: readonly Line[]): RoutingSpace {
  return {
    ...routingSpace,
    solids: [...routingSpace.solids, ...lines.flatMap(({ label }) => label ?? [])],
    lines: [...routingSpace.lines, ...lines.flatMap(({ points }) => segmentsOf(points))],
  }
}

type BoxLayout = Pick<Layout, 'rects' | 'routingSpace'>

function candidateRoutes(
  { rects, routingSpace }: BoxLayout,
  arrow: Arrow,
  others: readonly Line[],
  hasReverse: boolean,
) {
  const space = withLinesAsObstacles(routingSpace, others)
  return routesBetween(rects.get(arrow.from) as Rect, rects.get(arrow.to) as Rect, space, hasReverse)
}

/** Returns the line with `text` as its label. The label is null if the other lines leave no space for it. */
export function withPlacedLabel({ routingSpace }: BoxLayout, line: Line, text: string, others: readonly Line[]): Line {
  return {
    ...line,
    label: labelBeside(line.points, text, withLinesAsObstacles(routingSpace, [...others, { ...line, label: null }])),
  }
}

/** Routes one more arrow without moving the others, along the best route that has space for its label. */
export function routeExtraArrow(base: BoxLayout, arrow: Arrow, text: string, others: readonly Line[]): Line {
  let best: Line | undefined
  for (const points of candidateRoutes(base, arrow, others, false)) {
    const line = withPlacedLabel(base, { arrow, points, label: null }, text, others)
    if (line.label) return line
    best ??= line
  }
  return best ?? { arrow, points: [], label: null }
}

function routeArrows(base: BoxLayout, arrows: readonly Arrow[], texts: ChartTexts): readonly Line[] {
  const distance = ({ from, to }: Arrow): number => {
    const [a, b] = [base.rects.get(from) as Rect, base.rects.get(to) as Rect]
    const [x, y] = [Math.max(a.left - b.right, b.left - a.right, 0), Math.max(a.top - b.bottom, b.top - a.bottom, 0)]
    return x + y + (x > 0 && y > 0 ? DIAGONAL_PENALTY : 0)
  }
  // True for the same box or frame, and for a box and the frame around it.
  const rectsOverlap = (a: string, b: string): boolean => overlaps(base.rects.get(a) as Rect, base.rects.get(b) as Rect)
  const lines: Line[] = []
  // Neighbours first: they get the straight lines.
  for (const arrow of arrows.toSorted((a, b) => distance(a) - distance(b))) {
    const hasReverse = arrows.some(({ from, to }) => rectsOverlap(from, arrow.to) && rectsOverlap(to, arrow.from))
    const [points = []] = candidateRoutes(base, arrow, lines, hasReverse)
    lines.push({ arrow, points, label: null })
  }
  const without = (k: number): readonly Line[] => lines.toSpliced(k, 1)
  // Label every line; then reroute those whose label found no space.
  lines.forEach((line, k) => (lines[k] = withPlacedLabel(base, line, texts.label(line.arrow), without(k))))
  lines.forEach(({ arrow, label }, k) => {
    const moved = label ? null : routeExtraArrow(base, arrow, texts.label(arrow), without(k))
    if (moved?.label) lines[k] = moved
  })
  return lines
}

export function layOutChart(drawing: Drawing, area: Size, texts: ChartTexts): Layout {
  const placements = LIST_LINES.map((lines) => placeBoxes(drawing, area, texts, lines))
  const { size, rects, channels, listing } =
    placements.find(({ rowGap }) => rowGap >= ROW_GAP.wanted) ?? (placements.at(-1) as Placement)
  const solids = [...rects.values()]
  const titles = new Map<string, Label>()
  const outlines: Rect[] = []
  for (const frame of drawing.frames) {
    const rect = frameAround(frame.boxes.map(({ id }) => rects.get(id) as Rect))
    const lines = wrapChartText(texts.title(frame), SMALL_TEXT.size, size.width - rect.left - MARGIN).slice(0, 1)
    const [left, top] = [rect.left + TITLE_INDENT, rect.top - SMALL_TEXT.line - 1]
    const right = left + estimateTextWidth(lines[0] as string, SMALL_TEXT.size)
    titles.set(frame.id, { left, top, right, bottom: rect.top - 1, lines })
    rects.set(frame.id, rect)
    outlines.push(...outlineOf(rect))
  }
  const whole = { left: 0, top: 0, right: size.width, bottom: size.height }
  const routingSpace = { area: whole, solids: [...solids, ...titles.values()], lines: outlines, channels }
  const routed = routeArrows({ rects, routingSpace }, drawing.arrows, texts)
  return { size, rects, titles, routingSpace, groupsListingStates: listing, lines: routed }
}
