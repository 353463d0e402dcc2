/** Why a framework is offered an agent that it has declined. */
import { getOrAdd } from '#base/collections.ts'
import { containsResources, resourcesOf } from '#model/resources.ts'
import type { OfferPoint } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { greatest } from 'd3'
import { offersOfMessage } from '../records/offers.ts'
import { agentOffersUntil } from '../trace/offers.ts'
import { memoizePerTrace } from '../trace/perTrace.ts'
import { type DeclineFilter, latestFilters } from './filters.ts'
import { lastSuppressionRecord } from './suppression.ts'

export interface RepeatedOffer extends OfferPoint {
  /** How the filter has ended, or `larger` if it is active but does not contain the offer. */
  readonly reason: 'expired' | 'revived' | 'dropped' | 'larger'
}

/** Whether the framework's previous offer of the agent was declined with this filter. */
function followsDecline(trace: TraceStore, ordinal: number, offer: OfferPoint, filter: DeclineFilter): boolean {
  for (const earlier of agentOffersUntil(trace, offer.agent, ordinal)) {
    const { framework, role } = earlier.created
    if (framework === offer.framework && role === offer.role)
      return earlier.createdOrdinal < filter.ordinal && earlier.outcomeAt(ordinal)?.end === 'declined'
  }
  return false
}

/** `ordinal`: a record of the allocation that has led to the offer. */
function reasonFor(trace: TraceStore, ordinal: number, offer: OfferPoint): RepeatedOffer['reason'] | null {
  const filters = latestFilters({ trace, ordinal }, offer.framework, offer.role, offer.agent)
  const newest = greatest(filters, (filter) => filter.ordinal)
  if (!newest || !followsDecline(trace, ordinal, offer, newest)) return null
  // An older and larger filter can outlast the newest.
  const blockingEnds = filters
    .filter(({ declined }) => containsResources(resourcesOf(declined.resources), resourcesOf(offer.resources)))
    .flatMap((filter) => filter.endAt(ordinal) ?? [])
    .filter((end) => end.ordinal > newest.ordinal)
  const how = (greatest(blockingEnds, (end) => end.ordinal) ?? newest.endAt(ordinal))?.how ?? 'larger'
  // A filter that expires while its role is suppressed brings no offer.
  const wasSuppressed = lastSuppressionRecord({ trace, ordinal }, offer, 'suppressed') > newest.ordinal
  return how === 'expired' && wasSuppressed ? 'revived' : how
}

const MAX_CACHED_MESSAGES = 64
const cacheOf = memoizePerTrace(() => new Map<number, readonly RepeatedOffer[]>())

/** The offers of a message that follow a decline with a filter. */
export function repeatedOffersIn(trace: TraceStore, sent: number): readonly RepeatedOffer[] {
  const cache = cacheOf(trace)
  if (cache.size > MAX_CACHED_MESSAGES) cache.clear()
  return getOrAdd(cache, sent, () => {
    const offers = offersOfMessage(trace, sent)
    // A filter can expire between the allocator's callback and the master's message.
    const callback = trace.sentRecordOf(trace.cause[offers[0]?.messageOrdinal ?? sent] as number)
    return offers.flatMap(({ created }) => {
      const reason = reasonFor(trace, callback - 1, created)
      return reason ? { ...created, reason } : []
    })
  })
}
