/** What breaks off the row that is being played, and a pause that ends by itself. */
import type { App } from '../app.ts'
import { isLive } from '../live/live.ts'
import { showsFlow } from '../session/flow.ts'
import { currentBranch, type Session } from '../session/session.ts'
import { targetAhead, targetOf } from './target.ts'

/** Whether the cursor has moved, or the run was switched or edited. */
export function isInterrupted(session: Session, before: Session): boolean {
  if (session.cursor !== before.cursor || session.current !== before.current) return true
  // `epoch` also rises when a run only grows: to the present of a live cluster, or in search of its target.
  const grows = isLive(session) || targetOf(session)?.isFinal === false
  return !grows && currentBranch(session).epoch !== before.branches[before.current]?.epoch
}

/** Pauses. The returned function plays on, unless the pause has reached the target or the user has done something. */
export function suspendPlayback({ store, intents, panels, playback }: App): (() => void) | undefined {
  const { playing, playUntil } = store.getState()
  if (!playing || isLive(store.getState())) return undefined
  intents.setPlaying(false)
  const paused = store.getState()
  return () => {
    const now = store.getState()
    const isBusy = now.playing || panels.getState().dialog || playback.status.getState().clock
    const isEdited = currentBranch(now).undo !== currentBranch(paused).undo
    if (isBusy || isEdited || now.cursor !== paused.cursor || now.selection !== paused.selection) return
    if (playUntil !== null) intents.playUntil(playUntil)
    else if (targetOf(now) === targetAhead(now) || showsFlow(now)) intents.setPlaying(true)
  }
}
