/** Unpacks gzip with the platform's DecompressionStream: a diagnostics bundle stores the master's state that way. */
import { joinBytes, UnreadableFile } from './input.ts'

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
/** The highest compression ratio that deflate can reach. */
const MAX_RATIO = 1032

type ZlibError = { readonly code?: string; readonly cause?: ZlibError }
type Source = AsyncIterable<Uint8Array> | Iterable<Uint8Array>

const HEADER_BYTES = 10
/** The first three bytes of a header. */
const [ID1, ID2, DEFLATE] = [0x1f, 0x8b, 8]
/** The values of the byte OS in a header: FAT, Unix, Macintosh, TOPS-20, NTFS, macOS, unknown. */
const SYSTEMS = [0, 3, 7, 10, 11, 19, 255]

/**
 * Whether a member (one of several concatenated gzip files, RFC 1952) begins at an offset. Its length is not stored, so
 * we check the header bytes that have few valid values. Compressed data imitates them about once in 10¹² bytes.
 */
function isMemberStart(bytes: Uint8Array, at: number): boolean {
  if (bytes[at + 1] !== ID2 || bytes[at + 2] !== DEFLATE) return false
  const [flags = 0, , , , mtimeHighByte = 0, level = 0, system = 0] = bytes.subarray(at + 3, at + HEADER_BYTES)
  // No reserved flag is set, the time is before 2038, and the level is default, best or fastest.
  return flags < 32 && mtimeHighByte < 128 && [0, 2, 4].includes(level) && SYSTEMS.includes(system)
}

/** The bytes of a stream, with null between two members. */
async function* splitAtMembers(source: Source): AsyncGenerator<Uint8Array | null> {
  // The end of a chunk is held back, since a header may continue in the next one.
  let [held, isAtStart]: [Uint8Array, boolean] = [new Uint8Array(), true]
  for await (const chunk of source) {
    const bytes = joinBytes([held, chunk])
    const end = Math.max(0, bytes.length - HEADER_BYTES)
    let from = 0
    for (let at = bytes.indexOf(ID1, isAtStart ? 1 : 0); at >= 0 && at < end; at = bytes.indexOf(ID1, at + 1)) {
      if (!isMemberStart(bytes, at)) continue
      yield* [bytes.subarray(from, at), null]
      from = at
    }
    yield bytes.subarray(from, end)
    held = bytes.subarray(end)
    isAtStart &&= end === 0
  }
  yield held
}

/** Unpacks a stream piece by piece. `cat *.gz` gives several members, of which a DecompressionStream reads only one. */
export async function* gunzipped(source: Source): AsyncGenerator<Uint8Array> {
  const pieces = splitAtMembers(source)
  const state = { hasMember: true }
  async function* member(): AsyncGenerator<Uint8Array> {
    let next = await pieces.next()
    for (; next.value; next = await pieces.next()) yield next.value
    state.hasMember = next.done !== true
  }
  while (state.hasMember) {
    state.hasMember = false
    yield* gunzippedMember(member())
  }
}

/** The most zero bytes with which a valid member ends; an empty file has so many. */
const MAX_FINAL_ZEROS = 9

const readUint32 = (bytes: Uint8Array): number => bytes.reduceRight((sum, byte) => sum * 256 + byte, 0)

/**
 * Whether a member is complete, and followed only by zeros. Its last four bytes state its unpacked size, so the first
 * zeros may still belong to it: 300 is `2c 01 00 00`. `tail` has the bytes before the zeros.
 */
function isPadded(tail: Uint8Array, zeros: number, size: number): boolean {
  const zerosInSize = Math.floor(Math.clz32(size) / 8)
  return size > 0 && zeros > zerosInSize && readUint32(tail.subarray(zerosInSize - 4)) === size
}

/**
 * Tapes and `dd` pad a file with zeros, which gzip ignores but browsers report as an error. We write the final zeros
 * separately, so that all output is read before that error.
 */
async function* gunzippedMember(source: Source): AsyncGenerator<Uint8Array> {
  const { readable, writable } = new (globalThis as unknown as Platform).DecompressionStream('gzip')
  const [reader, writer] = [readable.getReader(), writable.getWriter()]
  let tail: Uint8Array = new Uint8Array()
  let finalZeros = 0
  let size = 0
  const feed = async (): Promise<void> => {
    let heldZeros = 0
    for await (const chunk of source) {
      const end = chunk.findLastIndex((byte) => byte !== 0) + 1
      if (end > 0) {
        const bytes = joinBytes([new Uint8Array(heldZeros), chunk.subarray(0, end)])
        for (let at = 0; at < bytes.length; at += PIECE_BYTES) await writer.write(bytes.subarray(at, at + PIECE_BYTES))
        tail = joinBytes([tail.subarray(-4), bytes.subarray(-4)])
        heldZeros = 0
      }
      heldZeros += chunk.length - end
    }
    finalZeros = Math.min(heldZeros, MAX_FINAL_ZEROS)
    if (finalZeros > 0) await writer.write(new Uint8Array(finalZeros))
    await writer.close()
  }
  // The reader reports the error.
  feed().catch((error: unknown) => writer.abort(error).catch(() => undefined))
  try {
    for (;;) {
      const { value } = await reader.read().catch((error: ZlibError) => {
        // Node writes ahead, so it may report a wrong checksum only after the zeros.
        const isCorrupt = (error.cause ?? error).code === 'Z_DATA_ERROR'
        if (!isCorrupt && isPadded(tail, finalZeros, size)) return { value: undefined }
        throw new UnreadableFile({ why: 'damaged' })
      })
      if (!value) return
      size += value.length
      yield value
    }
  } finally {
    await reader.cancel().catch(() => undefined)
  }
}

/** The unpacked bytes, or null if there are more than `limit`. */
export async function gunzip(bytes: Uint8Array, limit: number): Promise<Uint8Array | null> {
  // The last four bytes state the size of the last member. Trust it only if plausible: the file may be truncated.
  const stated = readUint32(bytes.subarray(-4))
  if (stated > limit && stated <= bytes.length * MAX_RATIO) return null
  const chunks: Uint8Array[] = []
  let size = 0
  for await (const chunk of gunzipped([bytes])) {
    if ((size += chunk.length) > limit) return null
    chunks.push(chunk)
  }
  return joinBytes(chunks)
}
