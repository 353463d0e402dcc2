/**
 * Moves playback to where a guided lesson pauses next. The lesson describes that place as a `Moment`: a time, a
 * record's index or a pattern for a record. We resolve it to a `Cursor`: a virtual time (`at`) and the index of a trace
 * record (`ordinal`). The worker simulates only a little ahead of playback, so we request records until it is found.
 */
import type { Moment } from '#model/lesson/document.ts'
import type { App } from '../app.ts'
import { waitForSession } from '../links/opening.ts'
import { currentBranch, type Cursor, type Session } from '../session/session.ts'

/** Virtual ms to search for a record that matches a pattern: longer than the master's timeouts for an agent. */
const SEARCH_WINDOW_MS = 1_200_000
const MAX_SEARCHED_RECORDS = 500_000
const RECORDS_PER_REQUEST = 5000
/** Real ms after which playback towards a moment is cut short by a jump. */
const MAX_PLAY_MS = 3000

/** `cancelled`: the user has moved, edited or opened something else meanwhile. `missing`: the run lacks the moment. */
export type SearchResult = Cursor | 'cancelled' | 'missing'

/**
 * Whether the user has moved the cursor. If a cursor is ahead of the simulation, its ordinal changes by itself to the
 * last record at its time as the records arrive. That does not count as a move.
 */
function hasMoved(session: Session, from: Cursor): boolean {
  const { ordinal, at } = session.cursor
  return at !== from.at || (ordinal !== from.ordinal && ordinal !== currentBranch(session).trace.ordinalAt(at))
}

/** Returns a test of whether the user has since moved, edited the scenario, or opened another run or lesson. */
function watchForInterruption({ store, panels }: App): () => boolean {
  const before = store.getState()
  const { lesson } = panels.getState()
  return () => {
    const now = store.getState()
    // A workspace is an opened scenario, and `current` its shown variant (branch). An edit raises the branch's `epoch`.
    const isOtherRun = now.workspace !== before.workspace || now.current !== before.current
    const isEdited = currentBranch(now).epoch !== currentBranch(before).epoch
    return isOtherRun || isEdited || hasMoved(now, before.cursor) || panels.getState().lesson !== lesson
  }
}

/** Keeps the worker simulating until `find` returns a cursor. `moment` only limits how far to search. */
export async function simulateUntil(app: App, find: () => Cursor | null, moment?: Moment): Promise<SearchResult> {
  const { writer } = app.opener // Holds the page's current state (`session`), and drives the worker.
  const start = writer.session.cursor
  const isInterrupted = watchForInterruption(app)
  // A pattern, such as `{ type: 'task' }`, may never match. Other moments are times or ordinals, and need no window.
  const endMs = moment && 'type' in moment ? Math.max(start.at, moment.fromMs ?? 0) + SEARCH_WINDOW_MS : Infinity
  const resultSoFar = (): SearchResult | null => {
    if (isInterrupted()) return 'cancelled'
    const { halted, simulatedUntilMs, trace } = currentBranch(writer.session)
    const isExhausted =
      halted !== null || simulatedUntilMs > endMs || trace.count - start.ordinal > MAX_SEARCHED_RECORDS
    return find() ?? (isExhausted ? 'missing' : null)
  }
  // The callback runs now, and again whenever the session changes, as it does when records arrive.
  await waitForSession(writer, () => {
    const isDone = resultSoFar() !== null
    if (!isDone) writer.lookAhead.simulateUpTo(currentBranch(writer.session).trace.count + RECORDS_PER_REQUEST)
    return isDone
  })
  return resultSoFar() ?? 'cancelled'
}

/** Plays up to `target`. Jumps there instead if it is not ahead, if animations are off, or once it takes too long. */
export function playTo(app: App, target: Cursor): void {
  if (app.reducedMotion() || target.ordinal <= app.store.getState().cursor.ordinal) return app.playback.pauseAt(target)
  app.intents.playUntil(target.ordinal)
  setTimeout(() => {
    const { playing, playUntil } = app.store.getState()
    if (playing && playUntil === target.ordinal) app.playback.pauseAt(target)
  }, MAX_PLAY_MS)
}
