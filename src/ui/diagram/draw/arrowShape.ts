/** Computes the paths of an arrow from its ends: line, head, remaining way. Pure functions. */
import type { Arrow } from '#derive/diagram/geometry.ts'
import { short } from './pen.ts'
import type { Pose } from './shapes.ts'

export interface Ends {
  readonly x0: number
  readonly y0: number
  readonly x1: number
  readonly y1: number
}

export interface ArrowShape {
  readonly line: string
  /** Remaining way of a message that is in flight or lost; else empty. */
  readonly rest: string
  readonly head: Pose
}

/**
 * Distances from a lane, px: the line starts at the edge of the sender's dot, and the head's tip ends before the
 * receiver's dot.
 */
const DOT = 4.5
const TIP = 7.5
const HEAD = 10

/** Visible heights, in the coordinates of the ends. */
export interface Span {
  readonly top: number
  readonly bottom: number
}

/**
 * A line is shortened at its start by whole multiples of this length. It is a multiple of every dash period, so the
 * dashes keep their positions. Dashed lines cost time for their whole length, even outside the view, and lines between
 * thousands of messages of one instant are thousands of rows long.
 */
const CUT_PX = 3960

/** The visible part of a line, as start and end in px along it. */
function seen(from: number, to: number, ends: Ends, uy: number, { top, bottom }: Span): readonly [number, number] {
  if (uy <= 0) return [from, to]
  const above = Math.max(0, (top - ends.y0) / uy - from)
  return [from + Math.floor(above / CUT_PX) * CUT_PX, Math.min(to, (bottom - ends.y0) / uy)]
}

function lengthOf({ x0, y0, x1, y1 }: Ends): number {
  return Math.sqrt((x1 - x0) ** 2 + (y1 - y0) ** 2) || 1
}

/** Distance of the head's tip from the sender, px. */
function tipOf(length: number, phase: Arrow['phase'], head: number, dots: boolean): number {
  return phase === 'delivered' ? length - (dots ? TIP : 1) : length * head
}

/** Position and direction of the head alone: an arrow within a beam has no line. */
export function headPose(ends: Ends, phase: Arrow['phase'], head: number, dots: boolean): Pose {
  const length = lengthOf(ends)
  const ux = (ends.x1 - ends.x0) / length
  const uy = (ends.y1 - ends.y0) / length
  const tip = tipOf(length, phase, head, dots)
  return { x: ends.x0 + ux * tip, y: ends.y0 + uy * tip, ux, uy }
}

export function arrowShape(
  ends: Ends,
  phase: Arrow['phase'],
  head: number,
  dots: boolean,
  span: Span = { top: -Infinity, bottom: Infinity },
): ArrowShape {
  const { x0, y0 } = ends
  const length = lengthOf(ends)
  const pose = headPose(ends, phase, head, dots)
  const { ux, uy } = pose
  const start = dots ? DOT : 0
  const tip = tipOf(length, phase, head, dots)
  const at = (s: number): string => `${short(x0 + ux * s)} ${short(y0 + uy * s)}`
  const lineEnd = phase === 'lost' ? tip - 8 : tip - HEAD + 1
  const between = (from: number, to: number): string => {
    const [s0, s1] = seen(from, to, ends, uy, span)
    return s1 > s0 ? `M${at(s0)}L${at(s1)}` : ''
  }
  const line = between(start, lineEnd)
  const restFrom = phase === 'lost' ? tip + 8 : tip
  const restTo = length - (dots ? DOT : 0)
  const rest = phase === 'delivered' ? '' : between(restFrom, restTo)
  return { line, rest, head: pose }
}
