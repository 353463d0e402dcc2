/**
 * Places the landing page's explanation card below or above the arrow of message `n` (from 1), within `sequenceArea`.
 * Each arrow has a badge with its number in the middle. The card avoids the badges of later messages.
 */
import { clamp } from '#base/clamp.ts'
import type { StoryMessage } from '#derive/story/messages.ts'
import type { Bounds, StoryLayout } from './places.ts'
import type { Grid } from './sequence.ts'

export interface CardPlace extends Bounds {
  /** Position of the card's pointer from its left edge, px. */
  readonly tip: number
  readonly isAbove: boolean
}

/** Minimum distance between the card and a badge. */
const CLEARANCE_PX = 8
/** Covering a badge is as bad as shifting the card sideways by so much. */
const COVERED_BADGE_COST_PX = 72
const SEARCH_PX = { maxShift: 144, step: 4 }
/** Distance from the arrow to the card. In the roomy layout, the arrow has its label above it. */
const GAP_PX = { tight: { below: 20, above: 20 }, roomy: { below: 26, above: 40 } }
/** How far the card may reach below the area. */
const OVERHANG_PX = { stacked: 12, sideBySide: 32 }
/** Distance of the pointer from the card's round corners, px. */
const CORNER_PX = 20

/** Whether the card covers the badge of a message. */
export function isCovered(message: StoryMessage, grid: Grid, card: Bounds): boolean {
  const [x, y] = [(grid.laneX(message.from) + grid.laneX(message.to)) / 2, grid.rowY(message.step)]
  const reach = grid.radius + CLEARANCE_PX
  return x > card.left - reach && x < card.right + reach && y > card.top - reach && y < card.bottom + reach
}

export function cardPlace(
  messages: readonly StoryMessage[],
  n: number,
  { sequenceArea, isStacked }: StoryLayout,
  grid: Grid,
  { width, height }: { readonly width: number; readonly height: number },
): CardPlace {
  const { from, to } = messages[n - 1] as StoryMessage
  const middle = (grid.laneX(from) + grid.laneX(to)) / 2
  const gap = grid.isTight ? GAP_PX.tight : GAP_PX.roomy
  const maxBottom = sequenceArea.bottom + (isStacked ? OVERHANG_PX.stacked : OVERHANG_PX.sideBySide)
  const isAbove = grid.rowY(n) + gap.below + height > maxBottom
  const top = isAbove ? grid.rowY(n) - gap.above - height : grid.rowY(n) + gap.below
  const at = (left: number): Bounds => ({ left, top, right: left + width, bottom: top + height })
  // The card stays inside the area, and its pointer, at the arrow's middle, stays clear of its corners.
  const minLeft = Math.max(sequenceArea.left, middle + CORNER_PX - width)
  const maxLeft = Math.min(sequenceArea.right - width, middle - CORNER_PX)
  const centredLeft = middle - width / 2
  const coveredBadges = (left: number) => messages.slice(n).filter((later) => isCovered(later, grid, at(left))).length
  const cost = (left: number): number => Math.abs(left - centredLeft) + COVERED_BADGE_COST_PX * coveredBadges(left)
  let best = clamp(centredLeft, minLeft, maxLeft)
  for (let shift = -SEARCH_PX.maxShift; shift <= SEARCH_PX.maxShift; shift += SEARCH_PX.step) {
    const left = clamp(centredLeft + shift, minLeft, maxLeft)
    if (cost(left) < cost(best)) best = left
  }
  return { ...at(best), tip: middle - best, isAbove }
}
