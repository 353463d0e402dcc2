/** Explains a row of the detailed diagram. */
import type { Words } from '#content/locales/words.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import type { DiagramRow } from '../diagram/types.ts'
import { actionEffect } from './actions.ts'
import { explainRecord, type RecordExplanation } from './explainRecord.ts'
import { factsOf } from './facts.ts'
import { placeholdersOf, programName } from './names.ts'
import { capitalized, type Explanation, explanationOf, type TextId } from './texts.ts'
import { reportText } from './variants.ts'

export interface StepContext {
  readonly run: RunIndex
  readonly words: Words
  readonly cursor: number
}

export function explainRow(context: StepContext, row: DiagramRow): RecordExplanation | null {
  if (row.shape === 'pause') return explainPause(context, row)
  if (row.fold) return explainFold(context, row.records.length > 0 ? row.records : [row.fold.ordinal])
  const [first] = row.records
  if (first === undefined) return null
  if (row.shape === 'status' && row.hops.length > 1) return explainRelay(context, row.records)
  return explainEvent(context, first, row.label)
}

/** `label` is the headline of an action. */
export function explainEvent(context: StepContext, record: number, label: string): RecordExplanation | null {
  const { run, words, cursor } = context
  const { t } = words.with('stepCaption')
  const type = run.trace.typeOf(record)
  if (type === 'action') return { headline: label, why: actionEffect(run, words, record) }
  if (type !== 'state') return explainRecord(run, words, record, cursor)
  const kind = run.trace.oldStateAt(record) === '' ? 'start' : 'callback'
  if (kind === 'callback' && !run.restarts.has(record)) return explainRecord(run, words, run.causeOf(record), cursor)
  const from = programName(words, run.from(record))
  return {
    headline: capitalized(t(kind === 'start' ? 'start.headline' : 'callback.headline', { from })),
    why: t(kind === 'start' ? 'start.why' : 'callback.why'),
  }
}

/** A wait is explained by the timer that ends it, which may have no row itself. */
function explainPause({ run, words }: StepContext, row: DiagramRow): Explanation {
  const { t } = words.with('stepCaption')
  const headline = t('wait.headline', { span: row.shortLabel })
  let event = row.completeOrdinal
  while (event >= 0 && event < run.trace.count && !['timer', 'action'].includes(run.trace.typeOf(event))) {
    if (run.isSent(event) && run.delayMsOf(event) > 0) return { headline, why: t('wait.late') }
    event = run.causeOf(event)
  }
  const timer = run.trace.typeOf(event) === 'timer' ? explainRecord(run, words, run.causeOf(event)) : null
  return { headline, why: timer?.why ?? t('wait.idle') }
}

/** One status update on several hops. An unusual hop says more than the reason for the update. */
function explainRelay({ run, words, cursor }: StepContext, records: readonly number[]): RecordExplanation {
  const [first, last] = [records[0] as number, records.at(-1) as number]
  const hops = records.map((record) => explainRecord(run, words, record, cursor))
  const facts = factsOf(run, first, cursor)
  const report = explanationOf(words, reportText(facts), placeholdersOf(words, facts))
  const telling = hops.find((hop) => hop?.id === 'updateWithLatest')
  const { why } = telling ?? (run.from(first).role === 'execdriver' ? report : (hops[0] ?? report))
  const ends = { from: programName(words, run.from(first)), to: programName(words, run.to(last)) }
  const headline = words.with('stepCaption').t('relay.headline', { state: facts.text('state'), ...ends })
  return { headline, why, fields: hops[0]?.fields ?? [] }
}

/** Kinds of routine messages, the most telling first. */
const ROUTINES = ['foldDeclines', 'foldAllocator', 'foldEvents', 'foldHeartbeats'] as const satisfies readonly TextId[]

function routineOf(run: RunIndex, sent: number): (typeof ROUTINES)[number] | null {
  const { kind, isPeriodic } = run.messageTypeOf(sent)
  const { role } = run.to(sent)
  if (role === 'allocator') return 'foldAllocator'
  if (role === 'client') return 'foldEvents'
  if (kind === 'decline') return 'foldDeclines'
  const cause = run.causeOf(sent)
  return isPeriodic || (run.isMessage(cause) && run.messageTypeOf(cause).isPeriodic) ? 'foldHeartbeats' : null
}

/** A fold is explained by a loss, by its first message that is no routine, or else by its kind of routine. */
function explainFold({ run, words, cursor }: StepContext, records: readonly number[]): RecordExplanation | null {
  const first = records[0] as number
  const messages = records.filter((record) => run.isSent(record))
  if (messages.length <= 1) return explainRecord(run, words, messages[0] ?? first, cursor)
  const routines = messages.map((sent) => routineOf(run, sent))
  const routine = ROUTINES.find((id) => routines.includes(id))
  const others = routine === 'foldDeclines' ? [] : messages.filter((_, index) => routines[index] === null)
  const lost = messages.find((sent) => run.trace.typeOf(run.arrivalOrLossOf(sent)) === 'lost')
  const example = lost ?? others.find((sent) => !run.isInternalCall(sent)) ?? others[0]
  if (example === undefined && routine) return explanationOf(words, routine)
  const explanation = explainRecord(run, words, example ?? first, cursor)
  if (!explanation) return null
  const { headline, why } = explanation
  const { name, from, to } = run.trace
  const isRepeat = messages.every((sent) =>
    [name, from, to].every((column) => column[sent] === column[example ?? first]),
  )
  return { headline: words.with('stepCaption').t(isRepeat ? 'fold.again' : 'fold.more', { headline }), why }
}
