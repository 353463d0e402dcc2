/**
 * Validates the apps and pods in a JSON text by Marathon's rules, and reports each error with its line and advice.
 * `mesoscope app --check` and the page use it. `advice(key)` names a hint for the user, which is translated later.
 */
import { asText, parseOrUndefined } from '#base/json.ts'
import { coded } from '../errors/coded.ts'
import { type ClusterView, EMPTY_CLUSTER } from '../marathon/answer.ts'
import type { MarathonError } from '../marathon/errors.ts'
import { changeGroup, notChildError } from '../marathon/group.ts'
import { canonicalPath, segments } from '../marathon/ids.ts'
import { withinInstanceLimits } from '../marathon/instanceLimits.ts'
import { describeJsonError, firstTooDeep, parseJson as parseJsonLikeMarathon } from '../marathon/jsonText.ts'
import { parseRunSpec } from '../marathon/pod.ts'
import { isPodDocument } from '../marathon/podDocument.ts'
import type { App } from '../marathon/shape.ts'
import { pointerParts, valueAt } from '../pointer.ts'
import type { JsonDocument } from '../scenario/document.ts'
import { MAX_DEPTH } from '../scenario/plain.ts'
import { issueAt } from '../scenario/read.ts'
import { type Advice, advice, adviceFor, adviceForDeviations, type AdviceKey } from './advice.ts'
import { withoutStatusFields } from './apps.ts'
import {
  findJsonDeviations,
  blankOutDeviations,
  type JsonDeviations,
  replaceStringsAt,
  unquotedJson,
} from './jsonDeviations.ts'
import { type LocatedDefinition, listDefinitions } from './members.ts'
import { settingsToAccept } from './neededSettings.ts'
import { pathParts } from '../marathon/pathParts.ts'
import { lineNumberAt, createOffsetFinder } from './places.ts'
import { hasAppsOrPods, type Recognised, recogniseText } from './recognise.ts'
import { prepareGroup } from './submits.ts'
import { scalarAt, type WrittenText, writtenTextIn } from './writtenValues.ts'

export interface AppError {
  /** Line number, from 1. */
  readonly line: number
  readonly offset: number
  /** Marathon's path within the app; empty for the whole document. */
  readonly path: string
  /** Marathon's error message. */
  readonly message: string
  readonly advice: Advice | null
}

export interface ValidatedApp {
  readonly id: string
  /** The parsed app, or null if it is refused. */
  readonly app: App | null
  readonly problems: readonly AppError[]
  readonly definition: LocatedDefinition
}

export interface ValidatedText {
  /** The kind of document that the text is, such as a list of apps or a group. */
  readonly found: Recognised
  /** Errors that belong to no single app: those of the JSON syntax, and those of a group. */
  readonly problems: readonly AppError[]
  readonly apps: readonly ValidatedApp[]
}

/**
 * Checks all apps of a text. `cluster`: state of the cluster to which they are posted one after the other.
 * `writtenText` is needed if the text was made from the user's file, such as JSON from YAML.
 */
export function validateAppsText(
  given: string,
  cluster: ClusterView = EMPTY_CLUSTER,
  writtenText?: WrittenText,
): ValidatedText {
  const text = given.replace(/^\uFEFF/, '') // Removes a byte order mark.
  const found = recogniseText(text)
  if (found.kind !== 'notJson') return { found, ...validateJson(text, found, cluster, writtenText) }
  // The text may be nearly JSON. Replacing its comments and stray commas with spaces keeps the line numbers right.
  const repaired = blankOutDeviations(text)
  const { apps, problems } = validateJson(repaired, recogniseText(repaired), cluster)
  return { found, problems: [...syntaxErrors(text, found.deviations, found.fault), ...problems], apps }
}

function validateJson(
  text: string,
  found: Recognised,
  cluster: ClusterView,
  writtenText = writtenTextIn([{ text }]),
): Omit<ValidatedText, 'found'> {
  if (!hasAppsOrPods(found)) return { problems: [], apps: [] }
  const offset = firstTooDeep(text, MAX_DEPTH)
  if (offset !== null) {
    const { message } = issueAt('', coded('tooDeep', { max: MAX_DEPTH }))
    return { problems: [{ line: lineNumberAt(text, offset), offset, path: '', message, advice: null }], apps: [] }
  }
  const definitions = listDefinitions(JSON.parse(text))
  const locate = errorLocator(text)
  const apps = validateApps(definitions, locate, cluster, writtenText)
  const unnamed = definitions
    .slice(1)
    .filter(({ kind, document }) => kind === 'group' && (document['id'] ?? null) === null)
  if (unnamed.length > 0) return { apps, problems: unnamed.flatMap((group) => locate(group, [MISSING_GROUP_ID])) }
  // A group would only repeat the error of an invalid app.
  const groups = apps.every(({ app }) => app) ? submittedGroups(definitions) : []
  return { apps, problems: groups.flatMap((group) => locate(group, groupErrors(group.document, cluster))) }
}

/**
 * Marathon stops at the first syntax error. To let the user fix all of them at once, we also report each other
 * common deviation from JSON: a comment, a stray comma, or a template's tag outside quotes.
 */
function syntaxErrors(text: string, deviations: JsonDeviations, fallbackMessage: string): readonly AppError[] {
  const parsed = parseJsonLikeMarathon(text)
  const stoppedAt = parsed.ok ? 0 : parsed.error.offset
  const hints = adviceForDeviations(deviations)
  const cause = hints.findLast(({ offset }) => offset <= stoppedAt) ?? {
    offset: stoppedAt,
    hint: text[stoppedAt] === '\u00A0' ? advice('noBreakSpace') : null,
  }
  const parserMessage = parsed.ok ? fallbackMessage : `Invalid JSON: ${describeJsonError(parsed.error)}`
  const places = [...new Set([cause, ...hints])].sort((a, b) => a.offset - b.offset)
  return places.map((place) => {
    const { offset, hint } = place
    const message = place === cause ? parserMessage : 'Invalid JSON'
    return { line: lineNumberAt(text, offset), path: '', message, offset, advice: hint }
  })
}

type ErrorLocator = (definition: LocatedDefinition, errors: readonly ErrorAtPath[]) => readonly AppError[]

/** The app at `/apps/2` with an error at `/ports(0)` has that error at the keys apps, 2, ports, 0 of the file. */
function errorLocator(text: string): ErrorLocator {
  const offsetOf = createOffsetFinder(text)
  return ({ path }, errors) =>
    errors.map(({ parts, ...error }) => {
      const offset = offsetOf([...(pointerParts(path) ?? []), ...parts])
      return { ...error, offset, line: lineNumberAt(text, offset) }
    })
}

function validateApps(
  definitions: readonly LocatedDefinition[],
  locate: ErrorLocator,
  cluster: ClusterView,
  writtenText: WrittenText,
): readonly ValidatedApp[] {
  const clusterSoFar = { ...cluster, apps: [...cluster.apps], pods: [...cluster.pods] }
  let instances = 0
  return definitions
    .filter(({ kind }) => kind !== 'group')
    .map((definition): ValidatedApp => {
      const { document, enforceRole } = definition
      const view = { ...clusterSoFar, enforceRole }
      const parsed = withinInstanceLimits(parseRunSpec(withoutStatusFields(document), view), instances)
      const textAt: TextAt = (keys, value) => writtenText(definition.id, keys, value)
      const errors = parsed.ok ? misplacedAppErrors(definition) : appErrorsOf(parsed.error, document, view, textAt)
      if (!parsed.ok || errors.length > 0)
        return { id: asText(document['id']) ?? '', app: null, problems: locate(definition, errors), definition }
      if (parsed.value.pod) clusterSoFar.pods.push(parsed.value.id)
      else clusterSoFar.apps.push(parsed.value)
      instances += parsed.value.instances
      return { id: parsed.value.id, app: parsed.value, problems: [], definition }
    })
}

/** Pods, and the apps of the root group, are submitted on their own, so their ids may point anywhere. */
export function misplacedAppErrors({ kind, id, base }: LocatedDefinition): readonly ErrorAtPath[] {
  const group = canonicalPath(base)
  const error = kind === 'app' && group !== '/' && notChildError(id, group)
  return error ? errorsAtPaths(error, {}, advice('child', { id, value: `${group}/${segments(id).at(-1)}` })) : []
}

/** Marathon's answer names neither the subgroup nor the key. */
const MISSING_GROUP_ID: ErrorAtPath = {
  path: '',
  parts: [],
  message: 'Marathon fails on a subgroup without an id (500 None.get)',
  advice: advice('missing', { name: 'id' }),
}

/** The groups that get a request of their own: the outermost one or, if that is the root, its subgroups. */
function submittedGroups(definitions: readonly LocatedDefinition[]): readonly LocatedDefinition[] {
  const groups = definitions.filter(({ kind }) => kind === 'group')
  return groups[0]?.id === '/' ? groups.filter(({ path }) => pointerParts(path)?.length === 2) : groups.slice(0, 1)
}

function groupErrors(group: JsonDocument, cluster: ClusterView): readonly ErrorAtPath[] {
  const change = changeGroup(prepareGroup(group).group, cluster)
  return change.ok ? [] : errorsAtPaths(change.error, group, null)
}

/** `parts`: the keys and indexes of `path`. */
type ErrorAtPath = Omit<AppError, 'line' | 'offset'> & { readonly parts: readonly string[] }

/**
 * Removes the user's JSON, which may contain passwords, from the two messages of Marathon that quote it:
 * `'id' is undefined on object: {…}` and `[…] is not an object`.
 */
function withoutQuotedObject(error: string): string {
  return error.replace(/( is undefined on object): .*/s, '$1').replace(/^[["].* is not an object$/s, 'is not an object')
}

/** The text with which the file writes a value of one app. */
type TextAt = (keys: readonly string[], value: unknown) => string | undefined

/** Marathon's errors about an app, with advice. If other Marathon settings would accept it, the advice says so. */
export function appErrorsOf(
  error: MarathonError,
  app: JsonDocument,
  cluster: ClusterView,
  textAt?: TextAt,
): readonly ErrorAtPath[] {
  // An app that is valid on its own has exceeded the total instance limit, which no setting raises.
  const setting = parseRunSpec(app, cluster).ok ? null : settingsToAccept(app, cluster)
  // Changing the group's flag is simpler than changing Marathon's own role.
  const isNotEnforced = cluster.enforceRole === false || cluster.enforceRole === null
  if (setting?.role && isNotEnforced && parseRunSpec(app, { ...cluster, enforceRole: true }).ok)
    return errorsAtPaths(error, app, advice('enforceRole'))
  return errorsAtPaths(error, app, setting && advice('setting', setting.role ? { role: setting.role } : {}), textAt)
}

/** `commonAdvice` replaces the advice for each single error. */
function errorsAtPaths(
  error: MarathonError,
  app: JsonDocument,
  commonAdvice: Advice | null,
  textAt?: TextAt,
): readonly ErrorAtPath[] {
  const { details, message } = error.body
  if (!Array.isArray(details)) {
    return [{ path: '', parts: [], message: typeof details === 'string' ? details : message, advice: commonAdvice }]
  }
  return details.flatMap(({ path, errors }: { readonly path: string; readonly errors: readonly string[] }) => {
    // Marathon reports a pod's roles under the path that they have in an app.
    const isPodRole = isPodDocument(app) && path.startsWith('/acceptedResourceRoles')
    const parts = pathParts(isPodRole ? `/scheduling/placement${path}` : path)
    const value = valueAt(app, parts)
    return errors.map((text) => ({
      path,
      parts,
      message: withoutQuotedObject(text),
      advice:
        commonAdvice ??
        adviceFor(path, text, value, { allowed: error.allowed?.[path], written: textAt?.(parts, value) }),
    }))
  })
}

/** Whether the text is valid JSON without its comments and stray commas. */
export function isRepairable(text: string): boolean {
  const { commas, comments } = findJsonDeviations(text)
  return commas.length + comments.length > 0 && parseJsonLikeMarathon(blankOutDeviations(text)).ok
}

const WRONG_TYPE: ReadonlySet<AdviceKey> = new Set(['unquote', 'list', 'object'])

/** Removes the quotes where Marathon expects no string, as after filling in `"mem": "{{ram}}"`. */
export function withoutWrongQuotes(text: string, cluster: ClusterView): string {
  const errors = validateAppsText(text, cluster).apps.flatMap(({ problems }) => problems)
  const offsets = new Set(
    errors.flatMap((error) => (error.advice && WRONG_TYPE.has(error.advice.key) ? error.offset : [])),
  )
  return replaceStringsAt(text, offsets, unquotedJson)
}

/**
 * For a text that was made from the user's file: restores the values that lack their quotes, so that the user does not
 * put quotes around other digits. What JSON cannot write without quotes, such as YAML's `0755`, gets them here.
 */
export function withWrittenValues(text: string, errors: readonly AppError[]): string {
  const lastFirst = errors.toSorted((a, b) => b.offset - a.offset)
  return lastFirst.reduce((edited, { offset, advice: hint }) => {
    const quoted = hint?.key === 'quote' ? hint.params['value'] : undefined
    const scalar = scalarAt(edited, offset)
    if (quoted === undefined || scalar === '') return edited
    const written = quoted.slice(1, -1)
    const restored = parseOrUndefined(written) === undefined ? quoted : written
    return edited.slice(0, offset) + restored + edited.slice(offset + scalar.length)
  }, text)
}

/** Whether a number lacks its quotes, and would have other digits if the text were parsed and printed: `3.10`. */
export function losesDigitsIfPrinted(text: string): boolean {
  const errors = validateAppsText(text).apps.flatMap(({ problems }) => problems)
  const scalars = errors.flatMap(({ offset, advice: hint }) => (hint?.key === 'quote' ? scalarAt(text, offset) : []))
  return scalars.some((scalar) => String(parseOrUndefined(scalar)) !== scalar)
}
