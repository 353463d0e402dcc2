/**
 * Finds the allocation (one pass of the allocator over the agents) behind the latest offer, so that the DRF panel can
 * explain it. A grant is the decision to offer one agent's resources to one framework. An ordinal is the index of a
 * trace record.
 */
import { baseComponentOf } from '#model/roles.ts'
import { sortersSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { indexedAllocationAt } from './allocationIndex.ts'

export interface LatestOffer {
  /** Ordinal of the `allocation` record. */
  readonly allocation: number
  /** Indexes of the record's grants in the order of granting. */
  readonly grants: readonly number[]
  /** Index into `grants` of the one to explain: the first to the framework that last got or answered an offer. */
  readonly turn: number
}

const MAX_RECORDS_BACK = 2000
/** Further allocations may take place while an offer is on its way. */
const MAX_ALLOCATIONS_BACK = 6
const OFFER_OR_ANSWER = /^(?:ResourceOffersMessage|OFFERS|ACCEPT|DECLINE)$/

/** The newest offer or answer in the records after `from`: its framework and its `sent` record. */
function lastOfferOrAnswer(trace: TraceStore, from: number, to: number): { framework: string; sent: number } | null {
  for (let i = to; i > Math.max(from, to - MAX_RECORDS_BACK); i -= 1) {
    const type = trace.typeOf(i)
    if (type !== 'sent' && type !== 'delivered') continue
    if (!OFFER_OR_ANSWER.test(trace.nameAt(i))) continue
    const peer = [trace.toAt(i), trace.fromAt(i)].find((name) => name !== 'master')
    // `driver:marathon~2`, the driver of a second registration, gives `marathon`.
    return { framework: baseComponentOf(peer ?? ''), sent: trace.sentRecordOf(i) }
  }
  return null
}

/** Returns null if the allocation granted nothing to the framework. A null `framework` selects the first grant. */
function findGrantTo(trace: TraceStore, allocationOrdinal: number, framework: string | null): LatestOffer | null {
  const allocation = indexedAllocationAt(trace, allocationOrdinal)
  if (!allocation) return null
  const { grantOrder, record } = allocation
  const turn = framework === null ? 0 : grantOrder.findIndex((index) => record.grants[index]?.framework === framework)
  return turn < 0 ? null : { allocation: allocationOrdinal, grants: grantOrder, turn }
}

/** Ordinals of the last allocations up to a record, newest first, in which frameworks competed. */
function recentAllocations(trace: TraceStore, ordinal: number): readonly number[] {
  // The time series of the DRF sorters has one point for each such allocation.
  const series = trace.series.get(sortersSeries())
  if (!series) return []
  const lastPoint = trace.pointIndexAt(series, ordinal)
  return series.ordinals.slice(Math.max(0, lastPoint - MAX_ALLOCATIONS_BACK), lastPoint + 1).toReversed()
}

/** The latest offer among competing frameworks at or before a record; null if there is none. */
export function latestOffer(trace: TraceStore, ordinal: number): LatestOffer | null {
  const [newest] = recentAllocations(trace, ordinal)
  if (newest === undefined) return null
  const message = lastOfferOrAnswer(trace, newest, ordinal)
  if (!message) return findGrantTo(trace, newest, null)
  // Prefer the allocation behind the offer or answer that the user saw last.
  for (const allocationOrdinal of recentAllocations(trace, message.sent)) {
    const offer = findGrantTo(trace, allocationOrdinal, message.framework)
    if (offer) return offer
  }
  return findGrantTo(trace, newest, null)
}
