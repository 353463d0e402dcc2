/**
 * Tells whether quotas leave a role enough for one more instance. We have to compute that, because the allocator does
 * not know what an instance needs: it just makes its offers smaller, and records no reason.
 */
import { formatMilli, quantities, type Resources } from '#model/resources.ts'
import { type QuotaPoint, quotaSeries } from '#model/trace/series.ts'
import { SCALARS, type ScalarName } from '#model/shortages.ts'
import type { Demand } from '#model/demand.ts'
import { memoizePerMoment, type TraceMoment } from '../trace/moment.ts'
import type { AgentSnapshot } from './agentSnapshots.ts'
import type { Cause } from './cause.ts'

/** Quotas of all roles that have one. */
export const quotasAt = memoizePerMoment(({ trace, ordinal }): ReadonlyMap<string, QuotaPoint> => {
  const prefix = quotaSeries('')
  const byRole = new Map<string, QuotaPoint>()
  for (const [name, series] of trace.series) {
    if (!name.startsWith(prefix)) continue
    const index = trace.pointIndexAt(series, ordinal)
    if (index >= 0) byRole.set(name.slice(prefix.length), trace.pointBody(series, index) as QuotaPoint)
  }
  return byRole
})

/** The quota that prevents a framework from being offered suitable resources in a role, or null. */
export type QuotaCheck = (role: string, demand: Demand, free: Resources) => Cause | null

export function makeQuotaCheck(moment: TraceMoment, agents: readonly AgentSnapshot[]): QuotaCheck {
  if (quotasAt(moment).size === 0) return () => null
  const byResource = SCALARS.map((resource) => ({ resource, accounts: accountsOf(moment, agents, resource) }))
  return (role, { scalars }, free) => {
    // Reservations are charged to the quota already, so only the rest of the demand is checked.
    const reserved = quantities(free.filter((entry) => entry.role !== '*'))
    for (const { resource, accounts } of byResource) {
      const cause = quotaCause(accounts, role, scalars[resource] - (reserved.get(resource) ?? 0))
      if (cause) return { ...cause, facts: { role, resource, needed: formatMilli(scalars[resource]), ...cause.facts } }
    }
    return null
  }
}

function unreservedMilli(resources: Resources, name: string): number {
  return resources.reduce((sum, entry) => (entry.name === name && entry.role === '*' ? sum + entry.milli : sum), 0)
}

/** A role's quota of one resource, such as `cpus`, in thousandths. */
interface Account {
  readonly role: string
  /** Includes the offers that the role's frameworks leave unanswered. */
  readonly used: number
  readonly limit: number | undefined
  readonly unmetGuarantee: number
  /** What the whole cluster has neither reserved nor in use. It is recorded only for roles with a guarantee. */
  readonly clusterFree: number
}

function accountsOf(moment: TraceMoment, agents: readonly AgentSnapshot[], resource: ScalarName): readonly Account[] {
  // When a launch is predicted, `agents` includes those about to register, which the allocator has not counted yet.
  const registering = agents.flatMap(({ hasRegistered, freeInAnyRole }) => (hasRegistered ? [] : freeInAnyRole))
  // An agent's `held` resources are in offers that other frameworks, its `holders`, leave unanswered.
  const heldAgents = agents.filter(({ held }) => held.length > 0)
  const sumHeld = (list: typeof agents) => list.reduce((sum, { held }) => sum + unreservedMilli(held, resource), 0)
  const { frameworks } = moment.scenario
  return [...quotasAt(moment)].map(([role, { allocated, guarantees, limits, headroom }]) => {
    const frameworksInRole = frameworks.filter(({ roles }) => roles.some((path) => path.split('/')[0] === role))
    const heldByRole = heldAgents.filter(({ holders }) => frameworksInRole.some(({ id }) => holders.includes(id)))
    const used = (allocated[resource] ?? 0) + sumHeld(heldByRole)
    const unmetGuarantee = Math.max(0, (guarantees[resource] ?? 0) - used)
    const clusterFree = (headroom[resource] ?? 0) + unreservedMilli(registering, resource) - sumHeld(heldAgents)
    return { role, used, limit: limits[resource], unmetGuarantee, clusterFree }
  })
}

/** The role's own limit, or the guarantees of other roles, if they forbid the role another `neededMilli`. */
function quotaCause(accounts: readonly Account[], role: string, neededMilli: number): Cause | null {
  const { used = 0, limit = Infinity, unmetGuarantee = 0 } = accounts.find((account) => account.role === role) ?? {}
  // What a role's own guarantee still lacks is granted whatever the others are owed.
  if (neededMilli <= unmetGuarantee) return null
  if (used + neededMilli > limit) {
    const facts = { limit: formatMilli(limit), used: formatMilli(used) }
    const exceedsLimitAlone = neededMilli > limit // `how` then selects another wording of the explanation.
    return { why: 'QuotaLimit', facts: exceedsLimitAlone ? { ...facts, how: 'large' } : facts }
  }
  const owedRoles = accounts.filter((account) => account.role !== role && account.unmetGuarantee > 0)
  const keptForOthers = owedRoles.reduce((sum, account) => sum + account.unmetGuarantee, 0)
  // All roles with a guarantee record the same `clusterFree`, so the first one's is used.
  if (!owedRoles[0] || owedRoles[0].clusterFree - keptForOthers >= neededMilli) return null
  const others = owedRoles.map((account) => account.role).join(', ')
  return { why: 'Headroom', facts: { kept: formatMilli(keptForOthers), others } }
}
