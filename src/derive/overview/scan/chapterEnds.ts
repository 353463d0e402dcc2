/**
 * Ends the Overview's chapters about a workload (an app or job). A chapter's summary shows only its last state. So when
 * a lasting wait or a crash loop is over, the recovery goes into a follow-up chapter, a sequel; otherwise "running"
 * would overwrite the reason for the trouble:
 *
 *     /web is submitted                     an agent is added, /web is launched
 *     |-- "waits: no agent has 4 CPUs" -----|-- sequel: "3 of 3 running" --|
 *
 * An ordinal is the index of a trace record. A `ProgressCheck` judges the run at its `moment`, and playback shows the
 * result from its `scanOrdinal` on. `chapter.recordedWait` is set once the chapter reports a lasting wait.
 */
import type { Task } from '../../history/types.ts'
import { servingSince } from '../../trace/seriesIndex.ts'
import { appSnapshotsOf, countsAt, taskStepAt, unplacedCountAt } from '../facts.ts'
import { beginNextChapter, minStableRunMs } from './chapters.ts'
import { waitsInSchedulerView } from './schedulerView.ts'
import { beginChapterAtIncident } from './incidentStart.ts'
import { outcomeOf } from './outcome.ts'
import type { Scan } from './scan.ts'
import type { ProgressCheck, Moment, WorkloadChapter, WorkloadLog } from './types.ts'

export function endIfOutcomeReached(check: ProgressCheck, chapter: WorkloadChapter): void {
  const outcome = outcomeOf(check, chapter)
  if (outcome === null) return
  if (outcome === 'crashLoop') {
    chapter.hadCrashLoop = true // The chapter goes on, until the instances keep running.
    return
  }
  if (outcome === 'running') unlinkSurvivingTasks(check, chapter)
  const isRecovery = outcome === 'running' && (chapter.hadCrashLoop || chapter.recordedWait !== null)
  if (isRecovery) addRecoverySequel(check, chapter)
  else chapter.close(check.scanOrdinal, { ...check.moment, state: outcome })
}

/** A task's end is blamed on its `actionChapter`, so that is cleared for the tasks that have survived the action. */
function unlinkSurvivingTasks({ scan, scanOrdinal }: ProgressCheck, chapter: WorkloadChapter): void {
  for (const task of chapter.workload.tasks) {
    const log = scan.taskLog(task)
    if (log.actionChapter === chapter && taskStepAt(task, scanOrdinal)?.state === 'running') log.actionChapter = null
  }
}

/** Adds a sequel that ends at once as "running". It shows the launch after the last failure, or else only a note. */
function addRecoverySequel(check: ProgressCheck, chapter: WorkloadChapter): void {
  const { scan, scanOrdinal } = check
  const lastFailure = chapter.failures.at(-1)
  const recoveredAt = lastFailure ? momentOfRecovery(check, chapter.workload, lastFailure.ordinal) : check.moment
  const launchOrdinal = lastFailure ? startOfLastLaunch(chapter, lastFailure.ordinal + 1) : null
  const firstOrdinal = Math.min(launchOrdinal ?? Infinity, recoveredAt.ordinal)
  const sequel = beginNextChapter(scan, chapter.workload, scanOrdinal, { origin: 'sequel', firstOrdinal })
  if (launchOrdinal === null) sequel.addEvent({ ordinal: scanOrdinal, kind: 'runsAgain' })
  sequel.close(scanOrdinal, { ...recoveredAt, state: 'running' })
}

/** A recovery is noticed only after a time without failures. Returns the start of that time, or else `moment`. */
function momentOfRecovery({ scan, moment }: ProgressCheck, workload: WorkloadLog, failureOrdinal: number): Moment {
  const sinceOrdinal = servingSince(scan.trace, appSnapshotsOf(scan, workload), moment.ordinal, 'all')
  if (sinceOrdinal === null || sinceOrdinal <= failureOrdinal) return moment
  const since = scan.momentOfRecord(sinceOrdinal)
  // If the scheduler still missed instances then, or a deployment hung, the app had not recovered yet.
  return waitsInSchedulerView(scan, workload, since) ? moment : since
}

/** Where the chapter's newest launch began: at its offer, or else its ACCEPT. Null if both are before `minOrdinal`. */
function startOfLastLaunch({ events }: WorkloadChapter, minOrdinal: number): number | null {
  const accept = events.findLast(({ kind }) => kind === 'accept')
  if (!accept || accept.ordinal < minOrdinal) return null
  const offerOrdinal = accept.round?.sentOrdinal
  return offerOrdinal !== undefined && offerOrdinal >= minOrdinal ? offerOrdinal : accept.ordinal
}

/** Called at each launch: a wait is over as soon as the last missing instance is placed. */
export function beginSequelIfWaitEnded(scan: Scan, workload: WorkloadLog, ordinal: number): void {
  const chapter = workload.currentChapter
  if (!chapter?.recordedWait || chapter.hasEnded || unplacedCountAt(scan, workload, ordinal) > 0) return
  const firstOrdinal = startOfLastLaunch(chapter, chapter.recordedWait.visibleFromOrdinal) ?? ordinal
  beginNextChapter(scan, workload, ordinal, { origin: 'sequel', firstOrdinal })
}

/** A job's chapter ends once its tasks run. The end of its last task gets a sequel, unless the job was short. */
export function beginSequelIfJobEnded(scan: Scan, task: Task, ordinal: number): void {
  const { workload, actionChapter } = scan.taskLog(task)
  const chapter = workload.currentChapter
  const end = chapter?.end
  if (!chapter || end?.state !== 'running') return
  if (countsAt(workload, ordinal)?.wanted !== 0) return // The job has tasks left.
  const wasShort = scan.timeOf(ordinal) - end.atMs < minStableRunMs(scan, chapter, ordinal)
  const wasEndedByAction = actionChapter !== null
  // A reopened chapter ends again at the next check, and then covers the whole job.
  if (wasShort && !wasEndedByAction) chapter.reopen(ordinal)
  else beginChapterAtIncident(scan, task, ordinal, 'sequel')
}
