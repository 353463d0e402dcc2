/** Plays and steps through a run by the rows of the Overview. */
import type { Overview, Stop } from '#derive/overview/chapter.ts'
import type { App } from '../app.ts'
import { isLive } from '../live/live.ts'
import { currentBranch, type Cursor, type Session } from '../session/session.ts'
import { isFollowed, type RowSteps } from './playback.ts'

/** Real ms at speed 1: a message travels, then its row rests. */
export const FLIGHT_MS = 700
export const REST_MS = 350
/** Records after the cursor in which the next row is searched. */
const SEARCH_RECORDS = 20_000
/** A run without a new row for so many virtual ms has become quiet; Play then skips `SKIP_MS` at a time. */
const QUIET_MS = 600_000
const SKIP_MS = 120_000
/** Rows that a followed live cluster may be ahead before playing speeds up, and before it jumps to the present. */
const BACKLOG = { hurry: 15, jump: 60 }

type Host = Pick<App, 'store' | 'intents' | 'playback' | 'opener' | 'reducedMotion'>

export class RowPlayer implements RowSteps {
  private timer: ReturnType<typeof setTimeout> | null = null
  /** Whether Next was pressed before the next row was simulated. */
  private isStepPending = false
  private isSeeking = false
  private searchedFrom: Cursor | null = null
  private readonly app: Host
  private readonly overview: () => Overview

  constructor(app: Host, overview: () => Overview) {
    this.app = app
    this.overview = overview
  }

  /** Takes over playing and stepping; returns a function that hands them back. */
  start(): () => void {
    const { store, playback } = this.app
    playback.stepByRows(this)
    const unsubscribe = store.subscribe((session, before) => this.onChange(session, before))
    this.proceed()
    return () => {
      unsubscribe()
      this.cancel()
      playback.stepByRows(null)
    }
  }

  step(by: 1 | -1): void {
    this.app.intents.setPlaying(false)
    this.finishFlight()
    this.isStepPending = by === 1
    if (by === 1) return this.proceed()
    const { playback, store } = this.app
    playback.land(this.overview().previousStop(store.getState().cursor.ordinal)?.ordinal ?? -1)
  }

  replay(): void {
    this.app.intents.setPlaying(false)
    this.finishFlight()
    const overview = this.overview()
    const stop = overview.previousStop(this.app.store.getState().cursor.ordinal + 1)
    if (!stop) return
    this.app.playback.land(overview.previousStop(stop.ordinal)?.ordinal ?? -1)
    this.fly(stop, this.app.store.getState().speed)
  }

  private onChange(session: Session, before: Session): void {
    if (this.isSeeking) return
    const isEdited = !isLive(session) && currentBranch(session).epoch !== currentBranch(before).epoch
    if (session.cursor !== before.cursor || session.current !== before.current || isEdited) this.cancel()
    else if (before.playing && !session.playing) this.finishFlight()
    this.proceed()
  }

  private cancel(): void {
    if (this.timer !== null) clearTimeout(this.timer)
    this.timer = null
    this.isStepPending = false
    if (this.app.playback.pace.getState().flight) this.app.playback.pace.setState({ flight: null })
  }

  private finishFlight(): void {
    const { flight } = this.app.playback.pace.getState()
    if (flight) this.seek(flight.stop.ordinal)
    this.cancel()
  }

  private seek(ordinal: number, at = 0): void {
    const { trace } = currentBranch(this.app.store.getState())
    const last = Math.min(ordinal, trace.count - 1)
    this.isSeeking = true
    this.app.intents.seek({ ordinal: last, at: Math.max(at, trace.at[last] ?? 0) })
    this.isSeeking = false
  }

  private after(ms: number, next: () => void): void {
    this.timer = setTimeout(() => {
      this.timer = null
      next()
    }, ms)
  }

  private fly(stop: Stop, speed: number): void {
    const isStill = this.app.reducedMotion()
    const arrive = (): void => {
      this.seek(stop.ordinal)
      this.cancel()
      const { playing, playUntil } = this.app.store.getState()
      if (playUntil !== null && stop.ordinal >= playUntil) this.app.intents.setPlaying(false)
      else if (playing) this.after((isStill ? FLIGHT_MS + REST_MS : REST_MS) / speed, () => this.proceed())
    }
    if (isStill) return arrive()
    this.after(FLIGHT_MS / speed, arrive)
    this.app.playback.pace.setState({ flight: { stop, durationMs: FLIGHT_MS / speed } })
  }

  /** Starts the next row, if one is wanted and known. Called again whenever the run grows. */
  private proceed(): void {
    const session = this.app.store.getState()
    const { playing, playUntil, cursor, speed } = session
    if (this.timer !== null || !(playing || this.isStepPending) || this.app.playback.isBehind(cursor)) return
    const { trace, halted, aheadMs } = currentBranch(session)
    const isKnown = (ordinal: number): boolean =>
      ordinal < trace.count && (halted !== null || (trace.at[ordinal] as number) <= aheadMs)
    const found = this.overview().nextStop(cursor.ordinal)
    const stop = found && isKnown(found.ordinal) ? found : null
    if (playing && playUntil !== null && isKnown(playUntil) && (stop?.ordinal ?? Infinity) > playUntil)
      return this.app.playback.land(Math.max(playUntil, cursor.ordinal))
    if (isFollowed(session) && playing) return this.followLive(stop)
    if (!stop) return this.passQuiet()
    this.isStepPending = false
    this.fly(stop, speed)
  }

  private followLive(stop: Stop | null): void {
    const session = this.app.store.getState()
    const { trace, halted } = currentBranch(session)
    const overview = this.overview()
    let backlog = 0
    for (let next = stop; next && backlog < BACKLOG.jump; next = overview.nextStop(next.ordinal)) backlog += 1
    if (stop && backlog < BACKLOG.jump) return this.fly(stop, session.speed * Math.max(1, backlog / BACKLOG.hurry))
    // The last record of a live run only marks its present end, and is replaced when the run grows.
    const present = trace.count - 2
    const at = trace.at[trace.count - 1] ?? 0
    if (halted !== null && (present > session.cursor.ordinal || at > session.cursor.at)) this.seek(present, at)
  }

  /** No row follows in the simulated part: simulates further, moves on, or pauses because nothing changes any more. */
  private passQuiet(): void {
    const { store, intents, playback, opener } = this.app
    const { cursor, playing } = store.getState()
    const { trace, halted, scenario } = currentBranch(store.getState())
    const last = trace.count - 1
    if (halted === null && last < cursor.ordinal + SEARCH_RECORDS - 1) {
      if (this.searchedFrom !== cursor) opener.writer.reach(cursor.ordinal + SEARCH_RECORDS)
      this.searchedFrom = cursor
      return
    }
    this.isStepPending = false
    const endMs = trace.at[last] ?? 0
    const isQuiet = endMs - cursor.at >= QUIET_MS && scenario.actions.every(({ atMs }) => atMs <= endMs)
    if (halted === null && !isQuiet) {
      this.seek(last)
      if (playing) this.after(REST_MS, () => this.proceed())
      return
    }
    const isPausedHere = playback.pace.getState().pause?.cursor === cursor
    if (halted !== null) this.seek(last, cursor.at)
    else if (isPausedHere) this.seek(trace.ordinalAt(cursor.at + SKIP_MS), cursor.at + SKIP_MS)
    intents.setPlaying(false)
    if (halted === null || halted === 'quiet')
      playback.pace.setState({ pause: { reason: 'quiet', cursor: store.getState().cursor } })
  }
}
