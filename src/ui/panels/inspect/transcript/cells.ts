/** Texts of the cells in a row of the transcript. */
import { TRANSCRIPT_TEXTS } from '#content/locales/features/transcript.ts'
import type { Words } from '#content/locales/words.ts'
import { transcriptOf, type TranscriptRow } from '#derive/panels/transcript.ts'
import { recordAt } from '#model/trace/decode.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { componentName, messageText } from '../../../widgets/names.ts'
import { sentenceOf, titleOf } from '../../../wording/sentence.ts'

export const COLUMNS = ['event', 'time', 'from', 'to', 'message', 'arrives', 'sentence'] as const
export type Column = (typeof COLUMNS)[number]

export function cellsOf(words: Words, session: Session, row: TranscriptRow): Readonly<Record<Column, string>> {
  const { t, seconds } = words
  const { trace, scenario } = currentBranch(session)
  const { looks, lanes } = transcriptOf(trace, scenario, session.view)
  const record = recordAt(trace, row.ordinal)
  const look = row.isMessage ? looks.at(row.ordinal) : null
  const body = record.type === 'sent' ? record.body : null
  const standsFor = (id: string): string => lanes.laneOf(id).component ?? id
  const context = { words, record, look, body, standsFor }
  const title = look ? messageText(words, look, session.view.dialect) : titleOf(context)
  const nameOf = (id: string): string => (id === '' ? '' : componentName(words, id))
  const ended = row.endedAt === null ? '' : t('time.s', { s: seconds(row.endedAt) })
  return {
    event: String(row.ordinal + 1),
    time: t('time.s', { s: seconds(row.at) }),
    from: nameOf(row.from),
    to: nameOf(row.to),
    message: row.step > 0 ? `${row.step} ${title}` : title,
    arrives: row.isLost ? words.with(TRANSCRIPT_TEXTS).t('transcript.lost', { when: ended }) : ended,
    sentence: sentenceOf(context),
  }
}
