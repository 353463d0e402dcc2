/**
 * Places the names of many symbols: near their symbols, and never on a text, on a control or on each other. A line leads
 * from each name to its symbol.
 */
import type { PagePosition } from '../diagram/types.ts'

export interface NameRequest {
  readonly text: string
  /** Symbols that share the name. */
  readonly places: readonly PagePosition[]
  /** Width of the name, px. */
  readonly width: number
}

export interface Point {
  readonly x: number
  readonly y: number
}

export type Line = readonly [from: Point, to: Point]

export interface PlacedName extends PagePosition {
  readonly text: string
  /** From the name to its symbol; null if the name touches it. */
  readonly leader: Line | null
}

export interface Room {
  /** Names stay within this area. */
  readonly within: PagePosition
  /** Texts and controls, which are never covered. */
  readonly taken: readonly PagePosition[]
  /** Arrows, which are covered only if there is no other room. */
  readonly lines?: readonly Line[]
  /** Whether something lies above the drawing there. */
  readonly isCovered?: (place: PagePosition) => boolean
}

export const NAME_HEIGHT = 20
/** Minimum distance of a name from its symbol, and from texts and other names. */
const BESIDE_PX = 8
const AIR_PX = 3
/** Distances between positions that are tried, and the maximum distance from the symbol. */
const STEP_X = 24
const STEP_Y = 8
const REACH_PX = 168
/** Costs in px of distance: a name on another symbol, on an arrow, or on its own symbol; a leader across a text. */
const ON_SIGN = 60
const ON_LINE = 30
const ON_OWN = 90
const ACROSS_TEXT = 50
/** Cost of a name above or below its symbol instead of beside it. */
const NOT_LEVEL = 12
/** Symbols wider than this, as a zig-zag, carry their name. */
const WIDE_PX = 200

function right({ left, width }: PagePosition): number {
  return left + width
}

function bottom({ top, height }: PagePosition): number {
  return top + height
}

export function overlap(a: PagePosition, b: PagePosition, air = 0): boolean {
  return a.left < right(b) + air && b.left < right(a) + air && a.top < bottom(b) + air && b.top < bottom(a) + air
}

/** Whether a line runs through an area (its part within the area's width is clipped to its height). */
function runsThrough([from, to]: Line, place: PagePosition): boolean {
  let [low, high] = [0, 1]
  for (const [start, by, least, most] of [
    [from.x, to.x - from.x, place.left, right(place)],
    [from.y, to.y - from.y, place.top, bottom(place)],
  ] as const) {
    if (by === 0) {
      if (start < least || start > most) return false
      continue
    }
    const ends = [(least - start) / by, (most - start) / by] as const
    low = Math.max(low, Math.min(...ends))
    high = Math.min(high, Math.max(...ends))
  }
  return low < high
}

function clamped(value: number, least: number, most: number): number {
  return Math.min(most, Math.max(least, value))
}

/** The shortest line from a name to a symbol; level if they are side by side. */
function leaderTo(name: PagePosition, sign: PagePosition): Line {
  const x = clamped(name.left + name.width / 2, sign.left, right(sign))
  const y = clamped(name.top + name.height / 2, sign.top, bottom(sign))
  return [
    { x: clamped(x, name.left, right(name)), y: clamped(y, name.top, bottom(name)) },
    { x, y },
  ]
}

function isAt({ x, y }: Point, place: PagePosition): boolean {
  return x >= place.left && x <= right(place) && y >= place.top && y <= bottom(place)
}

function lengthOf([from, to]: Line): number {
  return Math.hypot(from.x - to.x, from.y - to.y)
}

function boundsOf(places: readonly PagePosition[]): PagePosition {
  const left = Math.min(...places.map((place) => place.left))
  const top = Math.min(...places.map((place) => place.top))
  return { left, top, width: Math.max(...places.map(right)) - left, height: Math.max(...places.map(bottom)) - top }
}

/** Positions around the symbols, and on a wide symbol along it. */
function* candidates({ places, width }: NameRequest): Generator<PagePosition> {
  const bounds = boundsOf(places)
  const isWide = bounds.width > WIDE_PX
  const from = isWide ? bounds.left : bounds.left - BESIDE_PX - width - REACH_PX
  const to = isWide ? right(bounds) - width : right(bounds) + BESIDE_PX + REACH_PX
  const xs = [right(bounds) + BESIDE_PX, bounds.left - BESIDE_PX - width]
  for (let x = from; x <= to; x += STEP_X) xs.push(x)
  const middle = bounds.top + bounds.height / 2 - NAME_HEIGHT / 2
  const far = bounds.height / 2 + (isWide ? NAME_HEIGHT : REACH_PX / 2)
  for (let by = 0; by <= far; by += STEP_Y) {
    for (const top of by === 0 ? [middle] : [middle - by, middle + by]) {
      for (const left of xs) yield { left, top, width, height: NAME_HEIGHT }
    }
  }
}

/** Places names one after the other: the first symbol of each kind before any second one. Omits names without room. */
export function placedNames(requests: readonly NameRequest[], room: Room): readonly PlacedName[] {
  const seen = new Set<string>()
  const first = requests.filter(({ text }) => !seen.has(text) && seen.add(text))
  const placed: PlacedName[] = []
  for (const request of [...first, ...requests.filter((each) => !first.includes(each))]) {
    const others = requests.flatMap((each) => (each === request ? [] : each.places))
    const found = best(request, room, placed, others)
    if (found) placed.push(found)
  }
  return placed
}

function best(
  request: NameRequest,
  { within, taken, lines = [], isCovered = () => false }: Room,
  placed: readonly PlacedName[],
  signs: readonly PagePosition[],
): PlacedName | null {
  let least = Infinity
  let found: PlacedName | null = null
  const isInside = (name: PagePosition): boolean =>
    name.left >= within.left + AIR_PX &&
    right(name) <= right(within) - AIR_PX &&
    name.top >= within.top &&
    bottom(name) <= bottom(within)
  const bounds = boundsOf(request.places)
  for (const name of candidates(request)) {
    if (!isInside(name)) continue
    const leaders = request.places.map((place) => leaderTo(name, place))
    const leader = leaders.reduce((a, b) => (lengthOf(b) < lengthOf(a) ? b : a))
    const isWide = bounds.width > WIDE_PX
    const off = Math.abs(name.top + name.height / 2 - bounds.top - bounds.height / 2)
    const isLevel = leader[0].y === leader[1].y
    let cost = Math.max(BESIDE_PX, lengthOf(leader)) + off * (isWide ? 2 : 0.05) + (isLevel || isWide ? 0 : NOT_LEVEL)
    if (cost >= least) continue
    if (placed.some((other) => overlap(name, other, AIR_PX)) || taken.some((text) => overlap(name, text, AIR_PX))) {
      continue
    }
    // The end of a leader on another symbol would seem to name that one.
    cost += ON_SIGN * signs.filter((sign) => isAt(leader[1], sign)).length
    cost += ON_SIGN * signs.filter((sign) => sign.width < WIDE_PX && overlap(name, sign)).length
    cost += ON_OWN * request.places.filter((sign) => sign.width < WIDE_PX && overlap(name, sign)).length
    cost += ON_LINE * lines.filter((line) => runsThrough(line, name)).length
    cost += ACROSS_TEXT * [...taken, ...placed].filter((text) => runsThrough(leader, text)).length
    if (cost >= least || isCovered(name)) continue
    least = cost
    found = { ...name, text: request.text, leader: lengthOf(leader) > 1 ? leader : null }
  }
  return found
}
