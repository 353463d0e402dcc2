/**
 * Writes the simulation's trace as typed-array columns, which `take` hands out in chunks. A record is one event; its
 * ordinal is its index in the run. A point is one sample of a time series. Strings are stored as ids in a
 * `StringTable`. All types of record share the same columns; the most frequent use them as follows:
 *
 *     type       from     to         name     link                       due
 *     sent       sender   receiver   message  sender's message counter   arrival time
 *     delivered  sender   receiver   message  ordinal of `sent`
 *     state      machine  new state  event    previous state
 *     timer      machine             timer                               firing time
 *
 * Bodies are JSON in one buffer, the `arena`. A row's body is whatever was appended there since the previous row.
 */
import {
  FLAG_STEP_SHIFT,
  FLAG_TIMER_EVENT_SHIFT,
  POINT_COLUMNS,
  RECORD_COLUMNS,
  type TraceChunk,
} from '#model/trace/chunk.ts'
import { RECORD, TIMER_WHATS, type Depth, type RecordType, type TimerWhat } from '#model/trace/records.ts'
import { StringTable } from './stringTable.ts'
import { bodyText, drainColumns, PointColumns, RecordColumns } from './traceColumns.ts'

const timerFlags = (what: TimerWhat): number => TIMER_WHATS.indexOf(what) << FLAG_TIMER_EVENT_SHIFT

export interface RecordFields {
  readonly at: number
  readonly type: RecordType
  readonly from?: string
  readonly to?: string
  readonly name?: string
  /** Ordinal of the causing record, or -1. */
  readonly cause: number
  /** Depends on `type`: for example, the ordinal of a lost message's `sent` record. */
  readonly link?: number
  readonly due?: number | null
  /** Packed into `flags`: a message's level of detail, its number in the launch diagram, and a timer's event. */
  readonly depth?: Depth
  readonly step?: number
  readonly what?: TimerWhat
  readonly body?: unknown
  /** The body as JSON text, in pieces; replaces `body`. */
  readonly json?: readonly string[]
}

/** Columns common to the `sent`, `delivered` and `lost` records of one message. */
interface RouteIds {
  readonly fromId: number
  readonly toId: number
  readonly nameId: number
  readonly depth: Depth
}

export class Recorder {
  /** Ordinal of the next record. */
  next: number
  readonly strings: StringTable
  private records = new RecordColumns()
  private points = new PointColumns()
  /** Cache of the last change of state: consecutive changes are mostly equal. */
  private readonly lastChange = { before: '', after: '', event: '', beforeId: -1, afterId: -1, eventId: -1 }

  /** A resumed run continues after `next` records, with the earlier run's strings. */
  constructor(strings = new StringTable(), next = 0) {
    this.strings = strings
    this.next = next
  }

  /** Creates the recorder of a copy of the run. This recorder must not write while the fork is in use. */
  fork(): Recorder {
    return new Recorder(this.strings.fork(), this.next)
  }

  /** Frees all buffers once nothing is recorded any more. Only `strings` remains readable. */
  close(): void {
    this.strings.close()
    this.records = new RecordColumns()
    this.points = new PointColumns()
  }

  /** Returns the id of a string. */
  intern(text: string): number {
    return this.strings.intern(text)
  }

  /** Appends a record and returns its ordinal. */
  add(fields: RecordFields): number {
    const { at, type, cause, link = -1, due, depth = 0, step = 0, what, body, json = [] } = fields
    const idOf = (text?: string): number => (text === undefined ? -1 : this.intern(text))
    const [from, to, name] = [idOf(fields.from), idOf(fields.to), idOf(fields.name)]
    const flags = depth | (step << FLAG_STEP_SHIFT) | (what ? timerFlags(what) : 0)
    for (const piece of json) this.records.arena.text(piece)
    return this.write(at, RECORD[type], from, to, name, cause, link, due ?? Number.NaN, flags, body)
  }

  /**
   * Appends a `sent` record. Half of all records are written here and in `delivered`, so both take string ids that
   * are known already and allocate no object. `counter` numbers the sender's messages; `due` is the arrival time.
   */
  sent(at: number, route: RouteIds, cause: number, counter: number, due: number, step: number, body: unknown): number {
    const flags = route.depth | (step << FLAG_STEP_SHIFT)
    return this.write(at, RECORD.sent, route.fromId, route.toId, route.nameId, cause, counter, due, flags, body)
  }

  /** Appends a `delivered` record. `to`: the component that has the receiver's id when the message arrives. */
  delivered(at: number, { fromId, nameId, depth }: RouteIds, to: number, sent: number, step: number): number {
    const flags = depth | (step << FLAG_STEP_SHIFT)
    return this.write(at, RECORD.delivered, fromId, to, nameId, /* cause */ sent, /* link */ sent, Number.NaN, flags)
  }

  state(at: number, machineId: number, before: string, after: string, event: string, cause: number): number {
    const change = this.lastChange
    if (change.before !== before || change.after !== after || change.event !== event) {
      Object.assign(change, { before, after, event })
      change.afterId = this.intern(after)
      change.eventId = this.intern(event)
      change.beforeId = this.intern(before)
    }
    const { beforeId, afterId, eventId } = change
    return this.write(at, RECORD.state, machineId, afterId, eventId, cause, beforeId, Number.NaN, /* flags */ 0)
  }

  timer(at: number, machineId: number, name: number, what: TimerWhat, due: number, cause: number): number {
    return this.write(at, RECORD.timer, machineId, /* to */ -1, name, cause, /* link */ -1, due, timerFlags(what))
  }

  /** Appends one row. An unused column holds -1, or NaN for `due`. */
  private write(
    at: number,
    type: number,
    from: number,
    to: number,
    name: number,
    cause: number,
    link: number,
    due: number,
    flags: number,
    body?: unknown,
  ): number {
    const { records } = this
    const row = records.count
    if (row === records.at.length) records.grow()
    records.at[row] = at
    records.type[row] = type
    records.from[row] = from
    records.to[row] = to
    records.name[row] = name
    records.cause[row] = cause
    records.link[row] = link
    records.due[row] = due
    records.flags[row] = flags
    if (body !== undefined) records.arena.text(bodyText(body))
    records.bodyStart[row + 1] = records.arena.used
    records.count = row + 1
    this.next += 1
    return this.next - 1
  }

  /**
   * Appends a point to a series; it is valid from the last record on. `json` replaces `body` if the caller has
   * serialized it already.
   */
  point(at: number, series: number, value: number, body: unknown, json?: string): void {
    const { points } = this
    const row = points.count
    if (row === points.at.length) points.grow()
    points.series[row] = series
    points.ordinal[row] = Math.max(0, this.next - 1)
    points.at[row] = at
    points.value[row] = value
    if (json !== undefined || body !== undefined) points.arena.text(json ?? bodyText(body))
    points.bodyStart[row + 1] = points.arena.used
    points.count = row + 1
  }

  /** Returns the records written since the last call. */
  take(): TraceChunk {
    return {
      first: this.next - this.records.count,
      ...drainColumns(this.records, RECORD_COLUMNS),
      ...this.strings.takeNew(),
      points: drainColumns(this.points, POINT_COLUMNS),
    }
  }
}
