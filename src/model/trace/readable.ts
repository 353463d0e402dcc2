/**
 * Reads the records of a trace (the log of a simulated run), which are stored as one typed array per field. `chunk.ts`
 * explains these columns. The subclasses are a whole trace (`TraceStore`) and one chunk (`TracePiece`).
 */
import {
  FLAG_DEPTH_MASK,
  FLAG_STEP_MASK,
  FLAG_STEP_SHIFT,
  FLAG_TIMER_EVENT_MASK,
  FLAG_TIMER_EVENT_SHIFT,
} from './chunk.ts'
import { RECORD_TYPES, TIMER_WHATS, type Depth, type RecordType, type TimerWhat } from './records.ts'

export abstract class RecordColumns {
  declare readonly count: number
  declare readonly at: Float64Array
  declare readonly type: Uint8Array
  declare readonly from: Int32Array
  declare readonly to: Int32Array
  declare readonly name: Int32Array
  declare readonly cause: Int32Array
  declare readonly link: Int32Array
  declare readonly due: Float64Array
  declare readonly flags: Uint16Array
  declare readonly strings: readonly string[]

  /** JSON text of the body; empty if the record has none. */
  abstract bodyText(i: number): string

  /** The interned string at an index; -1 stands for none. */
  text(index: number): string {
    return index < 0 ? '' : (this.strings[index] as string)
  }

  /** The columns `name`, `from` and `to` of record `i`, as texts. */
  nameAt(i: number): string {
    return this.text(this.name[i] as number)
  }

  fromAt(i: number): string {
    return this.text(this.from[i] as number)
  }

  toAt(i: number): string {
    return this.text(this.to[i] as number)
  }

  /** The state machine of a `state` or `timer` record. */
  machineAt(i: number): string {
    return this.fromAt(i)
  }

  /** The state that a `state` record leaves; empty if the machine starts. */
  oldStateAt(i: number): string {
    return this.text(this.link[i] as number)
  }

  /** The state that a `state` record enters; empty if the machine's process ends. */
  newStateAt(i: number): string {
    return this.toAt(i)
  }

  /** The task of a `task` record. */
  taskIdAt(i: number): string {
    return this.toAt(i)
  }

  typeOf(i: number): RecordType {
    return RECORD_TYPES[this.type[i] as number] as RecordType
  }

  /** The diagram's lowest level of detail (1-3) that shows the message. */
  depthOf(i: number): Depth {
    return ((this.flags[i] as number) & FLAG_DEPTH_MASK) as Depth
  }

  /** The message's step in DC/OS' task launch figure, 1 to 12; 0 if it has none. */
  stepOf(i: number): number {
    return ((this.flags[i] as number) >> FLAG_STEP_SHIFT) & FLAG_STEP_MASK
  }

  /** Whether the timer of a `timer` record was armed, fired or cancelled. */
  timerEventOf(i: number): TimerWhat {
    return TIMER_WHATS[((this.flags[i] as number) >> FLAG_TIMER_EVENT_SHIFT) & FLAG_TIMER_EVENT_MASK] as TimerWhat
  }
}
