/**
 * Chooses the moment at which to diagnose a waiting app or job (a workload) for the summary of its chapter, an episode
 * of the run. The latest moment is often the wrong one:
 *
 *      0 s   /web is submitted, and needs 3 CPUs.
 *      7 s   The cause (`why`) persists, so the `scan` of the trace stores it as the chapter's `recordedWait`.
 *     60 s   The user adds an agent. The cause disappears, and the chapter ends soon after.
 *
 * The summary must still say "waited: no agent has 3 CPUs free", so it reports the diagnosis from just before 60 s.
 * A moment is a trace record, given by its index (`ordinal`), and a time (`atMs`).
 */
import type { Why } from '#model/explanation.ts'
import { isLaunchPhase, isObstacle } from '#facts/waits/causeClasses.ts'
import { NORMAL_WAIT_MS } from '#facts/history/thresholds.ts'
import { hasSameCause } from '#facts/waits/stretches.ts'
import { IN_FLIGHT_MS, stepAt } from '#facts/history/steps.ts'
import type { Diagnosis } from '#facts/why/explain.ts'
import type { Scan } from '../scan/scan.ts'
import type { ChapterLog, Moment, RecordedWait, WorkloadLog } from '../scan/types.ts'
import { diagnoseAt, sampledWaitsInChapter, stretchesBetween } from '../waits.ts'
import { isWaitReportedEarly, stuckPhaseOf } from './earlyWait.ts'
import { lastSteadyMoment } from './steadyMoment.ts'

export interface ChapterQuery {
  readonly scan: Scan
  readonly chapter: ChapterLog
  readonly workload: WorkloadLog
  /** The chapter's last moment if it is over, and otherwise the playback position. */
  readonly now: Moment
  readonly isChapterOver: boolean
}

interface WaitReport {
  readonly moment: Moment
  readonly diagnosis: Diagnosis
  /** Whether the cause held at `moment`, but no longer does. */
  readonly isCauseGone?: boolean
}

/** Null if the summary should not mention a wait. */
export function reportedWait(query: ChapterQuery, playbackOrdinal: number): WaitReport | null {
  const wait = query.chapter.waitAt(playbackOrdinal)
  if (wait) {
    if (!query.isChapterOver) return reportForOngoingChapter(query, wait)
    const report = reportForEndedChapter(query, wait)
    return report && { ...report, ...reportAt(query, lastSteadyMoment(query, report.moment)) }
  }
  // Some waits are evident before they are recorded, as when all offers are declined for a lack of CPUs.
  return isWaitReportedEarly(query) ? reportAt(query, query.now) : reportForStuckPhase(query)
}

/** A launch may have been stuck in one phase until shortly before the sequel for another cause began. */
function reportForStuckPhase(query: ChapterQuery): WaitReport | null {
  const { scan, chapter, now, isChapterOver } = query
  if (!isChapterOver || !chapter.next?.isSequel) return null
  const [wait, ...others] = sampledWaitsInChapter(scan, chapter, now)
  const why = others.length === 0 ? stuckPhaseOf(query, wait) : null
  return why && reportForPastCause(query, { why, facts: {}, diagnosedAt: scan.momentOfRecord(chapter.firstOrdinal) })
}

/** A chapter that is under way reports the current cause; null once its launch goes ahead. */
function reportForOngoingChapter(query: ChapterQuery, wait: RecordedWait): WaitReport | null {
  const current = reportAt(query, query.now)
  if (hasSameCause(wait, current.diagnosis)) return current
  const { why } = current.diagnosis
  if (why === null || isLaunchPhase(why)) return null
  // While an action takes effect, brief causes come and go. We keep the recorded one, so that the text stays steady.
  return actionTakingEffect(query) && !isSettledObstacle(query, why) ? reportForPastCause(query, wait) : current
}

/** Whether an obstacle has held for longer than the messages that might remove it are on their way. */
function isSettledObstacle({ scan, workload, now }: ChapterQuery, why: Why): boolean {
  return isObstacle(why) && diagnoseAt(scan, workload, scan.momentAtTime(now.atMs - IN_FLIGHT_MS)).why === why
}

/** A chapter that is over reports its recorded cause, as it was at the end of the wait. */
function reportForEndedChapter(query: ChapterQuery, wait: RecordedWait): WaitReport | null {
  const { scan, now } = query
  const action = actionTakingEffect(query)
  // If the user ended the wait by raising a quota, for example, the summary must quote the old limit, not the new one.
  if (action && action.atMs > wait.diagnosedAt.atMs) {
    const beforeAction = scan.momentAtTime(action.atMs - 1)
    const [before, after] = [reportAt(query, beforeAction), reportAt(query, now)]
    const hasChanged = JSON.stringify(before.diagnosis) !== JSON.stringify(after.diagnosis)
    if (hasChanged && hasSameCause(wait, before.diagnosis)) return before
  }
  return causeHoldsAt(query, wait, now) ? reportAt(query, now) : reportForPastCause(query, wait)
}

/** For a cause that is gone, reports the last moment at which it held; null if no such moment is found. */
function reportForPastCause(query: ChapterQuery, wait: Omit<RecordedWait, 'visibleFromOrdinal'>): WaitReport | null {
  const { scan, workload, now } = query
  const stretches = stretchesBetween(scan, workload, wait.diagnosedAt.atMs, now)
  const last = stretches.findLast(({ step }) => hasSameCause(wait, step))?.step ?? wait
  // The history diagnoses one part of a job, and a chapter all its parts, so the two may differ.
  const sighting = [last.diagnosedAt, wait.diagnosedAt].find(
    (moment) => moment.atMs < now.atMs && causeHoldsAt(query, wait, moment),
  )
  return sighting ? { ...reportAt(query, sighting), isCauseGone: true } : null
}

/** The user's latest action during the chapter, if it is so recent that its effects may still be unfolding. */
function actionTakingEffect({ scan, chapter, now }: ChapterQuery): Moment | null {
  if (scan.isEndOfRun(now.ordinal)) return null // Nothing more will happen.
  const latestAction = stepAt(scan.history.actions, now.ordinal)
  if (!latestAction || latestAction.ordinal <= chapter.firstOrdinal) return null
  return scan.timeOf(now.ordinal) - latestAction.atMs < NORMAL_WAIT_MS ? latestAction : null
}

function reportAt({ scan, workload }: ChapterQuery, moment: Moment): WaitReport {
  return { moment, diagnosis: diagnoseAt(scan, workload, moment) }
}

function causeHoldsAt({ scan, workload }: ChapterQuery, wait: Diagnosis, moment: Moment): boolean {
  return hasSameCause(wait, diagnoseAt(scan, workload, moment))
}
