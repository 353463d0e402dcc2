/** Tells apart the two ways in which a framework comes to filter an agent. */
import type { OfferPoint } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { partitionPoint } from '#base/search.ts'
import { readSeriesAt, seriesIndex } from '../trace/seriesIndex.ts'
import type { RankedFramework } from './order.ts'

/** How many offers before an allocation are searched for the one that has left a filter. */
const MAX_SEARCHED_OFFERS = 2000

/**
 * The `skipReason` of a framework for an agent, with `UnusedRest` in place of `Filtered` if it has accepted its last
 * offer of that agent: Mesos takes what an accept leaves unused for declined.
 */
export function skipReasonOf(
  trace: TraceStore,
  allocation: number,
  agent: string,
  { framework, skipReason }: Pick<RankedFramework, 'framework' | 'skipReason'>,
): string | null {
  if (skipReason !== 'Filtered') return skipReason
  const offers = seriesIndex(trace).withTopic('offer')
  const count = partitionPoint(0, offers.length, (index) => (offers[index]?.ordinals[0] ?? 0) <= allocation)
  for (const series of offers.slice(Math.max(0, count - MAX_SEARCHED_OFFERS), count).reverse()) {
    if (trace.pointMember(series, 0, 'agent') !== agent) continue
    const point = readSeriesAt<OfferPoint>(trace, series, allocation)?.body
    if (point?.framework === framework && point.end) return point.end === 'accepted' ? 'UnusedRest' : skipReason
  }
  return skipReason
}
