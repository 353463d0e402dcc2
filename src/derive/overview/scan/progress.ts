/**
 * Schedules the checks that end and begin the Overview's chapters about an app or job (a topic). A chapter is one cause
 * and its outcome. Checking every topic at every trace record would be too slow, so a topic is checked:
 *
 * - after a record that changes it, or at which its scheduler records a snapshot of it;
 * - once per simulated second, because time alone can make a wait lasting or end a crash loop;
 * - at the end of the run.
 *
 * `ordinal` is the index of the record being read, from which on playback shows a conclusion. `check.moment` is the
 * state that is judged: that at this record, or just before it. A topic goes from `dueForCheck` to `unfinished`, and
 * stays there until its chapter is over. `stillDeploying` and `changedAfterEnd` then watch for a reason to begin another.
 */
import { pushTo } from '#base/collections.ts'
import { RECORD } from '#model/trace/records.ts'
import type { HistoryEvent, Task, TaskStep } from '../../history/types.ts'
import { appSeriesOfTopic, isAppOrProcess } from '../context.ts'
import { hasTooFewRunning, instanceCountsAt } from '../facts.ts'
import { addEvent, beginNextChapter, isOver, markChanged } from './chapters.ts'
import { beginSequelIfJobEnded, beginSequelIfWaitEnded, endIfOutcomeReached } from './chapterEnds.ts'
import { chapterEndAt, NORMAL_WAIT_MS, type Scan, type Check } from './scan.ts'
import { scanTaskStep } from './taskSteps.ts'
import type { Topic } from './types.ts'
import {
  recordFinalWait,
  recordHangingDeployment,
  recordLastingWait,
  recordObstacleBeforeAction,
} from './waitChapters.ts'

const TICK_MS = 1000
/** Diagnosing a wait checks every agent. This product of agents and unfinished chapters is still affordable. */
const DIAGNOSIS_BUDGET = 1000
/** The age at which a chapter gets its `diagnoseAfterMs`: late, so that `diagnosisSlowdown` sees the current load. */
const SCHEDULING_AGE_MS = NORMAL_WAIT_MS - 2000

export class ChapterProgress {
  private readonly scan: Scan
  private historyEventsRead = 0
  private nextTickMs = 0
  /** Topics whose chapter has not reached its outcome. */
  private readonly unfinished = new Set<Topic>()
  /** Topics whose chapter is over while their deployment goes on, and may still hang. */
  private readonly stillDeploying = new Set<Topic>()
  /** Topics whose instance counts changed although their chapter was over, with the ordinal of that change. */
  private readonly changedAfterEnd = new Map<Topic, number>()
  /** Topics to check, by the ordinal of their next snapshot. */
  private readonly scheduledChecks = new Map<number, Topic[]>()

  constructor(scan: Scan) {
    this.scan = scan
  }

  /** New records may bring snapshots for which no check could be scheduled so far. */
  onTraceGrown(firstNewOrdinal: number): void {
    for (const topic of this.unfinished) this.checkAtNextSnapshot(topic, firstNewOrdinal - 1)
  }

  beforeRecord(ordinal: number): void {
    const atMs = this.scan.timeOf(ordinal)
    if (atMs < this.nextTickMs) return
    this.nextTickMs = atMs - (atMs % TICK_MS) + TICK_MS
    const justBefore = { ordinal: ordinal - 1, atMs: atMs - 1 }
    this.onTick({ scan: this.scan, ordinal, moment: justBefore, isEndOfRun: false })
  }

  afterRecord(ordinal: number): void {
    const { history, topics, trace } = this.scan
    let event = history.events[this.historyEventsRead]
    while (event && event.step.ordinal <= ordinal) {
      this.onHistoryEvent(event, ordinal)
      this.historyEventsRead += 1
      event = history.events[this.historyEventsRead]
    }
    if (this.scheduledChecks.size > 0)
      for (const topic of this.scheduledChecks.get(ordinal) ?? []) topics.dueForCheck.add(topic)
    if (topics.dueForCheck.size > 0) this.checkDueTopics(ordinal)
    if (trace.type[ordinal] === RECORD.halted) this.onEndOfRun(ordinal)
  }

  private onTick(check: Check): void {
    this.checkFinishedTopics(check)
    for (const topic of this.unfinished) {
      this.checkOutcome(check, topic)
      if (!topic.chapter || isOver(topic.chapter)) continue
      const ageMs = check.moment.atMs - this.scan.timeOf(topic.chapter.firstOrdinal)
      if (ageMs >= SCHEDULING_AGE_MS) topic.chapter.diagnoseAfterMs ??= NORMAL_WAIT_MS * this.diagnosisSlowdown()
      recordLastingWait(check, topic.chapter)
    }
  }

  private checkDueTopics(ordinal: number): void {
    const { scan } = this
    const check = { scan, ordinal, moment: scan.momentOfRecord(ordinal), isEndOfRun: false }
    for (const topic of scan.topics.dueForCheck) {
      if (!topic.chapter || isOver(topic.chapter)) continue
      this.unfinished.add(topic)
      this.checkOutcome(check, topic)
      if (this.unfinished.has(topic)) this.checkAtNextSnapshot(topic, ordinal)
    }
    scan.topics.dueForCheck.clear()
    this.scheduledChecks.delete(ordinal)
  }

  /** The last chapter of each topic must tell the state that the topic is left in. */
  private onEndOfRun(ordinal: number): void {
    const { scan } = this
    const check = { scan, ordinal, moment: scan.momentOfRecord(ordinal), isEndOfRun: true }
    this.checkFinishedTopics(check)
    for (const topic of scan.topics.all()) {
      if (!topic.chapter) continue
      if (!isOver(topic.chapter)) this.checkOutcome(check, topic)
      recordFinalWait(check, topic.chapter)
    }
  }

  private checkOutcome(check: Check, topic: Topic): void {
    if (!topic.chapter) return
    if (!isOver(topic.chapter)) endIfOutcomeReached(check, topic.chapter)
    if (!isOver(topic.chapter)) return
    this.unfinished.delete(topic)
    if (instanceCountsAt(topic, check.ordinal)?.deploying) this.stillDeploying.add(topic)
  }

  /** Begins new chapters for the topics that have not stayed as their last chapter left them. */
  private checkFinishedTopics(check: Check): void {
    for (const [topic, changeOrdinal] of this.changedAfterEnd) beginIfChangedUnasked(check, topic, changeOrdinal)
    this.changedAfterEnd.clear()
    for (const topic of this.stillDeploying) {
      const end = topic.chapter && chapterEndAt(topic.chapter)
      const isDeploying = instanceCountsAt(topic, check.moment.ordinal)?.deploying
      if (end?.state === 'running' && isDeploying) recordHangingDeployment(check, topic, end)
      else this.stillDeploying.delete(topic)
    }
  }

  private checkAtNextSnapshot(topic: Topic, afterOrdinal: number): void {
    const snapshots = appSeriesOfTopic(this.scan, topic)
    const nextOrdinal = snapshots?.ordinals[this.scan.trace.pointAt(snapshots, afterOrdinal) + 1]
    if (nextOrdinal === undefined || this.scheduledChecks.get(nextOrdinal)?.includes(topic)) return
    pushTo(this.scheduledChecks, nextOrdinal, topic)
  }

  private onHistoryEvent(event: HistoryEvent, ordinal: number): void {
    const { topics } = this.scan
    switch (event.kind) {
      case 'action':
        return this.onAction(ordinal)
      case 'component': // an outage or a recovery may affect any topic
        return this.unfinished.forEach((topic) => topics.dueForCheck.add(topic))
      case 'task':
        return this.onTaskChange(event.task, event.step, ordinal)
      case 'counts':
      case 'version':
        return this.onWorkloadChange(topics.linkWorkload(event.workload, ordinal), ordinal)
    }
  }

  /** An action on the cluster may end a wait, so the wait's cause is recorded while it can still be diagnosed. */
  private onAction(ordinal: number): void {
    const { scan } = this
    const { actionChapter } = scan.latest
    const isNewClusterAction = actionChapter?.firstOrdinal === ordinal && actionChapter.topic === null
    if (!isNewClusterAction || this.diagnosisSlowdown() > 1) return
    const check = { scan, ordinal, moment: scan.momentAtTime(scan.timeOf(ordinal) - 1), isEndOfRun: false }
    for (const { chapter } of this.unfinished)
      if (chapter && !isOver(chapter)) recordObstacleBeforeAction(check, chapter)
  }

  private onTaskChange(task: Task, step: TaskStep, ordinal: number): void {
    const { scan } = this
    const { topic } = scan.taskLog(task)
    scanTaskStep(scan, task, step)
    const isLaunch = step === task.steps[0]
    if (isLaunch) beginSequelIfWaitEnded(scan, topic, ordinal)
    if (!isAppOrProcess(topic)) beginSequelIfJobEnded(scan, task, ordinal)
    scan.topics.dueForCheck.add(topic)
  }

  private onWorkloadChange(topic: Topic, ordinal: number): void {
    // The progress of a job is followed by its tasks alone.
    if (!isAppOrProcess(topic)) return
    this.scan.topics.dueForCheck.add(topic)
    if (!topic.chapter) return
    markChanged(topic.chapter, ordinal)
    if (isOver(topic.chapter) && !this.changedAfterEnd.has(topic)) this.changedAfterEnd.set(topic, ordinal)
  }

  /** The factor by which diagnoses are delayed if `DIAGNOSIS_BUDGET` is exceeded; otherwise 1. */
  private diagnosisSlowdown(): number {
    return Math.max(1, (this.scan.scenario.agents.length * this.unfinished.size) / DIAGNOSIS_BUDGET)
  }
}

/** Begins a chapter for an app that has changed without a request or a loss of its own, as in a group's rollback. */
function beginIfChangedUnasked({ scan, ordinal }: Check, topic: Topic, changeOrdinal: number): void {
  const end = topic.chapter && chapterEndAt(topic.chapter)
  const hasUnansweredRequest = topic.pendingChapter !== null
  if (!end || hasUnansweredRequest) return
  const previousOrdinal = ordinal - 1
  const isRescaled = instanceCountsAt(topic, previousOrdinal)?.wanted !== instanceCountsAt(topic, end.ordinal)?.wanted
  if (!isRescaled && !hasTooFewRunning(topic, previousOrdinal)) return
  const fromOrdinal = Math.max(changeOrdinal, end.ordinal + 1)
  addEvent(beginNextChapter(scan, topic, ordinal, { origin: 'demand', fromOrdinal }), { ordinal, kind: 'wants' })
}
