/**
 * Validates the apps and pods in a JSON text by Marathon's rules, and reports each error with its line and advice.
 * `mesoscope app --check` and the page use it. `found` is the kind of document that the text was recognised as.
 */
import { asText } from '#base/json.ts'
import { type ClusterView, EMPTY_CLUSTER } from '../marathon/answer.ts'
import type { MarathonError } from '../marathon/errors.ts'
import { describeJsonError, parseJson } from '../marathon/jsonText.ts'
import { parseRunSpec } from '../marathon/pod.ts'
import type { App } from '../marathon/shape.ts'
import { pointerParts, valueAt } from '../pointer.ts'
import type { JsonDocument } from '../scenario/document.ts'
import { type Advice, advice, adviceFor } from './advice.ts'
import { withoutStatusFields } from './apps.ts'
import { findJsonDeviations, blankOutDeviations } from './jsonDeviations.ts'
import { type LocatedDefinition, listDefinitions } from './members.ts'
import { settingsToAccept } from './neededSettings.ts'
import { lineNumberAt, createOffsetFinder, pathParts } from './places.ts'
import { type Recognised, recogniseText } from './recognise.ts'

export interface AppError {
  /** Line number, from 1. */
  readonly line: number
  readonly offset: number
  /** Marathon's path within the app; empty for the whole document. */
  readonly path: string
  /** Marathon's error message. */
  readonly words: string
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
  readonly found: Recognised
  /** Errors of the text itself if it is not JSON. */
  readonly problems: readonly AppError[]
  readonly apps: readonly ValidatedApp[]
}

function hasAppsOrPods(found: Recognised): boolean {
  return found.kind === 'apps' || found.kind === 'group' || 'pods' in found
}

/** Checks all apps of a text. `cluster`: state of the cluster to which they are posted one after the other. */
export function validateAppsText(given: string, cluster: ClusterView = EMPTY_CLUSTER): ValidatedText {
  const text = given.startsWith('\uFEFF') ? given.slice(1) : given
  const found = recogniseText(text)
  if (found.kind !== 'notJson')
    return { found, problems: [], apps: hasAppsOrPods(found) ? validateApps(text, cluster) : [] }
  // The text may be nearly JSON: its apps are checked without the comments and stray commas.
  const repaired = blankOutDeviations(text)
  const apps = hasAppsOrPods(recogniseText(repaired)) ? validateApps(repaired, cluster) : []
  return { found, problems: syntaxErrors(text, found), apps }
}

/** Reports Marathon's syntax error at each comment, stray comma and unquoted placeholder, or else at its own offset. */
function syntaxErrors(text: string, found: Extract<Recognised, { kind: 'notJson' }>): readonly AppError[] {
  const parsed = parseJson(text) // Marathon's parser. If it accepts the text, we report our own error.
  const words = parsed.ok ? found.fault : `Invalid JSON: ${describeJsonError(parsed.error)}`
  const offset = parsed.ok ? 0 : parsed.error.offset
  const { commas, comments, placeholders } = found.deviations
  const causes: { offset: number; advice: Advice | null }[] = [
    ...comments.map(({ from }) => ({ offset: from, advice: advice('comment') })),
    ...commas.map((at) => ({ offset: at, advice: advice('comma') })),
    ...placeholders
      .filter(({ isQuoted }) => !isQuoted)
      .map(({ from, text: name }) => ({ offset: from, advice: advice('placeholder', { name }) })),
  ].sort((a, b) => a.offset - b.offset)
  if (causes.length === 0) causes.push({ offset, advice: text[offset] === '\u00A0' ? advice('noBreakSpace') : null })
  return causes.map((cause) => ({ line: lineNumberAt(text, cause.offset), path: '', words, ...cause }))
}

function validateApps(text: string, cluster: ClusterView): readonly ValidatedApp[] {
  const acceptedApps: App[] = [...cluster.apps]
  const podIds = [...cluster.pods]
  const offsetOf = createOffsetFinder(text)
  const definitions = listDefinitions(JSON.parse(text)).filter(({ kind }) => kind !== 'group')
  return definitions.map((definition): ValidatedApp => {
    const { document, path: pathInFile } = definition
    const clusterSoFar = { ...cluster, apps: acceptedApps, pods: podIds }
    const parsed = parseRunSpec(withoutStatusFields(document), clusterSoFar)
    if (parsed.ok) {
      if (parsed.value.pod) podIds.push(parsed.value.id)
      else acceptedApps.push(parsed.value)
      return { id: parsed.value.id, app: parsed.value, problems: [], definition }
    }
    const problems = appErrorsOf(parsed.error, document, clusterSoFar).map(({ parts: pathInApp, ...error }) => {
      const offset = offsetOf([...(pointerParts(pathInFile) ?? []), ...pathInApp])
      return { ...error, offset, line: lineNumberAt(text, offset) }
    })
    return { id: asText(document['id']) ?? '', app: null, problems, definition }
  })
}

/** `parts`: the keys and indexes of `path`. */
type ErrorAtPath = Omit<AppError, 'line' | 'offset'> & { readonly parts: readonly string[] }

/** Marathon quotes the whole object in which a key is missing, with any passwords in it, so we remove the quote. */
function withoutQuotedObject(error: string): string {
  return error.replace(/( is undefined on object): .*/s, '$1').replace(/^[["].* is not an object$/s, 'is not an object')
}

/** Marathon's errors about an app, with advice. If other Marathon settings would accept it, the advice says so. */
export function appErrorsOf(error: MarathonError, app: JsonDocument, cluster: ClusterView): readonly ErrorAtPath[] {
  const { details, message } = error.body
  const settingAdvice = settingsToAccept(app, cluster) === null ? null : advice('setting')
  if (!Array.isArray(details)) {
    const words = typeof details === 'string' ? details : message
    return [{ path: '', parts: [], words, advice: settingAdvice }]
  }
  return details.flatMap(({ path, errors }: { readonly path: string; readonly errors: readonly string[] }) => {
    const parts = pathParts(path)
    const value = valueAt(app, parts)
    return errors.map((words) => ({
      path,
      parts,
      words: withoutQuotedObject(words),
      advice: settingAdvice ?? adviceFor(path, words, value),
    }))
  })
}

/** Whether the text is valid JSON without its comments and stray commas. */
export function isRepairable(text: string): boolean {
  const { commas, comments } = findJsonDeviations(text)
  return commas.length + comments.length > 0 && parseJson(blankOutDeviations(text)).ok
}
