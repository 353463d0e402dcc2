/**
 * Validates the apps and pods in a JSON text by Marathon's rules, and reports each error with its line and advice.
 * `mesoscope app --check` and the page use it. `advice(key)` names a hint for the user, which is translated later.
 */
import { asText } from '#base/json.ts'
import { type ClusterView, EMPTY_CLUSTER } from '../marathon/answer.ts'
import type { MarathonError } from '../marathon/errors.ts'
import { describeJsonError, parseJson as parseJsonLikeMarathon } from '../marathon/jsonText.ts'
import { parseRunSpec } from '../marathon/pod.ts'
import { isPodDocument } from '../marathon/podDocument.ts'
import type { App } from '../marathon/shape.ts'
import { pointerParts, valueAt } from '../pointer.ts'
import type { JsonDocument } from '../scenario/document.ts'
import { type Advice, advice, adviceFor, adviceForDeviations } from './advice.ts'
import { withoutStatusFields } from './apps.ts'
import { findJsonDeviations, blankOutDeviations, type JsonDeviations } from './jsonDeviations.ts'
import { type LocatedDefinition, listDefinitions } from './members.ts'
import { settingsToAccept } from './neededSettings.ts'
import { lineNumberAt, createOffsetFinder, pathParts } from './places.ts'
import { hasAppsOrPods, type Recognised, recogniseText } from './recognise.ts'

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
  /** Errors of the text itself if it is not JSON. */
  readonly problems: readonly AppError[]
  readonly apps: readonly ValidatedApp[]
}

/** Checks all apps of a text. `cluster`: state of the cluster to which they are posted one after the other. */
export function validateAppsText(given: string, cluster: ClusterView = EMPTY_CLUSTER): ValidatedText {
  const text = given.replace(/^\uFEFF/, '') // Removes a byte order mark.
  const found = recogniseText(text)
  if (found.kind !== 'notJson')
    return { found, problems: [], apps: hasAppsOrPods(found) ? validateApps(text, cluster) : [] }
  // The text may be nearly JSON. Replacing its comments and stray commas with spaces keeps the line numbers right.
  const repaired = blankOutDeviations(text)
  const apps = hasAppsOrPods(recogniseText(repaired)) ? validateApps(repaired, cluster) : []
  return { found, problems: syntaxErrors(text, found.deviations, found.fault), apps }
}

/**
 * Marathon stops at the first syntax error. To let the user fix all of them at once, we repeat its message at each
 * common deviation from JSON: a comment, a stray comma, or a template's placeholder outside quotes.
 */
function syntaxErrors(text: string, deviations: JsonDeviations, fallbackMessage: string): readonly AppError[] {
  const parsed = parseJsonLikeMarathon(text)
  const message = parsed.ok ? fallbackMessage : `Invalid JSON: ${describeJsonError(parsed.error)}`
  const errorAt = (offset: number, hint: Advice | null): AppError => {
    return { line: lineNumberAt(text, offset), path: '', message, offset, advice: hint }
  }
  const errors = adviceForDeviations(deviations).map(({ offset, hint }) => errorAt(offset, hint))
  if (errors.length > 0) return errors
  const stoppedAt = parsed.ok ? 0 : parsed.error.offset
  return [errorAt(stoppedAt, text[stoppedAt] === '\u00A0' ? advice('noBreakSpace') : null)]
}

function validateApps(text: string, cluster: ClusterView): readonly ValidatedApp[] {
  const acceptedApps: App[] = [...cluster.apps]
  const podIds = [...cluster.pods]
  const offsetOf = createOffsetFinder(text)
  const definitions = listDefinitions(JSON.parse(text)).filter(({ kind }) => kind !== 'group')
  return definitions.map((definition): ValidatedApp => {
    const { document } = definition
    const clusterSoFar = { ...cluster, apps: acceptedApps, pods: podIds }
    const parsed = parseRunSpec(withoutStatusFields(document), clusterSoFar)
    if (parsed.ok) {
      if (parsed.value.pod) podIds.push(parsed.value.id)
      else acceptedApps.push(parsed.value)
      return { id: parsed.value.id, app: parsed.value, problems: [], definition }
    }
    // The app at `/apps/2` with an error at `/ports(0)` has that error at the keys apps, 2, ports, 0 of the file.
    const keysToApp = pointerParts(definition.path) ?? []
    const problems = appErrorsOf(parsed.error, document, clusterSoFar).map(({ parts: keysInApp, ...error }) => {
      const offset = offsetOf([...keysToApp, ...keysInApp])
      return { ...error, offset, line: lineNumberAt(text, offset) }
    })
    return { id: asText(document['id']) ?? '', app: null, problems, definition }
  })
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

/** Marathon's errors about an app, with advice. If other Marathon settings would accept it, the advice says so. */
export function appErrorsOf(error: MarathonError, app: JsonDocument, cluster: ClusterView): readonly ErrorAtPath[] {
  const { details, message } = error.body
  const setting = settingsToAccept(app, cluster)
  const settingAdvice = setting && advice('setting', setting.role ? { role: setting.role } : {})
  if (!Array.isArray(details)) {
    return [{ path: '', parts: [], message: typeof details === 'string' ? details : message, advice: settingAdvice }]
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
      advice: settingAdvice ?? adviceFor(path, text, value),
    }))
  })
}

/** Whether the text is valid JSON without its comments and stray commas. */
export function isRepairable(text: string): boolean {
  const { commas, comments } = findJsonDeviations(text)
  return commas.length + comments.length > 0 && parseJsonLikeMarathon(blankOutDeviations(text)).ok
}

/** Removes the quotes where Marathon expects a number or a boolean, as after filling in `"mem": "{{ram}}"`. */
export function withoutWrongQuotes(text: string, cluster: ClusterView): string {
  const errors = validateAppsText(text, cluster).apps.flatMap(({ problems }) => problems)
  const offsets = new Set(errors.filter((error) => error.advice?.key === 'unquote').map(({ offset }) => offset))
  return text.replace(/"(-?[\d.]+|true|false)"/g, (quoted, value: string, at: number) =>
    offsets.has(at) ? value : quoted,
  )
}
