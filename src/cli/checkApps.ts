/**
 * `mesoscope app --check`: prints the errors and warnings of app definitions, each with its file and line.
 * Errors go to standard output and make the exit code 1. Warnings and notes go to standard error.
 * `file.found` tells what a file was recognised as: apps, a group, a scenario of this simulator, and so on.
 */
import { escapeControls } from '#base/controls.ts'
import { parseOrUndefined } from '#base/json.ts'
import { wordsFor } from '#content/locales/allLanguages.ts'
import { warningText } from '#content/locales/warningText.ts'
import { parseProcess } from '#model/bcs/process.ts'
import type { Advice } from '#model/import/advice.ts'
import { DCOS_ROLE } from '#model/import/dcos.ts'
import { processesIn } from '#model/import/processes.ts'
import type { ReadFile } from '#model/import/files.ts'
import { type ValidatedApp, validateAppsText, type AppError } from '#model/import/validateApps.ts'
import { type LocatedDefinition, listDefinitions } from '#model/import/members.ts'
import { lineNumberAt, createOffsetFinder } from '#model/import/places.ts'
import { writtenTextIn } from '#model/import/writtenValues.ts'
import type { ClusterView } from '#model/marathon/answer.ts'
import { pointerParts } from '#model/pointer.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { appWarnings } from '#model/warnings/apps.ts'
import {
  prefixPaths,
  definitionWarnings,
  dependencyWarnings,
  enforceRoleFilter,
  groupVersionWarnings,
  keyWarnings,
  type KnownIds,
  missingGroupWarnings,
  knownIds,
} from '#model/warnings/definition.ts'
import type { Warning } from '#model/warnings/warning.ts'
import type { Args } from './args.ts'
import { readNamedFiles, unreadFileError } from './namedFiles.ts'
import { placeholderHint, printImportNotes } from './scenarioFromFiles.ts'
import { printNote } from './cliError.ts'
import { print, type CliContext } from './io.ts'

const { t: say, maybe: sayOrFallback } = wordsFor('en', 'import')

/** Files that we can open, but that are no app definitions: a scenario, a cluster's saved state, a recorded run. */
const UNCHECKED_KINDS = ['scenario', 'cluster', 'run']

export async function checkApps(args: Args, cluster: ClusterView, context: CliContext): Promise<number> {
  const input = await readNamedFiles(args.values, context)
  const errors = input.unreadable.map(unreadFileError)
  const definitions = input.files.flatMap(definitionsIn)
  const idsInAllFiles = knownIds(definitions)
  const isRelevant = enforceRoleFilter(definitions)
  let appCount = processesIn(input.files).length
  for (const file of input.files) {
    const { name, found } = file
    const { apps, errorLines } = validateFile(file, cluster)
    for (const line of errorLines) errors.push(line)
    printWarnings(file, apps, idsInAllFiles, isRelevant)
    printMissingGroups(file, apps, cluster, definitions)
    if (UNCHECKED_KINDS.includes(found.kind))
      printNote(`${name}: note: not checked for errors, since it is no app or group`)
    appCount += apps.length
  }
  printImportNotes(input)
  const hasScenario = input.files.some(({ found }) => found.kind === 'scenario') // Its apps are checked for warnings.
  if (appCount === 0 && errors.length === 0 && !hasScenario) printNote('note: no app was found, so nothing was checked')
  for (const line of errors) await print(`${escapeControls(line)}\n`)
  return errors.length === 0 ? 0 : 1
}

/** Names the options under which Marathon accepts an app that only its settings forbid. */
function optionHint({ key, params: { role = DCOS_ROLE } }: Advice): string {
  if (key !== 'setting') return ''
  return `: check it with --dcos${role === DCOS_ROLE ? '' : ` --role ${role}`}`
}

function processErrorLines(file: ReadFile): readonly string[] {
  const offsetOf = createOffsetFinder(file.text)
  const isList = file.text.trimStart().startsWith('[')
  return processesIn([file]).flatMap((process, index) => {
    const parsed = parseProcess(process)
    return (parsed.ok ? [] : parsed.error).map(({ path, message }) => {
      const offset = offsetOf(pointerParts(isList ? `/${index}${path}` : path) ?? [])
      return errorLine(file, { line: lineNumberAt(file.text, offset), offset, path, message, advice: null })
    })
  })
}

/** A saved API response is often one line. Its line number does not tell its apps apart, so a message names the app. */
function appPrefix({ text }: ReadFile, apps: readonly ValidatedApp[], app: ValidatedApp | undefined): string {
  return app?.id && apps.length > 1 && !text.trim().includes('\n') ? `${app.id}: ` : ''
}

/** Formats `file:line: path: message; advice`. YAML is checked as JSON; `sourceLineAt` gives the original line. */
function errorLine(file: ReadFile, { line, offset, path, message, advice }: AppError, prefix = ''): string {
  const where = path === '' ? '' : `${path}: `
  const hint = advice
    ? `; ${sayOrFallback(`advice.${advice.key}`, advice.params, advice.key)}${optionHint(advice)}`
    : ''
  return `${file.name}:${file.sourceLineAt?.(offset) ?? line}: ${prefix}${where}${message}${hint}`
}

/** The apps and pods of a file, and its distinct errors in order of their lines. */
function validateFile(file: ReadFile, cluster: ClusterView) {
  const { name, text, found } = file
  if (found.kind === 'unknown' || found.kind === 'link')
    return { apps: [], errorLines: [`${name}:1: this is no app, group or list of apps`] }
  if (found.kind === 'processes') return { apps: [], errorLines: processErrorLines(file) }
  // A `foreign` file has another format than apps, such as Kubernetes or Compose. That is an error, except for pods.
  if (found.kind === 'foreign' && !found.pods)
    return { apps: [], errorLines: [`${name}:${file.post?.line ?? 1}: ${say(`foreign.${found.what}`)}`] }
  const { apps, problems: fileErrors } = validateAppsText(text, cluster, writtenTextIn([file]))
  const problems = [...fileErrors, ...apps.flatMap((app) => app.problems)].sort((a, b) => a.line - b.line)
  const appOf = new Map(apps.flatMap((app) => app.problems.map((problem) => [problem, app] as const)))
  const lines = problems.map((problem) => errorLine(file, problem, appPrefix(file, apps, appOf.get(problem))))
  return { apps, errorLines: new Set([...lines, ...placeholderErrors(file, apps, problems)]) }
}

/** A YAML placeholder passes as a string, but is an error unless it is under a key that Marathon ignores. */
function placeholderErrors(
  { name, placeholders = [], sourceLineAt }: ReadFile,
  apps: readonly ValidatedApp[],
  problems: readonly AppError[],
): readonly string[] {
  if (placeholders.length === 0) return []
  const reportedLines = new Set(
    problems
      .filter(({ advice }) => advice?.key === 'placeholder' || advice?.key === 'templateLogic')
      .map(({ offset }) => sourceLineAt?.(offset)),
  )
  const stored = JSON.stringify(apps.map(({ app, definition }) => app ?? definition.document))
  return placeholders
    .filter(({ text, line }) => !reportedLines.has(line) && stored.includes(JSON.stringify(text).slice(1, -1)))
    .map((placeholder) => placeholderHint(name, placeholder))
}

/** The warning `servicePort` has no path, so we search the text for its port, as in `"ports": [8080]`. */
function servicePortOffset(text: string, { code, params }: Warning): number | null {
  if (code !== 'servicePort') return null
  return new RegExp(`"ports?"[^"]*?\\b${params['port']}\\b`).exec(text)?.index ?? null
}

/** Makes a function that prints a warning with its line. The warning's path is relative to `app`, if one is given. */
function warningPrinter(file: ReadFile, apps: readonly ValidatedApp[]): (warning: Warning, app?: ValidatedApp) => void {
  const { name, text, sourceLineAt } = file
  const offsetOfPath = createOffsetFinder(text)
  return (warning, app) => {
    const pathInFile = (app?.definition.path ?? '') + warning.path
    const offset = servicePortOffset(text, warning) ?? offsetOfPath(pointerParts(pathInFile) ?? [])
    const line = sourceLineAt?.(offset) ?? lineNumberAt(text, offset)
    const where = warning.path ? appPrefix(file, apps, app) + warning.path : (app?.id ?? '')
    printNote(`${name}:${line}: warning: ${where}: ${warningText(wordsFor('en', 'warnings'))(warning)}`)
  }
}

function groupKeyWarnings({ kind, path, document }: LocatedDefinition): readonly Warning[] {
  return kind === 'group' ? prefixPaths(path, keyWarnings(document, kind)) : []
}

/** Warns of values that Marathon accepts but that are probably mistakes: in each app, then in the file as a whole. */
function printWarnings(
  file: ReadFile,
  apps: readonly ValidatedApp[],
  idsInAllFiles: KnownIds,
  isRelevant: (warning: Warning) => boolean,
): void {
  const printWarning = warningPrinter(file, apps)
  for (const validated of apps) {
    const { app, definition } = validated
    for (const warning of keyWarnings(definition.document, definition.kind)) printWarning(warning, validated)
    for (const warning of definitionWarnings(definition.document, app).filter(isRelevant))
      printWarning(warning, validated)
  }
  const definitions = definitionsIn(file)
  for (const warning of definitions.flatMap(groupKeyWarnings)) printWarning(warning)
  for (const warning of groupVersionWarnings(definitions)) printWarning(warning)
  for (const warning of dependencyWarnings(definitions, idsInAllFiles)) printWarning(warning)
  for (const warning of scenarioAppWarnings(file)) printWarning(warning)
}

/** `definitions`: those of all files, one of which may create the top-level group. */
function printMissingGroups(
  file: ReadFile,
  apps: readonly ValidatedApp[],
  { defaultRole }: ClusterView,
  definitions: readonly LocatedDefinition[],
): void {
  const [group] = file.found.kind === 'group' ? definitionsIn(file) : []
  if (!group) return
  const printWarning = warningPrinter(file, apps)
  const exists = (id: string): boolean => definitions.some((one) => one.kind === 'group' && one.id === id)
  for (const validated of apps)
    for (const warning of missingGroupWarnings(group.id, validated.app, defaultRole, exists))
      printWarning(warning, validated)
}

function scenarioAppWarnings({ found }: ReadFile): Iterable<Warning> {
  if (found.kind !== 'scenario') return []
  const scenario = parseScenario(found.value)
  return scenario.ok ? appWarnings(found.value as unknown as ScenarioDocument, scenario.value) : []
}

function definitionsIn({ text, found }: ReadFile): readonly LocatedDefinition[] {
  if (found.kind !== 'apps' && found.kind !== 'group') return []
  const withoutByteOrderMark = text.replace(/^\uFEFF/, '')
  return listDefinitions(parseOrUndefined(withoutByteOrderMark))
}
