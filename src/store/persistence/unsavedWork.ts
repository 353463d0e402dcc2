/** For a page that stores no work: tracks what the user has changed but not saved as a file, and warns before it is lost. */
import type { Session, SessionStore } from '../session/session.ts'
import { editableValues, isSameWork, isWorthKeeping } from './userWork.ts'

/** Ids of unsaved branches and lesson drafts. Only a page that called `warnOfUnsavedWork` has an entry. */
const UNSAVED = new WeakMap<SessionStore, Set<string>>()

export const branchKey = (session: Session, id = session.current): string => `${session.workspace}/${id}`

export function markUnsaved(store: SessionStore, id: string): void {
  UNSAVED.get(store)?.add(id)
}

export function markSaved(store: SessionStore, id: string): void {
  UNSAVED.get(store)?.delete(id)
}

/** The branches that the user has changed or added. An unsubmitted form belongs to the current branch. */
function editedBranches(session: Session, before: Session): readonly string[] {
  // Opening a run is no edit, because it can be opened again.
  if (session.opening) return []
  const edited = session.branchIds.filter((id) => {
    const [now, then] = [session.branches[id], before.branches[id]]
    if (!now || !then || (id === session.current && session.drafts !== before.drafts)) return true
    return now !== then && !isSameWork(editableValues(now), editableValues(then))
  })
  return edited.length > 0 && isWorthKeeping(session) ? edited : []
}

export function warnOfUnsavedWork(store: SessionStore, page: Window): void {
  const unsaved = new Set<string>()
  UNSAVED.set(store, unsaved)
  store.subscribe((session, before) => {
    if (session.workspace !== before.workspace) return
    // The user has discarded a closed branch. If Undo reopens it, it counts as added.
    for (const id of before.branchIds) if (!session.branches[id]) unsaved.delete(branchKey(session, id))
    for (const id of editedBranches(session, before)) unsaved.add(branchKey(session, id))
  })
  page.addEventListener('beforeunload', (event) => {
    if (unsaved.size === 0) return
    event.preventDefault()
    event.returnValue = true // Chrome and Edge before 119 ignore `preventDefault`.
  })
}

/** Asks before the page reloads itself. The browser's own warning would not report the user's choice. */
export function confirmReload(store: SessionStore, page: Window): boolean {
  const unsaved = UNSAVED.get(store)
  if (unsaved?.size && !page.confirm(store.getState().words.t('notice.keep.leave'))) return false
  unsaved?.clear()
  return true
}
