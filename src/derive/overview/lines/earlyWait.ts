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
import type { WaitQuery } from './reportedWait.ts'

/** A phase of the launch that takes this long is reported as a wait. */
const SLOW_PHASE_MS = 20_000

export function isWaitReportedEarly(query: WaitQuery): boolean {
  const { scan, chapter, workload, now, isOver: isChapterOver } = query
  const waitsSoFar = sampledWaitsInChapter(scan, chapter, now)
  const phase = phaseToReport(query, waitsSoFar.at(-1))
  const hasRunEnded = scan.isEndOfRun(now.ordinal)
  const mayHaveObstacle = (): boolean => isDiagnosisOverdue(query) || hasDeclined(scan, chapter, now.ordinal)
  // A diagnosis is costly, so it is skipped unless one of the exceptions can apply.
  if (!hasRunEnded && phase === null && !mayHaveObstacle()) return false
  const { why } = diagnoseAt(scan, workload, now)
  if (why === null) return false
  // A final summary names a cause only if that has held throughout.
  if (isChapterOver && waitsSoFar.some((wait) => wait.why !== why)) return false
  return hasRunEnded || why === phase || isObstacle(why)
}

/** The launch phase that is still going on, if the summary should call it a wait. */
function phaseToReport({ isOver }: WaitQuery, lastWait: SampledWait | undefined): Why | null {
  if (!lastWait?.isOpen || !isLaunchPhase(lastWait.why)) return null
  const isSlow = lastWait.toMs - lastWait.fromMs >= SLOW_PHASE_MS
  // An app that only waited for its dependencies has launched nothing, so its final summary must not say "launching".
  const hasNeverLaunched = isOver && lastWait.why === 'DeploymentWaits'
  return isSlow || hasNeverLaunched ? lastWait.why : null
}

/** A large run postpones the regular diagnosis of waits. Returns whether a small run would have had it by now. */
function isDiagnosisOverdue({ scan, chapter, now, isOver }: WaitQuery): boolean {
  const isPostponed = (chapter.diagnoseAfterMs ?? 0) > NORMAL_WAIT_MS
  return !isOver && isPostponed && now.atMs - scan.timeOf(chapter.firstOrdinal) >= NORMAL_WAIT_MS
}

/** Whether the newest offers are answered, and some were declined after the last progress. */
function hasDeclined(scan: Scan, chapter: ChapterLog, cursor: number): boolean {
  const round = chapter.events.findLast(({ ordinal, kind }) => ordinal <= cursor && kind === 'offer')?.round
  if (!round) return false
  const declines = ordinalsUntil(round.declines, cursor)
  if (declines.length === 0 || declines.length + round.count('accepts', cursor) < round.offerCount) return false
  const hasArrived = (sent: number): boolean => scan.arrivalOrLoss(sent) <= cursor
  return declines.every(hasArrived) && round.sentOrdinal > lastProgressOrdinal(chapter, cursor)
}
