/**
 * Finds the stop of each row in the Overview's sequence diagram: the trace record at which the row is complete, and at
 * which the Next button stops. Records are given by their index (ordinal).
 */
import { isKind } from '../scan/eventKinds.ts'
import type { Scan } from '../scan/scan.ts'
import { NEGLIGIBLE_WAIT_MS } from './derivedEvents.ts'
import type { RowPlan } from './plan.ts'

/** A message that takes longer is drawn under way, and Next does not wait for it. */
const LATE_MS = 1000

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

/** The record at which the last message of a row has had its effect, or is lost; Infinity if the trace ends before. */
function completionOf(scan: Scan, { events }: RowPlan): number {
  let last = 0
  for (const { ordinal, messages } of events) {
    last = Math.max(last, ordinal)
    for (const sent of messages) {
      const arrival = scan.arrivalOrLoss(sent)
      // A message that is dropped when it is sent has no delay (NaN), so we compare the times too.
      const isTimely = scan.delayMs(sent) <= LATE_MS || scan.timeOf(arrival) === scan.timeOf(sent)
      last = Math.max(last, isTimely ? arrival : sent)
    }
  }
  return last === Infinity ? last : lastImmediateEffect(scan, last)
}

/**
 * Pairs each row with its stop. A scheduler reacts to a status update, with a backoff or by waiting for an offer,
 * before the update reaches the client. We move such a reaction behind the update, so that the cause comes first.
 */
export function withStops(scan: Scan, plans: readonly RowPlan[]): { readonly plan: RowPlan; readonly stop: number }[] {
  let lastUpdateStop = -Infinity
  return plans.map((plan) => {
    const stop = completionOf(scan, plan)
    if (plan.kind === 'status') lastUpdateStop = stop
    const reactsBeforeUpdateArrives =
      isKind(plan.kind, 'backoff', 'round') &&
      stop <= lastUpdateStop &&
      scan.timeOf(lastUpdateStop) - scan.timeOf(stop) < NEGLIGIBLE_WAIT_MS
    if (!reactsBeforeUpdateArrives) return { plan, stop }
    return { plan, stop: lastUpdateStop + 1 < scan.trace.count ? lastUpdateStop + 1 : Infinity }
  })
}
