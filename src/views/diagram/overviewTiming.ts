/**
 * Shows the passing of time in the Overview, the least detailed sequence diagram. Its rows go through four passes, in
 * this order. For an ACCEPT that the user has delayed by 3 s:
 *
 * 1. `withRemarkAndTime` adds the delay to its row as a remark.
 * 2. `sortedByArrival` moves that row below the messages that have overtaken it.
 * 3. `withPauses` inserts a pause above it: a row that says for how long nothing else has happened.
 * 4. `withSlopes` slants its arrow down from the offer that it answers. A row's arrows are its `hops`.
 *
 * An ordinal is the index of a record in the run's trace, and a message is given by the ordinal of its sending
 * (`sent`). A row summarizes several `records`, and is complete when its last message arrives: at `completeOrdinal`,
 * and at the time `atMs`. While that message is in flight, `completeOrdinal` is Infinity and `atMs` is absent.
 * `cursor` is the ordinal at the playback position. A remark is text beside an arrow, and a note is a row of text only.
 */
import { DEPTH } from '#facts/records/depths.ts'
import { causingEventOf } from '#facts/records/effects.ts'
import { labelledPause } from './rows.ts'
import { isQueued } from './statusUpdates.ts'
import type { DiagramRow } from './types.ts'
import { type OverviewDiagramContext, sampledMessages } from './overviewMarks.ts'

/** Shorter waits are not shown. All times are simulated ones. */
const MIN_PAUSE_MS = 500

/** How long a row's status update waited on the agent behind an unacknowledged one; 0 if it did not. */
function queuedMsOf({ run }: OverviewDiagramContext, messages: readonly number[]): number {
  const fromExecutor = messages.find((sent) => run.from(sent).role === 'execdriver') // The executor's driver.
  const fromAgent = messages.find((sent) => run.from(sent).role === 'agent')
  if (fromExecutor === undefined || fromAgent === undefined) return 0
  const arrival = run.arrivalOrLossOf(fromExecutor)
  return isQueued(run, arrival) ? run.timeOf(fromAgent) - run.timeOf(arrival) : 0
}

/** Adds a remark to the row of a lost, delayed or queued message. A delayed one is complete only when it arrives. */
function withRemark(context: OverviewDiagramContext, row: DiagramRow): DiagramRow {
  const { run, words, cursor } = context
  if (row.partialLoss) return { ...row, remark: words.t('partlyLost', row.partialLoss) }
  const isStatus = row.shape === 'status'
  if (isStatus && row.hops.some(({ fate }) => fate === 'lost')) return { ...row, remark: words.t('lost') }
  const messages = sampledMessages(context, row) // Of a row with many messages, only the first and last few.
  const delayed = messages.findLast((sent) => run.delayMsOf(sent) > 0)
  if (delayed !== undefined) {
    const endOrdinal = run.hasEndedBy(delayed, cursor) ? run.arrivalOrLossOf(delayed) : Infinity
    const completeOrdinal = Math.max(row.completeOrdinal, endOrdinal)
    return { ...row, completeOrdinal, remark: words.t('delayed', { span: words.duration(run.delayMsOf(delayed)) }) }
  }
  if (row.hasOutlivedSender) return { ...row, remark: words.t('alreadySent') }
  const queuedMs = isStatus ? queuedMsOf(context, messages) : 0
  return queuedMs >= MIN_PAUSE_MS ? { ...row, remark: words.t('queuedFor', { span: words.duration(queuedMs) }) } : row
}

/** Adds the remark and, once the row is complete, its time. */
export function withRemarkAndTime(context: OverviewDiagramContext, plainRow: DiagramRow): DiagramRow {
  const row = withRemark(context, plainRow)
  return row.completeOrdinal <= context.cursor ? { ...row, atMs: context.run.timeOf(row.completeOrdinal) } : row
}

/** Whether a row is the note on a wait for the next offer. Only a row's id tells from which kind of event it stems. */
const isOfferWait = (row: DiagramRow): boolean => row.shape === 'note' && row.id.includes('/offerWait-')

/**
 * Merges two lists of rows in the order in which they complete. `regularRows` summarize the run. `extraRows` add single
 * events that the summary leaves out, such as a restart, or a message that the user has asked to see.
 */
export function sortedByArrival(regularRows: readonly DiagramRow[], extraRows: readonly DiagramRow[]): DiagramRow[] {
  const positionOf = (row: DiagramRow): number =>
    isOfferWait(row) ? offerWaitPosition(row, regularRows, extraRows) : row.completeOrdinal
  // In a tie, the regular row stays first. Two rows in flight tie too, since `sort` takes Infinity - Infinity as 0.
  return [...regularRows, ...extraRows].sort((a, b) => positionOf(a) - positionOf(b))
}

/**
 * If an extra row comes 4 s into a wait of 5 s, the note on the wait must stand above it, although the wait ends later.
 * So the note takes the position of the first extra row within the wait, and wins the tie because it is a regular row.
 * Extra rows in the wait's first `MIN_PAUSE_MS` stay above the note.
 */
function offerWaitPosition(note: DiagramRow, regularRows: readonly DiagramRow[], extraRows: readonly DiagramRow[]) {
  const rowAbove = regularRows[regularRows.indexOf(note) - 1]
  const waitStartMs = rowAbove?.atMs
  if (waitStartMs === undefined) return note.completeOrdinal
  const laterRows = extraRows.filter(({ atMs }) => atMs !== undefined && atMs >= waitStartMs + MIN_PAUSE_MS)
  return Math.min(note.completeOrdinal, ...laterRows.map(({ completeOrdinal }) => completeOrdinal))
}

/**
 * Inserts a pause, labelled with its duration, wherever at least `MIN_PAUSE_MS` pass between two rows. A download and a
 * wait for an offer name their own duration, so their time does not count.
 */
export function withPauses(context: OverviewDiagramContext, rows: readonly DiagramRow[]): readonly DiagramRow[] {
  const result: DiagramRow[] = []
  let namedUntilMs = 0
  for (const [index, row] of rows.entries()) {
    const above = rows[index - 1]
    if (isOfferWait(row)) {
      const toMs = row.atMs ?? 0
      namedUntilMs = Math.max(namedUntilMs, toMs)
      result.push({ ...row, shape: 'pause', marks: [], span: { fromMs: above?.atMs ?? toMs, toMs } })
      continue
    }
    const gapMs = gapMsBetween(context, above, row)
    const span = { fromMs: Math.max(above?.atMs ?? 0, namedUntilMs), toMs: (above?.atMs ?? 0) + gapMs }
    const pauseMs = span.toMs - span.fromMs
    if (pauseMs >= MIN_PAUSE_MS) {
      const label = context.words.duration(Math.round(pauseMs / 100) * 100)
      result.push({ ...labelledPause(`pause-${row.id}`, label, row.completeOrdinal), span })
    }
    result.push(gapMs - pauseMs >= MIN_PAUSE_MS && gapMs >= MIN_PAUSE_MS ? { ...row, showsTime: true } : row)
    for (const { toMs } of row.downloads ?? []) namedUntilMs = Math.max(namedUntilMs, toMs)
  }
  return result
}

function gapMsBetween({ run }: OverviewDiagramContext, above: DiagramRow | undefined, row: DiagramRow): number {
  // Repeated rows are drawn in a frame, with no pause next to them.
  if (above?.atMs === undefined || row.repeat || above.repeat) return 0
  // A pause normally ends at the row's first record. If its message is lost or held up, the time under way counts too.
  // So does the time until the last of several hosts has taken a step, since the row above ends with that host too.
  const isStaggered = (row.tasks?.length ?? 0) > 1 && (row.atMs ?? 0) - run.timeOf(row.records[0] ?? 0) >= MIN_PAUSE_MS
  const endOrdinal = row.remark !== undefined || isStaggered ? row.completeOrdinal : row.records[0]
  if (endOrdinal === undefined || endOrdinal === Infinity) return 0
  return run.timeOf(endOrdinal) - above.atMs
}

/** Sets `sentAfter` on each delayed message, so that its arrow slants down from the row after which it left. */
export function withSlopes(context: OverviewDiagramContext, rows: readonly DiagramRow[]): readonly DiagramRow[] {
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
function departureRowIndex({ run }: OverviewDiagramContext, rowsAbove: readonly DiagramRow[], sent: number): number {
  const causingArrival = causingEventOf(run, sent, DEPTH.messages)
  const causingMessage = run.sentRecordOf(causingArrival)
  const causeIndex = rowsAbove.findLastIndex(({ records }) => records.includes(causingMessage))
  if (causeIndex >= 0) return causeIndex
  return rowsAbove.findLastIndex(({ atMs }) => atMs !== undefined && atMs <= run.timeOf(sent))
}
