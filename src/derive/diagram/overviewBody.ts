/**
 * Prepares one chapter of the Overview, the least detailed sequence diagram, for drawing. A row summarizes the trace
 * records whose indexes are in `records`, and is complete at the record `completeOrdinal`. It has hops (arrows), or is
 * a note on one lane (lifeline). Marks are the state changes that it shows on its lanes. Extra rows add single
 * records that the Overview omits: restarts, some acknowledgements, and what the user asked to see.
 */
import { RECORD } from '#model/trace/records.ts'
import type { OverviewRow } from '../overview/chapter.ts'
import type { ViewOptions } from '../view.ts'
import { DEPTH } from './depths.ts'
import { rowEventOf } from './effects.ts'
import { standaloneRow } from './rows.ts'
import { buildStateMark } from './stateMarks.ts'
import type { DiagramBody, DiagramRow, Lane, StateMark } from './types.ts'
import { extraRecords } from './overviewExtras.ts'
import { type OverviewContext, overviewLane, withMarks } from './overviewMarks.ts'
import { sortedByArrival, withRemarkAndTime, withPauses, withSlopes } from './overviewTiming.ts'

/** Only detailed diagrams list their lanes here, or have filters (`hidden`, `follow`). */
const NO_LANES: readonly Lane[] = []

export function overviewBody(context: OverviewContext, view: ViewOptions, source: readonly OverviewRow[]): DiagramBody {
  const { run, words, cursor } = context
  const regularRows = source.map((row) => withRemarkAndTime(context, withMarks(context, row)))
  const extraRows = extraRecords(context, source)
    .filter((record) => !regularRows.some((row) => showsRecord(context, row, record)))
    .map((record) => withoutOutOfOrderMarks(extraRow(context, view, record), regularRows))
  const sorted = withUniqueMarks(context, sortedByArrival(regularRows, extraRows))
  // A sloped (delayed) arrow refers to its starting row by index, so the rows for gaps in time are inserted first.
  const rows = withSlopes(context, withPauses(context, sorted))
  return {
    count: rows.length,
    slice: (from, to) => rows.slice(Math.max(0, from), to),
    indexOf: (record) => {
      if (record < 0 || record >= run.trace.count) return -1
      // A note may cite the message that it is about; the message's own row is preferred.
      const messageRow = rows.findIndex((row) => row.hops.length > 0 && showsRecord(context, row, record))
      return messageRow >= 0 ? messageRow : rows.findIndex((row) => showsRecord(context, row, record))
    },
    newest: rows.findLastIndex(({ completeOrdinal }) => completeOrdinal <= cursor),
    markOf: (record) => buildStateMark(run, words, record, overviewLane(run.from(record))),
    hidden: 0,
    lanes: NO_LANES,
    follow: null,
  }
}

/** Whether a row lists a record, marks it, or shows the message that the record belongs to or was caused by. */
function showsRecord({ run }: OverviewContext, row: DiagramRow, record: number): boolean {
  if (row.records.includes(record) || row.marks?.some(({ ordinal }) => ordinal === record)) return true
  const needsOwnRow = run.trace.type[record] === RECORD.timer || run.restarts.has(record)
  return !needsOwnRow && row.records.includes(run.sentRecordOf(rowEventOf(run, record, DEPTH.messages)))
}

/** Builds the detailed diagram's row for a message, timer or restart, and moves it to the Overview's lanes. */
function extraRow(context: OverviewContext, { dialect }: ViewOptions, record: number): DiagramRow {
  const { run } = context
  const row = standaloneRow({ ...context, dialect, isOneInstance: false }, record)
  const marksOn = (lane: string) => (row.marks ?? []).map((mark) => ({ ...mark, lane }))
  const from = overviewLane(run.from(record))
  if (!run.isMessage(record)) return { ...row, lane: from, marks: marksOn(from) }
  const to = overviewLane(run.to(record))
  return { ...row, hops: row.hops.map(({ step, fate }) => ({ from, to, step, fate })), marks: marksOn(to) }
}

/** Drops the marks of an extra row that would stand above an earlier state of the same state machine. */
function withoutOutOfOrderMarks(row: DiagramRow, regularRows: readonly DiagramRow[]): DiagramRow {
  const rowsBelow = regularRows.filter(({ completeOrdinal }) => completeOrdinal > row.completeOrdinal)
  const marksBelow = rowsBelow.flatMap(({ marks = [] }) => marks)
  const isInOrder = (mark: StateMark): boolean =>
    !marksBelow.some(({ machine, ordinal }) => machine === mark.machine && ordinal < mark.ordinal)
  return { ...row, marks: (row.marks ?? []).filter(isInOrder) }
}

/** Marks each state on its first row only. A new offer is never marked, because it has a row of its own. */
function withUniqueMarks({ run }: OverviewContext, rows: readonly DiagramRow[]): readonly DiagramRow[] {
  const marked = new Set<number>()
  const isNewOffer = (stateRecord: number): boolean => run.trace.toAt(stateRecord) === 'outstanding'
  const result: DiagramRow[] = []
  for (const row of rows) {
    const marks = (row.marks ?? []).filter(({ ordinal }) => !marked.has(ordinal) && !isNewOffer(ordinal))
    for (const { ordinal } of marks) marked.add(ordinal)
    result.push({ ...row, marks })
  }
  return result
}
