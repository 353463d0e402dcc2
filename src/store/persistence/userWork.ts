/**
 * Detects whether the user has changed anything that must be saved. A snapshot lists the immutable values that the user
 * can edit, so two snapshots can be compared by reference. The cursor and the trace are not among them.
 * `drafts` are unsubmitted forms, `branchSteps` the undo history of closed branches, `frames` an old storyboard.
 */
import { builtIn } from '../links/builtIn.ts'
import { sameDocument } from '../links/opening.ts'
import { currentBranch, type Branch, type Session } from '../session/session.ts'

/** A snapshot: the session's own editable values, followed by those of each branch (variant of the scenario). */
export type UserWork = readonly unknown[]

export function editableValues({
  id,
  document,
  name,
  isNamed,
  markers,
  frames,
  undo,
  redo,
}: Branch): readonly unknown[] {
  return [id, document, name, isNamed, markers, frames, undo, redo]
}

export function userWork({ branchIds, branches, drafts, branchSteps, isImported, title }: Session): UserWork {
  return [drafts, branchSteps, isImported, title, ...branchIds.flatMap((id) => editableValues(branches[id] as Branch))]
}

export function isSameWork(a: UserWork, b: UserWork): boolean {
  return a.length === b.length && a.every((part, i) => part === b[i])
}

function hasEdits({ markers, frames = [], isNamed, undo, redo }: Branch): boolean {
  return isNamed === true || [markers, frames, undo, redo].some((list) => list.length > 0)
}

/** Whether a session needs to be stored: an unchanged built-in scenario does not. */
export function isWorthKeeping(session: Session): boolean {
  const { base, branchIds, drafts, embed, branchSteps = [] } = session
  if (branchIds.length === 0) return false
  const hasBranched = branchIds.length > 1 || branchSteps.length > 0
  if (hasBranched || Object.keys(drafts).length > 0 || hasEdits(currentBranch(session))) return true
  // An embedded page opens its scenario again on each load.
  if (embed) return false
  if (session.title?.isReceived === false) return true
  if (session.isPreview) return false
  const original = builtIn(base)
  return !original || !sameDocument(currentBranch(session).document, original)
}
