/** Reads the files, folders and archives that a command names. */
import { wordsFor } from '#content/locales/allLanguages.ts'
import { readFiles, type ReadFilesResult, type FileFailure } from '#model/import/files.ts'
import { type Input, isHiddenPath } from '#model/import/input.ts'
import { closeSync, openSync, readSync, statSync } from 'node:fs'
import path from 'node:path'
import { CliError } from './cliError.ts'
import { filesBelow, isFile, isFolder, type CliContext, readBytes, encodingErrorText, MAX_MIB } from './io.ts'

const { maybe: textOrFallback } = wordsFor('en', 'import')

function readRange(file: string, name: string, from: number, to: number): Uint8Array {
  const bytes = new Uint8Array(Math.max(0, to - from))
  let handle: number | null = null
  try {
    handle = openSync(file, 'r')
    return bytes.subarray(0, readSync(handle, bytes, 0, bytes.length, from))
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    throw new CliError(`${name}: ${code === 'EACCES' ? 'it may not be read' : `it cannot be read (${code})`}`)
  } finally {
    if (handle !== null) closeSync(handle)
  }
}

/** `isInside`: the file was found inside a folder, and not named on the command line. */
function inputOf(context: CliContext, name: string, isInside: boolean): Input {
  if (name !== '-' && isFile(context, name)) {
    const file = path.resolve(context.cwd, name)
    return { name, size: statSync(file).size, isInside, bytes: async (from, to) => readRange(file, name, from, to) }
  }
  // Standard input and pipes can be read only once.
  const bytes = readBytes(context, name)
  return { name, size: bytes.length, isInside, bytes: async (from, to) => bytes.subarray(from, to) }
}

export function* openInputFiles(args: readonly string[], context: CliContext): Generator<Input> {
  for (const arg of args) {
    if (arg === '-' || !isFolder(context, arg)) yield inputOf(context, arg, false)
    else
      for (const name of filesBelow(context, arg))
        if (!isHiddenPath(path.relative(arg, name))) yield inputOf(context, name, true)
  }
}

export function unreadFileError({ name, reason }: FileFailure): string {
  if (reason.why === 'binary' || reason.why === 'encoding') return `${name}: ${encodingErrorText(reason)}`
  if (reason.why === 'tooLarge') return `${name}: this is larger than ${reason.limit} MiB and was not read`
  return textOrFallback(`unread.${reason.why}`, { name, ...reason }, name)
}

/** Reasons that end any command, also for a file in a folder or an archive. */
const FATAL: ReadonlySet<string> = new Set(['damaged', 'tooLarge', 'noRoom'])

/** Throws for a damaged or too large file, and for any unreadable file that the user named, except invalid YAML. */
export async function readNamedFiles(args: readonly string[], context: CliContext): Promise<ReadFilesResult> {
  const read = await readFiles(openInputFiles(args, context), MAX_MIB)
  const fatal = read.unreadable.filter(
    ({ isInside, reason: { why } }) => FATAL.has(why) || (!isInside && why !== 'yaml' && !why.startsWith('template')),
  )
  if (fatal.length > 0) throw new CliError(fatal.map(unreadFileError))
  return read
}
