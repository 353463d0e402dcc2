/** Explains one message, timer or broken connection. */
import type { Words } from '#content/locales/words.ts'
import { hasWorkFailed, workOf } from '../diagram/work.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import { timerName } from '#narration/text/names.ts'
import type { Formats } from '#narration/text/whyText.ts'
import { type Facts, factsOf } from './facts.ts'
import { type Field, fieldsOf } from './fields.ts'
import { placeholdersOf, programName, timerSpanMs } from './names.ts'
import { capitalized, type Explanation, explanationOf, type TextId } from './texts.ts'
import { chooseTexts } from './variants.ts'

export interface RecordExplanation extends Explanation {
  /** The texts of a message or timer. */
  readonly id?: TextId
  readonly fields?: readonly Field[]
}

/** Null for other kinds of records. What became of a message counts only if it has happened by `cursor`. */
export function explainRecord(run: RunIndex, words: Words, record: number, cursor = record): RecordExplanation | null {
  const type = run.trace.typeOf(record)
  if (type === 'exited') return brokenConnection(run, words, record)
  if (type !== 'timer' && !run.isMessage(record)) return null
  const facts = factsOf(run, type === 'timer' ? record : run.sentRecordOf(record), cursor)
  const texts = chooseTexts(facts)
  if (!texts) return null
  const usual = explanationOf(words, texts.id, placeholdersOf(words, facts))
  const unusual = type === 'timer' ? unusualTimer(words, facts) : lossOrCopy(words, facts, record, cursor, usual.why)
  return { ...usual, ...unusual, id: texts.id, fields: fieldsOf(words, facts, texts.keys) }
}

function unusualTimer(words: Words & Pick<Formats, 'hidesCauses'>, facts: Facts): Partial<Explanation> {
  const { trace } = facts.run
  const event = trace.timerEventOf(facts.record)
  if (event === 'fired') {
    const work = !words.hidesCauses && hasWorkFailed(facts.run, facts.record) && workOf(facts.run, facts.record)?.name
    if (work !== 'pull' && work !== 'fetch' && work !== 'start') return {}
    return { headline: words.with('stepCaption').t(`failed.${work}`, placeholdersOf(words, facts)) }
  }
  const timer = timerName(words, trace.nameAt(facts.record).replace(/[ /].*/, ''))
  const params = { timer, span: words.duration(timerSpanMs(facts)) }
  return { headline: words.with('stepCaption').t(`wait.${event}`, params) }
}

/** `shown`: the message's `sent` record, or one of its arrivals. */
function lossOrCopy(words: Words, facts: Facts, shown: number, cursor: number, purpose: string): Partial<Explanation> {
  const { run, record: sent } = facts
  if (!run.hasEndedBy(sent, cursor)) return {}
  const { t } = words.with('stepCaption')
  const end = shown === sent ? run.arrivalOrLossOf(sent) : shown
  const { name, isStatusUpdate } = run.messageTypeOf(sent)
  const params = {
    name: (isStatusUpdate && facts.text('state')) || name.replace(/\{\w+\}/g, '…'),
    to: programName(words, run.to(sent)),
  }
  if (run.trace.typeOf(end) === 'lost') {
    const { why } = run.trace.body(end) as { readonly why: string }
    const reason = words.maybe(`lost.${why}`, {}, why)
    return { headline: t('loss.headline', params), why: t('loss.why', { reason, purpose }) }
  }
  return end === run.arrivalOrLossOf(sent) ? {} : { headline: t('copy.headline', params), why: t('copy.why') }
}

/** By the roles of the component that notices, and of its peer. */
const BROKEN_CONNECTIONS = new Map<string, 'agent' | 'scheduler' | 'master' | 'executor'>([
  ['master agent', 'agent'],
  ['master driver', 'scheduler'],
  ['agent master', 'master'],
  ['driver master', 'master'],
  ['execdriver agent', 'executor'],
])

function brokenConnection(run: RunIndex, words: Words, record: number): Explanation {
  const { t } = words.with('stepCaption')
  const [from, to] = [run.from(record), run.to(record)]
  const kind = BROKEN_CONNECTIONS.get(`${from.role} ${to.role}`) ?? 'why'
  const headline = t('broken.headline', { from: programName(words, from), to: programName(words, to) })
  return { headline: capitalized(headline), why: t(`broken.${kind}`) }
}
