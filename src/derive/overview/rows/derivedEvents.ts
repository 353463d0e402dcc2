/**
 * Adds the events that the diagram of an Overview chapter shows although the scan of the trace did not collect them:
 * the answers to offers, and notes (rows without an arrow) on waits and on where an offer comes from.
 *
 * A round is one offers message and its answers. An ordinal is the index of a trace record, and `cursor` is the ordinal
 * of the playback position. Next is the button that steps through rows. `chapter.workload` is the app or job that the
 * chapter is about; a chapter without one is about the cluster, or about frameworks that compete for offers.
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
  const next = chapter.nextAt(cursor)
  if (previous) events.push(longWaitNote(scan, chapter, previous, next ? next.currentSinceOrdinal - 1 : cursor))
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
  const isExplainedByRow = isKind(previous.kind, 'offer', 'backoff', 'longWait')
  const hasAwaitedOffer = chapter.workload && event.kind === 'offer' && !isExplainedByRow
  return hasAwaitedOffer ? noteAt(event, 'offerWait', { sinceOrdinal: previous.ordinal }) : null
}

/** A note if the pause lasts `NORMAL_WAIT_MS`, and the workload then still lacks instances. */
function longWaitNote(scan: Scan, chapter: ChapterLog, previous: ChapterEvent, pauseEndOrdinal: number): OptionalNote {
  const { kind, round, update, task, messages } = previous
  const ordinal = scan.firstOrdinalAtTime(scan.timeOf(previous.ordinal) + NORMAL_WAIT_MS)
  const isRequestAccepted = ordinal >= chapter.currentSinceOrdinal // From then on the chapter gets its app's events.
  if (!chapter.workload || ordinal > pauseEndOrdinal || !isRequestAccepted) return null
  const isDeclinedOffer = kind === 'offer' && round && round.count('declines', ordinal) > 0
  const isExplainedByRow = isDeclinedOffer || EVENT_TRAITS[kind].explainsPause
  if (isExplainedByRow || !hasTooFewRunning(chapter.workload, ordinal)) return null
  const note = { ordinal, sinceOrdinal: previous.ordinal, messages: NO_MESSAGES, isSkippedByNext: false }
  // If the event is a status update that was never passed on to the scheduler, the note (`unheard`) says that instead.
  const isUpdateHeldUp =
    update && task && !hasEnded(task, previous.ordinal) && !scan.isSentToScheduler(messages, ordinal)
  return isUpdateHeldUp ? { ...note, kind: 'unheard', task } : { ...note, kind: 'longWait' }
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

/** One event for the declines of a round, and one for its rescinded offers (`offerTimeout`, whatever the reason). */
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
