/**
 * Gathers what the summary of a chapter (an episode of a run) says about its app or job (workload).
 *
 * Two positions in the trace matter, each given by the index of a record (an ordinal). The playback position is where
 * the user is. The reported moment is what the summary describes. They differ once the chapter is over: if /web was
 * running after 7 s, its chapter still says so when playback is at 60 s, even if /web has failed since.
 */
import { type CensusRow, censusAt, headcountOf } from '#facts/history/census.ts'
import { type Instances, instancesInMaster, masterStateAt } from '#facts/history/instances.ts'
import { eventsUntil, IN_FLIGHT_MS, isForgotten, isRestartAt } from '#facts/history/steps.ts'
import type { Task } from '#facts/history/types.ts'
import { hasUnreportedInstance } from '#facts/history/unreported.ts'
import { type Status, withoutForgottenTasks } from '../../text/censusText.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import type { Diagnosis } from '#facts/why/explain.ts'
import { acceptedTasks, type LineContext, type OverviewContext } from '../context.ts'
import { groupBy } from '#base/collections.ts'
import { type Counts, countsAt, historiesOf, NO_COUNTS, taskStepAt } from '../facts.ts'

import type { Scan } from '../scan/scan.ts'
import type { ChapterLog, Moment, WorkloadLog } from '../scan/types.ts'
import { sampledWaitsInChapter } from '../waits.ts'
import { reportedWait, type ChapterQuery } from './reportedWait.ts'
import { lastSteadyMoment } from './steadyMoment.ts'

/** `requested`: the action has had no effect yet. `ended` is for a job, and `stopped` for an app. */
type State = 'requested' | 'launching' | 'stopping' | 'running' | 'waiting' | 'failing' | 'ended' | 'stopped'

interface WorkloadStatus {
  readonly state: State
  /** The reported moment. */
  readonly moment: Moment
  /** The diagnosed cause; only for `waiting`. */
  readonly diagnosis?: Diagnosis
  /** Whether that cause held at `moment`, but no longer does. */
  readonly isCauseGone?: boolean
}

interface Census extends Status {
  readonly rows: readonly CensusRow[]
  readonly moment: Moment
  /** False while it awaits the kills that are on their way. */
  readonly isFinal: boolean
}

/** The input of the summary. Its `events` reach up to the playback position. */
export interface WorkloadContext extends LineContext, WorkloadStatus {
  /** Equals `moment.ordinal`. It replaces the playback position, so that shared helpers describe that moment. */
  readonly cursor: number
  readonly playbackOrdinal: number
  readonly workload: WorkloadLog
  readonly counts: Counts
  readonly census: Census
  /** Whether the chapter has ended, so that its summary is final. */
  readonly isChapterOver: boolean
}

/** Turns a context whose `cursor` is the playback position into one whose `cursor` is the reported moment. */
export function workloadContext(atPlayback: OverviewContext): WorkloadContext {
  const { scan, phrases, cursor: playbackOrdinal, chapter } = atPlayback
  const workload = chapter.workload as WorkloadLog
  const status = workloadStatusAt(scan, chapter, playbackOrdinal)
  const reportedOrdinal = status.moment.ordinal
  const isChapterOver = chapter.endAt(playbackOrdinal) !== null
  const counts = countsAt(workload, reportedOrdinal) ?? NO_COUNTS
  const events = chapter.ownEventsUntil(playbackOrdinal)
  const hasUnreported =
    !isChapterOver &&
    reportedOrdinal === playbackOrdinal &&
    historiesOf(workload).some((one) => hasUnreportedInstance(scan.trace, one, playbackOrdinal))
  return {
    ...status,
    scan,
    phrases,
    cursor: reportedOrdinal,
    playbackOrdinal,
    chapter,
    workload,
    counts,
    census: { ...censusOfLine(scan, workload, status, counts.wanted, playbackOrdinal), hasUnreported },
    isChapterOver,
    events,
  }
}

/** An upgrade or a scale-down has its outcome when its last kill is decided, so we count once that has had its time. */
function censusOfLine(scan: Scan, workload: WorkloadLog, status: WorkloadStatus, wanted: number, playback: number) {
  const { framework, isAppOrBcsProcess } = workload
  const isOutside = scan.frameworks.get(framework)?.kind === 'external'
  const take = (moment: Moment, isFinal: boolean): Census => {
    const rows = historiesOf(workload).flatMap((one) => censusAt(scan.traceMomentAt(moment), one))
    return withoutForgottenTasks({
      ...headcountOf(rows, wanted, moment.atMs),
      framework,
      isBatch: !isAppOrBcsProcess,
      isOutside,
      isRestart: historiesOf(workload).some((one) => isRestartAt(one, moment.ordinal)),
      rows,
      moment,
      isFinal,
    })
  }
  const census = take(status.moment, true)
  const isOutcome = status.state === 'running' || status.state === 'stopped' || status.state === 'ended'
  // The master reports the tasks of a removed agent as lost just before that agent kills them.
  const mayEndSoon = ({ hasProcess, mustStop, belief }: CensusRow): boolean =>
    hasProcess && (mustStop || (census.isBatch && belief === 'unlisted'))
  if (!isOutcome || !census.rows.some(mayEndSoon)) return census
  // A further version would make the new instances count as old.
  const nextVersion = workload.history?.versions.find(({ ordinal }) => ordinal > status.moment.ordinal)
  const settledMs = status.moment.atMs + IN_FLIGHT_MS
  if (nextVersion && nextVersion.ordinal <= playback && nextVersion.atMs <= settledMs)
    return take(scan.momentAtTime(Math.max(status.moment.atMs, nextVersion.atMs - 1)), true)
  const isFinal = scan.timeOf(playback) > settledMs
  return take(isFinal ? scan.momentAtTime(settledMs) : scan.momentOfRecord(playback), isFinal)
}

/** The state to report. The chapter must have a workload. */
export function workloadStatusAt(scan: Scan, chapter: ChapterLog, playbackOrdinal: number): WorkloadStatus {
  const workload = chapter.workload as WorkloadLog
  const end = chapter.endAt(playbackOrdinal)
  const moment = end ?? scan.momentOfRecord(playbackOrdinal)
  // An interrupted chapter was ended by the next one before it had an outcome, so its state is found below.
  if (end && end.state !== 'interrupted') return { state: end.state, moment }
  const counts = countsAt(workload, moment.ordinal)
  // A chapter becomes its workload's current one when the scheduler accepts the request.
  const isRequestAccepted = moment.ordinal >= chapter.currentSinceOrdinal
  if (!isRequestAccepted || !counts) return { state: 'requested', moment }
  const query = { scan, chapter, workload, now: moment, isChapterOver: end !== null }
  if (isFailing(query)) return { state: 'failing', moment: lastFailingMoment(query) }
  const wait = reportedWait(query, playbackOrdinal)
  // `wait` has its own `moment`: if the cause of the wait is gone, we report an earlier moment at which it held.
  if (wait) return { state: 'waiting', ...wait }
  if (counts.running > counts.wanted || counts.wanted === 0) return { state: 'stopping', moment }
  const isLaunching = counts.running < counts.wanted || acceptedTasks(chapter, moment.ordinal).length > 0
  // With the wanted number of instances and no launch, the scheduler has yet to act on the request.
  if (!isLaunching) return { state: 'requested', moment }
  const endsInWait = end !== null && sampledWaitsInChapter(scan, chapter, moment).at(-1)?.isOpen
  return { state: 'launching', moment: endsInWait ? lastSteadyMoment(query, moment) : moment }
}

/**
 * A workload is failing if one of its tasks has failed in this chapter. The final summary of an app must also agree
 * with Marathon, which does not count it as a failure when an instance finishes after a long run.
 */
function isFailing({ scan, chapter, workload, now: moment, isChapterOver }: ChapterQuery): boolean {
  const hasFailures = eventsUntil(chapter.failures, moment.ordinal).length > 0
  if (!hasFailures) return false
  const isFinalSummaryOfApp = workload.kind === 'app' && (isChapterOver || scan.isEndOfRun(moment.ordinal))
  if (!isFinalSummaryOfApp) return true
  const appInMarathon = appAt(scan.trace, workload.framework, workload.id, moment.ordinal)?.point
  return appInMarathon?.failures !== undefined // Marathon omits the field if it counts none.
}

/** One failure is no crash loop. If its chapter ends while the replacement runs, the line describes the time before. */
function lastFailingMoment({ scan, chapter, workload, now, isChapterOver }: ChapterQuery): Moment {
  const [failure, secondFailure] = eventsUntil(chapter.failures, now.ordinal)
  const isComplete = (ordinal: number): boolean => {
    const { running, wanted } = countsAt(workload, ordinal) ?? NO_COUNTS
    return running >= wanted
  }
  if (!isChapterOver || workload.kind !== 'app' || !failure || secondFailure || !isComplete(now.ordinal)) return now
  let lastIncomplete = now.ordinal
  while (lastIncomplete > failure.ordinal && isComplete(lastIncomplete)) lastIncomplete -= 1
  const ordinal = scan.trace.ordinalAt(scan.timeOf(lastIncomplete) - 1)
  return ordinal > failure.ordinal ? scan.momentOfRecord(ordinal) : now
}

/** The workload's tasks that are in one of these states at the reported moment. A step is an entry of their history. */
export function tasksInStates({ workload, cursor }: WorkloadContext, ...states: readonly string[]): readonly Task[] {
  return workload.tasks.filter((task) => states.includes(taskStepAt(task, cursor)?.state ?? ''))
}

/** The ended tasks of a job by their state. Empty for a long-running workload, such as an app. */
export function endsOfJob(context: WorkloadContext): readonly Instances[] {
  const ended = context.workload.isAppOrBcsProcess ? [] : tasksInStates(context, 'ended')
  const byState = groupBy(
    ended.filter((task) => !isForgotten(task, context.chapter.root.firstOrdinal)),
    (task) => masterStateAt(context.scan.trace, task, context.cursor),
  )
  return [...byState].map(([state, tasks]) => instancesInMaster(tasks, state, context.moment.atMs))
}
