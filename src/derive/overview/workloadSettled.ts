/**
 * Finds the trace record at which an Overview chapter about an app or job (`topic`) is settled, so that playback can
 * pause there. That is the first of these: the workload is stuck, it fails for the third time, or it reaches its goal.
 *
 * Records are given by their index (ordinal), and null means "not in the trace so far". A stop is the record that
 * completes a row of the chapter's diagram. A sequel is a chapter that continues the previous one. Playback shows
 * a chapter from its `listedOrdinal` on, and the topic's next chapter from `next.decidedOrdinal` on.
 */
import { firstOrdinalAtTime, isSequel, lastProgressOrdinal } from './context.ts'
import { instanceCountsAt } from './facts.ts'
import { workloadStatusAt } from './lines/workloadStatus.ts'
import { unique } from './phrases.ts'
import { CRASH_LOOP_FAILURES } from './rows/crashLoop.ts'
import type { Scan } from './scan/scan.ts'
import type { ChapterLog } from './scan/types.ts'
import { stopsOfChapter } from './stops.ts'
import { isLaunchPhase } from './waits.ts'

/** A launch or deployment is stuck after this time without progress, which exceeds an executor's time to register. */
const STUCK_AFTER_MS = 70_000
/** Time for a status update to get from the scheduler to the user. */
const REPORT_MS = 200

type StopsByRow = ReadonlyMap<string, number>

function thirdFailureAt(rowStops: StopsByRow): number | null {
  // Each failure from the second on has a row whose id begins with `failedAgain`, so failure N has the index N - 2.
  const fromSecondOn = [...rowStops].flatMap(([rowId, stop]) => (rowId.startsWith('failedAgain') ? stop : []))
  const stop = fromSecondOn[CRASH_LOOP_FAILURES - 2]
  const isRowComplete = stop !== undefined && stop < Infinity
  return isRowComplete ? stop : null
}

function stuckTimeoutAfter(scan: Scan, ordinal: number): number {
  return firstOrdinalAtTime(scan, scan.timeOf(ordinal) + STUCK_AFTER_MS)
}

/** The first record before any other outcome at which the workload waits for a known cause, or has long stood still. */
function stuckAt(scan: Scan, chapter: ChapterLog, rowStops: StopsByRow, outcomeOrdinal: number | null): number | null {
  const { events, wait } = chapter
  // `wait` is set once a cause has lasted. Without it, waits on the way to an outcome are normal, as in an upgrade.
  const areWaitsBrief = wait === null && outcomeOrdinal !== null
  const isStuck = (ordinal: number): boolean => {
    if (scan.timeOf(ordinal) - scan.timeOf(lastProgressOrdinal(chapter, ordinal)) >= STUCK_AFTER_MS) return true
    if (areWaitsBrief) return false
    const why = workloadStatusAt(scan, chapter, ordinal).diagnosis?.why
    return why ? !isLaunchPhase(why) : false
  }
  // A diagnosis is costly, so we try only the records at which playback would pause. Offers are no progress.
  const timeouts = events.filter(({ kind }) => kind !== 'offer').map(({ ordinal }) => stuckTimeoutAfter(scan, ordinal))
  const candidates = unique([...rowStops.values(), ...timeouts, ...(wait ? [wait.ordinal] : [])])
    .filter((ordinal) => ordinal >= chapter.listedOrdinal && ordinal < (outcomeOrdinal ?? scan.trace.count))
    .sort((a, b) => a - b)
  return candidates.find(isStuck) ?? null
}

/** The new instances run from `runningOrdinal` on. The deployment is over when the old ones have ended or it hangs. */
function deploymentOverAt(scan: Scan, chapter: ChapterLog, runningOrdinal: number): number | null {
  const { topic, next } = chapter
  if (!topic || !instanceCountsAt(topic, runningOrdinal)?.deploying) return runningOrdinal
  // A deployment that hangs has a sequel which says what it waits for.
  if (next && isSequel(next.chapter) && next.chapter.wait) return workloadSettledAt(scan, next.chapter)
  const done = topic.workload?.counts.find(({ ordinal, deploying }) => ordinal > runningOrdinal && !deploying)
  const beforeNextChapter = next ? next.decidedOrdinal - 1 : Infinity
  const earliest = Math.min(done?.ordinal ?? Infinity, beforeNextChapter, stuckTimeoutAfter(scan, runningOrdinal))
  return earliest < scan.trace.count ? Math.max(earliest, runningOrdinal) : null
}

/** Moves past the rows that complete just after a record, so that playback does not pause amid a status update. */
function afterPendingRows(scan: Scan, rowStops: StopsByRow, ordinal: number): number {
  const soonStops = [...rowStops.values()].filter((stop) => scan.timeOf(stop) - scan.timeOf(ordinal) <= REPORT_MS)
  return Math.max(ordinal, ...soonStops)
}

export function workloadSettledAt(scan: Scan, chapter: ChapterLog): number | null {
  const rowStops = stopsOfChapter(scan, chapter).byRow
  const { next } = chapter
  // A failure can reopen a chapter, which adds an entry without an `end`. So only the latest entry counts.
  const ending = chapter.ends.at(-1)
  const thirdFailure = thirdFailureAt(rowStops)
  const outcomeOrdinal = ending?.end ? Math.min(ending.ordinal, thirdFailure ?? Infinity) : thirdFailure
  const stuck = stuckAt(scan, chapter, rowStops, outcomeOrdinal)
  if (stuck !== null) return afterPendingRows(scan, rowStops, stuck)
  if (thirdFailure !== null) return thirdFailure
  if (!ending?.end) return null
  // The workload's next chapter began before this one had an outcome.
  if (ending.end.state === 'interrupted' && next)
    return isSequel(next.chapter) ? workloadSettledAt(scan, next.chapter) : next.decidedOrdinal - 1
  const goal = ending.end.state === 'running' ? deploymentOverAt(scan, chapter, ending.ordinal) : ending.ordinal
  return goal === null ? null : afterPendingRows(scan, rowStops, goal)
}
