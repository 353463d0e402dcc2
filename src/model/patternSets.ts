/** The character classes of java.util.regex.Pattern, as tests of a code point. */

export type CharSet = (code: number) => boolean

export function range(low: number, high: number): CharSet {
  return (code) => low <= code && code <= high
}

export function not(set: CharSet): CharSet {
  return (code) => !set(code)
}

/** The set with both cases of its ASCII letters: Java's `(?i)` does not fold other letters. */
export function caseInsensitive(set: CharSet): CharSet {
  return (code) => set(code) || (ASCII_LETTER(code) && set(code ^ 32)) // Flipping bit 5 swaps the case.
}

function matching(expression: RegExp): CharSet {
  return (code) => expression.test(String.fromCodePoint(code))
}

const ASCII_LETTER = matching(/[A-Za-z]/)
export const isWordChar = matching(/\w/)
export const isLineEnd = matching(/[\n\r\u0085\u2028\u2029]/)
const SPACE = matching(/[ \t-\r]/)

/** Classes such as `\d`, by their letter. The upper-case letter is the complement. */
export const ESCAPED_SETS: ReadonlyMap<string, CharSet> = new Map([
  ['d', matching(/\d/)],
  ['w', isWordChar],
  ['s', SPACE],
  ['h', matching(/[ \t\u00a0\u1680\u180e\u2000-\u200a\u202f\u205f\u3000]/)],
  ['v', matching(/[\n-\r\u0085\u2028\u2029]/)],
])

const POSIX: ReadonlyMap<string, CharSet> = new Map([
  ['Lower', matching(/[a-z]/)],
  ['Upper', matching(/[A-Z]/)],
  ['ASCII', range(0, 127)],
  ['Alpha', ASCII_LETTER],
  ['Digit', matching(/\d/)],
  ['Alnum', matching(/[A-Za-z\d]/)],
  ['Punct', matching(/[!-/:-@[-`{-~]/)],
  ['Graph', range(33, 126)],
  ['Print', range(32, 126)],
  ['Blank', matching(/[ \t]/)],
  ['Cntrl', (code) => code < 32 || code === 127],
  ['XDigit', matching(/[\dA-Fa-f]/)],
  ['Space', SPACE],
])

const CATEGORY = /^(?:Is)?(L[ultmo]?|M[nce]?|N[dlo]?|Z[slp]?|C[cfosn]?|P[dsecoif]?|S[mcko]?)$/

/** The class `\p{name}` for POSIX names and Unicode's general categories; null for other names. */
export function propertySet(name: string): CharSet | null {
  const category = CATEGORY.exec(name)?.[1]
  return POSIX.get(name) ?? (category === undefined ? null : matching(new RegExp(`\\p{${category}}`, 'u')))
}
