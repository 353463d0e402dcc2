/** Parts of a session that the user created, compared by reference. The other parts change many times a second. */
import { sameJson } from '#base/json.ts'
import { minimalDocument } from '#model/scenario/print.ts'
import { builtIn } from '../links/builtIn.ts'
import { currentBranch, type Branch, type Session } from '../session/session.ts'

/** The parts of the whole workspace, followed by the id and the parts of each branch. */
export type UserWork = readonly unknown[]

function partsOf(branch: Branch | undefined): readonly unknown[] {
  if (!branch) return []
  const { document, name, isNamed, markers, frames, undo, redo } = branch
  return [document, name, isNamed, markers, frames, undo, redo]
}

export function userWork({ branchIds: order, branches, drafts, branchSteps, isImported }: Session): UserWork {
  return [drafts, branchSteps, isImported, ...order.flatMap((id) => [id, ...partsOf(branches[id])])]
}

export function isSameWork(a: UserWork, b: UserWork): boolean {
  return a.length === b.length && a.every((part, i) => part === b[i])
}

/** Whether a session needs to be stored: an unchanged built-in scenario does not. */
export function isWorthKeeping(session: Session): boolean {
  const { base, branchIds: order, branches, drafts, embed, branchSteps = [] } = session
  if (order.length === 0) return false
  const hasEdits = (id: string): boolean => {
    const { markers, frames = [], isNamed, undo, redo } = branches[id] as Branch
    return markers.length > 0 || frames.length > 0 || isNamed === true || undo.length > 0 || redo.length > 0
  }
  if (order.length > 1 || branchSteps.length > 0 || Object.keys(drafts).length > 0 || order.some(hasEdits)) return true
  // An embedded page opens its scenario again on each load.
  if (embed) return false
  const original = base === null ? undefined : builtIn(base)
  const { document } = currentBranch(session)
  return !original || (document !== original && !sameJson(minimalDocument(document), minimalDocument(original)))
}
