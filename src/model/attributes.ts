/**
 * The values of an agent's attributes. A scenario stores each as text; `parseAttributeValue` gives its type, and
 * `valueInMesos` what an agent makes of it in `--attributes`. Source: attributes.cpp and values.cpp, parse.
 */

/** Its first and last number, as decimal text, because they have 64 bits. */
type Range = readonly [begin: string, end: string]

/** Marathon and the allocator know sets, although no agent can be started with one. */
export type AttributeValue =
  | { readonly type: 'scalar'; readonly value: number }
  | { readonly type: 'ranges'; readonly ranges: readonly Range[] }
  | { readonly type: 'set'; readonly items: readonly string[] }
  | { readonly type: 'text' }

/** A negative number is text. So is `0x10de`: on Linux, `numify<double>` stops at the `x`. */
const SCALAR = /^\+?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i
const RANGE = /^\s*0*(\d+)\s*-\s*0*(\d+)\s*$/
const TEXT = { type: 'text' } as const

export function parseAttributeValue(given: string): AttributeValue {
  const text = given.trim()
  if (SCALAR.test(text)) return Number.isFinite(Number(text)) ? { type: 'scalar', value: Number(text) } : TEXT
  const brackets = `${text[0]}${text.at(-1)}`
  if (brackets !== '{}' && brackets !== '[]') return TEXT
  const items = text.length > 2 ? text.slice(1, -1).split(',') : []
  if (brackets === '{}') return { type: 'set', items: items.map((item) => item.trim()) }
  const ranges = items.flatMap((item): Range[] => {
    const [, begin, end] = RANGE.exec(item) ?? []
    return begin && end ? [[begin, end]] : []
  })
  return ranges.length === items.length ? { type: 'ranges', ranges } : TEXT
}

export const formatRanges = (ranges: readonly (readonly unknown[])[]): string =>
  `[${ranges.map((range) => range.join('-')).join(',')}]`

function hasMatchingBrackets(text: string, [open, close]: string): boolean {
  let depth = 0
  for (const character of text) {
    if (character === open) depth += 1
    if (character === close) depth -= 1
    if (depth < 0) return false
  }
  return depth === 0
}

/** Mesos pairs the numbers whatever separates them, so `[1,5]` is `[1-5]`. It sorts the ranges and merges them. */
function mergedRanges(text: string): string | null {
  const tokens = text.split(/[[\],\n-]/).filter((token) => token !== '')
  if (tokens.length % 2 !== 0 || !tokens.every((token) => /^(?:\+?\d+|0x[\da-f]+)$/i.test(token))) return null
  const numbers = tokens.map(BigInt)
  if (numbers.some((number) => number >= 2n ** 64n)) return null
  const ranges = numbers.flatMap((begin, i): [bigint, bigint][] =>
    i % 2 === 0 ? [[begin, numbers[i + 1] ?? begin]] : [],
  )
  const merged: [bigint, bigint][] = []
  for (const range of ranges.sort((a, b) => Number(a[0] - b[0] || a[1] - b[1]))) {
    const last = merged.at(-1)
    if (!last || (range[0] > last[0] && range[0] > last[1] + 1n)) merged.push(range)
    else if (range[1] > last[1]) last[1] = range[1]
  }
  return formatRanges(merged)
}

const SMALLEST_NORMAL_DOUBLE = 2 ** -1022

/** The first `name:value` with which an agent refuses to start, or null. */
export function refusedAttribute(attributes: Readonly<Record<string, string>>): string | null {
  const entry = Object.entries(attributes).find(([, value]) => valueInMesos(value) === null)
  if (!entry) return null
  const [name, value] = entry
  return name.trim() === '' ? name : `${name}:${value}`
}

/** The value that an agent has if its `--attributes` give this text. Null if the agent refuses to start. */
export function valueInMesos(given: string): string | null {
  const text = given.replaceAll(' ', '')
  if (text === '' || !['{}', '[]', '()'].every((pair) => hasMatchingBrackets(text, pair))) return null
  if (text.startsWith('[')) return mergedRanges(text)
  if (/[[{]/.test(text)) return null
  const parsed = parseAttributeValue(text)
  if (parsed.type !== 'scalar') return text
  return parsed.value > 0 && parsed.value < SMALLEST_NORMAL_DOUBLE ? null : String(parsed.value)
}
