/**
 * Shows the passing of time in the Overview, the least detailed sequence diagram. Each exported function is one pass
 * over its rows: to remark on late messages, to sort the rows, to insert pauses, and to slant the late arrows (hops).
 *
 * An ordinal is the index of a record in the run's trace, and a message is given by the ordinal of its sending
 * (`sent`). A row summarizes several `records`, and is complete when its last message arrives: at `completeOrdinal`,
 * and at the time `atMs`. While that message is in flight, `completeOrdinal` is Infinity and `atMs` is absent.
 */
import { DEPTH } from './depths.ts'
import { causingEventOf } from './effects.ts'
import { labelledPause } from './rows.ts'
import { isQueued } from './statusUpdates.ts'
import type { DiagramRow } from './types.ts'
import { type OverviewContext, sampledMessages } from './overviewMarks.ts'

/** Shorter waits are not shown, virtual ms. */
const MIN_PAUSE_MS = 500

/** How long a row's status update waited on the agent behind an unacknowledged one; 0 if it did not. */
function queuedMsOf({ run }: OverviewContext, messages: readonly number[]): number {
  const fromExecutor = messages.find((sent) => run.from(sent).role === 'execdriver')
  const fromAgent = messages.find((sent) => run.from(sent).role === 'agent')
  if (fromExecutor === undefined || fromAgent === undefined) return 0
  const arrival = run.arrivalOrLossOf(fromExecutor)
  return isQueued(run, arrival) ? run.timeOf(fromAgent) - run.timeOf(arrival) : 0
}

/** Adds a remark to the row of a lost, delayed or queued message. A delayed one is complete only when it arrives. */
function withRemark(context: OverviewContext, row: DiagramRow): DiagramRow {
  const { run, words, cursor } = context
  const isStatus = row.shape === 'status'
  if (isStatus && row.hops.some(({ fate }) => fate === 'lost')) return { ...row, remark: words.t('lost') }
  const messages = sampledMessages(context, row) // Of a row with many messages, only the first and last few.
  const delayed = messages.findLast((sent) => run.delayMsOf(sent) > 0)
  if (delayed !== undefined) {
    const endOrdinal = run.hasEndedBy(delayed, cursor) ? run.arrivalOrLossOf(delayed) : Infinity
    const completeOrdinal = Math.max(row.completeOrdinal, endOrdinal)
    return { ...row, completeOrdinal, remark: words.t('delayed', { span: words.duration(run.delayMsOf(delayed)) }) }
  }
  const queuedMs = isStatus ? queuedMsOf(context, messages) : 0
  return queuedMs >= MIN_PAUSE_MS ? { ...row, remark: words.t('queuedFor', { span: words.duration(queuedMs) }) } : row
}

/** Adds the remark and, once the row is complete, its time. */
export function withRemarkAndTime(context: OverviewContext, source: DiagramRow): DiagramRow {
  const row = withRemark(context, source)
  return row.completeOrdinal <= context.cursor ? { ...row, atMs: context.run.timeOf(row.completeOrdinal) } : row
}

/** Whether a row is the note on the wait for the next allocation round, which has `/offerWait-` in its id. */
const isOfferWait = (row: DiagramRow): boolean => row.shape === 'note' && row.id.includes('/offerWait-')

/** Merges the Overview's regular rows with the extra rows for single records, in the order in which they complete. */
export function sortedByArrival(regularRows: readonly DiagramRow[], extraRows: readonly DiagramRow[]): DiagramRow[] {
  const sortOrdinalOf = (row: DiagramRow): number =>
    isOfferWait(row) ? offerWaitSortOrdinal(row, regularRows, extraRows) : row.completeOrdinal
  // Two rows in flight give Infinity - Infinity, and `sort` takes NaN as equal.
  return [...regularRows, ...extraRows].sort((a, b) => sortOrdinalOf(a) - sortOrdinalOf(b))
}

/**
 * If a REVIVE comes 4 s into a wait of 5 s, the note on the wait should stand above the REVIVE, although it completes
 * later. So the note takes the position of the first extra row that comes noticeably after the wait's start.
 */
function offerWaitSortOrdinal(note: DiagramRow, regularRows: readonly DiagramRow[], extraRows: readonly DiagramRow[]) {
  const rowAbove = regularRows[regularRows.indexOf(note) - 1]
  const waitStartMs = rowAbove?.atMs
  if (waitStartMs === undefined) return note.completeOrdinal
  const laterRows = extraRows.filter(({ atMs }) => atMs !== undefined && atMs >= waitStartMs + MIN_PAUSE_MS)
  return Math.min(note.completeOrdinal, ...laterRows.map(({ completeOrdinal }) => completeOrdinal))
}

/** Inserts a pause, labelled with its duration, wherever at least `MIN_PAUSE_MS` pass between two rows. */
export function withPauses(context: OverviewContext, rows: readonly DiagramRow[]): readonly DiagramRow[] {
  const result: DiagramRow[] = []
  let countedUntilMs = 0
  for (const [index, row] of rows.entries()) {
    if (isOfferWait(row)) {
      // This note already names its duration, so it becomes the pause. Later pauses must not count its time again.
      result.push({ ...row, shape: 'pause', marks: [] })
      countedUntilMs = row.atMs ?? 0
    } else {
      const pause = pauseBetween(context, rows[index - 1], row, countedUntilMs)
      if (pause) result.push(pause)
      result.push(row)
    }
  }
  return result
}

function pauseBetween(context: OverviewContext, above: DiagramRow | undefined, row: DiagramRow, notBeforeMs: number) {
  const { run, words } = context
  // Repeated rows are drawn in a frame, with no pause next to them.
  if (above?.atMs === undefined || row.repeat || above.repeat) return null
  // A pause normally ends when the row begins. If `withRemark` found its message lost or held up, that time counts too.
  const isLostOrHeldUp = row.remark !== undefined
  const endOrdinal = isLostOrHeldUp ? row.completeOrdinal : (row.records[0] ?? above.completeOrdinal)
  if (endOrdinal === Infinity) return null
  const pauseMs = run.timeOf(endOrdinal) - Math.max(above.atMs, notBeforeMs)
  if (pauseMs < MIN_PAUSE_MS) return null
  return labelledPause(`pause-${row.id}`, words.duration(Math.round(pauseMs / 100) * 100), row.completeOrdinal)
}

/** Sets `sentAfter` on each delayed message, so that its arrow slants down from the row after which it left. */
export function withSlopes(context: OverviewContext, rows: readonly DiagramRow[]): readonly DiagramRow[] {
  const { run } = context
  return rows.map((row, index) => {
    const [hop] = row.hops
    if (!hop || row.hops.length > 1) return row
    const [sent] = row.records
    const isDelayed = sent !== undefined && run.isSent(sent) && run.delayMsOf(sent) > 0
    const isInFlight = hop.fate === 'sent'
    if (!isDelayed || isInFlight) return row
    return { ...row, hops: [{ ...hop, sentAfter: departureRowIndex(context, rows.slice(0, index), sent) }] }
  })
}

/** A message leaves from the row of the message that caused it, or else from the last row before it was sent. */
function departureRowIndex({ run }: OverviewContext, rowsAbove: readonly DiagramRow[], sent: number): number {
  const causingArrival = causingEventOf(run, sent, DEPTH.messages)
  const causingMessage = run.sentRecordOf(causingArrival)
  const causeIndex = rowsAbove.findLastIndex(({ records }) => records.includes(causingMessage))
  if (causeIndex >= 0) return causeIndex
  return rowsAbove.findLastIndex(({ atMs }) => atMs !== undefined && atMs <= run.timeOf(sent))
}
