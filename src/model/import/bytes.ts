/**
 * Decodes the text of a file saved by any program: UTF-8 with and without a byte order mark, UTF-16 as Windows
 * writes it. Other encodings are refused by name instead of being decoded wrongly.
 */
import { decodeText } from '#base/platform.ts'
import { type Result, err, ok } from '#base/result.ts'

export type Refused =
  /** A legacy code page, in which letters beyond ASCII would be decoded wrongly. */
  | { readonly why: 'encoding'; readonly encoding: string; readonly line: number }
  | { readonly why: 'binary'; readonly what: string }

export function textOfBytes(bytes: Uint8Array): Result<string, Refused> {
  const [a, b, c, d] = bytes
  if (a === 0xef && b === 0xbb && c === 0xbf) return utf8(bytes.subarray(3))
  if (a === 0xff && b === 0xfe && c === 0 && d === 0) return err({ why: 'encoding', encoding: 'UTF-32', line: 1 })
  if (a === 0xff && b === 0xfe) return ok(utf16(bytes.subarray(2), true))
  if (a === 0xfe && b === 0xff) return ok(utf16(bytes.subarray(2), false))
  const known = SIGNATURES.find(({ first }) => first.every((byte, i) => bytes[i] === byte))
  if (known) return err({ why: 'binary', what: known.what })
  return hasNul(bytes) ? unmarked(bytes) : utf8(bytes)
}

const SIGNATURES = [
  { first: [0x50, 0x4b, 3, 4], what: 'a zip archive' },
  { first: [0x1f, 0x8b], what: 'a gzip archive' },
  { first: [0x89, 0x50, 0x4e, 0x47], what: 'a picture' },
  { first: [0xff, 0xd8, 0xff], what: 'a picture' },
  { first: [0x25, 0x50, 0x44, 0x46], what: 'a PDF' },
] as const

/** Number of bytes inspected to distinguish text from binary data. */
const LOOKED_AT = 4096

function hasNul(bytes: Uint8Array): boolean {
  return bytes.subarray(0, LOOKED_AT).includes(0)
}

/** Detects UTF-16 without a byte order mark: JSON begins with two ASCII characters. Source: RFC 4627, section 3. */
function unmarked(bytes: Uint8Array): Result<string, Refused> {
  const [a, b, c, d] = bytes
  if (a !== 0 && b === 0 && c !== 0 && d === 0) return ok(utf16(bytes, true))
  if (a === 0 && b !== 0 && c === 0 && d !== 0) return ok(utf16(bytes, false))
  return err({ why: 'binary', what: 'no text' })
}

const UNITS = 8192

function utf16(bytes: Uint8Array, isLittle: boolean): string {
  const parts: string[] = []
  const units: number[] = []
  for (let i = 0; i + 1 < bytes.length; i += 2) {
    const [low, high] = isLittle ? [bytes[i], bytes[i + 1]] : [bytes[i + 1], bytes[i]]
    units.push((low ?? 0) | ((high ?? 0) << 8))
    if (units.length === UNITS) parts.push(String.fromCharCode(...units.splice(0)))
  }
  return parts.join('') + String.fromCharCode(...units)
}

function utf8(bytes: Uint8Array): Result<string, Refused> {
  const bad = firstMalformed(bytes)
  if (bad < 0) return ok(decodeText(bytes, 0, bytes.length))
  let line = 1
  for (let i = 0; i < bad; i += 1) if (bytes[i] === 10) line += 1
  return err({ why: 'encoding', encoding: legacyName(bytes), line })
}

/** Index of the first byte that is invalid in UTF-8, or -1. Source: RFC 3629, section 4. */
function firstMalformed(bytes: Uint8Array): number {
  for (let i = 0; i < bytes.length;) {
    const lead = bytes[i] as number
    if (lead < 0x80) {
      i += 1
      continue
    }
    const more = lead >= 0xc2 && lead < 0xe0 ? 1 : lead >= 0xe0 && lead < 0xf0 ? 2 : lead >= 0xf0 && lead < 0xf5 ? 3 : 0
    if (more === 0 || !follows(bytes, i, lead, more)) return i
    i += more + 1
  }
  return -1
}

/** Whether valid continuation bytes follow; excludes overlong forms and surrogates. */
function follows(bytes: Uint8Array, at: number, lead: number, more: number): boolean {
  for (let n = 1; n <= more; n += 1) if (((bytes[at + n] ?? 0) & 0xc0) !== 0x80) return false
  const second = bytes[at + 1] as number
  if (lead === 0xe0) return second >= 0xa0
  if (lead === 0xed) return second < 0xa0
  if (lead === 0xf0) return second >= 0x90
  return lead !== 0xf4 || second < 0x90
}

/**
 * Guess of the code page, only for the error text. Western letters are single bytes in one half of the table,
 * Chinese ones are pairs.
 */
function legacyName(bytes: Uint8Array): string {
  let single = 0
  let double = 0
  for (let i = 0; i < bytes.length; i += 1) {
    if ((bytes[i] as number) < 0x80) continue
    if ((bytes[i + 1] ?? 0) >= 0x80) {
      double += 1
      i += 1
    } else single += 1
  }
  return double > single ? 'GBK' : 'Windows-1252'
}
