/**
 * Chooses the cause (`why`) that the summary of a chapter (an episode of a run) names for its waiting app or job, and
 * the moment whose facts it quotes. The scan of the trace records a cause once it has lasted, but the cause may be gone
 * since: after an agent is added, the summary must still say "waited: no agent has 3 CPUs free". A moment is a trace
 * record, given by its index (`ordinal`), and a time (`atMs`).
 */
import { hasSameCause } from '../../history/causeSampler.ts'
import { stepAt } from '../../history/steps.ts'
import type { Diagnosis } from '../../why/explain.ts'
import { NORMAL_WAIT_MS, type Scan } from '../scan/scan.ts'
import type { ChapterLog, Moment, RecordedWait, WorkloadLog } from '../scan/types.ts'
import { diagnoseAt, findLastMomentWhere, isLaunchPhase, sampledWaitsInChapter } from '../waits.ts'
import { isWaitReportedEarly } from './earlyWait.ts'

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

/** Null if the summary should not mention a wait. `playbackOrdinal` is beyond `now` if the chapter is over. */
export function reportedWait(query: ChapterQuery, playbackOrdinal: number): WaitReport | null {
  const { recordedWait } = query.chapter
  const isRecorded = recordedWait && recordedWait.visibleFromOrdinal <= playbackOrdinal
  if (!isRecorded) return isWaitReportedEarly(query) ? reportAt(query, query.now) : null
  return query.isChapterOver ? reportForEndedChapter(query, recordedWait) : reportForOngoingChapter(query, recordedWait)
}

function reportAt({ scan, workload }: ChapterQuery, moment: Moment): WaitReport {
  return { moment, diagnosis: diagnoseAt(scan, workload, moment) }
}

/** A chapter that is over keeps reporting its recorded cause. */
function reportForEndedChapter(query: ChapterQuery, wait: RecordedWait): WaitReport | null {
  const { scan, now } = query
  const actionMs = recentActionMs(query)
  if (actionMs !== null) {
    // The action that ends a wait changes its facts, such as a quota's limit. We report the facts from before it.
    const beforeAction = scan.momentAtTime(actionMs - 1)
    if (beforeAction.atMs >= wait.diagnosedAt.atMs && holdsAt(query, wait, beforeAction))
      return reportAt(query, beforeAction)
  }
  return holdsAt(query, wait, now) ? reportAt(query, now) : reportOfPastCause(query, wait)
}

/** The time of the user's latest action during the chapter; null unless that may still be taking effect. */
function recentActionMs({ scan, chapter, now }: ChapterQuery): number | null {
  const action = stepAt(scan.history.actions, now.ordinal)
  if (!action || action.ordinal <= chapter.firstOrdinal || scan.isEndOfRun(now.ordinal)) return null
  return scan.timeOf(now.ordinal) - action.atMs < NORMAL_WAIT_MS ? action.atMs : null
}

function holdsAt({ scan, workload }: ChapterQuery, wait: RecordedWait, moment: Moment): boolean {
  return hasSameCause(wait, diagnoseAt(scan, workload, moment))
}

/** For a cause that is gone, reports the last moment at which it held; null if no such moment is found. */
function reportOfPastCause(query: ChapterQuery, wait: RecordedWait): WaitReport | null {
  const { scan, chapter, now } = query
  const holds = (moment: Moment): boolean => holdsAt(query, wait, moment)
  // The search starts from the later of two sightings of the cause: the latest periodic sample, and the recorded wait.
  const sample = sampledWaitsInChapter(scan, chapter, now).findLast(({ why }) => why === wait.why)
  const sightings = sample ? [sample.diagnosedAt, wait.diagnosedAt] : [wait.diagnosedAt]
  const start = sightings.sort((a, b) => b.atMs - a.atMs).find((moment) => moment.atMs < now.atMs && holds(moment))
  return start ? { ...reportAt(query, findLastMomentWhere(scan, start, now, holds)), isCauseGone: true } : null
}

/** A chapter that is under way reports the current cause; null once its launch goes ahead. */
function reportForOngoingChapter(query: ChapterQuery, wait: RecordedWait): WaitReport | null {
  const current = reportAt(query, query.now)
  if (holdsAt(query, wait, query.now)) return current
  const { why } = current.diagnosis
  if (why === null || isLaunchPhase(why)) return null
  // While an action takes effect, brief causes come and go. We stay with the recorded one.
  return recentActionMs(query) === null ? current : reportOfPastCause(query, wait)
}
