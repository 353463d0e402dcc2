/**
 * Stores which events (arrivals, losses, timers, actions) each row of the sequence diagram shows. Events are indexes of
 * trace records. A pause is a gap in time, and a fold a row of collapsed repetitions that the user can open.
 *
 *     events     [381, 453, 460, 529, 533, 625]           ascending
 *     rowStarts  [0,      1,     1,      3,    5]         each row's first index in `events`
 *     kinds      [events, pause, events, fold, events]    453, 460: two hops of one status; 529, 533: ping and pong
 *
 * A hop is one leg of a relayed status update. An `IntColumn` is a growing array of integers, and its `lastAtMost(x)`
 * is the index of the last value <= x, or -1.
 */
import { getOrAdd } from '#base/collections.ts'
import { reportedState } from '#model/trace/messageParts.ts'
import { IntColumn } from '#facts/trace/columns.ts'
import { FIRST_UPDATE_STEP, shownStepOf } from '#facts/trace/launchStep.ts'
import { DEPTH } from '#facts/records/depths.ts'
import { effectsOf } from '#facts/records/effects.ts'
import type { TraceParticipant } from '#facts/records/participants.ts'
import type { AsideKind, Asides } from './asides.ts'
import { phaseOfEvent } from './detailPhases.ts'
import { isPing, routineOf } from './routine.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import { PAUSE_MS, Spans } from './spans.ts'
import type { Phase } from './types.ts'
import type { Visibility } from './visibility.ts'
import { isCreation, TRANSIENT_ROLES, workFinishedBy, workMs } from './work.ts'

/** A `foldHeading` is the title row of an open fold. Like a `pause`, it has no events of its own. */
type RowKind = 'events' | 'pause' | 'fold' | 'foldHeading' | 'aside'

/** The events behind the one line of an aside. While it is collapsed, only the first of them is in a row. */
export interface AsideLine {
  readonly kind: AsideKind
  readonly events: number[]
}

interface Options {
  /** The first event of each fold that the user has opened. */
  readonly openFolds?: readonly number[]
  readonly asides?: Asides | null
  readonly foldsAsides?: boolean
  readonly followsLaunch?: boolean
}

export interface LaneUse {
  /** The first participant that the lane stands for. */
  readonly participant: TraceParticipant
  /** Number of rows that touch the lane. */
  rows: number
}

export class RowList {
  readonly run: RunIndex
  /** The zoom level and filters, which decide on the lane of each sender and receiver (participant). */
  readonly visibility: Visibility
  /** The start of the range of the trace that this list covers. It need not be an event. */
  readonly firstRecord: number
  readonly kinds: RowKind[] = []
  /** The lanes (lifelines) that the rows touch, by id. */
  readonly lanes = new Map<string, LaneUse>()
  readonly phases: Phase[] = []
  readonly spans: Spans
  /** By their first event. */
  readonly asideLines = new Map<number, AsideLine>()
  /** The events of all collapsed asides. */
  readonly collapsedEvents = new IntColumn()
  private readonly currentAsides = new Map<AsideKind, AsideLine>()
  private readonly options: Options
  private readonly events = new IntColumn()
  private readonly rowStarts = new IntColumn()
  /** The last event of each open fold, by its first. */
  private readonly openFoldEnds = new Map<number, number>()
  /** The first event of the fold that the last row belongs to, if any. */
  private currentFoldStart: number | null = null

  constructor(visibility: Visibility, firstRecord: number, options: Options = {}) {
    this.run = visibility.run
    this.visibility = visibility
    this.firstRecord = firstRecord
    this.options = options
    this.spans = new Spans(this)
  }

  get endsInFold(): boolean {
    return this.currentFoldStart !== null || this.kinds.at(-1) === 'aside'
  }

  get lastEvent(): number | undefined {
    return this.events.data[this.events.length - 1]
  }

  addRow(event: number): void {
    this.currentFoldStart = null
    this.addPauseBefore(event)
    const above = this.phases.at(-1) ?? 'other'
    const phase = phaseOfEvent(this.run, event, above)
    const startsPhase = phase !== above && !this.options.asides?.kindOf(event)
    // A round's last declines can arrive after its launch has begun.
    const goesOn = (kind: AsideKind): boolean => kind === 'events' || (kind === 'declines' && phase !== 'offer')
    if (startsPhase) for (const kind of this.currentAsides.keys()) if (!goesOn(kind)) this.currentAsides.delete(kind)
    this.startRow('events', startsPhase ? phase : above)
    this.events.push(event)
    this.countLanesOf(event)
  }

  /** The kind of aside into which a record collapses, if any. */
  asideOf(record: number): AsideKind | null {
    return (this.options.foldsAsides && this.options.asides?.kindOf(record)) || null
  }

  /**
   * Each kind of aside has one line in a phase, and the client's events have one in all. Expanded, the rows stand at
   * their true times.
   */
  addToAside(event: number, kind: AsideKind): void {
    const line = getOrAdd(this.currentAsides, kind, () => ({ kind, events: [] }))
    const isFirst = line.events.push(event) === 1
    const isOpen = this.options.openFolds?.includes(line.events[0] as number)
    if (!isOpen) this.collapsedEvents.push(event)
    if (!isFirst) return isOpen ? this.addRow(event) : undefined
    this.asideLines.set(event, line)
    this.currentFoldStart = null
    if (isOpen) {
      this.addPauseBefore(event)
      this.startRow('foldHeading')
    }
    this.startRow(isOpen ? 'events' : 'aside')
    this.events.push(event)
    this.countLanesOf(event)
  }

  /** Whether a message is one of steps 9 to 12, each of which has its own row. */
  isRelayStep(sent: number): boolean {
    return this.launchStateOf(sent) === 'TASK_RUNNING'
  }

  /** TASK_STARTING leaves those numbers to TASK_RUNNING. */
  hidesStepOf(sent: number): boolean {
    return this.launchStateOf(sent) === 'TASK_STARTING'
  }

  private launchStateOf(sent: number): string | undefined {
    const { trace } = this.run
    if (!this.options.followsLaunch || this.visibility.depth !== DEPTH.messages) return undefined
    return shownStepOf(trace, sent) >= FIRST_UPDATE_STEP ? reportedState(trace, sent) : undefined
  }

  /** Adds the next hop of a relayed status update to the last row. */
  appendHop(arrival: number): void {
    this.events.push(arrival)
    this.countLane(this.run.to(arrival))
  }

  /** A closed fold is one row for all its events. An open fold is a heading, and then a row for each event. */
  addToFold(event: number): void {
    // As a fold, pings would cut a bar in two, with a pause and a stop.
    const cutsBar = this.visibility.depth === DEPTH.wire && this.currentFoldStart === null && this.spans.hasOpenBar
    if (cutsBar && this.options.foldsAsides && this.options.asides && isPing(this.run, event))
      return this.addToAside(event, 'pings')
    // What follows from one step ends with that step. Only repetitions are folded across pauses.
    const isAfterPause = this.run.timeOf(event) - this.run.timeOf(this.lastEvent ?? event) >= PAUSE_MS
    if (isAfterPause && this.visibility.depth === DEPTH.inside && this.isFollowUp(this.currentFoldStart))
      this.currentFoldStart = null
    const startsFold = this.currentFoldStart === null
    this.currentFoldStart ??= event
    if (this.options.openFolds?.includes(this.currentFoldStart)) {
      this.addPauseBefore(event)
      if (startsFold) this.startRow('foldHeading')
      this.startRow('events')
      this.openFoldEnds.set(this.currentFoldStart, event)
      this.countLanesOf(event)
    } else if (startsFold) {
      this.addPauseBefore(event)
      this.startRow('fold')
      if (this.isFollowUp(event)) this.countLanesOf(event)
    }
    this.events.push(event)
  }

  /** Whether an event only tells the client or the allocator of a step. Alone in its fold, it is drawn as an arrow. */
  isFollowUp(event: number | null): boolean {
    const routine = event === null ? null : routineOf(this.run, event)
    return routine === 'events' || (routine === 'allocator' && this.visibility.depth === DEPTH.inside)
  }

  private addPauseBefore(event: number): void {
    const { run } = this
    const gapMs = run.timeOf(event) - run.timeOf(this.eventAbove(this.kinds.length))
    // The row that ends a bar says how long it took.
    const explainedMs = gapMs >= PAUSE_MS && workFinishedBy(run, event) ? workMs(run, event) : 0
    if (gapMs - explainedMs >= PAUSE_MS) this.startRow('pause')
  }

  private startRow(kind: RowKind, phase = this.phases.at(-1) ?? 'other'): void {
    this.phases.push(phase)
    this.rowStarts.push(this.events.length)
    this.kinds.push(kind)
  }

  private countLanesOf(event: number): void {
    const { run, visibility } = this
    for (const participant of visibility.participantsOf(event)) {
      this.countLane(participant)
      this.spans.touch(participant, event)
    }
    // A fault, such as a power failure, can end lifelines that no message of the chapter touches.
    if (run.isMessage(event) || !(run.trace.typeOf(event) === 'action' || isCreation(run, event))) return
    for (const machine of effectsOf(run, event, DEPTH.wire).states.map((state) => run.from(state)))
      if (TRANSIENT_ROLES.has(machine.role) && visibility.showsStatesOf(machine)) this.countLane(machine)
  }

  private countLane(participant: TraceParticipant): void {
    getOrAdd(this.lanes, this.visibility.laneOf(participant), () => ({ participant, rows: 0 })).rows += 1
  }

  /** Index of the row of the last event at or before a record; -1 if there is none. */
  lastRowUntil(record: number): number {
    return this.rowStarts.lastAtMost(this.events.lastAtMost(record))
  }

  /** Index of the row that has an event, or -1. */
  rowOfEvent(event: number): number {
    return this.events.includes(event) ? this.lastRowUntil(event) : -1
  }

  /** Whether an event has a row, and is not in a closed fold. */
  hasOwnRow(event: number): boolean {
    return this.kinds[this.rowOfEvent(event)] === 'events'
  }

  /** A pause or a heading has no events, so for those it is the first event of the row below. */
  firstEventOf(row: number): number {
    return this.events.at(this.rowStarts.at(row))
  }

  /** The last event above a row, or else the list's first record. A collapsed aside does not interrupt a pause. */
  eventAbove(row: number): number {
    if (this.kinds[row - 1] === 'aside') return this.eventAbove(row - 1)
    const index = row < this.rowStarts.length ? this.rowStarts.at(row) : this.events.length
    return this.events.data[index - 1] ?? this.firstRecord
  }

  /** The first shown event after a record, or Infinity. */
  eventAfter(record: number): number {
    const eventIndex = this.events.lastAtMost(record) + 1
    return eventIndex < this.events.length ? this.events.at(eventIndex) : Infinity
  }

  /** The `radius` events before an event, and as many from that event on. */
  eventsAround(event: number, radius: number): Int32Array {
    const eventIndex = this.events.lastAtMost(event)
    return this.events.data.subarray(
      Math.max(0, eventIndex - radius),
      Math.min(this.events.length, eventIndex + radius),
    )
  }

  /** The events of a row up to the record `cursor`. */
  eventsOf(row: number, cursor: number): Int32Array {
    const end = row + 1 < this.rowStarts.length ? this.rowStarts.at(row + 1) : this.events.length
    return this.events.data.subarray(this.rowStarts.at(row), Math.min(end, this.events.lastAtMost(cursor) + 1))
  }

  eventsOfOpenFold(headingRow: number, cursor: number): Int32Array {
    const last = Math.min(cursor, this.openFoldEnds.get(this.firstEventOf(headingRow)) as number)
    return this.events.data.subarray(this.rowStarts.at(headingRow), this.events.lastAtMost(last) + 1)
  }

  /** Where playback stops for a row: at the last record that it causes, but before the next row and `rangeEnd`. */
  nextButtonStopOf(row: number, rangeEnd: number): number {
    const lastEventOfRow = this.eventsOf(row, rangeEnd - 1).at(-1) as number
    const limit = Math.min(rangeEnd, this.eventAfter(lastEventOfRow))
    return Math.min(effectsOf(this.run, lastEventOfRow, this.visibility.depth).last, limit - 1)
  }
}
