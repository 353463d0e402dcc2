/** Reads log files piece by piece: plain, gzipped or in a zip archive, in UTF-8 or UTF-16. */
import { type Decoder, decoderOf } from '#base/platform.ts'
import { textOfBytes, detectUtf16 } from '../import/bytes.ts'
import type { UnreadFile } from '../import/files.ts'
import { gunzipped } from '../import/gzip.ts'
import { type Input, UnreadableFile } from '../import/input.ts'
import { documentsInPost, MAX_POST } from '../import/post.ts'
import { LogCollector } from './collector.ts'
import { looksLikeLog } from './matchLine.ts'
import type { LogReport } from './report.ts'

const MB = 1024 * 1024
/** For all files together, unpacked. */
export const MAX_LOGS_MB = 1024
/** A file in a zip archive is unpacked as a whole. */
const MAX_ZIPPED_MB = 256

/** Names of the files in a folder or a bundle that may be logs of a launch. */
const LOG_NAME =
  /(?:mesos|marathon|master|agent|slave|std(?:err|out)|dmesg|kern|syslog|messages|journal|events|\.log|\.out)[^/\\]*$/i
const OTHER_NAME = /\.(?:json|ya?ml|html|png|jar|pid|conf|sh)(?:\.gz)?$/i

export const isLogName = (name: string): boolean => LOG_NAME.test(name) && !OTHER_NAME.test(name)

async function* readChunks({ size, bytes }: Input, chunkBytes: number): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < size; at += chunkBytes) yield await bytes(at, Math.min(size, at + chunkBytes))
}

/** Bytes that are no UTF-8 are replaced: the words that matter are ASCII. */
function detectEncoding(head: Uint8Array): string {
  const utf16 = detectUtf16(head)
  if (utf16) return utf16
  const text = textOfBytes(head.subarray(0, 16))
  if (!text.ok && text.error.why === 'binary') throw new UnreadableFile(text.error)
  return 'utf-8'
}

/** Decodes a file, reading `size` bytes at a time. */
async function* readTextChunks(input: Input, size: number, onBytes: (count: number) => void): AsyncGenerator<string> {
  async function* stored(): AsyncGenerator<Uint8Array> {
    for await (const bytes of readChunks(input, size)) {
      yield bytes
      onBytes(bytes.length)
    }
  }
  const [a, b] = await input.bytes(0, Math.min(2, input.size))
  const isGzip = a === 0x1f && b === 0x8b
  let decoder: Decoder | null = null
  for await (const bytes of isGzip ? gunzipped(stored()) : stored()) {
    decoder ??= decoderOf(detectEncoding(bytes))
    yield decoder.decode(bytes, { stream: true })
  }
}

/** Whether a file that is no archive begins like a log, and is no post with a document. */
export async function isLogFile(input: Input): Promise<boolean> {
  let head = ''
  try {
    for await (const text of readTextChunks(input, 65_536, () => undefined)) if ((head += text).length >= 32_768) break
  } catch (error) {
    if (!(error instanceof UnreadableFile)) throw error
  }
  return looksLikeLog(head) && (input.size > MAX_POST || documentsInPost(head).length === 0)
}

export interface ReadLogsResult {
  readonly report: LogReport
  readonly unreadable: readonly UnreadFile[]
  /** Number of files in folders and archives whose names are not those of logs. */
  readonly skipped: number
  /** JSON or YAML documents found in posts: mails or issues that mix prose, documents and logs. */
  readonly posted: readonly { readonly file: string; readonly line: number; readonly id: string }[]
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

/** The files to read, with those of archives unpacked on first use. `attempt` catches and lists unreadable files. */
async function logInputs(
  inputs: readonly Input[],
  attempt: (input: Input, read: () => Promise<void>) => Promise<void>,
) {
  const all: Input[] = []
  const withCachedBytes = (file: Input): Input => {
    let whole: Promise<Uint8Array> | null = null
    const bytes: Input['bytes'] = async (from, to) => {
      if (file.size > MAX_ZIPPED_MB * MB) throw new UnreadableFile({ why: 'tooLarge', limit: MAX_ZIPPED_MB })
      const part = (await (whole ??= file.bytes(0, file.size))).subarray(from, to)
      // Free the unpacked file after its last piece, but not after the two-byte check for gzip's signature.
      if (to === file.size && to > 2) whole = null
      return part
    }
    return { ...file, bytes }
  }
  for (const input of inputs)
    await attempt(input, async () => {
      const [a, b, c] = await input.bytes(0, Math.min(4, input.size))
      const isZip = a === 0x50 && b === 0x4b && (c === 3 || c === 5) // "PK", then 5 if the archive is empty.
      if (!isZip) all.push(input)
      else all.push(...(await (await import('../import/archives.ts')).filesInZip(input)).map(withCachedBytes))
    })
  const logs = all.filter(({ isInside, name }) => !isInside || isLogName(name))
  return { logs: withUniqueNames(logs), skipped: all.length - logs.length }
}

/** `onProgress`: the part of the files that was read, 0 to 1. Files past the limit are listed as unreadable. */
export async function readLogs(inputs: readonly Input[], onProgress?: (part: number) => void): Promise<ReadLogsResult> {
  const collector = new LogCollector()
  const unreadable: UnreadFile[] = []
  const posted: ReadLogsResult['posted'][number][] = []
  const attempt = async ({ name, isInside }: Input, read: () => Promise<void>): Promise<void> => {
    try {
      await read()
    } catch (error) {
      if (!(error instanceof UnreadableFile)) throw error
      unreadable.push({ name, isInside, reason: error.reason })
    }
  }
  const { logs, skipped } = await logInputs(inputs, attempt)
  const total = logs.reduce((sum, { size }) => sum + size, 0)
  let [bytesRead, bytesLeft] = [0, MAX_LOGS_MB * MB]
  for (const input of logs)
    await attempt(input, async () => {
      const tooLarge = new UnreadableFile({
        why: bytesLeft === MAX_LOGS_MB * MB ? 'tooLarge' : 'noRoom',
        limit: MAX_LOGS_MB,
      })
      if (input.size > bytesLeft) throw tooLarge
      const write = collector.addFile(input.name)
      // A small file may be a mail or an issue, so we keep its text to look for app definitions in it.
      let post = input.isInside || input.size > MAX_POST ? null : ''
      try {
        for await (const text of readTextChunks(input, MB, (count) => onProgress?.((bytesRead += count) / total))) {
          if ((bytesLeft -= text.length) < 0) throw tooLarge
          write(text, false)
          if (post !== null && post.length <= MAX_POST) post += text
        }
      } finally {
        write('', true)
      }
      for (const { line, id } of documentsInPost(post ?? '')) posted.push({ file: input.name, line, id })
    })
  return { report: collector.report(), unreadable, skipped, posted }
}
