/** Reads zip archives with zip.js, and is imported lazily. Only the directory and the wanted entries are read. */
import { configure, ERR_INVALID_CRC32, Reader, Writer, ZipReader } from '@zip.js/zip.js/lib/zip-core-custom.js'
import type { FileEntry } from '@zip.js/zip.js/lib/zip-core-custom.js'
import { type Input, isHiddenPath, joinBytes, UnreadableFileError } from './input.ts'

// The platform's DecompressionStream inflates; the page's security policy allows no workers from blobs.
configure({ useWebWorkers: false })

/** Source: APPNOTE.TXT 4.4.5. */
const METHODS: Readonly<Record<number, string>> = { 9: 'Deflate64', 12: 'bzip2', 14: 'LZMA', 93: 'Zstandard', 95: 'xz' }
const STORED = 0
const DEFLATED = 8

/** The files of an archive, named `ARCHIVE/PATH`. */
export async function filesInZip(archive: Input): Promise<readonly Input[]> {
  // Names are only shown, never used as paths.
  const reader = new ZipReader(new InputReader(archive), { filenameValidation: 'tolerant' })
  const entries = await reader.getEntries().catch(() => {
    throw new UnreadableFileError({ why: 'damaged' })
  })
  const files = entries.filter((entry): entry is FileEntry => !entry.directory && !isHiddenPath(entry.filename))
  if (files.length === 0) throw new UnreadableFileError({ why: 'empty' })
  return files.map((entry) => ({
    name: `${archive.name}/${entry.filename}`,
    size: entry.uncompressedSize,
    isInside: true,
    bytes: (from, to) => unpack(entry, from, to),
  }))
}

class InputReader extends Reader<Input> {
  readonly #input: Input

  constructor(input: Input) {
    super(input)
    this.#input = input
    this.size = input.size
  }

  override readUint8Array(index: number, length: number): Promise<Uint8Array> {
    return this.#input.bytes(index, Math.min(this.size, index + length))
  }
}

/** Collects chunks, and stops the unpacking once it has more than `maxBytes` bytes. */
class LimitedWriter extends Writer<null> {
  readonly chunks: Uint8Array[] = []
  bytesLeft: number

  constructor(maxBytes: number) {
    super()
    this.bytesLeft = maxBytes
  }

  override async writeUint8Array(chunk: Uint8Array): Promise<void> {
    this.chunks.push(chunk)
    this.bytesLeft -= chunk.length
    if (this.bytesLeft < 0) throw new Error('enough') // Makes zip.js stop; `unpack` catches it.
  }

  override async getData(): Promise<null> {
    return null
  }
}

/** Unpacks an entry as far as `to`. The checksum is verified only if that is the entry's end. */
async function unpack(entry: FileEntry, from: number, to: number): Promise<Uint8Array> {
  const method = entry.compressionMethod
  if (entry.encrypted) throw new UnreadableFileError({ why: 'password' })
  if (method !== STORED && method !== DEFLATED)
    throw new UnreadableFileError({ why: 'method', method: METHODS[method] ?? `method ${method}` })
  const writer = new LimitedWriter(to < entry.uncompressedSize ? to : Infinity)
  try {
    await entry.getData(writer, { checkCrc32: true })
  } catch (error) {
    const isChecksum = error instanceof Error && error.message === ERR_INVALID_CRC32
    const stoppedOnPurpose = writer.bytesLeft < 0
    if (!stoppedOnPurpose) throw new UnreadableFileError({ why: isChecksum ? 'checksum' : 'damaged' })
  }
  return joinBytes(writer.chunks).subarray(from, to)
}
