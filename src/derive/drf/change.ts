/**
 * Computes the DRF order before and after the user changes a weight or quota. An open offer counts towards its
 * framework's share and would hide the effect, so both orders are taken at moments without one.
 */
import { TRAITS } from '#model/actions/traits.ts'
import { agentViews, sumUsage } from '../cluster/agents.ts'
import { historyOf } from '../history/history.ts'
import { stepAt } from '../history/steps.ts'
import type { RecordStamp } from '../history/types.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { type NextOffer, nextOffer } from './next.ts'
import { drfOrderAfter } from './order.ts'

/** How far from the change to search for a moment without open offers, and the step size, in virtual ms. */
export const OFFER_FREE_SEARCH_MS = 2000
const STEP_MS = 100
const ROUNDING_TOLERANCE = 0.001

/** An offer is open if the master lists it, or if the allocator counts more for a framework than its tasks use. */
function hasOpenOffers(moment: TraceMoment): boolean {
  const { usedBy, offeredTo } = sumUsage(agentViews(moment))
  const used = new Map(usedBy)
  const isUnused = (framework: string, resource: string, held: number): boolean =>
    (resource === 'cpus' || resource === 'mem') && held > (used.get(framework)?.[resource] ?? 0) + ROUNDING_TOLERANCE
  const { entries = [] } = drfOrderAfter(moment.trace, moment.ordinal) ?? {}
  return (
    offeredTo.length > 0 ||
    entries.some(({ framework, amounts }) => amounts.some(({ resource, held }) => isUnused(framework, resource, held)))
  )
}

/**
 * The nearest moment without open offers, later (1) or earlier (-1). Returns `start` if there is none: BCS, for
 * example, holds on to its offers.
 */
export function nearestMomentWithoutOffers(start: TraceMoment, direction: 1 | -1): TraceMoment {
  for (let ms = 0; ms <= OFFER_FREE_SEARCH_MS; ms += STEP_MS) {
    const at = start.at + direction * ms
    const moment = ms === 0 ? start : { ...start, at, ordinal: start.trace.ordinalAt(at) }
    if (moment.ordinal >= 0 && !hasOpenOffers(moment)) return moment
  }
  return start
}

/** The user's latest action, if it changed a weight or quota. */
export function latestRoleChange(moment: TraceMoment): RecordStamp | null {
  const change = stepAt(historyOf(moment).actions, moment.ordinal)
  return change && TRAITS[change.action.do].subject === 'role' && change.action.impossible === undefined ? change : null
}

export function orderAroundChange(moment: TraceMoment): { before: NextOffer; after: NextOffer } | null {
  const change = latestRoleChange(moment)
  if (!change) return null
  const before = nextOffer(nearestMomentWithoutOffers({ ...moment, ordinal: change.ordinal - 1, at: change.atMs }, -1))
  // The allocator has the new setting one step after the action. We never look beyond `moment`, the playback position.
  const at = Math.min(moment.at, change.atMs + STEP_MS)
  const applied = { ...moment, at, ordinal: Math.min(moment.ordinal, moment.trace.ordinalAt(at)) }
  const offerFree = nearestMomentWithoutOffers(applied, 1)
  const after = nextOffer(offerFree.ordinal <= moment.ordinal ? offerFree : moment)
  return before && after && { before, after }
}
