/**
 * Tapes and `dd` pad a gzip file with zeros. The gzip program ignores them, but a browser's DecompressionStream fails.
 * We cannot simply strip them, because a gzip file ends with its unpacked size, which has zeros of its own:
 *
 *     … data, checksum | 2c 01 00 00 (the size, 300) | 00 00 00 … (padding)
 *
 * So the trailing zeros go to the stream last, when all output has been read. If the stream then fails, a correct size
 * before the padding shows that the file was complete.
 */
import type { Source } from './gzipMembers.ts'
import { joinBytes } from './input.ts'

/** A browser unpacks each piece at once, and a piece can grow a thousandfold. */
const PIECE_BYTES = 1 << 14
const SIZE_FIELD_BYTES = 4
/** No valid gzip file ends with more zero bytes. */
const MAX_TRAILING_ZEROS = 9

const readLittleEndian = (bytes: Uint8Array): number => bytes.reduceRight((sum, byte) => sum * 256 + byte, 0)

export class PaddedInput {
  private trailingZeros = 0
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
        this.bytesBeforeZeros = joinBytes([this.bytesBeforeZeros, bytes].map((part) => part.slice(-SIZE_FIELD_BYTES)))
        heldZeros = 0
      }
      heldZeros += chunk.length - dataEnd
    }
    this.trailingZeros = Math.min(heldZeros, MAX_TRAILING_ZEROS)
    if (this.trailingZeros > 0) yield new Uint8Array(this.trailingZeros)
  }

  /** Whether the input ended with this size, followed by padding. */
  isCompleteAndPadded(unpackedSize: number): boolean {
    const zerosInSizeField = Math.floor(Math.clz32(unpackedSize) / 8) // 2 in the example above.
    const significantBytes = SIZE_FIELD_BYTES - zerosInSizeField
    const statedSize = readLittleEndian(this.bytesBeforeZeros.slice(-significantBytes))
    return unpackedSize > 0 && statedSize === unpackedSize && this.trailingZeros > zerosInSizeField
  }
}
