/**
 * Stores a trace, the log of a simulated run, which arrives from the simulator in batches (chunks). A trace has:
 * - Records, such as "message sent". A record's index is its ordinal (`i`). Each field is a typed array, a column, so
 *   record `i` is `at[i]`, `type[i]` and so on. `chunk.ts` has a table of what the columns mean for each type.
 * - Strings. The columns hold texts as indexes into `strings`.
 * - Series, which are named values that change over time. Each change is a point.
 * - Bodies, the JSON payloads of records and points, which are decoded only when they are read.
 */
import { assert } from '#base/assert.ts'
import { growColumns } from '#base/collections.ts'
import { lastAtMost } from '#base/search.ts'
import { BodyStore } from './bodyStore.ts'
import { RECORD, type SeenBy, TASK_OBSERVERS } from './records.ts'
import { RECORD_COLUMNS, type TraceChunk } from './chunk.ts'
import { type FlagKey, memberAmong, memberFlag, memberText, type TextKey } from './memberText.ts'
import { RecordColumns } from './readable.ts'

/** Points of one series, ascending by ordinal, as parallel arrays: each point's record, virtual time and value. */
export interface Series {
  readonly name: string
  readonly ordinals: number[]
  readonly timesMs: number[]
  readonly values: number[]
  /** Each point's index among the points of all series, under which its body is stored. */
  readonly points: number[]
}

export const NO_STRING = -1

/** Large, because unused capacity costs no memory until it is written, but copying does. */
const GROWTH_FACTOR = 4
const INITIAL_CAPACITY = 1024
const COLUMNS = [...RECORD_COLUMNS, 'outcomeOrdinal'] as const
const IN_FLIGHT = -1

/** Growing columns, append-only except for `truncate`. Readers must not write to the columns. */
export class TraceStore extends RecordColumns {
  override count = 0
  /** For each truncation, the number of records that it has kept. */
  readonly keptCounts: number[] = []
  /** Whether a user may edit the run. Only then do the readers of the trace take checkpoints. */
  readonly isEditable: boolean
  override at = new Float64Array(INITIAL_CAPACITY)
  override type = new Uint8Array(INITIAL_CAPACITY)
  override from = new Int32Array(INITIAL_CAPACITY)
  override to = new Int32Array(INITIAL_CAPACITY)
  override name = new Int32Array(INITIAL_CAPACITY)
  override cause = new Int32Array(INITIAL_CAPACITY)
  override link = new Int32Array(INITIAL_CAPACITY)
  override due = new Float64Array(INITIAL_CAPACITY)
  override flags = new Uint16Array(INITIAL_CAPACITY)
  /** For a `sent` record, the ordinal of its last `delivered` or `lost` record; -1 while it is in flight. */
  outcomeOrdinal = new Int32Array(INITIAL_CAPACITY)
  override readonly strings: string[] = []
  /** Series by name, in order of first appearance. */
  readonly series = new Map<string, Series>()
  /** Index of the first `indexedStringCount` strings, extended on demand: most readers never look a string up. */
  private readonly stringIndexes = new Map<string, number>()
  private indexedStringCount = 0
  private recordBodies = new BodyStore()
  private pointBodies = new BodyStore()
  /** Number of points ever appended. `truncate` leaves it and `pointBodies` alone: no point's index is reused. */
  pointCount = 0

  constructor({ isEditable = false } = {}) {
    super()
    this.isEditable = isEditable
  }

  /** Memoized derivations are invalid when this changes. */
  get truncationCount(): number {
    return this.keptCounts.length
  }

  /** Counts as a truncation that keeps every record. */
  invalidateDerived(): void {
    this.keptCounts.push(this.count)
  }

  append(chunk: TraceChunk): void {
    assert(chunk.first === this.count, `chunk starts at ${chunk.first}, the trace ends at ${this.count}`)
    assert(chunk.stringsFirst === this.strings.length, 'strings of a chunk follow those before it')
    for (const text of chunk.strings) this.strings.push(text)
    this.ensureCapacity(this.count + chunk.count)
    const first = this.count
    for (const key of RECORD_COLUMNS) this[key].set(chunk[key], first)
    this.outcomeOrdinal.fill(IN_FLIGHT, first, first + chunk.count)
    this.recordBodies.append(first, chunk)
    this.count += chunk.count
    this.indexOutcomesFrom(first)
    this.appendPoints(chunk)
  }

  private indexOutcomesFrom(first: number): void {
    for (let i = first; i < this.count; i += 1) if (this.isOutcome(i)) this.outcomeOrdinal[this.link[i] as number] = i
  }

  /** Whether a record is the delivery or loss of a message. Its `link` is then the ordinal of the `sent` record. */
  private isOutcome(i: number): boolean {
    return this.type[i] === RECORD.delivered || this.type[i] === RECORD.lost
  }

  private appendPoints({ points }: TraceChunk): void {
    for (let k = 0; k < points.count; k += 1) {
      const name = this.strings[points.series[k] as number] as string
      const [ordinal, at, value] = [points.ordinal[k] as number, points.at[k] as number, points.value[k] as number]
      const point = this.pointCount + k
      const series: MutableSeries | undefined = this.series.get(name)
      if (!series) {
        this.series.set(name, { name, ordinals: [ordinal], timesMs: [at], values: [value], points: [point] })
        continue
      }
      series.ordinals = appendCompact(series.ordinals, ordinal)
      series.timesMs = appendCompact(series.timesMs, at)
      series.values = appendCompact(series.values, value)
      series.points = appendCompact(series.points, point)
    }
    this.pointBodies.append(this.pointCount, points)
    this.pointCount += points.count
  }

  private ensureCapacity(size: number): void {
    if (size > this.at.length) growColumns(this, COLUMNS, Math.max(size, this.at.length * GROWTH_FACTOR))
  }

  /** Keeps the first `count` records and the first `stringCount` interned strings, to simulate the rest anew. */
  truncate(count: number, stringCount = this.strings.length): void {
    const removedStrings = this.strings.splice(stringCount)
    if (this.indexedStringCount > stringCount) {
      for (const text of removedStrings) this.stringIndexes.delete(text)
      this.indexedStringCount = stringCount
    }
    if (count >= this.count) return
    this.keptCounts.push(count)
    // A message whose delivery or loss is removed is in flight again.
    let earliestSent = count
    for (let i = count; i < this.count; i += 1) {
      const sent = this.sentRecordOf(i)
      this.outcomeOrdinal[sent] = IN_FLIGHT
      earliestSent = Math.min(earliestSent, sent)
    }
    this.count = count
    this.indexOutcomesFrom(earliestSent) // A duplicated message may still have its first delivery.
    this.recordBodies.truncate(count)
    for (const series of this.series.values()) {
      const kept = this.pointIndexAt(series, count - 1) + 1
      for (const column of [series.ordinals, series.timesMs, series.values, series.points]) column.length = kept
      if (kept === 0) this.series.delete(series.name)
    }
  }

  /** Copies the first `count` records into a new trace that can continue differently. The bodies are shared. */
  fork(count: number, stringCount = this.strings.length): TraceStore {
    const copy = new TraceStore({ isEditable: this.isEditable })
    for (const text of this.strings) copy.strings.push(text)
    copy.ensureCapacity(this.count)
    for (const key of COLUMNS) copy[key].set(this[key].subarray(0, this.count))
    copy.count = this.count
    copy.recordBodies = this.recordBodies.copy()
    copy.pointBodies = this.pointBodies.copy()
    copy.pointCount = this.pointCount
    for (const { name, ordinals, timesMs, values, points } of this.series.values())
      copy.series.set(name, {
        name,
        ordinals: [...ordinals],
        timesMs: [...timesMs],
        values: [...values],
        points: [...points],
      })
    copy.truncate(count, stringCount)
    return copy
  }

  /** Index of a string in the table of interned strings, or -1. */
  stringIndexOf(text: string): number {
    for (; this.indexedStringCount < this.strings.length; this.indexedStringCount += 1)
      this.stringIndexes.set(this.strings[this.indexedStringCount] as string, this.indexedStringCount)
    return this.stringIndexes.get(text) ?? NO_STRING
  }

  /** For a `delivered` or `lost` record, the `sent` record of its message. Any other record is returned itself. */
  sentRecordOf(i: number): number {
    return this.isOutcome(i) ? (this.link[i] as number) : i
  }

  /** For example `master#7` for the master's message number 7. A `sent` record has this number in `link`. */
  messageId(i: number): string {
    const sent = this.sentRecordOf(i)
    return `${this.fromAt(sent)}#${this.link[sent] as number}`
  }

  /** JSON text of the body; empty if the record has none. */
  bodyText(i: number): string {
    return this.recordBodies.textAt(i)
  }

  body(i: number): unknown {
    const text = this.bodyText(i)
    return text === '' ? null : JSON.parse(text)
  }

  /** The first string value under `key` in a record's body, read without decoding the rest of the body. */
  bodyString(i: number, key: TextKey): string | undefined {
    return memberText(this.recordBodies.bytesAt(i), key)
  }

  /** As `bodyString`, for a boolean. */
  bodyBoolean(i: number, key: FlagKey): boolean | undefined {
    return memberFlag(this.recordBodies.bytesAt(i), key)
  }

  /** Which component, such as the master or the scheduler, saw the task state in a `task` record. */
  seenBy(i: number): SeenBy | undefined {
    return memberAmong(this.recordBodies.bytesAt(i), 'seenBy', TASK_OBSERVERS)
  }

  /** Frees the bodies of all records so far; they read as null from now on. Saves memory after printing them. */
  forgetBodies(): void {
    this.recordBodies.forget()
  }

  /** JSON text of the body of the k-th point of a series; empty if the point has none. */
  pointText(series: Series, k: number, maxBytes = Infinity): string {
    return this.pointBodies.textAt(series.points[k] as number, maxBytes)
  }

  /** Body of the k-th point of a series. */
  pointBody(series: Series, k: number): unknown {
    const text = this.pointText(series, k)
    return text === '' ? null : JSON.parse(text)
  }

  /** The first string value under `key` in a point's body, read without decoding the rest of the body. */
  pointMember(series: Series, k: number, key: TextKey): string | undefined {
    return memberText(this.pointBodies.bytesAt(series.points[k] as number), key)
  }

  /** Index of the point whose value is valid at the record `ordinal`, or -1. Binary search. */
  pointIndexAt(series: Series, ordinal: number): number {
    return lastAtMost(series.ordinals, ordinal)
  }

  /** Ordinal of the last record at or before the virtual time, or -1. */
  ordinalAt(at: number): number {
    return lastAtMost(this.at, at, this.count)
  }
}

type MutableSeries = { -readonly [K in keyof Series]: Series[K] }

/** Avoids `push` for the second value: it reserves 17 more slots, and very many series have only two points. */
function appendCompact(list: number[], value: number): number[] {
  if (list.length === 1) return [list[0] as number, value]
  list.push(value)
  return list
}
