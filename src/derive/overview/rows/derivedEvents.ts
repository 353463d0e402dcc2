/**
 * The Overview tells a run as chapters, and draws the events of each as a sequence diagram. The scan of the trace
 * collects most events. This file adds the answers to offers, and these notes (rows without an arrow):
 *
 *     offerWait         the app had to wait for the offer that follows
 *     longWait          nothing has happened for `NORMAL_WAIT_MS`, and the app still lacks instances
 *     unheard           the same, but after a status update that has not been passed on to the scheduler
 *     heldOffer         the scheduler accepts an offer that it got before the chapter began
 *     shareComparison   the allocator compares the shares of competing frameworks
 *
 * A round is one offers message and its answers. An ordinal is the index of a trace record, and `cursor` is the ordinal
 * of the playback position. Next is the button that steps through rows. `chapter.workload` is the app or job that the
 * chapter is about, if any.
 */
import type { Task } from '../../history/types.ts'
import { ordinalsUntil } from '../context.ts'
import { hasEnded, hasTooFewRunning } from '../facts.ts'
import { EVENT_TRAITS, type EventKind, isKind } from '../scan/eventKinds.ts'
import type { OfferRound } from '../scan/offers.ts'
import { NO_MESSAGES, NORMAL_WAIT_MS, type Scan } from '../scan/scan.ts'
import type { ChapterEvent, ChapterLog } from '../scan/types.ts'

/** A shorter wait for an offer gets no note. */
export const NEGLIGIBLE_WAIT_MS = 50

type OptionalNote = ChapterEvent | null

/** The chapter's own and derived events up to the cursor, in the order of their records. */
export function withDerivedEvents(scan: Scan, chapter: ChapterLog, cursor: number): readonly ChapterEvent[] {
  const events: (ChapterEvent | null)[] = []
  let previous: ChapterEvent | null = null
  for (const event of withoutRepeatedHealth(chapter.ownEventsUntil(cursor))) {
    const { kind, round } = event
    if (previous) events.push(pauseNote(scan, chapter, previous, event))
    events.push(offerSourceNote(chapter, previous, event), event)
    if (kind === 'offer' && round) events.push(...answerEvents(scan, event, round, cursor))
    previous = event
  }
  // A wait after the last event lasts until the cursor, or until the workload's next chapter begins.
  const nextChapter = chapter.nextChapterAt(cursor)
  const lastOrdinal = nextChapter ? nextChapter.currentSinceOrdinal - 1 : cursor
  if (previous) events.push(longWaitNote(scan, chapter, previous, lastOrdinal))
  return events.filter((event) => event !== null).sort((a, b) => a.ordinal - b.ordinal)
}

/** If Mesos runs a task's health check, its status update has a row, so Marathon's own event is dropped. */
function withoutRepeatedHealth(events: readonly ChapterEvent[]): readonly ChapterEvent[] {
  const tasksCheckedByMesos = new Set<Task | undefined>()
  return events.filter(({ kind, task }) => {
    if (isKind(kind, 'healthyUpdate', 'unhealthyUpdate')) tasksCheckedByMesos.add(task)
    return !(isKind(kind, 'healthy', 'unhealthy') && tasksCheckedByMesos.has(task))
  })
}

/** A note on the pause between two events: a long wait, or a wait that an offer has ended. */
function pauseNote(scan: Scan, chapter: ChapterLog, previous: ChapterEvent, event: ChapterEvent): OptionalNote {
  const pauseMs = scan.timeOf(event.ordinal) - scan.timeOf(previous.ordinal)
  if (pauseMs < NEGLIGIBLE_WAIT_MS) return null
  const longWait = pauseMs >= NORMAL_WAIT_MS ? longWaitNote(scan, chapter, previous, event.ordinal - 1) : null
  if (longWait) return longWait
  if (!chapter.workload || event.kind !== 'offer') return null
  const previousRowShowsWait = isKind(previous.kind, 'offer', 'backoff', 'longWait')
  return previousRowShowsWait ? null : noteAt(event, 'offerWait', { sinceOrdinal: previous.ordinal })
}

/** A note that stands `NORMAL_WAIT_MS` after the `previous` event, if the pause lasts that long. */
function longWaitNote(scan: Scan, chapter: ChapterLog, previous: ChapterEvent, pauseEndOrdinal: number): OptionalNote {
  const noteOrdinal = scan.firstOrdinalAtTime(scan.timeOf(previous.ordinal) + NORMAL_WAIT_MS)
  if (!chapter.workload || noteOrdinal > pauseEndOrdinal) return null
  // A chapter such as "Scale /web" becomes the app's current one only when Marathon accepts the request. A wait before
  // that belongs to the app's previous chapter.
  if (noteOrdinal < chapter.currentSinceOrdinal) return null
  if (explainsPause(previous, noteOrdinal) || !hasTooFewRunning(chapter.workload, noteOrdinal)) return null

  const note = { ordinal: noteOrdinal, sinceOrdinal: previous.ordinal, messages: NO_MESSAGES, isSkippedByNext: false }
  const { update, task, messages } = previous
  const isUpdateOfLiveTask = update && task && !hasEnded(task, previous.ordinal)
  if (isUpdateOfLiveTask && !scan.isSentToScheduler(messages, noteOrdinal)) return { ...note, kind: 'unheard', task }
  return { ...note, kind: 'longWait' }
}

/** Whether the row of an event already tells the reader why nothing happens after it. */
function explainsPause({ kind, round }: ChapterEvent, untilOrdinal: number) {
  const isDeclinedOffer = kind === 'offer' && round && round.count('declines', untilOrdinal) > 0
  return isDeclinedOffer || EVENT_TRAITS[kind].explainsPause
}

/** A note at the same record as an event. */
function noteAt(event: ChapterEvent, kind: EventKind, fields: Partial<ChapterEvent>): ChapterEvent {
  return { ordinal: event.ordinal, kind, messages: NO_MESSAGES, isSkippedByNext: event.isSkippedByNext, ...fields }
}

/** A note that says where an offer comes from: the scheduler has held it, or it has won it in DRF order. */
function offerSourceNote(chapter: ChapterLog, previous: ChapterEvent | null, event: ChapterEvent): OptionalNote {
  const { kind, round, task } = event
  if (!round) return null
  if (chapter.workload) {
    const usesHeldOffer = kind === 'accept' && round.sentOrdinal < chapter.firstOrdinal
    return usesHeldOffer ? noteAt(event, 'heldOffer', { round, ...(task && { task }) }) : null
  }
  const isFirstOfAllocation = kind === 'offer' && previous?.round?.allocation !== round.allocation
  return isFirstOfAllocation && round.allocation.isContested ? noteAt(event, 'shareComparison', { round }) : null
}

/** One event for a round's declines, and one for its rescinds. Any rescind has the kind `offerTimeout`. */
function answerEvents(scan: Scan, offer: ChapterEvent, round: OfferRound, cursor: number): readonly ChapterEvent[] {
  return (['decline', 'offerTimeout'] as const).flatMap((kind) => {
    const messages = ordinalsUntil(kind === 'decline' ? round.declines : round.rescinds, cursor)
    const [ordinal] = messages
    if (ordinal === undefined) return []
    // If an action caused the rescind, Next stops for it in that action's chapter.
    const isSkippedByNext = offer.isSkippedByNext || scan.rescindedByAction.has(ordinal)
    return { ordinal, kind, messages, isSkippedByNext, round }
  })
}
