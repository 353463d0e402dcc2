/**
 * Ends the Overview's chapters about an app or job (a topic). A chapter's summary shows only its last state. So when a
 * lasting wait or a crash loop is over, the recovery goes into a follow-up chapter, a sequel; otherwise "running" would
 * overwrite the reason for the trouble:
 *
 *     /web is submitted                     an agent is added, /web is launched
 *     |-- "waits: no agent has 4 CPUs" -----|-- sequel: "3 of 3 running" --|
 *
 * An ordinal is the index of a trace record; plain `ordinal` is the record being read.
 */
import type { Task } from '../../history/types.ts'
import { servingSince } from '../../trace/seriesIndex.ts'
import { appSeriesOfTopic, unplacedCountAt } from '../context.ts'
import { instanceCountsAt, taskStepAt } from '../facts.ts'
import { stableAfterMs } from '../waits.ts'
import { addEvent, beginChapter, endChapter, isOver, reopenChapter } from './chapters.ts'
import { isExplainedAsWaiting } from './explained.ts'
import { outcomeOf } from './outcome.ts'
import { chapterEndAt, type Scan, type Check } from './scan.ts'
import { firstSignOfLoss } from './taskSteps.ts'
import type { Moment, Topic, TopicChapter } from './types.ts'

export function endIfOutcomeReached(check: Check, chapter: TopicChapter): void {
  const outcome = outcomeOf(check, chapter)
  if (outcome === null) return
  if (outcome === 'crashLoop') {
    chapter.hadCrashLoop = true
    return
  }
  if (outcome === 'running') releaseSurvivors(check, chapter)
  const isRecovery = outcome === 'running' && (chapter.hadCrashLoop || chapter.wait !== null)
  if (isRecovery) addRecoverySequel(check, chapter)
  else endChapter(chapter, check.ordinal, { ...check.moment, state: outcome })
}

/** If a task has survived the action aimed at it, the task's later end is not that action's doing. */
function releaseSurvivors({ scan, ordinal }: Check, chapter: TopicChapter): void {
  for (const task of chapter.topic.tasks) {
    const log = scan.taskLog(task)
    if (log.targetedBy === chapter && taskStepAt(task, ordinal)?.state === 'running') log.targetedBy = null
  }
}

/** Where the chapter's newest launch began: at its offer, or else at its ACCEPT. Null if both are before `minOrdinal`. */
function startOfLastLaunch({ events }: TopicChapter, minOrdinal: number): number | null {
  const accept = events.findLast(({ kind }) => kind === 'accept')
  if (!accept || accept.ordinal < minOrdinal) return null
  const offerOrdinal = accept.round?.sentOrdinal
  return offerOrdinal !== undefined && offerOrdinal >= minOrdinal ? offerOrdinal : accept.ordinal
}

/** Only time shows that a crash loop is over. Returns the earlier moment since which all instances have in fact run. */
function momentOfRecovery({ scan, moment }: Check, topic: Topic, failureOrdinal: number): Moment {
  const sinceOrdinal = servingSince(scan.trace, appSeriesOfTopic(scan, topic), moment.ordinal, 'all')
  if (sinceOrdinal === null || sinceOrdinal <= failureOrdinal) return moment
  const since = scan.momentOfRecord(sinceOrdinal)
  return isExplainedAsWaiting(scan, topic, since) ? moment : since
}

/** Adds a sequel that is already over. After failures, it shows the launch that succeeded. */
function addRecoverySequel(check: Check, chapter: TopicChapter): void {
  const { scan, ordinal } = check
  const lastFailure = chapter.failures.at(-1)
  const recovery = lastFailure ? momentOfRecovery(check, chapter.topic, lastFailure.ordinal) : check.moment
  const launchOrdinal = lastFailure ? startOfLastLaunch(chapter, lastFailure.ordinal + 1) : null
  const fromOrdinal = Math.min(launchOrdinal ?? Infinity, recovery.ordinal)
  const sequel = beginChapter(scan, chapter.topic, ordinal, { origin: 'sequel', fromOrdinal })
  if (launchOrdinal === null) addEvent(sequel, { ordinal, kind: 'runsAgain' })
  endChapter(sequel, ordinal, { ...recovery, state: 'running' })
}

/** Called at each launch: a wait is over as soon as the last missing instance is placed. */
export function continueIfWaitEnded(scan: Scan, topic: Topic, ordinal: number): void {
  const { chapter } = topic
  if (!chapter?.wait || isOver(chapter) || unplacedCountAt(scan, topic, ordinal) > 0) return
  const fromOrdinal = startOfLastLaunch(chapter, chapter.wait.ordinal) ?? ordinal
  beginChapter(scan, topic, ordinal, { origin: 'sequel', fromOrdinal })
}

/** A job's chapter is over once its tasks run. The end of its last task gets a sequel, unless the job was short. */
export function continueIfJobEnded(scan: Scan, task: Task, ordinal: number): void {
  const { topic, targetedBy } = scan.taskLog(task)
  const { chapter } = topic
  const end = chapter && chapterEndAt(chapter)
  if (!chapter || end?.state !== 'running' || instanceCountsAt(topic, ordinal)?.wanted !== 0) return
  const wasShort = scan.timeOf(ordinal) - end.atMs < stableAfterMs(scan, chapter, ordinal)
  const wasEndedByAction = targetedBy !== null
  if (wasShort && !wasEndedByAction) reopenChapter(chapter, ordinal)
  else beginChapter(scan, topic, ordinal, { origin: 'sequel', fromOrdinal: firstSignOfLoss(scan, task, ordinal) })
}
