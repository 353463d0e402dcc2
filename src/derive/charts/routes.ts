/**
 * Routes the arrows of a state chart and places their labels, for layout.ts. Both work by listing candidates and taking
 * the cheapest. A route has right angles and at most two bends. Its cost is its length plus penalties: 100 px with a
 * bend and a crossing (235) lose to 130 px with two bends (220). A straight route wins whenever it is not blocked.
 * A port is a position on a box's edge where an arrow can end.
 */
import {
  contains,
  inflateRect,
  isHorizontal,
  lengthOf,
  overlaps,
  type Point,
  type Rect,
  segmentsOf,
  SMALL_TEXT,
  estimateTextWidth,
  wrapChartText,
} from './geometry.ts'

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

export interface Label extends Rect {
  readonly lines: readonly string[]
}

/** Costs of a route, in px of length. A route is `blocked` if it runs along another line. */
const COST = { bend: 45, crossing: 90, offCentre: 0.6, blocked: 5000, throughSolid: 50_000 }
/** Arrows that run side by side keep this distance. */
const LINE_SPACING = 9
/** Minimum length of a segment, so that an arrowhead fits. */
const MIN_SEGMENT = 12
/** Ends of arrows keep clear of the round corners. */
const CORNER = 9
const PORT_STEP = 7
/** In port steps from the middle of an edge; sparser further out. */
const PORT_OFFSETS = [0, -1, 1, -2, 2, -4, 4, -6, 6, -9, 9, -13, 13, -20, 20]
/** Gap between an arrow and a box or label beside it. */
const CLEARANCE = 3
const LABEL_PX = { padding: 2, searchStep: 6, minAlongSegment: 30 }
const MAX_ROUTES = 30
const LABEL_WIDTHS = [170, 125, 100, 84, 68, 52]
const MAX_LABEL_LINES = 3
/** A label should have few lines, and stand near the middle of a long segment, away from other arrows. */
const LABEL_COST = { perLine: 15, perPxOffCentre: 0.3, bonusPerPx: 0.2, maxBonusPx: 100, nearOtherLine: 25 }

const point = (x: number, y: number): Point => ({ x, y })

/** Swaps x and y, so that the code for horizontal routes also finds the vertical ones. */
const flipped = ({ x, y }: Point): Point => ({ x: y, y: x })
const flippedRect = ({ left, top, right, bottom }: Rect): Rect => ({
  left: top,
  top: left,
  right: bottom,
  bottom: right,
})

/** Returns the ports on an edge between two coordinates, from its middle outwards. */
function ports(from: number, to: number): readonly number[] {
  const middle = Math.round((from + to) / 2)
  return PORT_OFFSETS.map((steps) => middle + steps * PORT_STEP).filter(
    (port) => port >= from + CORNER && port <= to - CORNER,
  )
}

interface Route {
  readonly points: readonly Point[]
  readonly cost: number
}

/** The left or right edge of a box, whichever faces `x`; NaN if `x` lies within it. */
const edgeFacing = (box: Rect, x: number): number => (x < box.left ? box.left : x > box.right ? box.right : NaN)
const topOrBottomFacing = (box: Rect, y: number): number => edgeFacing(flippedRect(box), y)
const offCentre = (port: number, from: number, to: number): number => Math.abs(port - (from + to) / 2) * COST.offCentre

/** Straight routes between boxes that stand side by side. `shift` moves the best one, to make room for its reverse. */
function straightRoutes(a: Rect, b: Rect, shift: number): readonly Route[] {
  const [top, bottom] = [Math.max(a.top, b.top), Math.min(a.bottom, b.bottom)]
  if (a.left < b.right && b.left < a.right) return []
  const [from, to] = [edgeFacing(a, b.left), edgeFacing(b, a.left)]
  return ports(top, bottom).map((y) => ({
    points: [point(from, y), point(to, y)],
    cost: Math.abs(to - from) + offCentre(y - shift, top, bottom),
  }))
}

/** Routes that leave `a` sideways, and bend once into the top or bottom of `b` or twice into its side. */
function bentRoutes(a: Rect, b: Rect, channels: readonly number[]): readonly Route[] {
  const routes: Route[] = []
  const [sidePorts, topPorts] = [ports(b.top, b.bottom), ports(b.left, b.right)]
  // A segment that is too short or starts inside a box has the length NaN, and its route is dropped.
  const length = (from: number, to: number): number => (Math.abs(to - from) >= MIN_SEGMENT ? Math.abs(to - from) : NaN)
  for (const y of ports(a.top, a.bottom)) {
    const startCost = offCentre(y, a.top, a.bottom) + COST.bend
    const endY = topOrBottomFacing(b, y)
    for (const x of topPorts) {
      const cost = startCost + length(edgeFacing(a, x), x) + length(y, endY) + offCentre(x, b.left, b.right)
      if (!Number.isNaN(cost)) routes.push({ points: [point(edgeFacing(a, x), y), point(x, y), point(x, endY)], cost })
    }
    for (const x of channels) {
      const [from, to] = [edgeFacing(a, x), edgeFacing(b, x)]
      for (const end of sidePorts) {
        const cost =
          startCost + COST.bend + length(from, x) + length(y, end) + length(x, to) + offCentre(end, b.top, b.bottom)
        if (!Number.isNaN(cost))
          routes.push({ points: [point(from, y), point(x, y), point(x, end), point(to, end)], cost })
      }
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
    const [narrow, wide] = [widened(CLEARANCE), widened(LINE_SPACING - 1)]
    if (solids.some((solid) => overlaps(narrow, solid))) return COST.throughSolid
    for (const line of segments) {
      if (isHorizontal(line) === isHorizontal(segment)) cost += overlaps(wide, inflateRect(line, 1)) ? COST.blocked : 0
      else cost += overlaps(narrow, line) ? COST.crossing : 0
    }
  }
  return cost
}

/** Yields the straight routes from `a` to `b`, then the bent ones, each by cost; if all are blocked, the least bad. */
export function* routesBetween(
  a: Rect,
  b: Rect,
  space: RoutingSpace,
  hasReverse: boolean,
): Generator<readonly Point[]> {
  const reverseGap = hasReverse ? PORT_STEP : 0
  const shift = (isForward: boolean): number => (isForward ? -reverseGap : reverseGap)
  const [flippedA, flippedB] = [flippedRect(a), flippedRect(b)]
  const flipBack = (routes: readonly Route[]): readonly Route[] =>
    routes.map(({ points, cost }) => ({ points: points.map(flipped), cost }))
  const byCost = (one: Route, other: Route): number => one.cost - other.cost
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
  for (const { points } of bent.filter(isClear).sort(byCost).slice(0, MAX_ROUTES)) yield points
  const [cheapest] = [...straight, ...bent].sort(byCost)
  if (cheapest && !isClear(cheapest)) yield cheapest.points
}

/** Places of a label on both sides of a segment of its arrow, with their distance from the segment's middle. */
function labelCandidates(segment: Rect, width: number, height: number): readonly (readonly [Rect, number])[] {
  if (!isHorizontal(segment)) {
    // Text has no margin at its sides. To keep it off a vertical line, place a wider label and trim it afterwards.
    const sideways = labelCandidates(flippedRect(segment), height, width + 2 * LABEL_PX.padding)
    return sideways.map(([place, distance]) => [widenRect(flippedRect(place), -LABEL_PX.padding), distance])
  }
  const reach = Math.max(0, (lengthOf(segment) - Math.min(width, LABEL_PX.minAlongSegment)) / 2)
  const places: [Rect, number][] = []
  for (let distance = 0; distance <= reach; distance += LABEL_PX.searchStep)
    for (const offset of new Set([-distance, distance]))
      for (const top of [segment.top - CLEARANCE - height, segment.top + CLEARANCE]) {
        const left = Math.round((segment.left + segment.right - width) / 2 + offset)
        places.push([{ left, top, right: left + width, bottom: top + height }, distance])
      }
  return places
}

const widenRect = (rect: Rect, by: number): Rect => ({ ...rect, left: rect.left - by, right: rect.right + by })

/** The best free place for a text beside an arrow, or null. `space` includes the arrow itself. */
export function labelBeside(points: readonly Point[], text: string, space: RoutingSpace): Label | null {
  const own = segmentsOf(points)
  const others = space.segments.filter((line) => !own.some((segment) => contains(segment, line)))
  const taken = [...space.solids, ...space.segments]
  let best: { readonly label: Label; readonly cost: number } | null = null
  for (const maxWidth of LABEL_WIDTHS) {
    const lines = wrapChartText(text, SMALL_TEXT.size, maxWidth)
    if (lines.length > MAX_LABEL_LINES) break
    const width = Math.max(...lines.map((line) => estimateTextWidth(line, SMALL_TEXT.size)))
    for (const segment of own)
      for (const [place, distance] of labelCandidates(segment, width, lines.length * SMALL_TEXT.line)) {
        const lengthBonus = Math.min(lengthOf(segment), LABEL_COST.maxBonusPx) * LABEL_COST.bonusPerPx
        let cost = lines.length * LABEL_COST.perLine + distance * LABEL_COST.perPxOffCentre - lengthBonus
        if ((best && cost >= best.cost) || !contains(space.area, place)) continue
        const padded = inflateRect(place, LABEL_PX.padding)
        if (taken.some((rect) => overlaps(padded, rect))) continue
        // Close to another line, it could be taken for that line's label.
        if (others.some((line) => overlaps(inflateRect(place, LINE_SPACING), line))) cost += LABEL_COST.nearOtherLine
        if (!best || cost < best.cost) best = { label: { ...place, lines }, cost }
      }
  }
  return best?.label ?? null
}
