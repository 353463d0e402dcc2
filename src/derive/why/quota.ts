/**
 * Tells whether quotas leave a role enough for one more instance, from the amounts that the allocator recorded. The
 * allocator has no refusal for this: it does not know the demand, and only makes its offers smaller.
 */
import { formatMilli, quantities, type Resources } from '#model/resources.ts'
import { type QuotaPoint, quotaSeries } from '#model/trace/series.ts'
import { SCALARS } from '#model/shortages.ts'
import type { Demand } from '#model/demand.ts'
import type { Cause } from './connections.ts'
import { memoizePerMoment, type TraceMoment } from '../trace/moment.ts'
import type { AgentSnapshot } from './agentSnapshots.ts'

const QUOTA_SERIES_PREFIX = quotaSeries('')

/** Quotas of all roles that have one. */
export const quotasAt = memoizePerMoment(({ trace, ordinal }): ReadonlyMap<string, QuotaPoint> => {
  const found = new Map<string, QuotaPoint>()
  for (const [name, series] of trace.series) {
    if (!name.startsWith(QUOTA_SERIES_PREFIX)) continue
    const k = trace.pointAt(series, ordinal)
    if (k >= 0) found.set(name.slice(QUOTA_SERIES_PREFIX.length), trace.pointBody(series, k) as QuotaPoint)
  }
  return found
})

/** The quota that prevents a framework from being offered suitable resources in a role, or null. */
export type QuotaCheck = (role: string, demand: Demand, free: Resources) => Cause | null

function unreservedMilli(resources: Resources, name: string): number {
  return resources.reduce((sum, entry) => (entry.name === name && entry.role === '*' ? sum + entry.milli : sum), 0)
}

/** Offers count as used only while another framework holds them unanswered. */
export function makeQuotaCheck(moment: TraceMoment, agents: readonly AgentSnapshot[]): QuotaCheck {
  const quotas = quotasAt(moment)
  if (quotas.size === 0) return () => null
  const withOffers = agents.filter(({ held }) => held.length > 0)
  const allHeld = withOffers.flatMap(({ held }) => held)
  // A forecast also counts on the agents that are about to register.
  const joining = agents.flatMap(({ hasRegistered, unused }) => (hasRegistered ? [] : unused))
  const consumedBy = (role: string, name: string): number => {
    const members = moment.scenario.frameworks.filter(({ roles }) => roles.some((own) => own.split('/')[0] === role))
    const offers = withOffers.flatMap(({ held, holders }) =>
      members.some(({ id }) => holders.includes(id)) ? held : [],
    )
    return (quotas.get(role)?.allocated[name] ?? 0) + unreservedMilli(offers, name)
  }
  const owedTo = (role: string, name: string): number =>
    Math.max(0, (quotas.get(role)?.guarantees[name] ?? 0) - consumedBy(role, name))
  return (role, { scalars }, free) => {
    const reserved = quantities(free.filter((entry) => entry.role !== '*'))
    for (const name of SCALARS) {
      const unreservedNeed = scalars[name] - (reserved.get(name) ?? 0)
      // What a role's own guarantee still lacks is granted whatever the others are owed.
      if (unreservedNeed <= owedTo(role, name)) continue
      const limit = quotas.get(role)?.limits[name] ?? Infinity
      const used = consumedBy(role, name)
      const common = { role, resource: name, needed: formatMilli(scalars[name]) }
      if (limit - used < unreservedNeed) {
        const facts = { ...common, limit: formatMilli(limit), used: formatMilli(used) }
        return { why: 'QuotaLimit', facts: unreservedNeed > limit ? { ...facts, how: 'large' } : facts }
      }
      const others = [...quotas.keys()].filter((other) => other !== role && owedTo(other, name) > 0)
      if (others[0] === undefined) continue
      const kept = others.reduce((sum, other) => sum + owedTo(other, name), 0)
      // The headroom is that of the whole cluster, so it can be read from any role's quota.
      const headroom = (quotas.get(others[0])?.headroom[name] ?? 0) + unreservedMilli(joining, name)
      if (headroom - unreservedMilli(allHeld, name) - kept < unreservedNeed)
        return { why: 'Headroom', facts: { ...common, kept: formatMilli(kept), others: others.join(', ') } }
    }
    return null
  }
}
