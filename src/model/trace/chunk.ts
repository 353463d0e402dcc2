/**
 * A chunk of a trace (the log of a simulated run) in columns, as the simulator's worker sends it to the page.
 * Every column has `count` entries. Strings are interned: columns hold indexes into one table of
 * strings, and each chunk carries the strings that were added since the chunk before it.
 *
 * Meaning of the columns by type of record; the cells name the fields of the records in `records.ts`:
 *
 * | type | from | to | name | link | due | flags |
 * |---|---|---|---|---|---|---|
 * | sent | sender | receiver | message | n of `SENDER#n` | arrivesAt or NaN | depth, step |
 * | delivered, lost | sender | receiver | message | ordinal of its `sent` | NaN | depth, step |
 * | state | of | new state | event | old state (string) | NaN | |
 * | allocation | -1 | -1 | trigger | run | NaN | |
 * | exited | of | peer | -1 | -1 | NaN | |
 * | timer | of | -1 | timer's name | -1 | dueAt or NaN | what |
 * | task | framework | task | state | agent (string) | NaN | |
 * | action | -1 | -1 | do | `ActionRefusal` as JSON (string), or -1 | NaN | |
 * | broken, halted | -1 | -1 | invariant, why | -1 | NaN | |
 *
 * A body is JSON in UTF-8: the message's body, or the keys that have no column (task: seenBy, reason;
 * lost: why; allocation; action; broken). A record without a body has an empty range.
 */
export interface TraceChunk {
  /** Ordinal of the chunk's first record. */
  readonly first: number
  readonly count: number
  readonly at: Float64Array
  readonly type: Uint8Array
  readonly from: Int32Array
  readonly to: Int32Array
  readonly name: Int32Array
  readonly cause: Int32Array
  readonly link: Int32Array
  readonly due: Float64Array
  readonly flags: Uint16Array
  /** `count + 1` offsets into `arena`, which holds the bytes of all bodies. */
  readonly bodyStart: Uint32Array
  readonly arena: Uint8Array
  readonly stringsFirst: number
  readonly strings: readonly string[]
  readonly points: PointChunk
}

/**
 * Points of named series. A value is valid from the point's record until the next point of
 * the series. `series.ts` lists the names of the series.
 */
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

/** Masks and shifts of `flags`: bits 0-1 are a message's `depth`, 2-5 its `step`, 6-7 a timer's `what`. */
export const FLAG_DEPTH = 0b11
export const FLAG_STEP_SHIFT = 2
export const FLAG_STEP = 0b1111
export const FLAG_TIMER_EVENT_SHIFT = 6
export const FLAG_TIMER_EVENT = 0b11

/** Buffers of a chunk, for transfer instead of copying. */
export function transferables(chunk: TraceChunk): ArrayBuffer[] {
  const { points } = chunk
  const bodies = [chunk.bodyStart, chunk.arena, points.bodyStart, points.arena]
  const columns = [...RECORD_COLUMNS.map((key) => chunk[key]), ...POINT_COLUMNS.map((key) => points[key]), ...bodies]
  return columns.map((column) => column.buffer as ArrayBuffer)
}
