/** Builds the text above a message's arrow in the sequence diagram. `sent` and `arrival` are trace record indexes. */
import { fieldOf } from '#base/json.ts'
import type { ARROW_TEXTS } from '#content/locales/features/arrows.ts'
import type { FeatureWords } from '#content/locales/words.ts'
import { maskCredentials } from '#model/secrets/mask.ts'
import { reportedState, textsIn } from '#model/trace/messageParts.ts'
import type { Dialect } from '../view.ts'
import type { RunIndex } from './runIndex.ts'
import { detailsOf, hasPathParameter } from './labelDetails.ts'
import { bcsCallOf } from './sourceNames.ts'

/** The translations. `hidesCauses` is set while an exercise asks the learner to find the reason. */
export type RowWords = FeatureWords<typeof ARROW_TEXTS.en> & { readonly hidesCauses: boolean }

export interface LabelContext {
  readonly run: RunIndex
  readonly words: RowWords
  readonly dialect: Dialect
  readonly cursor: number
  /** Whether the rows are those of one instance, which need not be named. */
  readonly isOneInstance: boolean
}

const DRIVER_ROLES: ReadonlySet<string> = new Set(['driver', 'execdriver'])

/** Returns "name (gloss): details", where the gloss explains the name in plain words. `shortLabel` omits the gloss. */
export function messageLabel(context: LabelContext, sent: number, arrival: number | null) {
  const { run, words, dialect } = context
  const { entry, kind, isStatusUpdate } = run.messageTypeOf(sent)
  const name = messageNameInDialect(context, sent)
  const state = kind === 'status' || run.isInternalCall(sent) ? reportedState(run.trace, sent) : undefined
  const taskState = state?.startsWith('TASK_') ? state : undefined
  const details = detailsOf(context, sent, arrival)
  const join = (head: string, parts: string[]) => (parts.length > 0 ? head + words.colon + words.series(parts) : head)
  // In the default naming scheme, a status update is called by its state, such as TASK_RUNNING.
  if (dialect === 'figure' && isStatusUpdate) {
    const label = join(taskState ?? name, details)
    return { label, shortLabel: label }
  }
  if (taskState) details.unshift(taskState)
  // Only the numbered steps of a launch have a gloss, and "ACCEPT (accept offer)" would say nothing new.
  const gloss = dialect === 'figure' && entry?.step !== undefined ? words.maybe(`message.${entry.figure}`, {}, '') : ''
  const glossed = gloss === '' || gloss.toUpperCase().startsWith(name) ? name : words.t('glossed', { name, gloss })
  return { label: join(glossed, details), shortLabel: join(name, details) }
}

/**
 * A message's name in the user's naming scheme: `driver` is the v0 API, `http` the v1 API, and `figure` the default, as
 * in the DC/OS documentation's figure of a launch. The message's `entry` in the catalogue has the first two names.
 */
export function messageNameInDialect({ run, dialect }: Pick<LabelContext, 'run' | 'dialect'>, sent: number): string {
  const { name, entry } = run.messageTypeOf(sent)
  const bcsCall = dialect === 'http' ? undefined : bcsCallOf(run.trace, sent)
  if (bcsCall !== undefined) return `${bcsCall}()`
  const shownName = fillInPath(run, sent, dialect === 'figure' ? name : (entry?.[dialect] ?? name))
  const isDriverCall =
    run.isInternalCall(sent) && (DRIVER_ROLES.has(run.from(sent).role) || DRIVER_ROLES.has(run.to(sent).role))
  // The HTTP API's client library passes everything through send() and received(), so add the type: `send(ACCEPT)`.
  const [type = ''] = name === 'send' || name === 'received' ? textsIn(run.trace, sent, 'type') : []
  return isDriverCall ? `${shownName}(${type})` : shownName
}

/** `GET {path}` becomes `GET /health`, `PUT /v2/apps/{id}` `PUT /v2/apps/web`. A route whose body has no path stays. */
function fillInPath({ trace }: RunIndex, sent: number, name: string): string {
  const path = hasPathParameter(name) ? fieldOf(trace.body(sent), 'path') : undefined
  if (typeof path !== 'string') return name
  const routeStart = name.endsWith('{path}') ? name.indexOf('{') : name.indexOf('/')
  const method = name.slice(0, routeStart)
  return method + maskCredentials(path)
}
