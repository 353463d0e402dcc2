/** While an action plays, the screen shows passing states, such as "waiting for the allocator". Its result is shared. */
import type { App } from '../app.ts'
import { isLive } from '../live/live.ts'
import { type Branch, selectsMoment } from '../session/session.ts'
import { waitForRecords } from '../session/waitForRecords.ts'
import { targetAhead } from './target.ts'

/** False if the user has paused, or has selected a row: they then mean that moment. */
export function isPlayingToResult({ store, panels }: App): boolean {
  const session = store.getState()
  const { playing, playUntil, selection } = session
  if (!playing || playUntil !== null || selectsMoment(selection) || isLive(session)) return false
  return panels.getState().lesson === null && targetAhead(session)?.change !== undefined
}

/** Pauses, and moves to the result once it is certain. */
export async function pauseAtComingResult({ store, intents, playback, opener }: App, signal?: AbortSignal) {
  intents.setPlaying(false)
  const need = { until: ({ target }: Branch) => target?.isFinal !== false }
  if (!(await waitForRecords(opener.writer, need, { ...(signal && { signal }), endsOnSeek: true }))) return
  const ordinal = targetAhead(store.getState())?.ordinal
  if (typeof ordinal === 'number') playback.pauseAtResult(ordinal)
}
