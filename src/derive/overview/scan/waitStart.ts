/**
 * The Overview tells a run as chapters. A chapter reports at most one cause for which its app or job (`workload`) waits
 * (`chapter.recordedWait`). When a check finds a cause (`why`) at `check.moment`, this module decides whether that
 * cause needs a follow-up chapter (a sequel), and when the sequel begins.
 *
 * `diagnoseAt` gives the true cause at any moment, but is costly. The sampled waits come from diagnoses made now and
 * then, so they are cheap, but overlook brief causes. We take an estimate from the samples (here 20 s), and if
 * `diagnoseAt` contradicts it, we bisect for the true beginning (23 s):
 *
 *     time         0 s                  20 s          23 s                 30 s = check.moment
 *     true cause   |-- too few CPUs ----|-- (brief) --|-- no free port ----|
 *     samples      |-- too few CPUs ----|-- no free port ------------------|
 *     chapters     |-- current -----------------------|-- sequel ----------|
 *
 * An obstacle is a cause that does not usually end by itself, unlike a backoff. An ordinal is the index of a trace
 * record, and `check.scanOrdinal` is the record being read, which is at or just after `check.moment`.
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
  // An app that wants no instances is being stopped. However slow that is, only an obstacle gets a sequel.
  const wantedInstances = countsAt(chapter.workload, scanOrdinal)?.wanted ?? 0
  if (wantedInstances === 0 && !isObstacle(why)) return false
  const lastWait = waits.at(-1)
  return lastWait !== undefined && hadStretchWithoutWait(scan, chapter, lastWait.fromMs)
}

/**
 * Whether the chapter was about something other than a wait before `atMs`, such as stopping tasks. We test one
 * moment, as far back as an ordinary launch may wait for an offer (`NORMAL_WAIT_MS`).
 */
export function hadStretchWithoutWait(scan: Scan, chapter: WorkloadChapter, atMs: number): boolean {
  const earlierMs = atMs - NORMAL_WAIT_MS
  if (earlierMs <= scan.timeOf(chapter.firstOrdinal) + WARM_UP_MS) return false
  return diagnoseAt(scan, chapter.workload, scan.momentAtTime(earlierMs)).why === null
}

/** The time at which the sequel for a cause begins. */
export function sequelStartMs(check: ProgressCheck, chapter: WorkloadChapter, why: Why): number {
  const { scan, moment } = check
  const estimateMs = Math.max(estimateStartMs(check, chapter, why), earliestSequelMs(check, chapter))
  // Only an obstacle holds without interruption. For another cause, the probe below might hit a mere gap.
  if (!isObstacle(why)) return estimateMs
  // If the cause does not hold shortly after the estimate, it began later.
  const probe = scan.momentAtTime(estimateMs + TOLERANCE_MS)
  const isEstimateTooEarly = probe.atMs < moment.atMs && diagnoseAt(scan, chapter.workload, probe).why !== why
  return isEstimateTooEarly ? firstMsWithCause(check, chapter.workload, why, probe) : estimateMs
}

/** A sequel begins after the current chapter's start, and after all failures that the current chapter tells. */
function earliestSequelMs({ scan, moment }: ProgressCheck, chapter: WorkloadChapter): number {
  const lastFailure = chapter.failures.at(-1)
  if (!lastFailure) return scan.timeOf(chapter.firstOrdinal) + 1
  return failureNoticedMs(scan, chapter.workload, lastFailure.ordinal, moment) + 1
}

function estimateStartMs(check: ProgressCheck, chapter: WorkloadChapter, why: Why): number {
  const waits = sampledWaitsInChapter(check.scan, chapter, check.moment)
  const lastWait = waits.at(-1)
  const recordedCauseMoment = chapter.recordedWait?.diagnosedAt
  // Usually the last sampled wait has the new cause, and is still going on (`isOpen`).
  if (lastWait?.why === why && lastWait.isOpen) {
    const beginsAfterRecordedCause = !recordedCauseMoment || lastWait.fromMs > recordedCauseMoment.atMs
    if (beginsAfterRecordedCause) return lastWait.fromMs
  }
  // Otherwise the samples are too coarse, and we search from a moment at which another cause was diagnosed.
  const otherCauseMoment = waits.findLast((wait) => wait.why !== why)?.diagnosedAt ?? recordedCauseMoment
  return otherCauseMoment ? firstMsWithCause(check, chapter.workload, why, otherCauseMoment) : check.moment.atMs
}

/** Bisects for the time at which the cause `why` began, given an earlier moment with another cause. */
function firstMsWithCause({ scan, moment }: ProgressCheck, workload: WorkloadLog, why: Why, earlier: Moment): number {
  const hasOtherCause = (probe: Moment): boolean => diagnoseAt(scan, workload, probe).why !== why
  return findLastMomentWhere(scan, earlier, moment, hasOtherCause).atMs + 1
}
