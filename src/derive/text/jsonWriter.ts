/**
 * Writes trace records as JSON lines, for the command's output:
 *
 *     {"i":7,"at":12,"type":"delivered","cause":5,"id":"master#2","from":"master","to":"agent-1","name":"…"}
 *
 * For speed it assembles the bytes by hand from the trace's columns, and copies message bodies, which are already
 * stored as JSON. `i` is a record's index. Columns hold texts as string ids, and their meaning depends on the record's
 * type.
 *
 * `writeTo` and `out.text` make room for themselves. `out.byte`, `out.number` and `out.longRange` do not, so
 * `out.reserve` must be called between any text of unknown length and them.
 */
import { ByteText } from '#base/byteText.ts'
import type { TraceChunk } from '#model/trace/chunk.ts'
import { recordAt } from '#model/trace/decode.ts'
import { RECORD, RECORD_TYPES, TIMER_WHATS } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { ByteLiteral, ByteNames } from './byteNames.ts'

const I = new ByteLiteral('{"i":')
const AT = new ByteLiteral(',"at":')
const TYPES = RECORD_TYPES.map((type) => new ByteLiteral(`,"type":"${type}","cause":`))
const IS_FREQUENT = RECORD_TYPES.map((type) => ['sent', 'delivered', 'state', 'timer', 'allocation'].includes(type))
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
    const type = chunk.type[i - chunk.first] as number
    if (!IS_FREQUENT[type]) {
      // Rare types take the slow path.
      out.text(JSON.stringify(recordAt(trace, i)))
    } else {
      out.reserve(RESERVED_BYTES)
      I.writeTo(out)
      out.number(i)
      AT.writeTo(out)
      out.number(trace.at[i] as number)
      ;(TYPES[type] as ByteLiteral).writeTo(out)
      this.writeNumberOrNull(trace.cause[i] as number)
      this.writeFields(chunk, type, i)
      out.reserve(2)
      out.byte(CLOSING_BRACE)
    }
    out.reserve(1)
    out.byte(LINE_END)
  }

  private writeFields(chunk: TraceChunk, type: number, i: number): void {
    if (type === RECORD.sent) this.writeSent(chunk, i)
    else if (type === RECORD.delivered) this.writeMessageHeader(i)
    else if (type === RECORD.state) this.writeStateChange(i)
    else if (type === RECORD.timer) this.writeTimer(i)
    else this.writeAllocation(chunk, i)
  }

  private writeSent(chunk: TraceChunk, i: number): void {
    const { out, trace } = this
    this.writeMessageHeader(i)
    ARRIVES.writeTo(out)
    this.writeNumberOrNull(trace.due[i] as number)
    DEPTH.writeTo(out)
    out.number(trace.depthOf(i))
    if (trace.stepOf(i) > 0) {
      STEP.writeTo(out)
      out.number(trace.stepOf(i))
    }
    BODY.writeTo(out)
    const [start, end] = bodyRange(chunk, i)
    if (start === end) NULL.writeTo(out)
    else this.copy(chunk, start, end)
  }

  private copy({ arena }: TraceChunk, start: number, end: number): void {
    this.out.reserve(end - start + RESERVED_BYTES)
    this.out.longRange(arena, start, end)
  }

  /** The body's fields become fields of the record, so it is copied without its braces. */
  private writeAllocation(chunk: TraceChunk, i: number): void {
    const [start, end] = bodyRange(chunk, i)
    this.out.byte(COMMA)
    this.copy(chunk, start + 1, end - 1)
  }

  /** Writes a message's id, which is `SENDER#NUMBER`, and its sender, receiver and name. */
  private writeMessageHeader(i: number): void {
    const { out, trace } = this
    // A delivery links to the record that sent the message, whose own link is the message's number.
    const sentIndex = trace.type[i] === RECORD.sent ? i : (trace.link[i] as number)
    const messageNumber = trace.link[sentIndex] as number
    ID.writeTo(out)
    this.unquotedNames.writeTo(out, trace.from[sentIndex] as number)
    out.reserve(RESERVED_BYTES)
    out.byte(HASH)
    out.number(messageNumber)
    out.byte(QUOTE)
    this.writeString(FROM, trace.from[i] as number)
    this.writeString(TO, trace.to[i] as number)
    this.writeString(NAME, trace.name[i] as number)
    out.reserve(RESERVED_BYTES)
  }

  private writeStateChange(i: number): void {
    const { trace } = this
    const machine = trace.from[i] as number
    const previousState = trace.link[i] as number
    this.writeString(OF, machine)
    this.writeString(FROM, previousState)
    this.writeString(TO, trace.to[i] as number)
    this.writeString(EVENT, trace.name[i] as number)
  }

  private writeTimer(i: number): void {
    const { out, trace } = this
    const owner = trace.from[i] as number
    this.writeString(OF, owner)
    this.writeString(NAME, trace.name[i] as number)
    ;(TIMER_EVENT_TEXTS[TIMER_WHATS.indexOf(trace.timerEventOf(i))] as ByteLiteral).writeTo(out)
    out.reserve(RESERVED_BYTES)
    this.writeNumberOrNull(trace.due[i] as number)
  }

  private writeString(key: ByteLiteral, stringId: number): void {
    key.writeTo(this.out)
    if (stringId < 0) EMPTY.writeTo(this.out)
    else this.names.writeTo(this.out, stringId)
  }

  /** Writes an ordinal or a time; -1 and NaN become null. */
  private writeNumberOrNull(value: number): void {
    if (value >= 0) this.out.number(value)
    else NULL.writeTo(this.out)
  }
}

/** Where a record's body starts and ends in the chunk's bytes. */
function bodyRange({ bodyStart, first }: TraceChunk, i: number): readonly [number, number] {
  return [bodyStart[i - first] as number, bodyStart[i - first + 1] as number]
}
