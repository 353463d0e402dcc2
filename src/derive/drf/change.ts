/**
 * Computes the DRF order before and after the user changes a weight or quota. An open offer counts towards its
 * framework's share and would hide the effect, so both orders are taken at moments without one. A moment is a time
 * (`at`) and the index of a trace record (`ordinal`).
 */
import { TRAITS } from '#model/actions/traits.ts'
import { agentViews, sumUsage } from '../cluster/agents.ts'
import { historyOf } from '../history/history.ts'
import { stepAt } from '../history/steps.ts'
import type { RecordStamp } from '../history/types.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { type NextOffer, nextOffer } from './next.ts'
import { drfOrderAfter } from './order.ts'

/** How far from the change we search for a moment without open offers, in virtual ms. */
export const OFFER_FREE_SEARCH_MS = 2000
const SEARCH_STEP_MS = 100
/** The allocator has a new weight or quota within this time of the user's action. */
const APPLY_DELAY_MS = 100
const ROUNDING_TOLERANCE = 0.001

/** `now` is the playback position. A `NextOffer` is the DRF order, with the framework that gets the next offer. */
export function orderAroundChange(now: TraceMoment): { before: NextOffer; after: NextOffer } | null {
  const change = latestRoleChange(now)
  if (!change) return null
  const justBefore = { ...now, ordinal: change.ordinal - 1, at: change.atMs }
  const before = nextOffer(nearestMomentWithoutOffers(justBefore, -1))
  const after = nextOffer(momentAfter(change, now))
  return before && after && { before, after }
}

/** The user's latest action, if it changed a weight or quota. */
export function latestRoleChange(moment: TraceMoment): RecordStamp | null {
  const latest = stepAt(historyOf(moment).actions, moment.ordinal)
  if (!latest) return null
  const wasRefused = latest.action.impossible !== undefined
  const changesRole = TRAITS[latest.action.do].subject === 'role' // `do` is the action's name, such as 'setWeight'.
  return changesRole && !wasRefused ? latest : null
}

/** The first moment that shows a change's effect, but at most `now`, because playback must not reveal the future. */
function momentAfter(change: RecordStamp, now: TraceMoment): TraceMoment {
  const appliedMs = Math.min(now.at, change.atMs + APPLY_DELAY_MS)
  const appliedOrdinal = Math.min(now.ordinal, now.trace.ordinalAt(appliedMs))
  const withoutOffers = nearestMomentWithoutOffers({ ...now, at: appliedMs, ordinal: appliedOrdinal }, 1)
  return withoutOffers.ordinal <= now.ordinal ? withoutOffers : now
}

/** Searches forwards (1) or backwards (-1). Returns `start` if it fails, as when a scheduler holds on to its offers. */
export function nearestMomentWithoutOffers(start: TraceMoment, direction: 1 | -1): TraceMoment {
  for (let ms = 0; ms <= OFFER_FREE_SEARCH_MS; ms += SEARCH_STEP_MS) {
    const at = start.at + direction * ms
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
