/** Describes a difference and its reason in sentences. The differences are computed in `derive/compare`. */
import type { COMPARE_TEXTS } from '#content/locales/features/compare.ts'
import type { Say, Words } from '#content/locales/words.ts'
import type { Difference } from '#derive/compare/differences.ts'
import type { Edits } from '#derive/compare/edits.ts'
import { headOf, type SideName, type Why, whyDiffers } from '#derive/compare/whyDiffers.ts'
import type { DiagramModel } from '#derive/diagram/model.ts'
import type { Action } from '#model/scenario/types.ts'
import { recordAt } from '#model/trace/decode.ts'
import { RECORD } from '#model/trace/records.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import { componentName } from '../../../widgets/names.ts'
import { actionLabel, labelWith } from '../../../acting/actionLabel.ts'
import { titleOf } from '../../../wording/sentence.ts'
import type { Pair } from './usePair.ts'
import { timerName } from '../../../wording/timerName.ts'

export interface Labels {
  readonly words: Words
  readonly say: Say<(typeof COMPARE_TEXTS)['en']>
  /** Names of the branches. */
  readonly names: Readonly<Record<SideName, string>>
}

/** Name of a record: a message with sender and receiver, an action by its name, others by their title. */
export function recordName(labels: Labels, model: DiagramModel, ordinal: number): string {
  const { words } = labels
  const { trace, looks } = model
  const head = headOf(trace, ordinal)
  const record = recordAt(trace, head)
  if (record.type === 'action') return actName(labels, model, record)
  const look = record.type === 'sent' ? looks.at(head) : null
  const message = titleOf({ words, record, look, body: null, standsFor: (id) => id })
  if (record.type === 'timer') return `${componentName(words, record.of)}: ${timerName(words, record.name)}`
  if (record.type === 'state' || record.type === 'exited') return `${componentName(words, record.of)}: ${message}`
  if (record.type !== 'sent') return message
  const [from, to] = [componentName(words, record.from), componentName(words, record.to)]
  return words.t('message.name', { message, from, to })
}

/** Name of an action; that of a moved delivery contains the message. */
function actName(
  labels: Labels,
  model: DiagramModel,
  action: { readonly do: string; readonly message?: unknown },
): string {
  const { words } = labels
  const sent = action.do === 'deliverAt' ? sentOf(model, String(action.message)) : -1
  if (sent >= 0) {
    const { deliverMs } = action as { readonly deliverMs?: number }
    return labelWith(words, 'deliverAt', { name: recordName(labels, model, sent), s: words.seconds(deliverMs ?? 0) })
  }
  return actionLabel(words, action as ActionDraft)
}

function sentOf({ trace }: DiagramModel, message: string): number {
  for (let i = 0; i < trace.count; i += 1) if (trace.type[i] === RECORD.sent && trace.messageId(i) === message) return i
  return -1
}

interface Ends {
  readonly sent: number
  readonly ended: number | null
  readonly isLost: boolean
}

function endsOf({ trace }: DiagramModel, head: number): Ends {
  const fate = trace.type[head] === RECORD.sent ? (trace.fate[head] as number) : -1
  const ended = fate < 0 ? null : (trace.at[fate] as number)
  return { sent: trace.at[head] as number, ended, isLost: fate >= 0 && trace.type[fate] === RECORD.lost }
}

/** Times of a difference in both runs: of sending, or of arrival if both were sent at the same time. */
export function timesOf({ models }: Pick<Pair, 'models'>, { left, right }: Record<SideName, number>): [number, number] {
  const [a, b] = [endsOf(models.left, left), endsOf(models.right, right)]
  return a.sent === b.sent && a.ended !== null && b.ended !== null ? [a.ended, b.ended] : [a.sent, b.sent]
}

/**
 * Describes a difference without a final full stop: `Run task, Master to agent-1 arrives at 3.4 s in A and at 8.4 s in
 * B`.
 */
export function differenceText(labels: Labels, pair: Pick<Pair, 'models'>, difference: Difference): string {
  const { say, words } = labels
  const { models } = pair
  const { kind, left, right } = difference
  const what = recordName(labels, left >= 0 ? models.left : models.right, left >= 0 ? left : right)
  const s = words.seconds(difference.at)
  if (kind === 'left') return say('told.left', { what, s })
  if (kind === 'right') return say('told.right', { what, s })
  const [a, b] = [endsOf(models.left, left), endsOf(models.right, right)]
  if (a.isLost !== b.isLost && a.ended !== null && b.ended !== null)
    return b.isLost
      ? say('told.lostRight', { what, s: words.seconds(b.ended) })
      : say('told.lostLeft', { what, s: words.seconds(a.ended) })
  if (kind === 'changed') return say('told.changed', { what, s })
  const times = { what, a: words.seconds(a.sent), b: words.seconds(b.sent) }
  if (models.left.trace.type[left] !== RECORD.sent) return say('told.movedRecord', times)
  if (a.sent !== b.sent) return say('told.sentMoved', times)
  const arrivals = { a: words.seconds(a.ended ?? a.sent), b: words.seconds(b.ended ?? b.sent) }
  return say('told.arrivalMoved', { what, ...arrivals })
}

/** Reason of a lost message, such as `the link is cut`, with the action that caused it if there is one. */
function lostText(labels: Labels, model: DiagramModel, why: Extract<Why, { kind: 'lost' }>): string {
  const { say, words } = labels
  const reason = words.maybe(`lost.${why.why}`, {}, why.why)
  if (why.act < 0) return reason
  const s = words.seconds(model.trace.at[why.act] as number)
  return say('why.since', { why: reason, what: recordName(labels, model, why.act), s })
}

/**
 * Reason of a difference, or null if it is unknown. `isOnlyEdit`: the action that separates the runs was already named.
 */
export function whyText(
  labels: Labels,
  { models, alignment }: Pick<Pair, 'models' | 'alignment'>,
  difference: Difference,
  isOnlyEdit: boolean,
): string | null {
  const why = whyDiffers(alignment, difference)
  const { say, words } = labels
  if (why.kind === 'unknown') return null
  if ('ordinal' in why) {
    const model = models[why.side]
    const what = recordName(labels, model, why.ordinal)
    const place = { what, side: say(why.side), s: words.seconds(model.trace.at[why.ordinal] as number) }
    if (why.kind === 'action') return isOnlyEdit ? say('why.this') : say('why.action', place)
    if (why.kind === 'state') return say('why.state', { ...place, of: componentName(words, why.of) })
    const reason = { why: lostText(labels, model, why) }
    const isOwn = difference[why.side] === headOf(model.trace, why.ordinal)
    return isOwn ? say('why.own', reason) : say('why.lost', { ...place, ...reason })
  }
  const what = recordName(labels, models.right, why.right)
  if (why.kind === 'changed') return say('why.changed', { what })
  const [a, b] = timesOf({ models }, why)
  return say(b >= a ? 'why.later' : 'why.earlier', { what, span: words.duration(Math.abs(b - a)) })
}

export function joined({ say }: Labels, description: string, why: string | null): string {
  return why === null ? say('alone', { description }) : say('joined', { description, why })
}

/**
 * Whether a single action separates the runs: one that only one run has, or one at the same time with different
 * content.
 */
export function isOneEdit({ left, right, keys }: Edits): boolean {
  const [one, other] = [left[0], right[0]]
  if (keys.length > 0 || left.length + right.length === 0) return false
  if (!one || !other) return left.length + right.length === 1
  return left.length === 1 && right.length === 1 && one.do === other.do && one.atMs === other.atMs
}

/** Describes the edit by which the documents differ. */
export function editText(labels: Labels, { models }: Pick<Pair, 'models'>, edits: Edits): string {
  const { say, words } = labels
  const { left, right, keys } = edits
  if (keys.length > 0) return say('edit.keys', { keys: words.list(keys) })
  const of = (side: SideName, actions: readonly Action[]): string => {
    const [first] = actions
    if (!first) return ''
    const params = { branch: say(side), what: actName(labels, models[side], first), s: words.seconds(first.atMs ?? 0) }
    return actions.length === 1 ? say('edit.action', params) : say('edit.actions', { ...params, count: actions.length })
  }
  const [same] = left
  if (isOneEdit(edits) && same && right.length === 1)
    return say('edit.other', {
      what: actName(labels, models.left, same as Action),
      s: words.seconds(same.atMs ?? 0),
    })
  const description = [of('right', right as readonly Action[]), of('left', left as readonly Action[])].filter(Boolean)
  return description.length === 0 ? say('edit.none') : description.join(' ')
}
