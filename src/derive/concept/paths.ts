/** The paths along which messages move in the concept figure, an animated architecture diagram, in px. */
import { clamp } from '#base/clamp.ts'
import { pairs, sum } from 'd3'
import type { Point } from '../charts/geometry.ts'
import type { Box } from './components.ts'
import { centre, type ConceptLayout, type Rect } from './layout.ts'

/** Offset in px of a message to the right of its path, so that opposite messages do not overlap. */
const MESSAGE_OFFSET_PX = 8
const SELF_LOOP = { inset: 18, width: 34, height: 18 }

/** A message travels beside the wire (the drawn line) that joins its two boxes. Without a wire, it goes straight. */
export function messagePath(layout: ConceptLayout, from: Box, to: Box): readonly Point[] {
  const fromRect = layout.rects.get(from.id) as Rect
  if (from.id === to.id) return selfLoop(fromRect)
  const isEnd = (id: string): boolean => id === from.id || id === to.id
  // A logical wire only shows that two boxes belong to the same layer, so no message takes it.
  const wire = layout.wires.find(({ logical, a, b }) => !logical && isEnd(a) && isEnd(b))
  if (wire) return offsetPath(wire.a === from.id ? wire.points : wire.points.toReversed(), MESSAGE_OFFSET_PX)
  const toRect = layout.rects.get(to.id) as Rect
  return offsetPath([edgeTowards(fromRect, centre(toRect)), edgeTowards(toRect, centre(fromRect))], MESSAGE_OFFSET_PX)
}

/** Path within one box: out at its upper edge and in again. */
function selfLoop({ x, y, width }: Rect): readonly Point[] {
  const right = x + width - SELF_LOOP.inset
  return [
    { x: right, y },
    { x: right, y: y - SELF_LOOP.height },
    { x: right - SELF_LOOP.width, y: y - SELF_LOOP.height },
    { x: right - SELF_LOOP.width, y },
  ]
}

/** Point at which the line from a box's centre to a point crosses the edge. */
function edgeTowards(rect: Rect, to: Point): Point {
  const from = centre(rect)
  const dx = to.x - from.x
  const dy = to.y - from.y
  const fractionToEdge = (size: number, delta: number): number => size / 2 / Math.max(1e-9, Math.abs(delta))
  const fraction = Math.min(1, fractionToEdge(rect.width, dx), fractionToEdge(rect.height, dy))
  return { x: from.x + dx * fraction, y: from.y + dy * fraction }
}

/** A path shifted to the right of its direction. Its corners must be right angles: they move along both normals. */
export function offsetPath(points: readonly Point[], offsetPx: number): readonly Point[] {
  const normals = pairs(points, rightUnitNormal)
  return points.map(({ x, y }, i) => {
    const normalBefore = normals[Math.max(0, i - 1)] as Point
    const normalAfter = normals[i] ?? normalBefore
    const isCorner = normalBefore.x !== normalAfter.x || normalBefore.y !== normalAfter.y
    const shift = isCorner ? { x: normalBefore.x + normalAfter.x, y: normalBefore.y + normalAfter.y } : normalAfter
    return { x: x + shift.x * offsetPx, y: y + shift.y * offsetPx }
  })
}

function rightUnitNormal(p: Point, q: Point): Point {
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
  const segmentLengths = pairs(points, (p, q) => Math.hypot(q.x - p.x, q.y - p.y))
  let remainingPx = clamp(fraction, 0, 1) * sum(segmentLengths)
  let i = 0
  while (i < segmentLengths.length - 1 && remainingPx > (segmentLengths[i] as number)) {
    remainingPx -= segmentLengths[i] as number
    i += 1
  }
  const [p, q] = [points[i] as Point, points[i + 1] as Point]
  const length = segmentLengths[i] || 1
  const [ux, uy] = [(q.x - p.x) / length, (q.y - p.y) / length]
  const position = { x: p.x + ux * remainingPx, y: p.y + uy * remainingPx }
  return { ...position, ux, uy, travelled: [...points.slice(0, i + 1), position] }
}
