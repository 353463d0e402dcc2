/**
 * Places the labels of moving messages in the concept figure, an animated architecture diagram. A label stands next to
 * its message, and never overlaps another label or a component's box.
 */
import { clamp } from '#base/clamp.ts'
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
const GAP_TO_MESSAGE_PX = 13
const AREA_MARGIN_PX = { x: 4, y: 2 }
const OFFSET_STEP_PX = (LABEL_HEIGHT_PX + 4) / 3
/** How far a label is moved if the places beside its message are taken, in the order of trying. */
const EXTRA_OFFSETS_PX = Array.from({ length: 13 }, (_, steps) => steps * OFFSET_STEP_PX).flatMap((px) => [px, -px])

interface Area {
  readonly width: number
  readonly height: number
  readonly boxes: readonly Rect[]
}

/** `requests` are in order of importance; a later label without room is omitted. */
export function placeMessageLabels(requests: readonly LabelRequest[], area: Area): PlacedLabel[] {
  const isClearOf = (others: readonly Rect[]) => (rect: Rect) => !others.some((other) => rectsOverlap(rect, other))
  const taken: Rect[] = []
  const labels: PlacedLabel[] = []
  for (const request of requests) {
    const found = candidateRects(request, area).find(isClearOf([...taken, ...area.boxes]))
    if (!found) continue
    taken.push(found)
    labels.push({ key: request.key, left: found.x, top: found.y })
  }
  return labels
}

/** Candidate positions: first to the right of the direction, then to the left, then further away. */
function candidateRects({ x, y, ux, uy, width, isOptional }: LabelRequest, area: Area): Rect[] {
  const isVertical = Math.abs(uy) > Math.abs(ux)
  // `side` is 1 for right and -1 for left. (-uy, ux) is the unit vector to the right of the direction.
  const rectBeside = (side: number, extraOffset: number): Rect => {
    const distanceToCentre = GAP_TO_MESSAGE_PX + (isVertical ? width : LABEL_HEIGHT_PX) / 2
    const centreX = x - uy * side * distanceToCentre
    // The extra offset always moves the label up or down: away from a horizontal path, but along a vertical one.
    // On a vertical path `ux` is about 0 and cancels the offset in `centreY`, so `alongPath` adds it instead.
    const alongPath = isVertical ? extraOffset * side : 0
    const centreY = y + ux * side * (distanceToCentre + extraOffset) + alongPath
    const left = clamp(centreX - width / 2, AREA_MARGIN_PX.x, area.width - width - AREA_MARGIN_PX.x)
    const top = clamp(centreY - LABEL_HEIGHT_PX / 2, AREA_MARGIN_PX.y, area.height - LABEL_HEIGHT_PX - AREA_MARGIN_PX.y)
    return { x: left, y: top, width, height: LABEL_HEIGHT_PX }
  }
  const offsets = isOptional ? [0] : EXTRA_OFFSETS_PX
  return offsets.flatMap((extraOffset) => [rectBeside(1, extraOffset), rectBeside(-1, extraOffset)])
}

export function rectsOverlap(a: Rect, b: Rect): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height
}
