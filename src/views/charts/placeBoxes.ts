/**
 * Turns the grid positions of a state chart's boxes into pixel rectangles: first the columns, then the height of each
 * box, then the rows. A box shows one state, or a group of states, which it lists if there is space. A `Span` is a
 * range of columns or rows in the grid, and an `Extent` a range in pixels.
 */
import { clamp } from '#base/clamp.ts'
import { sum } from 'd3'
import type { Box, Drawing, Span } from './drawing.ts'
import type { Rect, Size } from './geometry.ts'
import { CLEARANCE } from './routes.ts'
import { NAME_TEXT, SMALL_TEXT, wrapChartText } from './textSizes.ts'

export interface BoxTexts {
  readonly name: (box: Box) => string
  /** The names of the states of a group. */
  readonly members: (box: Box) => string
}

export const MARGIN = 12
/** Padding plus border. */
const BOX_INSET = 6
/** Visited states are named in bold, so every name is measured as bold. */
const BOLD_WIDTH_FACTOR = 1.04
const BOX_WIDTH = { min: 84, max: 130 }
const COLUMN_GAP = { min: 36, wanted: 104, max: 170 }
const ROW_GAP = { min: 32, wanted: 40, max: 84 }
/** If a column would be narrower than this, a wide grid is transposed. */
const MIN_COLUMN_WIDTH = 140
/** A group extends this far beyond its cells on each side, to fit the list of its states. */
const GROUP_OVERHANG = 14
/** Line limits for a group's list of states, tried in order until the rows are far enough apart for the arrows. */
const LIST_LINE_LIMITS = [5, 3, 2]

/** A channel is a free track along which arrows run. In a margin, the main channel is this far from the grid. */
const OUTER_CHANNEL_DISTANCE = 24
/** Distances of a gap's channels from its main one, which between two cells is in the middle. */
const CHANNEL_OFFSETS = [0, -10, 10, -22, 22]

type Extent = { readonly start: number; readonly end: number }

/** The columns or the rows, in px. `totalPx` is the width or the height of the whole picture. */
type Axis = { readonly cells: readonly Extent[]; readonly gap: number; readonly totalPx: number }

type SizedBox = Box & Pick<Rect, 'left' | 'right'> & ReturnType<typeof measureBox>

const wholePxWithin = (px: number, { min, max }: { min: number; max: number }): number =>
  Math.floor(clamp(px, min, max))
const gridLength = (boxes: readonly Box[], axis: 'rows' | 'columns'): number =>
  Math.max(...boxes.map((box) => box[axis].last)) + 1
const cellCount = ({ first, last }: Span): number => last - first + 1

export function placeBoxes(drawing: Drawing, area: Size, texts: BoxTexts) {
  const boxes = orientedBoxes(drawing.boxes, area)
  const columns = placeColumns(gridLength(boxes, 'columns'), area.width)
  // A frame (an outline around related boxes) in the top row needs space for its title.
  const framedIds = drawing.frames.flatMap((frame) => frame.boxes.map(({ id }) => id))
  const titleHeight = boxes.some((box) => box.rows.first === 0 && framedIds.includes(box.id)) ? SMALL_TEXT.line : 0
  const layOutWithLineLimit = (listLines: number) => {
    const sized = boxes.map((box) => sizeBox(box, columns, texts, listLines))
    return { sized, rows: placeRows(sized, area.height, titleHeight) }
  }
  const firstWithWideGaps = LIST_LINE_LIMITS.map(layOutWithLineLimit).find(({ rows }) => rows.gap >= ROW_GAP.wanted)
  const { sized, rows } = firstWithWideGaps ?? layOutWithLineLimit(1)
  return {
    size: { width: columns.totalPx, height: rows.totalPx },
    rects: new Map(sized.map((box) => [box.id, rectOf(box, rows)])),
    channels: { x: arrowChannels(columns), y: arrowChannels(rows) },
    groupsListingStates: new Set(sized.filter(({ listsStates }) => listsStates).map(({ id }) => id)),
  }
}

/** Swaps rows and columns if the grid is too wide for the area. */
function orientedBoxes(boxes: readonly Box[], area: Size): readonly Box[] {
  const [columns, rows] = [gridLength(boxes, 'columns'), gridLength(boxes, 'rows')]
  const isTooWide = area.width / columns < MIN_COLUMN_WIDTH && rows < columns
  return isTooWide ? boxes.map((box) => ({ ...box, rows: box.columns, columns: box.rows })) : boxes
}

/** All columns have the same width. Boxes shrink before the gaps do, because the gaps hold the arrows' labels. */
function placeColumns(count: number, areaWidth: number): Axis {
  const freeWidth = areaWidth - 2 * MARGIN
  const width = wholePxWithin((freeWidth - (count - 1) * COLUMN_GAP.wanted) / count, BOX_WIDTH)
  const gap = wholePxWithin((freeWidth - count * width) / Math.max(1, count - 1), COLUMN_GAP)
  const widths = Array.from({ length: count }, () => width)
  return centredAxis(widths, gap, areaWidth)
}

function sizeBox(box: Box, columns: Axis, texts: BoxTexts, listLinesPerRow: number): SizedBox {
  const overhang = box.kind !== 'state' && columns.gap >= COLUMN_GAP.wanted ? GROUP_OVERHANG : 0
  const { start, end } = extentOf(box.columns, columns)
  const left = box.columns.first > 0 ? start - overhang : start
  const right = box.columns.last < columns.cells.length - 1 ? end + overhang : end
  return { ...box, left, right, ...measureBox(box, texts, right - left, listLinesPerRow * cellCount(box.rows)) }
}

/** Height of a box: its name, a line for when it was last visited, and in a group its states or else their number. */
function measureBox(box: Box, texts: BoxTexts, width: number, maxListLines: number) {
  const textWidth = width - 2 * BOX_INSET
  const linesForStateList =
    box.kind === 'state' ? 0 : wrapChartText(texts.members(box), SMALL_TEXT.size, textWidth).length
  const listsStates = linesForStateList > 0 && linesForStateList <= maxListLines
  const linesForStateCount = linesForStateList > 0 ? 1 : 0
  const smallLines = 1 + (listsStates ? linesForStateList : linesForStateCount)
  const nameLines = wrapChartText(texts.name(box), NAME_TEXT.size * BOLD_WIDTH_FACTOR, textWidth).length
  return { height: nameLines * NAME_TEXT.line + smallLines * SMALL_TEXT.line + 2 * BOX_INSET, listsStates }
}

/** A row is as high as its highest box. The gaps share the remaining height, with half a gap left as margin. */
function placeRows(boxes: readonly SizedBox[], areaHeight: number, titleHeight: number): Axis {
  const heights = Array.from({ length: gridLength(boxes, 'rows') }, (_, row) => {
    const inRow = boxes.filter(({ rows }) => rows.first <= row && row <= rows.last)
    return Math.max(0, ...inRow.map(({ height, rows }) => height / cellCount(rows)))
  })
  const freeHeight = areaHeight - 2 * MARGIN - titleHeight - sum(heights)
  const gap = wholePxWithin(freeHeight / Math.max(1, heights.length - 0.5), ROW_GAP)
  return centredAxis(heights, gap, areaHeight, titleHeight)
}

/** A box in a single row is centred in it. One that spans several rows fills them. */
function rectOf(box: SizedBox, rows: Axis): Rect {
  const { start, end } = extentOf(box.rows, rows)
  const spare = cellCount(box.rows) === 1 ? Math.floor((end - start - box.height) / 2) : 0
  return { left: box.left, right: box.right, top: start + spare, bottom: end - spare }
}

/** Centres the cells, together with the space before them, in the available length, which grows if they do not fit. */
function centredAxis(sizes: readonly number[], gap: number, available: number, spaceBefore = 0): Axis {
  const used = spaceBefore + sum(sizes) + (sizes.length - 1) * gap
  const totalPx = Math.max(available, Math.ceil(used) + 2 * MARGIN)
  const cells = sizes.map((size, i) => {
    const start = Math.round((totalPx - used) / 2 + spaceBefore + sum(sizes.slice(0, i)) + i * gap)
    return { start, end: start + size }
  })
  return { cells, gap, totalPx }
}

function extentOf({ first, last }: Span, { cells }: Axis): Extent {
  return { start: cells[first]?.start ?? 0, end: Math.round(cells[last]?.end ?? 0) }
}

/** Coordinates on one axis along which arrows can run: up to five in each gap between cells and in both margins. */
function arrowChannels({ cells, totalPx }: Axis): readonly number[] {
  const gapEnds = [...cells.map((cell) => cell.start), totalPx]
  return gapEnds.flatMap((end, i) => {
    const start = cells[i - 1]?.end ?? 0
    let mainChannel = Math.round((start + end) / 2)
    if (i === 0) mainChannel = end - OUTER_CHANNEL_DISTANCE
    else if (i === cells.length) mainChannel = start + OUTER_CHANNEL_DISTANCE
    const channels = CHANNEL_OFFSETS.map((offset) => mainChannel + offset)
    return channels.filter((px) => px > start + CLEARANCE && px < end - CLEARANCE)
  })
}
