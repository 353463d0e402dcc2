/** Finds the trace record at which each row of the Overview is complete; the Next button stops there. */
import { isKind } from '../scan/eventKinds.ts'
import type { Scan } from '../scan/scan.ts'
import { NEGLIGIBLE_WAIT_MS, type RowPlan } from './plan.ts'

/** A message that takes longer is drawn under way, and Next does not wait for it. */
const LATE_MS = 1000

/** The last record that the arrival of a message, an action or a change of state brings about at once. */
function lastImmediateEffect({ trace }: Scan, i: number): number {
  const type = trace.typeOf(i)
  if (type !== 'delivered' && type !== 'action' && type !== 'state') return i
  const root = type === 'state' ? trace.cause[i] : i
  let last = i
  while (last + 1 < trace.count && trace.cause[last + 1] === root && trace.at[last + 1] === trace.at[i]) last += 1
  return last
}

/** The record at which the last message of a row has had its effect, or is lost; Infinity if the trace ends before. */
function arrivalOf(scan: Scan, { events }: RowPlan): number {
  const { trace } = scan
  let stop = -1
  for (const { at, messages } of events) {
    stop = Math.max(stop, at)
    for (const sent of messages) {
      const arrival = scan.arrivalOrLoss(sent)
      // A message that is dropped when it is sent has no delay (NaN), so we compare the times (`trace.at`) too.
      const isTimely = scan.delayMs(sent) <= LATE_MS || trace.at[arrival] === trace.at[sent]
      stop = Math.max(stop, isTimely ? arrival : sent)
    }
  }
  return stop === Infinity ? stop : lastImmediateEffect(scan, stop)
}

/**
 * Returns the record at which Next stops for each row, by the row's id. A scheduler reacts to a status update before it
 * forwards the update to the client; we move such a reaction behind the update, so that the cause comes first.
 */
export function findRowStops(scan: Scan, plans: readonly RowPlan[]): ReadonlyMap<string, number> {
  const stops = new Map<string, number>()
  let lastUpdateStop = -1
  for (const plan of plans) {
    const arrival = arrivalOf(scan, plan)
    const isEarly =
      isKind(plan.kind, 'backoff', 'round') &&
      lastUpdateStop >= arrival &&
      scan.timeOf(lastUpdateStop) - scan.timeOf(arrival) < NEGLIGIBLE_WAIT_MS
    const afterUpdate = lastUpdateStop + 1 < scan.trace.count ? lastUpdateStop + 1 : Infinity
    stops.set(plan.id, isEarly ? afterUpdate : arrival)
    if (plan.kind === 'status') lastUpdateStop = arrival
  }
  return stops
}
