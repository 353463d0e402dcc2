/** Geometry helpers for the layout of state charts: rectangles, lines and estimated text sizes, all in px. */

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

export const isHorizontal = (segment: Rect): boolean => segment.top === segment.bottom
export const lengthOf = ({ left, top, right, bottom }: Rect): number => right - left + bottom - top

/** Size and line height of the names of states, and of all other texts. The style sheet has the same. */
export const NAME_TEXT = { size: 12, line: 14 }
export const SMALL_TEXT = { size: 11, line: 13 }

/** Width of a letter in em, in the widest of the usual system fonts, so that a layout does not depend on the font. */
function letterWidthEm(letter: string): number {
  if (letter > '⺀') return 1 // Chinese characters are square.
  if (/[ijl.,:'’ \u00a0·]/.test(letter)) return 0.29
  if (/[ftrI()-]/.test(letter)) return 0.38
  if (/[mwMW…]/.test(letter)) return 0.88
  return /[A-Z]/.test(letter) ? 0.69 : 0.58
}

export function estimateTextWidth(text: string, size: number): number {
  return Math.ceil([...text].reduce((sum, letter) => sum + letterWidthEm(letter), 0) * size)
}

/** Breaks a text after spaces and underscores, and between Chinese characters. A longer word stays whole. */
export function wrapChartText(text: string, size: number, width: number): readonly string[] {
  const lines = ['']
  // A word is a Chinese character with its closing punctuation, or other text up to a space or underscore.
  for (const word of text.match(/[\u2e80-\uffff][，、：）]? *|[^ _\u2e80-\uffff]+[ _]*/g) ?? []) {
    const last = lines.at(-1) as string
    if (last !== '' && estimateTextWidth(last + word.trimEnd(), size) > width) lines.push(word)
    else lines[lines.length - 1] = last + word
  }
  return lines.map((line) => line.trimEnd())
}
