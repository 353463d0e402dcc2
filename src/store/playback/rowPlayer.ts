/**
 * Plays and steps through a run by the rows of the sequence diagram. A row's "stop" is the trace record (by index,
 * `ordinal`) on which the cursor lands. A "flight" is the animation of the row's arrow, after which the cursor moves.
 * The worker simulates concurrently: it has reached `simulatedUntilMs`, and `halted` is set once the run has ended.
 */
import type { PlaybackStop } from '#derive/overview/chapter.ts'
import type { App } from '../app.ts'
import { isLive, liveStore } from '../live/live.ts'
import type { DiagramCode } from '../session/diagramCode.ts'
import { currentBranch, type Cursor, type Session } from '../session/session.ts'

/** Real ms at speed 1 in the Overview (the least detailed diagram): an arrow is animated, then playback waits. */
export const FLIGHT_MS = 700
export const REST_MS = 350
/** Speed factor by depth, relative to the Overview: a detailed row has less to read. */
const SPEED_BY_DEPTH = { 1: 1.25, 2: 2, 3: 2 } as const
/** Records after the cursor in which the next row is searched. */
const SEARCH_RECORDS = 20_000
/** A run without a new row for so many virtual ms has become quiet; Play then skips `SKIP_MS` at a time. */
const QUIET_MS = 600_000
const SKIP_MS = 120_000
/** Rows left until a live run's present or `playUntil`: above `hurry` playback speeds up, at `jump` it skips. */
const BACKLOG = { hurry: 15, jump: 60 }

export type Host = Pick<App, 'store' | 'intents' | 'playback' | 'opener' | 'reducedMotion'>

/** Whether the user follows a live run: its end moves on, so playing waits there instead of stopping. */
export function isFollowed(session: Session): boolean {
  return liveStore.getState().follows && isLive(session)
}

/**
 * Whether the run has not been simulated beyond the cursor. After an edit, later records belong to the former run, so
 * the cursor waits. A large cluster writes more records within one millisecond than are simulated ahead: the cursor
 * moves on through them.
 */
function isSimulationBehind(session: Session): boolean {
  const { simulatedUntilMs, halted, trace } = currentBranch(session)
  if (halted !== null || simulatedUntilMs > session.cursor.at) return false
  const next = session.cursor.ordinal + 1
  return next >= trace.count || (trace.at[next] as number) > simulatedUntilMs
}

function speedFactor({ speed, view }: Session): number {
  return view.figure === 'overview' ? speed : speed * SPEED_BY_DEPTH[view.depth]
}

export class RowPlayer {
  private timer: ReturnType<typeof setTimeout> | null = null
  /** Whether Next was pressed before the next row was simulated. */
  private isStepPending = false
  private isOwnSeek = false
  /** The cursor for which more records were last requested, so that the worker is asked only once. */
  private searchedFrom: Cursor | null = null
  private readonly app: Host
  private readonly diagram: DiagramCode

  constructor(app: Host, diagram: DiagramCode) {
    this.app = app
    this.diagram = diagram
  }

  /** Advances the cursor whenever `session.playing` is set, until the returned function is called. */
  start(): () => void {
    const { store, intents } = this.app
    const unsubscribe = store.subscribe((session, before) => this.onChange(session, before))
    this.diagram.followInstanceAtCursor(store.getState(), intents)
    this.proceed()
    return () => {
      unsubscribe()
      this.cancel()
    }
  }

  step(direction: 1 | -1): void {
    this.app.intents.setPlaying(false)
    this.finishFlight()
    this.isStepPending = direction === 1
    if (direction === 1) return this.proceed()
    const session = this.app.store.getState()
    this.seek(this.diagram.stopsIn(session).previousStop(session.cursor.ordinal)?.ordinal ?? -1)
  }

  replay(): void {
    this.app.intents.setPlaying(false)
    this.finishFlight()
    const session = this.app.store.getState()
    const stops = this.diagram.stopsIn(session)
    const stop = stops.previousStop(session.cursor.ordinal + 1)
    if (!stop) return
    this.seek(stops.previousStop(stop.ordinal)?.ordinal ?? -1)
    this.animateRow(stop, speedFactor(session))
  }

  /** Ends the current animation if something else has moved the cursor or changed the run, then continues. */
  private onChange(session: Session, before: Session): void {
    if (this.isOwnSeek || session.branchIds.length === 0) return
    const isEdited = !isLive(session) && currentBranch(session).epoch !== before.branches[before.current]?.epoch
    const isOtherDepth = session.view.depth !== before.view.depth || session.view.figure !== before.view.figure
    if (session.cursor !== before.cursor || session.current !== before.current || isEdited) this.cancel()
    else if ((before.playing && !session.playing) || isOtherDepth) this.finishFlight()
    const hasOpened =
      (before.opening && !session.opening) || (before.replayTarget ?? null) !== (session.replayTarget ?? null)
    if (isOtherDepth || hasOpened) this.diagram.followInstanceAtCursor(this.app.store.getState(), this.app.intents)
    // Let other subscribers run first: a lesson may pause playback, or set `playUntil` from the new records.
    if (session.cursor === before.cursor && session.playing) queueMicrotask(() => this.proceed())
    else this.proceed()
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
    this.isOwnSeek = true
    this.app.intents.seek({ ordinal: last, at: Math.max(at, trace.at[last] ?? 0) })
    this.isOwnSeek = false
  }

  private after(ms: number, next: () => void): void {
    this.timer = setTimeout(() => {
      this.timer = null
      next()
    }, ms)
  }

  private animateRow(stop: PlaybackStop, speed: number): void {
    const isMotionReduced = this.app.reducedMotion()
    const arrive = (): void => {
      this.seek(stop.ordinal)
      this.cancel()
      const { playing, playUntil } = this.app.store.getState()
      if (playUntil !== null && stop.ordinal >= playUntil) this.app.intents.setPlaying(false)
      else if (playing) this.after((isMotionReduced ? FLIGHT_MS + REST_MS : REST_MS) / speed, () => this.proceed())
    }
    if (isMotionReduced) return arrive()
    this.after(FLIGHT_MS / speed, arrive)
    this.app.playback.pace.setState({ flight: { stop, durationMs: FLIGHT_MS / speed } })
  }

  /** Starts the next row, if one is wanted and known. Called again whenever the run grows. */
  private proceed(): void {
    const session = this.app.store.getState()
    const { playing, playUntil, cursor } = session
    const wantsNextRow = (playing || this.isStepPending) && this.timer === null
    if (!wantsNextRow || session.branchIds.length === 0 || isSimulationBehind(session)) return
    const { trace, halted, simulatedUntilMs } = currentBranch(session)
    const isSimulated = (ordinal: number): boolean =>
      ordinal < trace.count && (halted !== null || (trace.at[ordinal] as number) <= simulatedUntilMs)
    const found = this.diagram.stopsIn(session).nextStop(cursor.ordinal)
    const stop = found && isSimulated(found.ordinal) ? found : null
    const hasTarget = playing && playUntil !== null
    const isDetailed = session.view.figure !== 'overview'
    // `playUntil` lies inside the next row: animate that row, but stop at `playUntil`.
    if (hasTarget && isDetailed && stop) {
      const isTargetBeforeStop = cursor.ordinal < playUntil && playUntil < stop.ordinal
      if (isTargetBeforeStop && trace.at[stop.ordinal] === trace.at[playUntil])
        return this.animateRow({ ...stop, ordinal: playUntil }, speedFactor(session))
    }
    // No row comes before `playUntil`, so there is nothing left to animate.
    if (hasTarget && isSimulated(playUntil) && (stop?.ordinal ?? Infinity) > playUntil)
      return this.app.playback.jumpToRecord(Math.max(playUntil, cursor.ordinal))
    if (isFollowed(session) && playing) return this.followLive(stop)
    if (!stop) return this.handleNoNextRow()
    this.isStepPending = false
    // The Overview never speeds up: it has few rows, and all of them matter.
    const backlog = hasTarget && isDetailed ? this.backlog(stop, playUntil) : []
    const catchUpFactor = Math.max(1, backlog.length / BACKLOG.hurry)
    this.animateRow(backlog[BACKLOG.jump - 1] ?? stop, speedFactor(session) * catchUpFactor)
  }

  /** The stops from `stop` up to the ordinal `until`, at most `BACKLOG.jump` of them. */
  private backlog(stop: PlaybackStop | null, until: number): readonly PlaybackStop[] {
    const stops = this.diagram.stopsIn(this.app.store.getState())
    const found: PlaybackStop[] = []
    for (
      let next = stop;
      next && next.ordinal <= until && found.length < BACKLOG.jump;
      next = stops.nextStop(next.ordinal)
    )
      found.push(next)
    return found
  }

  private followLive(stop: PlaybackStop | null): void {
    const session = this.app.store.getState()
    const { trace, halted } = currentBranch(session)
    const { length } = this.backlog(stop, Infinity)
    if (stop && length < BACKLOG.jump)
      return this.animateRow(stop, speedFactor(session) * Math.max(1, length / BACKLOG.hurry))
    // The last record of a live run only marks its present end, and is replaced when the run grows.
    const newest = trace.count - 2
    const at = trace.at[trace.count - 1] ?? 0
    if (halted !== null && (newest > session.cursor.ordinal || at > session.cursor.at)) this.seek(newest, at)
  }

  /** No row follows in the simulated part: simulates further, moves on, or pauses because nothing changes any more. */
  private handleNoNextRow(): void {
    const { store, intents, playback, opener } = this.app
    const { cursor, playing } = store.getState()
    const { trace, halted, scenario } = currentBranch(store.getState())
    const last = trace.count - 1
    if (halted === null && last < cursor.ordinal + SEARCH_RECORDS - 1) {
      if (this.searchedFrom !== cursor) opener.writer.simulateUpTo(cursor.ordinal + SEARCH_RECORDS)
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
    // Pause with the reason `quiet`. If playback had already paused itself at this cursor, skip ahead first.
    const isPausedHere = playback.pace.getState().pause?.cursor === cursor
    if (halted !== null) this.seek(last, cursor.at)
    else if (isPausedHere) this.seek(trace.ordinalAt(cursor.at + SKIP_MS), cursor.at + SKIP_MS)
    intents.setPlaying(false)
    if (halted === null || halted === 'quiet')
      playback.pace.setState({ pause: { reason: 'quiet', cursor: store.getState().cursor } })
  }
}
