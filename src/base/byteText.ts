/** Text assembled as UTF-8 bytes. Faster than strings when millions of lines are printed, because most pieces repeat. */
import { enlargedCopy } from './collections.ts'
import { encodeText } from './platform.ts'
import { writeUtf8 } from './utf8.ts'

/** Length below which `writeUtf8` is faster than the platform's encoder. */
const SHORT_TEXT_LENGTH = 100
const ASCII_ZERO = 48
const ASCII_SPACE = 32
/** Largest 32-bit integer; `number` writes greater values through `String`. */
const MAX_INT32 = 0x7fff_ffff

export class ByteText {
  bytes: Uint8Array
  used = 0

  constructor(capacity: number) {
    this.bytes = new Uint8Array(capacity)
  }

  /** Ensures capacity for `size` more bytes. Must be called before every method except `text`. */
  reserve(size: number): void {
    const need = this.used + size
    if (need <= this.bytes.length) return
    this.bytes = enlargedCopy(this.bytes.subarray(0, this.used), Math.max(need, this.bytes.length * 2))
  }

  byte(value: number): void {
    this.bytes[this.used] = value
    this.used += 1
  }

  /** Appends a string, growing the buffer if necessary. */
  text(text: string): void {
    this.reserve(text.length * 3) // A UTF-16 code unit takes at most 3 bytes.
    this.used = (text.length < SHORT_TEXT_LENGTH ? writeUtf8 : encodeText)(this.bytes, this.used, text)
  }

  /** Appends a short byte range in a loop, because one `Uint8Array.set` call costs as much as copying 80 bytes. */
  shortRange(from: Uint8Array, start: number, length: number): void {
    const { bytes } = this
    const to = this.used
    for (let k = 0; k < length; k += 1) bytes[to + k] = from[start + k] as number
    this.used = to + length
  }

  /** Appends a long range of other bytes. */
  longRange(from: Uint8Array, start: number, end: number): void {
    this.bytes.set(from.subarray(start, end), this.used)
    this.used += end - start
  }

  /** Appends a number as `String` writes it, padded with spaces on the left to `width`. At most 25 bytes or `width`. */
  number(value: number, width = 0): void {
    if (!(value >= 0 && value <= MAX_INT32 && Number.isInteger(value))) return this.text(String(value).padStart(width))
    const { bytes } = this
    let digits = 1
    for (let bound = 10; bound <= value; bound *= 10) digits += 1
    for (let blanks = width - digits; blanks > 0; blanks -= 1) this.byte(ASCII_SPACE)
    const end = this.used + digits
    let rest = value
    for (let at = end - 1; at >= this.used; at -= 1) {
      const tenth = (rest / 10) | 0
      bytes[at] = ASCII_ZERO + (rest - tenth * 10)
      rest = tenth
    }
    this.used = end
  }
}
