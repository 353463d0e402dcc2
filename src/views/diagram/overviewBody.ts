/**
 * Prepares one chapter (an episode of a run) of the Overview, the least detailed sequence diagram, for drawing.
 *
 * A row has arrows (`hops`), or is a note on one lifeline (`lane`). It may also show state changes (`marks`). Each
 * regular row summarizes several trace records. We add extra rows for single records that these leave out: restarts,
 * some acknowledgements, and what the user asked to see. A `record` or an `ordinal` is an index into the trace.
 * A row's `completeOrdinal` is the record that completes it, and `cursor` is the record that playback has reached.
 * `run.from(record)` is a message's sender, or the component in which any other record happened.
 */
import { RECORD } from '#model/trace/records.ts'
import type { OverviewRow } from '#narration/chapters/chapter.ts'
import type { ViewOptions } from '#facts/settings/view.ts'
import { DEPTH } from '#facts/records/depths.ts'
import { causingEventOf, rowEventOf } from '#facts/records/effects.ts'
import { plainMessageLabel } from './labels.ts'
import { withPhases } from './phases.ts'
import { standaloneRow } from './rows.ts'
import { buildStateMark } from './stateMarks.ts'
import type { DiagramBody, DiagramRow, Lane, StateMark } from './types.ts'
import { extraRecords } from './overviewExtras.ts'
import { type OverviewDiagramContext, overviewLane, withMarks } from './overviewMarks.ts'
import { sortedByArrival, withRemarkAndTime, withPauses, withSlopes } from './overviewTiming.ts'

const NO_LANES: readonly Lane[] = []

export function overviewBody(
  context: OverviewDiagramContext,
  view: ViewOptions,
  chapterRows: readonly OverviewRow[],
): DiagramBody {
  const { run, words, cursor } = context
  const rows = rowsToDraw(context, view, chapterRows)
  return {
    count: rows.length,
    slice: (from, to) => rows.slice(Math.max(0, from), to),
    indexOf: (record) => {
      if (record < 0 || record >= run.trace.count) return -1
      // A note may cite the message that it is about; the message's own row is preferred.
      const messageRowIndex = rows.findIndex((row) => row.hops.length > 0 && showsRecord(context, row, record))
      return messageRowIndex >= 0 ? messageRowIndex : rows.findIndex((row) => showsRecord(context, row, record))
    },
    newest: rows.findLastIndex(({ completeOrdinal }) => completeOrdinal <= cursor),
    markOf: (record) => buildStateMark(run, words, record, overviewLane(run.from(record))),
    // Only the detailed diagrams filter their rows and choose their lanes.
    hidden: 0,
    lanes: NO_LANES,
    follow: null,
  }
}

function rowsToDraw(context: OverviewDiagramContext, view: ViewOptions, chapterRows: readonly OverviewRow[]) {
  const regularRows = chapterRows.map((row) => withRemarkAndTime(context, withMarks(context, row)))
  const labelContext = { ...context, dialect: view.dialect, followsOneInstance: true }
  const extraRows = extraRecords(context, chapterRows)
    .filter((record) => !regularRows.some((row) => showsRecord(context, row, record)))
    .map((record) => ({ ...extraRow(context, view, record), ...plainMessageLabel(labelContext, record) }))
    .map((row) => belowItsCause(context, row, regularRows))
    .map((row) => withoutOutOfOrderMarks(row, regularRows))
  const sorted = sortedByArrival(regularRows, extraRows)
  const rowsAndPauses = withPauses(context, withUniqueMarks(context, sorted))
  // A delayed message's arrow slopes down from an earlier row. It stores that row's index, so this step comes last.
  return withSlopes(context, withPhases(context.run, rowsAndPauses))
}

/** A regular row may complete only after its message has set or cancelled a timer. The timer's row still follows it. */
function belowItsCause({ run, cursor }: OverviewDiagramContext, row: DiagramRow, regularRows: readonly DiagramRow[]) {
  if (run.trace.type[row.completeOrdinal] !== RECORD.timer) return row
  const arrival = causingEventOf(run, row.completeOrdinal, DEPTH.messages)
  const cause = run.isMessage(arrival) && regularRows.find(({ records }) => records.includes(run.sentRecordOf(arrival)))
  if (!cause || cause.completeOrdinal > cursor) return row
  return { ...row, completeOrdinal: Math.max(row.completeOrdinal, cause.completeOrdinal) }
}

function showsRecord({ run }: OverviewDiagramContext, row: DiagramRow, record: number): boolean {
  if (row.records.includes(record) || row.marks?.some(({ ordinal }) => ordinal === record)) return true
  const needsOwnRow = run.trace.type[record] === RECORD.timer || run.restarts.has(record)
  if (needsOwnRow) return false
  // A row lists only the sending of a message, but also stands for its arrival and for what the arrival causes. So we
  // go back from the record to the arrival that caused it, and from there to the sending.
  const arrival = rowEventOf(run, record, DEPTH.messages)
  return row.records.includes(run.sentRecordOf(arrival))
}

/** Builds the detailed diagram's row for a message, timer or restart, and moves it to the Overview's lanes. */
export function extraRow(context: OverviewDiagramContext, { dialect }: ViewOptions, record: number): DiagramRow {
  const { run } = context
  const row = standaloneRow({ ...context, dialect, followsOneInstance: false }, record)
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

/** Shows each state change on its first row only. A new offer is never marked, because it has a row of its own. */
function withUniqueMarks({ run }: OverviewDiagramContext, rows: readonly DiagramRow[]): readonly DiagramRow[] {
  const marked = new Set<number>()
  // 'outstanding' is the first state of an offer.
  const isNewOffer = (stateRecord: number): boolean => run.trace.newStateAt(stateRecord) === 'outstanding'
  const result: DiagramRow[] = []
  for (const row of rows) {
    const marks = (row.marks ?? []).filter(({ ordinal }) => !marked.has(ordinal) && !isNewOffer(ordinal))
    for (const { ordinal } of marks) marked.add(ordinal)
    result.push({ ...row, marks })
  }
  return result
}
