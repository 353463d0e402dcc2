/** Measures the widths of texts in the diagram's label font, with a cache. */
export type WidthOf = (text: string) => number

/** Estimated width of a letter if no canvas is available. */
const LETTER_PX = 6.3
const WIDE_LETTER_PX = 12
const MAX_KNOWN = 5000

export function estimatedWidth(text: string): number {
  let width = 0
  for (const letter of text) width += letter > '⺀' ? WIDE_LETTER_PX : LETTER_PX
  return width
}

/** CSS font of the labels within an element; larger in a presentation. */
export function labelFont(element: Element): string {
  const { fontFamily, fontSize } = getComputedStyle(element)
  return `500 ${fontSize || '12px'} ${fontFamily || 'sans-serif'}`
}

/** Returns a function that measures text in a CSS font such as `12px Arial`. Without a canvas it estimates. */
export function makeWidthOf(font: string): WidthOf {
  const context = typeof document === 'undefined' ? null : document.createElement('canvas').getContext('2d')
  if (!context) return estimatedWidth
  context.font = font
  const known = new Map<string, number>()
  return (text) => {
    const before = known.get(text)
    if (before !== undefined) return before
    if (known.size > MAX_KNOWN) known.clear()
    const width = context.measureText(text).width
    known.set(text, width)
    return width
  }
}
