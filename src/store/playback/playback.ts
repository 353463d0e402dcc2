/** Moves the cursor along the diagram's time axis: playing, single steps, beats. */
import { type Axis, FOLDED } from '#derive/diagram/axis.ts'
import { diagramModel, type DiagramModel } from '#derive/diagram/model.ts'
import type { Marks } from '#derive/diagram/marks.ts'
import { plannedEndMs } from '#derive/timeline/runEnd.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { type LaunchSteps, launchStepsIn } from './launchSteps.ts'
import { makePace } from './pace.ts'
import type { Intents } from '../session/intents.ts'
import { isLive, live } from '../live/live.ts'
import { currentBranch, type Cursor, type Session, type SessionStore } from '../session/session.ts'

export interface Timeline {
  readonly trace: TraceStore
  readonly marks: Marks
  readonly axis: Axis
  readonly launchSteps: LaunchSteps
}

/** Zoom commands of the diagram that is on the screen. */
export interface Lens {
  /** Zooms in or out around the pointer, the selection or the cursor. */
  readonly zoom: (factor: number) => void
  /** Shows the whole run; if it is already shown, returns to a readable scale at the cursor. */
  readonly fit: () => void
  /** Zooms to the part of the axis between two moments. */
  readonly show: (from: Cursor, to: Cursor) => void
}

/** Steps of the Overview, which replace those along the time axis while it is on the screen. */
export interface RowSteps {
  readonly step: (by: 1 | -1) => void
  readonly replay: () => void
}

/** Interval of the jumps that replace smooth playing under reduced motion, in ms at speed 1; never shorter. */
export const DISCRETE_MS = 700

/**
 * A followed live cluster may produce more messages than anybody can watch. Records that take up to `BACKLOG_MS` of playing
 * are played at the chosen speed; a longer backlog is reduced by a factor of e every `CATCH_UP_MS`.
 */
const BACKLOG_MS = 15_000
const CATCH_UP_MS = 2000

export class Playback {
  readonly pace = makePace()
  private rows: RowSteps | null = null
  private through: Lens | null = null
  private shared: DiagramModel | null = null
  /** Last computed position of the cursor on the axis. Recomputed if the axis was stretched differently since. */
  private place: { cursor: Cursor; y: number; axis: Axis; stretch: number } | null = null
  private waitedMs = 0
  private readonly store: SessionStore
  private readonly intents: Intents

  constructor(store: SessionStore, intents: Intents) {
    this.store = store
    this.intents = intents
  }

  /** Called by the diagram when it appears, and with null when it is removed. */
  lookThrough(lens: Lens | null): void {
    this.through = lens
  }

  /** Called by the Overview when it appears, and with null when it is removed. */
  stepByRows(rows: RowSteps | null): void {
    this.rows = rows
  }

  /** Plays the last step again. */
  replay(): void {
    if (this.rows) return this.rows.replay()
    const { ordinal } = this.store.getState().cursor
    if (ordinal < 0) return
    this.step(-1)
    this.intents.playUntil(ordinal)
  }

  get lens(): Lens | null {
    return this.through
  }

  /** Sets the timeline shared by both diagrams in comparison mode; null: the view's own. */
  share(model: DiagramModel | null): void {
    this.shared = model
  }

  /** The diagram model of the current branch and view, up to date with the trace. */
  timeline(): Timeline {
    const session = this.store.getState()
    const { trace, scenario } = currentBranch(session)
    const { marks, axis } = this.shared?.trace === trace ? this.shared : diagramModel(trace, scenario, session.view)
    return { trace, marks, axis, launchSteps: launchStepsIn(trace) }
  }

  /** Moves to the record of the next or previous mark and stops playing; a fold counts as one mark. */
  step(by: 1 | -1): void {
    if (this.rows) return this.rows.step(by)
    this.intents.setPlaying(false)
    const target = by === 1 ? this.after() : this.before()
    if (target) this.intents.seek(target, true)
  }

  private after(): Cursor | null {
    const { marks, axis, trace } = this.timeline()
    const { cursor } = this.store.getState()
    let k = axis.markAtCursor(cursor) + 1
    while (k + 1 < axis.length && axis.segment.at(k) === FOLDED && axis.segment.at(k + 1) === FOLDED) k += 1
    if (k < axis.length) return { ordinal: marks.ord.at(k), at: marks.at(k) }
    return cursor.ordinal < trace.count - 1 ? lastOf(trace) : null
  }

  private before(): Cursor | null {
    const { marks, axis } = this.timeline()
    const { cursor } = this.store.getState()
    let k = axis.markAtCursor(cursor)
    const onIt = marks.ord.at(k) === cursor.ordinal && cursor.at <= marks.at(k)
    if (onIt) k -= 1
    while (k > 0 && axis.segment.at(k) === FOLDED && axis.segment.at(k + 1) === FOLDED) k -= 1
    if (k < 0) return null
    return { ordinal: marks.ord.at(k), at: marks.at(k) }
  }

  toStart(): void {
    this.intents.setPlaying(false)
    this.intents.seek({ ordinal: -1, at: 0 })
  }

  /** Moves to the end of the scenario, or to the last simulated record if that is later. */
  toEnd(): void {
    const { trace, scenario, halted, aheadMs } = currentBranch(this.store.getState())
    const endMs = plannedEndMs(scenario)
    if (halted === null && endMs > aheadMs) return this.seekTime(endMs)
    this.intents.setPlaying(false)
    this.intents.seek(lastOf(trace))
  }

  /** Moves to a virtual time and stops playing. If that is not simulated yet, the cursor finds its record later. */
  seekTime(atMs: number): void {
    if (atMs <= 0) return this.toStart()
    const { trace, halted, aheadMs } = currentBranch(this.store.getState())
    const at = halted === null || halted === 'quiet' ? atMs : Math.min(atMs, aheadMs)
    this.intents.setPlaying(false)
    this.intents.seek({ ordinal: trace.ordinalAt(halted === null ? Math.min(at, aheadMs) : at), at })
  }

  /** Ordinal at which the next of the twelve steps arrives, skipping folded ones; null if it is not simulated yet. */
  nextLaunchStep(): number | null {
    const { launchSteps, marks, axis } = this.timeline()
    const { cursor } = this.store.getState()
    const found = launchSteps.next(cursor.ordinal, (ordinal) => shown(marks, axis, ordinal))
    return found < 0 ? null : found
  }

  /** Plays to the next beat and stops there; a second call on the way jumps to it. */
  playLaunchStep(reducedMotion: boolean): void {
    if (this.rows) return this.rows.step(1)
    const { playUntil, playing } = this.store.getState()
    const target = playing && playUntil !== null ? playUntil : this.nextLaunchStep()
    if (target === null) return this.intents.setPlaying(true)
    if (!reducedMotion && !(playing && playUntil !== null)) return this.intents.playUntil(target)
    this.land(target)
  }

  previousLaunchStep(): void {
    if (this.rows) return this.rows.step(-1)
    const { launchSteps, marks, axis } = this.timeline()
    const { cursor } = this.store.getState()
    const found = launchSteps.previous(cursor.ordinal, (ordinal) => shown(marks, axis, ordinal))
    if (found < 0) this.toStart()
    else this.land(found)
  }

  /** Moves the cursor to a record and stops playing. */
  land(ordinal: number): void {
    const { trace } = currentBranch(this.store.getState())
    this.intents.setPlaying(false)
    const to = Math.max(-1, Math.min(ordinal, trace.count - 1))
    this.intents.seek({ ordinal: to, at: to < 0 ? 0 : (trace.at[to] as number) })
  }

  /** Returns to the start if the cursor is at the end of a finished run, so that Play replays it. */
  rewindAtEnd(): void {
    const session = this.store.getState()
    const { halted, trace } = currentBranch(session)
    if (halted !== null && session.cursor.ordinal >= trace.count - 1) this.intents.seek({ ordinal: -1, at: 0 })
  }

  /** One frame of playing. `wallMs`: real time since the last frame. */
  advance(wallMs: number): void {
    const { playing, cursor, playUntil } = this.store.getState()
    if (!playing || this.isBehind(cursor)) return
    const { axis } = this.timeline()
    const { place } = this
    const isThere = place?.cursor === cursor && place.axis === axis && place.stretch === axis.stretch
    const from = isThere ? place.y : axis.yOf(cursor)
    const y = axis.playStep(from, wallMs, this.paceAt(from, axis))
    const next = axis.cursorAt(y)
    if (playUntil !== null && next.ordinal >= playUntil) return this.land(playUntil)
    if (y >= axis.endY) return this.arriveAtEnd(next)
    this.place = { cursor: next, y, axis, stretch: axis.stretch }
    this.intents.seek(next)
  }

  /** Speed of playing at a height: the chosen one, or more if a followed live run is far ahead. */
  private paceAt(y: number, axis: Axis): number {
    const session = this.store.getState()
    if (!isFollowed(session)) return session.speed
    const backlogMs = axis.wallAt(axis.endY) - axis.wallAt(y)
    return Math.max(session.speed, (backlogMs - BACKLOG_MS) / CATCH_UP_MS)
  }

  /**
   * Whether the run has not been simulated beyond the cursor. After an edit, later records belong to the former run, so
   * the cursor waits. A large cluster writes more records within one millisecond than are simulated ahead: the cursor
   * moves on through them.
   */
  isBehind(cursor: Cursor): boolean {
    const { aheadMs, halted, trace } = currentBranch(this.store.getState())
    if (halted !== null || aheadMs > cursor.at) return false
    const next = cursor.ordinal + 1
    return next >= trace.count || (trace.at[next] as number) > aheadMs
  }

  /** Stops playing if the run has ended. Otherwise waits at the last record, since the worker simulates from the cursor on. */
  private arriveAtEnd(last: Cursor): void {
    const session = this.store.getState()
    if (currentBranch(session).halted !== null && !isFollowed(session)) this.toEnd()
    else if (last.at > session.cursor.at) this.intents.seek(last)
  }

  /** One frame of playing under reduced motion: jumps from mark to mark, `DISCRETE_MS` apart. */
  advanceDiscrete(wallMs: number): void {
    const { playing, speed, playUntil, cursor } = this.store.getState()
    if (!playing || this.isBehind(cursor)) return
    this.waitedMs += wallMs * Math.min(1, speed)
    if (this.waitedMs < DISCRETE_MS) return
    this.waitedMs = 0
    const { axis } = this.timeline()
    const y = axis.yOf(cursor)
    const pace = this.paceAt(y, axis)
    if (pace > speed) return this.intents.seek(axis.cursorAt(axis.playStep(y, DISCRETE_MS, pace)))
    const target = this.after()
    if (!target) {
      const session = this.store.getState()
      if (currentBranch(session).halted !== null && !isFollowed(session)) this.intents.setPlaying(false)
    } else if (playUntil !== null && target.ordinal >= playUntil) this.land(playUntil)
    else if (target.ordinal > cursor.ordinal) this.intents.seek(target)
  }

  /** Scrolls the cursor along the axis by px of the diagram. */
  scrollBy(px: number): void {
    const { axis } = this.timeline()
    const y = Math.min(axis.endY, Math.max(0, axis.yOf(this.store.getState().cursor) + px))
    this.intents.setPlaying(false)
    this.intents.seek(axis.cursorAt(y))
  }
}

/** Whether the user follows a live run: its end moves on, so playing waits there instead of stopping. */
export function isFollowed(session: Session): boolean {
  return live.getState().follows && isLive(session)
}

function shown(marks: Marks, axis: Axis, ordinal: number): boolean {
  const k = marks.markOf(ordinal)
  return k >= 0 && axis.segment.at(k) !== FOLDED
}

function lastOf(trace: TraceStore): Cursor {
  const last = trace.count - 1
  return { ordinal: last, at: last < 0 ? 0 : (trace.at[last] as number) }
}
