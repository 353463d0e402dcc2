/**
 * Writes a line for each trace record: `12 ms  master -> agent-1  RunTaskMessage  step 7`. Millions are printed, so
 * frequent records go from the trace's columns straight to bytes; the result must equal that of `recordLine`.
 * The columns hold texts as indexes into `strings`, or -1 for none. `ByteText` is a growing UTF-8 buffer;
 * `ByteLiteral` (one text) and `ByteNames` (all of `strings`) append text to it that is encoded only once.
 */
import { ByteText } from '#base/byteText.ts'
import { escapeControls } from '#base/controls.ts'
import type { RecordColumns } from '#model/trace/readable.ts'
import { RECORD, TIMER_WHATS } from '#model/trace/records.ts'
import { ByteNames, ByteLiteral, writeNumber } from './byteNames.ts'
import { NONE, recordLine, type Widths } from './recordText.ts'

export interface LineOptions {
  /** Text for a message's step in the launch of a task; the default is `step 3`. */
  readonly stepText?: (step: number) => string
  /** Whether lines begin with the record's index in the whole trace (its ordinal). */
  readonly ordinals?: boolean
}

const BLANKS = new ByteLiteral('  ')
const AFTER_TIME = new ByteLiteral(' ms  ')
const ARROW = new ByteLiteral(' -> ')
const DELIVERED_ARROW = new ByteLiteral(' >> ')
const COLON = new ByteLiteral(': ')
const NO_STATE = new ByteLiteral(NONE)
const ON = new ByteLiteral('  on ')
const TIMER_PREFIX = new ByteLiteral(': timer ')
const TIMER_EVENT_TEXTS = TIMER_WHATS.map((event) => new ByteLiteral(` ${event}, due `))
const MS = new ByteLiteral(' ms')
const LINE_END = new ByteLiteral('\n')
const SPACE_CHAR_CODE = 32

export class LineWriter {
  /** All lines so far, each with its line end. The caller empties the buffer after printing them. */
  readonly out = new ByteText(1 << 12)
  private readonly widths: Widths
  private readonly printsOrdinals: boolean
  private readonly stepText: (step: number) => string
  private readonly stepLiterals: ByteLiteral[] = []
  private readonly senders: ByteNames
  private readonly receivers: ByteNames
  private readonly names: ByteNames
  private readonly strings: readonly string[]

  /** `strings` is the trace's table of texts, which may grow later. `widths` align the fields of all lines. */
  constructor(strings: readonly string[], widths: Widths, { ordinals = false, stepText = plainStep }: LineOptions) {
    this.strings = strings
    this.widths = widths
    this.printsOrdinals = ordinals
    this.stepText = stepText
    this.senders = new ByteNames(strings, (text) => escapeControls(text).padEnd(widths.from))
    this.receivers = new ByteNames(strings, (text) => escapeControls(text).padEnd(widths.to))
    this.names = new ByteNames(strings, escapeControls)
  }

  /** Writes the line of record `i` of one chunk of the trace; `ordinal` is the record's index in the whole trace. */
  line(chunk: RecordColumns, i: number, ordinal: number): void {
    const { out, widths } = this
    if (this.printsOrdinals) {
      writeNumber(out, ordinal, widths.ordinal)
      BLANKS.writeTo(out)
    }
    writeNumber(out, chunk.at[i] as number, widths.at)
    AFTER_TIME.writeTo(out)
    if (!this.tryWriteFast(chunk, i)) out.text(escapeControls(recordLine(chunk, i, widths, this.stepText).trimEnd()))
    LINE_END.writeTo(out)
  }

  /** Writes a message, state change or timer. Returns false, and writes nothing, if the record needs `recordLine`. */
  private tryWriteFast(chunk: RecordColumns, i: number): boolean {
    const nameId = chunk.name[i] as number
    // Most lines end with the record's name. If that would leave a trailing blank, the slow path must trim the line.
    if (nameId < 0 || endsBlank(this.strings[nameId] as string)) return false
    switch (chunk.type[i]) {
      case RECORD.sent:
        if (Number.isNaN(chunk.due[i])) return false // A lost message has no time of arrival.
        this.writeMessage(chunk, i, ARROW, nameId)
        if (chunk.stepOf(i) !== 0) this.writeStep(chunk.stepOf(i)) // The steps of a launch count from 1.
        return true
      case RECORD.delivered:
        this.writeMessage(chunk, i, DELIVERED_ARROW, nameId)
        return true
      case RECORD.state:
        this.writeStateChange(chunk, i, nameId)
        return true
      case RECORD.timer:
        if (Number.isNaN(chunk.due[i])) return false // The record has no deadline.
        this.writeTimer(chunk, i, nameId)
        return true
      default:
        return false
    }
  }

  private writeMessage(chunk: RecordColumns, i: number, arrow: ByteLiteral, nameId: number): void {
    const { out } = this
    this.senders.writeTo(out, chunk.from[i] as number)
    arrow.writeTo(out)
    this.receivers.writeTo(out, chunk.to[i] as number)
    BLANKS.writeTo(out)
    this.names.writeTo(out, nameId)
  }

  private writeStep(step: number): void {
    const literal = (this.stepLiterals[step] ??= new ByteLiteral(`  ${this.stepText(step).trimEnd()}`))
    literal.writeTo(this.out)
  }

  /** `MACHINE: OLD -> NEW  on EVENT` */
  private writeStateChange(chunk: RecordColumns, i: number, nameId: number): void {
    const { out, names } = this
    const { from: machines, link: oldStates, to: newStates } = chunk // What these columns mean in a state record.
    names.writeTo(out, machines[i] as number)
    COLON.writeTo(out)
    this.writeState(oldStates[i] as number)
    ARROW.writeTo(out)
    this.writeState(newStates[i] as number)
    ON.writeTo(out)
    names.writeTo(out, nameId)
  }

  private writeState(stringId: number): void {
    if (stringId < 0 || this.strings[stringId] === '') NO_STATE.writeTo(this.out)
    else this.names.writeTo(this.out, stringId)
  }

  /** `OWNER: timer NAME armed, due 500 ms` */
  private writeTimer(chunk: RecordColumns, i: number, nameId: number): void {
    const { out, names } = this
    names.writeTo(out, chunk.from[i] as number)
    TIMER_PREFIX.writeTo(out)
    names.writeTo(out, nameId)
    const event = TIMER_EVENT_TEXTS[TIMER_WHATS.indexOf(chunk.timerEventOf(i))] as ByteLiteral
    event.writeTo(out)
    writeNumber(out, chunk.due[i] as number)
    MS.writeTo(out)
  }
}

const endsBlank = (text: string): boolean => text === '' || text.charCodeAt(text.length - 1) === SPACE_CHAR_CODE
const plainStep = (step: number): string => `step ${step}`
