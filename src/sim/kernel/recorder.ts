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
 *
 * `add` writes any type of record. The four types above also have a method each, which is faster because it allocates
 * no object and takes string ids that the caller already has. All five return the new record's ordinal.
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

/** Values of the columns that a record does not use. */
const NONE = -1
const NOT_DUE = Number.NaN
const NO_FLAGS = 0

const messageFlags = (depth: number, step: number): number => depth | (step << FLAG_STEP_SHIFT)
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
  /** The diagram's lowest level of detail that shows a message. `depth`, `step` and `what` are packed into `flags`. */
  readonly depth?: Depth
  /** The number that labels the message in the diagram, from DC/OS' twelve-step figure of a task launch. */
  readonly step?: number
  /** What happened to a timer, such as that it fired. */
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
  /** String ids of the last `state` record. They save look-ups, because the next one mostly has the same strings. */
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

  add(fields: RecordFields): number {
    const { at, type, cause, link = NONE, due, depth = 0, step = 0, what, body, json = [] } = fields
    const idOf = (text?: string): number => (text === undefined ? NONE : this.intern(text))
    const [from, to, name] = [idOf(fields.from), idOf(fields.to), idOf(fields.name)]
    const flags = messageFlags(depth, step) | (what ? timerFlags(what) : NO_FLAGS)
    for (const piece of json) this.records.arena.text(piece)
    return this.write(at, RECORD[type], from, to, name, cause, link, due ?? NOT_DUE, flags, body)
  }

  /** Records that a message was sent. `counter` numbers the sender's messages; `due` is the arrival time. */
  sent(at: number, route: RouteIds, cause: number, counter: number, due: number, step: number, body: unknown): number {
    const flags = messageFlags(route.depth, step)
    return this.write(at, RECORD.sent, route.fromId, route.toId, route.nameId, cause, counter, due, flags, body)
  }

  /** Records that a message has arrived. Its `sent` record is both the cause and the link. */
  delivered(at: number, route: RouteIds, receiverId: number, sentOrdinal: number, step: number): number {
    const { fromId, nameId, depth } = route
    const flags = messageFlags(depth, step)
    return this.write(at, RECORD.delivered, fromId, receiverId, nameId, sentOrdinal, sentOrdinal, NOT_DUE, flags)
  }

  /** Records that `event` took a state machine from the state `before` to the state `after`. */
  state(at: number, machineId: number, before: string, after: string, event: string, cause: number): number {
    const change = this.lastChange
    if (change.before !== before || change.after !== after || change.event !== event) {
      Object.assign(change, { before, after, event })
      change.afterId = this.intern(after)
      change.eventId = this.intern(event)
      change.beforeId = this.intern(before)
    }
    const { beforeId, afterId, eventId } = change
    return this.write(at, RECORD.state, machineId, afterId, eventId, cause, beforeId, NOT_DUE, NO_FLAGS)
  }

  timer(at: number, machineId: number, nameId: number, what: TimerWhat, due: number, cause: number): number {
    return this.write(at, RECORD.timer, machineId, /* to */ NONE, nameId, cause, /* link */ NONE, due, timerFlags(what))
  }

  /** Appends one row, given as one argument per column, and returns its ordinal. */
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
   * Appends a point to a series. It stores the newest record's ordinal, so that a reader can tell which value the
   * series had at each record. `json` replaces `body` if the caller has serialized it already.
   */
  point(at: number, seriesId: number, value: number, body: unknown, json?: string): void {
    const { points } = this
    const row = points.count
    if (row === points.at.length) points.grow()
    points.series[row] = seriesId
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
