/**
 * Routes an arrow of a state chart by listing candidates in order of cost. A route has right angles and at most two
 * bends. Its cost is its length plus penalties for bends and crossings, so that a short detour beats a crossing. A
 * straight route wins unless it is blocked. A port is a position on a box's edge where an arrow can end.
 *
 * The helpers only make routes that leave a box sideways. For the others, we flip (swap x and y) before and after.
 */
import { clamp } from '#base/clamp.ts'
import { flippedRect, inflateRect, isHorizontal, overlaps, type Point, type Rect, segmentsOf } from './geometry.ts'

/** The obstacles and the free space that a new arrow or label must respect. */
export interface RoutingSpace {
  readonly area: Rect
  /** Boxes, titles and labels: nothing may cross them. */
  readonly solids: readonly Rect[]
  /** Segments of arrows and of the outlines of frames: an arrow may cross them, a label may not. */
  readonly segments: readonly Rect[]
  /** Free columns and rows between the boxes, along which an arrow can run. */
  readonly channels: { readonly x: readonly number[]; readonly y: readonly number[] }
}

/** Costs of a route, in px of length. A route is `blocked` if it runs along another line. */
const COST = { bend: 45, crossing: 90, offCentrePerPx: 0.6, blocked: 5000, throughSolid: 50_000 }
/** Arrows that run side by side keep this distance. */
export const LINE_SPACING = 9
/** Minimum length of a segment, so that an arrowhead fits. */
const MIN_SEGMENT = 12
/** Ends of arrows keep clear of the round corners. */
const CORNER_CLEARANCE = 9
const PORT_STEP = 7
/** In port steps from the middle of an edge; sparser further out. */
const PORT_OFFSETS = [0, -1, 1, -2, 2, -4, 4, -6, 6, -9, 9, -13, 13, -20, 20]
/** Gap between an arrow and a box or label beside it. */
export const CLEARANCE = 3
const MAX_BENT_ROUTES = 30

const point = (x: number, y: number): Point => ({ x, y })

/** Yields the straight routes from `a` to `b`, then the bent ones, each by cost; if all are blocked, the least bad. */
export function* routesBetween(a: Rect, b: Rect, space: RoutingSpace, hasReverse: boolean) {
  // If there is also an arrow from `b` to `a`, the two prefer opposite sides of the middle.
  const shiftPx = hasReverse ? PORT_STEP : 0
  const shift = (isForward: boolean): number => (isForward ? -shiftPx : shiftPx)
  const [flippedA, flippedB] = [flippedRect(a), flippedRect(b)]
  const flipBack = (routes: readonly Route[]): readonly Route[] =>
    routes.map(({ points, cost }) => ({ points: points.map(({ x, y }) => point(y, x)), cost }))
  const byCost = (first: Route, second: Route): number => first.cost - second.cost
  const withCollisionCost = ({ points, cost }: Route): Route => ({ points, cost: cost + collisionCost(points, space) })
  const isClear = ({ cost }: Route): boolean => cost < COST.blocked
  const straight = [
    ...straightRoutes(a, b, shift(a.left < b.left)),
    ...flipBack(straightRoutes(flippedA, flippedB, shift(a.top < b.top))),
  ].map(withCollisionCost)
  for (const { points } of straight.filter(isClear).sort(byCost)) yield points
  // Most arrows are straight, so the many bent routes are only made on demand.
  const bent = [
    ...bentRoutes(a, b, space.channels.x),
    ...flipBack(bentRoutes(flippedA, flippedB, space.channels.y)),
  ].map(withCollisionCost)
  for (const { points } of bent.filter(isClear).sort(byCost).slice(0, MAX_BENT_ROUTES)) yield points
  const [cheapest] = [...straight, ...bent].sort(byCost)
  if (cheapest && !isClear(cheapest)) yield cheapest.points
}

/** Returns the ports on an edge between two coordinates, from its middle outwards. */
function ports(from: number, to: number): readonly number[] {
  const middle = Math.round((from + to) / 2)
  const avoidsCorners = (port: number): boolean => port >= from + CORNER_CLEARANCE && port <= to - CORNER_CLEARANCE
  return PORT_OFFSETS.map((steps) => middle + steps * PORT_STEP).filter(avoidsCorners)
}

interface Route {
  readonly points: readonly Point[]
  readonly cost: number
}

/** The left or right edge of a box, whichever faces `x`; `x` itself if it lies within the box. */
const edgeFacing = (box: Rect, x: number): number => clamp(x, box.left, box.right)
const offCentreCost = (port: number, from: number, to: number): number =>
  Math.abs(port - (from + to) / 2) * COST.offCentrePerPx

/** Straight routes between boxes that stand side by side. `shift` moves the best one, to make room for its reverse. */
function straightRoutes(a: Rect, b: Rect, shift: number): readonly Route[] {
  const [top, bottom] = [Math.max(a.top, b.top), Math.min(a.bottom, b.bottom)]
  const areSideBySide = a.left >= b.right || b.left >= a.right
  if (!areSideBySide) return []
  const [from, to] = [edgeFacing(a, b.left), edgeFacing(b, a.left)]
  return ports(top, bottom).map((y) => ({
    points: [point(from, y), point(to, y)],
    cost: Math.abs(to - from) + offCentreCost(y - shift, top, bottom),
  }))
}

/** Routes that leave `a` sideways, and bend once into the top or bottom of `b` or twice into its side. */
function bentRoutes(a: Rect, b: Rect, channels: readonly number[]): readonly Route[] {
  const routes: Route[] = []
  const gapTo = (box: Rect, x: number): number => Math.abs(x - edgeFacing(box, x))
  const topOrBottomPorts = ports(b.left, b.right).filter((x) => gapTo(a, x) >= MIN_SEGMENT)
  const usableChannels = channels.filter((x) => gapTo(a, x) >= MIN_SEGMENT && gapTo(b, x) >= MIN_SEGMENT)
  for (const y of ports(a.top, a.bottom)) {
    const startCost = offCentreCost(y, a.top, a.bottom) + COST.bend
    const toFirstBend = (x: number) => [point(edgeFacing(a, x), y), point(x, y)]
    // One bend: across to a port of the top or bottom of `b`, then to that edge.
    const edgeY = clamp(y, b.top, b.bottom)
    for (const x of Math.abs(edgeY - y) >= MIN_SEGMENT ? topOrBottomPorts : []) {
      const cost = startCost + gapTo(a, x) + Math.abs(edgeY - y) + offCentreCost(x, b.left, b.right)
      routes.push({ points: [...toFirstBend(x), point(x, edgeY)], cost })
    }
    // Two bends: across to a channel, along it, and across to a port of the side of `b`.
    const sidePorts = ports(b.top, b.bottom).filter((endY) => Math.abs(endY - y) >= MIN_SEGMENT)
    for (const x of usableChannels)
      for (const endY of sidePorts) {
        const cost =
          startCost + COST.bend + gapTo(a, x) + Math.abs(endY - y) + gapTo(b, x) + offCentreCost(endY, b.top, b.bottom)
        routes.push({ points: [...toFirstBend(x), point(x, endY), point(edgeFacing(b, x), endY)], cost })
      }
  }
  return routes
}

function collisionCost(points: readonly Point[], { solids, segments }: RoutingSpace): number {
  let cost = 0
  for (const segment of segmentsOf(points)) {
    // Widened across its direction only, so that it may touch the boxes at its ends.
    const widened = (by: number): Rect =>
      isHorizontal(segment)
        ? { ...segment, top: segment.top - by, bottom: segment.bottom + by }
        : { ...segment, left: segment.left - by, right: segment.right + by }
    // The last px of the line spacing comes from inflating the other line below.
    const [withClearance, withLineSpacing] = [widened(CLEARANCE), widened(LINE_SPACING - 1)]
    if (solids.some((solid) => overlaps(withClearance, solid))) return COST.throughSolid
    for (const line of segments) {
      if (isHorizontal(line) === isHorizontal(segment))
        cost += overlaps(withLineSpacing, inflateRect(line, 1)) ? COST.blocked : 0
      else cost += overlaps(withClearance, line) ? COST.crossing : 0
    }
  }
  return cost
}
