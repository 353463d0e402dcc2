/**
 * Reads the files that a user imports, within a size limit, and unpacks zip and gzip. We look for documents: JSON or
 * YAML with a scenario, Marathon apps, or the saved state of a cluster.
 *
 * A file that the user picked is always read. A file from a folder or an archive (`isInside`) is skipped if it seems
 * unrelated, as most files of a diagnostics bundle are. Every file ends up in exactly one list of the result.
 */
import { textOfBytes } from './bytes.ts'
import { gunzip } from './gzip.ts'
import { type Input, isGzip, isZip, type UnreadableReason, UnreadableFileError } from './input.ts'
import { MB, type ReadFile, readText } from './readText.ts'
import { hasAppsOrPods } from './recognise.ts'

export type { ReadFile }

export interface FileFailure {
  readonly name: string
  readonly isInside: boolean
  readonly reason: UnreadableReason
}

export interface ReadFilesResult {
  /** One entry for each file, or several if the file is a mail that quotes several documents. */
  readonly files: readonly ReadFile[]
  readonly unreadable: readonly FileFailure[]
  /** Names of logs, pictures and other files in folders and archives that hold no document. */
  readonly unneeded: readonly string[]
  /** Names of the templates in folders and archives, which are no documents before they are rendered. */
  readonly templates: readonly string[]
}

/** Bytes that are enough to tell JSON from a log. */
const SNIFF_BYTES = 512

const DOCUMENT_NAME = /\.(?:json[5c]?|ya?ml)(?:\.gz)?$/i
/** Files that may or may not hold a document: templates, `.js`, `.txt`, and names without an extension. */
const VAGUE_NAME = /\.(?:js|txt|template|tmpl|tpl|j2)$|(?:^|[/\\])[^./\\]+$/i
const UNNEEDED_NAME = /\.(?:log|service|output|gz|tgz|xz|bz2|zip|jar|png|jpe?g|pdf|md|html?)$/i
const TEMPLATE_NAME = /\.(?:mustache|hbs|handlebars|erb|ejs|jinja2?|j2|gotmpl|ctmpl|tmpl|tpl|template)$/i
const HTML_NAME = /\.html?$/i

/** `limitMb` limits the total unpacked size of the files that are read. */
export async function readFiles(inputs: Iterable<Input>, limitMb: number): Promise<ReadFilesResult> {
  const collector = new FileCollector(limitMb)
  for (const input of inputs) await collector.catchUnreadable(input, () => collector.addFileOrArchive(input))
  if (collector.files.length === 0) await collector.addSkippedWebPage()
  return collector
}

/** Like `readFiles`, for pasted text. */
export async function readPasted(name: string, text: string): Promise<ReadFilesResult> {
  const collector = new FileCollector(Infinity)
  await collector.catchUnreadable({ name, isInside: false }, async () => {
    collector.files.push(...(await readText(name, text)))
  })
  return collector
}

/** The test before a file is read. If its name does not decide, the file must begin like JSON. */
async function isWorthReading({ name, size, bytes }: Input): Promise<boolean> {
  if (DOCUMENT_NAME.test(name) || (VAGUE_NAME.test(name) && size <= MB)) return true
  if (UNNEEDED_NAME.test(name)) return false
  const head = await bytes(0, Math.min(size, SNIFF_BYTES)).catch(() => new Uint8Array())
  // Dropping zero and non-ASCII bytes removes a byte order mark, and makes UTF-16 readable.
  const ascii = String.fromCharCode(...head.filter((byte) => byte > 0 && byte < 128))
  return /^\s*(?:\[\s*)?\{\s*"/.test(ascii)
}

/** The test after a file is read. With an unexpected name, such as `state.bak`, it needs apps, pods or a cluster. */
function isWorthKeeping(name: string, documents: readonly ReadFile[]): boolean {
  if (DOCUMENT_NAME.test(name) || VAGUE_NAME.test(name)) return true
  return documents.some(({ found }) => hasAppsOrPods(found) || found.kind === 'cluster' || found.kind === 'processes')
}

function hasTemplateTags({ found }: ReadFile): boolean {
  return found.kind === 'notJson' && found.deviations.placeholders.some(({ isQuoted }) => !isQuoted)
}

class FileCollector implements ReadFilesResult {
  readonly files: ReadFile[] = []
  readonly unreadable: FileFailure[] = []
  readonly unneeded: string[] = []
  readonly templates: string[] = []
  readonly #skippedHtml: Input[] = []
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
      if (!(error instanceof UnreadableFileError)) throw error
      if (isInside && (error.reason.why === 'binary' || (error.reason.why === 'empty' && !DOCUMENT_NAME.test(name))))
        this.#skip(name)
      else this.unreadable.push({ name, isInside, reason: error.reason })
    }
  }

  async addFileOrArchive(input: Input): Promise<void> {
    // A picked file is unpacked whatever its name. In a folder only `.zip` is, and not a `.jar`, for example.
    const mayBeZip = !input.isInside || /\.zip$/i.test(input.name)
    if (!mayBeZip || !(await isZip(input))) return this.#addFile(input)
    const { filesInZip } = await import('./archives.ts')
    // An archive within an archive stays closed: it would have to be unpacked as a whole.
    for (const file of await filesInZip(input)) await this.catchUnreadable(file, () => this.#addFile(file))
  }

  /** A saved web page would be opened alone. So in a folder or an archive, it counts only if there is nothing else. */
  async addSkippedWebPage(): Promise<void> {
    for (const input of this.#skippedHtml) {
      const { files } = await readFiles([{ ...input, isInside: false }], this.#limitMb)
      const page = files.find(({ found }) => found.kind === 'link')
      if (!page) continue
      this.files.push(page)
      this.unneeded.splice(this.unneeded.indexOf(input.name), 1)
      return
    }
  }

  /** Null if the bytes exceed what is left of the limit. */
  async #unpackedBytes({ size, bytes }: Input): Promise<Uint8Array | null> {
    if (size > this.#bytesLeft) return null
    const stored = await bytes(0, size)
    return isGzip(stored) ? gunzip(stored, this.#bytesLeft) : stored
  }

  async #addFile(input: Input): Promise<void> {
    const { name, isInside } = input
    if (isInside && HTML_NAME.test(name)) this.#skippedHtml.push(input)
    if (isInside && !(await isWorthReading(input))) return this.#skip(name)
    const bytes = await this.#unpackedBytes(input)
    if (!bytes) throw this.#overLimitError(input)
    const text = textOfBytes(bytes)
    if (!text.ok) throw new UnreadableFileError(text.error)
    const documents = await readText(name, text.value)
    if (isInside && !isWorthKeeping(name, documents)) return this.#skip(name, documents)
    this.#bytesLeft -= bytes.length
    for (const document of documents) this.files.push(document)
  }

  #skip(name: string, documents: readonly ReadFile[] = []): void {
    if (TEMPLATE_NAME.test(name) || documents.some(hasTemplateTags)) this.templates.push(name)
    else this.unneeded.push(name)
  }

  /** `noRoom` if the file might fit without the files before it, and otherwise `tooLarge`. */
  #overLimitError({ size }: Input): UnreadableFileError {
    const mightFitAlone = this.files.length > 0 && size <= this.#limitMb * MB
    return new UnreadableFileError({ why: mightFitAlone ? 'noRoom' : 'tooLarge', limit: this.#limitMb })
  }
}
