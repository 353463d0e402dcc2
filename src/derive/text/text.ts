/** A trace as text with a line per record, for tests, golden files and the command line. */
import { getOrAdd } from '#base/collections.ts'
import { decodeText } from '#base/platform.ts'
import { type Role, roleOf } from '#model/roles.ts'
import type { TraceChunk } from '#model/trace/chunk.ts'
import { TracePiece } from '#model/trace/piece.ts'
import type { RecordColumns } from '#model/trace/readable.ts'
import { type Depth, RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { Components } from '../trace/components.ts'
import { type LineOptions, LineWriter } from './lineWriter.ts'
import { recordDepth } from './recordDepth.ts'
import type { Widths } from './recordText.ts'

export interface TextOptions extends LineOptions {
  /** The level of detail, from 1 to 3. The default, 3, prints every record. */
  readonly depth?: Depth
  /** Ids of agents; without them every unknown component counts as a scheduler. */
  readonly components?: Components
  /** Stops before the record with this ordinal (index in the whole trace). */
  readonly to?: number
}

/** Lines joined by line ends, without one at the end. */
export function traceText(trace: TraceStore, options: TextOptions = {}): string {
  const selection = new RecordSelection(options)
  const wholeTrace = { records: trace, firstOrdinal: 0, start: 0, end: trace.count }
  selection.measure(wholeTrace)
  const writer = selection.writer(trace.strings)
  selection.write(wholeTrace, writer)
  return decodeText(writer.out.bytes, 0, Math.max(0, writer.out.used - 1))
}

/** Number of records per block of lines. */
const BLOCK = 4096

/**
 * Number of records that determine the column widths of a run that is printed while it is computed. A shorter run is
 * printed at its end, like `traceText`.
 */
export const WIDTH_SAMPLE_RECORDS = 20_000
type NumberWidths = Pick<Widths, 'ordinal' | 'at'>
/** Minimum digits in a longer run: enough for any ordinal, and for times of up to 16 virtual minutes in ms. */
const LONG_RUN_WIDTHS: NumberWidths = { ordinal: 7, at: 6 }

/** Prints a run chunk by chunk while it is computed, so that a large one is never stored completely. */
export class TextLog {
  private readonly strings: string[] = []
  private readonly selection: RecordSelection
  /** Chunks that wait until the column widths are known. */
  private pending: TracePiece[] = []
  private count = 0
  private writer: LineWriter | null = null

  constructor(options: TextOptions = {}) {
    this.selection = new RecordSelection(options)
  }

  /**
   * Yields the printable lines as UTF-8 in large blocks, each line with its line end. A block is valid until the
   * next one is requested.
   */
  *add(chunk: TraceChunk): Generator<Uint8Array> {
    for (const text of chunk.strings) this.strings.push(text)
    const piece = new TracePiece(chunk, this.strings)
    const { writer } = this
    if (writer) return yield* this.lines(piece, writer)
    const end = Math.min(piece.count, WIDTH_SAMPLE_RECORDS - this.count)
    this.selection.measure({ records: piece, firstOrdinal: piece.first, start: 0, end })
    this.pending.push(piece)
    this.count += piece.count
    if (this.count > WIDTH_SAMPLE_RECORDS) yield* this.flushPending(LONG_RUN_WIDTHS)
  }

  /** Yields the remaining lines at the end of the run. */
  *end(): Generator<Uint8Array> {
    if (this.writer === null) yield* this.flushPending()
  }

  private *flushPending(minWidths?: NumberWidths): Generator<Uint8Array> {
    this.writer = this.selection.writer(this.strings, minWidths)
    const pieces = this.pending
    this.pending = []
    for (const piece of pieces) yield* this.lines(piece, this.writer)
  }

  private *lines(piece: TracePiece, writer: LineWriter): Generator<Uint8Array> {
    const { out } = writer
    for (let start = 0; start < piece.count; start += BLOCK) {
      const end = Math.min(piece.count, start + BLOCK)
      this.selection.write({ records: piece, firstOrdinal: piece.first, start, end }, writer)
      if (out.used > 0) yield out.bytes.subarray(0, out.used)
      out.used = 0
    }
  }
}

/** Maximum column width; longer names do not widen the column. */
const MAX_NAME_WIDTH = 28

/** The records from index `start` to before `end` in a piece of the trace. */
interface RecordRange {
  readonly records: RecordColumns
  /** The ordinal of the piece's record 0. */
  readonly firstOrdinal: number
  readonly start: number
  readonly end: number
}

/** Selected records, and their column widths. */
class RecordSelection {
  private readonly options: TextOptions
  private readonly roles: (component: string) => Role
  private senderWidth = 0
  private receiverWidth = 0
  private lastOrdinal = 0
  private lastMs = 0

  constructor(options: TextOptions) {
    this.options = options
    const agents = new Set(options.components?.agents)
    const known = new Map<string, Role>()
    this.roles = (component) => getOrAdd(known, component, () => roleOf(component, (id) => agents.has(id)))
  }

  private isSelected(trace: RecordColumns, i: number, ordinal: number): boolean {
    const { depth = 3, to = Infinity } = this.options
    return ordinal < to && (depth === 3 || recordDepth(trace, i, this.roles) <= depth)
  }

  /** Widens the columns to fit the selected records of a range. */
  measure({ records, firstOrdinal, start, end }: RecordRange): void {
    for (let i = start; i < end; i += 1) {
      if (!this.isSelected(records, i, firstOrdinal + i)) continue
      this.lastOrdinal = firstOrdinal + i
      this.lastMs = records.at[i] as number
      const type = records.type[i]
      const isMessage = type === RECORD.sent || type === RECORD.delivered || type === RECORD.lost
      if (!isMessage) continue
      this.senderWidth = Math.max(this.senderWidth, records.fromAt(i).length)
      this.receiverWidth = Math.max(this.receiverWidth, records.toAt(i).length)
    }
  }

  writer(strings: readonly string[], minWidths: NumberWidths = { ordinal: 0, at: 0 }): LineWriter {
    const widths: Widths = {
      ordinal: Math.max(minWidths.ordinal, String(this.lastOrdinal).length),
      at: Math.max(minWidths.at, String(this.lastMs).length),
      from: Math.min(MAX_NAME_WIDTH, this.senderWidth),
      to: Math.min(MAX_NAME_WIDTH, this.receiverWidth),
    }
    return new LineWriter(strings, widths, this.options)
  }

  write({ records, firstOrdinal, start, end }: RecordRange, writer: LineWriter): void {
    for (let i = start; i < end; i += 1)
      if (this.isSelected(records, i, firstOrdinal + i)) writer.line(records, i, firstOrdinal + i)
  }
}
