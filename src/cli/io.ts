/** Access of the commands to the file system and the standard streams. */
import { type Stats, closeSync, openSync, readSync, readdirSync, statSync } from 'node:fs'
import path from 'node:path'
import { escapeControlsInLines } from '#base/controls.ts'
import { type DecodeError, textOfBytes } from '#model/import/bytes.ts'
import { CliError } from './cliError.ts'

export interface CliContext {
  /** Current directory, to which file names are relative. */
  readonly cwd: string
  /** The folder of the project, or of the installed package. */
  readonly root: string
  /** Folder of the built page; default: `dist` in the root. */
  readonly page?: string
  /** Builds the page if it is missing or outdated; only a checkout can. */
  readonly buildPage?: () => void
  /** The same for the standalone page, which is built only when it is first needed. */
  readonly buildTemplate?: () => Promise<unknown>
  /** Command with which the user starts the program: `mesoscope` if it is installed. */
  readonly program?: string
  /** Start time as of `Date.now()`, if the page was built first; `serve` prints the time since then. */
  readonly startedMs?: number
}

export const pageFolder = ({ page, root }: CliContext): string => page ?? path.join(root, 'dist')

/** Limit for a command's input: a cluster of ten thousand agents with a hundred thousand tasks needs about half. */
export const MAX_MIB = 256
const MAX_BYTES = MAX_MIB * 2 ** 20
const STDIN = 0
const READ_BYTES = 1 << 16

/**
 * Reads a file, or throws a `CliError` that names the file and the reason. `-` is standard input. A file above the
 * limit is refused before it is read, standard input as soon as it exceeds the limit.
 */
export function readBytes(context: CliContext, name: string): Uint8Array {
  const tooLarge = (): CliError => new CliError(`${name}: this is larger than ${MAX_MIB} MiB and was not read`)
  const file = name === '-' ? null : path.resolve(context.cwd, name)
  if (file !== null && (statOrUndefined(file)?.size ?? 0) > MAX_BYTES) throw tooLarge()
  let handle = STDIN
  try {
    handle = file === null ? STDIN : openSync(file, 'r')
    return readAll(handle, tooLarge)
  } catch (error) {
    throw error instanceof CliError ? error : new CliError(`${name}: ${reasonOf(error)}`)
  } finally {
    if (handle !== STDIN) closeSync(handle)
  }
}

/** Reads a text in UTF-8 or UTF-16; for any other encoding, throws an error that names it. */
export function readText(context: CliContext, name: string): string {
  const text = textOfBytes(readBytes(context, name))
  if (!text.ok) throw new CliError(`${name}: ${encodingErrorText(text.error)}`)
  return text.value
}

export function encodingErrorText(refused: DecodeError): string {
  if (refused.why === 'binary') return `this is ${refused.what}`
  const { encoding, line } = refused
  return `saved in another encoding than UTF-8 (it looks like ${encoding}, first in line ${line}): save it as UTF-8`
}

function readAll(handle: number, tooLarge: () => CliError): Uint8Array {
  const pieces: Buffer[] = []
  let length = 0
  for (;;) {
    const piece = Buffer.allocUnsafe(READ_BYTES)
    const read = readPiece(handle, piece)
    if (read === 0) return Buffer.concat(pieces, length)
    length += read
    if (length > MAX_BYTES) throw tooLarge()
    pieces.push(piece.subarray(0, read))
  }
}

/** Reads the next bytes. A terminal or pipe fails with EAGAIN until data arrives, and may fail with EOF at its end. */
function readPiece(handle: number, piece: Buffer): number {
  for (;;) {
    try {
      return readSync(handle, piece)
    } catch (error) {
      const { code } = error as { code?: string }
      if (code === 'EOF') return 0
      if (code !== 'EAGAIN') throw error
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20) // Sleeps synchronously for 20 ms.
    }
  }
}

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'there is no such file',
  ENOTDIR: 'there is no such file',
  EISDIR: 'this is a folder',
  EACCES: 'it may not be read',
  ENAMETOOLONG: 'a file name cannot be that long',
}

function reasonOf(error: unknown): string {
  const { code } = error as { code?: string }
  return REASONS[code ?? ''] ?? (error instanceof Error ? error.message : String(error))
}

/** Undefined if the file is missing or its name is invalid (too long, below a file, or containing a NUL). */
function statOrUndefined(file: string): Stats | undefined {
  try {
    return statSync(file)
  } catch {
    return undefined
  }
}

export function isFile(context: CliContext, name: string): boolean {
  return statOrUndefined(path.resolve(context.cwd, name))?.isFile() ?? false
}

export function isFolder(context: CliContext, name: string): boolean {
  return statOrUndefined(path.resolve(context.cwd, name))?.isDirectory() ?? false
}

/** Files below a folder, sorted, as paths that start with the folder's own name. Hidden folders are skipped. */
export function filesBelow(context: CliContext, folder: string): string[] {
  const root = path.resolve(context.cwd, folder)
  const isHidden = (name: string): boolean => name !== '.' && name.startsWith('.')
  return readdirSync(root, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.join(path.relative(root, entry.parentPath), entry.name))
    .filter((file) => !path.dirname(file).split(path.sep).some(isHidden))
    .map((file) => path.join(folder, file))
    .sort()
}

/** Below this size, `write` may queue the data without asking us to wait. Source: Node, stream highWaterMark. */
const HIGH_WATER_MARK = 1 << 16

/**
 * Writes to standard output and waits until the data is taken, so that a large trace does not fill the memory and
 * the bytes may be reused.
 */
export async function print(text: string | Uint8Array): Promise<void> {
  if (!process.stdout.write(escapeOutput(typeof text === 'string' ? text : toBuffer(text))))
    await new Promise<void>((resolve) => process.stdout.once('drain', resolve))
}

/** Escapes control characters. A buffer is checked only for those that JSON allows: DEL and U+0080 to U+009F. */
function escapeOutput(text: string | Buffer): string | Buffer {
  if (typeof text === 'string') return escapeControlsInLines(text)
  // In UTF-8, DEL is the byte 7F, and U+0080 to U+009F are C2 80 to C2 9F.
  let hasControl = text.includes(0x7f)
  for (let at = text.indexOf(0xc2); at >= 0 && !hasControl; at = text.indexOf(0xc2, at + 1))
    hasControl = (text[at + 1] ?? 0xff) < 0xa0
  return hasControl ? escapeControlsInLines(text.toString()) : text
}

/** Copies small arrays: the stream may still hold them when `print` returns and the caller reuses the bytes. */
function toBuffer(bytes: Uint8Array): Buffer {
  if (bytes.length < HIGH_WATER_MARK) return Buffer.from(bytes)
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
}
