/** Caches strings as UTF-8 bytes, so that printing millions of trace lines does not encode the same names again. */
import { ByteText } from '#base/byteText.ts'
import { enlargedCopy } from '#base/collections.ts'

const FIRST_CAPACITY = 1 << 12
const MAX_NUMBER_BYTES = 32

/** Appends a number, padded on the left to `width`, growing the buffer as needed. */
export function writeNumber(to: ByteText, value: number, width = 0): void {
  to.reserve(MAX_NUMBER_BYTES + width)
  to.number(value, width)
}

export class ByteNames {
  /** All formatted strings, concatenated. */
  private readonly out = new ByteText(FIRST_CAPACITY)
  private readonly strings: readonly string[]
  private readonly format: (text: string) => string
  /** Where each string is in `out`. Its length is 0 until it has been formatted. */
  private starts = new Int32Array(0)
  private lengths = new Int32Array(0)

  /** The caller may append to `strings` later. */
  constructor(strings: readonly string[], format: (text: string) => string) {
    this.strings = strings
    this.format = format
  }

  /** Appends the formatted `strings[index]` to `to`, growing that buffer as needed. The index -1 appends nothing. */
  writeTo(to: ByteText, index: number): void {
    if (index < 0) return
    if (!this.lengths[index]) this.formatAndStore(index)
    const length = this.lengths[index] as number
    to.reserve(length)
    to.shortRange(this.out.bytes, this.starts[index] as number, length)
  }

  private formatAndStore(index: number): void {
    if (index >= this.starts.length) {
      const capacity = Math.max(FIRST_CAPACITY, Math.floor(this.strings.length * 1.5))
      this.starts = enlargedCopy(this.starts, capacity)
      this.lengths = enlargedCopy(this.lengths, capacity)
    }
    const { out } = this
    const start = out.used
    out.text(this.format(this.strings[index] as string))
    this.lengths[index] = out.used - start
    this.starts[index] = start
  }
}

/** A fixed text that occurs in very many lines. */
export class ByteLiteral {
  private readonly bytes: Uint8Array

  constructor(text: string) {
    const out = new ByteText(64)
    out.text(text)
    this.bytes = out.bytes.slice(0, out.used)
  }

  /** Appends the text to `to`, growing that buffer as needed. */
  writeTo(to: ByteText): void {
    to.reserve(this.bytes.length)
    to.shortRange(this.bytes, 0, this.bytes.length)
  }
}
