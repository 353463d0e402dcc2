/** For a page that stores no work: tracks what the user has changed but not saved as a file, and warns before it is lost. */
import { currentBranch, type Session, type SessionStore } from '../session/session.ts'
import { isSameWork, isWorthKeeping, userWork } from './userWork.ts'

/** Ids of unsaved branches and lesson drafts. Only a page that called `warnOfUnsavedWork` has an entry. */
const UNSAVED = new WeakMap<SessionStore, Set<string>>()

export const branchKey = (session: Session): string => `${session.workspace}/${currentBranch(session).id}`

export function markUnsaved(store: SessionStore, id: string): void {
  UNSAVED.get(store)?.add(id)
}

export function markSaved(store: SessionStore, id: string): void {
  UNSAVED.get(store)?.delete(id)
}

/** Opening a run is no edit, because it can be opened again. */
function isEdit(session: Session, before: Session): boolean {
  if (session.workspace !== before.workspace || session.opening) return false
  return !isSameWork(userWork(session), userWork(before)) && isWorthKeeping(session)
}

export function warnOfUnsavedWork(store: SessionStore, page: Window): void {
  const unsaved = new Set<string>()
  UNSAVED.set(store, unsaved)
  store.subscribe((session, before) => {
    if (isEdit(session, before)) unsaved.add(branchKey(session))
  })
  page.addEventListener('beforeunload', (event) => {
    if (unsaved.size > 0) event.preventDefault()
  })
}

/** Asks before the page reloads itself. The browser's own warning would not report the user's choice. */
export function confirmReload(store: SessionStore, page: Window): boolean {
  const unsaved = UNSAVED.get(store)
  if (unsaved?.size && !page.confirm(store.getState().words.t('notice.keep.leave'))) return false
  unsaved?.clear()
  return true
}
