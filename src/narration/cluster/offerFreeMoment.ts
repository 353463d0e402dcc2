/** Finds a moment that shows the effect of a new weight or quota: an open offer counts in a share, and would hide it. */
import { agentViews, sumUsage } from './agents.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { drfOrderAfter } from '#facts/drf/order.ts'

/** How far from the change we search for a moment without open offers, in virtual ms. */
export const OFFER_FREE_SEARCH_MS = 2000
const SEARCH_STEP_MS = 100
const ROUNDING_TOLERANCE = 0.001

/** Returns `start` if there is none, as when a scheduler holds on to its offers. */
export function nextMomentWithoutOffers(start: TraceMoment): TraceMoment {
  for (let ms = 0; ms <= OFFER_FREE_SEARCH_MS; ms += SEARCH_STEP_MS) {
    const at = start.at + ms
    const moment = ms === 0 ? start : { ...start, at, ordinal: start.trace.ordinalAt(at) }
    if (moment.ordinal >= 0 && !hasOpenOffers(moment)) return moment
  }
  return start
}

function hasOpenOffers(moment: TraceMoment): boolean {
  const { usedBy, offeredTo } = sumUsage(agentViews(moment))
  if (offeredTo.length > 0) return true
  // The master lists no offer, but the allocator counts one a little before and after the master does. We detect that
  // by the allocator charging a framework for more (`held`) than the framework uses.
  const used = new Map(usedBy)
  const exceedsUse = (framework: string, resource: string, held: number): boolean =>
    (resource === 'cpus' || resource === 'mem') && held > (used.get(framework)?.[resource] ?? 0) + ROUNDING_TOLERANCE
  const ranking = drfOrderAfter(moment.trace, moment.ordinal)?.entries ?? []
  return ranking.some(({ framework, amounts }) =>
    amounts.some(({ resource, held }) => exceedsUse(framework, resource, held)),
  )
}
