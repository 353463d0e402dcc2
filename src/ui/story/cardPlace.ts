/** Places the landing page's explanation card below or above the arrow of message `n`, within the area `sequenceArea`. */
import type { StoryMessage } from '#derive/story/messages.ts'
import type { Bounds, StoryLayout } from './places.ts'
import type { Grid } from './sequence.ts'

export interface CardPlace extends Bounds {
  /** Position of the card's pointer from its left edge, px. */
  readonly tip: number
  readonly isAbove: boolean
}

/** Minimum distance between the card and a number. */
const CLEARANCE_PX = 8
/** Maximum sideways shift of the card that is accepted to uncover another number, px. */
const SHIFT_PER_NUMBER_PX = 72
/** Distance of the pointer from the card's round corners, px. */
const CORNER = 20

/** Whether the card covers the number of a later message. */
export function isCovered(message: StoryMessage, grid: Grid, card: Bounds): boolean {
  const [x, y] = [(grid.laneX(message.from) + grid.laneX(message.to)) / 2, grid.rowY(message.step)]
  const by = grid.radius + CLEARANCE_PX
  return x > card.left - by && x < card.right + by && y > card.top - by && y < card.bottom + by
}

export function cardPlace(
  narrated: readonly StoryMessage[],
  n: number,
  { sequenceArea, isStacked }: StoryLayout,
  grid: Grid,
  { width, height }: { readonly width: number; readonly height: number },
): CardPlace {
  const { from, to } = narrated[n - 1] as StoryMessage
  const middle = (grid.laneX(from) + grid.laneX(to)) / 2
  const gap = grid.isTight ? 20 : 26
  const isAbove = grid.rowY(n) + gap + height > sequenceArea.bottom + (isStacked ? 12 : 32)
  const top = isAbove ? grid.rowY(n) - gap - (grid.isTight ? 0 : 14) - height : grid.rowY(n) + gap
  const at = (left: number): Bounds => ({ left, top, right: left + width, bottom: top + height })
  const clampLeft = (left: number): number =>
    Math.max(sequenceArea.left, middle + CORNER - width, Math.min(sequenceArea.right - width, middle - CORNER, left))
  // Tries sideways shifts, weighing the distance from the arrow against the later messages' numbers that are covered.
  const cost = (left: number): number =>
    Math.abs(left - (middle - width / 2)) +
    SHIFT_PER_NUMBER_PX * narrated.slice(n).filter((message) => isCovered(message, grid, at(left))).length
  let best = clampLeft(middle - width / 2)
  for (let by = -SHIFT_PER_NUMBER_PX * 2; by <= SHIFT_PER_NUMBER_PX * 2; by += 4) {
    const left = clampLeft(middle - width / 2 + by)
    if (cost(left) < cost(best)) best = left
  }
  return { ...at(best), tip: middle - best, isAbove }
}
