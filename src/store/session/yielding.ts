/**
 * The session for the panels around the diagram. An edit changes it several times: the document, the cut of the trace, the
 * new records. The panels hear of these once, after the diagram has drawn them. They always read the present state.
 */
import { isLive } from '../live/live.ts'
import type { Session, SessionStore } from './session.ts'

/** Time from the first new records until the panels follow, and their longest wait for these. */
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

export function yielding(store: SessionStore): SessionStore {
  const listeners = new Set<(session: Session, before: Session) => void>()
  let told = store.getState()
  let wait: { readonly timer: ReturnType<typeof setTimeout>; readonly hasRecords: boolean } | null = null
  const tell = (): void => {
    const before = told
    clearTimeout(wait?.timer)
    wait = null
    told = store.getState()
    for (const listener of listeners) listener(told, before)
  }
  store.subscribe((session, before) => {
    if (!keepsPast(session, before) || !(wait || isEdit(session, before))) return tell()
    const { halted, aheadMs = 0, revision } = session.branches[session.current] ?? {}
    const isAnswer = session.current === before.current && revision !== before.branches[before.current]?.revision
    const hasRecords = isAnswer && (halted !== null || aheadMs > session.cursor.at)
    if (wait && (wait.hasRecords || !hasRecords)) return
    clearTimeout(wait?.timer)
    wait = { timer: setTimeout(tell, hasRecords ? AFTER_RECORDS_MS : MAX_WAIT_MS), hasRecords }
  })
  const subscribe: SessionStore['subscribe'] = (listener) => {
    listeners.add(listener)
    return () => listeners.delete(listener)
  }
  return { ...store, subscribe }
}
