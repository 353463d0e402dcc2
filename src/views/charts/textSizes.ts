/** Estimates the sizes of a state chart's texts in px, and wraps them. */

/** Size and line height of the names of states, and of all other texts. The style sheet has the same. */
export const NAME_TEXT = { size: 12, line: 14 }
export const SMALL_TEXT = { size: 11, line: 13 }

/** Width of a letter in em, in the widest of the usual system fonts, so that a layout does not depend on the font. */
function letterWidthEm(letter: string): number {
  if (letter > '\u2e80') return 1 // Chinese characters begin here, and are square.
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
