/** Measures the texts of pictures on a canvas, which forces no layout. Without a canvas it estimates. */
import { getOrAdd } from '#base/collections.ts'

export type WidthOf = (text: string) => number

/** The share of a line's width that lies left of its SVG `text-anchor`. */
export const ANCHOR_SHARES = { start: 0, middle: 0.5, end: 1 }
export type Anchor = keyof typeof ANCHOR_SHARES

/** Estimated widths of letters at 12 px. */
const LETTER_PX = 6.3
const WIDE_LETTER_PX = 12
const MIN_LETTER_PX = 3
/** Characters after this one, U+2E80, are taken to be full-width. */
const CJK_START = '⺀'
const MAX_CACHED = 5000

/** By the page's language, on which its font family depends, and by font. */
const measurers = new Map<string, WidthOf>()

export function estimatedWidth(text: string): number {
  let width = 0
  for (const letter of text) width += letter > CJK_START ? WIDE_LETTER_PX : LETTER_PX
  return width
}

function makeWidthOf(font: string): WidthOf {
  const context = document.createElement('canvas').getContext('2d')
  if (!context) return estimatedWidth
  context.font = `${font} ${getComputedStyle(document.documentElement).getPropertyValue('--font-sans')}`
  context.textRendering = 'geometricPrecision'
  const cache = new Map<string, number>()
  return (text) => {
    if (cache.size > MAX_CACHED) cache.clear()
    return getOrAdd(cache, text, () => context.measureText(text).width)
  }
}

/** Returns a function that measures in the page's font. `font`: weight and size, as in `600 15px`. */
export function textMeasurer(font: string): WidthOf {
  if (typeof document === 'undefined') return estimatedWidth
  return getOrAdd(measurers, `${document.documentElement.lang} ${font}`, () => makeWidthOf(font))
}

/** Forgets all widths, because the font has changed. */
export function clearWidths(): void {
  measurers.clear()
}

export function widthOf(text: string, font: string): number {
  return textMeasurer(font)(text)
}

/** Width at 12 px with tabular figures, which are all as wide as a zero. */
export function textWidth(text: string): number {
  return widthOf(text.replaceAll(/\d/g, '0'), '12px')
}

/** Shortens a text in its middle, because names differ at either end. */
export function truncate(text: string, width: number, measure: WidthOf = textWidth): string {
  let short = text
  const maxKept = Math.min(text.length - 1, Math.ceil(width / MIN_LETTER_PX))
  for (let kept = maxKept; kept > 1 && measure(short) > width; kept -= 1)
    short = `${text.slice(0, Math.floor(kept / 2))}…${text.slice(-Math.ceil(kept / 2))}`
  return short
}
