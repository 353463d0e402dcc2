/**
 * Shows the passing of time in the Overview, the least detailed sequence diagram: the order of rows, pauses between
 * them, and delays. `row.records` and `row.completeOrdinal` are indexes of trace records: those that the row
 * summarizes, and the one at which it is complete. While its message is in flight, `completeOrdinal` is Infinity and
 * `atMs` is absent.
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
  const toAgent = messages.find((sent) => run.from(sent).role === 'execdriver')
  const fromAgent = messages.find((sent) => run.from(sent).role === 'agent')
  if (toAgent === undefined || fromAgent === undefined) return 0
  const arrival = run.arrivalOrLossOf(toAgent)
  return isQueued(run, arrival) ? run.timeOf(fromAgent) - run.timeOf(arrival) : 0
}

/** Adds a remark to the row of a lost, delayed or queued message. A delayed one is complete only when it arrives. */
function withRemark(context: OverviewContext, row: DiagramRow): DiagramRow {
  const { run, words, cursor } = context
  const isStatus = row.shape === 'status'
  if (isStatus && row.hops.some(({ fate }) => fate === 'lost')) return { ...row, remark: words.t('lost') }
  const messages = sampledMessages(context, row)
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

/**
 * Merges the Overview's own rows with those added for single records, by `completeOrdinal`. The note on a wait for an
 * offer is the exception: if a REVIVE comes 4 s into a wait of 5 s, the note stands above the REVIVE, although it ends
 * later.
 */
export function sortedByArrival(regularRows: readonly DiagramRow[], extraRows: readonly DiagramRow[]): DiagramRow[] {
  const sortOrdinalOf = (row: DiagramRow): number => {
    const waitStartMs = isOfferWait(row) ? regularRows[regularRows.indexOf(row) - 1]?.atMs : undefined
    if (waitStartMs === undefined) return row.completeOrdinal
    const rowsAfterWaitBegan = extraRows.filter(({ atMs }) => atMs !== undefined && atMs >= waitStartMs + MIN_PAUSE_MS)
    return Math.min(row.completeOrdinal, ...rowsAfterWaitBegan.map(({ completeOrdinal }) => completeOrdinal))
  }
  // Two rows in flight give Infinity - Infinity, and `sort` takes NaN as equal.
  return [...regularRows, ...extraRows].sort((a, b) => sortOrdinalOf(a) - sortOrdinalOf(b))
}

/** Inserts a pause, labelled with its duration, wherever at least `MIN_PAUSE_MS` pass between two rows. */
export function withPauses({ run, words }: OverviewContext, rows: readonly DiagramRow[]): readonly DiagramRow[] {
  let offerWaitEndMs = 0
  return rows.flatMap((row, index): readonly DiagramRow[] => {
    if (isOfferWait(row)) {
      // This note names its duration, so it becomes the pause, and its time is not counted again.
      offerWaitEndMs = row.atMs ?? 0
      return [{ ...row, shape: 'pause', marks: [] }]
    }
    const above = rows[index - 1]
    // Repeated rows are drawn in a frame, with no pause next to them.
    if (above?.atMs === undefined || row.repeat || above.repeat) return [row]
    // A pause normally ends when the row begins. If its message was lost or held up, the pause includes that time.
    const isLostOrHeldUp = row.remark !== undefined
    const pauseEndOrdinal = isLostOrHeldUp ? row.completeOrdinal : (row.records[0] ?? above.completeOrdinal)
    if (pauseEndOrdinal === Infinity) return [row]
    const pauseMs = run.timeOf(pauseEndOrdinal) - Math.max(above.atMs, offerWaitEndMs)
    if (pauseMs < MIN_PAUSE_MS) return [row]
    return [labelledPause(`pause-${row.id}`, words.duration(Math.round(pauseMs / 100) * 100), row.completeOrdinal), row]
  })
}

/** Sets `sentAfter` on each delayed message, so that its arrow (hop) slants down from the row after which it left. */
export function withSlopes({ run }: OverviewContext, rows: readonly DiagramRow[]): readonly DiagramRow[] {
  return rows.map((row, index) => {
    const [hop] = row.hops
    const [sent] = row.records
    const isOneFinishedArrow = hop !== undefined && row.hops.length === 1 && hop.fate !== 'sent'
    const isDelayed = sent !== undefined && run.isSent(sent) && run.delayMsOf(sent) > 0
    if (!isOneFinishedArrow || !isDelayed) return row
    const causingMessage = run.sentRecordOf(causingEventOf(run, sent, DEPTH.messages))
    const above = rows.slice(0, index)
    const causeRow = above.findLastIndex(({ records }) => records.includes(causingMessage))
    const lastEarlierRow = above.findLastIndex(({ atMs }) => atMs !== undefined && atMs <= run.timeOf(sent))
    return { ...row, hops: [{ ...hop, sentAfter: causeRow >= 0 ? causeRow : lastEarlierRow }] }
  })
}
