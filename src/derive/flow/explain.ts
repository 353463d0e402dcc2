/** What the left column says in Flow: the explanation of a row, and the result of an action. */
import type { Words } from '#content/locales/words.ts'
import { pageOverviewOf } from '../contest/pageOverview.ts'
import { TRANSIT_MS } from '../history/steps.ts'
import { completeFrom } from '../moment/findResult.ts'
import { momentAt } from '../moment/moment.ts'
import { findOutcomeRecord, type SimulatedSoFar } from '../outcome.ts'
import type { OverviewRow } from '../overview/chapter.ts'
import type { RunIndex } from '../records/runIndex.ts'
import { resultAt } from '../result/result.ts'
import type { Result } from '../result/types.ts'
import { explainEvent } from '../steps/explainRow.ts'
import { type Caption, nonEmptyTexts, Phrases } from '../text/phrases.ts'
import { momentOfRecord, type TraceMoment } from '../trace/moment.ts'
import { DEFAULT_VIEW } from '../view.ts'
import { firstRecordOf } from './sheet.ts'
import { stateOfRow, textParamsOf } from './texts.ts'
import type { FlowRow } from './types.ts'

/** The Overview's row that has the first record of a row, unless that one stands for several repetitions. */
function rowInOverview(run: RunIndex, words: Words, row: FlowRow): OverviewRow | null {
  const ordinal = run.trace.sentRecordOf(firstRecordOf(row))
  const now = momentOfRecord(run, run.trace.ordinalAt(run.timeOf(row.stop) + TRANSIT_MS))
  const view = { ...DEFAULT_VIEW, figure: 'overview', followsLaunch: true } as const
  const { isSelected, overviewRow } = momentAt(now, view, words, { selection: { ordinal } })
  if (!isSelected || !overviewRow) return null
  const isSameKind = row.kind === 'action' || overviewRow.events?.kind === row.kind
  return isSameKind && (!overviewRow.repeat || row.kind === 'ping') ? overviewRow : null
}

function headlineOf(run: RunIndex, phrases: Phrases, row: FlowRow): string {
  const params = textParamsOf(run, phrases, row)
  const state = stateOfRow(row)
  if (state === 'hadDied') return ''
  if (state === '') return phrases.tOrEmpty(`head.${row.kind}`, params)
  const hasArrived = row.arrows.some(({ to, isLost }) => to === row.framework && !isLost)
  return phrases.tOrEmpty(`head.${state}`, params) || phrases.t(hasArrived ? 'head.status' : 'head.reported', params)
}

/** The sentences are the Overview's for the same row, or else its general ones, or else those of its first record. */
export function explainFlowRow(run: RunIndex, words: Words, row: FlowRow, label: string): Caption {
  const phrases = new Phrases(words)
  const params = textParamsOf(run, phrases, row)
  if (row.kind === 'repeat') {
    const { t } = words.with('flow')
    return phrases.caption(t('head.repeat', params), t('tell.repeat'))
  }
  const told = rowInOverview(run, words, row)?.caption
  const own = row.kind === 'action' ? told?.headline : headlineOf(run, phrases, row)
  const headline = own || phrases.capitalize(label)
  if (told && told.sentences.length > 0) return { headline, sentences: told.sentences }
  const general = phrases.tOrEmpty(`tell.${stateOfRow(row) || row.kind}`, params)
  const ofRecord = general || explainEvent({ run, words, cursor: row.stop }, firstRecordOf(row), label)?.why
  return { headline, sentences: nonEmptyTexts([ofRecord]) }
}

export interface FlowResult {
  readonly now: TraceMoment
  readonly result: Result
}

export function outcomeOfAction(run: SimulatedSoFar, words: Words, atMs: number): number | null {
  return findOutcomeRecord(pageOverviewOf(run.trace, run.scenario, words), run, { atMs })
}

/** The result of the action at `atMs`, as of a record. The scenario's later events do not take it over. */
export function resultOfAction(run: RunIndex, words: Words, atMs: number, ordinal: number): FlowResult | null {
  const now = momentOfRecord(run, ordinal)
  const result = resultAt(now, words, undefined, atMs)
  return result && { now, result }
}

/** The record at which the wait that a result reports is over; Infinity if there is none, or it goes on. */
export function endOfReportedWait({ now, result }: FlowResult): number {
  const ordinal = result.waiting && result.subject ? completeFrom(result.subject, now.ordinal) : Infinity
  return ordinal === Infinity ? ordinal : now.trace.ordinalAt((now.trace.at[ordinal] as number) + TRANSIT_MS)
}
