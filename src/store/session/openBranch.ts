/** Opens a changed scenario, such as a suggested fix, as a new branch: a variant of the run beside the original. */
import type { LinkPosition } from '#model/link/types.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import type { App } from '../app.ts'
import type { BranchName } from './branchName.ts'
import { unusedBranchId, createBranch, ifValid, PAUSED_AND_DESELECTED, switchToNewChild } from './branches.ts'
import { seekToLinkPosition } from '../links/linkPosition.ts'
import { playToOutcome } from '../playback/outcome.ts'
import { currentBranch, type Branch, type Cursor } from './session.ts'

/** Where the branch opens: paused at a record of its run, or playing up to the time of its change's effect. */
export type BranchPosition = { readonly position: LinkPosition } | { readonly atMs: number }

/** A cursor with only a time. Its record (`ordinal`) is filled in once the worker has simulated that far. */
const cursorAtTime = (at: number): Cursor => ({ ordinal: -1, at })

/** For a change in the past, playback starts this long before its effect, to include the offer for the launch. */
const LEAD_MS = 1200

/**
 * Playback starts just before the runs diverge, at the change. If that is before the cursor, it skips the wait for the
 * effect: with the cursor at 60 s, a change at 0 s that has its effect at 30 s plays from 28.8 s.
 */
function playbackStart(parent: Branch, cursor: Cursor, divergesAtMs: number, effectAtMs: number): Cursor {
  if (effectAtMs < divergesAtMs) return cursorAtTime(effectAtMs) // The runs are still alike there: nothing to play.
  const lastSharedMs = Math.max(0, divergesAtMs - 1)
  const isPastChange = divergesAtMs < cursor.at
  if (isPastChange && effectAtMs - LEAD_MS > lastSharedMs) return cursorAtTime(effectAtMs - LEAD_MS)
  return divergesAtMs === 0 ? cursorAtTime(0) : { ordinal: parent.trace.ordinalAt(lastSharedMs), at: lastSharedMs }
}

/** Opens the document as a child of the current branch. An invalid one changes nothing; its issues are returned. */
export function openBranch(app: App, document: ScenarioDocument, name: BranchName, target: BranchPosition) {
  const { writer } = app.opener
  const { session } = writer
  return ifValid(document, (parsed) => {
    const parent = currentBranch(session)
    const divergesAtMs = identicalUntilMs(parent.document, document)
    const cursor =
      'position' in target
        ? { ordinal: target.position.ordinal, at: target.position.at }
        : playbackStart(parent, session.cursor, divergesAtMs, target.atMs)
    const branch: Branch = {
      ...createBranch(unusedBranchId(writer), name, parsed),
      // The parent's records stay on the screen until the worker replaces them.
      trace: parent.trace.fork(parent.trace.count),
      forkedAtMs: Math.min(Math.floor(cursor.at), divergesAtMs),
      cursor,
    }
    switchToNewChild(writer, branch, PAUSED_AND_DESELECTED)
    if ('position' in target) void seekToLinkPosition(app.opener, target.position)
    else if (target.atMs >= divergesAtMs) playToOutcome(app, { worksAtMs: target.atMs })
  })
}
