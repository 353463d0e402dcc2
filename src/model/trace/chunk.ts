/**
 * A trace is the log of a simulated run: a list of records (`records.ts`), whose indexes are called ordinals. The
 * simulator's worker sends it to the page in chunks. A chunk stores its records in columns: record `k` consists of
 * `at[k]`, `type[k]`, `from[k]` and so on. Texts are stored as indexes into one table of strings for the whole trace.
 *
 * Four columns mean something different for each type of record. An empty cell is stored as -1.
 *
 * | type            | from      | to        | name              | link                                             |
 * |-----------------|-----------|-----------|-------------------|--------------------------------------------------|
 * | sent            | sender    | receiver  | message           | serial number among the sender's messages        |
 * | delivered, lost | sender    | receiver  | message           | ordinal of the `sent` record                     |
 * | state           | component | new state | event             | old state                                        |
 * | allocation      |           |           | what triggered it | number of the allocation run                     |
 * | exited          | component | lost peer |                   |                                                  |
 * | timer           | component |           | timer             |                                                  |
 * | task            | framework | task      | task state        | agent                                            |
 * | action          |           |           | action            | if it was refused, the `ActionRefusal` as JSON   |
 * | broken          |           |           | invariant         |                                                  |
 * | halted          |           |           | reason            |                                                  |
 *
 * Whatever has no column, such as a message's payload, is in the record's body: JSON in UTF-8, which may be empty.
 */
export interface TraceChunk {
  /** Ordinal of the chunk's first record. */
  readonly first: number
  readonly count: number
  /** Virtual time in ms. */
  readonly at: Float64Array
  readonly type: Uint8Array
  readonly from: Int32Array
  readonly to: Int32Array
  readonly name: Int32Array
  /** Ordinal of the record that caused this one, or -1. */
  readonly cause: Int32Array
  readonly link: Int32Array
  /** When a sent message will arrive or a timer will fire; otherwise NaN. */
  readonly due: Float64Array
  readonly flags: Uint16Array
  /** The body of record `k` is the bytes of `arena` from `bodyStart[k]` up to `bodyStart[k + 1]`. */
  readonly bodyStart: Uint32Array
  readonly arena: Uint8Array
  /** `strings` are the texts that this chunk appends to the table, and `stringsFirst` is the index of the first. */
  readonly stringsFirst: number
  readonly strings: readonly string[]
  readonly points: PointChunk
}

/** Points of the time series in `series.ts`, also in columns. A value holds until the next point of its series. */
export interface PointChunk {
  readonly count: number
  /** String index of the series' name. */
  readonly series: Int32Array
  /** Ordinal of the first record at which the value is valid. */
  readonly ordinal: Int32Array
  readonly at: Float64Array
  readonly value: Float64Array
  /** `count + 1` offsets into `arena`; an empty range for points without a body. */
  readonly bodyStart: Uint32Array
  readonly arena: Uint8Array
}

/** Keys of the columns with one entry per record, and per point. */
export const RECORD_COLUMNS = ['at', 'type', 'from', 'to', 'name', 'cause', 'link', 'due', 'flags'] as const
export const POINT_COLUMNS = ['series', 'ordinal', 'at', 'value'] as const

/**
 * Masks and shifts for the `flags` column:
 * - Bits 0-1: a message's depth, the lowest level of detail at which the diagram shows it.
 * - Bits 2-5: a message's step in the task launch figure of the DC/OS documentation.
 * - Bits 6-7: whether a timer was armed, fired or cancelled.
 */
export const FLAG_DEPTH_MASK = 0b11
export const FLAG_STEP_SHIFT = 2
export const FLAG_STEP_MASK = 0b1111
export const FLAG_TIMER_EVENT_SHIFT = 6
export const FLAG_TIMER_EVENT_MASK = 0b11

/** Buffers of a chunk, for transfer instead of copying. */
export function transferables(chunk: TraceChunk): ArrayBuffer[] {
  const { points } = chunk
  const bodies = [chunk.bodyStart, chunk.arena, points.bodyStart, points.arena]
  const columns = [...RECORD_COLUMNS.map((key) => chunk[key]), ...POINT_COLUMNS.map((key) => points[key]), ...bodies]
  return columns.map((column) => column.buffer as ArrayBuffer)
}
