/** Reads `.json.gz` files: a diagnostics bundle of DC/OS stores the master's state as one. Source: RFC 1952, 2.3. */
import type { Inflate } from '../link/types.ts'
import type { ZippedFile } from './zip.ts'

const HEADER = 10
const TRAILER = 8
const FLAGS = { checksum: 2, extra: 4, name: 8, comment: 16 } as const

/** The packed file, or null for any other name or content: the logs of a bundle are large and stay packed. */
export function gzippedJson(name: string, bytes: Uint8Array, inflate: Inflate): ZippedFile | null {
  if (!/\.json\.gz$/i.test(name) || bytes.length < HEADER + TRAILER || bytes[0] !== 0x1f || bytes[1] !== 0x8b)
    return null
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  const flags = view.getUint8(3)
  let start = HEADER
  if (flags & FLAGS.extra) start += 2 + view.getUint16(start, true)
  if (flags & FLAGS.name) start = bytes.indexOf(0, start) + 1
  if (flags & FLAGS.comment) start = bytes.indexOf(0, start) + 1
  if (flags & FLAGS.checksum) start += 2
  const size = view.getUint32(bytes.length - 4, true)
  // Node refuses a limit of 0.
  return { name, size, read: () => inflate(bytes.subarray(start, -TRAILER), Math.max(1, size)) }
}
