/**
 * Writes trace records as JSON lines, for the command's output. For speed it assembles the bytes by hand from the
 * trace's columns, and copies message bodies, which are already stored as JSON. `i` is a record's index.
 */
import { ByteText } from '#base/byteText.ts'
import type { TraceChunk } from '#model/trace/chunk.ts'
import { recordAt } from '#model/trace/decode.ts'
import { RECORD, RECORD_TYPES, TIMER_WHATS } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { ByteNames, ByteLiteral } from './byteNames.ts'

const I = new ByteLiteral('{"i":')
const AT = new ByteLiteral(',"at":')
const TYPES = RECORD_TYPES.map((type) => new ByteLiteral(`,"type":"${type}","cause":`))
const NULL = new ByteLiteral('null')
const ID = new ByteLiteral(',"id":"')
const FROM = new ByteLiteral(',"from":')
const TO = new ByteLiteral(',"to":')
const NAME = new ByteLiteral(',"name":')
const ARRIVES = new ByteLiteral(',"arrivesAt":')
const DEPTH = new ByteLiteral(',"depth":')
const STEP = new ByteLiteral(',"step":')
const BODY = new ByteLiteral(',"body":')
const OF = new ByteLiteral(',"of":')
const EVENT = new ByteLiteral(',"event":')
const TIMER_EVENT_TEXTS = TIMER_WHATS.map((what) => new ByteLiteral(`,"what":"${what}","dueAt":`))
const EMPTY = new ByteLiteral('""')
const HASH = 35
const QUOTE = 34
const COMMA = 44
const CLOSING_BRACE = 125
const LINE_END = 10
/** Room for the fixed texts and numbers of a line, without names and body. */
const RESERVED_BYTES = 256

export class JsonWriter {
  /** All lines so far, each with its line end. The caller resets `used` after writing them. */
  readonly out = new ByteText(1 << 12)
  private readonly trace: TraceStore
  private readonly names: ByteNames
  /** The strings escaped for use inside another JSON text. */
  private readonly unquotedNames: ByteNames

  /** `trace`: the trace that contains the chunks; ids of messages depend on earlier records. */
  constructor(trace: TraceStore) {
    this.trace = trace
    this.names = new ByteNames(trace.strings, (text) => JSON.stringify(text))
    this.unquotedNames = new ByteNames(trace.strings, (text) => JSON.stringify(text).slice(1, -1))
  }

  /** Writes the line of a record of this chunk, which the trace must already contain. */
  line(chunk: TraceChunk, i: number): void {
    const { out, trace } = this
    const k = i - chunk.first
    const type = chunk.type[k] as number
    if (
      type !== RECORD.sent &&
      type !== RECORD.delivered &&
      type !== RECORD.state &&
      type !== RECORD.timer &&
      type !== RECORD.allocation
    ) {
      out.text(JSON.stringify(recordAt(trace, i)))
    } else {
      out.reserve(RESERVED_BYTES)
      I.put(out)
      out.number(i)
      AT.put(out)
      out.number(trace.at[i] as number)
      ;(TYPES[type] as ByteLiteral).put(out)
      this.numberOrNull(trace.cause[i] as number)
      this.keys(chunk, type, i)
      out.reserve(2)
      out.byte(CLOSING_BRACE)
    }
    out.reserve(1)
    out.byte(LINE_END)
  }

  private keys(chunk: TraceChunk, type: number, i: number): void {
    if (type === RECORD.sent) this.sent(chunk, i)
    else if (type === RECORD.delivered) this.messageHeader(i, this.trace.link[i] as number)
    else if (type === RECORD.state) this.state(i)
    else if (type === RECORD.timer) this.timer(i)
    else this.members(chunk, i - chunk.first)
  }

  private sent(chunk: TraceChunk, i: number): void {
    const { out, trace } = this
    this.messageHeader(i, i)
    ARRIVES.put(out)
    this.numberOrNull(trace.due[i] as number)
    DEPTH.put(out)
    out.number(trace.depthOf(i))
    if (trace.stepOf(i) > 0) {
      STEP.put(out)
      out.number(trace.stepOf(i))
    }
    BODY.put(out)
    const [start, end] = bodyOf(chunk, i - chunk.first)
    if (start === end) NULL.put(out)
    else this.copy(chunk, start, end)
  }

  private copy({ arena }: TraceChunk, start: number, end: number): void {
    this.out.reserve(end - start + RESERVED_BYTES)
    this.out.longRange(arena, start, end)
  }

  /** Appends the members of the body to those of the record. */
  private members(chunk: TraceChunk, k: number): void {
    const [start, end] = bodyOf(chunk, k)
    this.out.byte(COMMA)
    this.copy(chunk, start + 1, end - 1)
  }

  /** A message's id is `SENDER#N`; the `link` column of its `sent` record holds N. */
  private messageHeader(i: number, sent: number): void {
    const { out, trace, names } = this
    ID.put(out)
    this.unquotedNames.put(out, trace.from[sent] as number)
    out.reserve(RESERVED_BYTES)
    out.byte(HASH)
    out.number(trace.link[sent] as number)
    out.byte(QUOTE)
    FROM.put(out)
    names.put(out, trace.from[i] as number)
    TO.put(out)
    names.put(out, trace.to[i] as number)
    NAME.put(out)
    names.put(out, trace.name[i] as number)
    out.reserve(RESERVED_BYTES)
  }

  private state(i: number): void {
    const { trace } = this
    this.text(OF, trace.from[i] as number)
    this.text(FROM, trace.link[i] as number)
    this.text(TO, trace.to[i] as number)
    this.text(EVENT, trace.name[i] as number)
  }

  private timer(i: number): void {
    const { out, trace } = this
    this.text(OF, trace.from[i] as number)
    this.text(NAME, trace.name[i] as number)
    ;(TIMER_EVENT_TEXTS[TIMER_WHATS.indexOf(trace.timerEventOf(i))] as ByteLiteral).put(out)
    out.reserve(RESERVED_BYTES)
    this.numberOrNull(trace.due[i] as number)
  }

  private text(key: ByteLiteral, number: number): void {
    key.put(this.out)
    if (number < 0) EMPTY.put(this.out)
    else this.names.put(this.out, number)
  }

  /** Writes an ordinal or a time; -1 and NaN become null. */
  private numberOrNull(value: number): void {
    if (value >= 0) this.out.number(value)
    else NULL.put(this.out)
  }
}

function bodyOf({ bodyStart }: TraceChunk, k: number): readonly [number, number] {
  return [bodyStart[k] as number, bodyStart[k + 1] as number]
}
