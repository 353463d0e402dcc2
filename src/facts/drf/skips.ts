/** Tells apart the two ways in which a framework comes to filter an agent. */
import type { TraceStore } from '#model/trace/store.ts'
import type { History } from '../history/types.ts'
import { offersUntil } from '../trace/offers.ts'
import { drfOrderForGrant, type GrantOrder, type RankedFramework, wantsOffers } from './order.ts'

export const MAX_EXPLAINED_SKIPS = 2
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
  let searched = 0
  for (const offer of offersUntil(trace, allocation)) {
    searched += 1
    if (searched > MAX_SEARCHED_OFFERS) break
    const outcome = offer.agent === agent ? offer.outcomeAt(allocation) : null
    if (outcome?.framework === framework) return outcome.end === 'accepted' ? 'UnusedRest' : skipReason
  }
  return skipReason
}

/** The order for one grant, with the scenario's ids of the frameworks, and the exact reasons for its first skips. */
export function orderForGrant(
  { trace, history }: { readonly trace: TraceStore; readonly history: History },
  allocation: number,
  grant: number,
): GrantOrder | null {
  const order = drfOrderForGrant(trace, allocation, grant)
  if (!order) return null
  const explained = new Set(order.entries.slice(0, order.winner).filter(wantsOffers).slice(0, MAX_EXPLAINED_SKIPS))
  const entries = order.entries.map((rank) => ({
    ...rank,
    framework: history.frameworkIdOfName(rank.framework),
    skipReason: explained.has(rank) ? skipReasonOf(trace, allocation, order.grant.agent, rank) : rank.skipReason,
  }))
  return { ...order, entries }
}
