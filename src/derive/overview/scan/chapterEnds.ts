/**
 * Ends the Overview's chapters about an app or job (a topic). A chapter's summary shows only its last state. So when a
 * lasting wait or a crash loop is over, the recovery goes into a follow-up chapter, a sequel; otherwise "running" would
 * overwrite the reason for the trouble:
 *
 *     /web is submitted                     an agent is added, /web is launched
 *     |-- "waits: no agent has 4 CPUs" -----|-- sequel: "3 of 3 running" --|
 *
 * An ordinal is the index of a trace record; plain `ordinal` is the record being read, from which on playback shows a
 * conclusion. `moment` is the state that is judged, and may be just before it. `beginNextChapter` ends the current one.
 */
import { stepAt } from '../../history/steps.ts'
import type { Task } from '../../history/types.ts'
import { appAt, servingSince } from '../../trace/seriesIndex.ts'
import { isLooping } from '../../why/failures.ts'
import { appSeriesOfTopic, isAppOrProcess, toTraceMoment, unplacedCountAt } from '../context.ts'
import { instanceCountsAt, isServing, taskStepAt, type TopicCounts } from '../facts.ts'
import { hasFailedRepeatedly, stableAfterMs } from '../waits.ts'
import { addEvent, beginNextChapter, endChapter, isOver, reopenChapter } from './chapters.ts'
import { isExplainedAsWaiting } from './explained.ts'
import { chapterEndAt, type Check, type Scan } from './scan.ts'
import { beginAtIncident } from './taskSteps.ts'
import type { Moment, Topic, TopicChapter } from './types.ts'

/**
 * - `running`: the wanted instances run
 * - `stopped`: an app that wants no instances has none left
 * - `ended`: all tasks of a job have ended
 * - `crashLoop`: the wanted instances run, but only between two failures
 */
type Outcome = 'running' | 'stopped' | 'ended' | 'crashLoop'

/** The outcome at `check.moment`; null if the chapter goes on. */
function outcomeOf(check: Check, chapter: TopicChapter): Outcome | null {
  const { scan, moment, isEndOfRun } = check
  const { topic } = chapter
  const counts = instanceCountsAt(topic, moment.ordinal)
  if (!counts) return null
  if (counts.wanted === 0) {
    if (isAppOrProcess(topic)) return isEndOfRun || hasStopped(check, chapter, counts) ? 'stopped' : null
    const hasHadTasks = topic.tasks.some((task) => taskStepAt(task, moment.ordinal) !== undefined)
    return hasHadTasks ? 'ended' : null
  }
  if (!hasEnoughInstances(check, chapter, counts)) return null
  if (!isEndOfRun && awaitsStops(check, chapter, counts)) return null
  // The counts are the master's. The chapter must not say "running" while the scheduler still waits.
  if (isExplainedAsWaiting(scan, topic, moment)) return null
  return isInCrashLoop(check, chapter) ? 'crashLoop' : 'running'
}

function hasEnoughInstances({ isEndOfRun }: Check, chapter: TopicChapter, counts: TopicCounts): boolean {
  if (counts.running >= counts.wanted) return true
  // `serving` also counts old instances and those about to be killed. After a long wait or at the end of the run, such
  // a kill has evidently not been delivered, so its instance counts as running.
  const areKillsStuck = chapter.wait !== null || isEndOfRun
  return areKillsStuck && counts.old === 0 && counts.serving >= counts.wanted
}

/** Whether some of the running instances have yet to stop: after a scale-down, a destroy, or an action on a task. */
function awaitsStops({ scan, moment }: Check, chapter: TopicChapter, counts: TopicCounts): boolean {
  const { topic, action, losses } = chapter
  if (counts.running > counts.wanted || action?.do === 'destroyApp' || action?.do === 'stopProcess') return true
  const hasTakenEffect = losses.length > 0
  if (hasTakenEffect) return false
  return topic.tasks.some(
    (task) => scan.taskLog(task).targetedBy === chapter && isServing(taskStepAt(task, moment.ordinal)),
  )
}

function isInCrashLoop({ scan, moment }: Check, chapter: TopicChapter): boolean {
  if (!hasFailedRepeatedly(chapter, moment.ordinal)) return false
  const app = appAt(scan.trace, chapter.topic.framework, chapter.topic.id, moment.ordinal)
  return app ? isLooping(toTraceMoment(scan, moment), app) : false
}

/** For an app that wants no instances. */
function hasStopped({ moment }: Check, chapter: TopicChapter, { presence }: TopicCounts): boolean {
  const { tasks, workload } = chapter.topic
  // When a destroyed app is submitted again, its old counts may last until after Marathon's answer.
  const countsOrdinal = stepAt(workload?.counts ?? [], moment.ordinal)?.ordinal ?? 0
  const areCountsStale = presence !== 'present' && countsOrdinal < chapter.currentSinceOrdinal
  if (chapter.kind === 'launch' && areCountsStale) return false
  const states = tasks.flatMap((task) => taskStepAt(task, moment.ordinal)?.state ?? [])
  const remaining = states.filter((state) => state !== 'ended')
  // Unreachable tasks cannot be killed, so they are not awaited.
  if (remaining.length > 0) return remaining.every((state) => state === 'unreachable')
  const isBeingRemoved = presence === 'deleted'
  return !isBeingRemoved
}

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
  const sequel = beginNextChapter(scan, chapter.topic, ordinal, { origin: 'sequel', fromOrdinal })
  if (launchOrdinal === null) addEvent(sequel, { ordinal, kind: 'runsAgain' })
  endChapter(sequel, ordinal, { ...recovery, state: 'running' })
}

/** Called at each launch: a wait is over as soon as the last missing instance is placed. */
export function beginSequelIfWaitEnded(scan: Scan, topic: Topic, ordinal: number): void {
  const { chapter } = topic
  if (!chapter?.wait || isOver(chapter) || unplacedCountAt(scan, topic, ordinal) > 0) return
  const fromOrdinal = startOfLastLaunch(chapter, chapter.wait.ordinal) ?? ordinal
  beginNextChapter(scan, topic, ordinal, { origin: 'sequel', fromOrdinal })
}

/** A job's chapter is over once its tasks run. The end of its last task gets a sequel, unless the job was short. */
export function beginSequelIfJobEnded(scan: Scan, task: Task, ordinal: number): void {
  const { topic, targetedBy } = scan.taskLog(task)
  const { chapter } = topic
  const end = chapter && chapterEndAt(chapter)
  if (!chapter || end?.state !== 'running' || instanceCountsAt(topic, ordinal)?.wanted !== 0) return
  const wasShort = scan.timeOf(ordinal) - end.atMs < stableAfterMs(scan, chapter, ordinal)
  const wasEndedByAction = targetedBy !== null
  if (wasShort && !wasEndedByAction) reopenChapter(chapter, ordinal)
  else beginAtIncident(scan, task, ordinal, 'sequel')
}
