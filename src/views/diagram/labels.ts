/**
 * Builds the text above a message's arrow in the sequence diagram. `sent`, `arrival` and the playback position
 * `cursor` are indexes of trace records. The user chooses how messages are named (the dialect):
 *
 * - `driver`: as in the v0 API
 * - `http`: as in the v1 API
 * - `figure`, the default: as in the trace, with plain words for the steps in the DC/OS docs' figure of a task launch
 */
import { fieldOf } from '#base/json.ts'
import type { FeatureWords } from '#content/locales/words.ts'
import { maskCredentials } from '#model/secrets/mask.ts'
import { reportedState, textsIn } from '#model/trace/messageParts.ts'
import type { Dialect } from '#facts/settings/view.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import { hostNameOf } from './hostNames.ts'
import { detailsOf, hasPathParameter } from './labelDetails.ts'
import { newsOfPoll } from './routine.ts'
import { isQueued } from './statusUpdates.ts'
import { bcsMethodNameOf } from '#facts/records/sourceNames.ts'

/** The translations. `hidesCauses` is set while an exercise asks the learner to find out why something failed. */
export type RowWords = FeatureWords<'arrows'> & { readonly hidesCauses: boolean }

export interface LabelContext {
  readonly run: RunIndex
  readonly words: RowWords
  readonly dialect: Dialect
  readonly cursor: number
  /** Whether the diagram is filtered to one instance of an app, so that labels need not name it. */
  readonly followsOneInstance: boolean
}

/** The scheduler's and the executor's driver. The `role` of a sender or receiver is its kind of component. */
const DRIVER_COMPONENTS: ReadonlySet<string> = new Set(['driver', 'execdriver'])

/** Returns "name (gloss): details", where the gloss explains the name in plain words. `shortLabel` omits the gloss. */
export function messageLabel(context: LabelContext, sent: number, arrival: number | null) {
  const { run, words, dialect } = context
  const news = newsOfPoll(run, sent)
  if (news) {
    const label = words.t('pollFinds', { poll: messageNameInDialect(context, news.poll), status: news.status })
    return { label, shortLabel: label }
  }
  const name = hostNameOf(context, sent) ?? messageNameInDialect(context, sent)
  const taskState = taskStateIn(run, sent)
  const details = detailsOf(context, sent, arrival)
  const withDetails = (head: string, parts: string[]) =>
    withQueued(context, arrival, parts.length > 0 ? head + words.colon + words.series(parts) : head)
  // In the default dialect, a status update is called by its state, such as TASK_RUNNING.
  if (dialect === 'figure' && run.messageTypeOf(sent).isStatusUpdate) {
    const label = withDetails(taskState ?? name, details)
    return { label, shortLabel: label }
  }
  if (taskState) details.unshift(taskState)
  return { label: withDetails(withGloss(context, sent, name), details), shortLabel: withDetails(name, details) }
}

/** For the Overview: "acknowledge update". Null if the record has no name in plain words. */
export function plainMessageLabel(context: LabelContext, record: number) {
  const { run, words, cursor } = context
  const name = run.isMessage(record) && words.maybe(`message.${run.messageTypeOf(record).figure}`, {}, '')
  if (!name) return null
  const end = run.arrivalOrLossOf(record)
  const hasArrived = run.hasEndedBy(record, cursor) && run.trace.typeOf(end) !== 'lost'
  const details = [taskStateIn(run, record) ?? [], detailsOf(context, record, hasArrived ? end : null)].flat()
  const plainDetails = words
    .series(details)
    .replaceAll(/TASK_\w+/g, (state) => words.t('quoted', { text: words.maybe(`task.${state}`, {}, state) }))
  const label = withQueued(
    context,
    hasArrived ? end : null,
    details.length > 0 ? name + words.colon + plainDetails : name,
  )
  return { label, shortLabel: label }
}

/** Adds "(queued)" to an executor's update that has to wait at the agent behind the previous one. */
function withQueued({ run, words }: LabelContext, arrival: number | null, name: string): string {
  if (arrival === null || run.from(arrival).role !== 'execdriver' || !isQueued(run, arrival)) return name
  return run.messageTypeOf(arrival).isStatusUpdate ? words.t('glossed', { name, gloss: words.t('queued') }) : name
}

/** The Mesos task state in the body of a status message or of a call within a program, if it has one. */
function taskStateIn(run: RunIndex, sent: number): string | undefined {
  if (run.messageTypeOf(sent).kind !== 'status' && !run.isInternalCall(sent)) return undefined
  const state = reportedState(run.trace, sent)
  return state?.startsWith('TASK_') ? state : undefined
}

/** If the message is a step in the figure of a launch, appends the figure's words for that step to its name. */
function withGloss({ run, words, dialect }: LabelContext, sent: number, name: string): string {
  const { entry: catalogueEntry } = run.messageTypeOf(sent)
  if (dialect !== 'figure' || catalogueEntry?.step === undefined) return name
  const gloss = words.maybe(`message.${catalogueEntry.figure}`, {}, /* fallback */ '')
  const repeatsName = gloss.toUpperCase().startsWith(name) // As in "ACCEPT (accept offer)".
  return gloss === '' || repeatsName ? name : words.t('glossed', { name, gloss })
}

export function messageNameInDialect({ run, dialect }: Pick<LabelContext, 'run' | 'dialect'>, sent: number): string {
  // Some calls by the executor of BCS (Tencent's framework) are named after the methods in its source code.
  const bcsMethod = dialect === 'http' ? undefined : bcsMethodNameOf(run.trace, sent)
  if (bcsMethod !== undefined) return `${bcsMethod}()`

  const { name: traceName, entry: catalogueEntry } = run.messageTypeOf(sent)
  const dialectName = dialect === 'figure' ? traceName : (catalogueEntry?.[dialect] ?? traceName)
  const name = fillInPath(run, sent, dialectName)
  const involvesDriver = DRIVER_COMPONENTS.has(run.from(sent).role) || DRIVER_COMPONENTS.has(run.to(sent).role)
  if (!involvesDriver || !run.isInternalCall(sent)) return name

  // Calls between a scheduler or executor and its driver are written as functions. The HTTP API's client library has
  // only send() and received(), so these get the type from the message's body: `send(ACCEPT)`.
  const [type = ''] = traceName === 'send' || traceName === 'received' ? textsIn(run.trace, sent, 'type') : []
  return `${name}(${type})`
}

/** Puts the `path` from the body of an HTTP request into its name, if the name has a placeholder. */
function fillInPath({ trace }: RunIndex, sent: number, name: string): string {
  const path = hasPathParameter(name) ? fieldOf(trace.body(sent), 'path') : undefined
  if (typeof path !== 'string') return name
  // In `GET /api/storage{path}` it replaces the placeholder. In `PUT /v2/apps/{id}` it replaces the whole route.
  const replacedFrom = name.endsWith('{path}') ? name.indexOf('{') : name.indexOf('/')
  return name.slice(0, replacedFrom) + maskCredentials(path)
}
