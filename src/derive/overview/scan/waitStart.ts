/**
 * A chapter of the Overview reports at most one cause (`why`) for which its app or job waits: its `recordedWait`. When
 * a check finds a cause, this module decides whether that needs a follow-up chapter (a sequel), and when it begins.
 *
 * `diagnoseAt` gives the true cause at any moment, but is costly. So we estimate the beginning from periodic samples,
 * which overlook brief causes, and correct it by bisecting. Here the estimate is 20 s, and the result 23 s:
 *
 *     time         0 s                  20 s          23 s                 30 s = check.moment
 *     true cause   |-- too few CPUs ----|-- (brief) --|-- no free port ----|
 *     samples      |-- too few CPUs ----|-- no free port ------------------|
 *     chapters     |-- current -----------------------|-- sequel ----------|
 *
 * An obstacle is a cause that does not usually end by itself. An ordinal is the index of a trace record.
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
  const isBeingStopped = !countsAt(chapter.workload, scanOrdinal)?.wanted // As of the record being read.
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
  const { scan, moment: now } = check
  const estimateMs = Math.max(estimateStartMs(check, chapter, why), earliestSequelMs(check, chapter))
  // Bisecting needs a cause that holds without interruption, which only an obstacle does.
  if (!isObstacle(why)) return estimateMs
  // If the cause does not hold shortly after the estimate, it began later.
  const probe = scan.momentAtTime(estimateMs + TOLERANCE_MS)
  const isEstimateTooEarly = probe.atMs < now.atMs && diagnoseAt(scan, chapter.workload, probe).why !== why
  return isEstimateTooEarly ? firstMsWithCause(check, chapter.workload, why, probe) : estimateMs
}

/** A sequel begins after the current chapter's start, and after all failures that the current chapter tells. */
function earliestSequelMs({ scan, moment }: ProgressCheck, chapter: WorkloadChapter): number {
  const lastFailure = chapter.failures.at(-1)
  if (!lastFailure) return scan.timeOf(chapter.firstOrdinal) + 1
  return failureNoticedMs(scan, chapter.workload, lastFailure.ordinal, moment) + 1
}

function estimateStartMs(check: ProgressCheck, chapter: WorkloadChapter, why: Why): number {
  const sampledWaits = sampledWaitsInChapter(check.scan, chapter, check.moment)
  const lastWait = sampledWaits.at(-1)
  const oldCauseSeenAt = chapter.recordedWait?.diagnosedAt
  const isCauseSampled = lastWait?.why === why && lastWait.isOpen // An open wait still lasts.
  // The samples cannot be right if they let the new cause begin before the chapter's old cause was seen.
  if (isCauseSampled && (!oldCauseSeenAt || lastWait.fromMs > oldCauseSeenAt.atMs)) return lastWait.fromMs
  // Without a usable sample, we search from a moment at which another cause is known to have held.
  const otherCauseSeenAt = sampledWaits.findLast((wait) => wait.why !== why)?.diagnosedAt ?? oldCauseSeenAt
  return otherCauseSeenAt ? firstMsWithCause(check, chapter.workload, why, otherCauseSeenAt) : check.moment.atMs
}

/** Bisects for the first millisecond with the cause `why`, given an earlier moment with another cause. */
function firstMsWithCause({ scan, moment }: ProgressCheck, workload: WorkloadLog, why: Why, earlier: Moment): number {
  const hasOtherCause = (probe: Moment): boolean => diagnoseAt(scan, workload, probe).why !== why
  return findLastMomentWhere(scan, earlier, moment, hasOtherCause).atMs + 1
}
