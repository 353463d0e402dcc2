/**
 * Decides which rows of the sequence diagram are so repetitive that they are folded (collapsed into one row). Records
 * are given by their index in the trace. An event is a record that may get a row: an arrival, a loss or a fired timer.
 *
 * Three things are folded:
 *
 * - Background noise: pings, heartbeats, and most notifications on Marathon's event stream.
 * - Repeated rounds: one sender keeps sending the same message to one receiver. If an offer is declined every 5 s, only
 *   the first `SHOWN_ROUNDS` rounds are shown. The count starts again after a user's action or a significant change.
 * - The rest of a burst: many events of one type happen at once, whoever takes part. If 100 agents register together,
 *   only the first `SHOWN_PER_BURST` are shown.
 */
import { getOrAdd } from '#base/collections.ts'
import { type Depth, RECORD } from '#model/trace/records.ts'
import { effectsOf } from '#facts/records/effects.ts'
import { isClientNotification, isHeartbeat } from './routine.ts'
import type { MessageType, RunIndex } from '#facts/records/runIndex.ts'
import { stateChangeRank, MAJOR_RANK } from './stateMarks.ts'

/** Events that are less than this virtual time apart belong to the same round or burst. */
const MIN_PAUSE_MS = 200
const SHOWN_ROUNDS = 2
const SHOWN_PER_BURST = 5

/** Whether an arrival or loss is that of a delayed message, or of the second copy of a duplicated one. */
export function isLateOrCopy(run: RunIndex, event: number): boolean {
  const sent = run.sentRecordOf(event)
  const isCopy = run.arrivalOrLossOf(sent) !== event // Both copies share a `sent` record, which points to the first.
  return run.delayMsOf(sent) > 0 || isCopy
}

/** Counts the events that it is asked about, so they must be passed in the order of the trace. */
export class Repetitions {
  private readonly run: RunIndex
  /** The number of rounds so far, by `messageKeyOf`. */
  private readonly roundCounts = new Map<number, { rounds: number; lastMs: number }>()
  /** The number of events in the current burst, by `burstTypeOf`. */
  private readonly burstSizes = new Map<MessageType | string, { events: number; lastMs: number }>()

  constructor(run: RunIndex) {
    this.run = run
  }

  /** Call this first for every record. An action or a significant change restarts the counting of rounds. */
  observeRecord(record: number): void {
    if (this.roundCounts.size === 0) return
    const type = this.run.trace.type[record]
    const restartsCounting = type === RECORD.action || (type === RECORD.state && this.isSignificantChange(record))
    if (restartsCounting) this.roundCounts.clear()
  }

  /** Counts a message's arrival or loss, and returns whether to fold it. `depth` is the diagram's zoom level. */
  observeMessage(event: number, depth: Depth): boolean {
    const { run } = this
    // A late message or a copy counts as a round like any other, but always keeps its row.
    const isRepeated = this.countAndCheckRound(event)
    if (isLateOrCopy(run, event)) return false
    const isRepeatWithoutEffect = isRepeated && !effectsOf(run, event, depth).states.some(this.isSignificantChange)
    if (isRepeatWithoutEffect) return true
    // A loss is folded only if it repeats, never as noise or in a burst.
    if (run.trace.type[event] === RECORD.lost) return false
    return isClientNotification(run, event) || this.countAndCheckBurst(event)
  }

  /**
   * Counts a fired timer, and returns whether to fold it, given the messages and state changes that it has caused. A
   * retry timer, for example, is folded together with the repeated message that it sends.
   */
  observeTimer(event: number, sentRecords: readonly number[], stateRecords: readonly number[]): boolean {
    const onlySends = sentRecords.length > 0 && !stateRecords.some(this.isSignificantChange)
    if (onlySends && sentRecords.every((sent) => this.willArriveAsRepeat(sent))) return true
    return this.countAndCheckBurst(event)
  }

  /** `observeMessage` will count this arrival again. That is harmless, since events of the same time are one round. */
  private willArriveAsRepeat(sent: number): boolean {
    const arrival = this.run.arrivalOrLossOf(sent)
    const isInFlight = arrival < 0
    return !isInFlight && this.countAndCheckRound(arrival)
  }

  /** Changes of health count, and those that the diagram ranks as major. Offers do not: they change in every round. */
  private readonly isSignificantChange = (stateRecord: number): boolean => {
    const machine = this.run.from(stateRecord) // A state record is "from" the state machine that has changed.
    if (machine.kind === 'offer') return false
    return machine.kind === 'health' || stateChangeRank(this.run, stateRecord) >= MAJOR_RANK
  }

  /** Counts an arrival or loss, and returns whether enough of its rounds have been shown. Of pings, we show none. */
  private countAndCheckRound(event: number): boolean {
    if (this.run.trace.type[event] !== RECORD.lost && isHeartbeat(this.run, event)) return true
    const now = this.run.timeOf(event)
    const counter = getOrAdd(this.roundCounts, messageKeyOf(this.run, event), () => ({ rounds: 1, lastMs: now }))
    if (now - counter.lastMs >= MIN_PAUSE_MS) counter.rounds += 1
    counter.lastMs = now
    return counter.rounds > SHOWN_ROUNDS
  }

  /** Counts an arrival or timer, and returns whether enough events of its burst have been shown. */
  private countAndCheckBurst(event: number): boolean {
    const type = burstTypeOf(this.run, event)
    if (type === null) return false
    const now = this.run.timeOf(event)
    const counter = getOrAdd(this.burstSizes, type, () => ({ events: 0, lastMs: now }))
    if (now - counter.lastMs >= MIN_PAUSE_MS) counter.events = 0
    counter.events += 1
    counter.lastMs = now
    return counter.events > SHOWN_PER_BURST
  }
}

/**
 * Hashes a message's sender, receiver and name (all stored as numbers), and whether it was lost. A 30-bit integer is a
 * faster Map key than a string, and a collision only folds a row early.
 */
function messageKeyOf({ trace }: RunIndex, event: number): number {
  const isLost = trace.type[event] === RECORD.lost
  // The factors are arbitrary large odd numbers, which spread the bits.
  const route = Math.imul(trace.from[event] as number, 0x9e3779b1) ^ Math.imul(trace.to[event] as number, 0x85ebca6b)
  return (route + (trace.name[event] as number) * 2 + Number(isLost)) & 0x3fffffff
}

/** For events that come in bursts in a large cluster: the message's type, or the timer's name. Null for all others. */
function burstTypeOf(run: RunIndex, event: number): MessageType | string | null {
  if (!run.isMessage(event)) return run.trace.nameAt(event) === 'registrationBackoff' ? 'registrationBackoff' : null
  const type = run.messageTypeOf(event)
  const isAgentRegistration = type.name.includes('Slave')
  return type.kind === 'decline' || run.to(event).role === 'allocator' || isAgentRegistration ? type : null
}
