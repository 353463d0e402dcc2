/**
 * Finds the trace record at which a chapter (an episode of a run) about a workload (an app or job) is settled, so that
 * playback can pause there. That is the first of these: the workload is stuck, it fails for the third time, or it
 * reaches its goal.
 *
 * All functions return the index (ordinal) of a record, or null if the trace has no such record so far. `chapter.next`
 * is the workload's following chapter, which playback shows from its `takeoverOrdinal` on. It is a sequel if it
 * continues this one, as the launch after a long wait does. A chapter's `rows` are those of its sequence diagram.
 */
import { min } from 'd3'
import { countsAt } from './facts.ts'
import { isComplete } from './rows/completion.ts'
import type { Scan } from './scan/scan.ts'
import type { ChapterLog } from './scan/types.ts'
import { rowsAndStopsOf } from './stops.ts'
import { findStuckOrdinal, stuckTimeoutAfter } from './workloadStuck.ts'

/** Time for a status update to get from the scheduler to the user. */
const TRANSIT_MS = 200

export function findWorkloadSettledOrdinal(scan: Scan, chapter: ChapterLog): number | null {
  const endOrdinal = findChapterEnd(chapter)
  const thirdFailureOrdinal = findThirdFailure(scan, chapter)
  const searchLimit = min([endOrdinal, thirdFailureOrdinal], (ordinal) => ordinal) ?? null
  const stuckOrdinal = findStuckOrdinal(scan, chapter, searchLimit)
  if (stuckOrdinal !== null) return afterPendingRows(scan, chapter, stuckOrdinal)
  if (thirdFailureOrdinal !== null) return thirdFailureOrdinal
  return endOrdinal === null ? null : findSettledAfterEnd(scan, chapter, endOrdinal)
}

function findSettledAfterEnd(scan: Scan, chapter: ChapterLog, endOrdinal: number): number | null {
  const { end, next } = chapter
  // An interrupted chapter has no outcome. It settles with its sequel, or just before an unrelated chapter replaces it.
  if (end?.state === 'interrupted' && next)
    return next.isSequel ? findWorkloadSettledOrdinal(scan, next) : next.takeoverOrdinal - 1
  const goalOrdinal = end?.state === 'running' ? findEndOfDeployment(scan, chapter, endOrdinal) : endOrdinal
  return goalOrdinal === null ? null : afterPendingRows(scan, chapter, goalOrdinal)
}

/** Where playback shows the chapter's final end. A chapter may end several times, since an early crash reopens it. */
function findChapterEnd({ hasEnded, endHistory }: ChapterLog): number | null {
  return hasEnded ? (endHistory.at(-1)?.visibleFromOrdinal ?? null) : null
}

function findThirdFailure(scan: Scan, chapter: ChapterLog): number | null {
  // The chapter's diagram says "failed again" at the second failure, and once more at the third.
  const [_second, third] = rowsAndStopsOf(scan, chapter).rows.filter(({ kind }) => kind === 'failedAgain')
  return third && isComplete(third) ? third.completeOrdinal : null
}

/** Moves past the rows that complete just after a record, so that playback does not pause amid a status update. */
function afterPendingRows(scan: Scan, chapter: ChapterLog, ordinal: number): number {
  const untilMs = scan.timeOf(ordinal) + TRANSIT_MS
  const rowEnds = rowsAndStopsOf(scan, chapter).rows.map(({ completeOrdinal }) => completeOrdinal)
  return Math.max(ordinal, ...rowEnds.filter((rowEnd) => scan.timeOf(rowEnd) <= untilMs))
}

/** The new instances run from `runningOrdinal` on. The deployment is over when the old ones have ended or it hangs. */
function findEndOfDeployment(scan: Scan, chapter: ChapterLog, runningOrdinal: number): number | null {
  const { workload, next } = chapter
  if (!workload || !countsAt(workload, runningOrdinal)?.deploying) return runningOrdinal
  // A deployment that hangs has a sequel which says what it waits for.
  if (next?.isSequel && next.recordedWait) return findWorkloadSettledOrdinal(scan, next)
  // Otherwise we stop when the deployment counts as stuck, when it ends, or at the next chapter, whichever is first.
  const candidates = [stuckTimeoutAfter(scan, runningOrdinal)]
  const countsWhenDone = workload.history?.counts.find(
    ({ ordinal, deploying }) => ordinal > runningOrdinal && !deploying,
  )
  if (countsWhenDone) candidates.push(countsWhenDone.ordinal)
  if (next) candidates.push(Math.max(runningOrdinal, next.takeoverOrdinal - 1))
  const earliest = Math.min(...candidates)
  return earliest < scan.trace.count ? earliest : null
}
