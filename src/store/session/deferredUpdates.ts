/**
 * Wraps the session store so that the panels around the diagram render only once per edit of the scenario.
 *
 * An edit updates the store several times: the document changes, the trace (the records of the simulated run) is cut
 * back to its still valid part, and a worker sends new records. The wrapper holds back notifications in two phases:
 * `awaitingRecords` lasts until the new records arrive, and `settling` a little longer, so that the diagram draws
 * first. `getState` is never delayed.
 *
 * A workspace is an open scenario, its branches are the user's variants of it, and `current` is the id of the shown
 * one. The cursor is the moment that the panels show: a record's index (`ordinal`) and a time (`at`).
 */
import { shallow } from 'zustand/vanilla/shallow'
import { isLive } from '../live/live.ts'
import type { Session, SessionStore } from './session.ts'
import { isCatchingUpTo } from './simulated.ts'

const SETTLING_MS = 100
const MAX_AWAITING_RECORDS_MS = 600

/** Whether the record at the cursor has survived the edit, so that the panels are still correct. */
function keepsShownRecord({ branches, current, cursor, lifetime }: Session, before: Session): boolean {
  const isSameScenario = lifetime === before.lifetime
  const recordCount = branches[current]?.trace.count ?? 0
  return isSameScenario && cursor.ordinal < recordCount
}

/** Whether the document changed while the cursor stood still. That of a live cluster changes without the user. */
function isEdit(session: Session, before: Session): boolean {
  const [branch, branchBefore] = [session.branches[session.current], before.branches[before.current]]
  return branch?.document !== branchBefore?.document && session.cursor === before.cursor && !isLive(session)
}

/** Whether the worker has just reported that the run has ended or passed the cursor. Each report raises `revision`. */
function haveRecordsArrived({ branches, current, cursor }: Session, before: Session): boolean {
  const branch = branches[current]
  if (!branch || current !== before.current || branch.revision === before.branches[current]?.revision) return false
  return branch.halted !== null || branch.simulatedUntilMs > cursor.at
}

/** Whether the edited past is still being replayed, and the user has changed nothing else. */
function isOnlyReplaying(session: Session, before: Session): boolean {
  const { branches, notices, current, cursor } = session
  const branch = branches[current]
  return branch !== undefined && isCatchingUpTo(branch, cursor.at) && shallow(session, { ...before, branches, notices })
}

/** The `diagram` itself skips only the updates before the new records, which would draw the same rows again. */
export function withDeferredUpdates(store: SessionStore, part: 'panels' | 'diagram' = 'panels'): SessionStore {
  const listeners = new Set<(session: Session, before: Session) => void>()
  let lastNotified = store.getState()
  let phase: 'idle' | 'awaitingRecords' | 'settling' = 'idle'
  let timer: ReturnType<typeof setTimeout> | undefined
  const notify = (): void => {
    const before = lastNotified
    clearTimeout(timer)
    phase = 'idle'
    lastNotified = store.getState()
    for (const listener of listeners) listener(lastNotified, before)
  }
  const defer = (nextPhase: typeof phase, delayMs: number): void => {
    phase = nextPhase
    clearTimeout(timer)
    timer = setTimeout(
      () => (isOnlyReplaying(store.getState(), lastNotified) ? defer(phase, delayMs) : notify()),
      delayMs,
    )
  }
  store.subscribe((session, before) => {
    const belongsToEdit = phase !== 'idle' || isEdit(session, before)
    const canDefer = belongsToEdit && keepsShownRecord(session, before)
    if (!canDefer) return notify()
    if (
      part === 'diagram' &&
      (haveRecordsArrived(session, before) || session.cursor !== before.cursor || session.view !== before.view)
    )
      return notify()
    if (phase === 'settling') return
    if (haveRecordsArrived(session, before)) defer('settling', SETTLING_MS)
    else if (phase === 'idle') defer('awaitingRecords', MAX_AWAITING_RECORDS_MS)
  })
  const subscribe: SessionStore['subscribe'] = (listener) => {
    listeners.add(listener)
    return () => listeners.delete(listener)
  }
  return { ...store, subscribe }
}
