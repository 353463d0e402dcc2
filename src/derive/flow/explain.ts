/** What the left column says in Flow: the explanation of a row, and the result of an action. */
import type { Words } from '#content/locales/words.ts'
import { pageOverviewOf } from '../contest/pageOverview.ts'
import { historyOf } from '../history/history.ts'
import { serviceSince } from '../history/service.ts'
import { TRANSIT_MS } from '../history/steps.ts'
import { completeFrom } from '../moment/findResult.ts'
import { momentAt } from '../moment/moment.ts'
import type { RowReference } from '../moment/selectedRow.ts'
import { findOutcomeRecord, type SimulatedSoFar } from '../outcome.ts'
import type { OverviewRow } from '../overview/chapter.ts'
import type { RunIndex } from '../records/runIndex.ts'
import { isBlocked } from '../result/period.ts'
import { resultAt } from '../result/result.ts'
import type { Result } from '../result/types.ts'
import { explainEvent } from '../steps/explainRow.ts'
import { type Caption, nonEmptyTexts, Phrases } from '../text/phrases.ts'
import { momentOfRecord, type TraceMoment } from '../trace/moment.ts'
import { DEFAULT_VIEW } from '../view.ts'
import { firstRecordOf } from './sheet.ts'
import { stateOfRow, textParamsOf } from './texts.ts'
import type { FlowRow } from './types.ts'

/** The Overview's row for the same event, if it has one. */
function rowInOverview(run: RunIndex, words: Words, row: FlowRow): OverviewRow | null {
  const ordinal = run.trace.sentRecordOf(firstRecordOf(row))
  const now = momentOfRecord(run, run.trace.ordinalAt(run.timeOf(row.stop) + TRANSIT_MS))
  const view = { ...DEFAULT_VIEW, figure: 'overview', followsLaunch: true } as const
  const { isSelected, overviewRow, chapter } = momentAt(now, view, words, { selection: { ordinal } })
  if (!isSelected || !chapter) return null
  if (row.kind === 'action' || overviewRow?.events?.kind === row.kind) return overviewRow
  // A record that is no message selects the row of its cause, as a pull does that of its launch.
  const isSame = ({ events, tasks }: OverviewRow): boolean =>
    events?.kind === row.kind && row.arrows.length === 0 && row.tasks.every((id) => tasks.includes(id))
  const { rows } = pageOverviewOf(run.trace, run.scenario, words).bodyAt(chapter.id, run.trace.count - 1)
  return rows.find((one) => isSame(one) && (one.records[0] ?? -1) >= ordinal) ?? null
}

/** What to select in the Overview to see a row there. */
export function referenceInOverview(run: RunIndex, words: Words, row: FlowRow): RowReference {
  const found = row.arrows.length === 0 ? rowInOverview(run, words, row) : null
  return { ordinal: firstRecordOf(row), rowId: found?.id }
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
  const { t } = words.with('flow')
  if (row.kind === 'repeat') return phrases.caption(t('head.repeat', params), t('tell.repeat'))
  if (row.kind === 'restarted') return phrases.caption(label, t('tell.restarted'))
  // A download's row is complete only later, and a repeated row speaks of its first round.
  const found = row.kind === 'pull' || row.kind === 'fetch' ? null : rowInOverview(run, words, row)
  const told = found?.repeat && row.kind !== 'ping' ? undefined : found?.caption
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

/** The records at which a wait or a loss of service ends that was still going on at a result. */
export function endsOfOpenTrouble({ now, result }: FlowResult): readonly number[] {
  const { trace, ordinal } = now
  const waitEnd = result.waiting && result.subject ? completeFrom(result.subject, ordinal) : Infinity
  const recoveries = historyOf(now)
    .workloads.filter((workload) => serviceSince(workload, now.at, now).isShort)
    .map(({ service }) => service.find((step) => step.ordinal > ordinal && step.instances >= step.expected)?.ordinal)
  return [waitEnd, ...recoveries]
    .filter((end): end is number => Number.isFinite(end))
    .map((end) => trace.ordinalAt((trace.at[end] as number) + TRANSIT_MS))
}

export const reportsBlockedApp = ({ now, result }: FlowResult): boolean =>
  Boolean(result.waiting && result.subject && isBlocked(now, result.subject))
