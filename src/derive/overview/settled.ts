/**
 * Finds the trace record at which a chapter of the Overview (one cause and its outcome) is settled, so that playback
 * can pause there after an action. A chapter is settled when its action is refused, when its app or job has
 * an outcome, or when the consequences of its action on the cluster are over.
 *
 * Records are given by their index (ordinal), and null means "not in the trace so far".
 */
import { eventsUntil } from './context.ts'
import { isComplete } from './rows/completion.ts'
import type { EventKind } from './scan/eventKinds.ts'
import { NORMAL_WAIT_MS, type Scan } from './scan/scan.ts'
import type { ChapterEvent, ChapterLog } from './scan/types.ts'
import { maxSilenceMs } from './silence.ts'
import { stopsOfChapter } from './stops.ts'
import { workloadSettledAt } from './workloadSettled.ts'

/** What a waiting workload does within this time after an action counts as its reaction. */
const MAX_REACTION_MS = 70_000

/** An entry is valid until the trace grows. */
const CACHE = new WeakMap<ChapterLog, { readonly recordCount: number; readonly ordinal: number | null }>()

export function settledAt(scan: Scan, chapter: ChapterLog): number | null {
  const recordCount = scan.trace.count
  const cached = CACHE.get(chapter)
  if (cached?.recordCount === recordCount) return cached.ordinal
  let ordinal = refusedAt(scan, chapter)
  ordinal ??= chapter.workload ? workloadSettledAt(scan, chapter) : consequencesOverAt(scan, chapter)
  if (scan.isEndOfRun(recordCount - 1)) ordinal ??= recordCount - 1
  CACHE.set(chapter, { recordCount, ordinal })
  return ordinal
}

/** The record at which the chapter's action proves impossible, refused or lost. */
function refusedAt(scan: Scan, chapter: ChapterLog): number | null {
  if (chapter.action?.impossible !== undefined) return chapter.firstOrdinal
  // A request's chapter begins with the action, the HTTP request (also of kind `action`) and any refusal.
  const [_action, request, answer] = chapter.events
  if (answer?.kind === 'refusal') {
    const isInFlight = scan.deliveryAt(answer.ordinal) === 'sent'
    return isInFlight ? null : scan.arrivalOrLoss(answer.ordinal)
  }
  const isRequestLost = request?.kind === 'action' && scan.deliveryAt(request.ordinal) === 'lost'
  return isRequestLost ? scan.arrivalOrLoss(request.ordinal) : null
}

/** Consequences are over when the chapter gets no more rows, and the workloads that it affected have reacted. */
function consequencesOverAt(scan: Scan, chapter: ChapterLog): number | null {
  const lastOrdinal = lastRowBeforeSilence(scan, chapter)
  if (lastOrdinal === null) return null
  const affected = [...chapter.affectedChapters, ...chaptersUnblockedBy(scan, chapter)]
  const reactions = affected.map((workloadChapter) => reactionOverAt(scan, workloadChapter, chapter.firstOrdinal))
  return reactions.every((ordinal) => ordinal !== null) ? Math.max(lastOrdinal, ...reactions) : null
}

/**
 * Follows the rows of the chapter's diagram until the next one is overdue, and returns the end of the last one. How
 * long a row may take depends on the events so far: after an agent's crash, the ping timeouts are awaited only until
 * the agent is marked unreachable.
 */
function lastRowBeforeSilence(scan: Scan, chapter: ChapterLog): number | null {
  const seenKinds = new Set<EventKind>()
  let lastOrdinal = chapter.visibleFromOrdinal
  let deadlineMs = scan.timeOf(lastOrdinal) + maxSilenceMs(scan, chapter, seenKinds)
  for (const row of stopsOfChapter(scan, chapter).rows.toSorted((a, b) => a.completeOrdinal - b.completeOrdinal)) {
    if (!isComplete(row)) return null
    if (scan.timeOf(row.completeOrdinal) > deadlineMs) return lastOrdinal
    lastOrdinal = Math.max(lastOrdinal, row.completeOrdinal)
    for (const { kind } of eventsUntil(chapter.events, lastOrdinal)) seenKinds.add(kind)
    deadlineMs = scan.timeOf(lastOrdinal) + maxSilenceMs(scan, chapter, seenKinds)
  }
  const traceEndOrdinal = scan.trace.count - 1
  return scan.isEndOfRun(traceEndOrdinal) || scan.timeOf(traceEndOrdinal) >= deadlineMs ? lastOrdinal : null
}

/** The chapters of waiting workloads that launch soon after an action, such as the addition of an agent. */
function chaptersUnblockedBy(scan: Scan, actionChapter: ChapterLog): readonly ChapterLog[] {
  if (actionChapter.origin !== 'action' || actionChapter.kind === 'fault') return []
  const actionOrdinal = actionChapter.firstOrdinal
  // A sequel counts from the beginning of the chapter that it continues, its `root`.
  const beganBefore = ({ root }: ChapterLog): boolean => root.firstOrdinal < actionOrdinal
  const isLaunchSoonAfter = ({ kind, ordinal }: ChapterEvent): boolean =>
    kind === 'accept' && ordinal > actionOrdinal && scan.timeOf(ordinal) - scan.timeOf(actionOrdinal) < NORMAL_WAIT_MS
  return scan.chapters.filter(
    (chapter) => chapter.workload && beganBefore(chapter) && chapter.events.some(isLaunchSoonAfter),
  )
}

function reactionOverAt(scan: Scan, workloadChapter: ChapterLog, actionOrdinal: number): number | null {
  const settledOrdinal = settledAt(scan, workloadChapter)
  if (settledOrdinal === null || settledOrdinal > actionOrdinal) return settledOrdinal
  // The chapter had settled as waiting before the action. The reaction is in a sequel, or in its last rows.
  const { next } = workloadChapter
  if (next?.isSequel && next.firstOrdinal > actionOrdinal) return reactionOverAt(scan, next, actionOrdinal)
  const deadlineMs = scan.timeOf(actionOrdinal) + MAX_REACTION_MS
  const { stops } = stopsOfChapter(scan, workloadChapter)
  return stops.findLast(({ ordinal }) => scan.timeOf(ordinal) < deadlineMs)?.ordinal ?? settledOrdinal
}
