/** UTF-8 for short texts, where a loop is faster than a call of the platform's encoder (`platform.ts`). */
import { decodeText, encodeText } from './platform.ts'

/**
 * Writes `text` at `offset` and returns the offset after it. The target must have room: at most 3 bytes per UTF-16
 * unit.
 */
export function writeUtf8(target: Uint8Array, offset: number, text: string): number {
  let end = offset
  for (let i = 0; i < text.length; i += 1) {
    const code = text.charCodeAt(i)
    if (code < 0x80) {
      target[end++] = code
    } else if (code < 0x800) {
      target[end++] = 0xc0 | (code >> 6)
      target[end++] = 0x80 | (code & 0x3f)
    } else if (code >= 0xd800 && code < 0xe000) {
      return encodeText(target, end, text.slice(i)) // Surrogates are rare, and may be unpaired.
    } else {
      target[end++] = 0xe0 | (code >> 12)
      target[end++] = 0x80 | ((code >> 6) & 0x3f)
      target[end++] = 0x80 | (code & 0x3f)
    }
  }
  return end
}

/** Above this length in bytes, the platform's decoder is faster than the loop. */
const SHORT = 32

/** Reads UTF-8 between two offsets. Nearly all short texts are ASCII; the platform decodes the others. */
export function readUtf8(source: Uint8Array, start: number, end: number): string {
  if (end - start > SHORT) return decodeText(source, start, end)
  const codes: number[] = []
  for (let i = start; i < end; i += 1) codes.push(source[i] as number)
  return codes.every((code) => code < 0x80) ? String.fromCharCode(...codes) : decodeText(source, start, end)
}
