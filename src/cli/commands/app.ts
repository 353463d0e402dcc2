/** `app`: prints Marathon's answer to each document on an empty cluster; with `--check`, errors by line. */
import { escapeControls } from '#base/controls.ts'
import { parseOrUndefined } from '#base/json.ts'
import { IMPORT_TEXTS } from '#content/locales/features/import.ts'
import { wordsFor } from '#content/locales/words.ts'
import { warningText } from '#content/locales/warningText.ts'
import { textOfBytes } from '#model/import/bytes.ts'
import { DCOS_FLAGS, DCOS_ROLE } from '#model/import/dcos.ts'
import { type ReadFile, readPasted } from '#model/import/files.ts'
import { type ValidatedText, type ValidatedApp, validateAppsText, type AppError } from '#model/import/validateApps.ts'
import { type LocatedDefinition, listDefinitions } from '#model/import/members.ts'
import { lineNumberAt, createOffsetFinder } from '#model/import/places.ts'
import { releaseBugs } from '#model/marathon/releaseBugs.ts'
import { answerPostApp, type ClusterView, EMPTY_CLUSTER } from '#model/marathon/answer.ts'
import { pointerParts } from '#model/pointer.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { appWarnings } from '#model/warnings/apps.ts'
import {
  prefixPaths,
  definitionWarnings,
  dependencyWarnings,
  keyWarnings,
  type KnownIds,
  knownIds,
} from '#model/warnings/definition.ts'
import type { Warning } from '#model/warnings/warning.ts'
import type { Args } from '../args.ts'
import { readNamedFiles, unreadFileError } from '../namedFiles.ts'
import type { Command } from '../command.ts'
import { printNotes } from '../scenarioFromFiles.ts'
import { printNote, CliError } from '../cliError.ts'
import { print, readBytes, encodingErrorText, type CliContext } from '../io.ts'

/** The cluster with the settings that the options choose. */
function clusterFor({ flags, options }: Args): ClusterView {
  const dcos = flags.has('dcos')
  const featureList = options.get('features')
  const features = featureList === undefined ? (dcos ? DCOS_FLAGS.enableFeatures : []) : featureList.split(',')
  const defaultRole = options.get('role') ?? (dcos ? DCOS_ROLE : '*')
  return { ...EMPTY_CLUSTER, defaultRole, features: new Set([features].flat().map((name) => name?.trim() ?? '')) }
}

/** Converts YAML. Any other text is posted as it is. */
async function asJson(name: string, text: string): Promise<string> {
  return (await readPasted(name, text)).files[0]?.text ?? text
}

async function answerApps(args: Args, context: CliContext): Promise<number> {
  if (args.values.length === 0) throw new CliError('FILE: it is missing')
  const cluster = clusterFor(args)
  if (args.flags.has('check')) return checkApps(args, cluster, context)
  const files = args.values.map((file) => ({ file, text: textOfBytes(readBytes(context, file)) }))
  const refused = files.flatMap(({ file, text }) => (text.ok ? [] : [`${file}: ${encodingErrorText(text.error)}`]))
  if (refused.length > 0) throw new CliError(refused)
  for (const { file, text } of files) {
    if (!text.ok) continue
    const { status, body } = answerPostApp(await asJson(file, text.value), cluster)
    await print(`${JSON.stringify({ file, status, body })}\n`)
  }
  return 0
}

const { t: say, maybe: sayOrFallback } = wordsFor('en', IMPORT_TEXTS)

/** Formats `file:line: path: message; advice`. For converted YAML, `lineAt` gives the line in the original file. */
function errorLine({ name: file, lineAt }: ReadFile, { line: ownLine, offset, path, words, advice }: AppError): string {
  const line = lineAt?.(offset) ?? ownLine
  const where = path === '' ? '' : `${path}: `
  const hint = advice ? `; ${sayOrFallback(`advice.${advice.key}`, advice.params, advice.key)}` : ''
  return `${file}:${line}: ${where}${words}${hint}`
}

/** The error for a document that is unrecognized or `foreign` (a known format other than Marathon's apps). */
function unknownDocumentErrors(file: string, found: ValidatedText['found']): readonly string[] {
  if (found.kind === 'foreign' && !found.pods) return [`${file}:1: ${say(`foreign.${found.what}`)}`]
  return found.kind === 'unknown' ? [`${file}:1: this is no app, group or list of apps`] : []
}

/** Warns of values that Marathon accepts but that are probably mistakes. */
function printWarnings(file: ReadFile, apps: readonly ValidatedApp[], known: KnownIds): void {
  const { name, text, lineAt } = file
  const offsetOf = createOffsetFinder(text)
  /** `base`: the path of the app to which the warning's path is relative. */
  const printWarning = (one: Warning, base = '', id = ''): void => {
    // A service port warning points to the port's number after a "port" or "ports" key; others point to their path.
    const portOffset =
      one.code === 'servicePort' ? text.search(new RegExp(`"ports?"[^"]*?\\b${one.params['port']}\\b`)) : -1
    const offset = portOffset < 0 ? offsetOf(pointerParts(base + one.path) ?? []) : portOffset
    printNote(
      `${name}:${lineAt?.(offset) ?? lineNumberAt(text, offset)}: warning: ${one.path || id}: ${warningText('en')(one)}`,
    )
  }
  for (const { id, app, member } of apps) {
    const { document, kind, path } = member
    for (const one of [...keyWarnings(document, kind), ...definitionWarnings(document, app)])
      printWarning(one, path, id)
    for (const bug of app ? releaseBugs(app) : []) printNote(`${name}: note: ${id}: ${say(`release.${bug}`)}`)
  }
  const members = definitionsIn(file)
  // A group's `pods` causes no warning: saved answers of Marathon have that key, and an import submits those pods.
  const groupWarnings = members.flatMap(({ kind, path, document: { pods: _pods, ...own } }) =>
    kind === 'group' ? prefixPaths(path, keyWarnings(own, kind)) : [],
  )
  for (const one of [...groupWarnings, ...dependencyWarnings(members, known), ...scenarioAppWarnings(file)])
    printWarning(one)
}

function scenarioAppWarnings({ found }: ReadFile): Iterable<Warning> {
  if (found.kind !== 'scenario') return []
  const scenario = parseScenario(found.value)
  return scenario.ok ? appWarnings(found.value as unknown as ScenarioDocument, scenario.value) : []
}

function definitionsIn({ text, found }: ReadFile): readonly LocatedDefinition[] {
  return found.kind === 'apps' || found.kind === 'group'
    ? listDefinitions(parseOrUndefined(text.replace(/^\uFEFF/, '')))
    : []
}

async function checkApps(args: Args, cluster: ClusterView, context: CliContext): Promise<number> {
  const read = await readNamedFiles(args.values, context)
  const errors = read.unreadable.map(unreadFileError)
  const known = knownIds(read.files.flatMap(definitionsIn))
  let checked = 0
  for (const file of read.files) {
    const { name, text, found } = file
    const { apps, problems: own } =
      found.kind === 'unknown' ? { apps: [], problems: [] } : validateAppsText(text, cluster)
    const problems = [...own, ...apps.flatMap((app) => app.problems)].sort((a, b) => a.line - b.line)
    for (const line of new Set([...unknownDocumentErrors(name, found), ...problems.map((one) => errorLine(file, one))]))
      errors.push(line)
    printWarnings(file, apps, known)
    if (['scenario', 'cluster', 'run'].includes(found.kind))
      printNote(`${name}: note: not checked for errors, since it is no app or group`)
    checked += apps.length
  }
  printNotes(read)
  if (checked === 0 && errors.length === 0 && read.files.every(({ found }) => found.kind !== 'scenario'))
    printNote('note: no app was found, so nothing was checked')
  for (const line of errors) await print(`${escapeControls(line)}\n`)
  return errors.length === 0 ? 0 : 1
}

export const APP: Command = {
  purpose: 'prints Marathon’s answer to each app document, as if it were posted to an empty cluster',
  values: 'FILE…',
  options: {
    check: { about: 'one line per error, with its correction; also reads pods, groups, lists and folders' },
    dcos: { about: 'answer like the Marathon of a DC/OS cluster' },
    role: { value: 'R', about: 'the role of this Marathon; default: *, with --dcos slave_public' },
    features: { value: 'F,…', about: 'its enabled features, such as gpu_resources,secrets' },
  },
  examples: [
    ['app web.json', 'one JSON line: 201 with the app and its defaults, or Marathon’s error'],
    ['app --check --dcos apps/', 'every error in a folder of apps, for a pull request'],
  ],
  fails: 'with --check, when an app is refused or a file cannot be read',
  run: answerApps,
}
