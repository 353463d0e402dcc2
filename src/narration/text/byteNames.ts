/** Caches strings as UTF-8 bytes, so that printing millions of trace lines does not encode the same names again. */
import { ByteText } from '#base/byteText.ts'
import { enlargedCopy } from '#base/collections.ts'
import { bytesOfText } from '#base/platform.ts'

const INITIAL_CAPACITY = 1 << 12
const MAX_NUMBER_BYTES = 32

/** Appends a number, padded on the left to `width`, growing the buffer as needed. */
export function writeNumber(target: ByteText, value: number, width = 0): void {
  target.reserve(MAX_NUMBER_BYTES + width)
  target.number(value, width)
}

/** Prints the entries of a string table. Each is formatted and encoded on first use, and copied from then on. */
export class ByteNames {
  /** All formatted strings, concatenated. */
  private readonly encoded = new ByteText(INITIAL_CAPACITY)
  private readonly strings: readonly string[]
  private readonly format: (text: string) => string
  /** Where each string is in `encoded`. Its length is 0 until it has been formatted. */
  private starts = new Int32Array(0)
  private lengths = new Int32Array(0)

  /** The caller may append to `strings` later. */
  constructor(strings: readonly string[], format: (text: string) => string) {
    this.strings = strings
    this.format = format
  }

  /** Appends the formatted `strings[index]` to `target`, which grows as needed. The index -1 appends nothing. */
  writeTo(target: ByteText, index: number): void {
    if (index < 0) return
    if (!this.lengths[index]) this.formatAndStore(index)
    const length = this.lengths[index] as number
    target.reserve(length)
    target.shortRange(this.encoded.bytes, this.starts[index] as number, length)
  }

  private formatAndStore(index: number): void {
    if (index >= this.starts.length) {
      const capacity = Math.max(INITIAL_CAPACITY, Math.floor(this.strings.length * 1.5))
      this.starts = enlargedCopy(this.starts, capacity)
      this.lengths = enlargedCopy(this.lengths, capacity)
    }
    const { encoded } = this
    const start = encoded.used
    encoded.text(this.format(this.strings[index] as string))
    this.lengths[index] = encoded.used - start
    this.starts[index] = start
  }
}

/** A fixed text that occurs in very many lines. */
export class ByteLiteral {
  private readonly bytes: Uint8Array

  constructor(text: string) {
    this.bytes = bytesOfText(text)
  }

  /** Appends the text to `target`, which grows as needed. */
  writeTo(target: ByteText): void {
    target.reserve(this.bytes.length)
    target.shortRange(this.bytes, 0, this.bytes.length)
  }
}
