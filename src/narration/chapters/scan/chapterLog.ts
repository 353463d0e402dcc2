/**
 * Collects the events of one chapter while a run's trace is scanned. The Overview lists a run as chapters, each one
 * cause and its outcome. Each workload (an app or job) has one current chapter, which gets the workload's new events.
 *
 * Positions in the run are ordinals: indexes of trace records. The scan reads ahead of the user's playback position
 * (`playbackOrdinal`), but playback must not reveal the future. So we store both where something happened and from
 * where on it may be shown. Here are two consecutive chapters of one app:
 *
 *     chapter                  ordinal   record                            stored in
 *     "Scale /web to 5"          100     the user's action                 `firstOrdinal`, `visibleFromOrdinal`
 *                                104     Marathon accepts the request      `currentSinceOrdinal`
 *                                180     five instances run                `endHistory`
 *     "/web loses an instance"   300     an executor reports a failure     `firstOrdinal`, `currentSinceOrdinal`
 *                                305     the master hears of the failure   `visibleFromOrdinal`
 *
 * The second chapter is "backdated": the scan recognizes it at 305, but lets it begin at 300.
 *
 * One cause can also fill a series of chapters, as when an app waits for minutes and then launches. The first chapter
 * of a series is its root, and the others are sequels.
 */
import type { ChapterKind } from '../chapter.ts'
import { eventsUntil } from '#facts/history/steps.ts'
import { NO_MESSAGES } from './scan.ts'
import type { ActionBody } from '#facts/history/types.ts'
import type {
  ChapterEnd,
  ChapterEvent,
  ChapterOrigin,
  Continuation,
  NewEvent,
  RecordedWait,
  TaskIncident,
  WorkloadLog,
} from './types.ts'

export type NewChapter = Pick<ChapterLog, 'kind' | 'origin' | 'subject'> &
  Partial<Pick<ChapterLog, 'action' | 'workload' | 'root' | 'firstOrdinal'>>

export class ChapterLog {
  readonly id: string
  /** What it is about, such as a launch or a fault. */
  readonly kind: ChapterKind
  /** What began it, such as an action or the loss of a task. */
  readonly origin: ChapterOrigin
  readonly firstOrdinal: number
  /** Later than `firstOrdinal` if the chapter was recognized only afterwards, and backdated. */
  readonly visibleFromOrdinal: number
  readonly action: ActionBody | null
  /** The id of the app, group, agent or framework that it is about, or `master`. */
  readonly subject: string | null
  /** The same action at the same time on further agents. */
  readonly joinedActions: { readonly ordinal: number; readonly agent: string }[] = []
  /** The records of further such actions, which had no effect. */
  readonly skippedActions: number[] = []
  readonly workload: WorkloadLog | null
  /** A chapter that is not a sequel is its own root. */
  readonly root: ChapterLog
  readonly events: ChapterEvent[] = []
  /** The records at which the chapter's one-line summary may change. */
  readonly changeOrdinals: number[]
  /** The chapters of the apps that this chapter's cause changes or harms, such as those on a crashed agent. */
  readonly affectedChapters: ChapterLog[] = []
  /** The chapters of the departures for which this chapter's fault is one of several candidates. */
  readonly departures: ChapterLog[] = []
  /** Crashes and failed starts: tasks of the workload's newest version that ended by themselves but should run. */
  readonly failures: TaskIncident[] = []
  /** Running tasks that the workload lost or, in the chapter of a fault, that the fault cut off. */
  readonly losses: TaskIncident[] = []
  /**
   * A chapter can end more than once: if its app fails a few seconds after all instances ran, it is reopened by an
   * entry whose `end` is null. Older entries are kept, because playback may be at an earlier position.
   */
  readonly endHistory: { readonly visibleFromOrdinal: number; readonly end: ChapterEnd | null }[] = []
  /** Why the workload waits, such as too few CPUs. A chapter holds one such reason; another one begins a sequel. */
  recordedWait: RecordedWait | null = null
  readonly continuations: Continuation[] = []
  /** Whether the instances came up only to fail again. If they stay up later, that recovery gets a sequel. */
  hadCrashLoop = false
  /** A contest of many frameworks for hundreds of agents. The frameworks then share one lane, and all rows. */
  isLargeRound = false
  /**
   * How long the workload must wait before we look for the reason. That search is costly, so progress.ts chooses a
   * longer time in a large, busy cluster. While this is null, the default time applies.
   */
  diagnoseAfterMs: number | null = null
  /** The record from which the chapter gets its workload's events; Infinity until its request is accepted. */
  currentSinceOrdinal = Infinity
  /** The chapter that has replaced this one as the workload's current chapter. */
  next: ChapterLog | null = null
  previous: ChapterLog | null = null

  constructor(id: string, visibleFromOrdinal: number, fields: NewChapter) {
    this.id = id
    this.kind = fields.kind
    this.origin = fields.origin
    this.subject = fields.subject
    this.action = fields.action ?? null
    this.workload = fields.workload ?? null
    this.root = fields.root ?? this
    this.firstOrdinal = fields.firstOrdinal ?? visibleFromOrdinal
    this.visibleFromOrdinal = visibleFromOrdinal
    this.changeOrdinals = [visibleFromOrdinal]
  }

  get isSequel(): boolean {
    return this.root !== this
  }

  /** Whether the user has asked for its launches, now or by submitting its app. */
  get isAwaitedByUser(): boolean {
    return this.root.origin === 'action' || this.workload?.isAppOrBcsProcess === true
  }

  get isBackdated(): boolean {
    return this.firstOrdinal < this.visibleFromOrdinal
  }

  /** The first record at which playback shows that this chapter has replaced the previous one. */
  get takeoverOrdinal(): number {
    return Math.max(this.visibleFromOrdinal, this.currentSinceOrdinal)
  }

  /** The outcome; null while under way. An ended chapter still gets its workload's events until the next one begins. */
  get end(): ChapterEnd | null {
    return this.endHistory.at(-1)?.end ?? null
  }

  get hasEnded(): boolean {
    return this.end !== null
  }

  get isHostGroup(): boolean {
    return this.joinedActions.length > 0
  }

  /** The records of all actions that the chapter stands for. */
  get actionOrdinals(): readonly number[] {
    return [this.firstOrdinal, ...this.joinedActions.map(({ ordinal }) => ordinal), ...this.skippedActions]
  }

  /** The subject, and for a group of hosts the other agents. */
  subjectsAt(playbackOrdinal = Infinity): readonly string[] {
    return [this.subject ?? '', ...eventsUntil(this.joinedActions, playbackOrdinal).map(({ agent }) => agent)]
  }

  endAt(playbackOrdinal: number): ChapterEnd | null {
    return this.endHistory.findLast((entry) => entry.visibleFromOrdinal <= playbackOrdinal)?.end ?? null
  }

  /** Where the chapter began or was last continued. Its causes of waiting count from there. */
  waitsFromOrdinal(playbackOrdinal = Infinity): number {
    return (this.continuations.findLast((one) => one.visibleFromOrdinal <= playbackOrdinal) ?? this).firstOrdinal
  }

  /** The cause that the chapter reports at a playback position. The scan may be further ahead. */
  waitAt(playbackOrdinal: number): RecordedWait | null {
    const later = this.continuations.find((one) => one.visibleFromOrdinal > playbackOrdinal)
    const wait = later ? later.endedWait : this.recordedWait
    return wait && wait.visibleFromOrdinal <= playbackOrdinal ? wait : null
  }

  nextChapterAt(playbackOrdinal: number): ChapterLog | null {
    return this.next && this.next.takeoverOrdinal <= playbackOrdinal ? this.next : null
  }

  /** The events played back so far, without those that a backdated next chapter has taken over. */
  ownEventsUntil(playbackOrdinal: number): readonly ChapterEvent[] {
    const next = this.nextChapterAt(playbackOrdinal)
    return eventsUntil(this.events, next?.isBackdated ? next.firstOrdinal - 1 : playbackOrdinal)
  }

  /**
   * Returns one failure for each attempt to launch, up to `limit`. Three tasks that are launched together and all fail
   * are one attempt. A task whose ACCEPT comes after the first of those failures belongs to the next attempt.
   */
  firstFailurePerAttempt(playbackOrdinal: number, limit: number): readonly TaskIncident[] {
    const firstFailures: TaskIncident[] = []
    for (const failure of this.failures) {
      if (firstFailures.length === limit || failure.ordinal > playbackOrdinal) break
      const previous = firstFailures.at(-1)
      const isNewAttempt = !previous || failure.task.acceptOrdinal > previous.ordinal
      if (isNewAttempt) firstFailures.push(failure)
    }
    return firstFailures
  }

  hasFailedRepeatedly(playbackOrdinal: number): boolean {
    return this.firstFailurePerAttempt(playbackOrdinal, 2).length === 2
  }

  addEvent(event: NewEvent): void {
    const { ordinal, kind, subject, task, update, round, sinceOrdinal } = event
    const { messages = NO_MESSAGES, isSkippedByNext = false } = event
    // All events get the same fields, which keeps the loops over them fast. The cast allows those that are undefined.
    const fields = { ordinal, kind, messages, isSkippedByNext, subject, task, update, round, sinceOrdinal }
    this.events.push(fields as ChapterEvent)
    this.invalidateSummary(ordinal)
  }

  close(visibleFromOrdinal: number, end: ChapterEnd): void {
    this.endHistory.push({ visibleFromOrdinal, end })
    this.invalidateSummary(visibleFromOrdinal)
  }

  reopen(visibleFromOrdinal: number): void {
    this.endHistory.push({ visibleFromOrdinal, end: null })
    this.invalidateSummary(visibleFromOrdinal)
  }

  /** Notes that the summary may change at this record, so that its cached text is computed again. */
  invalidateSummary(ordinal: number): void {
    if ((this.changeOrdinals.at(-1) as number) < ordinal) this.changeOrdinals.push(ordinal)
  }
}
