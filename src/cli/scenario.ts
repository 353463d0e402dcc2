/**
 * Reads the SCENARIO of the commands: a file or folder of any kind that `import` supports, the id of a built-in
 * scenario, a link, a saved web page, or standard input.
 */
import { BUILT_IN } from '#content/scenarios/index.ts'
import { type WrittenText, writtenTextIn } from '#model/import/writtenValues.ts'
import { decodeLink } from '#model/link/decode.ts'
import { type LinkProblem, URL_LIMITS, WEB_PAGE_LIMITS } from '#model/link/types.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { DEFAULT_END_MS } from '#model/scenario/edit.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { withAttributeObjects } from '#model/scenario/attributesFlag.ts'
import { readNamedFiles } from './namedFiles.ts'
import { inflate } from './deflate.ts'
import { importDocument, printIgnoredFiles } from './scenarioFromFiles.ts'
import { CliError } from './cliError.ts'
import { isFile, isFolder, type CliContext } from './io.ts'

export interface LoadedScenario {
  readonly document: ScenarioDocument
  /** The built-in scenario from which the document comes, else null. */
  readonly base: (typeof BUILT_IN)[number] | null
  /** Whether the document was made from apps or dumps. */
  readonly isImported?: true
  /** Set if the document was read from files. */
  readonly writtenText?: WrittenText
  /** The time at which a link or a saved web page opens. */
  readonly momentMs?: number
}

const builtIn = (id: string | null) => BUILT_IN.find((scenario) => scenario.id === id) ?? null

/** `webPage`: the name of the saved web page that contains the link. */
async function fromLink(link: string, webPage: string | null = null): Promise<LoadedScenario> {
  const limits = webPage === null ? URL_LIMITS : WEB_PAGE_LIMITS
  const { scenario, position, problems } = await decodeLink(link, inflate, (id) => builtIn(id)?.document, limits)
  if (!scenario || problems.length > 0) throw new CliError(problems.flatMap((one) => linesOf(one, webPage ?? 'link')))
  const momentMs = position && Math.ceil(position.at + (position.afterMs ?? 0))
  return { document: scenario.document, base: builtIn(scenario.base), ...(momentMs && { momentMs }) }
}

function linesOf({ message, issues }: LinkProblem, source: string): string[] {
  return [`${source}: ${message}`, ...(issues ?? []).map((issue) => `${issue.path}: ${issue.message}`)]
}

/** Whether an argument is a link: a URL of the page, whose fragment (`#/…`) encodes a scenario. */
export function isLink(name: string): boolean {
  return name.includes('#/')
}

function isOnDisk(name: string, context: CliContext): boolean {
  return isFile(context, name) || isFolder(context, name)
}

/** Whether words can stand for SCENARIO: in one of its forms, or as several files of one cluster. */
export function isScenario(names: readonly string[], context: CliContext): boolean {
  const [name = '', ...more] = names
  if (more.length > 0) return names.every((file) => isOnDisk(file, context))
  return isLink(name) || isOnDisk(name, context) || builtIn(name) !== null
}

/** Takes the first link or saved web page, else the first scenario, else imports the files as apps and dumps. */
export async function loadScenarioFiles(names: readonly string[], context: CliContext): Promise<LoadedScenario> {
  const read = await readNamedFiles(names, context)
  for (const file of read.files) {
    if (file.found.kind !== 'link') continue
    printIgnoredFiles(read, file)
    return fromLink(file.found.fragment, file.found.isWebPage ? file.name : null)
  }
  for (const file of read.files) {
    if (file.found.kind !== 'scenario') continue
    printIgnoredFiles(read, file)
    const document = withAttributeObjects(file.found.value) as unknown as ScenarioDocument
    return { document, base: null, writtenText: writtenTextIn([file]) }
  }
  return { document: importDocument(read), base: null, isImported: true, writtenText: writtenTextIn(read.files) }
}

export async function loadScenarioArg(name: string, context: CliContext): Promise<LoadedScenario> {
  // An existing file wins, even if its name looks like a link.
  if (isLink(name) && !isFile(context, name)) return fromLink(name)
  if (name === '-' || isOnDisk(name, context)) return loadScenarioFiles([name], context)
  const base = builtIn(name)
  if (base) return { document: base.document, base }
  if (name.includes('#')) return fromLink(name) // Probably a damaged link: the decoder says what is wrong.
  const known = BUILT_IN.map((scenario) => scenario.id).join(', ')
  throw new CliError(`${argumentInError(name)}: neither a file, nor a link, nor a built-in scenario (${known})`)
}

/** For the commands that simulate to the end: the default end does not cut off the moment of a link. */
export async function loadScenarioToRun(name: string, context: CliContext): Promise<LoadedScenario> {
  const given = await loadScenarioArg(name, context)
  const { document, momentMs = 0 } = given
  if (document.untilMs !== undefined || momentMs <= DEFAULT_END_MS) return given
  return { ...given, document: { ...document, untilMs: momentMs } }
}

/** Shortens an argument. A document that was passed in place of its file name is hidden: it may hold passwords. */
function argumentInError(argument: string): string {
  if (/^\s*[{[]|\n/.test(argument)) return 'this text'
  return argument.length > 200 ? `${argument.slice(0, 200)}…` : argument
}

/** The scenario in the kernel's form. If it is invalid, throws a `CliError` with one line per issue. */
export function parseScenarioOrFail(document: ScenarioDocument): Scenario {
  const parsed = parseScenario(document)
  if (!parsed.ok) throw new CliError(parsed.error.map(({ path, message }) => `${path}: ${message}`))
  return parsed.value
}
