/** Unpacks gzip with the platform's DecompressionStream: a diagnostics bundle stores the master's state that way. */
import { joinBytes, UnreadableFile } from './input.ts'
import { type Source, splitIntoMembers } from './gzipMembers.ts'

/** The part of the stream that is used here. The ES2023 types lack it. */
interface Platform {
  readonly DecompressionStream: new (format: 'gzip') => {
    readonly writable: {
      getWriter(): {
        write(bytes: Uint8Array): Promise<void>
        close(): Promise<void>
        abort(reason: unknown): Promise<void>
      }
    }
    readonly readable: { getReader(): { read(): Promise<{ value?: Uint8Array }>; cancel(): Promise<void> } }
  }
}

/** A browser unpacks each piece at once, and a piece can grow a thousandfold. */
const PIECE_BYTES = 1 << 14

type ZlibError = { readonly code?: string; readonly cause?: ZlibError }

/** A gzip file ends with its unpacked size, in this many bytes. */
const SIZE_BYTES = 4
/** The most zero bytes with which a valid gzip file ends; an empty file has so many. */
const MAX_FINAL_ZEROS = 9

const lastBytes = (bytes: Uint8Array, count: number): Uint8Array => bytes.subarray(-count)
const readUint32 = (bytes: Uint8Array): number => bytes.reduceRight((sum, byte) => sum * 256 + byte, 0)

/**
 * Tapes and `dd` pad a file with zeros, which gzip ignores but browsers report as an error. This class passes the final
 * zeros on last, so that all output is read before that error, and then tells whether they were padding.
 */
class PaddedInput {
  private finalZeros = 0
  /** The last bytes before the final zeros. */
  private tail: Uint8Array = new Uint8Array()

  async *pieces(source: Source): AsyncGenerator<Uint8Array> {
    let heldZeros = 0
    for await (const chunk of source) {
      // Zeros at the end of a chunk are held back until more data shows that they are not the final ones.
      const dataEnd = chunk.findLastIndex((byte) => byte !== 0) + 1
      if (dataEnd > 0) {
        const bytes = joinBytes([new Uint8Array(heldZeros), chunk.subarray(0, dataEnd)])
        for (let at = 0; at < bytes.length; at += PIECE_BYTES) yield bytes.subarray(at, at + PIECE_BYTES)
        this.tail = joinBytes([lastBytes(this.tail, SIZE_BYTES), lastBytes(bytes, SIZE_BYTES)])
        heldZeros = 0
      }
      heldZeros += chunk.length - dataEnd
    }
    this.finalZeros = Math.min(heldZeros, MAX_FINAL_ZEROS)
    if (this.finalZeros > 0) yield new Uint8Array(this.finalZeros)
  }

  /** Whether the input ended with this size and more zeros. The first zeros may be the size's: 300 is `2c 01 00 00`. */
  isCompleteAndPadded(unpackedSize: number): boolean {
    const zerosInSize = Math.floor(Math.clz32(unpackedSize) / 8) // Its leading zero bytes, which are written last.
    const statedSize = readUint32(lastBytes(this.tail, SIZE_BYTES - zerosInSize))
    return unpackedSize > 0 && statedSize === unpackedSize && this.finalZeros > zerosInSize
  }
}

/** Feeds a new DecompressionStream in the background, and returns its reader, which also reports the source's errors. */
function startUnpacking(source: Source) {
  const { readable, writable } = new (globalThis as unknown as Platform).DecompressionStream('gzip')
  const writer = writable.getWriter()
  const feed = async (): Promise<void> => {
    for await (const bytes of source) await writer.write(bytes)
    await writer.close()
  }
  feed().catch((error: unknown) => writer.abort(error).catch(() => undefined))
  return readable.getReader()
}

async function* gunzippedMember(source: Source): AsyncGenerator<Uint8Array> {
  const input = new PaddedInput()
  const reader = startUnpacking(input.pieces(source))
  let size = 0
  try {
    for (let next = await reader.read(); next.value; next = await reader.read()) {
      size += next.value.length
      yield next.value
    }
  } catch (error) {
    // Node writes ahead, so it may report a wrong checksum only after the zeros.
    const { code } = (error as ZlibError).cause ?? (error as ZlibError)
    if (code === 'Z_DATA_ERROR' || !input.isCompleteAndPadded(size)) throw new UnreadableFile({ why: 'damaged' })
  } finally {
    await reader.cancel().catch(() => undefined)
  }
}

/** Unpacks a stream piece by piece. `cat *.gz` gives several members, of which a DecompressionStream reads only one. */
export async function* gunzipped(source: Source): AsyncGenerator<Uint8Array> {
  for await (const member of splitIntoMembers(source)) yield* gunzippedMember(member)
}

/** The unpacked bytes, or null if there are more than `limit`. */
export async function gunzip(bytes: Uint8Array, limit: number): Promise<Uint8Array | null> {
  // The size at the end of the file cannot be trusted: in a truncated file, those bytes are random.
  const chunks: Uint8Array[] = []
  let size = 0
  for await (const chunk of gunzipped([bytes])) {
    if ((size += chunk.length) > limit) return null
    chunks.push(chunk)
  }
  return joinBytes(chunks)
}
