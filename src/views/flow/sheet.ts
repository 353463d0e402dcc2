/** The sheet of Flow: its rows, and where each moment of the run lies on it. It grows with the trace. */
import { partitionPoint } from '#base/search.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { historyOf } from '#facts/history/history.ts'
import { countStepsUntil } from '#facts/history/steps.ts'
import type { UserAction } from '#facts/history/types.ts'
import type { RowReference } from '../moment/selectedRow.ts'
import { type RunIndex, runIndex } from '#facts/records/runIndex.ts'
import { memoizePerTrace } from '#facts/trace/perTrace.ts'
import type { Cursor } from '#facts/settings/view.ts'
import { kindOfMessage, LATE_MS, partOfLoss, partsOfMessage } from './messages.ts'
import { notesFrom } from './notes.ts'
import { isUnneeded } from './repeats.ts'
import { addPart, SAME_ROUTINE_MS } from './rows.ts'
import type { FlowRow, RowPart } from './types.ts'
import { cardsByHost, causeOf } from './verdicts.ts'

/** `card`: for each further card on a host. `started`: for the tag of a task's start above a card. */
export const ROW_PX = { minor: 18, ping: 24, plain: 28, tags: 42, card: 46, started: 18, download: 54, crashLoop: 50 }
const QUIET_PX_PER_MS = 0.0005
/** Quiet time is drawn in proportion up to here, and then more and more compressed. */
export const PROPORTIONAL_MS = 60_000
/** In a long quiet time, reading can resume after every so many records. */
const RESUME_RECORDS = 1000

/** The height of the time since the last row. It does not depend on when the next row comes. */
function quietPx(ms: number): number {
  const compressedMs = ms > PROPORTIONAL_MS ? PROPORTIONAL_MS * (1 + Math.log(ms / PROPORTIONAL_MS)) : ms
  return Math.max(0, compressedMs) * QUIET_PX_PER_MS
}

export const isCheckRow = ({ kind }: FlowRow): boolean =>
  kind === 'checkFails' || kind === 'unhealthy' || kind === 'healthy' || kind === 'recovered'

/** Whether a row has a tag with a verdict, a download, a filter or the result of a check on each of its hosts. */
export function hasTags(row: FlowRow): boolean {
  if (row.kind === 'pull' || row.kind === 'fetch' || row.kind === 'filtered' || isCheckRow(row)) return true
  // A ✕ for a replaced version alone would look as if the update had failed, so the row's label gives that reason.
  return !row.isMinor && !isUnneeded(row) && row.verdicts.some((one) => one.reason && causeOf(one) !== 'oldVersion')
}

function heightOf(row: FlowRow): number {
  if (row.isMinor) return ROW_PX.minor
  if (row.kind === 'ping') return ROW_PX.ping
  if (row.kind === 'pull' || row.kind === 'fetch') return ROW_PX.download
  if (row.kind === 'crashLoop') return ROW_PX.crashLoop
  if (!hasTags(row) || row.kind === 'healthy') return ROW_PX.plain
  const cards = Math.max(1, ...cardsByHost(row).map(({ length }) => length))
  return ROW_PX.tags + (cards - 1) * ROW_PX.card + (row.started.length > 0 ? ROW_PX.started : 0)
}

export const firstRecordOf = ({ records }: FlowRow): number => records[0] as number
/** What selects a row. The offers of one message differ in their decision. */
export const referenceOf = (row: FlowRow): RowReference =>
  row.kind === 'offer' && row.turn
    ? { ordinal: firstRecordOf(row), rowId: `turn-${row.turn.position}` }
    : { ordinal: firstRecordOf(row) }
export const bottomOf = ({ top, height }: FlowRow): number => top + height

export class FlowSheet {
  readonly rows: FlowRow[] = []
  run!: RunIndex
  /** Rises whenever a row has changed. */
  revision = 0
  private recordsRead = 0
  private lastPartMs = -Infinity
  /** Records before which all rows are finished. */
  private readonly resumePoints = [{ ordinal: 0, rowCount: 0 }]
  /** The rows between the resume point and an edit. They are read again, but keep their objects and so their drawings. */
  private rowsToReuse: FlowRow[] = []

  resume(_trace: TraceStore, keptCount: number): boolean {
    const { resumePoints, rows } = this
    while (resumePoints.length > 1 && (resumePoints.at(-1)?.ordinal as number) >= keptCount) resumePoints.pop()
    const { ordinal = 0, rowCount = 0 } = resumePoints.at(-1) ?? {}
    this.rowsToReuse = [...rows.splice(rowCount), ...this.rowsToReuse].filter(({ stop }) => stop < keptCount)
    for (const { rounds } of rows) while ((rounds.at(-1) ?? -1) >= ordinal) rounds.pop()
    this.recordsRead = ordinal
    this.lastPartMs = -Infinity
    this.revision += 1
    return true
  }

  /** Reads the new records, up to the first message that is still under way. */
  read(trace: TraceStore, scenario: Scenario): void {
    const run = runIndex(trace, scenario)
    this.run = run
    if (this.recordsRead >= trace.count) return
    this.readRecords(run)
    this.reuseRows()
  }

  private reuseRows(): void {
    const { rows } = this
    for (const old of this.rowsToReuse) {
      const { ordinal, rowId } = referenceOf(old)
      const index = this.indexOfRecord(ordinal, rowId)
      const row = rows[index]
      if (row?.kind === old.kind && row.stop === old.stop) rows[index] = Object.assign(old, row)
    }
    this.rowsToReuse = this.rowsToReuse.filter(({ stop }) => stop >= this.recordsRead)
  }

  private readRecords(run: RunIndex): void {
    const { trace } = run
    const notes = notesFrom(run, this.recordsRead).reverse()
    for (; this.recordsRead < trace.count; this.recordsRead += 1) {
      const record = this.recordsRead
      const kind = trace.type[record] === RECORD.sent ? kindOfMessage(run, record) : null
      const isUnderWay = kind && run.arrivalOrLossOf(record) < 0
      if (isUnderWay && (trace.due[record] as number) - run.timeOf(record) <= LATE_MS) return
      const loss = trace.type[record] === RECORD.lost ? partOfLoss(run, record) : null
      const parts = loss ? [loss] : kind ? partsOfMessage(run, record, kind) : []
      if (parts.length > 0 || notes.at(-1)?.record === record || record % RESUME_RECORDS === 0)
        this.markResumePoint(record)
      for (const part of parts) this.add(part)
      while (notes.at(-1)?.record === record) this.add(notes.pop() as RowPart)
    }
  }

  private markResumePoint(ordinal: number): void {
    const isQuiet = this.run.timeOf(ordinal) - this.lastPartMs > SAME_ROUTINE_MS
    const isNew = ordinal > (this.resumePoints.at(-1)?.ordinal ?? 0)
    if (isQuiet && isNew) this.resumePoints.push({ ordinal, rowCount: this.rows.length })
  }

  private add(part: RowPart): void {
    const { run, rows } = this
    this.lastPartMs = Math.max(this.lastPartMs, run.timeOf(part.last))
    this.revision += 1
    for (let index = addPart(run, rows, part); index < rows.length; index += 1) {
      const row = rows[index] as FlowRow
      const above = rows[index - 1]
      row.stop = above ? Math.max(row.last, this.recordAfter(above.stop)) : row.last
      row.top = this.yBelow(above, row.fromMs)
      row.height = heightOf(row)
    }
  }

  /** Gives a row that overlaps the one above its own stop, if that takes no time. */
  private recordAfter(stop: number): number {
    const { at, count } = this.run.trace
    return stop + 1 < count && at[stop + 1] === at[stop] ? stop + 1 : stop
  }

  private yBelow(row: FlowRow | undefined, atMs: number): number {
    return row ? bottomOf(row) + quietPx(atMs - this.run.timeOf(row.stop)) : quietPx(atMs)
  }

  /** The index of the last row that meets a condition, which must hold for all rows above it too; or -1. */
  lastIndex(holds: (row: FlowRow) => boolean): number {
    return partitionPoint(0, this.rows.length, (index) => holds(this.rows[index] as FlowRow)) - 1
  }

  /** The index of the last row that is shown at a cursor. */
  indexAt(ordinal: number): number {
    return this.lastIndex(({ stop }) => stop <= ordinal)
  }

  /** The index of the first row that has a record, or of the one with the `rowId` of `referenceOf`; otherwise -1. */
  indexOfRecord(record: number, rowId?: string): number {
    const atMs = this.run.timeOf(record)
    let found = -1
    for (let index = this.lastIndex(({ fromMs }) => fromMs <= atMs); index >= 0; index -= 1) {
      const row = this.rows[index] as FlowRow
      if (row.stop < record) break
      if (!row.records.includes(record)) continue
      if (referenceOf(row).rowId === rowId) return index
      found = index
    }
    return found
  }

  /** The index of the crash loop's row that stands for a message, by the record of its arrival; otherwise -1. */
  indexOfLoop(arrival: number): number {
    return this.rows.findLastIndex(({ kind, rounds }) => kind === 'crashLoop' && rounds.includes(arrival))
  }

  /** The stop of the last row before the newest action; -1 if there is none. */
  stopBeforeLastAction(ordinal: number): number {
    const { actions } = historyOf(this.run)
    for (let index = countStepsUntil(actions, ordinal) - 1; index >= 0; index -= 1) {
      const { action, ordinal: record, atMs } = actions[index] as UserAction
      const previousMs = actions[index - 1]?.atMs ?? -Infinity
      // Actions in quick succession have one result.
      if (action.do !== 'call' && atMs - previousMs > SAME_ROUTINE_MS)
        return this.rows[this.lastIndex((row) => firstRecordOf(row) < record)]?.stop ?? -1
    }
    return -1
  }

  /** The lower end of the sheet at a cursor. */
  yAt({ ordinal, at }: Cursor, index = this.indexAt(ordinal)): number {
    return Math.min(this.yBelow(this.rows[index], at), this.rows[index + 1]?.top ?? Infinity)
  }

  /** Where something happens that has no row. During a row's messages, that is the lower end of the row. */
  yOfRecord(ordinal: number): number {
    const index = this.lastIndex((row) => firstRecordOf(row) <= ordinal)
    return this.yAt({ ordinal, at: this.run.timeOf(ordinal) }, index)
  }
}

const sheetOf = memoizePerTrace(() => new FlowSheet())

export function flowSheetOf({ trace, scenario }: Pick<RunIndex, 'trace' | 'scenario'>): FlowSheet {
  const sheet = sheetOf(trace)
  sheet.read(trace, scenario)
  return sheet
}
