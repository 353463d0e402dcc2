/**
 * Finds the allocation (one pass of the allocator over the agents) behind the offer under way, so that a lesson can
 * quote it. A grant is the decision to offer one agent's resources to one framework. An ordinal is the index of a
 * trace record.
 */
import { baseComponentOf } from '#model/roles.ts'
import { sortersSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { indexedAllocationAt } from './allocationIndex.ts'
import type { Decision } from './decision.ts'

const MAX_RECORDS_BACK = 2000
/** How far we search for the allocation behind a message, since others may have run while its offer was under way. */
const MAX_ALLOCATIONS_BACK = 6
const MAX_ANSWER_MS = 500
const ANY_FRAMEWORK = null
const OFFER_OR_ANSWER = /^(?:ResourceOffersMessage|OFFERS|ACCEPT|DECLINE)$/

/** The newest offer, ACCEPT or DECLINE in a range of records: which framework it concerns, and when it was sent. */
function lastOfferOrAnswer(trace: TraceStore, afterOrdinal: number, lastOrdinal: number) {
  for (let i = lastOrdinal; i > Math.max(afterOrdinal, lastOrdinal - MAX_RECORDS_BACK); i -= 1) {
    const type = trace.typeOf(i)
    if (type !== 'sent' && type !== 'delivered') continue
    if (!OFFER_OR_ANSWER.test(trace.nameAt(i))) continue
    const schedulerEnd = [trace.toAt(i), trace.fromAt(i)].find((name) => name !== 'master')
    // `driver:marathon~2`, the driver of a second registration, gives `marathon`.
    const isAnswered = type === 'delivered' && trace.toAt(i) === 'master'
    return { framework: baseComponentOf(schedulerEnd ?? ''), sentOrdinal: trace.sentRecordOf(i), isAnswered }
  }
  return null
}

/** The first offer that an allocation made to a framework; null if it made none. */
function firstOfferTo(trace: TraceStore, allocationOrdinal: number, framework: string | null): Decision | null {
  const allocation = indexedAllocationAt(trace, allocationOrdinal)
  if (!allocation) return null
  const { grantOrder, record } = allocation
  const turn =
    framework === ANY_FRAMEWORK ? 0 : grantOrder.findIndex((index) => record.grants[index]?.framework === framework)
  return turn < 0 ? null : { allocation: allocationOrdinal, grant: grantOrder[turn] as number }
}

/** Ordinals of the last allocations up to a record, newest first, in which frameworks competed. */
function recentAllocations(trace: TraceStore, ordinal: number): readonly number[] {
  // The time series of the DRF sorters has one point for each such allocation.
  const series = trace.series.get(sortersSeries())
  if (!series) return []
  const lastPoint = trace.pointIndexAt(series, ordinal)
  return series.ordinals.slice(Math.max(0, lastPoint - MAX_ALLOCATIONS_BACK), lastPoint + 1).toReversed()
}

/** The latest offer among competing frameworks at a record; null once the master has its answer, or it is being held. */
export function latestDecision(trace: TraceStore, ordinal: number): Decision | null {
  const [newestAllocation] = recentAllocations(trace, ordinal)
  if (newestAllocation === undefined) return null
  const message = lastOfferOrAnswer(trace, newestAllocation, ordinal)
  const ageMs = (trace.at[ordinal] as number) - (trace.at[message?.sentOrdinal ?? newestAllocation] as number)
  if (message?.isAnswered || ageMs > MAX_ANSWER_MS) return null
  if (!message) return firstOfferTo(trace, newestAllocation, ANY_FRAMEWORK)
  // Prefer the allocation behind the offer or answer that the user saw last.
  for (const allocationOrdinal of recentAllocations(trace, message.sentOrdinal)) {
    const offer = firstOfferTo(trace, allocationOrdinal, message.framework)
    if (offer) return offer
  }
  return firstOfferTo(trace, newestAllocation, ANY_FRAMEWORK)
}
