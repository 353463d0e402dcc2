/**
 * Finds the trace record at which each row of the Overview's sequence diagram is complete: its messages have arrived,
 * and their receivers have handled them. An ordinal is the index of a trace record.
 */
import { isKind } from '../scan/eventKinds.ts'
import type { Scan } from '../scan/scan.ts'
import { NEGLIGIBLE_WAIT_MS } from './derivedEvents.ts'
import type { RowPlan } from './plan.ts'

/** A message that takes longer is drawn under way, and its row does not wait for it. */
const LATE_MS = 1000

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
    let completeOrdinal = lastEffectOf(scan, events)
    if (kind === 'status') lastUpdateOrdinal = completeOrdinal
    if (isKind(kind, 'backoff', 'offerWait') && lastUpdateOrdinal !== null)
      completeOrdinal = moveBehindUpdate(scan, completeOrdinal, lastUpdateOrdinal)
    return { id, kind, completeOrdinal, isSkippedByNext: events.every((event) => event.isSkippedByNext) }
  })
}

/** A scheduler reacts to a status update before the client gets it. We delay the reaction, so that it comes second. */
function moveBehindUpdate(scan: Scan, reactionOrdinal: number, updateOrdinal: number): number {
  const leadMs = scan.timeOf(updateOrdinal) - scan.timeOf(reactionOrdinal)
  const isJustBefore = reactionOrdinal <= updateOrdinal && leadMs < NEGLIGIBLE_WAIT_MS
  if (!isJustBefore) return reactionOrdinal
  return updateOrdinal + 1 < scan.trace.count ? updateOrdinal + 1 : Infinity
}

function lastEffectOf(scan: Scan, events: RowPlan['events']): number {
  let last = 0
  for (const { ordinal, messages } of events) {
    last = Math.max(last, ordinal)
    for (const sent of messages) {
      const arrival = scan.arrivalOrLoss(sent)
      const isDroppedAtOnce = arrival < Infinity && scan.timeOf(arrival) === scan.timeOf(sent)
      const isTimely = isDroppedAtOnce || scan.delayMs(sent) <= LATE_MS
      last = Math.max(last, isTimely ? arrival : sent)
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
