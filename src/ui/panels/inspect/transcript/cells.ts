/** Texts of the cells in a row of the transcript, the table of a run's messages and other events. */
import type { Words } from '#content/locales/words.ts'
import { hostNameOf } from '#views/diagram/hostNames.ts'
import type { Transcript } from '#views/panels/transcript.ts'
import { explainRecord } from '#views/steps/explainRecord.ts'
import { shownStepOf } from '#facts/trace/launchStep.ts'
import { recordAt } from '#model/trace/decode.ts'
import { componentName, messageText } from '../../../widgets/names.ts'
import { recordSentence, recordTitle } from '../../../wording/sentence.ts'

export const COLUMNS = ['event', 'time', 'from', 'to', 'message', 'arrives', 'sentence'] as const

function timeText(words: Words, ms: number | null = null): string {
  return ms === null ? '' : words.t('time.s', { s: words.seconds(ms) })
}

/** The text of each column in a row, and whether the row's message was lost. */
export function cellsOf(words: Words, { trace, run, view, ordinals }: Transcript, row: number) {
  const record = recordAt(trace, ordinals.at(row))
  const sent = record.type === 'sent' ? record : null
  const messageType = sent && run.messageTypeOf(sent.i)
  // At a coarse level of detail, a hidden component such as a driver is shown as the one that it belongs to.
  const standsFor = (id: string): string => run.shownAs(id, view.depth)
  const explanation = explainRecord(run, words, record.i)
  const title = messageType
    ? (hostNameOf({ run, words: words.with('arrows') }, record.i) ?? messageText(words, messageType, view.dialect))
    : recordTitle({ words, record, messageType })

  const brokenLinkEnds = record.type === 'exited' ? [record.of, record.peer] : []
  const ends = sent ? [sent.from, sent.to] : brokenLinkEnds
  const [from = '', to = ''] = ends.map((id) => componentName(words, standsFor(id)))

  const arrivalOrLoss = trace.outcomeOrdinal[record.i] as number // The index of that record; negative if there is none yet.
  const isLost = arrivalOrLoss >= 0 && trace.typeOf(arrivalOrLoss) === 'lost'
  const endTime = timeText(words, trace.at[arrivalOrLoss] ?? sent?.arrivesAt)
  return {
    event: String(record.i + 1),
    time: timeText(words, record.at),
    from,
    to,
    message: sent && shownStepOf(trace, sent.i) > 0 ? `${sent.step} ${title}` : title,
    arrives: isLost ? words.with('inspector').t('transcript.lost', { when: endTime }) : endTime,
    sentence: explanation?.headline ?? recordSentence(words, record),
    why: explanation?.why ?? '',
    isLost,
  }
}
