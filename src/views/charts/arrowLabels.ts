/**
 * Places the label of an arrow in a state chart. An arrow consists of horizontal and vertical segments, each given as a
 * `Rect` without thickness. We try each way to wrap the text at each place beside a segment, and take the cheapest.
 */
import { contains, flippedRect, inflateRect, isHorizontal, lengthOf, overlaps, segmentsOf } from './geometry.ts'
import type { Point, Rect } from './geometry.ts'
import { CLEARANCE, LINE_SPACING, type RoutingSpace } from './routes.ts'
import { estimateTextWidth, SMALL_TEXT, wrapChartText } from './textSizes.ts'

export interface Label extends Rect {
  readonly lines: readonly string[]
}

/** `distance`: from the middle of the arrow's segment. */
type Candidate = { readonly place: Rect; readonly distance: number }

const LABEL_PX = { padding: 2, searchStep: 6 }
/** The centre of a label stays this far from the ends of its segment, so that it clearly belongs to that segment. */
const END_MARGIN_PX = 15
const WRAP_WIDTHS_PX = [170, 125, 100, 84, 68, 52]
const MAX_LABEL_LINES = 3
/** A label should have few lines, and stand near the middle of a long segment, away from other arrows. */
const LABEL_COST = { perLine: 15, perPxOffCentre: 0.3, bonusPerSegmentPx: 0.2, maxRewardedPx: 100, nearOtherArrow: 25 }

/** The best free place for a text beside an arrow, or null. `space` has all boxes and arrows, even this one. */
export function labelBeside(points: readonly Point[], text: string, space: RoutingSpace): Label | null {
  const arrowSegments = segmentsOf(points)
  const otherArrows = space.segments.filter((line) => !arrowSegments.some((segment) => contains(segment, line)))
  const obstacles = [...space.solids, ...space.segments]
  let best: { readonly label: Label; readonly cost: number } | null = null
  for (const maxWidth of WRAP_WIDTHS_PX) {
    const lines = wrapChartText(text, SMALL_TEXT.size, maxWidth)
    if (lines.length > MAX_LABEL_LINES) break
    const width = Math.max(...lines.map((line) => estimateTextWidth(line, SMALL_TEXT.size)))
    for (const segment of arrowSegments)
      for (const { place, distance } of labelCandidates(segment, width, lines.length * SMALL_TEXT.line)) {
        const lengthBonus = Math.min(lengthOf(segment), LABEL_COST.maxRewardedPx) * LABEL_COST.bonusPerSegmentPx
        let cost = lines.length * LABEL_COST.perLine + distance * LABEL_COST.perPxOffCentre - lengthBonus
        // The cost can only rise from here, so we skip the slow collision tests if it is too high already.
        if ((best && cost >= best.cost) || !contains(space.area, place)) continue
        const padded = inflateRect(place, LABEL_PX.padding)
        if (obstacles.some((rect) => overlaps(padded, rect))) continue
        // Close to another arrow, it could be taken for that arrow's label.
        if (otherArrows.some((line) => overlaps(inflateRect(place, LINE_SPACING), line)))
          cost += LABEL_COST.nearOtherArrow
        if (!best || cost < best.cost) best = { label: { ...place, lines }, cost }
      }
  }
  return best?.label ?? null
}

/** The places on both sides of a segment. A vertical one is solved as a horizontal one, with x and y flipped. */
function labelCandidates(segment: Rect, width: number, height: number): Candidate[] {
  if (!isHorizontal(segment)) {
    // Text has no margin at its sides. To keep it off a vertical line, place a wider label and trim it afterwards.
    const sideways = labelCandidates(flippedRect(segment), height, width + 2 * LABEL_PX.padding)
    return sideways.map(({ place, distance }) => ({
      place: widenRect(flippedRect(place), -LABEL_PX.padding),
      distance,
    }))
  }
  const endMargin = Math.min(width / 2, END_MARGIN_PX)
  const maxDistance = Math.max(0, lengthOf(segment) / 2 - endMargin)
  const places: Candidate[] = []
  for (let distance = 0; distance <= maxDistance; distance += LABEL_PX.searchStep)
    for (const offset of new Set([-distance, distance]))
      for (const top of [segment.top - CLEARANCE - height, segment.top + CLEARANCE]) {
        const left = Math.round((segment.left + segment.right - width) / 2 + offset)
        places.push({ place: { left, top, right: left + width, bottom: top + height }, distance })
      }
  return places
}

const widenRect = (rect: Rect, by: number): Rect => ({ ...rect, left: rect.left - by, right: rect.right + by })
