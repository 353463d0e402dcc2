/**
 * Finds the trace record at which a chapter (an episode of a run) about a workload (an app or job) is settled, so that
 * playback can pause there. That is the first of these: the workload is stuck, it fails for the third time, or it
 * reaches its goal.
 *
 * Records are given by their index (ordinal), and null means "not in the trace so far". A `visibleFromOrdinal` is the
 * record from which playback shows something. The workload's `next` chapter replaces this one at its `takeoverOrdinal`.
 * It is a sequel if it continues the same story, as the launch after a long wait does.
 */
import { lastProgressOrdinal, unique } from './context.ts'
import { countsAt } from './facts.ts'
import { workloadStatusAt } from './lines/workloadStatus.ts'
import { isComplete } from './rows/completion.ts'
import type { Scan } from './scan/scan.ts'
import type { ChapterLog } from './scan/types.ts'
import { rowsAndStopsOf } from './stops.ts'
import { isLaunchPhase } from './waits.ts'

/** A launch or deployment is stuck after this time without progress. An executor may take 60 s to register. */
const STUCK_AFTER_MS = 70_000
/** Time for a status update to get from the scheduler to the user. */
const TRANSIT_MS = 200

export function workloadSettledAt(scan: Scan, chapter: ChapterLog): number | null {
  const endOrdinal = endedAt(chapter)
  const thirdFailureOrdinal = thirdFailureAt(scan, chapter)
  const stuckOrdinal = stuckAt(scan, chapter, earliestOf(endOrdinal, thirdFailureOrdinal))
  if (stuckOrdinal !== null) return afterPendingRows(scan, chapter, stuckOrdinal)
  if (thirdFailureOrdinal !== null) return thirdFailureOrdinal
  if (endOrdinal === null) return null

  const { end, next } = chapter
  // An interrupted chapter has no outcome. It settles with its sequel, or just before an unrelated chapter replaces it.
  if (end?.state === 'interrupted' && next)
    return next.isSequel ? workloadSettledAt(scan, next) : next.takeoverOrdinal - 1
  const goalOrdinal = end?.state === 'running' ? deploymentOverAt(scan, chapter, endOrdinal) : endOrdinal
  return goalOrdinal === null ? null : afterPendingRows(scan, chapter, goalOrdinal)
}

/** A chapter is reopened if its app runs for only a few seconds, so only the newest entry of `endHistory` counts. */
function endedAt({ endHistory }: ChapterLog): number | null {
  const newest = endHistory.at(-1)
  return newest?.end ? newest.visibleFromOrdinal : null
}

function thirdFailureAt(scan: Scan, chapter: ChapterLog): number | null {
  // The chapter's diagram says "failed again" at the second failure, and once more at the third.
  const [_second, third] = rowsAndStopsOf(scan, chapter).rows.filter(({ kind }) => kind === 'failedAgain')
  return third && isComplete(third) ? third.completeOrdinal : null
}

/**
 * The first record at which the workload has made no progress for long, or waits for something other than a normal
 * phase of its launch, such as an image pull. The search stops at `outcomeOrdinal`, the end or the third failure.
 */
function stuckAt(scan: Scan, chapter: ChapterLog, outcomeOrdinal: number | null): number | null {
  // A chapter gets a `recordedWait` if a wait lasts for several seconds. If it reaches an outcome without one, all its
  // waits were brief. That is normal, as between the steps of an upgrade, and no reason to pause.
  const ignoresWaits = outcomeOrdinal !== null && chapter.recordedWait === null
  const isStuck = (ordinal: number): boolean => {
    const msWithoutProgress = scan.timeOf(ordinal) - scan.timeOf(lastProgressOrdinal(chapter, ordinal))
    if (msWithoutProgress >= STUCK_AFTER_MS) return true
    if (ignoresWaits) return false
    const waitCause = workloadStatusAt(scan, chapter, ordinal).diagnosis?.why
    return waitCause ? !isLaunchPhase(waitCause) : false
  }
  const limitOrdinal = outcomeOrdinal ?? scan.trace.count
  return ordinalsToCheck(scan, chapter).find((ordinal) => ordinal < limitOrdinal && isStuck(ordinal)) ?? null
}

/** A diagnosis is costly, so we check only where a row completes, `STUCK_AFTER_MS` runs out, or a wait is recorded. */
function ordinalsToCheck(scan: Scan, chapter: ChapterLog): readonly number[] {
  const progress = chapter.events.filter(({ kind }) => kind !== 'offer')
  const ordinals = [...rowOrdinalsOf(scan, chapter), ...progress.map(({ ordinal }) => stuckTimeoutAfter(scan, ordinal))]
  if (chapter.recordedWait) ordinals.push(chapter.recordedWait.visibleFromOrdinal)
  return unique(ordinals.filter((ordinal) => ordinal >= chapter.visibleFromOrdinal)).sort((a, b) => a - b)
}

/** Returns the trace's length if the timeout lies beyond its end. */
function stuckTimeoutAfter(scan: Scan, ordinal: number): number {
  return scan.firstOrdinalAtTime(scan.timeOf(ordinal) + STUCK_AFTER_MS)
}

/** The records that complete the rows of the chapter's diagram. */
function rowOrdinalsOf(scan: Scan, chapter: ChapterLog): readonly number[] {
  return rowsAndStopsOf(scan, chapter).rows.map(({ completeOrdinal }) => completeOrdinal)
}

function earliestOf(a: number | null, b: number | null): number | null {
  return a !== null && b !== null ? Math.min(a, b) : (a ?? b)
}

/** Moves past the rows that complete just after a record, so that playback does not pause amid a status update. */
function afterPendingRows(scan: Scan, chapter: ChapterLog, ordinal: number): number {
  const untilMs = scan.timeOf(ordinal) + TRANSIT_MS
  return Math.max(ordinal, ...rowOrdinalsOf(scan, chapter).filter((rowOrdinal) => scan.timeOf(rowOrdinal) <= untilMs))
}

/** The new instances run from `runningOrdinal` on. The deployment is over when the old ones have ended or it hangs. */
function deploymentOverAt(scan: Scan, chapter: ChapterLog, runningOrdinal: number): number | null {
  const { workload, next } = chapter
  if (!workload || !countsAt(workload, runningOrdinal)?.deploying) return runningOrdinal
  // A deployment that hangs has a sequel which says what it waits for.
  if (next?.isSequel && next.recordedWait) return workloadSettledAt(scan, next)
  // Otherwise we stop at whichever comes first: the timeout, the end of the deployment, or the next chapter.
  const candidates = [stuckTimeoutAfter(scan, runningOrdinal)]
  const done = workload.history?.counts.find(({ ordinal, deploying }) => ordinal > runningOrdinal && !deploying)
  if (done) candidates.push(done.ordinal)
  if (next) candidates.push(Math.max(runningOrdinal, next.takeoverOrdinal - 1))
  const earliest = Math.min(...candidates)
  return earliest < scan.trace.count ? earliest : null
}
