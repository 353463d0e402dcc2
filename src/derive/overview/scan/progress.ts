/**
 * Decides where the Overview's chapters about an app or job (a topic) end, and where the next ones begin. A chapter is
 * one cause and its outcome. The scanner calls this class before and after each trace record, whose index is `i`.
 *
 *     submit        cause lasts     launch      all run            a task is lost
 *       |-------------- waiting ------|-- sequel --| . . . . . . . . |-- loss --…
 *
 * A chapter ends when the workload runs or has stopped. A lasting wait or a crash loop ends its chapter when it is
 * over, and a follow-up chapter (sequel) tells the rest. Each decision uses only the records so far.
 *
 * Example: /web is submitted, but no agent has enough CPUs. Once that cause has lasted, `checkWait` stores it in
 * `chapter.wait`. An agent is added and the last instance is placed, so `endWaitByLaunch` begins a sequel. When all
 * instances run, `tryFinish` ends the sequel. Without the split, "running" would overwrite the reason for the wait.
 *
 * An obstacle is a cause that does not usually end by itself; a launch phase, such as an image pull, does. In a
 * `Moment` or a chapter's end, `at` is a time in ms. In an event, a failure or a wait, it is a record index.
 * `topic.id` is empty for batch jobs and for the tasks of outside schedulers.
 */
import { pushTo } from '#base/collections.ts'
import type { Why } from '#model/questions.ts'
import { RECORD } from '#model/trace/records.ts'
import { stepAt } from '../../history/steps.ts'
import type { HistoryEvent, Task } from '../../history/types.ts'
import { appAt, servingSince } from '../../trace/seriesIndex.ts'
import { isLooping } from '../../why/failures.ts'
import { diagnoseAt, firstOrdinalAtTime, toTraceMoment, appSeriesOfTopic, unplacedCountAt } from '../context.ts'
import { instanceCountsAt, isServing, hasTooFewRunning, taskStepAt } from '../facts.ts'
import {
  firstFailurePerAttempt,
  isObstacle,
  isLaunchPhase,
  lastingWaitsInChapter,
  findLastMomentWhere,
  stableAfterMs,
} from '../waits.ts'
import { deploymentHangsSinceMs, failureNoticedMs, isExplainedAsWaiting } from './explained.ts'
import { chapterEndAt, type Scan, NORMAL_WAIT_MS } from './scan.ts'
import { firstSignOfLoss, scanTaskStep } from './taskSteps.ts'
import type { ChapterLog, ChapterEnd, Moment, Topic } from './types.ts'

/** Time alone can make a wait lasting or end a crash loop; this is how often that is checked. */
const TICK_MS = 1000
/** A diagnosis checks every agent. Above this product of agents and launches, short waits are not diagnosed. */
const MAX_LOAD = 1000

/** The offer with which the newest launch of a chapter began, if that was after a record. */
function lastLaunchBegin({ events }: ChapterLog, after: number): number | null {
  const accept = events.findLast(({ kind }) => kind === 'accept')
  return [accept?.round?.sent, accept?.at].find((at) => at !== undefined && at > after) ?? null
}

export class ChapterProgress {
  private readonly scan: Scan
  /** Number of the history's events that are read. */
  private eventsRead = 0
  private nextTickMs = 0
  /** Topics whose chapter has not ended. */
  private readonly underWay = new Set<Topic>()
  /** Topics that run, but whose deployment has not ended. */
  private readonly deploying = new Set<Topic>()
  /** Chapters whose apps have failed repeatedly, although all their instances have run since. */
  private readonly crashLoops = new Set<ChapterLog>()
  /** Topics to look at again, by the record at which their scheduler next reports on them. */
  private readonly checksByOrdinal = new Map<number, Topic[]>()
  /** Topics whose counts changed after their chapter's end, with the record of the change. */
  private readonly changedAfterEnd = new Map<Topic, number>()

  constructor(scan: Scan) {
    this.scan = scan
  }

  /** Called when the trace has grown: the schedulers may have reported since. */
  resume(i: number): void {
    for (const topic of this.underWay) this.checkAtNextReport(topic, i - 1)
  }

  /** Called before a record is filed: the time up to it may have made a wait lasting. */
  beforeRecord(i: number): void {
    const { scan } = this
    const ms = scan.timeOf(i)
    if (ms < this.nextTickMs) return
    this.nextTickMs = ms - (ms % TICK_MS) + TICK_MS
    if (i === 0) return
    const moment = { ordinal: i - 1, at: ms - 1 }
    this.beginUnannounced(i)
    this.beginHanging(i, moment)
    for (const topic of this.underWay) if (!this.tryFinish(topic, i, moment)) this.checkWait(topic, i, moment)
  }

  /** Called after a record is filed: reads the history's events up to it. */
  afterRecord(i: number): void {
    const { scan, checksByOrdinal } = this
    const { events } = scan.history
    const { touched } = scan
    for (; (events[this.eventsRead]?.step.ordinal ?? Infinity) <= i; this.eventsRead += 1)
      this.onHistoryEvent(events[this.eventsRead] as HistoryEvent, i)
    if (checksByOrdinal.size > 0) for (const topic of checksByOrdinal.get(i) ?? []) touched.add(topic)
    if (touched.size > 0) this.checkTouchedTopics(i)
    if (scan.trace.type[i] === RECORD.halted) this.onEndOfRun(i)
  }

  private checkTouchedTopics(i: number): void {
    const { scan } = this
    const moment = { ordinal: i, at: scan.timeOf(i) }
    for (const topic of scan.touched) {
      if (!topic.chapter || chapterEndAt(topic.chapter)) continue

      this.underWay.add(topic)
      if (!this.tryFinish(topic, i, moment)) this.checkAtNextReport(topic, i)
    }
    scan.touched.clear()
    this.checksByOrdinal.delete(i)
  }

  /** Schedules a check of the topic for the next record at which its scheduler reports on it. */
  private checkAtNextReport(topic: Topic, i: number): void {
    const series = appSeriesOfTopic(this.scan, topic)
    const next = series?.ordinals[this.scan.trace.pointAt(series, i) + 1]
    if (next !== undefined && !this.checksByOrdinal.get(next)?.includes(topic))
      pushTo(this.checksByOrdinal, next, topic)
  }

  private onHistoryEvent(event: HistoryEvent, i: number): void {
    const { scan } = this
    if (event.kind === 'action') this.saveObstacles(i)
    if (event.kind === 'component') for (const topic of this.underWay) scan.touched.add(topic)
    if (event.kind === 'task') {
      const { task, step } = event
      const { topic } = scan.taskLog(task)
      scanTaskStep(scan, task, step)
      if (step === task.steps[0]) this.endWaitByLaunch(topic, i)
      if (topic.id === '') this.endJob(task, i)
      scan.touched.add(topic)
    }
    if (event.kind !== 'counts' && event.kind !== 'version') return
    const topic = scan.topicOf(event.workload, i)
    if (topic.id === '') return
    scan.touched.add(topic)
    if (!topic.chapter) return
    scan.markChanged(topic.chapter, i)
    if (chapterEndAt(topic.chapter) && !this.changedAfterEnd.has(topic)) this.changedAfterEnd.set(topic, i)
  }

  /** An action on the cluster may remove an obstacle, so each waiting chapter saves its own first, even a brief one. */
  private saveObstacles(i: number): void {
    const { scan } = this
    if (scan.lastAction?.first !== i || scan.lastAction.topic || this.diagnosisLoad() > 1) return
    const seen = { ordinal: scan.trace.ordinalAt(scan.timeOf(i) - 1), at: scan.timeOf(i) - 1 }
    for (const topic of this.underWay) {
      const chapter = topic.chapter as ChapterLog
      if (chapter.wait || chapter.failures.length > 0 || chapterEndAt(chapter) || chapter.first > seen.ordinal) continue
      const { why, facts } = diagnoseAt(scan, topic, seen)
      const isOnlyCause = lastingWaitsInChapter(scan, chapter, seen).every((wait) => wait.why === why)
      if (why === null || !isObstacle(why) || !isOnlyCause) continue
      if (this.hadNoWait(chapter, seen.at - NORMAL_WAIT_MS)) continue
      chapter.wait = { at: i, why, facts, seen }
      scan.markChanged(chapter, i)
    }
  }

  /** Whether `at` is over a tick into the chapter and the workload was not waiting then, as during a slow stop. */
  private hadNoWait({ topic, first }: ChapterLog, at: number): boolean {
    const { scan } = this
    if (at <= scan.timeOf(first) + TICK_MS) return false
    return diagnoseAt(scan, topic as Topic, { ordinal: scan.trace.ordinalAt(at), at }).why === null
  }

  /** Above 1, there are too many agents and launches to diagnose every short wait. */
  private diagnosisLoad(): number {
    return (this.scan.scenario.agents.length * this.underWay.size) / MAX_LOAD
  }

  /** The last task of a job has ended after all had run. A short job stays one chapter. */
  private endJob(task: Task, i: number): void {
    const { scan } = this
    const { topic, target } = scan.taskLog(task)
    const { chapter } = topic
    const end = chapter && chapterEndAt(chapter)
    if (!chapter || end?.state !== 'running' || instanceCountsAt(topic, i)?.wanted !== 0) return
    // An end of null reopens the chapter, so that it also tells how the job ended.
    if (scan.timeOf(i) - end.at < stableAfterMs(scan, chapter, i) && !target) scan.setEnd(chapter, i, null)
    else scan.beginChapter(topic, i, 'sequel', firstSignOfLoss(scan, chapter, task, i))
  }

  /** Begins a chapter for each app that has changed without a request or a loss of its own, as in a group's rollback. */
  private beginUnannounced(i: number): void {
    for (const [topic, at] of this.changedAfterEnd) {
      const end = topic.chapter && chapterEndAt(topic.chapter)
      const hasWantedChanged =
        end && instanceCountsAt(topic, i - 1)?.wanted !== instanceCountsAt(topic, end.ordinal)?.wanted
      if (!end || topic.pending || !(hasWantedChanged || hasTooFewRunning(topic, i - 1))) continue
      this.scan.addEvent(this.scan.beginChapter(topic, i, 'demand', Math.max(at, end.ordinal + 1)), {
        at: i,
        kind: 'wants',
      })
    }
    this.changedAfterEnd.clear()
  }

  /** Begins a sequel for each app that runs, but whose deployment hangs. */
  private beginHanging(i: number, moment: Moment): void {
    const { scan } = this
    for (const topic of this.deploying) {
      const current = topic.chapter as ChapterLog
      const end = chapterEndAt(current)
      if (end?.state !== 'running' || !instanceCountsAt(topic, moment.ordinal)?.deploying) this.deploying.delete(topic)
      const sinceMs = end?.state === 'running' ? deploymentHangsSinceMs(scan, topic, moment) : null
      if (!end || sinceMs === null) continue
      const { why, facts } = diagnoseAt(scan, topic, moment)
      if (why === null) continue
      const chapter = this.beginWait(current, 'sequel', i, Math.max(sinceMs, end.at + 1))
      chapter.wait = { at: i, why, facts, seen: moment }
    }
  }

  /** Ends the chapter of a workload that runs or has stopped. Returns whether the chapter is over. */
  private tryFinish(topic: Topic, i: number, moment: Moment, isEndOfRun = false): boolean {
    const chapter = topic.chapter as ChapterLog
    if (!chapterEndAt(chapter)) {
      const state = this.endStateAt(chapter, moment, isEndOfRun)
      if (state === null) return false
      if (state === 'running') this.finishRunning(chapter, i, moment)
      else this.scan.setEnd(chapter, i, { ...moment, state })
    }
    this.underWay.delete(topic)
    if (instanceCountsAt(topic, i)?.deploying) this.deploying.add(topic)
    return true
  }

  /** The state in which the chapter ends at this moment; null if it goes on. */
  private endStateAt(chapter: ChapterLog, moment: Moment, isEndOfRun: boolean): ChapterEnd['state'] | null {
    const { scan } = this
    const topic = chapter.topic as Topic
    const { ordinal } = moment
    const counts = instanceCountsAt(topic, ordinal)
    if (!counts) return null
    // An instance whose kill cannot be delivered still runs, also for its scheduler.
    const isEnough = (chapter.wait !== null || isEndOfRun) && counts.old === 0 && counts.serving >= counts.wanted
    if (counts.running < counts.wanted && !isEnough) return null
    if (counts.wanted === 0) return this.stoppedStateAt(chapter, ordinal, counts.presence, isEndOfRun)
    // An action aimed at a task, such as a kill, has not taken effect while that task still serves.
    const awaitsEffect = topic.tasks.some(
      (task) => scan.taskLog(task).target === chapter && isServing(taskStepAt(task, ordinal)),
    )
    const isDestroyed = chapter.action?.do === 'destroyApp' || chapter.action?.do === 'stopProcess'
    // Enough instances run, but the outcome is still to come while some of them have yet to stop.
    if ((counts.running > counts.wanted || isDestroyed || (awaitsEffect && chapter.losses.length === 0)) && !isEndOfRun)
      return null
    if (isExplainedAsWaiting(scan, topic, moment)) return null
    // An app in a crash loop runs briefly between its failures, which must not end the chapter.
    const hasFailedTwice = firstFailurePerAttempt(chapter, ordinal, 2).length > 1
    const app = hasFailedTwice && appAt(scan.trace, topic.framework, topic.id, ordinal)
    if (!app || !isLooping(toTraceMoment(scan, moment), app)) return 'running'
    this.crashLoops.add(chapter)
    return null
  }

  /** Like `endStateAt`, for a workload that wants no instances: a job that is over, or an app that is being stopped. */
  private stoppedStateAt(chapter: ChapterLog, ordinal: number, presence: string, isEndOfRun: boolean) {
    const { id, tasks, workload } = chapter.topic as Topic
    const states = tasks.flatMap((task) => taskStepAt(task, ordinal)?.state ?? [])
    if (id === '') return states.length > 0 ? 'ended' : null
    if (isEndOfRun) return 'stopped'
    // The first counts of a submitted app may follow the answer.
    const isStale = (stepAt(workload?.counts ?? [], ordinal)?.ordinal ?? 0) < chapter.opened
    if (chapter.kind === 'launch' && presence !== 'present' && isStale) return null
    const left = states.filter((state) => state !== 'ended')
    // Unreachable tasks cannot be killed, so they are not awaited. 'deleted' means that the removal is still going on.
    const isOver = left.length > 0 ? left.every((state) => state === 'unreachable') : presence !== 'deleted'
    return isOver ? 'stopped' : null
  }

  /** Ends a chapter as running. After a lasting wait or a crash loop, the recovery gets a sequel of its own. */
  private finishRunning(chapter: ChapterLog, i: number, now: Moment): void {
    const { scan } = this
    const topic = chapter.topic as Topic
    for (const task of topic.tasks)
      if (scan.taskLog(task).target === chapter && taskStepAt(task, i)?.state === 'running')
        scan.taskLog(task).target = null
    if (!this.crashLoops.delete(chapter) && !chapter.wait) return scan.setEnd(chapter, i, { ...now, state: 'running' })
    // Only time shows that a crash loop is over; the app has run since its last launch.
    const lastFailure = chapter.failures.at(-1)?.at
    const since =
      lastFailure === undefined ? null : servingSince(scan.trace, appSeriesOfTopic(scan, topic), now.ordinal, 'all')
    const hasRunSince = since !== null && since > (lastFailure as number) && !isExplainedAsWaiting(scan, topic, since)
    const moment = hasRunSince ? { ordinal: since, at: scan.timeOf(since) } : now
    const launch = lastFailure === undefined ? null : lastLaunchBegin(chapter, lastFailure)
    const sequel = scan.beginChapter(topic, i, 'sequel', Math.min(launch ?? Infinity, moment.ordinal))
    if (launch === null) scan.addEvent(sequel, { at: i, kind: 'runsAgain' })
    scan.setEnd(sequel, i, { ...moment, state: 'running' })
  }

  /** A wait is over as soon as the last missing instance is placed. */
  private endWaitByLaunch(topic: Topic, i: number): void {
    const { scan } = this
    const { chapter } = topic
    if (!chapter?.wait || chapterEndAt(chapter) || unplacedCountAt(scan, topic, i) > 0) return
    scan.beginChapter(topic, i, 'sequel', lastLaunchBegin(chapter, chapter.wait.at - 1) ?? i)
  }

  /** Gives a lasting cause to the current chapter, or to a sequel if that chapter has told something else. */
  private checkWait(topic: Topic, i: number, moment: Moment): void {
    const { scan } = this
    const current = topic.chapter as ChapterLog

    // Shortly before the first diagnosis is due, fix its time: the higher the load, the later it comes.
    if (moment.at - scan.timeOf(current.first) >= NORMAL_WAIT_MS - 2 * TICK_MS)
      current.diagnoseAfterMs ??= NORMAL_WAIT_MS * Math.max(1, this.diagnosisLoad())
    const failure = current.failures.at(-1)
    // Soon after a failure, a wait may be part of a crash loop, which stays in one chapter.
    if (failure && moment.at - scan.timeOf(failure.at) < stableAfterMs(scan, current, i)) return
    const wait = lastingWaitsInChapter(scan, current, moment).at(-1)
    if (!wait?.isOpen || wait.why === current.wait?.why) return
    const { why } = wait
    // After a failure only an obstacle is news. Otherwise any cause is, except a launch phase that follows no wait.
    const isPartOfLaunch = failure ? !isObstacle(why) : isLaunchPhase(why) && !current.wait
    if (isPartOfLaunch) return
    const { why: present, facts } = diagnoseAt(scan, topic, moment)
    // Marathon's pauses between two requests for offers are part of a plain launch.
    const isThrottled = !current.wait && (facts.revivesAtMs ?? Infinity) - wait.fromMs < 2 * NORMAL_WAIT_MS
    if (present !== why || isThrottled) return
    const chapter = this.chapterOfWait(current, why, i, moment)
    if (!isLaunchPhase(why)) chapter.wait = { at: i, why, facts, seen: moment }
    scan.markChanged(chapter, i)
  }

  /** The chapter for cause `why`: `current`, or a new sequel after another cause, a failure or a time of no wait. */
  private chapterOfWait(current: ChapterLog, why: Why, i: number, moment: Moment): ChapterLog {
    const { scan } = this
    const waits = lastingWaitsInChapter(scan, current, moment)
    const other = waits.findLast((wait) => wait.why !== why)
    const failure = current.failures.at(-1)
    const last = waits.at(-1)
    const isWanted = Boolean(instanceCountsAt(current.topic as Topic, i)?.wanted)
    // The workload did not wait at first, so the wait must not be dated from the start of the current chapter.
    const beganLate =
      !current.wait && (isObstacle(why) || isWanted) && last && this.hadNoWait(current, last.fromMs - NORMAL_WAIT_MS)
    if (!other && !failure && !beganLate && (current.wait?.why ?? why) === why) return current
    // The sequel begins when the new cause did, but after the current chapter's start and its last failure.
    const earlier = other?.seen ?? current.wait?.seen
    const hasOtherCause = (one: Moment): boolean => diagnoseAt(scan, current.topic as Topic, one).why !== why
    const sinceMs =
      last?.why === why && last.isOpen && last.fromMs > (current.wait?.seen.at ?? -1)
        ? last.fromMs
        : earlier && findLastMomentWhere(scan, earlier, moment, hasOtherCause).at + 1
    const fromMs = Math.max(
      sinceMs ?? moment.at,
      (failure ? failureNoticedMs(scan, current.topic as Topic, failure.at, moment) : scan.timeOf(current.first)) + 1,
    )
    // The history dates a wait by the end of the one before, and its cause may come some seconds later.
    const from = { ordinal: scan.trace.ordinalAt(fromMs + TICK_MS / 2), at: fromMs + TICK_MS / 2 }
    const isCauseStillToCome = from.at < moment.at && isObstacle(why) && hasOtherCause(from)
    const otherMs = isCauseStillToCome ? findLastMomentWhere(scan, from, moment, hasOtherCause).at : fromMs - 1
    return this.beginWait(current, 'sequel', i, otherMs + 1)
  }

  /** Begins the topic's next chapter with a wait, dated back to `fromMs`. */
  private beginWait(current: ChapterLog, origin: 'sequel' | 'loss', i: number, fromMs: number): ChapterLog {
    const { scan } = this
    const chapter = scan.beginChapter(current.topic as Topic, i, origin, Math.min(i, firstOrdinalAtTime(scan, fromMs)))
    scan.addEvent(chapter, { at: i, kind: 'wait' })
    return chapter
  }

  /** At the end of the run, the last chapter of each workload must tell the state that it is left in. */
  private onEndOfRun(i: number): void {
    const { scan } = this
    const moment = { ordinal: i, at: scan.timeOf(i) }
    this.beginUnannounced(i)
    this.beginHanging(i, moment)
    for (const topic of [...scan.apps.values(), ...scan.jobs]) {
      if (!topic.chapter) continue
      const wasOver = chapterEndAt(topic.chapter) !== null
      if (!wasOver && this.tryFinish(topic, i, moment, true)) continue
      const { chapter } = topic
      const end = chapterEndAt(chapter)
      // Instances that are cut off or unmanaged are told by the chapter of the fault, until the run ends that way.
      if (end && (end.state !== 'running' || !isExplainedAsWaiting(scan, topic, moment))) continue
      const { why } = diagnoseAt(scan, topic, moment)
      if (why === null) continue
      if (end) {
        const wait = lastingWaitsInChapter(scan, chapter, moment).at(-1)
        const fromMs = wait?.why === why && wait.isOpen ? Math.max(wait.fromMs, end.at + 1) : moment.at
        this.beginWait(chapter, 'loss', i, fromMs)
      } else if (chapter.failures.length === 0) this.chapterOfWait(chapter, why, i, moment)
    }
  }
}
