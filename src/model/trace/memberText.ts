/** Reads one member from the bytes of a JSON body. Parsing every body would double the time to index a trace. */
import { readUtf8 } from '#base/utf8.ts'
import type { BodyBytes } from './bodyStore.ts'

/** Keys of the texts and of the booleans that are read in this way. */
export type TextKey =
  | 'agent'
  | 'appId'
  | 'data'
  | 'executorId'
  | 'frameworkId'
  | 'id'
  | 'instanceId'
  | 'message'
  | 'offer'
  | 'reason'
  | 'seenBy'
  | 'state'
  | 'taskId'
  | 'uuid'
export type FlagKey = 'alive' | 'healthy'

const QUOTE = 0x22
const COLON = 0x3a
const BACKSLASH = 0x5c
const LETTER_T = 0x74
const LETTER_F = 0x66

/** Offset of the quote that ends the string whose first quote is at `openingQuote`. */
function closingQuoteAt(bytes: Uint8Array, openingQuote: number, to: number): number {
  let i = openingQuote + 1
  while (i < to && bytes[i] !== QUOTE) i += bytes[i] === BACKSLASH ? 2 : 1
  return i
}

function bytesEqual(bytes: Uint8Array, from: number, to: number, key: string): boolean {
  if (to - from !== key.length) return false
  for (let k = 0; k < key.length; k += 1) if (bytes[from + k] !== key.charCodeAt(k)) return false
  return true
}

/** Offset of the first value with a key, at any depth, in JSON without white space; -1 if there is none. */
function findValueOffset({ arena: bytes, from, to }: BodyBytes, key: string, type: 'text' | 'flag'): number {
  for (let i = from; i < to; i += 1) {
    if (bytes[i] !== QUOTE) continue
    const openingQuote = i
    i = closingQuoteAt(bytes, openingQuote, to)
    if (bytes[i + 1] !== COLON || !bytesEqual(bytes, openingQuote + 1, i, key)) continue
    const first = bytes[i + 2]
    if (type === 'text' ? first === QUOTE : first === LETTER_T || first === LETTER_F) return i + 2
  }
  return -1
}

export function memberText(body: BodyBytes, key: TextKey): string | undefined {
  const openingQuote = findValueOffset(body, key, 'text')
  if (openingQuote < 0) return undefined
  const text = readUtf8(body.arena, openingQuote + 1, closingQuoteAt(body.arena, openingQuote, body.to))
  return text.includes('\\') ? (JSON.parse(`"${text}"`) as string) : text
}

/** For a member with few possible values: returns one of those, which saves decoding a new string. */
export function memberAmong<T extends string>(body: BodyBytes, key: TextKey, values: readonly T[]): T | undefined {
  const openingQuote = findValueOffset(body, key, 'text')
  if (openingQuote < 0) return undefined
  const closingQuote = closingQuoteAt(body.arena, openingQuote, body.to)
  return values.find((value) => bytesEqual(body.arena, openingQuote + 1, closingQuote, value))
}

export function memberFlag(body: BodyBytes, key: FlagKey): boolean | undefined {
  const at = findValueOffset(body, key, 'flag')
  return at < 0 ? undefined : body.arena[at] === LETTER_T
}
