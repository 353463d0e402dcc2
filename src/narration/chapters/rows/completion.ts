/**
 * Finds where playback stops for each row of the Overview's sequence diagram. A row combines several events and their
 * messages, such as all hops of a status update; its `RowPlan` lists them. The row is complete once those messages have
 * arrived and their receivers have handled them, so that the user sees the row together with its effects.
 *
 * Positions in the run are ordinals: indexes of the records in its trace.
 */
import { bisectLeft, bisectRight, max } from 'd3'
import { componentOfRegistration } from '#facts/history/components.ts'
import { TRANSIT_MS } from '#facts/history/steps.ts'
import { DEPTH } from '#facts/records/depths.ts'
import { effectsOf } from '#facts/records/effects.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { isKind } from '../scan/eventKinds.ts'
import type { Scan } from '../scan/scan.ts'
import { isStartingOrRunning } from '../scan/taskEvents.ts'
import type { ChapterEvent, ChapterLog } from '../scan/types.ts'
import { NEGLIGIBLE_WAIT_MS } from '#facts/history/thresholds.ts'
import { isAborted } from './downloads.ts'
import { isHostStep } from './launchSteps.ts'
import type { RowPlan } from './plan.ts'
import { PARALLEL_MS } from './sharingRules.ts'
import { isStoppedByOutage } from './similarEvents.ts'

/** A message that takes longer is drawn in flight, and its row does not wait for it. */
const MAX_AWAITED_DELAY_MS = 1000
/** The ordinal of something that has not happened yet. It is later than any record. */
const NOT_YET = Infinity

export interface RowCompletion extends Pick<RowPlan, 'id' | 'kind'> {
  /** Whether the playback's Next button skips all events of the row. */
  readonly isSkippedByNext: boolean
  /** `NOT_YET` if the trace ends while a message of the row is in flight. */
  readonly completeOrdinal: number
  /** Earlier than `completeOrdinal` if the receiver reacts only after a call or a short timer. */
  readonly arrivalOrdinal: number
  /** Where an outage stopped a status whose row waits for another. It orders the rows that are complete together. */
  readonly stoppedOrdinal?: number
}

export const isComplete = (row: RowCompletion): boolean => row.completeOrdinal < NOT_YET

export function completionsOf(scan: Scan, chapter: ChapterLog, plans: readonly RowPlan[]): readonly RowCompletion[] {
  const rows: RowCompletion[] = []
  let lastStatusUpdateOrdinal: number | null = null
  let lastCheckOrdinal = 0
  let isAfterEnd = false
  const lastSharedSteps = new Map<ChapterEvent['task'], number>()
  const kinds = new Set(plans.map(({ kind }) => kind))
  for (const [index, { id, kind, events, isStaggered }] of plans.entries()) {
    let completeOrdinal = lastHandledOrdinal(scan, awaitedEvents(scan, plans, index, kinds))
    if (kind === 'status') completeOrdinal = afterStarting(scan, plans, rows, afterDriverCall(scan, completeOrdinal))
    // If only the quickest hosts take a step, it still stands below the steps that they share with the slowest.
    if (isHostStep(events[0])) {
      for (const { task } of events) completeOrdinal = Math.max(completeOrdinal, lastSharedSteps.get(task) ?? 0)
      if (isStaggered) for (const { task } of events) lastSharedSteps.set(task, completeOrdinal)
    }
    // If an agent stops between two launches, only the first has begun its download.
    if (isKind(kind, 'pull', 'fetch') && rows.at(-1)?.kind === 'launch' && isAborted(scan, events[0]))
      completeOrdinal = Math.max(completeOrdinal, (rows.at(-1) as RowCompletion).completeOrdinal)
    if (kind === 'register') completeOrdinal = afterAdmission(scan, events, completeOrdinal)
    if (kind === 'member') completeOrdinal = afterGroupRequest(scan, events[0], completeOrdinal)
    if (kind === 'runsAgain' || (kind === 'offer' && index === 0))
      completeOrdinal = afterPreviousChapter(scan, chapter, completeOrdinal)
    // A request can begin a backoff before its answer has reached the user.
    if (kind === 'backoff' && rows.at(-1)?.kind === 'action')
      completeOrdinal = moveAfterUpdate(scan, completeOrdinal, (rows.at(-1) as RowCompletion).completeOrdinal)
    // The news of a passed check reaches the user only after the kill that it allows has reached the executor.
    if (isKind(kind, 'healthy', 'healthyUpdate')) lastCheckOrdinal = completeOrdinal
    if (kind === 'kill') completeOrdinal = moveAfterUpdate(scan, completeOrdinal, lastCheckOrdinal)
    // The master counts an empty agent as drained while its request is still on the way.
    if (kind === 'agentDrained')
      completeOrdinal = Math.max(completeOrdinal, rows.findLast((row) => row.kind === 'drain')?.completeOrdinal ?? 0)
    if (kind === 'status') {
      lastStatusUpdateOrdinal = completeOrdinal
      isAfterEnd = !isStartingOrRunning(events[0].update?.state ?? '')
    } else if (
      (isAfterEnd || isKind(kind, 'backoff', 'offerWait', 'resend', 'agentDrained')) &&
      lastStatusUpdateOrdinal !== null
    ) {
      const moved = moveAfterUpdate(scan, completeOrdinal, lastStatusUpdateOrdinal)
      // Further reactions stay behind this one.
      if (moved !== completeOrdinal) lastStatusUpdateOrdinal = moved
      completeOrdinal = moved
    }
    const isSkippedByNext = events.every((event) => event.isSkippedByNext)
    rows.push({ id, kind, completeOrdinal, arrivalOrdinal: completeOrdinal, isSkippedByNext })
  }
  const arrivals = Float64Array.from(rows, (row) => row.arrivalOrdinal).sort()
  return withStoppedLast(scan, plans, rows).map((row, index) =>
    withReaction(scan, row, plans[index] as RowPlan, arrivals),
  )
}

/**
 * A status that has just escaped a crash takes its last hops after the next one is lost. The lost one waits for it, so
 * that the fault's line can stand between them.
 */
function withStoppedLast(
  scan: Scan,
  plans: readonly RowPlan[],
  rows: readonly RowCompletion[],
): readonly RowCompletion[] {
  const eventOf = (index: number): ChapterEvent => (plans[index] as RowPlan).events[0]
  return rows.map((row, index) => {
    const [event, stoppedOrdinal] = [eventOf(index), row.completeOrdinal]
    if (!event.task?.app || !isComplete(row) || !isStoppedByOutage(scan, event, stoppedOrdinal)) return row
    const escaped = rows.filter(
      ({ kind, completeOrdinal }, k) =>
        kind === 'status' &&
        completeOrdinal >= stoppedOrdinal &&
        scan.timeOf(completeOrdinal) - scan.timeOf(stoppedOrdinal) <= TRANSIT_MS &&
        scan.reachesScheduler(eventOf(k).messages, completeOrdinal),
    )
    const last = max(escaped, ({ completeOrdinal }) => completeOrdinal)
    return last === undefined ? row : { ...row, completeOrdinal: last, arrivalOrdinal: last, stoppedOrdinal }
  })
}

/**
 * An agent reacts to a launch after authorizing it, and an executor to a start or a kill when its driver calls it. The
 * row includes that reaction, unless another row comes first, as that of an image pull does.
 */
function withReaction(scan: Scan, row: RowCompletion, plan: RowPlan, sortedArrivals: Float64Array): RowCompletion {
  if (!isKind(row.kind, 'launch', 'start', 'kill') || !isComplete(row)) return row
  const { trace, scenario } = scan
  const delivery = trace.cause[row.arrivalOrdinal] as number
  if (delivery < 0 || trace.typeOf(delivery) !== 'delivered') return row
  // Launches that arrive together are authorized together, as an effect of the first.
  const together =
    row.kind === 'launch' ? plan.events.flatMap(({ messages }) => messages.map((sent) => scan.arrivalOrLoss(sent))) : []
  const deliveries = [delivery, ...together.filter((one) => one < delivery)]
  const last = max(deliveries, (one) => effectsOf(runIndex(trace, scenario), one, DEPTH.messages).last) as number
  const isAlone = bisectRight(sortedArrivals, last) - bisectLeft(sortedArrivals, row.arrivalOrdinal) === 1
  return isAlone ? { ...row, completeOrdinal: last } : row
}

/** A row that groups several events does not wait for those that come after the effects of its first ones. */
function awaitedEvents(
  scan: Scan,
  plans: readonly RowPlan[],
  index: number,
  kinds: ReadonlySet<RowPlan['kind']>,
): readonly ChapterEvent[] {
  const { kind, events } = plans[index] as RowPlan
  // An agent sends its updates as soon as it is back, and the master as soon as it has given one up.
  if (isKind(kind, 'reregister', 'agentUnreachable', 'agentDisconnected'))
    return events.filter(({ subject }) => subject === events[0].subject)
  const state = events[0].update?.state ?? ''
  const isGivenUp = /UNREACHABLE|LOST/.test(state) && kinds.has('agentUnreachable')
  if (kind === 'agentLost' || isGivenUp)
    return events.filter(({ ordinal }) => scan.timeOf(ordinal) === scan.timeOf(events[0].ordinal))
  // The tasks of agents that return one by one are reported and killed before the last is back.
  if ((kind === 'kill' || state === 'TASK_RUNNING') && kinds.has('reregister'))
    return events.filter(({ ordinal }) => scan.timeOf(ordinal) - scan.timeOf(events[0].ordinal) <= PARALLEL_MS)
  if (kind !== 'status' || events.length === 1 || isStartingOrRunning(state) || state === 'TASK_FINISHED') return events
  // A scheduler replaces the first of several ended tasks before it hears of the last.
  const offer = plans.find((plan, k) => k > index && plan.kind === 'offer')
  if (!offer) return events
  const untilMs = scan.timeOf(offer.events[0].ordinal) + NEGLIGIBLE_WAIT_MS
  const early = events.filter((event) => scan.timeOf(lastHandledOrdinal(scan, [event])) < untilMs)
  return early.length > 0 ? early : events
}

/** A TASK_RUNNING that stays on the agent stands below the TASK_STARTING that it is queued behind, which gets further. */
function afterStarting(
  scan: Scan,
  plans: readonly RowPlan[],
  above: readonly RowCompletion[],
  ordinal: number,
): number {
  const { events } = plans[above.length] as RowPlan
  const isQueued = ({ update, messages }: ChapterEvent): boolean =>
    update?.state === 'TASK_RUNNING' && update.firstHop === 'toAgent' && messages.length === 1
  const isItsStart = ({ update, task }: ChapterEvent): boolean =>
    update?.state === 'TASK_STARTING' && task === events[0].task
  const starting =
    events.every(isQueued) && above.findLast(({ kind }, k) => kind === 'status' && plans[k]?.events.some(isItsStart))
  if (!starting || !isComplete(starting) || starting.completeOrdinal < ordinal) return ordinal
  return scan.timeOf(starting.completeOrdinal) - scan.timeOf(ordinal) < NEGLIGIBLE_WAIT_MS
    ? starting.completeOrdinal
    : ordinal
}

/** A scheduler knows of an update only when its driver has passed it on, in the same millisecond. */
function afterDriverCall(scan: Scan, ordinal: number): number {
  const { trace } = scan
  for (let i = ordinal; i < trace.count && i > (trace.cause[ordinal] as number); i -= 1) {
    const isCall = trace.typeOf(i) === 'sent' && trace.fromAt(i) === `driver:${trace.toAt(i)}`
    if (isCall && scan.arrivalOrLoss(i) !== NOT_YET) return lastImmediateEffect(scan, scan.arrivalOrLoss(i))
    if (trace.cause[i] !== trace.cause[ordinal]) break
  }
  return ordinal
}

/** An app's part of a group's request stands below that request. */
function afterGroupRequest(scan: Scan, { sinceOrdinal }: ChapterEvent, ordinal: number): number {
  const request = scan.chaptersById.get(`action-${sinceOrdinal}`)?.events.filter(({ kind }) => kind === 'action')
  return Math.max(ordinal, lastHandledOrdinal(scan, request ?? []))
}

/** A recovery, or the offer that ends a wait, opens a chapter. The status update before it is a row of the previous one. */
function afterPreviousChapter(scan: Scan, { previous }: ChapterLog, ordinal: number): number {
  const update = previous?.events.findLast(
    (event) => isKind(event.kind, 'status', 'healthyUpdate') && event.ordinal <= ordinal,
  )
  return update ? moveAfterUpdate(scan, ordinal, afterDriverCall(scan, lastHandledOrdinal(scan, [update]))) : ordinal
}

/** An agent has joined only when the master has written it to the registry, just after its request. */
function afterAdmission(scan: Scan, events: RowPlan['events'], ordinal: number): number {
  const { trace } = scan
  const machines = new Set(events.map(({ subject }) => `master/agent:${subject}`))
  const untilMs = scan.timeOf(ordinal) + NEGLIGIBLE_WAIT_MS
  let last = ordinal
  for (let i = ordinal + 1; i < trace.count && scan.timeOf(i) <= untilMs; i += 1)
    if (
      trace.typeOf(i) === 'state' &&
      trace.oldStateAt(i) === 'registering' &&
      machines.has(componentOfRegistration(trace.machineAt(i)))
    )
      last = i
  return last === ordinal ? ordinal : lastImmediateEffect(scan, last)
}

/**
 * Keeps a status update's row before the row of the scheduler's reaction to it. For example:
 *
 *     record 200   TASK_FAILED reaches Marathon
 *     record 203   Marathon begins its backoff                  completes the row "Marathon backs off"
 *     record 207   Marathon's status event reaches the user     completes the row "the task has failed"
 *
 * The backoff would be shown before the failure that caused it, so we move its completion to record 208.
 */
function moveAfterUpdate(scan: Scan, reactionOrdinal: number, updateOrdinal: number): number {
  const leadMs = scan.timeOf(updateOrdinal) - scan.timeOf(reactionOrdinal)
  const isJustBefore = reactionOrdinal <= updateOrdinal && leadMs < NEGLIGIBLE_WAIT_MS
  if (!isJustBefore) return reactionOrdinal
  return updateOrdinal + 1 < scan.trace.count ? updateOrdinal + 1 : NOT_YET
}

/** The record by which all of a row's events, and all messages that it waits for, have been handled. */
function lastHandledOrdinal(scan: Scan, events: readonly RowPlan['events'][number][]): number {
  let last = 0
  for (const { ordinal, messages: sentOrdinals } of events) {
    last = Math.max(last, ordinal)
    for (const sentOrdinal of sentOrdinals) last = Math.max(last, awaitedOrdinal(scan, sentOrdinal))
  }
  return last === NOT_YET ? NOT_YET : lastImmediateEffect(scan, last)
}

/** The record of a message that its row waits for: the arrival or loss if that comes soon, or else just the sending. */
function awaitedOrdinal(scan: Scan, sentOrdinal: number): number {
  const arrivalOrLossOrdinal = scan.arrivalOrLoss(sentOrdinal)
  const isDueSoon = scan.delayMs(sentOrdinal) <= MAX_AWAITED_DELAY_MS
  // If the network drops a message when it is sent, its delay is NaN, so `isDueSoon` is false.
  const isDroppedAtOnce =
    arrivalOrLossOrdinal !== NOT_YET && scan.timeOf(arrivalOrLossOrdinal) === scan.timeOf(sentOrdinal)
  return isDueSoon || isDroppedAtOnce ? arrivalOrLossOrdinal : sentOrdinal
}

/** The last of the records that a component writes while it handles one message, action or change of state. */
function lastImmediateEffect(scan: Scan, ordinal: number): number {
  const { trace } = scan
  const type = trace.typeOf(ordinal)
  const isEffect = type === 'state' || type === 'task'
  if (type !== 'delivered' && type !== 'action' && !isEffect) return ordinal
  // `trace.cause` links each effect to its trigger. A change of state is itself an effect, so we take its trigger.
  const triggerOrdinal = isEffect ? trace.cause[ordinal] : ordinal
  const atMs = scan.timeOf(ordinal)
  let last = ordinal
  while (last + 1 < trace.count && trace.cause[last + 1] === triggerOrdinal && scan.timeOf(last + 1) === atMs) last += 1
  return last
}
