/** Finds the trace record at which each row of the Overview is complete; the Next button stops there. */
import { isKind } from '../scan/eventKinds.ts'
import type { Scan } from '../scan/scan.ts'
import { BRIEF_MS, type Plan } from './plan.ts'

/** A message that takes longer is drawn under way, and Next does not wait for it. */
const LATE_MS = 1000

/** The last record that the arrival of a message, an action or a change of state brings about at once. */
function withEffects({ trace }: Scan, i: number): number {
  const type = trace.typeOf(i)
  if (type !== 'delivered' && type !== 'action' && type !== 'state') return i
  const root = type === 'state' ? trace.cause[i] : i
  let last = i
  while (last + 1 < trace.count && trace.cause[last + 1] === root && trace.at[last + 1] === trace.at[i]) last += 1
  return last
}

/** The record at which the last message of a row has had its effect, or is lost; Infinity if the trace ends before. */
function arrivalOf(scan: Scan, { events }: Plan): number {
  const { trace } = scan
  let stop = -1
  for (const { at, messages } of events) {
    stop = Math.max(stop, at)
    for (const sent of messages) {
      const fate = trace.fate[sent] as number
      const isLate = !((trace.due[sent] as number) - (trace.at[sent] as number) <= LATE_MS)
      if (isLate && (fate < 0 || trace.at[fate] !== trace.at[sent])) stop = Math.max(stop, sent)
      else stop = Math.max(stop, fate < 0 ? Infinity : fate)
    }
  }
  return stop === Infinity ? stop : withEffects(scan, stop)
}

/**
 * Where Next stops for each row. A scheduler reacts to a status update before its own event reaches the user; the
 * reaction is told after the update nevertheless.
 */
export function stopsOf(scan: Scan, plans: readonly Plan[]): ReadonlyMap<string, number> {
  const stops = new Map<string, number>()
  let update = -1
  for (const plan of plans) {
    const own = arrivalOf(scan, plan)
    const isEarly = isKind(plan.kind, 'backoff', 'round') && update >= own && scan.ms(update) - scan.ms(own) < BRIEF_MS
    stops.set(plan.id, !isEarly ? own : update + 1 < scan.trace.count ? update + 1 : Infinity)
    if (plan.kind === 'status') update = own
  }
  return stops
}
