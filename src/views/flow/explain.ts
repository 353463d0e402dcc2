/** The explanation of a row in Flow's left column. */
import type { Words } from '#content/locales/words.ts'
import { pageChapterStarts, pageOverviewOf } from '#narration/contest/pageOverview.ts'
import { TRANSIT_MS } from '#facts/history/steps.ts'
import type { RowReference } from '../moment/selectedRow.ts'
import type { Overview, OverviewRow } from '#narration/chapters/chapter.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import { explainEvent } from '../steps/explainRow.ts'
import { type Caption, nonEmptyTexts, Phrases } from '#narration/text/phrases.ts'
import { firstRecordOf } from './sheet.ts'
import { NO_CPUS } from './repeats.ts'
import {
  awaitedCheckOf,
  checkResultOf,
  crashLoopTexts,
  explainTurn,
  stateOfRow,
  textParamsOf,
  waitingText,
} from './texts.ts'
import type { FlowRow } from './types.ts'

const SEARCHED_CHAPTERS = 8

/** The chapter that is open at the cursor, and then the newest ones that had begun at a record. */
function* chapterIdsFor({ trace, scenario }: RunIndex, overview: Overview, record: number, cursor: number) {
  const open = overview.defaultChapterAt(cursor)
  if (open !== null) yield open
  const begun = pageChapterStarts(trace, scenario).filter(
    ({ id, firstOrdinal, visibleFromOrdinal }) => id !== open && firstOrdinal <= record && visibleFromOrdinal <= cursor,
  )
  for (const { id } of begun.slice(-SEARCHED_CHAPTERS).reverse()) yield id
}

/** The Overview's row for the same event, if it has one. The chapters' summaries are costly, so it reads only rows. */
function rowInOverview(run: RunIndex, words: Words, row: FlowRow): OverviewRow | null {
  const ordinal = run.trace.sentRecordOf(firstRecordOf(row))
  const cursor = run.trace.ordinalAt(run.timeOf(row.stop) + TRANSIT_MS)
  const overview = pageOverviewOf(run.trace, run.scenario, words)
  // A note about tasks, such as a pull, may have other records in the Overview, and be complete only later.
  const isAboutTasks = row.arrows.length === 0 && row.tasks.length > 0
  const hasSameTasks = ({ tasks, records }: OverviewRow): boolean =>
    row.tasks.every((id) => tasks.includes(id)) && (records[0] ?? -1) >= ordinal
  for (const chapterId of chapterIdsFor(run, overview, ordinal, cursor)) {
    const rowsAt = (last: number): readonly OverviewRow[] =>
      overview.bodyAt(chapterId, last).rows.filter(({ events }) => events?.kind === row.kind)
    const found = rowsAt(cursor).find(({ records }) => records.includes(ordinal))
    // Its sentences are those of the moment at which it was complete.
    if (found && found.completeOrdinal < cursor)
      return rowsAt(found.completeOrdinal).find(({ id }) => id === found.id) ?? found
    const later = found ?? (isAboutTasks ? rowsAt(run.trace.count - 1).find(hasSameTasks) : undefined)
    if (later) return later
  }
  return null
}

/** Whether a row of the Overview is about nothing but a row's own messages, hosts and tasks. */
function hasSameSubject({ repeat, tasks, agents }: OverviewRow, row: FlowRow): boolean {
  if (row.kind === 'action' || row.kind === 'ping') return true
  const hasOwnTasks = row.tasks.length === 0 || tasks.every((id) => row.tasks.includes(id))
  return !repeat && hasOwnTasks && agents.every((id) => row.lanes.includes(id))
}

/** What to select in the Overview to see a row there. */
export function referenceInOverview(run: RunIndex, words: Words, row: FlowRow): RowReference {
  const found = row.arrows.length === 0 ? rowInOverview(run, words, row) : null
  return { ordinal: firstRecordOf(row), rowId: found?.id }
}

function headlineOf(phrases: Phrases, row: FlowRow, params: ReturnType<typeof textParamsOf>): string {
  const state = stateOfRow(row)
  if (state === 'hadDied') return ''
  if (state === '') return phrases.tOrEmpty(`head.${row.kind}`, params)
  const hasArrived = row.arrows.some(({ to, isLost }) => to === row.framework && !isLost)
  return phrases.tOrEmpty(`head.${state}`, params) || phrases.t(hasArrived ? 'head.status' : 'head.reported', params)
}

/** The explanations of rows that the Overview does not have, or has only as a part of another. */
function ownExplanation(run: RunIndex, words: Words, row: FlowRow, label: string): Caption | null {
  const phrases = new Phrases(words, run.scenario)
  const params = textParamsOf(run, phrases, row)
  const { t } = words.with('flow')
  if (row.key === NO_CPUS) return phrases.caption(t('head.noCpus'), t('tell.noCpus'))
  if (row.kind === 'repeat') return phrases.caption(t('head.repeat', params), t('tell.repeat'))
  if (row.kind === 'filtered') return phrases.caption(waitingText(run, words, row), t('tell.filtered', params))
  if (row.kind === 'noOffers') return phrases.caption(t('head.noOffers'), t('tell.noOffers', params))
  if (row.kind === 'crashLoop')
    return phrases.caption(crashLoopTexts(run, words, row, row.stop).title, t('tell.crashLoop'))
  if (row.kind === 'recovered') return phrases.caption(label, t('tell.recovered'))
  if (row.kind === 'restarted') return phrases.caption(label, t('tell.restarted'))
  if (row.kind === 'healthy') {
    const headline = checkResultOf(run, row) === 'ready' ? t('head.ready', params) : phrases.t('head.healthy', params)
    return phrases.caption(headline, t('tell.checked'))
  }
  const awaited = awaitedCheckOf(run, row)
  if (awaited) return phrases.caption(t(`head.awaits.${awaited}`, params), t('tell.checked'))
  if (!row.turn) return null
  const { by, clause, sentences, rules } = explainTurn(words, row.turn)
  const headline = phrases.t(row.kind === 'offer' ? 'head.offer' : 'head.launches', params)
  if (by === 'alone') return phrases.caption(headline, t('tell.alone', params))
  return phrases.caption(headline, phrases.sentence(clause), ...(by === 'skip' ? rules : sentences))
}

/** Other rows have the Overview's sentences for the same records, or else its general ones, or those of a record. */
export function explainFlowRow(run: RunIndex, words: Words, row: FlowRow, label: string): Caption {
  const own = ownExplanation(run, words, row, label)
  if (own) return own
  const phrases = new Phrases(words, run.scenario)
  const params = textParamsOf(run, phrases, row)
  // A download's row is complete only later.
  const found = row.kind === 'pull' || row.kind === 'fetch' ? null : rowInOverview(run, words, row)
  const told = found && hasSameSubject(found, row) ? found.caption : undefined
  const headline =
    (row.kind === 'action' ? told?.headline : headlineOf(phrases, row, params)) || phrases.capitalize(label)
  if (told && told.sentences.length > 0) return { headline, sentences: told.sentences }
  const general = phrases.tOrEmpty(`tell.${stateOfRow(row) || row.kind}`, params)
  const ofRecord = general || explainEvent({ run, words, cursor: row.stop }, firstRecordOf(row), label)?.why
  return { headline, sentences: nonEmptyTexts([ofRecord]) }
}
