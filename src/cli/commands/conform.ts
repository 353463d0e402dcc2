/**
 * `conform`: runs allocator cases and folders of Marathon documents, and prints `ok` or the first difference of each
 * case.
 */
import path from 'node:path'
import { jsonError } from '#base/jsonSyntax.ts'
import { runAllocatorCase } from '#verification/conform/allocatorCase.ts'
import { EXPECT_FILE, runMarathonFolder, type CaseResult } from '#verification/conform/marathonCase.ts'
import type { Args } from '../args.ts'
import type { Command } from '../command.ts'
import { CliError } from '../cliError.ts'
import { filesBelow, isFile, isFolder, print, readText, type CliContext } from '../io.ts'

/** Null for a JSON file that is not an allocator case. An unreadable file counts as a failed case. */
function allocatorResult(context: CliContext, file: string): CaseResult | null {
  let text = ''
  let json: unknown
  try {
    text = readText(context, file)
    json = JSON.parse(text)
  } catch (error) {
    const difference = error instanceof CliError ? error.message : (jsonError(text) ?? 'not JSON')
    return { name: path.basename(file, '.json'), difference }
  }
  const kind = (json as { kind?: unknown } | null)?.kind
  if (kind !== 'allocator' && kind !== 'sorter' && kind !== 'division') return null
  return { name: path.basename(file, '.json'), difference: runAllocatorCase(json) }
}

function marathonResults(context: CliContext, folder: string, files: readonly string[]): CaseResult[] {
  const inFolder = files.filter((file) => path.dirname(file) === folder)
  const texts = Object.fromEntries(inFolder.map((file) => [path.basename(file), readText(context, file)]))
  return runMarathonFolder(texts).map(({ name, difference }) => ({
    name: `${path.basename(folder)}/${name}`,
    difference,
  }))
}

/**
 * Results of every case under a path. A folder with `_expect.json` contains Marathon documents; other JSON files are
 * searched for allocator cases.
 */
function resultsUnder(context: CliContext, where: string): CaseResult[] {
  if (isFile(context, where)) {
    const result = allocatorResult(context, where)
    if (!result) throw new CliError(`${where}: not a case that \`conform\` knows`)
    return [result]
  }
  if (!isFolder(context, where)) throw new CliError(`${where}: there is no such file or folder`)
  const files = filesBelow(context, where).filter((file) => file.endsWith('.json'))
  const marathonFolders = new Set(
    files.filter((file) => path.basename(file) === EXPECT_FILE).map((file) => path.dirname(file)),
  )
  const cases = files.filter((file) => !marathonFolders.has(path.dirname(file)))
  return [
    ...cases.flatMap((file) => allocatorResult(context, file) ?? []),
    ...[...marathonFolders].flatMap((folder) => marathonResults(context, folder, files)),
  ]
}

async function conform(args: Args, context: CliContext): Promise<number> {
  if (args.values.length === 0) throw new CliError('PATH: it is missing')
  const listFile = args.options.get('only')
  const lines = listFile === undefined ? null : readText(context, listFile).split('\n')
  const only = lines && new Set(lines.map((line) => line.trim()).filter(Boolean))
  const all = args.values.flatMap((where) => resultsUnder(context, where))
  const chosen = only === null ? all : all.filter(({ name }) => only.has(name))
  const known = new Set(all.map(({ name }) => name))
  const missing = [...(only ?? [])]
    .filter((name) => !known.has(name))
    .map((name) => ({ name, difference: 'not found under the paths' }))
  const results: readonly CaseResult[] = [...chosen, ...missing]
  if (results.length === 0) throw new CliError(`${args.values.join(', ')}: there is no case to run`)
  const failed = results.filter(({ difference }) => difference !== null).length
  for (const { name, difference } of results)
    await print(difference === null ? `ok ${name}\n` : `FAIL ${name}: ${difference}\n`)
  await print(`${results.length - failed} passed, ${failed} failed\n`)
  return failed === 0 ? 0 : 1
}

export const CONFORM: Command = {
  purpose: 'checks allocator cases and folders of Marathon documents with known answers',
  values: 'PATH…',
  options: { only: { value: 'LIST', about: 'run only the cases in this file, one name per line' } },
  examples: [['conform cases', '`ok NAME` or `FAIL NAME: first difference` for each case, then the counts']],
  fails: 'a case failed',
  run: conform,
}
