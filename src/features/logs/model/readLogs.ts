/**
 * Reads log files piece by piece: plain, gzipped or in a zip archive, in UTF-8 or UTF-16. A small file may also be a
 * post: a mail or an issue that mixes prose and log lines with documents, such as app definitions.
 */
import { type Decoder, decoderOf } from '#base/platform.ts'
import { textOfBytes, detectUtf16 } from '#model/import/bytes.ts'
import type { FileFailure } from '#model/import/files.ts'
import { gunzipStream } from '#model/import/gzip.ts'
import { type Input, isGzip, isZip, UnreadableFileError } from '#model/import/input.ts'
import { documentsInPost, MAX_POST_LENGTH } from '#model/import/post.ts'
import { LogCollector } from './collector.ts'
import { looksLikeLog } from './looksLikeLog.ts'
import type { LogReport } from './report.ts'

const MB = 1024 * 1024
/** For all files together, unpacked. */
export const MAX_LOGS_MB = 1024
/** A file in a zip archive is unpacked as a whole in memory, so its limit is lower. */
const MAX_ZIPPED_MB = 256
/** Number of characters from which `isLogFile` decides. */
const HEAD_LENGTH = 32_768

/** Names of the files in a folder or an archive that may be logs about a task's launch. */
const LOG_NAME =
  /(?:mesos|marathon|master|agent|slave|std(?:err|out)|dmesg|kern|syslog|messages|journal|events|\.log|\.out)[^/\\]*$/i
const NON_LOG_EXTENSION = /\.(?:json|ya?ml|html|png|jar|pid|conf|sh)(?:\.gz)?$/i

export const isLogName = (name: string): boolean => LOG_NAME.test(name) && !NON_LOG_EXTENSION.test(name)

export interface ReadLogsResult {
  readonly report: LogReport
  readonly unreadable: readonly FileFailure[]
  /** Number of files in folders and archives whose names are not those of logs. */
  readonly skipped: number
  /** Where the posts contain JSON or YAML documents, and the `id` that each document declares. */
  readonly posted: readonly { readonly file: string; readonly line: number; readonly id: string }[]
}

/** `onProgress` gets the part of all bytes read so far, 0 to 1. Files past the size limit are listed as unreadable. */
export async function readLogs(inputs: readonly Input[], onProgress?: (part: number) => void): Promise<ReadLogsResult> {
  const unreadable: FileFailure[] = []
  const noteUnreadable = ({ name, isInside }: Input, error: unknown): void => {
    if (!(error instanceof UnreadableFileError)) throw error
    unreadable.push({ name, isInside, reason: error.reason })
  }
  const files: Input[] = []
  for (const input of inputs) {
    const unpacked = await filesOf(input).catch((error) => noteUnreadable(input, error))
    if (unpacked) files.push(...unpacked)
  }
  // A file that the user has picked is always read; one inside a folder or an archive only if it is named like a log.
  const logs = withUniqueNames(files.filter(({ isInside, name }) => !isInside || isLogName(name)))
  const totalBytes = logs.reduce((sum, { size }) => sum + size, 0)
  let bytesRead = 0
  const onBytes = (count: number): void => {
    bytesRead += count
    onProgress?.(bytesRead / totalBytes)
  }
  const reader = new SizeLimitedReader()
  for (const log of logs) await reader.read(log, onBytes).catch((error) => noteUnreadable(log, error))
  return { report: reader.collector.report(), unreadable, skipped: files.length - logs.length, posted: reader.posted }
}

/** Feeds the text of files to the collector, which parses log lines. Stops at `MAX_LOGS_MB` for all files together. */
class SizeLimitedReader {
  readonly collector = new LogCollector()
  readonly posted: ReadLogsResult['posted'][number][] = []
  private unpackedSize = 0

  async read(input: Input, onBytes: (count: number) => void): Promise<void> {
    const why = this.unpackedSize === 0 ? 'tooLarge' : 'noRoom' // `noRoom`: earlier files have used up the limit.
    const tooLarge = new UnreadableFileError({ why, limit: MAX_LOGS_MB })
    if (this.unpackedSize + input.size > MAX_LOGS_MB * MB) throw tooLarge
    const parser = this.collector.addFile(input.name)
    const mayBePost = !input.isInside && input.size <= MAX_POST_LENGTH
    let postText = ''
    try {
      for await (const text of readTextChunks(input, MB, onBytes)) {
        this.unpackedSize += text.length // Logs are mostly ASCII, so a character counts as a byte.
        if (this.unpackedSize > MAX_LOGS_MB * MB) throw tooLarge
        parser.write(text)
        if (mayBePost && postText.length <= MAX_POST_LENGTH) postText += text
      }
    } finally {
      parser.end()
    }
    for (const { line, id } of documentsInPost(postText)) this.posted.push({ file: input.name, line, id })
  }
}

/** Anything but UTF-16 is read as UTF-8, because we search logs only for ASCII text. Throws for a binary file. */
function detectEncoding(head: Uint8Array): string {
  const utf16 = detectUtf16(head)
  if (utf16) return utf16
  const text = textOfBytes(head.subarray(0, 16))
  if (!text.ok && text.error.why === 'binary') throw new UnreadableFileError(text.error)
  return 'utf-8'
}

/** Decodes a file, reading `size` bytes at a time. */
async function* readTextChunks(input: Input, size: number, onBytes?: (count: number) => void): AsyncGenerator<string> {
  async function* rawChunks(): AsyncGenerator<Uint8Array> {
    for (let at = 0; at < input.size; at += size) {
      const bytes = await input.bytes(at, Math.min(input.size, at + size))
      yield bytes
      onBytes?.(bytes.length)
    }
  }
  const head = await input.bytes(0, Math.min(2, input.size))
  let decoder: Decoder | null = null
  for await (const bytes of isGzip(head) ? gunzipStream(rawChunks()) : rawChunks()) {
    decoder ??= decoderOf(detectEncoding(bytes))
    yield decoder.decode(bytes, { stream: true })
  }
}

/** Whether a plain or gzipped file begins like a log. A post that contains a document does not count as a log. */
export async function isLogFile(input: Input): Promise<boolean> {
  let head = ''
  try {
    for await (const text of readTextChunks(input, 2 * HEAD_LENGTH)) {
      head += text
      if (head.length >= HEAD_LENGTH) break
    }
  } catch (error) {
    if (!(error instanceof UnreadableFileError)) throw error
  }
  return looksLikeLog(head) && (input.size > MAX_POST_LENGTH || documentsInPost(head).length === 0)
}

/** Numbers files of the same name, so that a quoted line says which one it is from: `stderr`, `stderr (2)`. */
function withUniqueNames(inputs: readonly Input[]): readonly Input[] {
  const taken = new Set<string>()
  return inputs.map((input) => {
    let { name } = input
    for (let n = 2; taken.has(name); n += 1) name = `${input.name} (${n})`
    taken.add(name)
    return { ...input, name }
  })
}

/** Unpacks a zipped file once, on first use, and not for each piece that is read. */
function withCachedBytes(file: Input): Input {
  let whole: Promise<Uint8Array> | null = null
  const bytes: Input['bytes'] = async (from, to) => {
    if (file.size > MAX_ZIPPED_MB * MB) throw new UnreadableFileError({ why: 'tooLarge', limit: MAX_ZIPPED_MB })
    whole ??= file.bytes(0, file.size)
    const part = (await whole).subarray(from, to)
    if (to === file.size) whole = null // Frees the memory after the last piece.
    return part
  }
  return { ...file, bytes }
}

/** The files in a zip archive, or else the input itself. */
async function filesOf(input: Input): Promise<readonly Input[]> {
  if (!(await isZip(input))) return [input]
  const { filesInZip } = await import('#model/import/archives.ts')
  return (await filesInZip(input)).map(withCachedBytes)
}
