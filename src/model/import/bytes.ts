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

/** Byte order marks. */
const BOM = { utf8: [0xef, 0xbb, 0xbf], utf16le: [0xff, 0xfe], utf16be: [0xfe, 0xff], utf32le: [0xff, 0xfe, 0, 0] }

const startsWith = (bytes: Uint8Array, prefix: readonly number[]) => prefix.every((byte, i) => bytes[i] === byte)

export function textOfBytes(bytes: Uint8Array): Result<string, DecodeError> {
  if (startsWith(bytes, BOM.utf8)) return decodeUtf8(bytes.subarray(BOM.utf8.length))
  if (startsWith(bytes, BOM.utf32le)) return err({ why: 'encoding', encoding: 'UTF-32', line: 1 })
  const utf16 = detectUtf16(bytes)
  if (utf16) return ok(decoderOf(utf16).decode(bytes.subarray(0, bytes.length - (bytes.length % 2))))
  const known = SIGNATURES.find(({ magic }) => startsWith(bytes, magic))
  if (known) return err({ why: 'binary', what: known.what })
  return bytes.subarray(0, SNIFF_BYTES).includes(0) ? err({ why: 'binary', what: 'no text' }) : decodeUtf8(bytes)
}

const SIGNATURES = [
  { magic: [0x50, 0x4b, 3, 4], what: 'a zip archive' },
  { magic: [0x1f, 0x8b], what: 'a gzip archive' },
  { magic: [0x89, 0x50, 0x4e, 0x47], what: 'a picture' },
  { magic: [0xff, 0xd8, 0xff], what: 'a picture' },
  { magic: [0x25, 0x50, 0x44, 0x46], what: 'a PDF' },
] as const

/** Number of bytes inspected to distinguish text from binary data. */
const SNIFF_BYTES = 4096

/**
 * Detects UTF-16, also without a byte order mark: JSON begins with two ASCII characters, so every other one of its
 * first four bytes is zero. Source: RFC 4627, section 3.
 */
export function detectUtf16(bytes: Uint8Array): string | null {
  const pattern = [0, 1, 2, 3].map((i) => (bytes[i] === 0 ? '0' : 'x')).join('')
  if (startsWith(bytes, BOM.utf16le) || pattern === 'x0x0') return 'utf-16le'
  return startsWith(bytes, BOM.utf16be) || pattern === '0x0x' ? 'utf-16be' : null
}

const LINE_END = 10

/** Decodes UTF-8, or reports the first line that is not valid UTF-8. */
function decodeUtf8(bytes: Uint8Array): Result<string, DecodeError> {
  const text = decodeStrictly(bytes)
  if (text !== null) return ok(text)
  for (let line = 1, start = 0; ; line += 1) {
    const end = bytes.indexOf(LINE_END, start)
    if (end < 0 || decodeStrictly(bytes.subarray(start, end)) === null)
      return err({ why: 'encoding', encoding: guessCodePage(bytes), line })
    start = end + 1
  }
}

/**
 * Guess of the code page, only for the error text. Accented Western letters are single bytes above 0x7f,
 * Chinese ones are pairs.
 */
function guessCodePage(bytes: Uint8Array): string {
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
