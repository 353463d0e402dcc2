/** A trace as text with a line per record, for tests, golden files and the command line. */
import { getOrAdd } from '#base/collections.ts'
import { decodeText } from '#base/platform.ts'
import { roleOf, type Role } from '#model/roles.ts'
import { TracePiece } from '#model/trace/piece.ts'
import type { RecordColumns } from '#model/trace/readable.ts'
import type { TraceChunk } from '#model/trace/chunk.ts'
import { type Depth, RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { Components } from '../trace/components.ts'
import { LineWriter, type LineOptions } from './lineWriter.ts'
import { recordDepth } from './recordDepth.ts'
import type { Widths } from './recordText.ts'

export interface TextOptions extends LineOptions {
  /** Omits records of greater depth; default 3: everything. */
  readonly depth?: Depth
  /** Ids of agents; without them every unknown component counts as a scheduler. */
  readonly components?: Components
  /** Ordinal after the last record. */
  readonly to?: number
}

/** Lines joined by line ends, without one at the end.  */
export function traceText(trace: TraceStore, options: TextOptions = {}): string {
  const selection = new RecordSelection(options)
  selection.measure(trace, 0, trace.count)
  const writer = selection.writer(trace.strings)
  selection.write(trace, 0, 0, trace.count, writer)
  return decodeText(writer.out.bytes, 0, Math.max(0, writer.out.used - 1))
}

/** Number of records per block of lines. */
const BLOCK = 4096

/**
 * Number of records that determine the column widths of a run that is printed while it is computed. A shorter run is
 * printed at its end, like `traceText`.
 */
export const WIDTH_SAMPLE_RECORDS = 20_000
/** Minimum widths of numbers for a longer run: for the longest possible run, and for 16 virtual minutes. */
const LONG_RUN_WIDTHS = { ordinal: 7, at: 6 } as const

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
    this.selection.measure(piece, piece.first, Math.min(piece.count, WIDTH_SAMPLE_RECORDS - this.count))
    this.pending.push(piece)
    this.count += piece.count
    if (this.count > WIDTH_SAMPLE_RECORDS) yield* this.flushPending(LONG_RUN_WIDTHS)
  }

  /** Yields the remaining lines at the end of the run. */
  *end(): Generator<Uint8Array> {
    if (this.writer === null) yield* this.flushPending({})
  }

  private *flushPending(widths: Partial<Widths>): Generator<Uint8Array> {
    this.writer = this.selection.writer(this.strings, widths)
    const pieces = this.pending
    this.pending = []
    for (const piece of pieces) yield* this.lines(piece, this.writer)
  }

  private *lines(piece: TracePiece, writer: LineWriter): Generator<Uint8Array> {
    const { out } = writer
    for (let from = 0; from < piece.count; from += BLOCK) {
      this.selection.write(piece, piece.first, from, Math.min(piece.count, from + BLOCK), writer)
      if (out.used > 0) yield out.bytes.subarray(0, out.used)
      out.used = 0
    }
  }
}

/** Maximum column width; longer names do not widen the column. */
const MAX_NAME_WIDTH = 28

/** Selected records, and their column widths. */
class RecordSelection {
  private readonly options: TextOptions
  private readonly roles: (component: string) => Role
  /** The longest sender and receiver names so far, and the ordinal and time of the last selected record. */
  private from = 0
  private to = 0
  private last = 0
  private at = 0

  constructor(options: TextOptions) {
    this.options = options
    this.roles = rolesOf(options.components)
  }

  private has(trace: RecordColumns, i: number, ordinal: number): boolean {
    const { depth = 3, to = Infinity } = this.options
    return ordinal < to && (depth === 3 || recordDepth(trace, i, this.roles) <= depth)
  }

  /** Updates the widths for the first `count` records. `first`: ordinal of the first one. */
  measure(trace: RecordColumns, first: number, count: number): void {
    let { from, to, last } = this
    for (let i = 0; i < count; i += 1) {
      if (!this.has(trace, i, first + i)) continue
      last = first + i
      if ((trace.type[i] as number) > RECORD.lost) continue // Only messages have a sender and a receiver.
      from = Math.max(from, trace.fromAt(i).length)
      to = Math.max(to, trace.toAt(i).length)
    }
    if (last >= first && count > 0) this.at = trace.at[last - first] as number
    this.from = from
    this.to = to
    this.last = last
  }

  writer(strings: readonly string[], wider: Partial<Widths> = {}): LineWriter {
    const widths: Widths = {
      ordinal: String(this.last).length,
      at: Math.max(1, String(this.at).length),
      from: Math.min(MAX_NAME_WIDTH, this.from),
      to: Math.min(MAX_NAME_WIDTH, this.to),
      ...wider,
    }
    return new LineWriter(strings, widths, this.options)
  }

  write(trace: RecordColumns, first: number, from: number, to: number, writer: LineWriter): void {
    for (let i = from; i < to; i += 1) if (this.has(trace, i, first + i)) writer.line(trace, i, first + i)
  }
}

function rolesOf(components: Components | undefined): (component: string) => Role {
  const agents = new Set(components?.agents ?? [])
  const known = new Map<string, Role>()
  return (component) => getOrAdd(known, component, () => roleOf(component, (id) => agents.has(id)))
}
