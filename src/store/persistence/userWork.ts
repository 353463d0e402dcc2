/**
 * Detects whether the user has changed anything that must be saved. A snapshot lists the immutable values that the user
 * can edit, so two snapshots can be compared by reference. The cursor and the trace are not among them.
 */
import { builtIn } from '../links/builtIn.ts'
import { sameDocument } from '../links/opening.ts'
import { currentBranch, type Branch, type Session } from '../session/session.ts'

/** A snapshot: the session's own editable values, followed by those of each branch (variant of the scenario). */
export type UserWork = readonly unknown[]

function editableValues({ id, document, name, isNamed, markers, frames, undo, redo }: Branch): readonly unknown[] {
  return [id, document, name, isNamed, markers, frames, undo, redo]
}

export function userWork({ branchIds, branches, drafts, branchSteps, isImported }: Session): UserWork {
  return [drafts, branchSteps, isImported, ...branchIds.flatMap((id) => editableValues(branches[id] as Branch))]
}

export function isSameWork(a: UserWork, b: UserWork): boolean {
  return a.length === b.length && a.every((part, i) => part === b[i])
}

/** Whether a session needs to be stored: an unchanged built-in scenario does not. */
export function isWorthKeeping(session: Session): boolean {
  const { base, branchIds, branches, drafts, embed, branchSteps = [] } = session
  if (branchIds.length === 0) return false
  const hasEdits = (id: string): boolean => {
    const { markers, frames = [], isNamed, undo, redo } = branches[id] as Branch
    return markers.length > 0 || frames.length > 0 || isNamed === true || undo.length > 0 || redo.length > 0
  }
  if (branchIds.length > 1 || branchSteps.length > 0 || Object.keys(drafts).length > 0 || branchIds.some(hasEdits))
    return true
  // An embedded page opens its scenario again on each load.
  if (embed) return false
  const original = builtIn(base)
  return !original || !sameDocument(currentBranch(session).document, original)
}
