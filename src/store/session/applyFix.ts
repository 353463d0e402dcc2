/** Applies a suggested fix, and plays to the moment at which it works. */
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import type { App } from '../app.ts'
import { isLive } from '../live/live.ts'
import { playToOutcome } from '../playback/outcome.ts'
import { sessionForAction } from '../playback/selectedRow.ts'
import type { BranchName } from './branchName.ts'
import { openBranch, withNewActionsAfter } from './openBranch.ts'
import { hasSeenFuture } from './seen.ts'
import { currentBranch } from './session.ts'

/**
 * A fix that acts now is an action like any other, and creates a branch only where that would. A fix that changes the
 * past always does, and so does one in a lesson or a live session, whose run is not the user's to change.
 */
export function applyFix(app: App, changed: ScenarioDocument, name: BranchName, worksAtMs: number): void {
  const session = app.store.getState()
  const { document } = currentBranch(session)
  const changesPast = identicalUntilMs(document, changed) < Math.floor(session.cursor.at)
  const isOwnRun = !isLive(session) && app.panels.getState().lesson === null
  const acting = sessionForAction(app)
  if (changesPast || !isOwnRun || hasSeenFuture(acting)) {
    const actsNow = identicalUntilMs(document, changed) >= Math.floor(acting.cursor.at)
    const fixed = actsNow ? app.intents.leaveOutLater(acting, changed) : { document: changed, leftOut: [] }
    if (openBranch(app, fixed.document, name, { atMs: worksAtMs }))
      app.opener.writer.setBranch(app.store.getState().current, { leftOut: fixed.leftOut })
    return
  }
  app.playback.deselectRow()
  if (app.intents.applyAction(withNewActionsAfter(session.cursor, document, changed), name))
    playToOutcome(app, { worksAtMs })
}
