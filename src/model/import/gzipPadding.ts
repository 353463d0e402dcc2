/**
 * Tapes and `dd` pad a gzip file with zeros. The gzip program ignores them, but a browser's DecompressionStream fails.
 * We cannot simply strip them, because a gzip file ends with its unpacked size, which has zeros of its own:
 *
 *     … data, checksum | 2c 01 00 00 (the size, 300) | 00 00 00 … (padding)
 *
 * So the caller feeds the stream from `pieces`, which yields the trailing zeros separately, after all data has been
 * unpacked. If the stream then fails, the caller asks `isCompleteAndPadded` whether it may ignore the error.
 */
import type { Source } from './gzipMembers.ts'
import { joinBytes } from './input.ts'

/** A browser unpacks each piece at once, and a piece can grow a thousandfold. */
const PIECE_BYTES = 1 << 14
const SIZE_FIELD_BYTES = 4
/** The most zeros that a valid gzip file ends with. An empty one has 1 of data, 4 of checksum and 4 of size. */
const MAX_TRAILING_ZEROS = 9

const lastFour = (bytes: Uint8Array): Uint8Array => bytes.slice(-SIZE_FIELD_BYTES)
const readLittleEndian = (bytes: Uint8Array): number => bytes.reduceRight((sum, byte) => sum * 256 + byte, 0)

export class PaddedInput {
  private trailingZeros = 0
  /** The last four bytes before the trailing zeros. In the example, they end with `2c 01`. */
  private bytesBeforeZeros: Uint8Array = new Uint8Array()

  /** Yields the source in small pieces, with its trailing zeros as the last piece. */
  async *pieces(source: Source): AsyncGenerator<Uint8Array> {
    let heldZeros = 0
    for await (const chunk of source) {
      // Zeros at the end of a chunk are held back until more data follows them.
      const dataEnd = chunk.findLastIndex((byte) => byte !== 0) + 1
      if (dataEnd > 0) {
        const bytes = joinBytes([new Uint8Array(heldZeros), chunk.subarray(0, dataEnd)])
        for (let at = 0; at < bytes.length; at += PIECE_BYTES) yield bytes.subarray(at, at + PIECE_BYTES)
        this.bytesBeforeZeros = lastFour(joinBytes([this.bytesBeforeZeros, lastFour(bytes)])) // `bytes` may be shorter.
        heldZeros = 0
      }
      heldZeros += chunk.length - dataEnd
    }
    this.trailingZeros = Math.min(heldZeros, MAX_TRAILING_ZEROS)
    if (this.trailingZeros > 0) yield new Uint8Array(this.trailingZeros)
  }

  /** Whether the input ended with a size field that equals the number of unpacked bytes, followed by padding. */
  isCompleteAndPadded(unpackedSize: number): boolean {
    // The size 300 is 0x12c. It needs two bytes, so the first two of the trailing zeros belong to the size field.
    const significantBytes = Math.ceil(unpackedSize.toString(16).length / 2)
    const zerosInSizeField = SIZE_FIELD_BYTES - significantBytes
    const statedSize = readLittleEndian(this.bytesBeforeZeros.slice(-significantBytes))
    return unpackedSize > 0 && statedSize === unpackedSize && this.trailingZeros > zerosInSizeField
  }
}
