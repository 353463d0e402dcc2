/**
 * Decides when to check the progress of each workload (an app or job) while the trace is scanned for the Overview.
 * The Overview tells a run in chapters, each one cause and its outcome. Take the chapter "Scale /web to 5":
 *
 * 1. A trace record changes /web, which puts it into `scan.workloads.dueForCheck`. After that record we check whether
 *    the chapter has reached its outcome. It has not, so /web joins the set `unfinished`.
 * 2. We check it again at each change, and whenever its scheduler records a snapshot of it. We also check once per
 *    simulated second (a tick), because time alone can make a wait worth reporting.
 * 3. A check finds that 5 instances run. It ends the chapter, and hands /web over to `finishedWatcher`.
 *
 * An `ordinal` is the index of a trace record. A sequel is a chapter that continues the previous one. To diagnose
 * is to search for the reason why a workload waits. That is costly, so it is put off or skipped if many are waiting.
 */
import { pushTo } from '#base/collections.ts'
import { RECORD } from '#model/trace/records.ts'
import type { HistoryEvent, Task, TaskStep, Workload } from '#facts/history/types.ts'
import { appSnapshotsOf } from '../facts.ts'
import {
  beginSequelIfFailuresEnded,
  beginSequelIfJobEnded,
  beginSequelIfWaitEnded,
  endCrashLoopEarly,
  endIfOutcomeReached,
} from './chapterEnds.ts'
import { canDiagnoseAll, diagnosisDelayMs } from './diagnosisBudget.ts'
import { FinishedWorkloads } from './finishedWorkloads.ts'
import { RecurringJobs } from './recurringJobs.ts'
import type { Scan } from './scan.ts'
import { beginJobAgainIfForgotten } from './schedulers.ts'
import { scanTaskStep } from './taskSteps.ts'
import type { ProgressCheck, WorkloadChapter, WorkloadLog } from './types.ts'
import { recordFinalWait, recordLastingWait, recordObstacleBeforeAction } from './waitChapters.ts'

const TICK_MS = 1000

export class ChapterProgress {
  private readonly scan: Scan
  /** Our position in `history.events`, the list of all changes of tasks, workloads and components. */
  private historyEventsRead = 0
  private nextTickMs = 0
  private readonly unfinished = new Set<WorkloadLog>()
  /** Begins a new chapter for a finished workload if that changes again, or if its deployment hangs. */
  private readonly finishedWatcher = new FinishedWorkloads()
  private readonly recurringJobs = new RecurringJobs()
  /** Workloads to check, by the ordinal of their next snapshot. */
  private readonly workloadsBySnapshotOrdinal = new Map<number, WorkloadLog[]>()

  constructor(scan: Scan) {
    this.scan = scan
  }

  /** The simulation has appended records, which may contain the next snapshots of the unfinished workloads. */
  onTraceGrown(firstNewOrdinal: number): void {
    for (const workload of this.unfinished) this.scheduleCheckAtNextSnapshot(workload, firstNewOrdinal - 1)
  }

  /** An edit has replaced the records ahead. `onTraceGrown` finds the new snapshots. */
  forgetSnapshotsAhead(): void {
    this.workloadsBySnapshotOrdinal.clear()
  }

  beforeRecord(ordinal: number): void {
    if (this.scan.trace.type[ordinal] === RECORD.action) this.beforeAction(ordinal)
    // The first record in each simulated second triggers a tick.
    const atMs = this.scan.timeOf(ordinal)
    if (atMs < this.nextTickMs) return
    this.nextTickMs = atMs - (atMs % TICK_MS) + TICK_MS
    const justBefore = { ordinal: ordinal - 1, atMs: atMs - 1 }
    this.onTick(this.newCheck(ordinal, justBefore))
  }

  /** Collects the workloads that the record affects in `dueForCheck`, and then checks each of them once. */
  afterRecord(ordinal: number): void {
    const { history, workloads, trace } = this.scan
    let event = history.events[this.historyEventsRead]
    while (event && event.step.ordinal <= ordinal) {
      this.onHistoryEvent(event, ordinal)
      this.historyEventsRead += 1
      event = history.events[this.historyEventsRead]
    }
    if (this.workloadsBySnapshotOrdinal.size > 0)
      for (const workload of this.workloadsBySnapshotOrdinal.get(ordinal) ?? []) workloads.dueForCheck.add(workload)
    if (workloads.dueForCheck.size > 0) this.checkDueWorkloads(ordinal)
    if (trace.type[ordinal] === RECORD.halted) this.onEndOfRun(ordinal)
  }

  /** `scanOrdinal` is the record being scanned. To check the state before that record, pass an earlier `moment`. */
  private newCheck(scanOrdinal: number, moment = this.scan.momentOfRecord(scanOrdinal)): ProgressCheck {
    return { scan: this.scan, scanOrdinal, moment, isEndOfRun: false }
  }

  private beforeAction(ordinal: number): void {
    const check = this.newCheck(ordinal, { ordinal: ordinal - 1, atMs: this.scan.timeOf(ordinal) })
    for (const workload of this.unfinished) {
      const chapter = unfinishedChapterOf(workload)
      if (chapter?.hadCrashLoop) endCrashLoopEarly(check, chapter)
    }
  }

  private onTick(check: ProgressCheck): void {
    this.finishedWatcher.beginChapters(check)
    this.recurringJobs.beginChapters(check)
    for (const workload of this.unfinished) {
      this.finishIfDone(check, workload)
      endFailures(check, workload)
      const chapter = unfinishedChapterOf(workload)
      if (!chapter) continue
      const ageMs = check.moment.atMs - this.scan.timeOf(chapter.waitsFromOrdinal())
      chapter.diagnoseAfterMs ??= diagnosisDelayMs(this.scan, this.unfinished.size, ageMs)
      recordLastingWait(check, chapter)
    }
  }

  private checkDueWorkloads(ordinal: number): void {
    const { scan } = this
    const check = this.newCheck(ordinal)
    for (const workload of scan.workloads.dueForCheck) {
      if (!unfinishedChapterOf(workload)) continue
      this.unfinished.add(workload)
      this.finishIfDone(check, workload)
      if (this.unfinished.has(workload)) this.scheduleCheckAtNextSnapshot(workload, ordinal)
    }
    scan.workloads.dueForCheck.clear()
    this.workloadsBySnapshotOrdinal.delete(ordinal)
  }

  /** The last chapter of each workload must report the state that the workload is left in. */
  private onEndOfRun(ordinal: number): void {
    const { scan } = this
    const check = { ...this.newCheck(ordinal), isEndOfRun: true }
    this.finishedWatcher.beginChapters(check)
    this.recurringJobs.beginChapters(check)
    for (const workload of scan.workloads.all()) {
      const chapter = unfinishedChapterOf(workload)
      if (chapter?.hadCrashLoop) endCrashLoopEarly(check, chapter)
      if (chapter) this.finishIfDone(check, workload)
      endFailures(check, workload)
      if (workload.currentChapter) recordFinalWait(check, workload.currentChapter)
    }
  }

  /** Ends the workload's chapter if it has reached its outcome. */
  private finishIfDone(check: ProgressCheck, workload: WorkloadLog): void {
    const chapter = unfinishedChapterOf(workload)
    if (chapter) endIfOutcomeReached(check, chapter)
    // We look the chapter up again, because the call above may have ended it.
    const isStillUnderWay = unfinishedChapterOf(workload) !== null
    if (isStillUnderWay) return
    this.unfinished.delete(workload)
    this.finishedWatcher.onChapterEnded(workload, check.scanOrdinal)
  }

  private scheduleCheckAtNextSnapshot(workload: WorkloadLog, afterOrdinal: number): void {
    const snapshots = appSnapshotsOf(this.scan, workload)
    if (!snapshots) return
    const currentIndex = this.scan.trace.pointIndexAt(snapshots, afterOrdinal)
    const nextOrdinal = snapshots.ordinals[currentIndex + 1]
    if (nextOrdinal === undefined || this.workloadsBySnapshotOrdinal.get(nextOrdinal)?.includes(workload)) return
    pushTo(this.workloadsBySnapshotOrdinal, nextOrdinal, workload)
  }

  private onHistoryEvent(event: HistoryEvent, ordinal: number): void {
    const { workloads } = this.scan
    switch (event.kind) {
      case 'action':
        return this.onAction(ordinal)
      case 'component': // an outage or a recovery may affect any workload
        return this.unfinished.forEach((workload) => workloads.dueForCheck.add(workload))
      case 'task':
        return this.onTaskChange(event.task, event.step, ordinal)
      case 'counts': // a workload's numbers of instances have changed
      case 'version': // it has a new definition
        return this.onWorkloadChange(event.workload, ordinal)
    }
  }

  /** An action such as "add an agent" may end a wait, so we record the wait's cause while it can still be found. */
  private onAction(ordinal: number): void {
    const { scan } = this
    const { actionChapter } = scan.latest
    // A change of another workload can free resources too, but a submission cannot.
    const mayEndWait = actionChapter?.firstOrdinal === ordinal && actionChapter.kind !== 'launch'
    if (!mayEndWait || !canDiagnoseAll(scan, this.unfinished.size)) return
    const justBefore = scan.momentAtTime(scan.timeOf(ordinal) - 1)
    const check = this.newCheck(ordinal, justBefore)
    for (const { currentChapter } of this.unfinished)
      if (currentChapter && !currentChapter.hasEnded) recordObstacleBeforeAction(check, currentChapter)
  }

  private onTaskChange(task: Task, step: TaskStep, ordinal: number): void {
    const { scan } = this
    const { workload } = scan.taskLog(task)
    scanTaskStep(scan, task, step)
    const isLaunch = step === task.steps[0]
    if (isLaunch) beginSequelIfWaitEnded(scan, workload, ordinal)
    if (!workload.isAppOrBcsProcess) beginSequelIfJobEnded(scan, task, ordinal)
    scan.workloads.dueForCheck.add(workload)
  }

  private onWorkloadChange(workloadHistory: Workload, ordinal: number): void {
    const workload = this.scan.workloads.linkHistory(workloadHistory, ordinal) // Returns the scan's entry for it.
    if (workload.kind === 'job') beginJobAgainIfForgotten(this.scan, workload, ordinal)
    this.recurringJobs.onChange(this.scan, workload, workloadHistory, ordinal)
    // Otherwise, only the changes of a batch job's tasks count.
    if (!workload.isAppOrBcsProcess) return
    this.scan.workloads.dueForCheck.add(workload)
    if (!workload.currentChapter) return
    workload.currentChapter.invalidateSummary(ordinal)
    if (workload.currentChapter.hasEnded) this.finishedWatcher.onChange(workload, ordinal)
  }
}

function unfinishedChapterOf({ currentChapter }: WorkloadLog): WorkloadChapter | null {
  return currentChapter?.hasEnded ? null : currentChapter
}

function endFailures(check: ProgressCheck, workload: WorkloadLog): void {
  const chapter = unfinishedChapterOf(workload)
  if (chapter) beginSequelIfFailuresEnded(check, chapter)
}
