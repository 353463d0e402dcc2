/**
 * Horizontal layout of one row of the sequence diagram, in px. A mark is a pill on a lifeline that names a new state
 * ("task staging"). A hop is an arrow between lifelines; it may start with a round badge that holds its step number.
 */
import type { DiagramHop, DiagramRow, StateMark } from '#derive/diagram/types.ts'
import type { WidthOf } from '../widgets/textWidth.ts'
import type { Columns } from './columns.ts'
import { wrap } from './wrap.ts'

export const BADGE_RADIUS = 9
export const MARK_LINE_PX = 13
const MARK_PADDING_PX = 7
/** From the middle of a step's number to the tip of its arrow: the least length, and the one that marks try to leave. */
const NUMBERED_ARROW_PX = { least: 18, wanted: 30 }
/** Between two marks there is room for an arrow with its number. */
const MARK_GAP_PX = NUMBERED_ARROW_PX.least + BADGE_RADIUS + 2
/** How far a mark may stand beside the middle of its lifeline to stay on one line. */
const MAX_OFFSET_PX = 14
const MIN_WRAP_PX = 84
/** What a mark leaves free before the next column, the midpoint to the next mark, an arrow's far end, and the edge. */
const CLEARANCE_PX = { column: 10, midpoint: 18, arrowEnd: 32, edge: 2 }

export interface LayoutContext {
  readonly columns: Columns
  /** Widths of a label in bold, of a plain one, and of the smaller text of a mark or a time. */
  readonly widthOf: WidthOf
  readonly plainWidthOf: WidthOf
  readonly smallWidthOf: WidthOf
}

export interface PlacedMark {
  readonly mark: StateMark
  /** Position of its lifeline. */
  readonly x: number
  readonly left: number
  readonly width: number
  readonly height: number
  /** `of` names what has the state ("task"), and is drawn lighter than `state` ("staging"). */
  readonly lines: readonly { readonly of: string; readonly state: string }[]
}

export interface PlacedHop {
  readonly hop: DiagramHop
  /** Positions of the lifelines, and of the line's ends, which leave room for marks. */
  readonly from: number
  readonly to: number
  readonly start: number
  readonly end: number
  /** The step's number; null if it has none or there is no room. */
  readonly step: number | null
}

/** One line if it fits into `maxWidth`; else the subject above the state. */
function sizeMark(mark: StateMark, x: number, maxWidth: number, { smallWidthOf, columns }: LayoutContext): PlacedMark {
  const { of, state } = mark
  const wrapLines = (text: string) => (text ? wrap(text, Math.max(MIN_WRAP_PX, columns.columnWidth), smallWidthOf) : [])
  const lines =
    smallWidthOf(`${of} ${state}`) + 2 * MARK_PADDING_PX <= maxWidth
      ? [{ of: of && `${of} `, state }]
      : [
          ...wrapLines(`${of} `.trimStart()).map((line) => ({ of: line, state: '' })),
          ...wrapLines(state).map((line) => ({ of: '', state: line })),
        ]
  const padding = lines.length > 1 ? MARK_PADDING_PX - 2 : MARK_PADDING_PX
  const width = Math.max(...lines.map((line) => smallWidthOf((line.of + line.state).trim()))) + 2 * padding
  return { mark, x, lines, width, left: x - width / 2, height: lines.length * MARK_LINE_PX + 5 }
}

/** Separates marks in two passes: pushes them right to leave room for arrows, then back left to end before `maxX`. */
function spread(marks: readonly PlacedMark[], lifelines: readonly number[], [minX, maxX]: readonly [number, number]) {
  let edge = minX
  const pushedRight = marks.map((mark) => {
    const [before, after] = [lifelines.findLast((x) => x < mark.x), lifelines.find((x) => x > mark.x)]
    const minLeft = before === undefined ? -Infinity : before + NUMBERED_ARROW_PX.wanted
    const maxLeft = after === undefined ? Infinity : after - NUMBERED_ARROW_PX.wanted - mark.width
    const wanted = minLeft > maxLeft ? mark.left : Math.max(minLeft, Math.min(maxLeft, mark.left))
    const left = Math.max(edge, wanted)
    edge = left + mark.width + MARK_GAP_PX
    return { ...mark, left }
  })
  edge = maxX
  return pushedRight
    .toReversed()
    .map((mark) => {
      const left = Math.max(CLEARANCE_PX.edge, Math.min(mark.left, edge - mark.width))
      edge = left - MARK_GAP_PX
      return { ...mark, left }
    })
    .toReversed()
}

/** `minX`: the left end of the room for marks. Of several marks in one column, trouble or else the last is shown. */
export function placeMarks(row: DiagramRow, minX: number, context: LayoutContext): readonly PlacedMark[] {
  const { x, columnWidth, width } = context.columns
  const maxReach = columnWidth - CLEARANCE_PX.column
  const byColumn = new Map<number, StateMark>()
  for (const mark of row.marks ?? []) {
    const lifelineX = x(mark.lane)
    if (lifelineX !== undefined && !byColumn.get(lifelineX)?.isTrouble) byColumn.set(lifelineX, mark)
  }
  const ends = row.hops.flatMap(({ from, to }) => [x(from) ?? [], x(to) ?? []].flat())
  const lifelines = [...new Set([...ends, ...byColumn.keys()])].toSorted((a, b) => a - b)
  const maxMarkWidthAt = (lifelineX: number): number => {
    // Free px on one side: up to the edge, halfway to a neighbouring mark, or to a bare lifeline, less arrow space.
    const freePx = (next: number | undefined, edge: number): number => {
      if (next === undefined) return Math.min(maxReach, Math.abs(edge - lifelineX))
      return byColumn.has(next)
        ? Math.abs(next - lifelineX) / 2 - CLEARANCE_PX.midpoint
        : Math.min(maxReach, Math.abs(next - lifelineX) - CLEARANCE_PX.arrowEnd)
    }
    const place = lifelines.indexOf(lifelineX)
    const [left, right] = [freePx(lifelines[place - 1], minX), freePx(lifelines[place + 1], width - CLEARANCE_PX.edge)]
    return Math.min(left + right, 2 * Math.min(left, right) + MAX_OFFSET_PX * 2)
  }
  const marks = [...byColumn]
    .map(([lifelineX, mark]) => sizeMark(mark, lifelineX, maxMarkWidthAt(lifelineX), context))
    .toSorted((a, b) => a.x - b.x)
  return spread(marks, lifelines, [minX, width - CLEARANCE_PX.edge])
}

/** The arrows between different columns. */
export function placeHops(
  row: DiagramRow,
  marks: readonly PlacedMark[],
  { columns }: LayoutContext,
): readonly PlacedHop[] {
  const crossing = row.hops.flatMap((hop) => {
    const [from, to] = [columns.x(hop.from), columns.x(hop.to)]
    return from === undefined || to === undefined || from === to ? [] : [{ hop, from, to }]
  })
  const edgeOf = (x: number, direction: number): number | undefined => {
    const mark = marks.find((one) => one.x === x)
    return mark && (direction > 0 ? mark.left + mark.width : mark.left)
  }
  const placed = crossing.map(({ hop, from, to }) => {
    const direction = Math.sign(to - from)
    const [edge, end] = [edgeOf(from, direction), edgeOf(to, -direction) ?? to]
    const badgeX = edge === undefined ? from : edge + direction * (BADGE_RADIUS + 1)
    const step = (end - badgeX) * direction >= NUMBERED_ARROW_PX.least ? hop.step : null
    return { hop, from, to, start: step === null ? (edge ?? from) : badgeX, end, step }
  })
  // An arrow ends before the number of the next one.
  return placed.map((one) =>
    placed.some(({ start, step }) => step !== null && start === one.end)
      ? { ...one, end: one.end - Math.sign(one.to - one.from) * (BADGE_RADIUS + 1) }
      : one,
  )
}
