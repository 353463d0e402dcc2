/**
 * Finds deviations from JSON that people commonly write: comments, commas before a closing bracket, template
 * placeholders. One pass over the text.
 */
import { parseOrUndefined } from '#base/json.ts'
import { findPlaceholders, isTemplateLogic, type Placeholder, PLACEHOLDER } from './placeholders.ts'

interface JsonPlaceholder extends Placeholder {
  /** Whether the placeholder is inside a string, and is replaced by text. Elsewhere any JSON value replaces it. */
  readonly isQuoted: boolean
}

/** The places at which a text that is nearly JSON deviates from it. */
export interface JsonDeviations {
  /** Offsets of commas before a closing brace or bracket. */
  readonly commas: readonly number[]
  readonly comments: readonly { readonly from: number; readonly to: number }[]
  readonly placeholders: readonly JsonPlaceholder[]
}

const STRING = /"(?:[^"\\]|\\[\s\S])*"?/
const COMMENT = /\/\/[^\n]*|\/\*[\s\S]*?(?:\*\/|$)|#[^\n]*/
/** `{{"id": 1}}` is an object with doubled braces, and no placeholder. */
const UNQUOTED_PLACEHOLDER = new RegExp(`(?!\\$?\\{{1,3}\\s*")(?:${PLACEHOLDER.source})`)
/** A number or a word, or any single character except white space. */
const OTHER = /[^"/#${<,\]}\s]+|\S/
const TOKEN = new RegExp(`(${STRING.source})|(${COMMENT.source})|(${UNQUOTED_PLACEHOLDER.source})|${OTHER.source}`, 'g')

export function findJsonDeviations(text: string): JsonDeviations {
  const commas: number[] = []
  const comments: { from: number; to: number }[] = []
  const placeholders: JsonPlaceholder[] = []
  let precedingCommaAt: number | null = null
  let hasObjectBegun = false
  for (const match of text.matchAll(TOKEN)) {
    const [token, string, comment, unquotedPlaceholder] = match
    const from = match.index
    if (comment) {
      comments.push({ from, to: from + token.length })
      continue
    }
    if ((token === '}' || token === ']') && precedingCommaAt !== null) commas.push(precedingCommaAt)
    precedingCommaAt = token === ',' ? from : null
    hasObjectBegun ||= token === '{'
    // Outside an object, `$PORT0` is a word of some other text, unless it stands for the whole document.
    const replacesValue = unquotedPlaceholder && (hasObjectBegun || token === text.trim())
    if (!string && !replacesValue) continue
    for (const found of findPlaceholders(token))
      placeholders.push({ ...found, from: from + found.from, isQuoted: string !== undefined })
  }
  return { commas, comments, placeholders }
}

/** Replaces comments and commas before a closing bracket by blanks, so that all offsets stay valid. */
export function blankOutDeviations(text: string): string {
  const { commas, comments } = findJsonDeviations(text)
  const ranges = [...comments, ...commas.map((from) => ({ from, to: from + 1 }))]
  let copiedTo = 0
  let out = ''
  for (const { from, to } of ranges.sort((a, b) => a.from - b.from)) {
    out += text.slice(copiedTo, from) + text.slice(from, to).replace(/[^\n]/g, ' ')
    copiedTo = to
  }
  return out + text.slice(copiedTo)
}

/** Like `blankOutDeviations`, but without trailing blanks, for the user to edit further. */
export function repairJson(text: string): string {
  const lines = blankOutDeviations(text).split('\n')
  return lines.map((line) => line.trimEnd()).join('\n')
}

/** Unique names of the placeholders that take a value, in the order of the text. */
export function placeholderNames({ placeholders }: JsonDeviations): readonly string[] {
  return [...new Set(placeholders.flatMap(({ name, text }) => (isTemplateLogic(text) ? [] : name)))]
}

/** Replaces the placeholders by values: as text inside a string, elsewhere as JSON if the value is valid JSON. */
export function fillPlaceholders(text: string, values: Readonly<Record<string, string>>): string {
  const { placeholders } = findJsonDeviations(text)
  let copiedTo = 0
  let out = ''
  for (const { from, text: written, name, isQuoted } of placeholders) {
    const value = Object.hasOwn(values, name) ? values[name] : undefined
    if (value === undefined) continue
    out += text.slice(copiedTo, from) + (isQuoted ? JSON.stringify(value).slice(1, -1) : asJsonValue(value))
    copiedTo = from + written.length
  }
  return out + text.slice(copiedTo)
}

const asJsonValue = (value: string): string => (parseOrUndefined(value) === undefined ? JSON.stringify(value) : value)

/** The JSON that a string contains, or null. Other decimal numbers keep their digits: `.50` gives `0.50`. */
export function unquotedJson(value: string): string | null {
  if (parseOrUndefined(value) !== undefined) return value
  const [, minus = '', whole, fraction] = /^(?:\+|(-))?(?=\.?\d)0*(\d*)(?:\.(\d*))?$/.exec(value.trim()) ?? []
  return whole === undefined ? null : `${minus}${whole || '0'}${fraction ? `.${fraction}` : ''}`
}

/** Replaces the strings that begin at the offsets, with their quotes. A string stays if `replace` returns null. */
export function replaceStringsAt(
  text: string,
  offsets: ReadonlySet<number>,
  replace: (value: string) => string | null,
): string {
  return text.replace(new RegExp(`${STRING.source}|${COMMENT.source}`, 'g'), (token, offset: number) => {
    const value = offsets.has(offset) && parseOrUndefined(token)
    return typeof value === 'string' ? (replace(value) ?? token) : token
  })
}
