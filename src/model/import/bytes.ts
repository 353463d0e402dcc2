/**
 * Decodes the text of a file saved by any program: UTF-8 with and without a byte order mark, UTF-16 as Windows
 * writes it. Other encodings are refused by name instead of being decoded wrongly.
 */
import { decoderOf, decodeStrictly } from '#base/platform.ts'
import { type Result, err, ok } from '#base/result.ts'

export type DecodeError =
  /** A legacy code page, in which letters beyond ASCII would be decoded wrongly. */
  | { readonly why: 'encoding'; readonly encoding: string; readonly line: number }
  | { readonly why: 'binary'; readonly what: string }

export function textOfBytes(bytes: Uint8Array): Result<string, DecodeError> {
  const [a, b, c, d] = bytes // Compared with the byte order marks of UTF-8 and UTF-32.
  if (a === 0xef && b === 0xbb && c === 0xbf) return utf8(bytes.subarray(3))
  if (a === 0xff && b === 0xfe && c === 0 && d === 0) return err({ why: 'encoding', encoding: 'UTF-32', line: 1 })
  const utf16 = detectUtf16(bytes)
  if (utf16) return ok(decoderOf(utf16).decode(bytes.subarray(0, bytes.length - (bytes.length % 2))))
  const known = SIGNATURES.find(({ first }) => first.every((byte, i) => bytes[i] === byte))
  if (known) return err({ why: 'binary', what: known.what })
  return bytes.subarray(0, SNIFF_BYTES).includes(0) ? err({ why: 'binary', what: 'no text' }) : utf8(bytes)
}

const SIGNATURES = [
  { first: [0x50, 0x4b, 3, 4], what: 'a zip archive' },
  { first: [0x1f, 0x8b], what: 'a gzip archive' },
  { first: [0x89, 0x50, 0x4e, 0x47], what: 'a picture' },
  { first: [0xff, 0xd8, 0xff], what: 'a picture' },
  { first: [0x25, 0x50, 0x44, 0x46], what: 'a PDF' },
] as const

/** Number of bytes inspected to distinguish text from binary data. */
const SNIFF_BYTES = 4096

/** Detects UTF-16, also without a byte order mark: JSON begins with two ASCII characters. Source: RFC 4627, section 3. */
export function detectUtf16([a, b, c, d]: Uint8Array): string | null {
  if ((a === 0xff && b === 0xfe) || (a !== 0 && b === 0 && c !== 0 && d === 0)) return 'utf-16le'
  return (a === 0xfe && b === 0xff) || (a === 0 && b !== 0 && c === 0 && d !== 0) ? 'utf-16be' : null
}

const LINE_END = 10

/** Decodes UTF-8, or reports the first line that is not valid UTF-8. */
function utf8(bytes: Uint8Array): Result<string, DecodeError> {
  const text = decodeStrictly(bytes)
  if (text !== null) return ok(text)
  for (let line = 1, start = 0; ; line += 1) {
    const end = bytes.indexOf(LINE_END, start)
    if (end < 0 || decodeStrictly(bytes.subarray(start, end)) === null)
      return err({ why: 'encoding', encoding: portName(bytes), line })
    start = end + 1
  }
}

/**
 * Guess of the code page, only for the error text. Accented Western letters are single bytes above 0x7f,
 * Chinese ones are pairs.
 */
function portName(bytes: Uint8Array): string {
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
