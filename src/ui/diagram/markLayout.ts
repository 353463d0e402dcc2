/**
 * Horizontal layout of one row of the sequence diagram, in px. A mark is a pill on a lifeline that names a new state
 * ("task staging"). A hop is an arrow between lifelines; it may start with a round badge that holds its step number.
 *
 *           senderX      tailX       tipX      receiverX
 *     ( task running )(11)────────────▶( instance running )
 *
 * Marks are placed first: each is wrapped to the room around its lifeline and centred on it, and then the marks are
 * pushed apart. The arrows span the gaps that remain.
 */
import { clamp } from '#base/clamp.ts'
import type { DiagramHop, DiagramRow, StateMark } from '#derive/diagram/types.ts'
import type { WidthOf } from '../widgets/textWidth.ts'
import type { Columns } from './columns.ts'
import { wrap } from './wrap.ts'

export const BADGE_RADIUS = 9
export const MARK_LINE_PX = 13
/** From the middle of a badge to whatever stands next to it. */
const BADGE_CLEARANCE_PX = BADGE_RADIUS + 1
/** An arrow gets its badge only if this much is left from the middle of the badge to the tip. */
const MIN_ARROW_PX = 18
const BORDER_MARGIN_PX = 2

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
  /** The number in the badge: the message's place in a launch. Null if it has none, or the badge has no room. */
  readonly step: number | null
}

/** The marks of a row from left to right, between `minX` and the diagram's right border. */
export function placeMarks(row: DiagramRow, minX: number, context: LayoutContext): readonly PlacedMark[] {
  const { columns } = context
  const maxX = columns.width - BORDER_MARGIN_PX
  const markByX = oneMarkPerLifeline(row, columns)
  const arrowEnds = row.hops.flatMap(({ from, to }) => [columns.x(from), columns.x(to)]).filter((x) => x !== undefined)
  // The positions of the lifelines that this row uses.
  const lifelineXs = [...new Set([...arrowEnds, ...markByX.keys()])].toSorted((a, b) => a - b)
  const roomTowards = (x: number, neighbourX: number | undefined, borderX: number): number => {
    if (neighbourX === undefined) return roomBefore('border', Math.abs(borderX - x), columns)
    return roomBefore(markByX.has(neighbourX) ? 'mark' : 'arrowEnd', Math.abs(neighbourX - x), columns)
  }
  const marks = lifelineXs.flatMap((x, i) => {
    const mark = markByX.get(x)
    if (!mark) return []
    const maxWidth = maxMarkWidth(roomTowards(x, lifelineXs[i - 1], minX), roomTowards(x, lifelineXs[i + 1], maxX))
    return [centredMark(mark, x, maxWidth, context)]
  })
  return pushApart(marks, lifelineXs, minX, maxX)
}

/** Of several marks on one lifeline, the first failure is shown, or else the last mark. */
function oneMarkPerLifeline({ marks }: DiagramRow, columns: Columns): ReadonlyMap<number, StateMark> {
  const markByX = new Map<number, StateMark>()
  for (const mark of marks ?? []) {
    const x = columns.x(mark.lane)
    if (x !== undefined && !markByX.get(x)?.isTrouble) markByX.set(x, mark)
  }
  return markByX
}

/** What a mark leaves free before the next lifeline, before the point halfway to another mark, and for an arrow. */
const CLEARANCE_PX = { toNextColumn: 10, toMidpoint: 18, toArrowEnd: 32 }

/** How far a mark may extend from its lifeline towards an obstacle. Two marks share the distance between them. */
function roomBefore(obstacle: 'mark' | 'arrowEnd' | 'border', distance: number, { columnWidth }: Columns): number {
  if (obstacle === 'mark') return distance / 2 - CLEARANCE_PX.toMidpoint
  const room = obstacle === 'arrowEnd' ? distance - CLEARANCE_PX.toArrowEnd : distance
  return Math.min(room, columnWidth - CLEARANCE_PX.toNextColumn)
}

const MAX_OFF_CENTRE_PX = 14

/** The widest mark that fits into the room at both sides of its lifeline. It may stand a little off centre. */
function maxMarkWidth(roomLeft: number, roomRight: number): number {
  const maxHalfWidth = Math.min(roomLeft, roomRight) + MAX_OFF_CENTRE_PX
  return Math.min(roomLeft + roomRight, 2 * maxHalfWidth)
}

/** Padding of a mark: at each side of one line or of several, and above and below together. */
const PADDING_PX = { oneLine: 7, wrapped: 5, vertical: 5 }
const MIN_WRAP_PX = 84

/** One line if it fits into `maxWidth`; else the subject above the state. */
function centredMark(mark: StateMark, x: number, maxWidth: number, context: LayoutContext): PlacedMark {
  const { smallWidthOf, columns } = context
  const { of: subjectName, state } = mark
  const subject = subjectName === '' ? '' : `${subjectName} `
  const wrapLines = (text: string) => (text ? wrap(text, Math.max(MIN_WRAP_PX, columns.columnWidth), smallWidthOf) : [])
  const fitsOneLine = smallWidthOf(`${subjectName} ${state}`) + 2 * PADDING_PX.oneLine <= maxWidth
  const lines = fitsOneLine
    ? [{ subject, state }]
    : [
        ...wrapLines(subject).map((line) => ({ subject: line, state: '' })),
        ...wrapLines(state).map((line) => ({ subject: '', state: line })),
      ]
  const padding = lines.length > 1 ? PADDING_PX.wrapped : PADDING_PX.oneLine
  const width = Math.max(...lines.map((line) => smallWidthOf((line.subject + line.state).trim()))) + 2 * padding
  return { mark, x, lines, width, left: x - width / 2, height: lines.length * MARK_LINE_PX + PADDING_PX.vertical }
}

const PREFERRED_ARROW_LENGTH_PX = 30
/** Leaves room for an arrow with its badge between two marks. */
const MARK_GAP_PX = MIN_ARROW_PX + BADGE_CLEARANCE_PX + 1

/** The mark's left edge, shifted to leave room for arrows to both neighbouring lifelines, if that is possible. */
function preferredLeft(mark: PlacedMark, lifelineXs: readonly number[]): number {
  const minLeft = (lifelineXs.findLast((x) => x < mark.x) ?? -Infinity) + PREFERRED_ARROW_LENGTH_PX
  const maxLeft = (lifelineXs.find((x) => x > mark.x) ?? Infinity) - PREFERRED_ARROW_LENGTH_PX - mark.width
  return minLeft > maxLeft ? mark.left : clamp(mark.left, minLeft, maxLeft)
}

/** Separates marks in two passes: pushes them right to leave room for arrows, then back left to end before `maxX`. */
function pushApart(
  marks: readonly PlacedMark[],
  lifelineXs: readonly number[],
  minX: number,
  maxX: number,
): PlacedMark[] {
  const moved = marks.map((mark) => ({ ...mark, left: preferredLeft(mark, lifelineXs) }))
  let freeFromX = minX
  for (const mark of moved) {
    mark.left = Math.max(freeFromX, mark.left)
    freeFromX = mark.left + mark.width + MARK_GAP_PX
  }
  let freeUntilX = maxX
  for (const mark of moved.toReversed()) {
    // In a crowded row a mark may pass `minX`, but it stays inside the picture.
    mark.left = clamp(mark.left, BORDER_MARGIN_PX, freeUntilX - mark.width)
    freeUntilX = mark.left - MARK_GAP_PX
  }
  return moved
}

/** Places the arrows of a row between its marks. A hop within one lifeline, or to a hidden one, gets no arrow. */
export function placeHops(row: DiagramRow, marks: readonly PlacedMark[], columns: Columns): readonly PlacedHop[] {
  const placed = row.hops.flatMap((hop): PlacedHop[] => {
    const [senderX, receiverX] = [columns.x(hop.from), columns.x(hop.to)]
    if (senderX === undefined || receiverX === undefined || senderX === receiverX) return []
    const direction = Math.sign(receiverX - senderX)
    const senderMark = marks.find(({ x }) => x === senderX)
    const receiverMark = marks.find(({ x }) => x === receiverX)
    const startX = senderMark ? sideOfMark(senderMark, direction) : senderX
    const tipX = receiverMark ? sideOfMark(receiverMark, -direction) : receiverX
    // The badge sits on the sender's lifeline, or beside the mark that is there.
    const badgeX = senderMark ? startX + direction * BADGE_CLEARANCE_PX : senderX
    const hasRoomForBadge = (tipX - badgeX) * direction >= MIN_ARROW_PX
    const step = hasRoomForBadge ? hop.step : null
    return [{ hop, senderX, receiverX, direction, tailX: step === null ? startX : badgeX, tipX, step }]
  })
  // In a chain A → B → C, the second arrow's badge would cover the tip of the first, so we shorten the first.
  const hasBadgeAt = (x: number): boolean => placed.some(({ tailX, step }) => step !== null && tailX === x)
  return placed.map((hop) =>
    hasBadgeAt(hop.tipX) ? { ...hop, tipX: hop.tipX - hop.direction * BADGE_CLEARANCE_PX } : hop,
  )
}

/** The x of a mark's right edge for direction 1, and of its left edge for -1. */
export const sideOfMark = ({ left, width }: PlacedMark, direction: number): number =>
  direction > 0 ? left + width : left
