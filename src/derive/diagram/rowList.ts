/**
 * Decides which events (arrivals, losses, timers, actions) of a chapter, one episode of the run, get a row in the
 * sequence diagram at the zoom levels (depths) Messages, Inside and Wire. Stores only ordinals, the indexes of trace
 * records; rows.ts adds the texts. A fold is a row of collapsed repetitions that can be opened. A lane is a lifeline.
 *
 *     events   [381, 453, 460, 529, 533, 625]           ordinals, ascending
 *     starts   [0,      1,     1,      3,    5]         each row's first index in `events`
 *     kinds    [events, pause, events, fold, events]    453, 460: two hops of one status; 529, 533: ping and pong
 */
import { getOrAdd } from '#base/collections.ts'
import { type Depth, RECORD } from '#model/trace/records.ts'
import { ByteColumn, IntColumn } from '../trace/columns.ts'
import { DEPTH } from './depths.ts'
import { effectsOf, causingEventOf, isHiddenTimer } from './effects.ts'
import { isPartOfAgent, laneIdAtDepth, type TraceParticipant, parseParticipant } from './participants.ts'
import { isClientEvent, isLateOrCopy, Repetitions } from './repetitions.ts'
import type { RunIndex } from './runIndex.ts'
import { stateChangeRank, MAJOR_RANK, MINOR_RANK } from './stateMarks.ts'
import { isRetried } from './statusUpdates.ts'
import type { FollowFilter } from './followFilter.ts'

/** `pause` and `foldHeading`, the row above those of an open fold, have no events of their own. */
export const ROW_KIND = { events: 0, pause: 1, fold: 2, foldHeading: 3 } as const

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
  /** The first participant that the lane stands for. */
  readonly participant: TraceParticipant
  rows: number
}

function isTimelyUpdate(run: RunIndex, event: number): boolean {
  const isDelivered = run.trace.type[event] === RECORD.delivered
  return isDelivered && run.messageTypeOf(event).isStatusUpdate && !isLateOrCopy(run, event)
}

export class RowList {
  readonly events = new IntColumn(INITIAL_CAPACITY)
  readonly starts = new IntColumn(INITIAL_CAPACITY)
  readonly kinds = new ByteColumn(INITIAL_CAPACITY)
  /** The events that have no row only because of the user's filters. */
  private readonly hidden = new IntColumn(INITIAL_CAPACITY)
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
  /** The first event of the fold that the last row belongs to, if any. */
  private foldStart: number | null = null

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
      this.repetitions.observeRecord(i)
      if (revealed.size > 0 && revealed.has(i) && type[i] !== RECORD.sent) this.addRow(i)
      else if (type[i] === RECORD.delivered || type[i] === RECORD.lost) this.readMessage(i)
      else if (type[i] === RECORD.action) this.readAction(i)
      else if (type[i] === RECORD.exited || (type[i] === RECORD.state && this.run.restarts.has(i))) this.readOther(i)
      else if (type[i] === RECORD.timer && this.run.trace.timerEventOf(i) === 'fired') this.readOther(i)
    }
    return this
  }

  /** Lanes go to agents in the order in which this method is first asked about them. */
  laneOf(participant: TraceParticipant): string {
    if (!isPartOfAgent(participant)) return laneIdAtDepth(participant, this.options.depth)
    if (this.agentsWithLane.size < MAX_AGENTS) this.agentsWithLane.add(participant.program)
    return this.agentsWithLane.has(participant.program) ? laneIdAtDepth(participant, this.options.depth) : 'agents'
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

  private isLaneHidden(participant: TraceParticipant): boolean {
    const { hiddenLanes, depth } = this.options
    if (hiddenLanes.length === 0) return false
    if (hiddenLanes.includes(laneIdAtDepth(participant, depth))) return true
    return hiddenLanes.includes('agents') && this.laneOf(participant) === 'agents'
  }

  /** Whether a message passes the user's filters: the hidden lanes, and the followed app or instance. */
  private passesFilter(sent: number): boolean {
    const { run, hidden } = this
    const { followFilter, depth, hiddenLanes } = this.options
    if (this.isLaneHidden(run.from(sent)) || this.isLaneHidden(run.to(sent))) return false
    if (!followFilter) return true
    // Avoids decoding most bodies: a relayed status or a call to the allocator is hidden if its cause was hidden.
    const isRelay =
      run.to(sent).role === 'allocator' || (run.messageTypeOf(sent).kind === 'status' && !run.from(sent).framework)
    const cause = isRelay && hiddenLanes.length === 0 ? causingEventOf(run, sent, depth) : -1
    if (cause >= 0 && hidden.at(hidden.lastAtMost(cause)) === cause) return false
    return followFilter.acceptsMessage(sent)
  }

  /** Whether a message has a row once it has arrived. */
  showsMessage(sent: number): boolean {
    if (!this.isShownAtDepth(sent)) return false
    if (!this.options.followFilter) return this.passesFilter(sent)
    return getOrAdd(this.filterCache, sent, () => this.passesFilter(sent))
  }

  /** Whether the changes of a state machine are shown on its lane. */
  showsStatesOf(participant: TraceParticipant): boolean {
    return !this.isLaneHidden(participant) && (this.options.followFilter?.acceptsParticipant(participant) ?? true)
  }

  /** Handles a message's arrival or loss: hides it, folds it, appends it to the last row, or gives it a new row. */
  private readMessage(event: number): void {
    const { run, repetitions } = this
    const sent = run.trace.link[event] as number
    if (!this.isShownAtDepth(sent)) return
    if (!this.passesFilter(sent)) return this.hidden.push(event)
    if (repetitions.observeMessage(event, this.options.depth)) this.addToFold(event)
    else if (this.isNextHopOfLastRow(event)) {
      this.events.push(event)
      this.useLane(run.to(event))
    } else this.addRow(event)
  }

  /** At Messages, the hops of a status update share one row as long as each arrives on time. */
  private isNextHopOfLastRow(event: number): boolean {
    const { run, events } = this
    if (this.options.depth !== DEPTH.messages || this.foldStart !== null || !isTimelyUpdate(run, event)) return false
    const last = events.at(events.length - 1)
    return isTimelyUpdate(run, last) && causingEventOf(run, run.sentRecordOf(event), DEPTH.messages) === last
  }

  /** An action gets a row unless it sends a request from the client, which has a row as a message. */
  private readAction(event: number): void {
    const [sent] = effectsOf(this.run, event, this.options.depth).sent
    if (sent === undefined || this.run.from(sent).role !== 'client') this.addRow(event)
  }

  /** A timer, a broken connection or a restart has a row if it leads to a message or a state that is shown. */
  private readOther(event: number): void {
    const { run, repetitions } = this
    const { depth } = this.options
    const isTimer = run.trace.type[event] === RECORD.timer
    if (isTimer && isHiddenTimer(run, event, depth)) return
    const effects = effectsOf(run, event, depth)
    const participant = run.from(event)
    // A rank is the importance of a state change. Except at Wire, minor changes give a timer no row.
    const minRank = depth === DEPTH.wire || !isTimer ? MINOR_RANK : MAJOR_RANK
    const states = effects.states.filter(
      (i) => run.from(i).program === participant.program && stateChangeRank(run, i) >= minRank,
    )
    const sent = effects.sent.filter((i) => this.isShownAtDepth(i))
    if (states.length === 0 && sent.length === 0) return
    const shownMessages = sent.filter((i) => this.passesFilter(i))
    const shownStates = states.filter((state) => this.showsStatesOf(run.from(state)))
    if (this.isLaneHidden(participant) || shownMessages.length + shownStates.length === 0)
      return this.hidden.push(event)
    if (isTimer && repetitions.observeTimer(event, shownMessages, shownStates)) this.addToFold(event)
    else this.addRow(event)
  }

  private addRow(event: number): void {
    this.foldStart = null
    this.addPauseBefore(event)
    this.startRow(ROW_KIND.events)
    this.events.push(event)
    this.useLanesOf(event)
  }

  /** A closed fold is one row for all its events. An open fold is a heading, and then a row for each event. */
  private addToFold(event: number): void {
    const startsFold = this.foldStart === null
    this.foldStart ??= event
    if (this.options.openFolds.includes(this.foldStart)) {
      this.addPauseBefore(event)
      if (startsFold) this.startRow(ROW_KIND.foldHeading)
      this.startRow(ROW_KIND.events)
      this.foldEnds.set(this.foldStart, event)
      this.useLanesOf(event)
    } else if (startsFold) {
      this.addPauseBefore(event)
      this.startRow(ROW_KIND.fold)
      // A fold of a single event for the client is drawn as an arrow.
      if (isClientEvent(this.run, event)) this.useLanesOf(event)
    }
    this.events.push(event)
  }

  private addPauseBefore(event: number): void {
    const gapMs = this.run.timeOf(event) - this.run.timeOf(this.eventBefore(this.events.length))
    if (gapMs >= PAUSE_MS) this.startRow(ROW_KIND.pause)
  }

  private startRow(kind: number): void {
    this.starts.push(this.events.length)
    this.kinds.push(kind)
  }

  /** The participants on whose lanes an event's row stands. An action stands on the first program that it changes. */
  participantsOf(event: number): readonly TraceParticipant[] {
    const { run } = this
    if (run.isMessage(event)) return [run.from(event), run.to(event)]
    if ((run.trace.from[event] as number) >= 0) return [run.from(event)]
    const { states, sent } = effectsOf(run, event, this.options.depth)
    const [first] = [...states.toSorted((a, b) => stateChangeRank(run, b) - stateChangeRank(run, a)), ...sent]
    const candidates = [...(first === undefined ? [] : [run.from(first)]), CLIENT, MASTER]
    return [candidates.find((one) => !this.isLaneHidden(one)) ?? CLIENT]
  }

  private useLanesOf(event: number): void {
    for (const participant of this.participantsOf(event)) this.useLane(participant)
  }

  private useLane(participant: TraceParticipant): void {
    getOrAdd(this.lanes, this.laneOf(participant), () => ({ participant, rows: 0 })).rows += 1
  }

  /** Index of the row of the last event at or before a record; -1 if there is none. */
  rowAt(record: number): number {
    return this.starts.lastAtMost(this.events.lastAtMost(record))
  }

  /** Index of the row that has an event, or -1. */
  rowOf(event: number): number {
    return this.events.at(this.events.lastAtMost(event)) === event ? this.rowAt(event) : -1
  }

  /** Whether an event has a row, and is not in a closed fold. */
  hasOwnRow(event: number): boolean {
    const row = this.rowOf(event)
    return row >= 0 && this.kinds.at(row) === ROW_KIND.events
  }

  /** For a pause or a heading: the first event of the row below. */
  firstEventOf(row: number): number {
    return this.events.at(this.starts.at(row))
  }

  /** The event before an index of `events`, or else the chapter's first record. */
  eventBefore(position: number): number {
    return position > 0 ? this.events.at(position - 1) : this.first
  }

  /** The first shown event after a record, or Infinity. */
  eventAfter(record: number): number {
    const position = this.events.lastAtMost(record) + 1
    return position < this.events.length ? this.events.at(position) : Infinity
  }

  hiddenCountAt(cursor: number): number {
    return this.hidden.lastAtMost(cursor) + 1
  }

  /** The events of a row up to a cursor. */
  eventsOf(row: number, cursor: number): Int32Array {
    const end = row + 1 < this.starts.length ? this.starts.at(row + 1) : this.events.length
    return this.events.data.subarray(this.starts.at(row), Math.min(end, this.events.lastAtMost(cursor) + 1))
  }

  /** Where the Next button stops for a row: after the row's effects, but before the next row and before `end`. */
  stopOf(row: number, end: number): number {
    const last = this.eventsOf(row, end - 1).at(-1) as number
    const limit = Math.min(end, this.eventAfter(last))
    return Math.min(effectsOf(this.run, last, this.options.depth).last, limit - 1)
  }
}
