/** Splits a stream of concatenated gzip files, as `cat *.gz` makes it, into one stream for each file. */
import { joinBytes } from './input.ts'

export type Source = AsyncIterable<Uint8Array> | Iterable<Uint8Array>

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

/** Cuts the chunks of a stream where a member begins, and numbers the members from 0. */
async function* numberedPieces(source: Source): AsyncGenerator<{ member: number; bytes: Uint8Array }> {
  let member = 0
  // The end of a chunk is held back, since a header may continue in the next one.
  let held: Uint8Array = new Uint8Array()
  let searchFrom = 1 // Skips the header of the first member.
  for await (const chunk of source) {
    const bytes = joinBytes([held, chunk])
    const end = Math.max(0, bytes.length - HEADER_BYTES)
    let from = 0
    for (let at = bytes.indexOf(ID1, searchFrom); at >= 0 && at < end; at = bytes.indexOf(ID1, at + 1)) {
      if (!isMemberStart(bytes, at)) continue
      yield { member, bytes: bytes.subarray(from, at) }
      member += 1
      from = at
    }
    yield { member, bytes: bytes.subarray(from, end) }
    held = bytes.subarray(end)
    if (end > 0) searchFrom = 0 // The first member's start has been passed on, so there is nothing to skip.
  }
  yield { member, bytes: held }
}

/** Yields a stream for each member. Stops after a member that the caller has not read to its end. */
export async function* splitIntoMembers(source: Source): AsyncGenerator<Source> {
  const pieces = numberedPieces(source)
  let next = await pieces.next()
  const isAt = (member: number): boolean => !next.done && next.value.member === member
  async function* bytesOf(member: number): AsyncGenerator<Uint8Array> {
    for (; isAt(member); next = await pieces.next()) yield next.value.bytes
  }
  for (let member = 0; isAt(member); member += 1) yield bytesOf(member)
}
