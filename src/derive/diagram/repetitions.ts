/**
 * Decides which events the sequence diagram collapses into one row (a fold). Events are indexes of trace records, and
 * must be passed in order. A round is a burst of equal messages less than `ROUND_MS` apart. A repetition is
 * - a ping or a heartbeat that arrives;
 * - an event for the client, except a status update or a fault;
 * - a message or timer in its third or a later round since a task, an agent or a framework last changed its state;
 * - within one round, the sixth or a later one of its type among declines, calls to the allocator, and the messages
 *   and timers by which agents register.
 */
import { RECORD } from '#model/trace/records.ts'
import type { MessageType, RunIndex } from './runIndex.ts'
import { stateChangeRank, MAJOR_RANK } from './stateMarks.ts'

/** Virtual ms after which the same message begins a new round. */
const ROUND_MS = 200
const SHOWN_ROUNDS = 2
const SHOWN_PER_ROUND = 5

interface Counter {
  count: number
  lastMs: number
}

/** Whether a record is of one of the many events that Marathon sends its client besides status updates. */
export function isClientEvent(run: RunIndex, event: number): boolean {
  if (run.sentRecordOf(event) < 0 || run.trace.type[event] === RECORD.lost || run.to(event).role !== 'client')
    return false
  const { name, kind, isStatusUpdate } = run.messageTypeOf(event)
  // Marathon's events are named in snake case, such as `deployment_info`.
  return name.includes('_') && kind !== 'fault' && !isStatusUpdate
}

export class Repetitions {
  private readonly run: RunIndex
  private readonly roundsByMessage = new Map<number, Counter>()
  private readonly countsInRound = new Map<MessageType | number, Counter>()

  constructor(run: RunIndex) {
    this.run = run
  }

  /** Whether a `state` record restarts the counting of rounds. Offers do not: they come and go in every round. */
  isSignificantChange(state: number): boolean {
    const { kind } = this.run.from(state)
    return (
      kind === 'health' || (kind !== 'offer' && kind !== 'allocator' && stateChangeRank(this.run, state) >= MAJOR_RANK)
    )
  }

  reset(): void {
    if (this.roundsByMessage.size > 0) this.roundsByMessage.clear()
  }

  /** `event`: a `delivered` or `lost` record. Asking twice about one event gives the same answer. */
  isRepeated(event: number): boolean {
    const { trace } = this.run
    const isLost = trace.type[event] === RECORD.lost
    if (!isLost && this.isPeriodic(event)) return true
    // Hashes sender, receiver, name and loss into a 30-bit integer. A collision only folds a row early.
    const hash = Math.imul(trace.from[event] as number, 0x9e3779b1) ^ Math.imul(trace.to[event] as number, 0x85ebca6b)
    const key = (hash + (trace.name[event] as number) * 2 + Number(isLost)) & 0x3fffffff
    const now = trace.at[event] as number
    const rounds = this.roundsByMessage.get(key) ?? { count: 0, lastMs: -Infinity }
    if (rounds.count === 0) this.roundsByMessage.set(key, rounds)
    if (now - rounds.lastMs >= ROUND_MS) rounds.count += 1
    rounds.lastMs = now
    return rounds.count > SHOWN_ROUNDS
  }

  /** Whether a message is a ping or heartbeat, or the call by which a driver passes one on to its scheduler. */
  private isPeriodic(event: number): boolean {
    const { run } = this
    if (run.messageTypeOf(event).isPeriodic) return true
    const cause =
      run.from(event).role === 'driver' ? run.sentRecordOf(run.trace.cause[run.sentRecordOf(event)] as number) : -1
    return cause >= 0 && run.messageTypeOf(cause).isPeriodic
  }

  /** The key under which a `delivered` or `timer` record is counted in its round; null if it is not counted. */
  private inRoundKeyOf(event: number): MessageType | number | null {
    const { run } = this
    if (run.sentRecordOf(event) < 0)
      return run.trace.nameAt(event) === 'registrationBackoff' ? (run.trace.name[event] as number) : null
    const type = run.messageTypeOf(event)
    return type.kind === 'decline' || run.to(event).role === 'allocator' || type.name.includes('Slave') ? type : null
  }

  /** Counts a `delivered` or `timer` record, and returns whether it is folded as one of too many in its round. */
  isOneOfMany(event: number): boolean {
    const { run } = this
    if (isClientEvent(run, event)) return true
    const key = this.inRoundKeyOf(event)
    if (key === null) return false
    const now = run.trace.at[event] as number
    const inRound = this.countsInRound.get(key) ?? { count: 0, lastMs: now }
    this.countsInRound.set(key, inRound)
    inRound.count = now - inRound.lastMs >= ROUND_MS ? 1 : inRound.count + 1
    inRound.lastMs = now
    return inRound.count > SHOWN_PER_ROUND
  }
}
