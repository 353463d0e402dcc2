/**
 * What the page offers while it shows the past: Return, and a note that an action will create a branch. Lessons,
 * presentations, comparisons, embeds and live sessions move playback back and forth themselves, so there only a selected
 * row or chapter counts as the past.
 */
import type { App } from '../app.ts'
import { isLive } from '../live/live.ts'
import { advanceFurthestPosition, hasSeenFuture } from '../session/seen.ts'
import { currentBranch, type Cursor, isAwaitingLink } from '../session/session.ts'
import { isRecordSimulated } from '../session/simulated.ts'
import { rewindForAction, selectedCursor } from './selectedRow.ts'

type Stores = Pick<App, 'store' | 'panels'>

/** Whether the user has moved playback to before the furthest moment seen. */
export function isRewound({ store, panels }: Stores): boolean {
  const session = store.getState()
  if (!hasSeenFuture(session) || session.opening || isAwaitingLink(session)) return false
  const { lesson, presenting } = panels.getState()
  const isGuided = lesson !== null || presenting
  return !isGuided && session.comparedWith === null && !session.embed && !isLive(session)
}

export function offersReturn(app: Stores): boolean {
  const session = app.store.getState()
  return selectedCursor(session) !== null || (!session.playing && isRewound(app))
}

/** Where Return leads. Null while that record is not simulated, as after a reload. */
export function returnPosition(app: Stores): Cursor | null {
  const session = app.store.getState()
  if (!isRewound(app)) return session.cursor
  const branch = currentBranch(session)
  return isRecordSimulated(branch, branch.seen) ? advanceFurthestPosition(session) : null
}

export function returnFromPast(app: App): void {
  app.playback.deselectRow()
  if (!isRewound(app)) return
  const position = returnPosition(app)
  if (position) app.playback.pauseAt(position)
  else void app.page.goto(currentBranch(app.store.getState()).seen)
}

/** Where an action would create a branch: at the selected moment, or at the playback position. Null if it would not. */
export function branchPoint(app: Stores): Cursor | 'playback' | null {
  const selected = rewindForAction(app)
  if (selected) return hasSeenFuture(app.store.getState(), selected) ? selected : null
  return isRewound(app) ? 'playback' : null
}
