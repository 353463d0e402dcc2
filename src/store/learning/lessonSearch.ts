/**
 * Moves playback to the moment at which a lesson pauses next. The worker simulates only a little ahead of the cursor,
 * so we first ask it for more records until the trace contains that moment.
 */
import type { Moment } from '#model/lesson/document.ts'
import type { App } from '../app.ts'
import { waitForSession } from '../links/opening.ts'
import { currentBranch, type Cursor, type Session } from '../session/session.ts'

/** Virtual ms to search for a record that matches a pattern: longer than the master's timeouts for an agent. */
const SEARCH_WINDOW_MS = 1_200_000
const MAX_RECORDS = 500_000
/** Records that are requested at a time. */
const BATCH = 5000
/** Real ms after which playback towards a moment is cut short by a jump. */
const MAX_PLAY_MS = 3000

/** `cancelled`: the user has moved, edited or opened something else meanwhile. `missing`: the run lacks the moment. */
export type SearchResult = Cursor | 'cancelled' | 'missing'

/**
 * Whether the user has moved the cursor. A cursor that was set to a time before the worker had simulated that far gets
 * its record later, which is not a move.
 */
function hasMoved(session: Session, from: Cursor): boolean {
  const { ordinal, at } = session.cursor
  return at !== from.at || (ordinal !== from.ordinal && ordinal !== currentBranch(session).trace.ordinalAt(at))
}

/** Has the worker simulate on until `find` returns a position. `moment` only limits how far to search. */
export async function simulateUntil(
  { store, opener, panels }: App,
  find: () => Cursor | null,
  moment?: Moment,
): Promise<SearchResult> {
  const { cursor, current, workspace } = store.getState()
  const { epoch } = currentBranch(store.getState()) // Changes with each edit of the scenario.
  const { lesson } = panels.getState()
  const isPattern = moment !== undefined && 'type' in moment
  const endMs = isPattern ? Math.max(cursor.at, moment.fromMs ?? 0) + SEARCH_WINDOW_MS : Infinity
  const result = (): SearchResult | null => {
    const session = store.getState()
    const branch = currentBranch(session)
    const isSameRun = session.workspace === workspace && session.current === current && branch.epoch === epoch
    if (!isSameRun || hasMoved(session, cursor) || panels.getState().lesson !== lesson) return 'cancelled'
    const isSearchExhausted =
      branch.halted !== null || branch.simulatedUntilMs > endMs || branch.trace.count - cursor.ordinal > MAX_RECORDS
    return find() ?? (isSearchExhausted ? 'missing' : null)
  }
  await waitForSession(opener.writer, () => {
    if (result() !== null) return true
    opener.writer.lookAhead.simulateUpTo(currentBranch(store.getState()).trace.count + BATCH)
    return false
  })
  return result() ?? 'cancelled'
}

/** Plays up to a later moment. */
export function playTo(app: App, stop: Cursor): void {
  if (app.reducedMotion() || stop.ordinal <= app.store.getState().cursor.ordinal) return app.playback.pauseAt(stop)
  app.intents.playUntil(stop.ordinal)
  setTimeout(() => {
    const { playing, playUntil } = app.store.getState()
    if (playing && playUntil === stop.ordinal) app.playback.pauseAt(stop)
  }, MAX_PLAY_MS)
}
