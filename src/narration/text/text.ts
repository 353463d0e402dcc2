/** A trace as text with a line per record, for tests, golden files and the command line. */
import { decodeText } from '#base/platform.ts'
import type { TraceChunk } from '#model/trace/chunk.ts'
import { TracePiece } from '#model/trace/piece.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { LineWriter } from './lineWriter.ts'
import { type TextOptions, type NumberWidths, RecordSelection } from './recordSelection.ts'

/** Prints a complete trace, without a final newline. */
export function traceText(trace: TraceStore, options: TextOptions = {}): string {
  const selection = new RecordSelection(options)
  const wholeTrace = { records: trace, firstOrdinal: 0, start: 0, end: trace.count }
  selection.measureWidths(wholeTrace)
  const writer = selection.writer(trace.strings)
  selection.write(wholeTrace, writer)
  const lengthWithoutLastNewline = Math.max(0, writer.out.used - 1)
  return decodeText(writer.out.bytes, 0, lengthWithoutLastNewline)
}

const RECORDS_PER_BLOCK = 4096

/**
 * Number of records that determine the column widths of a run that is printed while it is computed. A shorter run is
 * printed at its end, like `traceText`.
 */
export const WIDTH_SAMPLE_RECORDS = 20_000
/** Minimum digits in a longer run: enough for any record's index, and for times (`at`) up to 16 minutes in ms. */
const LONG_RUN_WIDTHS: NumberWidths = { ordinal: 7, at: 6 }

/** Prints a run chunk by chunk while it is computed, so that a large one is never stored completely. */
export class TextLog {
  /** Records refer to strings by their index in this table. Each chunk brings the strings that are new. */
  private readonly strings: string[] = []
  private readonly selection: RecordSelection
  /** The chunks that wait until the column widths are known. A piece is a chunk with the strings that it refers to. */
  private readonly pending: TracePiece[] = []
  private pendingRecordCount = 0
  /** Null until the column widths are known. */
  private writer: LineWriter | null = null

  constructor(options: TextOptions = {}) {
    this.selection = new RecordSelection(options)
  }

  /** Yields the lines as UTF-8 in large blocks. A block is valid only until the next one, which reuses its buffer. */
  *add(chunk: TraceChunk): Generator<Uint8Array> {
    for (const text of chunk.strings) this.strings.push(text)
    const piece = new TracePiece(chunk, this.strings)
    const { writer } = this
    if (writer) return yield* this.printBlocks(piece, writer)
    const end = Math.min(piece.count, WIDTH_SAMPLE_RECORDS - this.pendingRecordCount)
    this.selection.measureWidths({ records: piece, firstOrdinal: piece.first, start: 0, end })
    this.pending.push(piece)
    this.pendingRecordCount += piece.count
    if (this.pendingRecordCount > WIDTH_SAMPLE_RECORDS) yield* this.flushPending(LONG_RUN_WIDTHS)
  }

  /** Yields the remaining lines at the end of the run. */
  *end(): Generator<Uint8Array> {
    if (this.writer === null) yield* this.flushPending()
  }

  private *flushPending(minWidths?: NumberWidths): Generator<Uint8Array> {
    this.writer = this.selection.writer(this.strings, minWidths)
    for (const piece of this.pending.splice(0)) yield* this.printBlocks(piece, this.writer)
  }

  private *printBlocks(piece: TracePiece, writer: LineWriter): Generator<Uint8Array> {
    const { out } = writer
    for (let start = 0; start < piece.count; start += RECORDS_PER_BLOCK) {
      const end = Math.min(piece.count, start + RECORDS_PER_BLOCK)
      this.selection.write({ records: piece, firstOrdinal: piece.first, start, end }, writer)
      if (out.used > 0) yield out.bytes.subarray(0, out.used)
      out.used = 0
    }
  }
}
