/** The records of a trace, the log of a simulated run. Other programs rely on the order of the keys in JSON lines. */

/** The number that stands for each record type in a trace's `type` column. */
export const RECORD = {
  sent: 0,
  delivered: 1,
  lost: 2,
  state: 3,
  allocation: 4,
  exited: 5,
  timer: 6,
  task: 7,
  action: 8,
  broken: 9,
  halted: 10,
} as const
export type RecordType = keyof typeof RECORD
/** The record types by their number: `RECORD` lists them in that order. */
export const RECORD_TYPES = Object.keys(RECORD) as readonly RecordType[]

export const TIMER_WHATS = ['armed', 'fired', 'cancelled'] as const
export type TimerWhat = (typeof TIMER_WHATS)[number]

/** The lowest level of detail at which the diagram shows a message. */
export type Depth = 1 | 2 | 3
export const TASK_OBSERVERS = ['executor', 'agent', 'master', 'scheduler', 'client'] as const
export type SeenBy = (typeof TASK_OBSERVERS)[number]

interface Base<T extends RecordType> {
  /** Ordinal from 0. */
  readonly i: number
  /** Whole virtual milliseconds. */
  readonly at: number
  readonly type: T
  /** Ordinal of the record that caused this one, or null. */
  readonly cause: number | null
}

interface OfMessage<T extends RecordType> extends Base<T> {
  /** `SENDER#n`, where n counts the sender's messages. */
  readonly id: string
  readonly from: string
  readonly to: string
  readonly name: string
}

export interface SentRecord extends OfMessage<'sent'> {
  /** Null if the message was lost when it was sent. */
  readonly arrivesAt: number | null
  readonly depth: Depth
  /** The message's step (1 to 12) in the task launch figure of the DC/OS documentation, if it appears there. */
  readonly step?: number
  readonly body: unknown
}
export interface DeliveredRecord extends OfMessage<'delivered'> {}
export interface LostRecord extends OfMessage<'lost'> {
  readonly why: string
}
/** The component `of` has changed its state on an `event`. Here `from` and `to` are states. */
export interface StateRecord extends Base<'state'> {
  readonly of: string
  readonly from: string
  readonly to: string
  readonly event: string
}
export interface Grant {
  readonly framework: string
  readonly role: string
  readonly agent: string
  readonly resources: string
  /** Allocation stage: 1 serves unmet quota guarantees, 2 is fair sharing. */
  readonly stage: 1 | 2
}
export interface Refusal {
  readonly framework: string
  readonly role: string
  readonly agent: string
  readonly reason: string
}
export interface AllocationRecord extends Base<'allocation'> {
  readonly run: number
  readonly trigger: string
  readonly grants: readonly Grant[]
  readonly refusals: readonly Refusal[]
  readonly refusalsOmitted: number
}
/** libprocess' `exited` event: the component `of` learns that its link to `peer` has broken. */
export interface ExitedRecord extends Base<'exited'> {
  readonly of: string
  readonly peer: string
}
export interface TimerRecord extends Base<'timer'> {
  readonly of: string
  readonly name: string
  readonly what: TimerWhat
  readonly dueAt: number | null
}
export interface TaskRecord extends Base<'task'> {
  readonly framework: string
  readonly task: string
  readonly agent: string
  readonly state: string
  readonly seenBy: SeenBy
  readonly reason: string | null
}
export interface ActionRecord extends Base<'action'> {
  readonly do: string
  readonly [key: string]: unknown
}
/** A violated invariant, which is a bug of the simulator. */
export interface BrokenRecord extends Base<'broken'> {
  readonly invariant: string
  readonly detail: string
}
export interface HaltedRecord extends Base<'halted'> {
  /** `until`: the scenario's end. `quiet`: only periodic timers are left. `budget`: too many records. */
  readonly why: 'until' | 'quiet' | 'budget'
}

export type TraceRecord =
  | SentRecord
  | DeliveredRecord
  | LostRecord
  | StateRecord
  | AllocationRecord
  | ExitedRecord
  | TimerRecord
  | TaskRecord
  | ActionRecord
  | BrokenRecord
  | HaltedRecord
