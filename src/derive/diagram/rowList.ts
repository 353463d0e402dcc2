/**
 * Decides which events (arrivals, losses, timers, actions) of one chapter get a row in the sequence diagram, at depth
 * 1 to 3 (Messages, Inside, Wire). Stores only ordinals, the indexes of trace records; rows.ts adds the texts.
 * A fold is a row of collapsed repetitions, a lane is a lifeline, and a part is a component shown on a lane.
 *
 *     events   [381, 453, 460, 529, 533, 625]           ordinals, ascending
 *     starts   [0,      1,     1,      3,    5]         each row's first index in `events`
 *     kinds    [events, pause, events, fold, events]    453, 460: two hops of one status; 529, 533: ping and pong
 */
import { getOrAdd } from '#base/collections.ts'
import { type Depth, RECORD } from '#model/trace/records.ts'
import { ByteColumn, IntColumn } from '../trace/columns.ts'
import { effectsOf, causingEventOf, isFoldedTimer } from './effects.ts'
import { laneIdAtDepth, type TraceParticipant, parseParticipant } from './participants.ts'
import { isClientEvent, Repetitions } from './repetitions.ts'
import type { RunIndex } from './runIndex.ts'
import { stateChangeRank, MAJOR_RANK } from './stateMarks.ts'
import { isRetried } from './statusUpdates.ts'
import type { FollowFilter } from './followFilter.ts'

/** `pause` and `heading`, the first row of an open fold, have no events of their own. */
export const ROW_KIND = { events: 0, pause: 1, fold: 2, heading: 3 } as const

/** Minimum virtual ms between two rows for a pause to be drawn between them. */
export const PAUSE_MS = 200
/** Further agents share the lane `agents`. */
const MAX_AGENTS = 12
const INITIAL_CAPACITY = 64
const CLIENT = parseParticipant('client', new Set())
const MASTER = parseParticipant('master', new Set())

export interface ListOptions {
  readonly depth: Depth
  /** The instance or app that the user follows; null if all are shown. */
  readonly followFilter: FollowFilter | null
  readonly hiddenLanes: readonly string[]
  readonly openFolds: readonly number[]
  /** Events that get a row of their own in any case. */
  readonly revealed: ReadonlySet<number>
}

export interface LaneUse {
  /** The first part that the lane stands for. */
  readonly part: TraceParticipant
  rows: number
}

export class RowList {
  readonly events = new IntColumn(INITIAL_CAPACITY)
  readonly starts = new IntColumn(INITIAL_CAPACITY)
  readonly kinds = new ByteColumn(INITIAL_CAPACITY)
  /** The events that would have a row if everything were followed and no lane hidden. */
  readonly hidden = new IntColumn(INITIAL_CAPACITY)
  /** The last event of each open fold, by its first. */
  readonly foldEnds = new Map<number, number>()
  readonly lanes = new Map<string, LaneUse>()
  readonly run: RunIndex
  readonly options: ListOptions
  readonly first: number
  /** The record after the last one that was read. */
  nextRecord: number
  private readonly repetitions: Repetitions
  private readonly agentsWithLane = new Set<string>()
  /** Answers of `showsMessage`, which is asked about the same messages in flight at each step. */
  private readonly filterCache = new Map<number, boolean>()
  /** The first event of the fold that the last row belongs to, or -1. */
  private foldStart = -1

  constructor(run: RunIndex, first: number, options: ListOptions) {
    this.run = run
    this.options = options
    this.first = first
    this.nextRecord = first
    this.repetitions = new Repetitions(run)
  }

  /** Reads the records before `end`. */
  grow(end: number): this {
    const { type } = this.run.trace
    const { revealed } = this.options
    for (; this.nextRecord < end; this.nextRecord += 1) {
      const i = this.nextRecord
      if (type[i] === RECORD.action || (type[i] === RECORD.state && this.repetitions.isSignificantChange(i)))
        this.repetitions.reset()
      if (revealed.size > 0 && revealed.has(i) && type[i] !== RECORD.sent) this.add(i)
      else if (type[i] === RECORD.delivered || type[i] === RECORD.lost) this.readMessage(i)
      else if (type[i] === RECORD.action) this.readAction(i)
      else if (type[i] === RECORD.exited || (type[i] === RECORD.state && this.run.restarts.has(i))) this.readOther(i)
      else if (type[i] === RECORD.timer && this.run.trace.timerEventOf(i) === 'fired') this.readOther(i)
    }
    return this
  }

  laneOf(part: TraceParticipant): string {
    if (part.role !== 'agent' && part.role !== 'updates') return laneIdAtDepth(part, this.options.depth)
    if (this.agentsWithLane.size < MAX_AGENTS) this.agentsWithLane.add(part.program)
    return this.agentsWithLane.has(part.program) ? laneIdAtDepth(part, this.options.depth) : 'agents'
  }

  /** Lost and late messages have a row at every depth, as has the acknowledgement that ends an update's retries. */
  private isShownAtDepth(sent: number): boolean {
    const { run } = this
    const type = run.messageTypeOf(sent)
    if (type.depth <= this.options.depth) return true
    if (run.isInternalCall(sent)) return false
    const isLostOrLate = run.trace.type[run.arrivalOrLossOf(sent)] === RECORD.lost || run.delayMsOf(sent) > 0
    return isLostOrLate || (type.isAcknowledgement && isRetried(run, sent))
  }

  private isLaneHidden(part: TraceParticipant): boolean {
    const { hiddenLanes, depth } = this.options
    return hiddenLanes.length > 0 && (hiddenLanes.includes(laneIdAtDepth(part, depth)) || this.isInHiddenGroup(part))
  }

  private isInHiddenGroup(part: TraceParticipant): boolean {
    const isOfAgent = part.role === 'agent' || part.role === 'updates'
    return isOfAgent && this.options.hiddenLanes.includes('agents') && this.laneOf(part) === 'agents'
  }

  /** Whether a message passes the user's filters: the hidden lanes, and the followed app or instance. */
  private passesFilter(sent: number): boolean {
    const { run, hidden } = this
    const { followFilter: subject, depth, hiddenLanes } = this.options
    if (this.isLaneHidden(run.from(sent)) || this.isLaneHidden(run.to(sent))) return false
    if (!subject) return true
    // Avoids decoding most bodies: a relayed status or a call to the allocator is hidden if its cause was hidden.
    const isRelay =
      run.to(sent).role === 'allocator' || (run.messageTypeOf(sent).kind === 'status' && !run.from(sent).framework)
    const cause = isRelay && hiddenLanes.length === 0 ? causingEventOf(run, sent, depth) : -1
    if (cause >= 0 && hidden.at(hidden.lastAtMost(cause)) === cause) return false
    return subject.acceptsMessage(sent)
  }

  /** Whether a message has a row once it has arrived. */
  showsMessage(sent: number): boolean {
    if (!this.isShownAtDepth(sent)) return false
    if (!this.options.followFilter) return this.passesFilter(sent)
    return getOrAdd(this.filterCache, sent, () => this.passesFilter(sent))
  }

  /** Whether the changes of a state machine are shown on its lane. */
  showsStatesOf(part: TraceParticipant): boolean {
    return !this.isLaneHidden(part) && (this.options.followFilter?.acceptsParticipant(part) ?? true)
  }

  /** Handles a message's arrival or loss: hides it, folds it, appends it to the last row, or gives it a new row. */
  private readMessage(event: number): void {
    const { run, repetitions } = this
    const sent = run.trace.link[event] as number
    if (!this.isShownAtDepth(sent)) return
    if (!this.passesFilter(sent)) return this.hidden.push(event)
    const isRepeated = repetitions.isRepeated(event) && !this.causesNewState(event)
    const isOnTime = run.delayMsOf(sent) === 0 && run.arrivalOrLossOf(sent) === event
    const isDelivered = run.trace.type[event] === RECORD.delivered
    const isRepetition = isOnTime && (isRepeated || (isDelivered && repetitions.isOneOfMany(event)))
    if (isRepetition) return this.add(event, isRepetition)
    if (!isOnTime || !isDelivered || !this.continuesLastRow(sent)) return this.add(event)
    this.events.push(event)
    this.useLane(run.to(event))
  }

  private causesNewState(event: number): boolean {
    return effectsOf(this.run, event, this.options.depth).states.some((state) =>
      this.repetitions.isSignificantChange(state),
    )
  }

  /** Whether a status update continues the last row at Messages. */
  private continuesLastRow(sent: number): boolean {
    const { run, events } = this
    if (this.options.depth !== 1 || this.foldStart >= 0 || !run.messageTypeOf(sent).isStatusUpdate) return false
    const last = events.at(events.length - 1)
    if (run.trace.type[last] !== RECORD.delivered || causingEventOf(run, sent, 1) !== last) return false
    const before = run.sentRecordOf(last)
    return (
      run.messageTypeOf(before).isStatusUpdate && run.delayMsOf(before) === 0 && run.arrivalOrLossOf(before) === last
    )
  }

  /** An action gets a row unless it sends a request from the client, which has a row as a message. */
  private readAction(event: number): void {
    const [sent] = effectsOf(this.run, event, this.options.depth).sent
    if (sent === undefined || this.run.from(sent).role !== 'client') this.add(event)
  }

  /** A timer, a broken connection or a restart has a row if it leads to a message or a state that is shown. */
  private readOther(event: number): void {
    const { run, repetitions } = this
    const { depth } = this.options
    const isTimer = run.trace.type[event] === RECORD.timer
    if (isTimer && isFoldedTimer(run, event, depth)) return
    const effects = effectsOf(run, event, depth)
    const part = run.from(event)
    // A rank is the importance of a state change, from 1 up. Except at Wire, minor changes give a timer no row.
    const minRank = depth === 3 || !isTimer ? 1 : MAJOR_RANK
    const states = effects.states.filter(
      (i) => run.from(i).program === part.program && stateChangeRank(run, i) >= minRank,
    )
    const sent = effects.sent.filter((i) => this.isShownAtDepth(i))
    if (states.length === 0 && sent.length === 0) return
    const shownMessages = sent.filter((i) => this.passesFilter(i))
    const shownStates = states.filter((state) => this.showsStatesOf(run.from(state)))
    if (this.isLaneHidden(part) || shownMessages.length + shownStates.length === 0) return this.hidden.push(event)
    const isRepeated = (i: number): boolean =>
      run.arrivalOrLossOf(i) >= 0 && repetitions.isRepeated(run.arrivalOrLossOf(i))
    const isSignificant = shownStates.some((state) => repetitions.isSignificantChange(state))
    const isRoutine = !isSignificant && shownMessages.length > 0 && shownMessages.every(isRepeated)
    this.add(event, isTimer && (isRoutine || repetitions.isOneOfMany(event)))
  }

  /** Appends an event to the current closed fold, or else starts a row for it, preceded by a pause after a long gap. */
  private add(event: number, isRepetition = false): void {
    const { events, run } = this
    const continuesFold = isRepetition && this.foldStart >= 0
    if (!continuesFold) this.foldStart = isRepetition ? event : -1
    const isOpen = isRepetition && this.options.openFolds.includes(this.foldStart)
    if (continuesFold && !isOpen) return events.push(event)
    const before = events.length > 0 ? events.at(events.length - 1) : this.first
    if ((run.trace.at[event] as number) - (run.trace.at[before] as number) >= PAUSE_MS) this.startRow(ROW_KIND.pause)
    if (isOpen) this.foldEnds.set(this.foldStart, event)
    if (isOpen && !continuesFold) this.startRow(ROW_KIND.heading)
    this.startRow(isRepetition && !isOpen ? ROW_KIND.fold : ROW_KIND.events)
    events.push(event)
    if (!isRepetition || isOpen || isClientEvent(run, event))
      for (const part of this.participantsOf(event)) this.useLane(part)
  }

  private startRow(kind: number): void {
    this.starts.push(this.events.length)
    this.kinds.push(kind)
  }

  /** The parts on whose lanes the row of an event stands. An action stands on the first program that it changes. */
  participantsOf(event: number): readonly TraceParticipant[] {
    const { run } = this
    if (run.sentRecordOf(event) >= 0) return [run.from(event), run.to(event)]
    if ((run.trace.from[event] as number) >= 0) return [run.from(event)]
    const { states, sent } = effectsOf(run, event, this.options.depth)
    const [first] = [...states.toSorted((a, b) => stateChangeRank(run, b) - stateChangeRank(run, a)), ...sent]
    const candidates = [...(first === undefined ? [] : [run.from(first)]), CLIENT, MASTER]
    return [candidates.find((one) => !this.isLaneHidden(one)) ?? CLIENT]
  }

  private useLane(part: TraceParticipant): void {
    getOrAdd(this.lanes, this.laneOf(part), () => ({ part, rows: 0 })).rows += 1
  }

  /** Index of the row of the last event at or before a record; -1 if there is none. */
  rowAt(record: number): number {
    return this.starts.lastAtMost(this.events.lastAtMost(record))
  }

  /** Index of the row that has an event, or -1. */
  rowOf(event: number): number {
    return this.events.at(this.events.lastAtMost(event)) === event ? this.rowAt(event) : -1
  }

  /** The events of a row up to a cursor. */
  eventsOf(row: number, cursor: number): Int32Array {
    const end = row + 1 < this.starts.length ? this.starts.at(row + 1) : this.events.length
    return this.events.data.subarray(this.starts.at(row), Math.min(end, this.events.lastAtMost(cursor) + 1))
  }

  /** Where Next stops for a row: after the states that it causes, but before the next row and before `end`. */
  stopOf(row: number, end: number): number {
    const last = this.eventsOf(row, end - 1).at(-1) as number
    const k = this.events.lastAtMost(last) + 1
    const limit = Math.min(end, k < this.events.length ? this.events.at(k) : Infinity)
    return Math.min(effectsOf(this.run, last, this.options.depth).last, limit - 1)
  }
}
