/**
 * Tells whether quotas leave a role enough for one more instance, from the amounts that the allocator recorded. The
 * allocator has no refusal for this: it does not know the demand, and only makes its offers smaller.
 */
import { formatMilli, quantities, type Resources } from '#model/resources.ts'
import { type QuotaPoint, quotaSeries } from '#model/trace/series.ts'
import { SCALARS, type ScalarName } from '#model/shortages.ts'
import type { Demand } from '#model/demand.ts'
import { memoizePerMoment, type TraceMoment } from '../trace/moment.ts'
import type { AgentSnapshot } from './agentSnapshots.ts'
import type { Cause } from './cause.ts'

const QUOTA_SERIES_PREFIX = quotaSeries('')

/** Quotas of all roles that have one. */
export const quotasAt = memoizePerMoment(({ trace, ordinal }): ReadonlyMap<string, QuotaPoint> => {
  const found = new Map<string, QuotaPoint>()
  for (const [name, series] of trace.series) {
    if (!name.startsWith(QUOTA_SERIES_PREFIX)) continue
    const index = trace.pointAt(series, ordinal)
    if (index >= 0) found.set(name.slice(QUOTA_SERIES_PREFIX.length), trace.pointBody(series, index) as QuotaPoint)
  }
  return found
})

/** The quota that prevents a framework from being offered suitable resources in a role, or null. */
export type QuotaCheck = (role: string, demand: Demand, free: Resources) => Cause | null

export function makeQuotaCheck(moment: TraceMoment, agents: readonly AgentSnapshot[]): QuotaCheck {
  if (quotasAt(moment).size === 0) return () => null
  const allAccounts = SCALARS.map((resource) => accountsOf(moment, agents, resource))
  return (role, { scalars }, free) => {
    // Reservations are charged to the quota already, so only the rest of the demand is checked.
    const reserved = quantities(free.filter((entry) => entry.role !== '*'))
    for (const accounts of allAccounts) {
      const { resource } = accounts
      const cause = quotaCause(accounts, role, scalars[resource] - (reserved.get(resource) ?? 0))
      if (cause) return { ...cause, facts: { role, resource, needed: formatMilli(scalars[resource]), ...cause.facts } }
    }
    return null
  }
}

function unreservedMilli(resources: Resources, name: string): number {
  return resources.reduce((sum, entry) => (entry.name === name && entry.role === '*' ? sum + entry.milli : sum), 0)
}

/** The accounts of one resource, such as `cpus`, in thousandths. Offers count as used while others hold them. */
function accountsOf(moment: TraceMoment, agents: readonly AgentSnapshot[], resource: ScalarName) {
  const quotas = quotasAt(moment)
  const withHeldOffers = agents.filter(({ held }) => held.length > 0)
  const heldOn = (some: typeof agents) => some.reduce((sum, { held }) => sum + unreservedMilli(held, resource), 0)
  const byRole = [...quotas].map(([role, { allocated, guarantees, limits }]) => {
    const members = moment.scenario.frameworks.filter(({ roles }) => roles.some((own) => own.split('/')[0] === role))
    const heldByRole = withHeldOffers.filter(({ holders }) => members.some(({ id }) => holders.includes(id)))
    const used = (allocated[resource] ?? 0) + heldOn(heldByRole)
    return { role, used, limit: limits[resource], unmetGuarantee: Math.max(0, (guarantees[resource] ?? 0) - used) }
  })
  // A forecast also counts on the agents that are about to register.
  const registering = agents.flatMap(({ hasRegistered, freeInAnyRole }) => (hasRegistered ? [] : freeInAnyRole))
  // Each quota with a guarantee records the same `headroom`: what the cluster has neither reserved nor in use.
  const availableFor = (role: string): number =>
    (quotas.get(role)?.headroom[resource] ?? 0) + unreservedMilli(registering, resource) - heldOn(withHeldOffers)
  return { resource, byRole, availableFor }
}

/** The role's own limit, or the guarantees of other roles, if they forbid the role another `neededMilli`. */
function quotaCause(accounts: ReturnType<typeof accountsOf>, role: string, neededMilli: number): Cause | null {
  const { byRole, availableFor } = accounts
  const { used = 0, limit = Infinity, unmetGuarantee = 0 } = byRole.find((account) => account.role === role) ?? {}
  // What a role's own guarantee still lacks is granted whatever the others are owed.
  if (neededMilli <= unmetGuarantee) return null
  if (used + neededMilli > limit) {
    const facts = { limit: formatMilli(limit), used: formatMilli(used) }
    const isLargerThanLimit = neededMilli > limit
    return { why: 'QuotaLimit', facts: isLargerThanLimit ? { ...facts, how: 'large' } : facts }
  }
  const owed = byRole.filter((account) => account.role !== role && account.unmetGuarantee > 0)
  const keptForOthers = owed.reduce((sum, account) => sum + account.unmetGuarantee, 0)
  if (!owed[0] || availableFor(owed[0].role) - keptForOthers >= neededMilli) return null
  const others = owed.map((account) => account.role).join(', ')
  return { why: 'Headroom', facts: { kept: formatMilli(keptForOthers), others } }
}
