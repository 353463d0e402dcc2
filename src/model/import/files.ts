/**
 * Reads the files of an import within a size limit: unpacks zip and gzip, and skips files that hold no document. Every
 * file ends up in exactly one list of the result. `isInside` marks files from a folder or an archive.
 */
import { textOfBytes } from './bytes.ts'
import { gunzip } from './gzip.ts'
import { type Input, isGzip, isZip, type Unreadable, UnreadableFile } from './input.ts'
import { MB, type ReadFile, readText } from './readText.ts'

export type { ReadFile }

export interface UnreadFile {
  readonly name: string
  readonly isInside: boolean
  readonly reason: Unreadable
}

export interface ReadFiles {
  readonly files: readonly ReadFile[]
  readonly unreadable: readonly UnreadFile[]
  /** Names of logs, pictures and other files in folders and archives that hold no document. */
  readonly unneeded: readonly string[]
}

/** Bytes that are enough to tell JSON from a log. */
const SNIFF_BYTES = 512

const DOCUMENT_NAME = /\.(?:json[5c]?|ya?ml)(?:\.gz)?$/i
/** Files that may or may not hold a document: templates, `.js`, `.txt`, and names without an extension. */
const VAGUE_NAME = /\.(?:js|txt|template|tmpl|tpl|j2)$|(?:^|[/\\])[^./\\]+$/i
const UNNEEDED_NAME = /\.(?:log|service|output|gz|tgz|xz|bz2|zip|jar|png|jpe?g|pdf|md|html)$/i

/** `limitMb`: for the unpacked size of all files that are read. */
export async function readFiles(inputs: Iterable<Input>, limitMb: number): Promise<ReadFiles> {
  const collector = new FileCollector(limitMb)
  for (const input of inputs) await collector.catchUnreadable(input, () => collector.addFileOrArchive(input))
  return collector
}

/** Like `readFiles`, for pasted text. */
export async function readPasted(name: string, text: string): Promise<ReadFiles> {
  const collector = new FileCollector(Infinity)
  const read = async () => void collector.files.push(...(await readText(name, text)))
  await collector.catchUnreadable({ name, isInside: false }, read)
  return collector
}

/** Whether a file in a folder or an archive is worth reading. A large or unknown one must begin like JSON. */
async function isNeeded({ name, size, bytes }: Input): Promise<boolean> {
  if (DOCUMENT_NAME.test(name) || (VAGUE_NAME.test(name) && size <= MB)) return true
  if (UNNEEDED_NAME.test(name)) return false
  const head = await bytes(0, Math.min(size, SNIFF_BYTES)).catch(() => new Uint8Array())
  // Dropping zero and non-ASCII bytes removes a byte order mark, and makes UTF-16 readable.
  const ascii = String.fromCharCode(...head.filter((byte) => byte > 0 && byte < 128))
  return /^\s*(?:\[\s*)?\{\s*"/.test(ascii)
}

class FileCollector implements ReadFiles {
  readonly files: ReadFile[] = []
  readonly unreadable: UnreadFile[] = []
  readonly unneeded: string[] = []
  readonly #limitMb: number
  #bytesLeft: number

  constructor(limitMb: number) {
    this.#limitMb = limitMb
    this.#bytesLeft = limitMb * MB
  }

  /** Runs `read`, and lists the file if it turns out unreadable. */
  async catchUnreadable(
    { name, isInside }: Pick<Input, 'name' | 'isInside'>,
    read: () => Promise<void>,
  ): Promise<void> {
    try {
      await read()
    } catch (error) {
      if (!(error instanceof UnreadableFile)) throw error
      if (isInside && error.reason.why === 'binary') this.unneeded.push(name)
      else this.unreadable.push({ name, isInside, reason: error.reason })
    }
  }

  async addFileOrArchive(input: Input): Promise<void> {
    const mayBeZip = !input.isInside || /\.zip$/i.test(input.name)
    if (!mayBeZip || !(await isZip(input))) return this.#addFile(input)
    const { filesInZip } = await import('./archives.ts')
    // An archive within an archive stays closed: it would have to be unpacked as a whole.
    for (const file of await filesInZip(input)) await this.catchUnreadable(file, () => this.#addFile(file))
  }

  /** Null if the bytes exceed what is left of the limit. */
  async #unpackedBytes({ size, bytes }: Input): Promise<Uint8Array | null> {
    if (size > this.#bytesLeft) return null
    const stored = await bytes(0, size)
    return isGzip(stored) ? gunzip(stored, this.#bytesLeft) : stored
  }

  async #addFile(input: Input): Promise<void> {
    const { name, size, isInside } = input
    if (isInside && !(await isNeeded(input))) return void this.unneeded.push(name)
    const bytes = await this.#unpackedBytes(input)
    const exceedsLimitAlone = this.files.length === 0 || size > this.#limitMb * MB
    if (!bytes) throw new UnreadableFile({ why: exceedsLimitAlone ? 'tooLarge' : 'noRoom', limit: this.#limitMb })
    const text = textOfBytes(bytes)
    if (!text.ok) throw new UnreadableFile(text.error)
    const files = await readText(name, text.value)
    const hasUnlikelyName = isInside && !DOCUMENT_NAME.test(name) && !VAGUE_NAME.test(name)
    if (hasUnlikelyName && !files.some(({ found }) => ['apps', 'group', 'cluster'].includes(found.kind)))
      return void this.unneeded.push(name)
    this.#bytesLeft -= bytes.length
    for (const file of files) this.files.push(file)
  }
}
