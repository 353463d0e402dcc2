/**
 * Finds deviations from JSON that people commonly write: comments, commas before a closing bracket, template
 * placeholders. One pass over the text.
 */
import { parseOrUndefined } from '#base/json.ts'

export interface Placeholder {
  /** Text of the placeholder: `${STAGE}`, `{{ stage }}`. */
  readonly text: string
  readonly name: string
  readonly from: number
  /** Whether the placeholder is inside a string, and is replaced by text. Elsewhere any JSON value replaces it. */
  readonly isQuoted: boolean
}

/** The places at which a text that is nearly JSON deviates from it. */
export interface JsonDeviations {
  /** Offsets of commas before a closing brace or bracket. */
  readonly commas: readonly number[]
  readonly comments: readonly { readonly from: number; readonly to: number }[]
  readonly placeholders: readonly Placeholder[]
}

/** Matches a string, a comment, a placeholder, a comma, a closing bracket, white space, or other characters. */
const TOKEN =
  /"(?:[^"\\]|\\[\s\S])*"?|\/\/[^\n]*|\/\*[\s\S]*?(?:\*\/|$)|#[^\n]*|\$\{[^{}"\n]*\}|\{\{[^{}"\n]*\}\}|<%[^"\n]*?%>|,|[\]}]|\s+|[^"/#${<,\]}\s]+|[\s\S]/g
const PLACEHOLDER = /\$\{([^{}\n]*)\}|\{\{([^{}\n]*)\}\}|<%=?([^\n]*?)%>/g

export function findJsonDeviations(text: string): JsonDeviations {
  const commas: number[] = []
  const comments: { from: number; to: number }[] = []
  const placeholders: Placeholder[] = []
  let pendingCommaAt = -1
  for (const match of text.matchAll(TOKEN)) {
    const [token] = match
    const from = match.index
    const first = token.charAt(0)
    if (token.trim() === '') continue
    if (first === '#' || token.startsWith('//') || token.startsWith('/*')) {
      comments.push({ from, to: from + token.length })
      continue
    }
    if ((token === '}' || token === ']') && pendingCommaAt >= 0) commas.push(pendingCommaAt)
    pendingCommaAt = token === ',' ? from : -1
    const isQuoted = first === '"'
    if (!isQuoted && !/^(?:\$\{|\{\{|<%)/.test(token)) continue
    for (const found of token.matchAll(PLACEHOLDER)) {
      const [written, shell, mustache, erb] = found
      const name = (shell ?? mustache ?? erb ?? '').trim()
      placeholders.push({ text: written, name, from: from + found.index, isQuoted })
    }
  }
  return { commas, comments, placeholders }
}

/** Replaces comments and commas before a closing bracket by blanks, so that all offsets stay valid. */
export function blankOutDeviations(text: string): string {
  const { commas, comments } = findJsonDeviations(text)
  const ranges = [...comments, ...commas.map((from) => ({ from, to: from + 1 }))]
  let at = 0
  let out = ''
  for (const { from, to } of ranges.sort((a, b) => a.from - b.from)) {
    out += text.slice(at, from) + text.slice(from, to).replace(/[^\n]/g, ' ')
    at = to
  }
  return out + text.slice(at)
}

/** Like `blankOutDeviations`, but without trailing blanks, for the user to edit further. */
export function repairJson(text: string): string {
  const lines = blankOutDeviations(text).split('\n')
  return lines.map((line) => line.trimEnd()).join('\n')
}

/** Unique names of the placeholders, in the order of the text. */
export function placeholderNames({ placeholders }: JsonDeviations): readonly string[] {
  return [...new Set(placeholders.map(({ name }) => name))]
}

/** Replaces the placeholders by values: as text inside a string, elsewhere as JSON if the value is valid JSON. */
export function fillPlaceholders(text: string, values: Readonly<Record<string, string>>): string {
  const { placeholders } = findJsonDeviations(text)
  let at = 0
  let out = ''
  for (const { from, text: written, name, isQuoted } of placeholders) {
    const value = Object.hasOwn(values, name) ? values[name] : undefined
    if (value === undefined) continue
    out += text.slice(at, from) + (isQuoted ? JSON.stringify(value).slice(1, -1) : asJsonValue(value))
    at = from + written.length
  }
  return out + text.slice(at)
}

const asJsonValue = (value: string): string => (parseOrUndefined(value) === undefined ? JSON.stringify(value) : value)
