/** Reads one text from the bytes of a JSON body. An index over all offers of a run needs only their agents. */
import { readUtf8 } from '#base/utf8.ts'

const QUOTE = 0x22
const COLON = 0x3a
const BACKSLASH = 0x5c

/** Offset of the quote that ends the string whose first quote is at `open`. */
function closing(bytes: Uint8Array, open: number, to: number): number {
  let i = open + 1
  while (i < to && bytes[i] !== QUOTE) i += bytes[i] === BACKSLASH ? 2 : 1
  return i
}

function spells(bytes: Uint8Array, from: number, to: number, key: string): boolean {
  if (to - from !== key.length) return false
  for (let k = 0; k < key.length; k += 1) if (bytes[from + k] !== key.charCodeAt(k)) return false
  return true
}

/** The first text with an ASCII key, at any depth, in JSON without white space; undefined if there is none. */
export function memberText(bytes: Uint8Array, from: number, to: number, key: string): string | undefined {
  for (let i = from; i < to; i += 1) {
    if (bytes[i] !== QUOTE) continue
    const open = i
    i = closing(bytes, open, to)
    if (bytes[i + 1] !== COLON || bytes[i + 2] !== QUOTE || !spells(bytes, open + 1, i, key)) continue
    const text = readUtf8(bytes, i + 3, closing(bytes, i + 2, to))
    return text.includes('\\') ? (JSON.parse(`"${text}"`) as string) : text
  }
  return undefined
}
