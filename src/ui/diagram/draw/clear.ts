/** Finds room for a text on a rule across the lanes: the first position from the left that no arrow crosses. */
import type { Arrow } from '#derive/diagram/geometry.ts'

type Line = Pick<Arrow, 'x0' | 'y0' | 'x1' | 'y1'>

export interface Strip {
  readonly left: number
  readonly width: number
  readonly top: number
  readonly bottom: number
}

/** Space on both sides of the text, px. */
const AIR = 6
const STEP = 8
/** Maximum shift to the right, px: a more distant text would not be associated with the rule's mark. */
const FURTHEST = 360

function crosses({ x0, y0, x1, y1 }: Line, { left, width, top, bottom }: Strip): boolean {
  const [from, to] = [Math.max(left - AIR, Math.min(x0, x1)), Math.min(left + width + AIR, Math.max(x0, x1))]
  if (from > to) return false
  const at = (x: number): number => (x1 === x0 ? y0 : y0 + ((x - x0) / (x1 - x0)) * (y1 - y0))
  return Math.max(at(from), at(to)) > top && Math.min(at(from), at(to)) < bottom
}

/** Left edge of the text; the requested one if no position is free. */
export function clearLeft(request: Strip, arrows: readonly Line[]): number {
  const near = arrows.filter(({ y0, y1 }) => Math.max(y0, y1) > request.top && Math.min(y0, y1) < request.bottom)
  if (near.length === 0) return request.left
  for (let by = 0; by <= FURTHEST; by += STEP) {
    const strip = { ...request, left: request.left + by }
    if (!near.some((arrow) => crosses(arrow, strip))) return strip.left
  }
  return request.left
}
