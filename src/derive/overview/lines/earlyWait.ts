/**
 * Decides whether the summary of a launch (an Overview chapter) says "waiting" early. Every launch lacks instances for
 * a while, so normally one cause (`why`) must first last for `NORMAL_WAIT_MS`. The exceptions:
 *
 * - The cause is an obstacle: it rarely ends by itself, like a lack of CPUs.
 * - A phase of the launch, such as an image pull, takes unusually long.
 * - The run has ended.
 *
 * An ordinal is the index of a trace record. A round is one offers message and its answers.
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
  const { scan, chapter, workload, now, isOver } = query
  const waitsSoFar = sampledWaitsInChapter(scan, chapter, now)
  const phase = phaseToReport(query, waitsSoFar.at(-1))
  const hasRunEnded = scan.isEndOfRun(now.ordinal)
  const mayHaveObstacle = (): boolean =>
    isDiagnosisOverdue(query) || hasDeclinedSinceProgress(scan, chapter, now.ordinal)
  // A diagnosis is costly, so it is skipped unless one of the exceptions can apply.
  if (!hasRunEnded && phase === null && !mayHaveObstacle()) return false
  const { why } = diagnoseAt(scan, workload, now)
  if (why === null) return false
  // The summary of a chapter that is over names a cause only if that has held throughout.
  if (isOver && waitsSoFar.some((wait) => wait.why !== why)) return false
  return hasRunEnded || why === phase || isObstacle(why)
}

/** The launch phase that is still going on, if the summary should call it a wait. */
function phaseToReport({ isOver }: ChapterQuery, lastWait: SampledWait | undefined): Why | null {
  if (!lastWait?.isOpen || !isLaunchPhase(lastWait.why)) return null
  const isSlow = lastWait.toMs - lastWait.fromMs >= SLOW_PHASE_MS
  // An app that only waited for its dependencies has launched nothing, so its final summary must not say "launching".
  const hasNeverLaunched = isOver && lastWait.why === 'DeploymentWaits'
  return isSlow || hasNeverLaunched ? lastWait.why : null
}

/** A large run postpones the regular diagnosis of waits. Returns whether a small run would have had it by now. */
function isDiagnosisOverdue({ scan, chapter, now, isOver }: ChapterQuery): boolean {
  const isPostponed = (chapter.diagnoseAfterMs ?? 0) > NORMAL_WAIT_MS
  return !isOver && isPostponed && now.atMs - scan.timeOf(chapter.firstOrdinal) >= NORMAL_WAIT_MS
}

/** Whether the newest offers are answered, and some were declined after the last progress. */
function hasDeclinedSinceProgress(scan: Scan, chapter: ChapterLog, nowOrdinal: number): boolean {
  const round = chapter.events.findLast(({ ordinal, kind }) => ordinal <= nowOrdinal && kind === 'offer')?.round
  if (!round) return false
  const declines = ordinalsUntil(round.declines, nowOrdinal)
  const answerCount = declines.length + round.count('accepts', nowOrdinal)
  if (declines.length === 0 || answerCount < round.offerCount) return false
  const hasArrivedOrIsLost = (sentOrdinal: number): boolean => scan.arrivalOrLoss(sentOrdinal) <= nowOrdinal
  return declines.every(hasArrivedOrIsLost) && round.sentOrdinal > lastProgressOrdinal(chapter, nowOrdinal)
}
