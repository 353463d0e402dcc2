import type { App } from '#store/app.ts'
import { revise } from '#store/session/revise.ts'
import { currentBranch } from '#store/session/session.ts'
import { showOutcome } from '../acting/perform.ts'

/** Puts back the actions that the branch has left out, as one step of Undo, and plays to the result of the last one. */
export function keepLaterActions(app: App): void {
  const { store, playback, opener } = app
  const { document, leftOut = [] } = currentBranch(store.getState())
  const [firstMs, lastMs] = [leftOut[0]?.atMs, leftOut.at(-1)?.atMs]
  if (firstMs === undefined || lastMs === undefined) return
  playback.deselectRow()
  if (store.getState().cursor.at >= firstMs) playback.seekTime(firstMs - 1)
  if (revise(opener.writer, { ...document, actions: [...(document.actions ?? []), ...leftOut] }))
    showOutcome(app, lastMs)
}
