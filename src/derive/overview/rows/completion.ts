/**
 * Finds the trace record at which each row of the Overview's sequence diagram is complete: its messages have arrived,
 * and their receivers have handled them. An ordinal is the index of a trace record. A plan has a row's events.
 */
import { isKind } from '../scan/eventKinds.ts'
import type { Scan } from '../scan/scan.ts'
import { NEGLIGIBLE_WAIT_MS } from './derivedEvents.ts'
import type { RowPlan } from './plan.ts'

/** A message that takes longer is drawn in flight, and its row does not wait for it. */
const MAX_AWAITED_DELAY_MS = 1000

export interface RowCompletion extends Pick<RowPlan, 'id' | 'kind'> {
  /** Whether the playback's Next button skips all events of the row. */
  readonly isSkippedByNext: boolean
  /** Infinity if the trace ends while a message of the row is in flight. */
  readonly completeOrdinal: number
}

export const isComplete = (row: RowCompletion): boolean => row.completeOrdinal < Infinity

export function completionsOf(scan: Scan, plans: readonly RowPlan[]): readonly RowCompletion[] {
  let lastUpdateOrdinal: number | null = null
  return plans.map(({ id, kind, events }) => {
    let completeOrdinal = lastHandledOrdinal(scan, events)
    if (kind === 'status') lastUpdateOrdinal = completeOrdinal
    const isReactionToUpdate = isKind(kind, 'backoff', 'offerWait')
    if (isReactionToUpdate && lastUpdateOrdinal !== null)
      completeOrdinal = moveAfterUpdate(scan, completeOrdinal, lastUpdateOrdinal)
    return { id, kind, completeOrdinal, isSkippedByNext: events.every((event) => event.isSkippedByNext) }
  })
}

/**
 * Keeps the row "the task has failed" before the row "Marathon backs off". The first ends with Marathon's event to the
 * user, which arrives just after the backoff has begun. So the second is moved to the record after that arrival.
 */
function moveAfterUpdate(scan: Scan, reactionOrdinal: number, updateOrdinal: number): number {
  const leadMs = scan.timeOf(updateOrdinal) - scan.timeOf(reactionOrdinal)
  const isJustBefore = reactionOrdinal <= updateOrdinal && leadMs < NEGLIGIBLE_WAIT_MS
  if (!isJustBefore) return reactionOrdinal
  return updateOrdinal + 1 < scan.trace.count ? updateOrdinal + 1 : Infinity
}

/** The record at which the last of the events, or of their messages that are not late, has been handled. */
function lastHandledOrdinal(scan: Scan, events: RowPlan['events']): number {
  let last = 0
  for (const { ordinal, messages: sentOrdinals } of events) {
    last = Math.max(last, ordinal)
    for (const sentOrdinal of sentOrdinals) {
      const endOrdinal = scan.arrivalOrLoss(sentOrdinal)
      const isDroppedAtOnce = endOrdinal < Infinity && scan.timeOf(endOrdinal) === scan.timeOf(sentOrdinal)
      const plannedDelayMs = scan.delayMs(sentOrdinal) // NaN for a dropped message.
      const isTimely = isDroppedAtOnce || plannedDelayMs <= MAX_AWAITED_DELAY_MS
      last = Math.max(last, isTimely ? endOrdinal : sentOrdinal)
    }
  }
  return last === Infinity ? last : lastImmediateEffect(scan, last)
}

/** The last of the records that a component writes while it handles one message, action or change of state. */
function lastImmediateEffect(scan: Scan, ordinal: number): number {
  const { trace } = scan
  const type = trace.typeOf(ordinal)
  if (type !== 'delivered' && type !== 'action' && type !== 'state') return ordinal
  // A change of state is itself one of the effects, so the others have the same cause as it has.
  const cause = type === 'state' ? trace.cause[ordinal] : ordinal
  const atMs = scan.timeOf(ordinal)
  let last = ordinal
  while (last + 1 < trace.count && trace.cause[last + 1] === cause && scan.timeOf(last + 1) === atMs) last += 1
  return last
}
