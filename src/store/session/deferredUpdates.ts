/**
 * Wraps the session store for the panels around the diagram. One edit updates the store several times (new document,
 * truncated trace, new records); subscribers are notified once, after the diagram. `getState` is never delayed.
 */
import { isLive } from '../live/live.ts'
import type { Session, SessionStore } from './session.ts'

/** Delay from the first new records to the notification, and the longest wait for those records. */
const AFTER_RECORDS_MS = 100
const MAX_WAIT_MS = 600

/** Whether an edit changes only records after the cursor, so that the panels are still correct. */
function keepsPast({ branches, current, cursor, workspace }: Session, before: Session): boolean {
  const count = branches[current]?.trace.count ?? 0
  return workspace === before.workspace && count > cursor.ordinal
}

function isEdit(session: Session, before: Session): boolean {
  const [now, earlier] = [session.branches[session.current], before.branches[before.current]]
  return now?.document !== earlier?.document && session.cursor === before.cursor && !isLive(session)
}

export function withDeferredUpdates(store: SessionStore): SessionStore {
  const listeners = new Set<(session: Session, before: Session) => void>()
  let lastNotified = store.getState()
  let wait: { readonly timer: ReturnType<typeof setTimeout>; readonly hasRecords: boolean } | null = null
  const notify = (): void => {
    const before = lastNotified
    clearTimeout(wait?.timer)
    wait = null
    lastNotified = store.getState()
    for (const listener of listeners) listener(lastNotified, before)
  }
  store.subscribe((session, before) => {
    if (!keepsPast(session, before) || !(wait || isEdit(session, before))) return notify()
    const { halted, simulatedUntilMs = 0, revision } = session.branches[session.current] ?? {}
    const isAnswer = session.current === before.current && revision !== before.branches[before.current]?.revision
    const hasRecords = isAnswer && (halted !== null || simulatedUntilMs > session.cursor.at)
    // The timer is set at most twice: at the edit, and again when the first new records arrive.
    if (wait && (wait.hasRecords || !hasRecords)) return
    clearTimeout(wait?.timer)
    wait = { timer: setTimeout(notify, hasRecords ? AFTER_RECORDS_MS : MAX_WAIT_MS), hasRecords }
  })
  const subscribe: SessionStore['subscribe'] = (listener) => {
    listeners.add(listener)
    return () => listeners.delete(listener)
  }
  return { ...store, subscribe }
}
