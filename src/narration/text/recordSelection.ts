/**
 * Selects the records of a trace (the simulator's log) to print as aligned lines. That takes two passes over the trace,
 * which may come in pieces: call `measureWidths` for each range of records, get a `writer`, then `write` each range.
 */
import { getOrAdd } from '#base/collections.ts'
import { type Role, roleOf } from '#model/roles.ts'
import type { RecordColumns } from '#model/trace/readable.ts'
import { type Depth, RECORD } from '#model/trace/records.ts'
import type { Components } from '#facts/trace/components.ts'
import { type LineOptions, LineWriter } from './lineWriter.ts'
import { recordDepth } from './recordDepth.ts'
import type { Widths } from './recordText.ts'

export interface TextOptions extends LineOptions {
  /** The level of detail, from 1 to 3. The default, 3, prints every record. */
  readonly depth?: Depth
  /** Lists the agents, which would otherwise be taken for schedulers. A record's depth depends on who takes part. */
  readonly components?: Components
  /** Stops before the record with this ordinal (index in the whole trace). */
  readonly to?: number
}

/** The widths of the columns for a record's ordinal and its time (`at`). */
export type NumberWidths = Pick<Widths, 'ordinal' | 'at'>
/** Maximum column width; longer names do not widen the column. */
const MAX_NAME_WIDTH = 28
const FULL_DEPTH = 3

/** The records from index `start` to before `end` in a piece of the trace. */
interface RecordRange {
  readonly records: RecordColumns
  /** The ordinal of the piece's record 0. */
  readonly firstOrdinal: number
  readonly start: number
  readonly end: number
}

export class RecordSelection {
  private readonly options: TextOptions
  /** The kind of a component, such as master or agent. It is not a Mesos role. */
  private readonly cachedRoleOf: (component: string) => Role
  private senderWidth = 0
  private receiverWidth = 0
  private lastOrdinal = 0
  private lastMs = 0

  constructor(options: TextOptions) {
    this.options = options
    const agents = new Set(options.components?.agents)
    const roleById = new Map<string, Role>()
    this.cachedRoleOf = (component) => getOrAdd(roleById, component, () => roleOf(component, (id) => agents.has(id)))
  }

  private isSelected(records: RecordColumns, i: number, ordinal: number): boolean {
    const { depth = FULL_DEPTH, to: endOrdinal = Infinity } = this.options
    return ordinal < endOrdinal && (depth === FULL_DEPTH || recordDepth(records, i, this.cachedRoleOf) <= depth)
  }

  /** Widens the columns to fit the selected records of a range. */
  measureWidths({ records, firstOrdinal, start, end }: RecordRange): void {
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

  /** Creates a writer with the measured widths. Records store their names as indexes into `stringTable`. */
  writer(stringTable: readonly string[], minWidths: NumberWidths = { ordinal: 0, at: 0 }): LineWriter {
    const widths: Widths = {
      ordinal: Math.max(minWidths.ordinal, String(this.lastOrdinal).length),
      at: Math.max(minWidths.at, String(this.lastMs).length),
      from: Math.min(MAX_NAME_WIDTH, this.senderWidth),
      to: Math.min(MAX_NAME_WIDTH, this.receiverWidth),
    }
    return new LineWriter(stringTable, widths, this.options)
  }

  write({ records, firstOrdinal, start, end }: RecordRange, writer: LineWriter): void {
    for (let i = start; i < end; i += 1)
      if (this.isSelected(records, i, firstOrdinal + i)) writer.line(records, i, firstOrdinal + i)
  }
}
