/**
 * Writes trace records as JSON lines, for the command's output:
 *
 *     {"i":7,"at":12,"type":"delivered","cause":5,"id":"master#2","from":"master","to":"agent-1","name":"…"}
 *
 * For speed it assembles the bytes by hand from the trace's columns, and copies message bodies, which are already
 * stored as JSON. `i` is a record's index. A column holds a text as its index in the trace's table of strings. A chunk
 * is a range of records with their bodies. `ByteLiteral` and `ByteNames` append text that is encoded only once.
 *
 * All types of record share the columns, so their meanings vary:
 *
 *     type    from            to          link                    due
 *     sent    sender          receiver    the message's number    time of arrival
 *     state   state machine   new state   previous state
 *     timer   its owner                                           time of expiry
 */
import { ByteText } from '#base/byteText.ts'
import type { TraceChunk } from '#model/trace/chunk.ts'
import { recordAt } from '#model/trace/decode.ts'
import { RECORD, RECORD_TYPES, TIMER_WHATS } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { ByteLiteral, ByteNames, writeNumber } from './byteNames.ts'

const RECORD_START = new ByteLiteral('{"i":')
const AT = new ByteLiteral(',"at":')
const TYPE_AND_CAUSE = RECORD_TYPES.map((type) => new ByteLiteral(`,"type":"${type}","cause":`))
const HAS_FAST_PATH = RECORD_TYPES.map((type) => ['sent', 'delivered', 'state', 'timer', 'allocation'].includes(type))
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
const TIMER_EVENT_AND_DUE = TIMER_WHATS.map((what) => new ByteLiteral(`,"what":"${what}","dueAt":`))
const EMPTY_STRING = new ByteLiteral('""')
const HASH = new ByteLiteral('#')
const ID_END_AND_FROM = new ByteLiteral('","from":')
const COMMA = new ByteLiteral(',')
const RECORD_END = new ByteLiteral('}\n')

export class JsonWriter {
  /** All lines so far, each with its line end. The caller empties the buffer after printing them. */
  readonly out = new ByteText(1 << 12)
  private readonly trace: TraceStore
  private readonly quotedStrings: ByteNames
  /** The trace's strings, escaped but without quotes, for the sender within a message's id. */
  private readonly unquotedStrings: ByteNames

  /** `trace`: the trace that contains the chunks; ids of messages depend on earlier records. */
  constructor(trace: TraceStore) {
    this.trace = trace
    this.quotedStrings = new ByteNames(trace.strings, (text) => JSON.stringify(text))
    this.unquotedStrings = new ByteNames(trace.strings, (text) => JSON.stringify(text).slice(1, -1))
  }

  /** Writes the line of a record of this chunk, which the trace must already contain. */
  line(chunk: TraceChunk, i: number): void {
    const { out, trace } = this
    const type = chunk.type[i - chunk.first] as number
    if (!HAS_FAST_PATH[type]) return out.text(`${JSON.stringify(recordAt(trace, i))}\n`)
    this.writeNumberField(RECORD_START, i)
    this.writeNumberField(AT, trace.at[i] as number)
    this.writeNumberField(TYPE_AND_CAUSE[type] as ByteLiteral, trace.cause[i] as number)
    if (type === RECORD.sent) this.writeSent(chunk, i)
    else if (type === RECORD.delivered) this.writeMessageHeader(i)
    else if (type === RECORD.state) this.writeStateChange(i)
    else if (type === RECORD.timer) this.writeTimer(i)
    else this.writeAllocation(chunk, i)
    RECORD_END.writeTo(out)
  }

  private writeSent(chunk: TraceChunk, i: number): void {
    const { out, trace } = this
    this.writeMessageHeader(i)
    this.writeNumberField(ARRIVES, trace.due[i] as number)
    this.writeNumberField(DEPTH, trace.depthOf(i))
    if (trace.stepOf(i) > 0) this.writeNumberField(STEP, trace.stepOf(i))
    BODY.writeTo(out)
    const [start, end] = bodyRange(chunk, i)
    if (start === end) NULL.writeTo(out)
    else this.copyBody(chunk, start, end)
  }

  private copyBody({ arena: bodyBytes }: TraceChunk, start: number, end: number): void {
    this.out.reserve(end - start)
    this.out.longRange(bodyBytes, start, end)
  }

  /** Writes a round of the allocator. Its body's fields become fields of the line, so we leave out the braces. */
  private writeAllocation(chunk: TraceChunk, i: number): void {
    const [start, end] = bodyRange(chunk, i)
    COMMA.writeTo(this.out)
    this.copyBody(chunk, start + 1, end - 1)
  }

  /** Writes a message's id, which is `SENDER#NUMBER`, and its sender, receiver and name. */
  private writeMessageHeader(i: number): void {
    const { out, trace } = this
    const sentIndex = trace.sentRecordOf(i)
    const messageNumber = trace.link[sentIndex] as number
    ID.writeTo(out)
    this.unquotedStrings.writeTo(out, trace.from[sentIndex] as number)
    this.writeNumberField(HASH, messageNumber)
    this.writeStringField(ID_END_AND_FROM, trace.from[i] as number)
    this.writeStringField(TO, trace.to[i] as number)
    this.writeStringField(NAME, trace.name[i] as number)
  }

  private writeStateChange(i: number): void {
    const { trace } = this
    const machine = trace.from[i] as number
    const previousState = trace.link[i] as number
    this.writeStringField(OF, machine)
    this.writeStringField(FROM, previousState)
    this.writeStringField(TO, trace.to[i] as number)
    this.writeStringField(EVENT, trace.name[i] as number)
  }

  private writeTimer(i: number): void {
    const { trace } = this
    const owner = trace.from[i] as number
    this.writeStringField(OF, owner)
    this.writeStringField(NAME, trace.name[i] as number)
    const timerEvent = TIMER_WHATS.indexOf(trace.timerEventOf(i))
    this.writeNumberField(TIMER_EVENT_AND_DUE[timerEvent] as ByteLiteral, trace.due[i] as number)
  }

  private writeStringField(key: ByteLiteral, stringId: number): void {
    key.writeTo(this.out)
    if (stringId < 0) EMPTY_STRING.writeTo(this.out)
    else this.quotedStrings.writeTo(this.out, stringId)
  }

  /** The columns have -1 or NaN for a missing number, which becomes null. */
  private writeNumberField(key: ByteLiteral, value: number): void {
    key.writeTo(this.out)
    if (value >= 0) writeNumber(this.out, value)
    else NULL.writeTo(this.out)
  }
}

/** Where a record's body starts and ends in the chunk's bytes. */
function bodyRange({ bodyStart, first }: TraceChunk, i: number): readonly [number, number] {
  return [bodyStart[i - first] as number, bodyStart[i - first + 1] as number]
}
