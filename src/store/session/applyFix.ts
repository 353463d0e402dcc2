/** Applies a suggested fix, and plays to the moment at which it works. */
import { editsBetween } from '#views/compare/edits.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import type { App } from '../app.ts'
import { isLive } from '../live/live.ts'
import { playToOutcome } from '../playback/outcome.ts'
import { sessionForAction } from '../playback/selectedRow.ts'
import type { BranchName } from './branchName.ts'
import { showsFlow } from './flow.ts'
import { openBranch, withNewActionsAfter } from './openBranch.ts'
import { hasSeenFuture } from './seen.ts'
import { currentBranch } from './session.ts'

/**
 * Flow plays on after a fix was tested at `askedAtMs`. If the fix only acts from then on, its actions move to now, by
 * `delayMs`. One that changes anything earlier stays as it was tested.
 */
function withNewActionsFrom(nowMs: number, askedAtMs: number, before: ScenarioDocument, tested: ScenarioDocument) {
  const { left: added, right: replaced, keys } = editsBetween(tested, before)
  const firstMs = Math.min(...added.map(({ atMs = 0 }) => atMs))
  const changesPast = replaced.length > 0 || keys.length > 0 || firstMs < askedAtMs
  const delayMs = nowMs - firstMs
  if (!tested.actions || changesPast || delayMs <= 0) return { changed: tested, delayMs: 0 }
  const moved = added.map((action) => ({ ...action, atMs: (action.atMs ?? 0) + delayMs }))
  const actions = [...tested.actions.filter((action) => !added.includes(action)), ...moved]
  return { changed: { ...tested, actions }, delayMs }
}

/**
 * A fix that acts now is an action like any other, and creates a branch only where that would. A fix that changes the
 * past always does, and so does one in a lesson or a live session, whose run is not the user's to change.
 */
export function applyFix(
  app: App,
  tested: ScenarioDocument,
  name: BranchName,
  workedAtMs: number,
  askedAtMs = 0,
): void {
  if (showsFlow(app.store.getState())) app.playback.completeRow()
  const session = app.store.getState()
  const { document } = currentBranch(session)
  const { changed, delayMs } = showsFlow(session)
    ? withNewActionsFrom(Math.floor(session.cursor.at), askedAtMs, document, tested)
    : { changed: tested, delayMs: 0 }
  const worksAtMs = workedAtMs + delayMs
  const changesPast = identicalUntilMs(document, changed) < Math.floor(session.cursor.at)
  const isOwnRun = !isLive(session) && app.panels.getState().lesson === null
  const acting = isLive(session) ? session : sessionForAction(app)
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
