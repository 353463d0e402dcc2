/**
 * Places the labels of moving messages in the concept figure, an animated architecture diagram. A label stands next to
 * its message, never overlaps another label, and stays outside the boxes if possible.
 */
import type { Rect } from './layout.ts'

export interface LabelRequest {
  readonly key: number
  /** Position of the message. */
  readonly x: number
  readonly y: number
  /** Direction of the message, as a unit vector. */
  readonly ux: number
  readonly uy: number
  readonly width: number
  /** Whether the label belongs to an older message: it is omitted if there is no room next to its path. */
  readonly isOptional: boolean
}

export interface PlacedLabel {
  readonly key: number
  readonly left: number
  readonly top: number
}

export const LABEL_HEIGHT_PX = 26
const GAP_PX = 13
const MARGIN = { x: 4, y: 2 }
const OFFSET_STEP_PX = LABEL_HEIGHT_PX + 4

const NEAR_OFFSETS = [0] as const
const ALL_OFFSETS = [0, 1, 2, 3, -1, -2, -3].map((steps) => steps * OFFSET_STEP_PX)

interface Area {
  readonly width: number
  readonly height: number
  readonly boxes: readonly Rect[]
}

/** Places labels in order of importance; a later label without room is omitted. */
export function placeMessageLabels(requests: readonly LabelRequest[], area: Area): PlacedLabel[] {
  const taken: Rect[] = []
  const labels: PlacedLabel[] = []
  for (const request of requests) {
    const clearOfLabels = candidates(request, area, request.isOptional ? NEAR_OFFSETS : ALL_OFFSETS).filter((rect) =>
      taken.every((other) => !rectsOverlap(rect, other)),
    )
    const clearOfBoxes = clearOfLabels.find((rect) => area.boxes.every((box) => !rectsOverlap(rect, box)))
    const found = clearOfBoxes ?? (request.isOptional ? undefined : clearOfLabels[0])
    if (!found) continue
    taken.push(found)
    labels.push({ key: request.key, left: found.x, top: found.y })
  }
  return labels
}

/** Candidate positions: first to the right of the direction, then to the left, then further away. */
function candidates({ x, y, ux, uy, width }: LabelRequest, area: Area, offsets: readonly number[]): Rect[] {
  const isVertical = Math.abs(uy) > Math.abs(ux)
  // `side` is 1 for right and -1 for left. (-uy, ux) is the unit vector to the right of the direction.
  const rectBeside = (side: number, extraOffset: number): Rect => {
    const distance = GAP_PX + (isVertical ? width : LABEL_HEIGHT_PX) / 2
    const cx = x - uy * side * distance
    const cy = y + ux * side * (distance + extraOffset) + (isVertical ? extraOffset * Math.sign(side) : 0)
    return clampToArea({ x: cx - width / 2, y: cy - LABEL_HEIGHT_PX / 2, width, height: LABEL_HEIGHT_PX }, area)
  }
  return offsets.flatMap((extraOffset) => [rectBeside(1, extraOffset), rectBeside(-1, extraOffset)])
}

function clampToArea(rect: Rect, { width, height }: Area): Rect {
  return {
    ...rect,
    x: Math.min(Math.max(MARGIN.x, rect.x), Math.max(MARGIN.x, width - rect.width - MARGIN.x)),
    y: Math.min(Math.max(MARGIN.y, rect.y), Math.max(MARGIN.y, height - rect.height - MARGIN.y)),
  }
}

export function rectsOverlap(a: Rect, b: Rect): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height
}
