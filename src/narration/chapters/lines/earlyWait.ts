/**
 * The Overview has a section (chapter) for each launch of an app. Any launch lacks instances at first, so its summary
 * says "launching" until the scan of the trace has recorded a lasting cause of waiting. This file finds the three
 * exceptions, in which the summary says "waiting" before any cause is recorded:
 *
 * - The simulation has ended, so nothing will change any more.
 * - The launch is stuck in one of its normal phases, such as an image pull.
 * - The cause is an obstacle, which means that it rarely ends by itself, like a lack of CPUs.
 *
 * `why` is the code of a cause or phase. Diagnosing it is costly, so the run is only sampled now and then
 * (`SampledWait`). `now` is the moment that the summary describes, and an ordinal is the index of a trace record.
 */
import type { Why } from '#model/explanation.ts'
import { isLaunchPhase, isObstacle } from '#facts/waits/causeClasses.ts'
import { NORMAL_WAIT_MS } from '#facts/history/thresholds.ts'
import { lastProgressOrdinal } from '../context.ts'
import { ordinalsUntil } from '#facts/history/steps.ts'
import { diagnoseAt, type SampledWait, sampledWaitsInChapter } from '../waits.ts'
import type { ChapterQuery } from './reportedWait.ts'

/** A phase of the launch that takes this long is reported as a wait. */
const SLOW_PHASE_MS = 20_000

export function isWaitReportedEarly(query: ChapterQuery): boolean {
  const { scan, chapter, now } = query
  const sampledWaits = sampledWaitsInChapter(scan, chapter, now)
  if (scan.isEndOfRun(now.ordinal)) return reportableCause(query, sampledWaits) !== null

  const stuckPhase = stuckPhaseOf(query, sampledWaits.at(-1))
  // Most launches go well, so we pay for a diagnosis only if there is a sign of trouble.
  const hasSignOfTrouble = stuckPhase !== null || isSlowWithLateSampling(query) || hasDeclinedLatestOffers(query)
  if (!hasSignOfTrouble) return false
  const why = reportableCause(query, sampledWaits)
  return why !== null && (why === stuckPhase || isObstacle(why))
}

/** Diagnoses the wait. Null if there is no cause that the summary could name. */
function reportableCause(query: ChapterQuery, sampledWaits: readonly SampledWait[]): Why | null {
  const { why } = diagnoseAt(query.scan, query.workload, query.now)
  // The summary of a chapter that is over speaks for the whole chapter, so it cannot name just one of several causes.
  const hadOtherCause = sampledWaits.some((wait) => wait.why !== why)
  return query.isChapterOver && hadOtherCause ? null : why
}

/** The phase, such as 'Pulling', in which the launch was stuck at the last sample, or null. */
export function stuckPhaseOf({ isChapterOver }: ChapterQuery, lastWait: SampledWait | undefined): Why | null {
  if (!lastWait?.isOpen || !isLaunchPhase(lastWait.why)) return null
  const isSlow = lastWait.toMs - lastWait.fromMs >= SLOW_PHASE_MS
  // If the app still waited for its dependencies at the chapter's end, its launch never began, however short the wait.
  const hasNeverBegun = isChapterOver && lastWait.why === 'DeploymentWaits'
  return isSlow || hasNeverBegun ? lastWait.why : null
}

/**
 * Sampling normally begins when a launch has taken `NORMAL_WAIT_MS`. A large cluster begins later (`diagnoseAfterMs`)
 * to save time, so a slow launch there may have an obstacle that no sample has found yet.
 */
function isSlowWithLateSampling({ scan, chapter, now, isChapterOver }: ChapterQuery): boolean {
  const isSamplingLate = chapter.diagnoseAfterMs !== null && chapter.diagnoseAfterMs > NORMAL_WAIT_MS
  const isSlow = now.atMs - scan.timeOf(chapter.firstOrdinal) >= NORMAL_WAIT_MS
  return !isChapterOver && isSlow && isSamplingLate
}

/** Whether the scheduler has declined offers of the latest round (one offers message), and made no progress since. */
function hasDeclinedLatestOffers({ scan, chapter, now }: ChapterQuery): boolean {
  const round = chapter.events.findLast(({ ordinal, kind }) => ordinal <= now.ordinal && kind === 'offer')?.round
  if (!round) return false
  const declines = ordinalsUntil(round.declines, now.ordinal)
  if (declines.length === 0) return false
  // We judge a round only when it is complete, because the scheduler may yet accept one of its offers.
  const isFullyAnswered = declines.length + round.count('accepts', now.ordinal) >= round.offerCount
  const isInFlight = (decline: number): boolean => scan.arrivalOrLoss(decline) > now.ordinal
  const isComplete = isFullyAnswered && !declines.some(isInFlight)
  return isComplete && lastProgressOrdinal(scan, chapter, now.ordinal) < round.sentOrdinal
}
