/**
 * Computes the pixel layout of a state chart: boxes (states) on a hand-written grid, frames (outlines around related
 * boxes), then arrows, then labels. The layout does not depend on the run, so nothing moves while the user steps.
 */
import type { Arrow, Drawing, Frame } from './drawing.ts'
import { inflateRect, outlineOf, overlaps, type Point, type Rect, segmentsOf, type Size } from './geometry.ts'
import { SMALL_TEXT, estimateTextWidth, wrapChartText } from './textSizes.ts'
import { type RoutingSpace, routesBetween } from './routes.ts'
import { type Label, labelBeside } from './arrowLabels.ts'
import { type BoxTexts, MARGIN, placeBoxes } from './placeBoxes.ts'

/** The texts of a drawing in one language. */
export interface ChartTexts extends BoxTexts {
  readonly title: (frame: Frame) => string
  readonly label: (arrow: Arrow) => string
}

/** An arrow as it is drawn. The `Arrow` says what it connects, and `points` is its route. */
export interface Line {
  readonly arrow: Arrow
  readonly points: readonly Point[]
  /** Null if there is no space for the label. */
  readonly label: Label | null
}

export interface Layout {
  /** Exceeds the available area only if the boxes do not fit in it even at their smallest. */
  readonly size: Size
  /** Bounds of the boxes and frames, by id. */
  readonly rects: ReadonlyMap<string, Rect>
  /** Titles of the frames, by id. */
  readonly titles: ReadonlyMap<string, Label>
  readonly lines: readonly Line[]
  /** A group is a single box that stands for several states. These are the ids of those with room to list them. */
  readonly groupsListingStates: ReadonlySet<string>
  /** Obstacles for routing: boxes, titles and frames, without the arrows. */
  readonly routingSpace: RoutingSpace
}

/** The part of a layout that exists before the arrows: the boxes and their frames. */
type BoxLayout = Pick<Layout, 'rects' | 'routingSpace'>

const TITLE_INDENT = 4
const FRAME_PADDING = 7
/** Added to the distance of two boxes that share no row or column, because their arrow needs a bend. */
const DIAGONAL_PENALTY = 100

export function layOutChart(drawing: Drawing, area: Size, texts: ChartTexts): Layout {
  const { size, rects, channels, groupsListingStates } = placeBoxes(drawing, area, texts)
  const boxRects = [...rects.values()]
  const titles = new Map<string, Label>()
  const outlines: Rect[] = []
  for (const frame of drawing.frames) {
    const rect = frameAround(frame.boxes.map(({ id }) => rects.get(id) as Rect))
    titles.set(frame.id, titleAbove(rect, texts.title(frame), size))
    rects.set(frame.id, rect)
    outlines.push(...outlineOf(rect))
  }
  const chartBounds = { left: 0, top: 0, right: size.width, bottom: size.height }
  // Arrows run along `channels` between the boxes. They may cross `segments`, but not `solids`.
  const routingSpace = { area: chartBounds, solids: [...boxRects, ...titles.values()], segments: outlines, channels }
  const lines = routeArrows({ rects, routingSpace }, drawing.arrows, texts)
  return { size, rects, titles, routingSpace, groupsListingStates, lines }
}

function routeArrows(boxes: BoxLayout, arrows: readonly Arrow[], texts: ChartTexts): readonly Line[] {
  const estimatedLength = ({ from, to }: Arrow): number => {
    const [a, b] = [boxes.rects.get(from) as Rect, boxes.rects.get(to) as Rect]
    const [dx, dy] = [Math.max(a.left - b.right, b.left - a.right, 0), Math.max(a.top - b.bottom, b.top - a.bottom, 0)]
    return dx + dy + (dx > 0 && dy > 0 ? DIAGONAL_PENALTY : 0)
  }
  // True for the same box or frame, and for a box and the frame around it.
  const isSameEnd = (a: string, b: string): boolean => overlaps(boxes.rects.get(a) as Rect, boxes.rects.get(b) as Rect)
  const lines: Line[] = []
  // Each line becomes an obstacle for the later ones, so short arrows go first and get the straight routes.
  for (const arrow of arrows.toSorted((a, b) => estimatedLength(a) - estimatedLength(b))) {
    // An arrow in the opposite direction needs space beside this one.
    const hasReverse = arrows.some(({ from, to }) => isSameEnd(from, arrow.to) && isSameEnd(to, arrow.from))
    const [points = []] = routesFor(boxes, arrow, lines, hasReverse)
    lines.push({ arrow, points, label: null })
  }
  const otherLines = (i: number): readonly Line[] => lines.toSpliced(i, 1)
  // Label every line; then reroute those whose label found no space.
  for (const [i, line] of lines.entries())
    lines[i] = withPlacedLabel(boxes, line, texts.label(line.arrow), otherLines(i))
  for (const [i, { arrow, label }] of lines.entries()) {
    const rerouted = label ? null : routeLabelledArrow(boxes, arrow, texts.label(arrow), otherLines(i))
    if (rerouted?.label) lines[i] = rerouted
  }
  return lines
}

function frameAround(rects: readonly Rect[]): Rect {
  const edgesAt = (side: keyof Rect): readonly number[] => rects.map((rect) => rect[side])
  const [left, top] = [Math.min(...edgesAt('left')), Math.min(...edgesAt('top'))]
  return inflateRect(
    { left, top, right: Math.max(...edgesAt('right')), bottom: Math.max(...edgesAt('bottom')) },
    FRAME_PADDING,
  )
}

/** A frame's title, cut to what fits on one row of text. */
function titleAbove(frame: Rect, title: string, chartSize: Size): Label {
  const [text = ''] = wrapChartText(title, SMALL_TEXT.size, chartSize.width - frame.left - MARGIN)
  const [left, bottom] = [frame.left + TITLE_INDENT, frame.top - 1]
  const right = left + estimateTextWidth(text, SMALL_TEXT.size)
  return { left, top: bottom - SMALL_TEXT.line, right, bottom, lines: [text] }
}

function withLinesAsObstacles(routingSpace: RoutingSpace, lines: readonly Line[]): RoutingSpace {
  return {
    ...routingSpace,
    solids: [...routingSpace.solids, ...lines.flatMap(({ label }) => label ?? [])],
    segments: [...routingSpace.segments, ...lines.flatMap(({ points }) => segmentsOf(points))],
  }
}

/** The possible routes of an arrow past the `others`, best first. */
function routesFor({ rects, routingSpace }: BoxLayout, arrow: Arrow, others: readonly Line[], hasReverse = false) {
  const space = withLinesAsObstacles(routingSpace, others)
  return routesBetween(rects.get(arrow.from) as Rect, rects.get(arrow.to) as Rect, space, hasReverse)
}

/** Returns the line with `text` as its label. The label is null if the other lines leave no space for it. */
export function withPlacedLabel({ routingSpace }: BoxLayout, line: Line, text: string, others: readonly Line[]): Line {
  // The label must avoid its own line too, but not the old label that it replaces.
  const space = withLinesAsObstacles(routingSpace, [...others, { ...line, label: null }])
  return { ...line, label: labelBeside(line.points, text, space) }
}

/** Routes one more arrow without moving the others, along the best route that has space for its label. */
export function routeLabelledArrow(boxes: BoxLayout, arrow: Arrow, text: string, others: readonly Line[]): Line {
  let bestUnlabelled: Line | undefined
  for (const points of routesFor(boxes, arrow, others)) {
    const line = withPlacedLabel(boxes, { arrow, points, label: null }, text, others)
    if (line.label) return line
    bestUnlabelled ??= line
  }
  return bestUnlabelled ?? { arrow, points: [], label: null }
}
