/** Reads one member from the bytes of a JSON body. Parsing every body would double the time to index a trace. */
import { readUtf8 } from '#base/utf8.ts'

/** Keys of the texts and of the booleans that are read in this way. */
export type TextKey =
  | 'agent'
  | 'appId'
  | 'data'
  | 'executorId'
  | 'frameworkId'
  | 'id'
  | 'instanceId'
  | 'reason'
  | 'seenBy'
  | 'state'
  | 'taskId'
export type FlagKey = 'alive' | 'healthy'

const QUOTE = 0x22
const COLON = 0x3a
const BACKSLASH = 0x5c
const TRUE = 0x74
const FALSE = 0x66

/** Offset of the quote that ends the string whose first quote is at `open`. */
function closingQuoteAt(bytes: Uint8Array, open: number, to: number): number {
  let i = open + 1
  while (i < to && bytes[i] !== QUOTE) i += bytes[i] === BACKSLASH ? 2 : 1
  return i
}

function bytesEqual(bytes: Uint8Array, from: number, to: number, key: string): boolean {
  if (to - from !== key.length) return false
  for (let k = 0; k < key.length; k += 1) if (bytes[from + k] !== key.charCodeAt(k)) return false
  return true
}

/** Offset of the first value with a key, at any depth, in JSON without white space; -1 if there is none. */
function findValueOffset(bytes: Uint8Array, from: number, to: number, key: string, isText: boolean): number {
  for (let i = from; i < to; i += 1) {
    if (bytes[i] !== QUOTE) continue
    const open = i
    i = closingQuoteAt(bytes, open, to)
    if (bytes[i + 1] !== COLON || !bytesEqual(bytes, open + 1, i, key)) continue
    const first = bytes[i + 2]
    if (isText ? first === QUOTE : first === TRUE || first === FALSE) return i + 2
  }
  return -1
}

export function memberText(bytes: Uint8Array, from: number, to: number, key: TextKey): string | undefined {
  const open = findValueOffset(bytes, from, to, key, true)
  if (open < 0) return undefined
  const text = readUtf8(bytes, open + 1, closingQuoteAt(bytes, open, to))
  return text.includes('\\') ? (JSON.parse(`"${text}"`) as string) : text
}

export function memberFlag(bytes: Uint8Array, from: number, to: number, key: FlagKey): boolean | undefined {
  const at = findValueOffset(bytes, from, to, key, false)
  return at < 0 ? undefined : bytes[at] === TRUE
}
