/**
 * Finds the trace record at which a chapter of the Overview (one cause and its outcome) is settled, so that playback
 * can pause there after an action. A chapter is settled when its action is refused, when its app or job (`topic`) has
 * an outcome, or when the consequences of its action on the cluster are over.
 *
 * Records are given by their index (ordinal), and null means "not in the trace so far". A stop is the record that
 * completes a row of the chapter's diagram. A sequel is a chapter that continues the previous one.
 */
import { eventsUntil, isEndOfRun, isSequel } from './context.ts'
import { maxSilenceMs } from './maxSilence.ts'
import type { EventKind } from './scan/eventKinds.ts'
import { NORMAL_WAIT_MS, rootChapterOf, type Scan } from './scan/scan.ts'
import type { ChapterEvent, ChapterLog } from './scan/types.ts'
import type { PlaybackStops } from './stops.ts'
import { workloadSettledAt } from './workloadSettled.ts'

/** What a waiting workload does within this time after an action counts as its reaction. */
const MAX_REACTION_MS = 70_000

/** The record at which the chapter's action proves impossible, refused or lost. */
function refusedAt(scan: Scan, chapter: ChapterLog): number | null {
  if (chapter.action?.impossible !== undefined) return chapter.firstOrdinal
  // A request's chapter begins with the action, the HTTP request and, if there is one, the refusal.
  const [, request, answer] = chapter.events
  if (answer?.kind === 'refusal')
    return scan.deliveryAt(answer.ordinal) === 'sent' ? null : scan.arrivalOrLoss(answer.ordinal)
  return request?.kind === 'action' && scan.deliveryAt(request.ordinal) === 'lost'
    ? scan.arrivalOrLoss(request.ordinal)
    : null
}

/** The chapters of waiting workloads that launch soon after an action, such as the addition of an agent. */
function chaptersUnblockedBy(scan: Scan, actionChapter: ChapterLog): readonly ChapterLog[] {
  if (actionChapter.origin !== 'action' || actionChapter.kind === 'fault') return []
  const actionOrdinal = actionChapter.firstOrdinal
  const beganBefore = (chapter: ChapterLog): boolean => rootChapterOf(chapter).firstOrdinal < actionOrdinal
  const isLaunchSoonAfter = ({ kind, ordinal }: ChapterEvent): boolean =>
    kind === 'accept' && ordinal > actionOrdinal && scan.timeOf(ordinal) - scan.timeOf(actionOrdinal) < NORMAL_WAIT_MS
  return scan.chapters.filter(
    (chapter) => chapter.topic && beganBefore(chapter) && chapter.events.some(isLaunchSoonAfter),
  )
}

export class SettledChapters {
  private readonly scan: Scan
  private readonly stops: PlaybackStops
  /** An entry is valid until the trace grows. */
  private readonly cache = new Map<ChapterLog, { readonly recordCount: number; readonly ordinal: number | null }>()

  constructor(scan: Scan, stops: PlaybackStops) {
    this.scan = scan
    this.stops = stops
  }

  settledAt(chapter: ChapterLog): number | null {
    const { scan, stops } = this
    const recordCount = scan.trace.count
    const cached = this.cache.get(chapter)
    if (cached?.recordCount === recordCount) return cached.ordinal
    let ordinal = refusedAt(scan, chapter)
    ordinal ??= chapter.topic ? workloadSettledAt(scan, stops, chapter) : this.consequencesOverAt(chapter)
    if (isEndOfRun(scan, recordCount - 1)) ordinal ??= recordCount - 1
    this.cache.set(chapter, { recordCount, ordinal })
    return ordinal
  }

  /**
   * The chapter must have fallen silent, and the workloads that it changed (`children`) or unblocked must have reacted.
   */
  private consequencesOverAt(chapter: ChapterLog): number | null {
    const lastStop = this.lastStopBeforeSilence(chapter)
    if (lastStop === null) return null
    const affected = [...chapter.children, ...chaptersUnblockedBy(this.scan, chapter)]
    const reactions = affected.map((workloadChapter) => this.reactionOverAt(workloadChapter, chapter.firstOrdinal))
    return reactions.every((ordinal) => ordinal !== null) ? Math.max(lastStop, ...reactions) : null
  }

  private lastStopBeforeSilence(chapter: ChapterLog): number | null {
    const { scan } = this
    const seenKinds = new Set<EventKind>()
    let lastStop = chapter.listedOrdinal
    const deadlineMs = (): number => scan.timeOf(lastStop) + maxSilenceMs(scan, chapter, seenKinds)
    for (const stop of [...this.stops.ofChapter(chapter).byRow.values()].sort((a, b) => a - b)) {
      const isInFlight = stop === Infinity
      if (isInFlight) return null
      if (scan.timeOf(stop) > deadlineMs()) return lastStop
      lastStop = Math.max(lastStop, stop)
      for (const { kind } of eventsUntil(chapter.events, lastStop)) seenKinds.add(kind)
    }
    const lastRecord = scan.trace.count - 1
    return isEndOfRun(scan, lastRecord) || scan.timeOf(lastRecord) >= deadlineMs() ? lastStop : null
  }

  private reactionOverAt(workloadChapter: ChapterLog, actionOrdinal: number): number | null {
    const { scan, stops } = this
    const settled = this.settledAt(workloadChapter)
    if (settled === null || settled > actionOrdinal) return settled
    // The chapter had settled as waiting before the action. The reaction is in its sequel, or else in its last rows.
    const next = workloadChapter.next?.chapter
    if (next && isSequel(next) && next.firstOrdinal > actionOrdinal) return this.reactionOverAt(next, actionOrdinal)
    const deadlineMs = scan.timeOf(actionOrdinal) + MAX_REACTION_MS
    const lastStop = stops
      .ofChapter(workloadChapter)
      .forButtons.findLast(({ ordinal }) => scan.timeOf(ordinal) < deadlineMs)
    return lastStop?.ordinal ?? settled
  }
}
