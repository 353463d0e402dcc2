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
 */
import { ByteText } from '#base/byteText.ts'
import { growColumns, enlargedCopy } from '#base/collections.ts'
import { FLAG_STEP_SHIFT, FLAG_WHAT_SHIFT, POINT_COLUMNS, RECORD_COLUMNS, type TraceChunk } from '#model/trace/chunk.ts'
import { RECORD, TIMER_WHATS, type Depth, type RecordType, type TimerWhat } from '#model/trace/records.ts'
import { StringTable } from './stringTable.ts'

const TIMER_EVENT_CODES = new Map<TimerWhat, number>(TIMER_WHATS.map((what, n) => [what, n]))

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
  /** Packed into `flags`: a message's level of detail, its step in the DC/OS launch figure, and a timer's event. */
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

/** Minimum length of a list of offers whose JSON text is cached. */
const MANY_OFFERS = 8
const offersText = new WeakMap<object, string>()

/** The body as JSON. The text of a long list of offers is cached, because the driver forwards the same list. */
function bodyText(body: unknown): string {
  const offers = (body as { readonly offers?: unknown } | null)?.offers
  if (!Array.isArray(offers) || offers.length < MANY_OFFERS) return JSON.stringify(body)
  let offersJson = offersText.get(offers)
  if (offersJson === undefined) offersText.set(offers, (offersJson = JSON.stringify(offers)))
  const members: string[] = []
  for (const [key, value] of Object.entries(body as object)) {
    if (value !== undefined)
      members.push(`${JSON.stringify(key)}:${value === offers ? offersJson : JSON.stringify(value)}`)
  }
  return `{${members.join(',')}}`
}

const INITIAL_CAPACITY = 4096

/** Columns of the chunk that is being written; they grow by doubling. */
class Columns {
  count = 0
  at = new Float64Array(INITIAL_CAPACITY)
  type = new Uint8Array(INITIAL_CAPACITY)
  from = new Int32Array(INITIAL_CAPACITY)
  to = new Int32Array(INITIAL_CAPACITY)
  name = new Int32Array(INITIAL_CAPACITY)
  cause = new Int32Array(INITIAL_CAPACITY)
  link = new Int32Array(INITIAL_CAPACITY)
  due = new Float64Array(INITIAL_CAPACITY)
  flags = new Uint16Array(INITIAL_CAPACITY)
  bodyStart = new Uint32Array(INITIAL_CAPACITY + 1)
  /** The bodies as JSON text, one after the other. */
  arena = new ByteText(4 * INITIAL_CAPACITY)

  grow(): void {
    const capacity = this.at.length * 2
    growColumns(this, RECORD_COLUMNS, capacity)
    this.bodyStart = enlargedCopy(this.bodyStart, capacity + 1)
  }
}

class PointColumns {
  count = 0
  series = new Int32Array(INITIAL_CAPACITY)
  ordinal = new Int32Array(INITIAL_CAPACITY)
  at = new Float64Array(INITIAL_CAPACITY)
  value = new Float64Array(INITIAL_CAPACITY)
  bodyStart = new Uint32Array(INITIAL_CAPACITY + 1)
  /** The bodies as JSON text, one after the other. */
  arena = new ByteText(4 * INITIAL_CAPACITY)

  grow(): void {
    const capacity = this.at.length * 2
    growColumns(this, POINT_COLUMNS, capacity)
    this.bodyStart = enlargedCopy(this.bodyStart, capacity + 1)
  }
}

/** Copies of the used part of some columns, with their bodies. The columns are empty afterwards. */
function drainColumns<C extends Columns | PointColumns, K extends keyof C>(columns: C, keys: readonly K[]) {
  const { count, bodyStart, arena } = columns
  const copies = keys.map((key) => [key, (columns[key] as Int32Array).slice(0, count)]) // -- all typed arrays slice alike
  const bodies = { bodyStart: bodyStart.slice(0, count + 1), arena: arena.bytes.slice(0, arena.used) }
  columns.count = 0
  arena.used = 0
  return { count, ...(Object.fromEntries(copies) as Pick<C, K>), ...bodies }
}

export class Recorder {
  /** Ordinal of the next record. */
  next: number
  readonly strings: StringTable
  private columns = new Columns()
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
    this.columns = new Columns()
    this.points = new PointColumns()
  }

  /** Returns the id of a string. */
  intern(text: string): number {
    return this.strings.intern(text)
  }

  /** Appends a record and returns its ordinal. */
  add(row: RecordFields): number {
    if (row.json !== undefined) for (const piece of row.json) this.columns.arena.text(piece)
    const what = row.what === undefined ? 0 : (TIMER_EVENT_CODES.get(row.what) as number)
    return this.write(
      row.at,
      RECORD[row.type],
      row.from === undefined ? -1 : this.intern(row.from),
      row.to === undefined ? -1 : this.intern(row.to),
      row.name === undefined ? -1 : this.intern(row.name),
      row.cause,
      row.link ?? -1,
      row.due ?? Number.NaN,
      (row.depth ?? 0) | ((row.step ?? 0) << FLAG_STEP_SHIFT) | (what << FLAG_WHAT_SHIFT),
      row.body,
    )
  }

  /**
   * Appends a `sent` record. Half of all records are written here and in `delivered`, so both take string ids that
   * are known already and allocate no object. `n` numbers the sender's messages; `due` is the arrival time.
   */
  sent(at: number, route: RouteIds, cause: number, n: number, due: number, step: number, body: unknown): number {
    const flags = route.depth | (step << FLAG_STEP_SHIFT)
    return this.write(at, RECORD.sent, route.fromId, route.toId, route.nameId, cause, n, due, flags, body)
  }

  /** Appends a `delivered` record. `to`: the component that has the receiver's id when the message arrives. */
  delivered(at: number, { fromId, nameId, depth }: RouteIds, to: number, sent: number, step: number): number {
    const flags = depth | (step << FLAG_STEP_SHIFT)
    return this.write(at, RECORD.delivered, fromId, to, nameId, sent, sent, Number.NaN, flags, undefined)
  }

  state(at: number, machine: number, before: string, after: string, event: string, cause: number): number {
    const change = this.lastChange
    if (change.before !== before || change.after !== after || change.event !== event) {
      Object.assign(change, { before, after, event })
      change.afterId = this.intern(after)
      change.eventId = this.intern(event)
      change.beforeId = this.intern(before)
    }
    const { beforeId, afterId, eventId } = change
    return this.write(at, RECORD.state, machine, afterId, eventId, cause, beforeId, Number.NaN, 0, undefined)
  }

  timer(at: number, machine: number, name: number, what: TimerWhat, due: number, cause: number): number {
    const flags = (TIMER_EVENT_CODES.get(what) as number) << FLAG_WHAT_SHIFT
    return this.write(at, RECORD.timer, machine, -1, name, cause, -1, due, flags, undefined)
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
    body: unknown,
  ): number {
    const c = this.columns
    const k = c.count
    if (k === c.at.length) c.grow()
    c.at[k] = at
    c.type[k] = type
    c.from[k] = from
    c.to[k] = to
    c.name[k] = name
    c.cause[k] = cause
    c.link[k] = link
    c.due[k] = due
    c.flags[k] = flags
    if (body !== undefined) c.arena.text(bodyText(body))
    c.bodyStart[k + 1] = c.arena.used
    c.count = k + 1
    this.next += 1
    return this.next - 1
  }

  /**
   * Appends a point to a series; it is valid from the last record on. `json` replaces `body` if the caller has
   * serialized it already.
   */
  point(at: number, series: number, value: number, body: unknown, json?: string): void {
    const p = this.points
    const k = p.count
    if (k === p.at.length) p.grow()
    p.series[k] = series
    p.ordinal[k] = Math.max(0, this.next - 1)
    p.at[k] = at
    p.value[k] = value
    if (json !== undefined || body !== undefined) p.arena.text(json ?? bodyText(body))
    p.bodyStart[k + 1] = p.arena.used
    p.count = k + 1
  }

  /** Returns the records written since the last call. */
  take(): TraceChunk {
    return {
      first: this.next - this.columns.count,
      ...drainColumns(this.columns, RECORD_COLUMNS),
      ...this.strings.takeNew(),
      points: drainColumns(this.points, POINT_COLUMNS),
    }
  }
}
