/**
 * Completes the events of a chapter (an episode of a run, such as a launch) before the Overview draws them as the rows
 * of a sequence diagram. It adds the answers to offers, and notes, which are rows without an arrow:
 *
 *     collected by the scan of the trace   action               offer             accept
 *     added here                                    offerWait           decline
 *
 * `chapter.workload` is the app or job that the chapter is about, if any. A round is one offers message and its
 * answers. An ordinal is the index of a trace record, and an event's `messages` are ordinals too. The playback's Next
 * button stops at each event, unless that `isSkippedByNext`.
 */
import { max } from 'd3'
import { NEGLIGIBLE_WAIT_MS, NORMAL_WAIT_MS } from '#facts/history/thresholds.ts'
import { lastAtMost } from '#base/search.ts'
import type { Task } from '#facts/history/types.ts'
import { isBeingDeployed } from '#facts/why/waitCause.ts'
import { eventsUntil, ordinalsUntil } from '#facts/history/steps.ts'
import { countsAt, endCauseOf, hasEnded, hasTooFewRunning } from '../facts.ts'
import { EVENT_TRAITS, type EventKind, isKind } from '../scan/eventKinds.ts'
import type { OfferRound } from '../scan/offers.ts'
import { NO_MESSAGES, type Scan } from '../scan/scan.ts'
import type { ChapterEvent, ChapterLog } from '../scan/types.ts'
import { downloadEndMs } from './downloads.ts'
import { diagnoseAt } from '../waits.ts'

type OptionalNote = ChapterEvent | null

/** The chapter's own and derived events up to the playback position, in the order of their records. */
export function withDerivedEvents(scan: Scan, chapter: ChapterLog, playbackOrdinal: number): readonly ChapterEvent[] {
  const events: (ChapterEvent | null)[] = []
  let previous: ChapterEvent | null = null
  // The row of a download explains the time until it ends, so no note on a wait falls into it.
  const endMsOf = (event: ChapterEvent): number => downloadEndMs(scan, event, playbackOrdinal)
  let explainedMs = max(eventsUntil(chapter.previous?.events ?? [], chapter.firstOrdinal), endMsOf) ?? 0
  const ownEvents = chapter.ownEventsUntil(playbackOrdinal)
  // The notes before an offer stand at its allocation, which is a few records earlier.
  const upcoming = chapter.events[ownEvents.length]
  const isOfferUpcoming =
    upcoming?.kind === 'offer' &&
    upcoming.ordinal > playbackOrdinal &&
    allocationStart(scan, upcoming) <= playbackOrdinal
  const known = isOfferUpcoming ? [...ownEvents, upcoming] : ownEvents
  for (const event of withRevive(scan, chapter, withoutRepeatedHealth(known), playbackOrdinal)) {
    const { kind, round } = event
    if (previous) events.push(pauseNote(scan, chapter, previous, event, explainedMs))
    // A chapter about a workload tells where its offers come from, and any other chapter how frameworks compete.
    events.push(chapter.workload ? heldOfferNote(chapter, event) : shareComparisonNote(chapter, previous, event))
    events.push(event)
    if (kind === 'offer' && round) events.push(...answerEvents(scan, event, round, playbackOrdinal))
    explainedMs = Math.max(explainedMs, endMsOf(event))
    previous = event
  }
  // A wait after the last event lasts until the playback position, or until the workload's next chapter begins.
  const nextChapter = chapter.nextChapterAt(playbackOrdinal)
  const pauseEndOrdinal = nextChapter ? nextChapter.currentSinceOrdinal - 1 : playbackOrdinal
  if (previous) events.push(longWaitNote(scan, chapter, previous, pauseEndOrdinal, explainedMs))
  return events
    .filter((event) => event !== null)
    .filter(({ ordinal }) => !isOfferUpcoming || ordinal <= playbackOrdinal)
    .sort((a, b) => a.ordinal - b.ordinal)
}

/** The record at which the allocator begins the round behind an offer. Nothing is granted yet. */
function allocationStart({ trace }: Scan, { round, ordinal }: ChapterEvent): number {
  return (round && trace.cause[round.allocation.ordinal]) ?? ordinal
}

/** Adds the call by which a scheduler asks for offers again, if it leads up to the chapter's first offer. */
function withRevive(scan: Scan, chapter: ChapterLog, events: readonly ChapterEvent[], playbackOrdinal: number) {
  const subject = chapter.workload?.framework
  if (subject === undefined) return events
  const revives = scan.reviveOrdinals.get(subject) ?? []
  const endOrdinal = Math.min(playbackOrdinal, chapter.nextChapterAt(playbackOrdinal)?.firstOrdinal ?? Infinity)
  let index = lastAtMost(revives, chapter.firstOrdinal) + 1
  while ((revives[index] ?? Infinity) <= endOrdinal && awaitsOtherApp(scan, chapter, revives[index] as number))
    index += 1
  const ordinal = revives[index] ?? Infinity
  if (ordinal > endOrdinal || !lacksInstances(chapter, ordinal)) return events
  const before = eventsUntil(events, ordinal)
  if (before.some(({ kind }) => isKind(kind, 'offer', 'accept', 'revive'))) return events
  const revive: ChapterEvent = { ordinal, kind: 'revive', subject, messages: [ordinal], isSkippedByNext: false }
  return events.toSpliced(before.length, 0, revive)
}

/** Whether the app's step of its deployment has not begun, so that the scheduler wants no offer for it yet. */
function awaitsOtherApp(scan: Scan, { workload }: ChapterLog, ordinal: number): boolean {
  if (!workload || workload.kind === 'process' || !countsAt(workload, ordinal)?.deploying) return false
  const isOwnStep = isBeingDeployed(scan.traceMomentAt(ordinal), workload.framework, workload.id)
  return !isOwnStep && diagnoseAt(scan, workload, ordinal).why === 'DeploymentWaits'
}

/** If Mesos runs a task's health check, its status update has a row, so Marathon's own event is dropped. */
function withoutRepeatedHealth(events: readonly ChapterEvent[]): readonly ChapterEvent[] {
  const tasksCheckedByMesos = new Set<Task | undefined>()
  return events.filter(({ kind, task }) => {
    if (isKind(kind, 'healthyUpdate', 'unhealthyUpdate')) tasksCheckedByMesos.add(task)
    return !(isKind(kind, 'healthy', 'unhealthy') && tasksCheckedByMesos.has(task))
  })
}

/** Explains why time passes between two events, if a workload waits meanwhile. */
function pauseNote(
  scan: Scan,
  chapter: ChapterLog,
  previous: ChapterEvent,
  event: ChapterEvent,
  explainedMs: number,
): OptionalNote {
  const pauseMs = scan.timeOf(event.ordinal) - Math.max(scan.timeOf(previous.ordinal), explainedMs)
  if (!chapter.workload || pauseMs < NEGLIGIBLE_WAIT_MS) return null
  return (
    longWaitNote(scan, chapter, previous, event.ordinal - 1, explainedMs) ??
    offerWaitNote(scan, chapter, previous, event)
  )
}

/** Says that the workload had to wait for the offer that follows, or for its scheduler to ask for one. */
function offerWaitNote(scan: Scan, chapter: ChapterLog, previous: ChapterEvent, event: ChapterEvent): OptionalNote {
  const previousRowShowsWait = isKind(previous.kind, 'offer', 'backoff', 'longWait')
  // A shorter pause would be taken for the wait for the next allocation.
  const pauseMs = scan.timeOf(event.ordinal) - scan.timeOf(previous.ordinal)
  const isFirstTimeout = event.kind === 'rescind' && previous.kind !== 'rescind'
  const endsWait =
    isKind(event.kind, 'offer', 'revive') || (isFirstTimeout && pauseMs > 2 * scan.scenario.master.allocationIntervalMs)
  if (!endsWait || previousRowShowsWait) return null
  if (awaitsOtherApp(scan, chapter, scan.trace.ordinalAt(scan.timeOf(previous.ordinal) + NEGLIGIBLE_WAIT_MS)))
    return null
  const earliest = Math.min(event.ordinal, Math.max(previous.ordinal, chapter.visibleFromOrdinal))
  const ordinal = Math.max(earliest, allocationStart(scan, event))
  return noteAt(event, 'offerWait', { ordinal, sinceOrdinal: previous.ordinal })
}

/**
 * Says that the workload still lacks instances `NORMAL_WAIT_MS` after the `previous` event, if the pause lasts that
 * long. If that event is a status update which the scheduler has not been sent, the note says so instead ('unheard').
 */
function longWaitNote(
  scan: Scan,
  chapter: ChapterLog,
  previous: ChapterEvent,
  pauseEndOrdinal: number,
  explainedMs: number,
): OptionalNote {
  const noteOrdinal = scan.firstOrdinalAtTime(Math.max(scan.timeOf(previous.ordinal), explainedMs) + NORMAL_WAIT_MS)
  const isPauseLong = noteOrdinal <= pauseEndOrdinal
  if (!isPauseLong || !lacksInstances(chapter, noteOrdinal) || explainsPause(previous, noteOrdinal)) return null

  const note = { ordinal: noteOrdinal, sinceOrdinal: previous.ordinal, messages: NO_MESSAGES, isSkippedByNext: false }
  const { update, task, messages } = previous
  const isUpdateOfLiveTask = update && task && !hasEnded(task, previous.ordinal)
  const isUpdateStuck = isUpdateOfLiveTask && !scan.isSentToScheduler(messages, noteOrdinal)
  return isUpdateStuck ? { ...note, kind: 'unheard', task } : { ...note, kind: 'longWait' }
}

/**
 * A chapter such as "Scale /web" becomes its workload's current one only when Marathon accepts the request. Instances
 * that are missing before that do not count, because the previous chapter reports them.
 */
function lacksInstances({ workload, currentSinceOrdinal }: ChapterLog, ordinal: number): boolean {
  return workload !== null && ordinal >= currentSinceOrdinal && hasTooFewRunning(workload, ordinal)
}

/** Whether the row of an event already tells the reader why nothing happens after it. */
function explainsPause({ kind, round, task, ordinal }: ChapterEvent, untilOrdinal: number) {
  // The wait was told above the kill that its timeout has caused.
  if (kind === 'kill' && task && endCauseOf(task, ordinal) === 'overdue') return true
  const isDeclinedOffer = kind === 'offer' && round && round.count('declines', untilOrdinal) > 0
  return isDeclinedOffer || EVENT_TRAITS[kind].explainsPause
}

/** A note at the same record as an event. */
function noteAt(event: ChapterEvent, kind: EventKind, fields: Partial<ChapterEvent>): ChapterEvent {
  return { ordinal: event.ordinal, kind, messages: NO_MESSAGES, isSkippedByNext: event.isSkippedByNext, ...fields }
}

/** Says that the scheduler accepts an offer from before the chapter, which therefore has no row in this diagram. */
function heldOfferNote(chapter: ChapterLog, event: ChapterEvent): OptionalNote {
  const { kind, round, task } = event
  const usesHeldOffer = kind === 'accept' && round && round.sentOrdinal < chapter.firstOrdinal
  return usesHeldOffer ? noteAt(event, 'heldOffer', { round, ...(task && { task }) }) : null
}

/** Shows the DRF shares of competing frameworks, before the first offer of an allocation (a pass of the allocator). */
function shareComparisonNote(chapter: ChapterLog, previous: ChapterEvent | null, event: ChapterEvent): OptionalNote {
  const { kind, round } = event
  // Its one row of offers sums up hundreds of allocations.
  if (chapter.isLargeRound && chapter.origin === 'idle') return null
  const isFirstOfAllocation = kind === 'offer' && round && previous?.round?.allocation !== round.allocation
  if (!isFirstOfAllocation || !round.allocation.isContested) return null
  const ordinal = chapter.visibleFromOrdinal <= round.allocation.ordinal ? round.allocation.ordinal : event.ordinal
  return noteAt(event, 'shareComparison', { ordinal, round })
}

/** One event for all declines of a round, and one for all rescinds; null if there are none so far. */
function answerEvents(scan: Scan, offer: ChapterEvent, round: OfferRound, playbackOrdinal: number) {
  const eventOf = (kind: EventKind, answerOrdinals: readonly number[]): ChapterEvent | null => {
    const messages = ordinalsUntil(answerOrdinals, playbackOrdinal)
    const [ordinal] = messages
    if (ordinal === undefined) return null
    // If an action caused a rescind, Next already stops for it in that action's chapter.
    const isSkippedByNext = offer.isSkippedByNext || scan.rescindsShownWithCause.has(ordinal)
    return { ordinal, kind, messages, isSkippedByNext, round }
  }
  // Despite its name, 'offerTimeout' covers rescinds for any reason.
  return [eventOf('decline', round.declines), eventOf('offerTimeout', round.rescinds)]
}
