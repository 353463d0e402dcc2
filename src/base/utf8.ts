/** UTF-8 for short texts, where a loop is faster than a call of the platform's encoder (`platform.ts`). */
import { decodeText } from './platform.ts'

/**
 * Writes `text` at `offset` and returns the offset after it. The target must have room: at most 3 bytes per UTF-16
 * unit.
 */
export function writeUtf8(target: Uint8Array, offset: number, text: string): number {
  let o = offset
  for (let i = 0; i < text.length; i += 1) {
    let c = text.charCodeAt(i)
    if (c < 0x80) {
      target[o++] = c
    } else if (c < 0x800) {
      target[o++] = 0xc0 | (c >> 6)
      target[o++] = 0x80 | (c & 0x3f)
    } else {
      // A high surrogate and the unit after it form one code point of 4 bytes.
      if (c >= 0xd800 && c < 0xdc00 && i + 1 < text.length) {
        c = 0x10000 + ((c & 0x3ff) << 10) + (text.charCodeAt(++i) & 0x3ff)
        target[o++] = 0xf0 | (c >> 18)
        target[o++] = 0x80 | ((c >> 12) & 0x3f)
      } else {
        target[o++] = 0xe0 | (c >> 12)
      }
      target[o++] = 0x80 | ((c >> 6) & 0x3f)
      target[o++] = 0x80 | (c & 0x3f)
    }
  }
  return o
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
