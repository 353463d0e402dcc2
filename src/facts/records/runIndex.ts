/**
 * An index over a trace that answers the sequence diagram's questions quickly: who sent a message, when it arrived,
 * what is in flight. The trace is stored in columns, so a record is an index `i`, and `trace.at[i]` is its time. A
 * message has a `sent` record, and later a `delivered` or `lost` record (its outcome), whose `link` points back to it.
 * `trace.due` has its planned time of arrival, or NaN if it is dropped.
 *
 * A program is an OS process, such as the master, except that all executors count as one. A role is a kind of
 * component, not a Mesos role.
 */
import { agentOf } from '#model/roles.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { type Depth, RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { IntColumn } from '../trace/columns.ts'
import { memoizePerTrace } from '../trace/perTrace.ts'
import { componentsOf } from '../trace/components.ts'
import { classifyMessage, type MessageType } from './messageTypes.ts'
import { laneIdAtDepth, type TraceParticipant, parseParticipant, ROLES, GROUP_BY_ROLE } from './participants.ts'

export type { MessageType }

/** A timer of up to this many ms only defers work, and may count as part of the event that armed it. */
export const SHORT_TIMER_MS = 1
/** Records per entry of `latestDueMs`. */
const BLOCK_SIZE = 256
const NO_RECORD = -1

export class RunIndex {
  readonly trace: TraceStore
  /** `runIndex` sets it on every access, because an edited scenario can keep its trace. */
  scenario!: Scenario
  /** The `fired` record of each short timer, by its `armed` record. */
  readonly shortTimerFirings = new Map<number, number>()
  /** The first `state` record of each restarted scheduler. The diagram gives it a row that says "restarts". */
  readonly restarts = new Set<number>()
  private agents: ReadonlySet<string> = new Set()
  private readonly participants: (TraceParticipant | undefined)[] = []
  private readonly messageTypes = new Map<number, MessageType>()
  /** By `sent` record. A duplicated message has two outcomes, and `trace.outcomeOrdinal` keeps only the last. */
  private readonly firstOutcomes = new IntColumn()
  /** For each block of records, the latest time at which one of its messages is due. `inFlight` skips old blocks. */
  private readonly latestDueMs: number[] = []

  constructor(trace: TraceStore) {
    this.trace = trace
  }

  setScenario(scenario: Scenario): this {
    if (scenario !== this.scenario) this.agents = new Set(componentsOf(scenario).agents)
    this.scenario = scenario
    return this
  }

  /** Indexes the records that were appended since the last call. `memoizePerTrace` calls this on every access. */
  grow(): void {
    const { type, count } = this.trace
    const indexedCount = this.firstOutcomes.length // It has an entry for every record.
    for (let i = indexedCount; i < count; i += 1) {
      this.firstOutcomes.push(NO_RECORD)
      if (i % BLOCK_SIZE === 0) this.latestDueMs.push(0)
      if (type[i] === RECORD.sent) this.indexSending(i)
      else if (this.isMessage(i)) this.indexOutcome(i)
      else if (type[i] === RECORD.state && this.isRestart(i)) this.restarts.add(i)
      else if (type[i] === RECORD.timer && this.isShortTimerFiring(i)) this.shortTimerFirings.set(this.causeOf(i), i)
    }
  }

  private indexSending(sent: number): void {
    const block = Math.floor(sent / BLOCK_SIZE)
    const dueMs = this.trace.due[sent] as number
    if (dueMs > (this.latestDueMs[block] as number)) this.latestDueMs[block] = dueMs
  }

  private indexOutcome(outcome: number): void {
    const sent = this.sentRecordOf(outcome)
    if (this.firstOutcomes.at(sent) === NO_RECORD) this.firstOutcomes.data[sent] = outcome
  }

  /**
   * A restart has no record of its own. We recognize it as a state change that happens later than its cause, the
   * scheduler's exit; all other state changes are immediate. Of several in a row, the first stands for the restart.
   */
  private isRestart(record: number): boolean {
    const cause = this.causeOf(record)
    const isFirstEffect = this.causeOf(record - 1) !== cause
    return cause >= 0 && this.timeOf(cause) !== this.timeOf(record) && isFirstEffect
  }

  private isShortTimerFiring(timer: number): boolean {
    if (this.trace.timerEventOf(timer) !== 'fired') return false
    const armed = this.causeOf(timer)
    return this.timeOf(timer) - this.timeOf(armed) <= SHORT_TIMER_MS
  }

  /** The `sent` record of a `sent`, `delivered` or `lost` record; -1 for any other. */
  sentRecordOf(i: number): number {
    const type = this.trace.type[i]
    if (type === RECORD.delivered || type === RECORD.lost) return this.trace.link[i] as number
    return type === RECORD.sent ? i : NO_RECORD
  }

  /** The record at which a message arrives or is lost; -1 if the trace does not reach so far. */
  arrivalOrLossOf(sent: number): number {
    const first = sent < this.firstOutcomes.length ? this.firstOutcomes.at(sent) : NO_RECORD
    // The outcome may have been appended to the trace since the last `grow`.
    return first === NO_RECORD ? (this.trace.outcomeOrdinal[sent] as number) : first
  }

  /** Whether a message has arrived or was lost at or before the record `cursor`. */
  hasEndedBy(sent: number, cursor: number): boolean {
    const outcome = this.arrivalOrLossOf(sent)
    return outcome >= 0 && outcome <= cursor
  }

  isSent(i: number): boolean {
    return this.trace.type[i] === RECORD.sent
  }

  /** Whether a record is the sending, arrival or loss of a message. */
  isMessage(i: number): boolean {
    return this.sentRecordOf(i) >= 0
  }

  /** Virtual ms. */
  timeOf(i: number): number {
    return this.trace.at[i] as number
  }

  /** The record that caused another, or -1. */
  causeOf(i: number): number {
    return this.trace.cause[i] as number
  }

  /** The sender of a message, or for any other record the component or state machine in which it happened. */
  from(i: number): TraceParticipant {
    return this.participant(this.trace.from[i] as number)
  }

  to(i: number): TraceParticipant {
    return this.participant(this.trace.to[i] as number)
  }

  /** At a low zoom level (`depth`), a component is drawn as its program: `driver:marathon` is shown as `marathon`. */
  shownAs(id: string, depth: Depth): string {
    const participant = parseParticipant(id, this.agents)
    // The `program` that all executors share is not the id of a component, so an executor stands for itself.
    if (GROUP_BY_ROLE[participant.role] === 'executor') return id
    return laneIdAtDepth(participant, depth) === participant.program ? participant.program : id
  }

  /** The trace stores each name once, and refers to it by a number, the `stringId`. */
  private participant(stringId: number): TraceParticipant {
    // A write far beyond its end would turn the array into a slow dictionary.
    while (this.participants.length <= stringId) this.participants.push(undefined)
    return (this.participants[stringId] ??= parseParticipant(this.trace.text(stringId), this.agents))
  }

  /** Whether a message stays within one program. */
  isInternalCall(sent: number): boolean {
    return this.from(sent).program === this.to(sent).program
  }

  messageTypeOf(sent: number): MessageType {
    const { trace } = this
    const from = this.from(sent)
    const to = this.to(sent)
    // Packs the name and both roles into one number, which is faster to look up than a string.
    const key = ((trace.name[sent] as number) * ROLES.length + from.roleIndex) * ROLES.length + to.roleIndex
    const known = this.messageTypes.get(key)
    if (known) return known
    const type = classifyMessage(trace.nameAt(sent), trace.depthOf(sent), { from, to })
    this.messageTypes.set(key, type)
    return type
  }

  /** A message's time in transit, virtual ms, if that exceeds the latency that the scenario gives its link; else 0. */
  delayMsOf(sent: number): number {
    const { trace, scenario } = this
    const transitMs = (trace.due[sent] as number) - (trace.at[sent] as number)
    const maxLatencyMs = scenario.network.latencyMs[1] // A latency is a range, [min, max].
    if (Number.isNaN(transitMs) || transitMs <= maxLatencyMs) return 0
    // The scenario may give this link a latency of its own, and may name each end by any of these ids.
    const idsOf = (end: TraceParticipant) => [end.component, end.program, end.framework, agentOf(end.component)]
    const endpointIds = [this.from(sent), this.to(sent)].flatMap(idsOf)
    const networkLink = scenario.network.links.findLast(({ between }) =>
      between.every((end) => endpointIds.includes(end)),
    )
    return networkLink && transitMs <= networkLink.latencyMs[1] ? 0 : transitMs
  }

  /** The `sent` records of the messages that are under way at the record `cursor`, ascending. */
  inFlight(cursor: number): readonly number[] {
    const { type, at, due } = this.trace
    const now = at[cursor] as number
    const found: number[] = []
    for (let block = 0; block * BLOCK_SIZE <= cursor; block += 1) {
      if ((this.latestDueMs[block] as number) < now) continue
      for (let i = block * BLOCK_SIZE; i <= Math.min(cursor, (block + 1) * BLOCK_SIZE - 1); i += 1) {
        // A message that is due as soon as it is sent is never under way.
        const mayBeInNetwork = type[i] === RECORD.sent && (due[i] as number) >= now && due[i] !== at[i]
        if (mayBeInNetwork && !this.hasEndedBy(i, cursor)) found.push(i)
      }
    }
    return found
  }
}

const memoizedIndexOf = memoizePerTrace((trace) => new RunIndex(trace))

/** Memoized, and up to date with the trace. */
export function runIndex(trace: TraceStore, scenario: Scenario): RunIndex {
  return memoizedIndexOf(trace).setScenario(scenario)
}
