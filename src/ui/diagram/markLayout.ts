/**
 * Horizontal layout of one row of the sequence diagram, in px. A mark is a pill on a lifeline that names a new state
 * ("task staging"). A hop is an arrow between lifelines; it may start with a round badge that holds its step number.
 *
 *           senderX      tailX       tipX      receiverX
 *     ( task running )(11)────────────▶( instance running )
 */
import { clamp } from '#base/clamp.ts'
import type { DiagramHop, DiagramRow, StateMark } from '#derive/diagram/types.ts'
import type { WidthOf } from '../widgets/textWidth.ts'
import type { Columns } from './columns.ts'
import { wrap } from './wrap.ts'

export const BADGE_RADIUS = 9
export const MARK_LINE_PX = 13
/** Padding of a mark: at each side of one line or of several, and above and below together. */
const PADDING_PX = { oneLine: 7, wrapped: 5, vertical: 5 }
/** From the middle of a badge to whatever stands next to it. */
const BADGE_REACH_PX = BADGE_RADIUS + 1
/** From the middle of a badge to the tip of its arrow: the least length, and the one that marks try to leave. */
const NUMBERED_ARROW_PX = { least: 18, wanted: 30 }
/** Between two marks there is room for an arrow with its number. */
const MARK_GAP_PX = NUMBERED_ARROW_PX.least + BADGE_REACH_PX + 1
/** How far a mark may stand beside the middle of its lifeline to stay on one line. */
const MAX_OFFSET_PX = 14
const MIN_WRAP_PX = 84
/** Minimum distances from a mark to what is beside it. */
const CLEARANCE_PX = { toNextColumn: 10, toMiddleBetweenMarks: 18, toFarEndOfArrow: 32, toBorder: 2 }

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
  /** `subject` names what has the state ("task"), and is drawn lighter than `state` ("staging"). */
  readonly lines: readonly { readonly subject: string; readonly state: string }[]
}

export interface PlacedHop {
  readonly hop: DiagramHop
  /** Positions of the two lifelines. */
  readonly senderX: number
  readonly receiverX: number
  /** 1 to the right, -1 to the left. */
  readonly direction: number
  /** The ends of the drawn arrow, which leave room for marks. */
  readonly tailX: number
  readonly tipX: number
  /** The step's number; null if it has none or there is no room. */
  readonly step: number | null
}

/** `minX`: the left end of the room for marks. Of several marks in one column, a failure wins, else the last one. */
export function placeMarks(row: DiagramRow, minX: number, context: LayoutContext): readonly PlacedMark[] {
  const { x: xOfLane, columnWidth, width } = context.columns
  const maxReach = columnWidth - CLEARANCE_PX.toNextColumn
  const maxX = width - CLEARANCE_PX.toBorder
  const markByX = new Map<number, StateMark>()
  for (const mark of row.marks ?? []) {
    const lifelineX = xOfLane(mark.lane)
    if (lifelineX !== undefined && !markByX.get(lifelineX)?.isTrouble) markByX.set(lifelineX, mark)
  }
  const arrowEnds = row.hops.flatMap(({ from, to }) => [xOfLane(from) ?? [], xOfLane(to) ?? []].flat())
  const lifelines = [...new Set([...arrowEnds, ...markByX.keys()])].toSorted((a, b) => a - b)
  // The room from a lifeline towards the next one that the row uses, or else towards the border.
  const roomTowards = (lifelineX: number, nextX: number | undefined, borderX: number): number => {
    const distance = Math.abs((nextX ?? borderX) - lifelineX)
    if (nextX === undefined) return Math.min(maxReach, distance)
    if (markByX.has(nextX)) return distance / 2 - CLEARANCE_PX.toMiddleBetweenMarks
    return Math.min(maxReach, distance - CLEARANCE_PX.toFarEndOfArrow)
  }
  const marks = lifelines.flatMap((lifelineX, i) => {
    const mark = markByX.get(lifelineX)
    const maxWidth = maxMarkWidth(
      roomTowards(lifelineX, lifelines[i - 1], minX),
      roomTowards(lifelineX, lifelines[i + 1], maxX),
    )
    return mark ? [sizeMark(mark, lifelineX, maxWidth, context)] : []
  })
  return spread(marks, lifelines, minX, maxX)
}

/** The arrows between different columns. */
export function placeHops(row: DiagramRow, marks: readonly PlacedMark[], columns: Columns): readonly PlacedHop[] {
  const placed = row.hops.flatMap((hop): PlacedHop[] => {
    const [senderX, receiverX] = [columns.x(hop.from), columns.x(hop.to)]
    if (senderX === undefined || receiverX === undefined || senderX === receiverX) return []
    const direction = Math.sign(receiverX - senderX)
    const senderMark = marks.find(({ x }) => x === senderX)
    const receiverMark = marks.find(({ x }) => x === receiverX)
    const startX = senderMark ? sideOfMark(senderMark, direction) : senderX
    const tipX = receiverMark ? sideOfMark(receiverMark, -direction) : receiverX
    const badgeX = senderMark ? startX + direction * BADGE_REACH_PX : senderX
    const step = (tipX - badgeX) * direction >= NUMBERED_ARROW_PX.least ? hop.step : null
    return [{ hop, senderX, receiverX, direction, tailX: step === null ? startX : badgeX, tipX, step }]
  })
  // An arrow ends before the badge of the next one.
  const hasBadgeAt = (x: number): boolean => placed.some(({ tailX, step }) => step !== null && tailX === x)
  return placed.map((hop) => (hasBadgeAt(hop.tipX) ? { ...hop, tipX: hop.tipX - hop.direction * BADGE_REACH_PX } : hop))
}

/** One line if it fits into `maxWidth`; else the subject above the state. */
function sizeMark(mark: StateMark, x: number, maxWidth: number, { smallWidthOf, columns }: LayoutContext): PlacedMark {
  const { state } = mark
  const subject = mark.of === '' ? '' : `${mark.of} `
  const wrapLines = (text: string) => (text ? wrap(text, Math.max(MIN_WRAP_PX, columns.columnWidth), smallWidthOf) : [])
  const lines =
    smallWidthOf(`${mark.of} ${state}`) + 2 * PADDING_PX.oneLine <= maxWidth
      ? [{ subject, state }]
      : [
          ...wrapLines(subject).map((line) => ({ subject: line, state: '' })),
          ...wrapLines(state).map((line) => ({ subject: '', state: line })),
        ]
  const padding = lines.length > 1 ? PADDING_PX.wrapped : PADDING_PX.oneLine
  const width = Math.max(...lines.map((line) => smallWidthOf((line.subject + line.state).trim()))) + 2 * padding
  return { mark, x, lines, width, left: x - width / 2, height: lines.length * MARK_LINE_PX + PADDING_PX.vertical }
}

/** Shifts a mark's left edge so that a numbered arrow fits to both neighbouring lifelines. If none can, it stays. */
function preferredLeft(mark: PlacedMark, lifelines: readonly number[]): number {
  const minLeft = (lifelines.findLast((x) => x < mark.x) ?? -Infinity) + NUMBERED_ARROW_PX.wanted
  const maxLeft = (lifelines.find((x) => x > mark.x) ?? Infinity) - NUMBERED_ARROW_PX.wanted - mark.width
  return minLeft > maxLeft ? mark.left : clamp(mark.left, minLeft, maxLeft)
}

/** Separates marks in two passes: pushes them right to leave room for arrows, then back left to end before `maxX`. */
function spread(marks: readonly PlacedMark[], lifelines: readonly number[], minX: number, maxX: number): PlacedMark[] {
  const moved = marks.map((mark) => ({ ...mark, left: preferredLeft(mark, lifelines) }))
  let freeFromX = minX
  for (const mark of moved) {
    mark.left = Math.max(freeFromX, mark.left)
    freeFromX = mark.left + mark.width + MARK_GAP_PX
  }
  let freeUntilX = maxX
  for (const mark of moved.toReversed()) {
    mark.left = clamp(mark.left, CLEARANCE_PX.toBorder, freeUntilX - mark.width)
    freeUntilX = mark.left - MARK_GAP_PX
  }
  return moved
}

/** The widest mark that fits into the room at both sides of its lifeline, at most `MAX_OFFSET_PX` off centre. */
function maxMarkWidth(roomLeft: number, roomRight: number): number {
  const maxHalfWidth = Math.min(roomLeft, roomRight) + MAX_OFFSET_PX
  return Math.min(roomLeft + roomRight, 2 * maxHalfWidth)
}

export const sideOfMark = ({ left, width }: PlacedMark, direction: number): number =>
  direction > 0 ? left + width : left
