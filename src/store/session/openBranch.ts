/**
 * Opens a changed scenario, such as a suggested fix, as a new branch: a variant of the run beside the original (its
 * parent). Both runs are identical until the change first acts; that is the time at which they diverge.
 */
import type { LinkPosition } from '#model/link/types.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { identicalUntilMs } from '#model/scenario/edit.ts'
import type { App } from '../app.ts'
import type { BranchName } from './branchName.ts'
import { unusedBranchId, createBranch, ifValid, PAUSED_AND_DESELECTED, switchToNewChild } from './branches.ts'
import { seekToLinkPosition } from '../links/linkPosition.ts'
import { playToOutcome } from '../playback/outcome.ts'
import { acceptOrReport } from './refusal.ts'
import { currentBranch, type Branch, type Cursor } from './session.ts'

export type BranchPosition =
  /** The branch opens paused at this trace record. */
  | { readonly position: LinkPosition }
  /** The branch plays up to this virtual time, such as the time at which a fix lets a task launch. */
  | { readonly atMs: number }
  /** The branch opens paused at this virtual time. */
  | { readonly pausedAtMs: number }

/** A cursor with only a time. Its record (`ordinal`) is filled in once the worker has simulated that far. */
const cursorAtTime = (at: number): Cursor => ({ ordinal: -1, at })

/** How much is played when playback skips ahead to a launch: enough to show the offer that leads to it. */
const LEAD_IN_MS = 1200

/** Where playback towards `targetMs` starts. `cursor` is the user's position in the parent. */
function playbackStart(parent: Branch, cursor: Cursor, divergesAtMs: number, targetMs: number): Cursor {
  // Up to such an early target the runs do not differ, so there is nothing new to play.
  if (targetMs < divergesAtMs) return cursorAtTime(targetMs)

  // If the change lies in the user's past, skip ahead: a change at 0 s with a target of 30 s plays from 28.8 s.
  const lastSharedMs = Math.max(0, divergesAtMs - 1)
  const leadInStartMs = targetMs - LEAD_IN_MS
  if (divergesAtMs < cursor.at && leadInStartMs > lastSharedMs) return cursorAtTime(leadInStartMs)

  // Otherwise start just before the change, at the last record that the runs share, if they share any.
  return divergesAtMs === 0 ? cursorAtTime(0) : { ordinal: parent.trace.ordinalAt(lastSharedMs), at: lastSharedMs }
}

function openingCursor(parent: Branch, cursor: Cursor, divergesAtMs: number, target: BranchPosition): Cursor {
  if ('position' in target) return { ordinal: target.position.ordinal, at: target.position.at }
  if ('pausedAtMs' in target) return cursorAtTime(target.pausedAtMs)
  return playbackStart(parent, cursor, divergesAtMs, target.atMs)
}

/**
 * A fix acts in the cursor's own millisecond, which would rewrite the record at which a lesson has stopped and send the
 * lesson back a part. This moves its actions to the next millisecond, where the learner's own actions go.
 */
export function withNewActionsAfter(
  { at }: Cursor,
  before: ScenarioDocument,
  changed: ScenarioDocument,
): ScenarioDocument {
  const [nowMs, oldCount] = [Math.floor(at), before.actions?.length ?? 0]
  const actions = changed.actions?.map((action, index) =>
    index >= oldCount && action.atMs === nowMs ? { ...action, atMs: nowMs + 1 } : action,
  )
  return actions ? { ...changed, actions } : changed
}

/** Opens the document as a child of the current branch. Returns false if it is invalid; a notice then says why. */
export function openBranch(app: App, changed: ScenarioDocument, name: BranchName, target: BranchPosition) {
  const { writer } = app.opener
  const { session } = writer
  const parent = currentBranch(session)
  const isFixInLesson = 'atMs' in target && app.panels.getState().lesson !== null
  const document = isFixInLesson ? withNewActionsAfter(session.cursor, parent.document, changed) : changed
  const issues = ifValid(document, (parsed) => {
    const divergesAtMs = identicalUntilMs(parent.document, document)
    const cursor = openingCursor(parent, session.cursor, divergesAtMs, target)
    const branch: Branch = {
      ...createBranch(unusedBranchId(writer), name, parsed),
      // The parent's records stay on the screen until the worker replaces them.
      trace: parent.trace.fork(parent.trace.count),
      // The branch counts as forked where it opens, or earlier if the runs differ by then.
      forkedAtMs: Math.min(Math.floor(cursor.at), divergesAtMs),
      cursor,
    }
    switchToNewChild(writer, branch, PAUSED_AND_DESELECTED)
    if ('position' in target) void seekToLinkPosition(app.opener, target.position)
    else if ('atMs' in target && target.atMs >= divergesAtMs) playToOutcome(app, { worksAtMs: target.atMs })
  })
  return acceptOrReport(writer, issues)
}
