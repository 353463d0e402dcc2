/**
 * Finds the trace record at which a chapter (an episode of a run) about a workload (an app or job) is settled, so that
 * playback can pause there. That is the first of these: the workload is stuck, it fails for the third time, or it
 * reaches its goal.
 *
 * Records are given by their index (ordinal), and null means "not in the trace so far". A sequel is a chapter that
 * continues the previous one. At its `takeoverOrdinal`, the workload's `next` chapter replaces this one.
 */
import { lastProgressOrdinal, unique } from './context.ts'
import { countsAt } from './facts.ts'
import { workloadStatusAt } from './lines/workloadStatus.ts'
import { isComplete } from './rows/completion.ts'
import type { Scan } from './scan/scan.ts'
import type { ChapterLog } from './scan/types.ts'
import { stopsOfChapter } from './stops.ts'
import { isLaunchPhase } from './waits.ts'

/** A launch or deployment is stuck after this time without progress, which exceeds an executor's time to register. */
const STUCK_AFTER_MS = 70_000
/** Time for a status update to get from the scheduler to the user. */
const TRANSIT_MS = 200

export function workloadSettledAt(scan: Scan, chapter: ChapterLog): number | null {
  const { end, next } = chapter
  // The record that revealed the end. A chapter may be reopened, so its last end counts.
  const endOrdinal = end && (chapter.endHistory.at(-1)?.visibleFromOrdinal ?? null)
  const thirdFailure = thirdFailureAt(scan, chapter)
  const stuckOrdinal = stuckAt(scan, chapter, earliestOf(endOrdinal, thirdFailure))
  if (stuckOrdinal !== null) return afterPendingRows(scan, chapter, stuckOrdinal)
  if (thirdFailure !== null) return thirdFailure
  if (!end || endOrdinal === null) return null
  // An interrupted chapter has no outcome. It settles with its sequel, or just before an unrelated chapter replaces it.
  if (end.state === 'interrupted' && next)
    return next.isSequel ? workloadSettledAt(scan, next) : next.takeoverOrdinal - 1
  const goalOrdinal = end.state === 'running' ? deploymentOverAt(scan, chapter, endOrdinal) : endOrdinal
  return goalOrdinal === null ? null : afterPendingRows(scan, chapter, goalOrdinal)
}

function thirdFailureAt(scan: Scan, chapter: ChapterLog): number | null {
  // The chapter's diagram has a `failedAgain` row for the second failure, and one for the third.
  const [, third] = stopsOfChapter(scan, chapter).rows.filter(({ kind }) => kind === 'failedAgain')
  return third && isComplete(third) ? third.completeOrdinal : null
}

/** The first record before any other outcome at which the workload waits for a known cause, or makes no progress. */
function stuckAt(scan: Scan, chapter: ChapterLog, outcomeOrdinal: number | null): number | null {
  // A wait is recorded once it has lasted. Shorter waits on the way to an outcome are normal, as in an upgrade.
  const areWaitsBrief = chapter.recordedWait === null && outcomeOrdinal !== null
  const isStuck = (ordinal: number): boolean => {
    if (scan.timeOf(ordinal) - scan.timeOf(lastProgressOrdinal(chapter, ordinal)) >= STUCK_AFTER_MS) return true
    if (areWaitsBrief) return false
    const why = workloadStatusAt(scan, chapter, ordinal).diagnosis?.why
    return why ? !isLaunchPhase(why) : false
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

function stuckTimeoutAfter(scan: Scan, ordinal: number): number {
  return scan.firstOrdinalAtTime(scan.timeOf(ordinal) + STUCK_AFTER_MS)
}

/** The records that complete the rows of the chapter's diagram. */
function rowOrdinalsOf(scan: Scan, chapter: ChapterLog): readonly number[] {
  return stopsOfChapter(scan, chapter).rows.map(({ completeOrdinal }) => completeOrdinal)
}

function earliestOf(a: number | null, b: number | null): number | null {
  return a !== null && b !== null ? Math.min(a, b) : (a ?? b)
}

/** Moves past the rows that complete just after a record, so that playback does not pause amid a status update. */
function afterPendingRows(scan: Scan, chapter: ChapterLog, ordinal: number): number {
  const soon = rowOrdinalsOf(scan, chapter).filter((later) => scan.timeOf(later) - scan.timeOf(ordinal) <= TRANSIT_MS)
  return Math.max(ordinal, ...soon)
}

/** The new instances run from `runningOrdinal` on. The deployment is over when the old ones have ended or it hangs. */
function deploymentOverAt(scan: Scan, chapter: ChapterLog, runningOrdinal: number): number | null {
  const { workload, next } = chapter
  if (!workload || !countsAt(workload, runningOrdinal)?.deploying) return runningOrdinal
  // A deployment that hangs has a sequel which says what it waits for.
  if (next?.isSequel && next.recordedWait) return workloadSettledAt(scan, next)
  const done = workload.history?.counts.find(({ ordinal, deploying }) => ordinal > runningOrdinal && !deploying)
  const beforeNextChapter = next ? next.takeoverOrdinal - 1 : Infinity
  const earliest = Math.min(done?.ordinal ?? Infinity, beforeNextChapter, stuckTimeoutAfter(scan, runningOrdinal))
  return earliest < scan.trace.count ? Math.max(earliest, runningOrdinal) : null
}
