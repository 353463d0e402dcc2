/** The one way to have the worker simulate further than it does by itself, and to wait for that. */
import { isLive } from '../live/live.ts'
import { targetOf } from '../playback/target.ts'
import { type Branch, currentBranch, type Session } from './session.ts'
import type { SessionWriter } from './sessionWriter.ts'
import { hasFailed, meetsNeed, type Need } from './simulated.ts'

interface WaitOptions {
  readonly signal?: AbortSignal
  /** Whether an edit cancels the wait. A run that only grows, as a live cluster's does, is not edited. */
  readonly endsOnEdit?: boolean
  /** Whether a move of the cursor cancels the wait. */
  readonly endsOnSeek?: boolean
  /** Whether to wait until a live cluster has reached the needed time. Otherwise its present counts as its end. */
  readonly waitsForLiveCluster?: boolean
}

/**
 * Resolves to the current branch once it has what is needed, or has ended. Resolves to null if the wait is cancelled:
 * by one of the options, because another run or branch is shown, or because the worker has failed.
 */
export async function waitForRecords(
  writer: SessionWriter,
  need: Need,
  options: WaitOptions = {},
): Promise<Branch | null> {
  const start = writer.session
  if (start.branchIds.length === 0) return null
  let isCancelled = false
  const isInFuture = (): boolean =>
    isLive(start) && (currentBranch(writer.session).document.untilMs ?? 0) < (need.atMs ?? 0)
  // The worker cannot hurry a live cluster, so it gets no request until the cluster's clock has reached the time.
  if (options.waitsForLiveCluster && isInFuture())
    await waitForSession(writer, () => cancelsWait(writer.session, start, options) || !isInFuture(), options.signal)
  const isOver = (): boolean => {
    isCancelled ||= cancelsWait(writer.session, start, options)
    const branch = currentBranch(writer.session)
    return isCancelled || hasFailed(branch) || meetsNeed(branch, need)
  }
  // An edit may take records away again between their arrival and this function's turn.
  do {
    const withdraw = isOver() ? null : writer.lookAhead.request(need)
    await waitForSession(writer, isOver, options.signal)
    withdraw?.()
  } while (!isOver())
  const branch = currentBranch(writer.session)
  return isCancelled || (hasFailed(branch) && !meetsNeed(branch, need)) ? null : branch
}

/** Resolves when a run is open and has its first records. */
export function waitUntilOpen(writer: SessionWriter): Promise<void> {
  return waitForSession(writer, () => writer.session.branchIds.length > 0 && !writer.session.opening)
}

function cancelsWait(now: Session, start: Session, { signal, endsOnEdit, endsOnSeek }: WaitOptions): boolean {
  if (signal?.aborted || now.lifetime !== start.lifetime || now.current !== start.current) return true
  const change = targetOf(now)?.change
  const grows = isLive(now) || (change !== undefined && change === targetOf(start)?.change)
  if (endsOnEdit && !grows && currentBranch(now).epoch !== currentBranch(start).epoch) return true
  return endsOnSeek === true && hasMoved(now, start)
}

/** The ordinal of a cursor that is ahead of the simulation changes by itself as the records arrive. That is no move. */
function hasMoved(now: Session, { cursor: from }: Session): boolean {
  const { ordinal, at } = now.cursor
  return at !== from.at || (ordinal !== from.ordinal && ordinal !== currentBranch(now).trace.ordinalAt(at))
}

/** Checks `condition` now, after each change of the session, and when `signal` aborts. */
function waitForSession(writer: SessionWriter, condition: () => boolean, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const check = (): void => {
      if (!condition()) return
      unsubscribe()
      signal?.removeEventListener('abort', check)
      resolve()
    }
    const unsubscribe = writer.subscribe(check)
    signal?.addEventListener('abort', check)
    check()
  })
}
