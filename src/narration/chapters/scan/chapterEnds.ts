/**
 * Ends the Overview's chapters (episodes of a run) about a workload (an app or job). A chapter's summary shows only its
 * last state. So when a lasting wait or a crash loop is over, the recovery goes into a follow-up chapter, a sequel;
 * otherwise "running" would overwrite the reason for the trouble:
 *
 *     /web is submitted                     an agent is added, /web is launched
 *     |-- "waits: no agent has 4 CPUs" -----|-- sequel: "3 of 3 running" --|
 *
 * `beginNextChapter` starts a sequel, and ends the chapter before it.
 *
 * Positions in the run are ordinals: indexes of trace records. The scan reads the records in order, and often notices
 * an end only afterwards. So `chapter.close` takes the record being read (`scanOrdinal`) and the moment of the end.
 * A `ProgressCheck` has both: `scanOrdinal`, and the `moment` (an ordinal and a time) whose state is being checked.
 */
import { LASTING_MS } from '#facts/history/thresholds.ts'
import type { Task } from '#facts/history/types.ts'
import { servingConditionSince } from '#facts/trace/seriesIndex.ts'
import { hasRecovered, survivorOf } from '#facts/why/failures.ts'
import { eventsUntil } from '#facts/history/steps.ts'
import { appSnapshotsOf, countsAt, taskStepAt, unplacedCountAt } from '../facts.ts'
import { explainAt } from '../waits.ts'
import { beginNextChapter, minStableRunMs } from './chapters.ts'
import { canContinue, continueChapter } from './continuations.ts'
import { isKind } from './eventKinds.ts'
import { waitsInSchedulerView } from './schedulerView.ts'
import { beginChapterAtIncident } from './incidentStart.ts'
import { outcomeOf } from './outcome.ts'
import { expectsMoreTasks } from './recurringJobs.ts'
import type { Scan } from './scan.ts'
import type { ChapterEvent, ProgressCheck, Moment, WorkloadChapter, WorkloadLog } from './types.ts'

/** Ends the chapter if, at `check.moment`, all instances run, the app has stopped, or the job has ended. */
export function endIfOutcomeReached(check: ProgressCheck, chapter: WorkloadChapter): void {
  const outcome = outcomeOf(check, chapter)
  if (outcome === null) return
  if (outcome === 'crashLoop') {
    chapter.hadCrashLoop = true // The chapter goes on, until the instances keep running.
    return
  }
  if (outcome === 'running') {
    unlinkSurvivingTasks(check, chapter)
    const reportsTrouble = chapter.hadCrashLoop || chapter.recordedWait !== null
    if (reportsTrouble) return addRecoverySequel(check, chapter)
  }
  chapter.close(check.scanOrdinal, { ...check.moment, state: outcome })
}

/**
 * Called before an action and at the end of the run, which may come before a recovery has lasted long enough to be trusted.
 * So here it is enough that all instances have served for clearly longer than the last failed one did, or for a
 * few seconds if the app, its scheduler or the failed task's agent has been repaired since.
 */
export function endCrashLoopEarly(check: ProgressCheck, chapter: WorkloadChapter): void {
  const { scan, moment } = check
  const lastFailure = chapter.failures.at(-1)
  if (!lastFailure || outcomeOf(check, chapter) !== 'crashLoop') return
  const uptimeMs = moment.atMs - momentOfRecovery(check, chapter.workload, lastFailure.ordinal).atMs
  if (uptimeMs <= LASTING_MS) return // Checked first, because an explanation looks at every agent.
  const { failures } = explainAt(scan, chapter.workload, moment)
  if (!failures || failures.broken) return
  const hasNeverServed = failures.kind === 'health' && !failures.wasHealthy
  const { app, framework, agent } = lastFailure.task
  const isRepaired = scan.chapters.some(
    ({ kind, action, workload, subject, firstOrdinal }) =>
      kind === 'recovery' &&
      action &&
      !workload &&
      firstOrdinal > lastFailure.ordinal &&
      (subject === null || [app, framework, agent].includes(subject)),
  )
  if (uptimeMs > (hasNeverServed || isRepaired ? 0 : failures.ranMs) + LASTING_MS) addRecoverySequel(check, chapter)
}

/**
 * Called once per simulated second. After a crash loop, Marathon's backoff may bring the instances back one by one, for
 * minutes. That is a wait, so a sequel begins with the first launch that has outlived the failed ones.
 */
export function beginSequelIfFailuresEnded(check: ProgressCheck, chapter: WorkloadChapter): void {
  const { scan, scanOrdinal, moment, isEndOfRun } = check
  const { workload } = chapter
  const failure = chapter.failures.at(-1)
  if (!failure || !workload.history || !workload.isAppOrBcsProcess) return
  const failedAtMs = scan.timeOf(failure.ordinal)
  const survivor = survivorOf(scan.traceMomentAt(moment), workload.history, failedAtMs)
  if (!survivor || !chapter.hasFailedRepeatedly(moment.ordinal)) return
  const ranMs = Math.max(0, failedAtMs - (failure.task.processChanges[0]?.atMs ?? failedAtMs))
  const hasOutlived = isEndOfRun ? survivor.uptimeMs > ranMs + LASTING_MS : hasRecovered(survivor.uptimeMs, ranMs)
  if (!hasOutlived || !waitsInSchedulerView(scan, workload, moment)) return
  const events = eventsUntil(chapter.events, survivor.task.acceptOrdinal)
  const firstOrdinal = lastLaunchSince(scan, events, failure.ordinal + 1)
  if (firstOrdinal !== null) beginNextChapter(scan, workload, scanOrdinal, { origin: 'sequel', firstOrdinal })
}

/**
 * An action that is aimed at a task, such as a kill, links the task to its chapter, so that the task's end is shown as
 * its result. If the task still runs when that chapter ends, we remove the link, because a later end has another cause.
 */
function unlinkSurvivingTasks({ scan, scanOrdinal }: ProgressCheck, chapter: WorkloadChapter): void {
  for (const task of chapter.workload.tasks) {
    const log = scan.taskLog(task)
    if (log.actionChapter === chapter && taskStepAt(task, scanOrdinal)?.state === 'running') log.actionChapter = null
  }
}

/**
 * Adds a sequel that is already complete, because we trust a recovery only after some time without failures:
 *
 *     30 s   the last failure
 *     38 s   the offer for the launch that succeeds   the sequel begins (`launchOrdinal`)
 *     40 s   all instances serve                      the sequel ends (`recoveredAt`)
 *     55 s   they have stayed up                      we add the sequel (`scanOrdinal`)
 *
 * If the app has recovered without such a launch, the sequel has only the note "runs again".
 */
function addRecoverySequel(check: ProgressCheck, chapter: WorkloadChapter): void {
  const { scan, scanOrdinal } = check
  const lastFailure = chapter.failures.at(-1)
  const recoveredAt = lastFailure ? momentOfRecovery(check, chapter.workload, lastFailure.ordinal) : check.moment
  const launchOrdinal = lastFailure ? lastLaunchSince(scan, chapter.events, lastFailure.ordinal + 1) : null
  const firstOrdinal = Math.min(launchOrdinal ?? Infinity, recoveredAt.ordinal)
  const sequel = beginNextChapter(scan, chapter.workload, scanOrdinal, { origin: 'sequel', firstOrdinal })
  if (launchOrdinal === null) sequel.addEvent({ ordinal: scanOrdinal, kind: 'runsAgain' })
  sequel.close(scanOrdinal, { ...recoveredAt, state: 'running' })
}

/** The moment after the failure since which all instances have served, or else the moment being checked. */
function momentOfRecovery({ scan, moment }: ProgressCheck, workload: WorkloadLog, failureOrdinal: number): Moment {
  const allServingOrdinal = servingConditionSince(scan.trace, appSnapshotsOf(scan, workload), moment.ordinal, 'all')
  if (allServingOrdinal === null || allServingOrdinal <= failureOrdinal) return moment
  const allServingAt = scan.momentOfRecord(allServingOrdinal)
  // Even with all its instances, an app may still have been waiting, for example for a deployment that hung.
  return waitsInSchedulerView(scan, workload, allServingAt) ? moment : allServingAt
}

/**
 * Where the chapter's newest launch began: at the revive or rescind that led to its offer, at that offer, or else at its
 * ACCEPT. Null if all are before `minOrdinal`.
 */
function lastLaunchSince(scan: Scan, events: readonly ChapterEvent[], minOrdinal: number): number | null {
  const accept = events.findLast(({ kind }) => kind === 'accept')
  if (!accept || accept.ordinal < minOrdinal) return null
  const offerOrdinal = accept.round?.sentOrdinal // A round is the offers message that the ACCEPT answers.
  if (offerOrdinal === undefined || offerOrdinal < minOrdinal) return accept.ordinal
  const allocationMs = scan.timeOf(offerOrdinal) - scan.scenario.master.allocationIntervalMs
  const leadsToOffer = ({ kind, ordinal }: ChapterEvent): boolean =>
    isKind(kind, 'revive', 'rescind') && ordinal >= minOrdinal && scan.timeOf(ordinal) >= allocationMs
  return Math.min(offerOrdinal, events.find(leadsToOffer)?.ordinal ?? Infinity)
}

/**
 * Called at each launch: the wait that a chapter has recorded is over once the last missing instance is placed. After
 * an action, an app's next launch already ends it, or that launch would be drawn above its cause.
 */
export function beginSequelIfWaitEnded(scan: Scan, workload: WorkloadLog, scanOrdinal: number): void {
  const chapter = workload.currentChapter
  if (!chapter?.recordedWait || chapter.hasEnded) return
  const lastAction = scan.chapters.findLast(({ action }) => action)
  const followsAction = (lastAction?.firstOrdinal ?? -1) > chapter.recordedWait.diagnosedAt.ordinal
  if (unplacedCountAt(scan, workload, scanOrdinal) > 0 && !(followsAction && workload.isAppOrBcsProcess)) return
  // The sequel begins with this launch, but not before the record at which the chapter first reports the wait.
  const firstOrdinal = lastLaunchSince(scan, chapter.events, chapter.recordedWait.visibleFromOrdinal) ?? scanOrdinal
  if (canContinue(scan, chapter, scanOrdinal, null)) continueChapter(scan, chapter, scanOrdinal, firstOrdinal)
  else beginNextChapter(scan, workload, scanOrdinal, { origin: 'sequel', firstOrdinal })
}

/**
 * Called when a task of a batch job ends. We closed the job's chapter as "running" when its tasks had started, so the
 * job's end normally needs a sequel. But a job that finishes within seconds does not deserve two chapters. In that
 * case we reopen its chapter, and `endIfOutcomeReached` then closes it as "ended".
 */
export function beginSequelIfJobEnded(scan: Scan, task: Task, scanOrdinal: number): void {
  const { workload, actionChapter } = scan.taskLog(task)
  const chapter = workload.currentChapter
  const end = chapter?.end
  if (!chapter || end?.state !== 'running') return
  if (countsAt(workload, scanOrdinal)?.wanted !== 0) return // The job has tasks left.
  if (expectsMoreTasks(workload, scan.timeOf(scanOrdinal))) return
  const ranForMs = scan.timeOf(scanOrdinal) - end.atMs
  const hasEndedByItself = actionChapter === null // No action of the user, such as a kill, was aimed at the task.
  if (hasEndedByItself && ranForMs < minStableRunMs(scan, chapter, scanOrdinal)) chapter.reopen(scanOrdinal)
  else beginChapterAtIncident(scan, task, scanOrdinal, 'sequel') // It begins at the first sign of the task's end.
}
