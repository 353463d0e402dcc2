/**
 * A workload (an app or job) waits for the cause `why` at `check.moment`. This module decides whether the workload's
 * current Overview chapter can report that wait or a follow-up chapter (a sequel) must, and when that sequel begins:
 *
 *     time        0 s                  20 s          23 s                 30 s = check.moment
 *     diagnosis   |-- too few CPUs ----|-- (brief) --|-- no free port ----|
 *     samples     |-- too few CPUs ----|-- no free port ------------------|     `sampledWaitsInChapter`
 *     chapters    |-- current -----------------------|-- sequel ----------|
 *
 * Periodic samples give the estimate, 20 s, and bisecting with the diagnosis corrects it to 23 s. An obstacle is a
 * cause that does not usually end by itself. `chapter.recordedWait` is the cause that the chapter reports so far, and
 * an ordinal is the index of a trace record. A sampled wait `isOpen` if it still lasts.
 */
import type { Why } from '#model/explanation.ts'
import { countsAt } from '../facts.ts'
import { diagnoseAt, findLastMomentWhere, isObstacle, sampledWaitsInChapter } from '../waits.ts'
import { failureNoticedMs } from './schedulerView.ts'
import { NORMAL_WAIT_MS, type Scan } from './scan.ts'
import type { ProgressCheck, Moment, WorkloadChapter, WorkloadLog } from './types.ts'

/** For this long after a chapter begins, its request may not have taken effect, so no diagnosis is made. */
const WARM_UP_MS = 1000
/** An estimate that is early by less than this is not corrected. */
const TOLERANCE_MS = 500

/** A wait needs a sequel if the chapter has had a failure, another cause, or a stretch of time without waiting. */
export function needsSequel({ scan, scanOrdinal, moment }: ProgressCheck, chapter: WorkloadChapter, why: Why): boolean {
  const waits = sampledWaitsInChapter(scan, chapter, moment)
  if (chapter.failures.length > 0 || waits.some((wait) => wait.why !== why)) return true
  if (chapter.recordedWait) return chapter.recordedWait.why !== why
  // The stop of an app stays one chapter however slow it is, unless it meets an obstacle.
  const isBeingStopped = !countsAt(chapter.workload, scanOrdinal)?.wanted
  if (isBeingStopped && !isObstacle(why)) return false
  const lastWait = waits.at(-1)
  return lastWait !== undefined && hadStretchWithoutWait(scan, chapter, lastWait.fromMs)
}

/** Whether, a few seconds before `atMs`, the chapter was under way without waiting, as during a slow stop. */
export function hadStretchWithoutWait(scan: Scan, chapter: WorkloadChapter, atMs: number): boolean {
  const earlierMs = atMs - NORMAL_WAIT_MS
  if (earlierMs <= scan.timeOf(chapter.firstOrdinal) + WARM_UP_MS) return false
  return diagnoseAt(scan, chapter.workload, scan.momentAtTime(earlierMs)).why === null
}

/** The time at which the sequel for a cause begins. */
export function causeBeganMs(check: ProgressCheck, chapter: WorkloadChapter, why: Why): number {
  const { scan, moment } = check
  const { workload } = chapter
  // The current chapter keeps its own start and all its failures, so the sequel begins after them.
  const failure = chapter.failures.at(-1)
  const lastKeptMs = failure
    ? failureNoticedMs(scan, workload, failure.ordinal, moment)
    : scan.timeOf(chapter.firstOrdinal)
  const estimateMs = Math.max(estimateStartMs(check, chapter, why), lastKeptMs + 1)
  // Only an obstacle holds without interruption, so the estimate for any other cause is not corrected.
  if (!isObstacle(why)) return estimateMs
  const afterTolerance = scan.momentAtTime(estimateMs + TOLERANCE_MS)
  const isEstimateTooEarly = afterTolerance.atMs < moment.atMs && diagnoseAt(scan, workload, afterTolerance).why !== why
  return isEstimateTooEarly ? firstMsWithCause(check, workload, why, afterTolerance) : estimateMs
}

function estimateStartMs(check: ProgressCheck, chapter: WorkloadChapter, why: Why): number {
  const waits = sampledWaitsInChapter(check.scan, chapter, check.moment)
  const lastWait = waits.at(-1)
  const recordedAt = chapter.recordedWait?.diagnosedAt
  if (lastWait?.why === why && lastWait.isOpen) {
    // If the samples have missed the brief cause that the chapter reports, their last wait begins too early.
    const hasMissedCause = recordedAt && lastWait.fromMs <= recordedAt.atMs
    if (!hasMissedCause) return lastWait.fromMs
  }
  // Without a usable sample, we search from the last moment at which another cause is known to have held.
  const otherCauseAt = waits.findLast((wait) => wait.why !== why)?.diagnosedAt ?? recordedAt
  return otherCauseAt ? firstMsWithCause(check, chapter.workload, why, otherCauseAt) : check.moment.atMs
}

/** Bisects for the first millisecond with the cause `why`, given an earlier moment with another cause. */
function firstMsWithCause({ scan, moment }: ProgressCheck, workload: WorkloadLog, why: Why, earlier: Moment): number {
  const hasOtherCause = (probe: Moment): boolean => diagnoseAt(scan, workload, probe).why !== why
  return findLastMomentWhere(scan, earlier, moment, hasOtherCause).atMs + 1
}
