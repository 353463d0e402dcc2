/**
 * Decides whether the summary of a launch (an Overview chapter) says "waiting" early. Every launch lacks instances for
 * a while, so the summary normally says "launching" until one cause (`why`) has lasted for `NORMAL_WAIT_MS`. But there
 * is no point in holding back if:
 *
 * - the whole simulation has ended, so that nothing will change any more;
 * - the launch is stuck in one of its phases, such as an image pull;
 * - the cause is an obstacle: it rarely ends by itself, like a lack of CPUs.
 *
 * Causes are sampled now and then (`SampledWait`). Diagnosing the cause at this very moment is costly, so we first look
 * for cheap signs of these cases. An ordinal is the index of a trace record.
 */
import type { Why } from '#model/explanation.ts'
import { lastProgressOrdinal, ordinalsUntil } from '../context.ts'
import { NORMAL_WAIT_MS, type Scan } from '../scan/scan.ts'
import type { ChapterLog } from '../scan/types.ts'
import { diagnoseAt, isLaunchPhase, isObstacle, type SampledWait, sampledWaitsInChapter } from '../waits.ts'
import type { ChapterQuery } from './reportedWait.ts'

/** A phase of the launch that takes this long is reported as a wait. */
const SLOW_PHASE_MS = 20_000

export function isWaitReportedEarly(query: ChapterQuery): boolean {
  const { scan, chapter, workload, now, isChapterOver } = query
  const waitsSoFar = sampledWaitsInChapter(scan, chapter, now)
  const isEndOfRun = scan.isEndOfRun(now.ordinal)
  const stuckPhase = stuckPhaseOf(query, waitsSoFar.at(-1))
  const isWorthDiagnosing = isEndOfRun || stuckPhase !== null || mayHaveObstacle(query)
  if (!isWorthDiagnosing) return false
  const { why } = diagnoseAt(scan, workload, now)
  if (why === null) return false
  // The summary of a chapter that is over names a cause only if that has held throughout.
  if (isChapterOver && waitsSoFar.some((wait) => wait.why !== why)) return false
  const isStillStuck = why === stuckPhase
  return isEndOfRun || isStillStuck || isObstacle(why)
}

/** The phase in which the launch was stuck at the last sample, or null. A phase is a cause too, such as 'Pulling'. */
function stuckPhaseOf({ isChapterOver }: ChapterQuery, lastWait: SampledWait | undefined): Why | null {
  if (!lastWait?.isOpen || !isLaunchPhase(lastWait.why)) return null
  const isSlow = lastWait.toMs - lastWait.fromMs >= SLOW_PHASE_MS
  // If the chapter ended while the app waited for its dependencies, its final summary must not say "launching".
  const isStuckForGood = isChapterOver && lastWait.why === 'DeploymentWaits'
  return isSlow || isStuckForGood ? lastWait.why : null
}

/** There are two signs of an obstacle: a launch that takes long without having been sampled, and declined offers. */
function mayHaveObstacle({ scan, chapter, now, isChapterOver }: ChapterQuery): boolean {
  // Sampling normally begins after `NORMAL_WAIT_MS`. To save time, a large cluster sets a longer `diagnoseAfterMs`.
  const isSamplingPostponed = chapter.diagnoseAfterMs !== null && chapter.diagnoseAfterMs > NORMAL_WAIT_MS
  const isTakingLong = !isChapterOver && now.atMs - scan.timeOf(chapter.firstOrdinal) >= NORMAL_WAIT_MS
  return (isSamplingPostponed && isTakingLong) || hasDeclinedSinceProgress(scan, chapter, now.ordinal)
}

/** Whether the newest round (one message) of offers is answered, and some were declined after the last progress. */
function hasDeclinedSinceProgress(scan: Scan, chapter: ChapterLog, nowOrdinal: number): boolean {
  const round = chapter.events.findLast(({ ordinal, kind }) => ordinal <= nowOrdinal && kind === 'offer')?.round
  if (!round) return false
  const declines = ordinalsUntil(round.declines, nowOrdinal)
  const answerCount = declines.length + round.count('accepts', nowOrdinal)
  if (declines.length === 0 || answerCount < round.offerCount) return false
  const hasArrivedOrIsLost = (sentOrdinal: number): boolean => scan.arrivalOrLoss(sentOrdinal) <= nowOrdinal
  return declines.every(hasArrivedOrIsLost) && round.sentOrdinal > lastProgressOrdinal(chapter, nowOrdinal)
}
