/** Finds out whether DRF is the reason why an agent keeps being offered to other frameworks. Source: sorter.cpp. */
import type { WhyFacts } from '#model/whyFacts.ts'
import { indexedAllocationAt } from '../drf/allocationIndex.ts'
import { drfOrderForGrant, explainPrecedence, firstGrantIndex, type GrantOrder } from '../drf/order.ts'
import { historyOf } from '../history/history.ts'
import { countStepsUntil } from '../history/steps.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { RECENT_OFFERS_MS } from './offerHistory.ts'

/** The frameworks that want offers, and precede this one because of a lower share. */
function aheadByShare(order: GrantOrder | null, name: string) {
  const entries =
    order?.entries.filter(({ skipReason }) => skipReason !== 'Suppressed' && skipReason !== 'Inactive') ?? []
  const own = entries.find(({ framework }) => framework === name)
  if (!own) return []
  return entries
    .slice(0, entries.indexOf(own))
    .filter((other) => explainPrecedence(other, own).by === 'share')
    .map(({ framework, share }) => ({ framework, isOwnShareLower: share < own.share }))
}

function lastGrantOf(moment: TraceMoment, agent: string) {
  const { allocations } = historyOf(moment)
  for (let k = countStepsUntil(allocations, moment.ordinal) - 1; ; k -= 1) {
    const allocation = allocations[k]
    if (!allocation || allocation.atMs < moment.at - RECENT_OFFERS_MS) return null
    const grants = indexedAllocationAt(moment.trace, allocation.ordinal)?.record.grants ?? []
    const index = grants.findIndex((grant) => grant.agent === agent)
    if (index >= 0) return { ordinal: allocation.ordinal, index }
  }
}

/** No facts if a quota guarantee, a tie or a decline filter decided the agent's last offer. */
export function lowerShareFacts(moment: TraceMoment, agent: string, waiting: string): WhyFacts {
  const { trace } = moment
  const last = lastGrantOf(moment, agent)
  const order = last && drfOrderForGrant(trace, last.ordinal, last.index)
  if (!last || order?.grant.stage !== 2) return {}
  const history = historyOf(moment)
  // Offers count towards a share, so we compare the shares from before that allocation.
  const before = drfOrderForGrant(trace, last.ordinal, firstGrantIndex(trace, last.ordinal))
  const ahead = aheadByShare(before, history.frameworkName(waiting))
  if (!ahead.some(({ framework }) => framework === order.grant.framework)) return {}
  const lowerShares = [...new Set(ahead.map(({ framework }) => history.frameworkIdOfName(framework)))].sort().join(', ')
  return { lowerShares, ...(ahead.some(({ isOwnShareLower }) => !isOwnShareLower) && { byRole: true }) }
}
