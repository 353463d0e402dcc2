/**
 * Records in the Overview's chapters why an app or job (a topic) waits. A chapter tells at most one cause (`why`), in
 * `chapter.wait`; a further cause begins a follow-up chapter, a sequel. Two classes of causes are special:
 *
 * - an obstacle, such as too few CPUs, does not usually end by itself;
 * - a launch phase, such as an image pull, does, and is never stored in `chapter.wait`.
 *
 * Each function judges the run at `check.moment`. Its change is visible from the trace record `check.ordinal` on.
 */
import type { Why } from '#model/explanation.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { diagnoseAt, firstOrdinalAtTime } from '../context.ts'
import { isLaunchPhase, isObstacle, sampledWaitsInChapter, stableAfterMs } from '../waits.ts'
import { addEvent, beginNextChapter, markChanged } from './chapters.ts'
import { deploymentHangsSinceMs, isExplainedAsWaiting } from './explained.ts'
import { chapterEndAt, NORMAL_WAIT_MS, type Check } from './scan.ts'
import type { ChapterEnd, Topic, TopicChapter } from './types.ts'
import { causeBeganMs, wasNotWaitingBefore, needsSequel } from './waitStart.ts'

/** Marathon pauses between its requests for offers (revives). A plain launch may sit out two such pauses. */
const MAX_REVIVE_WAIT_MS = 2 * NORMAL_WAIT_MS

/** `seen` is the moment of the diagnosis. */
function setWait({ ordinal, moment }: Check, chapter: TopicChapter, why: Why, facts: WhyFacts): void {
  chapter.wait = { ordinal, why, facts, seen: moment }
  markChanged(chapter, ordinal)
}

/** Begins the topic's next chapter with a wait, dated back to `fromMs`. */
function beginWaitChapter(
  { scan, ordinal }: Check,
  topic: Topic,
  origin: 'sequel' | 'loss',
  fromMs: number,
): TopicChapter {
  const fromOrdinal = Math.min(ordinal, firstOrdinalAtTime(scan, fromMs))
  const chapter = beginNextChapter(scan, topic, ordinal, { origin, fromOrdinal })
  addEvent(chapter, { ordinal, kind: 'wait' })
  return chapter
}

/** Returns the chapter that tells the cause: the new sequel, or the given chapter. */
function beginSequelIfNeeded(check: Check, chapter: TopicChapter, why: Why): TopicChapter {
  if (!needsSequel(check, chapter, why)) return chapter
  return beginWaitChapter(check, chapter.topic, 'sequel', causeBeganMs(check, chapter, why))
}

/** Whether a cause adds to what the chapter tells. */
function isNews(chapter: TopicChapter, why: Why): boolean {
  if (why === chapter.wait?.why) return false
  // A backoff and another launch are to be expected after a failure.
  if (chapter.failures.length > 0) return isObstacle(why)
  // A launch phase matters only because it shows that an earlier wait is over.
  return isLaunchPhase(why) ? chapter.wait !== null : true
}

/** Records a cause that has lasted for some seconds and still holds. */
export function recordLastingWait(check: Check, chapter: TopicChapter): void {
  const { scan, ordinal, moment } = check
  const failure = chapter.failures.at(-1)
  // Soon after a failure, a wait may be part of a crash loop, which stays in one chapter.
  if (failure && moment.atMs - scan.timeOf(failure.ordinal) < stableAfterMs(scan, chapter, ordinal)) return
  const sampled = sampledWaitsInChapter(scan, chapter, moment).at(-1)
  if (!sampled?.isOpen || !isNews(chapter, sampled.why)) return
  // Samples are only taken now and then, so a fresh diagnosis must confirm the cause.
  const { why, facts } = diagnoseAt(scan, chapter.topic, moment)
  if (why !== sampled.why) return
  const isReviveDue = facts.revivesAtMs !== undefined && facts.revivesAtMs - sampled.fromMs < MAX_REVIVE_WAIT_MS
  if (isReviveDue && !chapter.wait) return
  const waitChapter = beginSequelIfNeeded(check, chapter, why)
  if (isLaunchPhase(why)) markChanged(waitChapter, ordinal)
  else setWait(check, waitChapter, why, facts)
}

/** Records an obstacle early, as an action on the cluster may remove it, unless the chapter has had another cause. */
export function recordObstacleBeforeAction(check: Check, chapter: TopicChapter): void {
  const { scan, moment } = check
  if (chapter.wait || chapter.failures.length > 0 || chapter.firstOrdinal > moment.ordinal) return
  const { why, facts } = diagnoseAt(scan, chapter.topic, moment)
  if (why === null || !isObstacle(why)) return
  const isOnlyCause = sampledWaitsInChapter(scan, chapter, moment).every((wait) => wait.why === why)
  if (isOnlyCause && !wasNotWaitingBefore(scan, chapter, moment.atMs)) setWait(check, chapter, why, facts)
}

/** Begins a sequel for an app that has run since `previousEnd`, but whose deployment hangs. */
export function recordHangingDeployment(check: Check, topic: Topic, previousEnd: ChapterEnd): void {
  const sinceMs = deploymentHangsSinceMs(check.scan, topic, check.moment)
  if (sinceMs === null) return
  const { why, facts } = diagnoseAt(check.scan, topic, check.moment)
  if (why === null) return
  const sequel = beginWaitChapter(check, topic, 'sequel', Math.max(sinceMs, previousEnd.atMs + 1))
  setWait(check, sequel, why, facts)
}

/**
 * At the end of the run, makes sure that a topic that is left waiting has a last chapter for that cause. The chapter
 * needs no `wait`, because a summary at the end of the run reports any cause that it finds.
 */
export function recordFinalWait(check: Check, chapter: TopicChapter): void {
  const end = chapterEndAt(chapter)
  if (end?.state === 'running') return recordFinalOutage(check, chapter, end)
  if (end || chapter.failures.length > 0) return
  const { why } = diagnoseAt(check.scan, chapter.topic, check.moment)
  if (why !== null) beginSequelIfNeeded(check, chapter, why)
}

/** Begins a last chapter for an app that was running, but whose instances are now cut off or have no scheduler. */
function recordFinalOutage(check: Check, chapter: TopicChapter, end: ChapterEnd): void {
  const { scan, moment } = check
  if (!isExplainedAsWaiting(scan, chapter.topic, moment)) return
  const { why } = diagnoseAt(scan, chapter.topic, moment)
  if (why === null) return
  const wait = sampledWaitsInChapter(scan, chapter, moment).at(-1)
  const fromMs = wait?.why === why && wait.isOpen ? Math.max(wait.fromMs, end.atMs + 1) : moment.atMs
  beginWaitChapter(check, chapter.topic, 'loss', fromMs)
}
