/**
 * Reads the files of an import, for the page and the command alike: opens archives, decodes texts, converts YAML, and
 * recognises each text. Every file ends up in exactly one list of the result.
 * A post is a mail or issue with embedded documents. `isInside` marks files from a folder or an archive.
 */
import { looksLikeLog } from '../logs/looksLikeLog.ts'
import { textOfBytes } from './bytes.ts'
import { gunzip } from './gzip.ts'
import { type Input, isGzip, isZip, type Unreadable, UnreadableFile } from './input.ts'
import { lineNumberAt } from './places.ts'
import { documentsInPost, isOversizedPost, MAX_POST_LENGTH, type PostedDocument } from './post.ts'
import { type Recognised, recogniseText } from './recognise.ts'

export interface ReadFile {
  readonly name: string
  /** JSON, also if the file is YAML. */
  readonly text: string
  /** The kind of document, with its parsed content. */
  readonly found: Recognised
  /** For YAML and posts: the file's own line for an offset in `text`. */
  readonly lineAt?: (offset: number) => number
  /** For a document found in a mail or issue (post.ts): its first line, and the whole text if that has a log too. */
  readonly post?: { readonly line: number; readonly log: string | null }
}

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

const MB = 1024 * 1024
/** The YAML parser needs about a second and 100 MB for each MB. */
const MAX_YAML_MB = 4
/** Bytes that are enough to tell JSON from a log. */
const SNIFF_BYTES = 512

const DOCUMENT_NAME = /\.(?:json[5c]?|ya?ml)(?:\.gz)?$/i
/** Files that may or may not hold a document: templates, `.js`, `.txt`, and names without an extension. */
const VAGUE_NAME = /\.(?:js|txt|template|tmpl|tpl|j2)$|(?:^|[/\\])[^./\\]+$/i
const UNNEEDED_NAME = /\.(?:log|service|output|gz|tgz|xz|bz2|zip|jar|png|jpe?g|pdf|md|html)$/i

/** Whether a file in a folder or an archive is worth reading. A large or unknown one must begin like JSON. */
async function isNeeded({ name, size, bytes }: Input): Promise<boolean> {
  if (DOCUMENT_NAME.test(name) || (VAGUE_NAME.test(name) && size <= MB)) return true
  if (UNNEEDED_NAME.test(name)) return false
  const head = await bytes(0, Math.min(size, SNIFF_BYTES)).catch(() => new Uint8Array())
  // Dropping zero and non-ASCII bytes removes a byte order mark, and makes UTF-16 readable.
  const ascii = String.fromCharCode(...head.filter((byte) => byte > 0 && byte < 128))
  return /^\s*(?:\[\s*)?\{\s*"/.test(ascii)
}

/** Whether the first line with content is `key:` or an item of a list. */
function beginsLikeYaml(text: string): boolean {
  const lines = text.slice(0, 20_000).split(/\r\n?|\n/)
  const first = lines.find((line) => !/^\s*(?:#|%|---|$)/.test(line)) ?? ''
  return /^\s*(?:-(?:\s|$)|["']?[\w.$-]+["']? *:(?:\s|$))/.test(first)
}

/** Recognises a text of any kind; a post can have several documents. Every input gets its kind here. */
async function readText(name: string, text: string): Promise<readonly ReadFile[]> {
  const found = recogniseText(text)
  if (found.kind !== 'unknown' && found.kind !== 'notJson') return [{ name, text, found }]
  const posted = documentsInPost(text)
  const isLog = looksLikeLog(text, { mayFollowDocument: posted.length > 0 })
  if (posted.length > 0) return Promise.all(posted.map((one) => readPosted(name, one, isLog ? text : null)))
  if (isLog) return [{ name, text, found: { kind: 'foreign', what: 'log' } }]
  // Only a file with a YAML name or a known top-level key is parsed as YAML.
  const mayBeYaml = /\.ya?ml(?:\.gz)?$/i.test(name) || /^[ -]{0,20}(?:id|agents|apps):/m.test(text.slice(0, 20_000))
  if (mayBeYaml && beginsLikeYaml(text)) return [await readYaml(name, text)]
  if (isOversizedPost(text)) throw new UnreadableFile({ why: 'postTooLarge', limit: MAX_POST_LENGTH / MB })
  return [{ name, text, found }]
}

async function readPosted(name: string, { text, line, isYaml }: PostedDocument, log: string | null): Promise<ReadFile> {
  const post = { line, log }
  // Empty lines before the YAML give its errors the post's line numbers.
  if (isYaml) return { ...(await readYaml(name, '\n'.repeat(line - 1) + text)), post }
  return { name, text, found: recogniseText(text), lineAt: (offset) => line - 1 + lineNumberAt(text, offset), post }
}

async function readYaml(name: string, text: string): Promise<ReadFile> {
  if (text.length > MAX_YAML_MB * MB) throw new UnreadableFile({ why: 'yamlTooLarge', limit: MAX_YAML_MB })
  const converted = (await import('./yaml.ts')).yamlAsJson(text.replace(/\r\n?/g, '\n'))
  const inner = recogniseText(converted.text)
  // Many configuration files say `version: 1`, which alone makes them look like a scenario.
  const isOtherConfig = inner.kind === 'scenario' && !('agents' in inner.value || 'frameworks' in inner.value)
  return { name, ...converted, found: isOtherConfig ? { kind: 'unknown' } : inner }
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
  async attempt({ name, isInside }: Pick<Input, 'name' | 'isInside'>, read: () => Promise<void>): Promise<void> {
    try {
      await read()
    } catch (error) {
      if (!(error instanceof UnreadableFile)) throw error
      if (isInside && error.reason.why === 'binary') this.unneeded.push(name)
      else this.unreadable.push({ name, isInside, reason: error.reason })
    }
  }

  async open(input: Input): Promise<void> {
    const mayBeZip = !input.isInside || /\.zip$/i.test(input.name)
    if (!mayBeZip || !(await isZip(input))) return this.#read(input)
    const { filesInZip } = await import('./archives.ts')
    // An archive within an archive stays closed: it would have to be unpacked as a whole.
    for (const file of await filesInZip(input)) await this.attempt(file, () => this.#read(file))
  }

  /** Null if the bytes exceed what is left of the limit. */
  async #unpackedBytes({ size, bytes }: Input): Promise<Uint8Array | null> {
    if (size > this.#bytesLeft) return null
    const stored = await bytes(0, size)
    return isGzip(stored) ? gunzip(stored, this.#bytesLeft) : stored
  }

  async #read(input: Input): Promise<void> {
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

/** `limitMb`: for the unpacked size of all files that are read. */
export async function readFiles(inputs: Iterable<Input>, limitMb: number): Promise<ReadFiles> {
  const collector = new FileCollector(limitMb)
  for (const input of inputs) await collector.attempt(input, () => collector.open(input))
  return collector
}

/** Like `readFiles`, for pasted text. */
export async function readPasted(name: string, text: string): Promise<ReadFiles> {
  const collector = new FileCollector(Infinity)
  const read = async () => void collector.files.push(...(await readText(name, text)))
  await collector.attempt({ name, isInside: false }, read)
  return collector
}
