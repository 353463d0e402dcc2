/**
 * Searches a run's trace ahead for a record that satisfies a condition, and has the worker simulate as far as the
 * search needs. An ordinal is a record's index. The page's state (session) may hold several runs, called branches.
 */
import { type Condition, findFirstRecordWhere } from '#views/search/until.ts'
import type { Halt } from '#model/protocol.ts'
import type { App } from '../app.ts'
import { waitForRecords } from '../session/waitForRecords.ts'
import { isRecordSimulated } from '../session/simulated.ts'
import { type Branch, currentBranch, type Session } from '../session/session.ts'
import { shownCursor } from './selectedRow.ts'

/** Upper limit of the records that one search checks; the user can continue it. */
export const MAX_SEARCHED_RECORDS = 200_000
const RECORDS_PER_CLOCK_READ = 2000
/** Length of a search slice, ms: the page can draw between two slices. */
const TIME_SLICE_MS = 8

export interface SearchProgress {
  /** Number of records before the search's position, and so the ordinal from which to continue. */
  readonly records: number
  /** Virtual ms of the last of those records. */
  readonly at: number
}

export type SearchOutcome =
  | { readonly how: 'found'; readonly ordinal: number }
  /** The run ended without a match. */
  | { readonly how: 'halted'; readonly why: Halt }
  /** `MAX_SEARCHED_RECORDS` were searched without a match. */
  | { readonly how: 'bound' }
  /** The user stopped the search or switched to another run or branch. */
  | { readonly how: 'stopped' }

export interface Search {
  readonly condition: Condition
  /** Ordinal to begin at; by default, the record after the shown moment. */
  readonly from?: number | undefined
  readonly signal: AbortSignal
  readonly onProgress: (progress: SearchProgress) => void
}

export function searchStart(session: Session): number {
  const { selection, cursor } = session
  // The last search selected its match. A row that counts repetitions is complete before that record.
  const isAtMatch = selection?.kind === 'record' && selection.ordinal === cursor.ordinal
  return (isAtMatch ? cursor : shownCursor(session)).ordinal + 1
}

/** Searches the run ahead. Returns how the search ended and the position to continue from. */
export async function searchAhead(
  app: App,
  { condition, from = searchStart(app.store.getState()), signal, onProgress }: Search,
): Promise<SearchOutcome & SearchProgress> {
  const { store } = app
  const { current: branchId, lifetime } = store.getState()
  let nextOrdinal = Math.max(0, from)
  const progress = (): SearchProgress => {
    const { trace } = currentBranch(store.getState())
    return { records: nextOrdinal, at: trace.at[Math.min(nextOrdinal, trace.count) - 1] ?? 0 }
  }
  const nextRecord = { until: (branch: Branch) => isRecordSimulated(branch, nextOrdinal) }
  for (;;) {
    const session = store.getState()
    if (signal.aborted || lifetime.aborted || session.current !== branchId) return { how: 'stopped', ...progress() }
    const { trace, scenario, halted } = currentBranch(session)
    const deadline = performance.now() + TIME_SLICE_MS
    while (nextOrdinal < trace.count && performance.now() < deadline) {
      const end = Math.min(trace.count, nextOrdinal + RECORDS_PER_CLOCK_READ)
      const ordinal = findFirstRecordWhere({ trace, scenario }, condition, [nextOrdinal, end])
      if (ordinal >= 0) return { how: 'found', ordinal, ...progress() }
      nextOrdinal = end
    }
    onProgress(progress())
    if (nextOrdinal - from >= MAX_SEARCHED_RECORDS) return { how: 'bound', ...progress() }
    if (nextOrdinal < trace.count) await new Promise((resolve) => setTimeout(resolve, 0))
    else if (halted !== null) return { how: 'halted', why: halted, ...progress() }
    else if (!(await waitForRecords(app.opener.writer, nextRecord, { signal })))
      return { how: 'stopped', ...progress() }
  }
}
