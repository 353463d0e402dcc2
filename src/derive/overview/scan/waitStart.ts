/**
 * An app or job (a topic) waits for the cause `why` at `check.moment`. This module decides whether the topic's current
 * Overview chapter can tell that wait or a follow-up chapter (a sequel) must, and when that sequel begins:
 *
 *     time        0 s                  20 s          23 s                 30 s = check.moment
 *     diagnosis   |-- too few CPUs ----|-- (brief) --|-- no free port ----|
 *     waits       |-- too few CPUs ----|-- no free port ------------------|     `sampledWaitsInChapter`
 *     chapters    |-- current -----------------------|-- sequel ----------|
 *
 * The list of waits gives the estimate, 20 s, and bisecting with the diagnosis corrects it to 23 s. An obstacle is a
 * cause that does not usually end by itself. A wait's `seen` is a moment at which its cause is known to have held.
 */
import type { Why } from '#model/explanation.ts'
import { diagnoseAt } from '../context.ts'
import { instanceCountsAt } from '../facts.ts'
import { findLastMomentWhere, isObstacle, sampledWaitsInChapter } from '../waits.ts'
import { failureNoticedMs } from './explained.ts'
import { NORMAL_WAIT_MS, type Scan, type Check } from './scan.ts'
import type { Moment, Topic, TopicChapter } from './types.ts'

/** For this long after a chapter begins, its request may not have taken effect. */
const WARM_UP_MS = 1000
/** An estimate that is early by less than this is not corrected. */
const TOLERANCE_MS = 500

/** Whether, a few seconds before `atMs`, the chapter was under way without waiting, as during a slow stop. */
export function wasNotWaitingBefore(scan: Scan, chapter: TopicChapter, atMs: number): boolean {
  const earlierMs = atMs - NORMAL_WAIT_MS
  if (earlierMs <= scan.timeOf(chapter.firstOrdinal) + WARM_UP_MS) return false
  return diagnoseAt(scan, chapter.topic, scan.momentAtTime(earlierMs)).why === null
}

/** A chapter can tell a wait only if nothing else has filled it: no failure, no other cause, and no pause. */
export function needsSequel({ scan, ordinal, moment }: Check, chapter: TopicChapter, why: Why): boolean {
  const waits = sampledWaitsInChapter(scan, chapter, moment)
  if (chapter.failures.length > 0 || waits.some((wait) => wait.why !== why)) return true
  if (chapter.wait) return chapter.wait.why !== why
  // The stop of an app stays one chapter however slow it is, unless it meets an obstacle.
  const isBeingStopped = !instanceCountsAt(chapter.topic, ordinal)?.wanted
  if (isBeingStopped && !isObstacle(why)) return false
  const lastWait = waits.at(-1)
  return lastWait !== undefined && wasNotWaitingBefore(scan, chapter, lastWait.fromMs)
}

/** Bisects for the first millisecond with the cause `why`, given an earlier moment with another cause. */
function firstMsWithCause({ scan, moment }: Check, topic: Topic, why: Why, earlier: Moment): number {
  const hasOtherCause = (one: Moment): boolean => diagnoseAt(scan, topic, one).why !== why
  return findLastMomentWhere(scan, earlier, moment, hasOtherCause).atMs + 1
}

function estimateStartMs(check: Check, chapter: TopicChapter, why: Why): number {
  const waits = sampledWaitsInChapter(check.scan, chapter, check.moment)
  const lastWait = waits.at(-1)
  const toldCauseSeen = chapter.wait?.seen
  const isListed = lastWait?.why === why && lastWait.isOpen
  if (isListed && (!toldCauseSeen || lastWait.fromMs > toldCauseSeen.atMs)) return lastWait.fromMs
  // The cause is too new for the list, or the list has missed the brief cause that the chapter tells.
  const otherCauseSeen = waits.findLast((wait) => wait.why !== why)?.seen ?? toldCauseSeen
  return otherCauseSeen ? firstMsWithCause(check, chapter.topic, why, otherCauseSeen) : check.moment.atMs
}

/** The time at which the sequel for a cause begins. */
export function causeBeganMs(check: Check, chapter: TopicChapter, why: Why): number {
  const { scan, moment } = check
  const { topic } = chapter
  // The current chapter keeps its own start and all its failures.
  const failure = chapter.failures.at(-1)
  const lastKeptMs = failure
    ? failureNoticedMs(scan, topic, failure.ordinal, moment)
    : scan.timeOf(chapter.firstOrdinal)
  const estimateMs = Math.max(estimateStartMs(check, chapter, why), lastKeptMs + 1)
  // Other causes come and go, so only an obstacle can be bisected.
  if (!isObstacle(why)) return estimateMs
  const soonAfter = scan.momentAtTime(estimateMs + TOLERANCE_MS)
  const isTooEarly = soonAfter.atMs < moment.atMs && diagnoseAt(scan, topic, soonAfter).why !== why
  return isTooEarly ? firstMsWithCause(check, topic, why, soonAfter) : estimateMs
}
