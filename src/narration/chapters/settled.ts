/**
 * Finds the trace record at which a chapter of the Overview (one cause and its outcome) is settled, so that playback
 * can pause there after the user's action. There are three cases:
 *
 * - The action fails: Marathon refuses an app. The chapter is settled when the refusal arrives.
 * - The chapter is about a workload (an app or job). It is settled when that has an outcome; see workloadSettled.ts.
 * - The chapter is about the cluster: an agent crashes. It is settled when its sequence diagram gets no more rows (the
 *   agent is marked unreachable), and the affected workloads have reacted (their tasks are replaced).
 *
 * One launch may span several chapters, such as a long wait and then the tasks' start. The first is the `root`, and
 * the others are sequels. Records are given by their index (ordinal), and null means "not in the trace so far".
 */
import { min } from 'd3'
import { memoizePerTrace } from '#facts/trace/perTrace.ts'
import { NEGLIGIBLE_WAIT_MS, NORMAL_WAIT_MS } from '#facts/history/thresholds.ts'
import { isQueue, keepsFailing } from '#facts/why/relaunching.ts'
import { eventsUntil } from '#facts/history/steps.ts'
import { isKind } from './scan/eventKinds.ts'
import type { Scan } from './scan/scan.ts'
import type { ChapterLog } from './scan/types.ts'
import { maxSilenceMs } from './silence.ts'
import { rowsAndStopsOf } from './stops.ts'
import { findWorkloadSettledOrdinal } from './workloadSettled.ts'

/** What a waiting workload does within this time after an action counts as its reaction. */
const MAX_REACTION_MS = 70_000

/** An entry is valid until the trace grows. */
const cacheOf = memoizePerTrace(
  () => new WeakMap<ChapterLog, { readonly recordCount: number; readonly ordinal: number | null }>(),
)

export function settledAt(scan: Scan, chapter: ChapterLog): number | null {
  const recordCount = scan.trace.count
  const cached = cacheOf(scan.trace).get(chapter)
  if (cached?.recordCount === recordCount) return cached.ordinal
  let ordinal = findFailureOrdinal(scan, chapter)
  ordinal ??= chapter.workload ? findWorkloadSettledOrdinal(scan, chapter) : findClusterSettledOrdinal(scan, chapter)
  ordinal = min([ordinal, findRepetitionOrdinal(scan, chapter)], (one) => one) ?? null
  // The end of the run settles whatever is still open.
  if (scan.isEndOfRun(recordCount - 1)) ordinal ??= recordCount - 1
  cacheOf(scan.trace).set(chapter, { recordCount, ordinal })
  return ordinal
}

/** The record at which the chapter's action proves impossible, refused or lost. */
function findFailureOrdinal(scan: Scan, chapter: ChapterLog): number | null {
  if (chapter.action?.impossible !== undefined) return chapter.firstOrdinal
  // If the action is an HTTP request, the chapter's first events are the user's action, the request's message (whose
  // kind is 'action' too) and, if the request is refused, the answer.
  const [_action, request, answer] = chapter.events
  if (answer?.kind === 'refusal') {
    const isInFlight = scan.deliveryAt(answer.ordinal) === 'sent'
    return isInFlight ? null : scan.arrivalOrLoss(answer.ordinal)
  }
  const isRequestLost = request?.kind === 'action' && scan.deliveryAt(request.ordinal) === 'lost'
  return isRequestLost ? scan.arrivalOrLoss(request.ordinal) : null
}

/** Behind a one-way cut, an agent may be lost and return for ever. Like a crash loop, that settles at the third time. */
function findRepetitionOrdinal(scan: Scan, { events }: ChapterLog): number | null {
  const losses = events.filter(({ kind }) => kind === 'agentUnreachable')
  const third = losses.filter(({ subject }) => subject === losses[0]?.subject)[2]
  const next = third ? scan.firstOrdinalAtTime(scan.timeOf(third.ordinal) + NEGLIGIBLE_WAIT_MS) : Infinity
  return next < scan.trace.count ? next - 1 : null
}

function findClusterSettledOrdinal(scan: Scan, chapter: ChapterLog): number | null {
  const lastOrdinal = findLastRowOrdinal(scan, chapter)
  if (lastOrdinal === null) return null
  const silenceEndMs = scan.timeOf(lastOrdinal) + maxSilenceMs(scan, chapter, eventsUntil(chapter.events, lastOrdinal))
  const departures = chapter.departures.filter(({ firstOrdinal }) => scan.timeOf(firstOrdinal) <= silenceEndMs)
  const affected = [...departures, ...chapter.affectedChapters, ...chaptersUnblockedBy(scan, chapter, lastOrdinal)]
  const start = scan.traceMomentAt(chapter.firstOrdinal)
  const isOfQueue = ({ workload }: ChapterLog): boolean =>
    workload?.jobParts.some(({ received }) => received && isQueue(start, received.history)) ?? false
  const goesOnFailing = ({ workload }: ChapterLog): boolean =>
    chapter.action?.do !== 'repairLaunches' && workload?.history ? keepsFailing(start, workload.history) : false
  const awaited = affected.filter((one) => !isOfQueue(one) && !goesOnFailing(one))
  const reactionEnds = awaited.map((workloadChapter) =>
    findReactionEndOrdinal(scan, workloadChapter, chapter.firstOrdinal),
  )
  return reactionEnds.every((ordinal) => ordinal !== null)
    ? Math.max(afterSubscriptionReply(scan, chapter, lastOrdinal), ...reactionEnds)
    : null
}

/** The row of a subscription ends at the master. The scheduler is connected only when the reply has reached it. */
function afterSubscriptionReply(scan: Scan, chapter: ChapterLog, lastOrdinal: number): number {
  const { trace } = scan
  const last = eventsUntil(chapter.events, lastOrdinal).at(-1)
  if (last?.kind !== 'frameworkBack') return lastOrdinal
  const untilMs = scan.timeOf(lastOrdinal) + NEGLIGIBLE_WAIT_MS
  for (let i = lastOrdinal; i < trace.count && scan.timeOf(i) <= untilMs; i += 1)
    if (trace.typeOf(i) === 'state' && trace.machineAt(i) === last.subject) return i
  return lastOrdinal
}

/**
 * Returns the record that completes the chapter's last row. We cannot know that no more rows will come, so a row counts
 * as the last if none follows within `maxSilenceMs`. That limit depends on the events so far: after an agent's crash it
 * covers the ping timeouts, but only until the agent is marked unreachable.
 */
function findLastRowOrdinal(scan: Scan, chapter: ChapterLog): number | null {
  let lastOrdinal = chapter.visibleFromOrdinal // Without rows, the record at which the chapter appears.
  let deadlineMs = scan.timeOf(lastOrdinal) + maxSilenceMs(scan, chapter, [])
  const { rows } = rowsAndStopsOf(scan, chapter)
  // A row of several hosts stands at the first of them, but playback waits until the schedulers have heard of the last.
  const hosts = chapter.isHostGroup
    ? chapter.events.filter(({ kind }) => isKind(kind, 'agentUnreachable', 'agentBack'))
    : []
  const lastHost = hosts.slice(-1).map(({ ordinal }) => scan.trace.ordinalAt(scan.timeOf(ordinal) + NEGLIGIBLE_WAIT_MS))
  for (const ordinal of [...rows.map((row) => row.completeOrdinal), ...lastHost].sort((a, b) => a - b)) {
    if (ordinal === Infinity) return null // Its message is still in flight.
    if (scan.timeOf(ordinal) > deadlineMs) return lastOrdinal
    lastOrdinal = Math.max(lastOrdinal, ordinal)
    deadlineMs = scan.timeOf(lastOrdinal) + maxSilenceMs(scan, chapter, eventsUntil(chapter.events, lastOrdinal))
  }
  const traceEndOrdinal = scan.trace.count - 1
  return scan.isEndOfRun(traceEndOrdinal) || scan.timeOf(traceEndOrdinal) >= deadlineMs ? lastOrdinal : null
}

/**
 * The chapters of waiting workloads that launch within the usual wait for an offer after an action (`addAgent`). For an
 * app that time begins at the action's last row, since a restarted scheduler first has to learn what it has lost.
 */
function chaptersUnblockedBy(scan: Scan, actionChapter: ChapterLog, lastRowOrdinal: number): readonly ChapterLog[] {
  if (actionChapter.origin !== 'action' || actionChapter.kind === 'fault') return []
  const actionOrdinal = actionChapter.firstOrdinal
  const beganBefore = ({ root }: ChapterLog): boolean => root.firstOrdinal < actionOrdinal
  const launchesSoon = ({ workload, events }: ChapterLog): boolean => {
    const untilMs = scan.timeOf(workload?.isAppOrBcsProcess ? lastRowOrdinal : actionOrdinal) + NORMAL_WAIT_MS
    return events.some(
      ({ kind, ordinal }) => kind === 'accept' && ordinal > actionOrdinal && scan.timeOf(ordinal) < untilMs,
    )
  }
  return scan.chapters.filter((chapter) => chapter.workload && beganBefore(chapter) && launchesSoon(chapter))
}

/** The record at which a workload has finished reacting to an action on the cluster. */
function findReactionEndOrdinal(scan: Scan, workloadChapter: ChapterLog, actionOrdinal: number): number | null {
  const settledOrdinal = settledAt(scan, workloadChapter)
  if (settledOrdinal === null || settledOrdinal > actionOrdinal) return settledOrdinal
  // The chapter had settled before the action, with the outcome "waiting". If a sequel follows, that is the reaction.
  const { next } = workloadChapter
  if (next?.isSequel && next.firstOrdinal > actionOrdinal) return findReactionEndOrdinal(scan, next, actionOrdinal)
  // Otherwise the reaction has added rows to the chapter itself.
  const deadlineMs = scan.timeOf(actionOrdinal) + MAX_REACTION_MS
  const { stops: rowEnds } = rowsAndStopsOf(scan, workloadChapter)
  return rowEnds.findLast(({ ordinal }) => scan.timeOf(ordinal) < deadlineMs)?.ordinal ?? settledOrdinal
}
