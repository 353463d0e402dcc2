/**
 * Schedules the checks that end and begin the Overview's chapters about a workload (an app or job). A chapter is one
 * cause and its outcome. Checking every workload at every trace record would be too slow, so a workload is checked:
 *
 * - after a record that changes it, or at which its scheduler records a snapshot of it;
 * - once per simulated second, because time alone can make a wait worth reporting or end a crash loop;
 * - at the end of the run.
 *
 * A check may end the chapter, record why the workload waits, or begin a sequel: a chapter that continues the previous
 * one. The scan calls `beforeRecord` and `afterRecord` for each trace record, whose index is `ordinal`.
 */
import { pushTo } from '#base/collections.ts'
import { RECORD } from '#model/trace/records.ts'
import type { HistoryEvent, Task, TaskStep } from '../../history/types.ts'
import { appSnapshotsOf } from '../facts.ts'
import { beginSequelIfJobEnded, beginSequelIfWaitEnded, endIfOutcomeReached } from './chapterEnds.ts'
import { FinishedWorkloads } from './finishedWorkloads.ts'
import { NORMAL_WAIT_MS, type Scan } from './scan.ts'
import { scanTaskStep } from './taskSteps.ts'
import type { ProgressCheck, WorkloadChapter, WorkloadLog } from './types.ts'
import { recordFinalWait, recordLastingWait, recordObstacleBeforeAction } from './waitChapters.ts'

const TICK_MS = 1000
/**
 * A diagnosis, the search for the cause of a wait, visits every agent. A chapter normally gets its first one after
 * `NORMAL_WAIT_MS`. If diagnosing all unfinished workloads would take more visits than this, we wait longer in
 * proportion: three times as long for 100 agents and 30 workloads.
 */
const MAX_AGENT_VISITS = 1000
/** We choose that delay shortly before it would normally end, so that workloads that finish quickly do not count. */
const CHOOSE_DELAY_AT_AGE_MS = NORMAL_WAIT_MS - 2000

export class ChapterProgress {
  private readonly scan: Scan
  /** Our position in `history.events`, the list of all changes of tasks, workloads and components. */
  private historyEventsRead = 0
  private nextTickMs = 0
  /** Workloads whose chapter has not reached its outcome. */
  private readonly unfinished = new Set<WorkloadLog>()
  /** Watches the other workloads, and begins a new chapter for one that changes or whose deployment hangs. */
  private readonly finished = new FinishedWorkloads()
  /** Workloads to check, by the ordinal of their next snapshot. */
  private readonly workloadsBySnapshotOrdinal = new Map<number, WorkloadLog[]>()

  constructor(scan: Scan) {
    this.scan = scan
  }

  /** New records may bring snapshots for which no check could be scheduled so far. */
  onTraceGrown(firstNewOrdinal: number): void {
    for (const workload of this.unfinished) this.checkAtNextSnapshot(workload, firstNewOrdinal - 1)
  }

  beforeRecord(ordinal: number): void {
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

  /** A check judges the state at `moment`. Playback shows its conclusions from the record `scanOrdinal` on. */
  private newCheck(scanOrdinal: number, moment = this.scan.momentOfRecord(scanOrdinal)): ProgressCheck {
    return { scan: this.scan, scanOrdinal, moment, isEndOfRun: false }
  }

  private onTick(check: ProgressCheck): void {
    this.finished.beginChapters(check)
    for (const workload of this.unfinished) {
      this.finishIfDone(check, workload)
      const chapter = unfinishedChapterOf(workload)
      if (!chapter) continue
      const ageMs = check.moment.atMs - this.scan.timeOf(chapter.firstOrdinal)
      if (ageMs >= CHOOSE_DELAY_AT_AGE_MS) chapter.diagnoseAfterMs ??= NORMAL_WAIT_MS * this.diagnosisSlowdown()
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
      if (this.unfinished.has(workload)) this.checkAtNextSnapshot(workload, ordinal)
    }
    scan.workloads.dueForCheck.clear()
    this.workloadsBySnapshotOrdinal.delete(ordinal)
  }

  /** The last chapter of each workload must report the state that the workload is left in. */
  private onEndOfRun(ordinal: number): void {
    const { scan } = this
    const check = { ...this.newCheck(ordinal), isEndOfRun: true }
    this.finished.beginChapters(check)
    for (const workload of scan.workloads.all()) {
      if (unfinishedChapterOf(workload)) this.finishIfDone(check, workload)
      if (workload.currentChapter) recordFinalWait(check, workload.currentChapter)
    }
  }

  /** Ends the workload's chapter if it has reached its outcome, and then moves the workload to `finished`. */
  private finishIfDone(check: ProgressCheck, workload: WorkloadLog): void {
    const chapter = unfinishedChapterOf(workload)
    if (chapter) endIfOutcomeReached(check, chapter)
    const isStillUnderWay = unfinishedChapterOf(workload) !== null
    if (isStillUnderWay) return
    this.unfinished.delete(workload)
    this.finished.onChapterEnded(workload, check.scanOrdinal)
  }

  private checkAtNextSnapshot(workload: WorkloadLog, afterOrdinal: number): void {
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
        return this.onWorkloadChange(workloads.linkHistory(event.workload, ordinal), ordinal)
    }
  }

  /** An action on the cluster may end a wait, so the wait's cause is recorded while it can still be diagnosed. */
  private onAction(ordinal: number): void {
    const { scan } = this
    const { actionChapter } = scan.latest
    const isNewClusterAction = actionChapter?.firstOrdinal === ordinal && actionChapter.workload === null
    const isOverBudget = this.diagnosisSlowdown() > 1
    if (!isNewClusterAction || isOverBudget) return
    const check = this.newCheck(ordinal, scan.momentAtTime(scan.timeOf(ordinal) - 1))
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

  private onWorkloadChange(workload: WorkloadLog, ordinal: number): void {
    // The progress of a job is followed by its tasks alone.
    if (!workload.isAppOrBcsProcess) return
    this.scan.workloads.dueForCheck.add(workload)
    if (!workload.currentChapter) return
    workload.currentChapter.invalidateSummary(ordinal)
    if (workload.currentChapter.hasEnded) this.finished.onChange(workload, ordinal)
  }

  /** The factor by which diagnoses are delayed if `MAX_AGENT_VISITS` is exceeded; otherwise 1. */
  private diagnosisSlowdown(): number {
    return Math.max(1, (this.scan.scenario.agents.length * this.unfinished.size) / MAX_AGENT_VISITS)
  }
}

function unfinishedChapterOf({ currentChapter }: WorkloadLog): WorkloadChapter | null {
  return currentChapter?.hasEnded ? null : currentChapter
}
