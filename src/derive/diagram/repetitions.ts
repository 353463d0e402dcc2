/**
 * Decides which events the sequence diagram collapses into one row (a fold). Events are indexes of trace records, and
 * must be passed in order. A round is a burst of equal messages less than `ROUND_GAP_MS` apart. We fold
 * - a ping or a heartbeat that arrives;
 * - a notification on Marathon's event stream to the client, except a status update or a fault;
 * - a message in its third or a later round since a user's action or a significant change of state;
 * - a timer that only sends such messages;
 * - within one round, the sixth or a later one of its type among declines, calls to the allocator, and the messages
 *   and timers by which agents register.
 */
import { getOrAdd } from '#base/collections.ts'
import { type Depth, RECORD } from '#model/trace/records.ts'
import { effectsOf } from './effects.ts'
import type { MessageType, RunIndex } from './runIndex.ts'
import { stateChangeRank, MAJOR_RANK } from './stateMarks.ts'

/** Virtual ms after which the same message begins a new round. */
const ROUND_GAP_MS = 200
const SHOWN_ROUNDS = 2
const SHOWN_PER_ROUND = 5

const newCounter = () => ({ count: 0, lastMs: -Infinity })
type Counter = ReturnType<typeof newCounter>

/** Whether a record belongs to a notification on Marathon's event stream, other than a status update or a fault. */
export function isClientNotification(run: RunIndex, event: number): boolean {
  if (!run.isMessage(event) || run.trace.type[event] === RECORD.lost || run.to(event).role !== 'client') return false
  const { name, kind, isStatusUpdate } = run.messageTypeOf(event)
  // Notifications are named in snake case, such as `deployment_info`.
  return name.includes('_') && kind !== 'fault' && !isStatusUpdate
}

/** Whether an arrival or loss is that of a delayed message, or of the second copy of a duplicated one. */
export function isLateOrCopy(run: RunIndex, event: number): boolean {
  const sent = run.sentRecordOf(event)
  return run.delayMsOf(sent) > 0 || run.arrivalOrLossOf(sent) !== event
}

export class Repetitions {
  private readonly run: RunIndex
  private readonly roundsByMessage = new Map<number, Counter>()
  private readonly countsInRound = new Map<MessageType | string, Counter>()

  constructor(run: RunIndex) {
    this.run = run
  }

  /** Call this first for every record. An action or a significant change restarts the counting of rounds. */
  observeRecord(record: number): void {
    const type = this.run.trace.type[record]
    const restartsCounting = type === RECORD.action || (type === RECORD.state && this.isSignificantChange(record))
    if (restartsCounting && this.roundsByMessage.size > 0) this.roundsByMessage.clear()
  }

  /** Counts a message's arrival or loss, and returns whether to fold it. A late message or a copy is never folded. */
  observeMessage(event: number, depth: Depth): boolean {
    const { run } = this
    const isLaterRound = this.countRound(event) > SHOWN_ROUNDS
    if (isLateOrCopy(run, event)) return false
    if (isLaterRound && !effectsOf(run, event, depth).states.some(this.isSignificantChange)) return true
    if (run.trace.type[event] === RECORD.lost) return false
    return isClientNotification(run, event) || this.countWithinRound(event) > SHOWN_PER_ROUND
  }

  /** Counts a fired timer, given the `sent` and `state` records that it visibly caused. Returns whether to fold it. */
  observeTimer(event: number, messages: readonly number[], states: readonly number[]): boolean {
    const isLaterRound = (sent: number): boolean => {
      const arrival = this.run.arrivalOrLossOf(sent)
      return arrival >= 0 && this.countRound(arrival) > SHOWN_ROUNDS
    }
    const onlyRepeats = !states.some(this.isSignificantChange) && messages.length > 0 && messages.every(isLaterRound)
    return onlyRepeats || this.countWithinRound(event) > SHOWN_PER_ROUND
  }

  /** Changes of health and major changes are significant, except those of offers, which change in every round. */
  private readonly isSignificantChange = (stateRecord: number): boolean => {
    const machine = this.run.from(stateRecord)
    if (machine.kind === 'offer') return false
    return machine.kind === 'health' || stateChangeRank(this.run, stateRecord) >= MAJOR_RANK
  }

  /** Returns an arrival's or loss's round; Infinity for a ping, so it always folds. Counting one twice is harmless. */
  private countRound(event: number): number {
    const { trace } = this.run
    const isLost = trace.type[event] === RECORD.lost
    if (!isLost && this.isPeriodic(event)) return Infinity
    // Hashes sender, receiver, name and loss into a 30-bit integer. A collision only folds a row early.
    const hash = Math.imul(trace.from[event] as number, 0x9e3779b1) ^ Math.imul(trace.to[event] as number, 0x85ebca6b)
    const key = (hash + (trace.name[event] as number) * 2 + Number(isLost)) & 0x3fffffff
    const now = trace.at[event] as number
    const rounds = getOrAdd(this.roundsByMessage, key, newCounter)
    if (now - rounds.lastMs >= ROUND_GAP_MS) rounds.count += 1
    rounds.lastMs = now
    return rounds.count
  }

  /** Whether a message is a ping or heartbeat, or the call by which a driver passes one on to its scheduler. */
  private isPeriodic(event: number): boolean {
    const { run } = this
    if (run.messageTypeOf(event).isPeriodic) return true
    if (run.from(event).role !== 'driver') return false
    const cause = run.causeOf(run.sentRecordOf(event))
    return run.isMessage(cause) && run.messageTypeOf(run.sentRecordOf(cause)).isPeriodic
  }

  /** The key for counting within a round: a message's type, or a timer's name. Null if it is not counted. */
  private inRoundKeyOf(event: number): MessageType | string | null {
    const { run } = this
    if (!run.isMessage(event)) return run.trace.nameAt(event) === 'registrationBackoff' ? 'registrationBackoff' : null
    const type = run.messageTypeOf(event)
    const isAgentRegistration = type.name.includes('Slave')
    return type.kind === 'decline' || run.to(event).role === 'allocator' || isAgentRegistration ? type : null
  }

  /** Counts an arrival or timer, and returns how many of its type the round has had; 0 if it is not counted. */
  private countWithinRound(event: number): number {
    const { run } = this
    const key = this.inRoundKeyOf(event)
    if (key === null) return 0
    const now = run.timeOf(event)
    const inRound = getOrAdd(this.countsInRound, key, newCounter)
    inRound.count = now - inRound.lastMs >= ROUND_GAP_MS ? 1 : inRound.count + 1
    inRound.lastMs = now
    return inRound.count
  }
}
