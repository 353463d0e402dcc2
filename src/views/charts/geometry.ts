/** Geometry helpers for the layout of state charts: rectangles and lines, in px. */

export interface Point {
  readonly x: number
  readonly y: number
}

export interface Size {
  readonly width: number
  readonly height: number
}

export interface Rect {
  readonly left: number
  readonly top: number
  readonly right: number
  readonly bottom: number
}

export function inflateRect({ left, top, right, bottom }: Rect, by: number): Rect {
  return { left: left - by, top: top - by, right: right + by, bottom: bottom + by }
}

/** Whether two rectangles share more than an edge. One may be a line, without width or height. */
export function overlaps(a: Rect, b: Rect): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
}

export function contains(outer: Rect, inner: Rect): boolean {
  return (
    inner.left >= outer.left && inner.right <= outer.right && inner.top >= outer.top && inner.bottom <= outer.bottom
  )
}

/** The straight pieces of a line with right angles, as rectangles without width or height. */
export function segmentsOf(points: readonly Point[]): readonly Rect[] {
  return points.slice(1).map((b, k) => {
    const a = points[k] as Point
    return { left: Math.min(a.x, b.x), top: Math.min(a.y, b.y), right: Math.max(a.x, b.x), bottom: Math.max(a.y, b.y) }
  })
}

export function outlineOf({ left, top, right, bottom }: Rect): readonly Rect[] {
  return [
    { left, right, top, bottom: top },
    { left, right, top: bottom, bottom },
    { left, right: left, top, bottom },
    { left: right, right, top, bottom },
  ]
}

/** Swaps x and y, so that the code for horizontal lines also handles vertical ones. */
export function flippedRect({ left, top, right, bottom }: Rect): Rect {
  return { left: top, top: left, right: bottom, bottom: right }
}

export const isHorizontal = (segment: Rect): boolean => segment.top === segment.bottom
export const lengthOf = ({ left, top, right, bottom }: Rect): number => right - left + bottom - top
