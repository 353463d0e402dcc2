/**
 * Tells whether quotas leave a role enough for one more instance. We have to compute that, because the allocator does
 * not know what an instance needs: it just makes its offers smaller, and records no reason.
 */
import { getOrAdd } from '#base/collections.ts'
import { fieldOf } from '#base/json.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { formatMilli, quantities, type Resources } from '#model/resources.ts'
import { type QuotaPoint, quotaSeries } from '#model/trace/series.ts'
import { SCALARS, type ScalarName } from '#model/shortages.ts'
import type { Demand } from '#model/demand.ts'
import { memoizePerMoment, type TraceMoment } from '../trace/moment.ts'
import { appsAt, seriesIndex } from '../trace/seriesIndex.ts'
import type { AgentSnapshot } from './agentSnapshots.ts'
import type { Cause } from './cause.ts'
import { stateInMaster } from './connections.ts'

/** The quotas by role. The trace has a time series for each, from which we take the latest point at the moment. */
export const quotasAt = memoizePerMoment(({ trace, ordinal }): ReadonlyMap<string, QuotaPoint> => {
  const prefix = quotaSeries('') // A series is named by this prefix and its role.
  const byRole = new Map<string, QuotaPoint>()
  for (const series of seriesIndex(trace).withTopic('quota')) {
    const index = trace.pointIndexAt(series, ordinal)
    if (index >= 0) byRole.set(series.name.slice(prefix.length), trace.pointBody(series, index) as QuotaPoint)
  }
  return byRole
})

/** If a quota keeps a role from getting one instance's `demand` out of an agent's `free` resources, says why. */
export type QuotaCheck = (role: string, demand: Demand, free: Resources) => Cause | null

export function makeQuotaCheck(moment: TraceMoment, agents: readonly AgentSnapshot[]): QuotaCheck {
  if (quotasAt(moment).size === 0) return () => null
  const byResource = SCALARS.map((resource) => ({ resource, quotas: quotasOfResource(moment, agents, resource) }))
  const idleFacts = new Map<string, WhyFacts>()
  return (role, { scalars }, free) => {
    // Reservations are charged to the quota already, so only the rest of the demand is checked.
    const reserved = quantities(free.filter((entry) => entry.role !== '*'))
    for (const { resource, quotas } of byResource) {
      const cause = quotaCause(quotas, role, scalars[resource] - (reserved.get(resource) ?? 0))
      if (!cause) continue
      const isUsedUp = cause.why === 'QuotaLimit' && cause.facts.how !== 'large'
      const idle =
        isUsedUp &&
        getOrAdd(idleFacts, `${role} ${resource}`, () => idleReservationFacts(moment, agents, role, resource))
      return { ...cause, facts: { role, resource, needed: formatMilli(scalars[resource]), ...cause.facts, ...idle } }
    }
    return null
  }
}

/** A reservation counts against its role's limit even while no task uses it. Source: Mesos' guide to quota. */
function idleReservationFacts(
  moment: TraceMoment,
  agents: readonly AgentSnapshot[],
  role: string,
  resource: ScalarName,
): WhyFacts {
  // The reservations of an agent that the master has given up no longer count.
  const registered = agents.filter(
    ({ agent, availability }) =>
      availability === 'active' || stateInMaster(moment, 'agent', agent).state?.startsWith('registered'),
  )
  const idle = registered.flatMap(({ freeInAnyRole }) =>
    freeInAnyRole.filter((entry) => entry.role.split('/')[0] === role),
  )
  const milli = quantities(idle).get(resource) ?? 0
  if (milli === 0) return {}
  const stoppedApps = appsAt(moment.trace, moment.ordinal).flatMap(({ point: { id, app, tasks } }) => {
    const keepsReservation = tasks.some(
      ({ keptMb, leaves, condition }) =>
        keptMb !== undefined && leaves && /^(?:Killed|Finished|Failed)$/.test(condition),
    )
    return keepsReservation && fieldOf(app, 'role') === role ? id : []
  })
  return { reserved: formatMilli(milli), ...(stoppedApps.length > 0 && { reservedFor: stoppedApps.join(', ') }) }
}

function unreservedMilli(resources: Resources, name: string): number {
  return resources.reduce((sum, entry) => (entry.name === name && entry.role === '*' ? sum + entry.milli : sum), 0)
}

/** The quotas of one resource, such as `cpus`, in thousandths. */
interface ResourceQuotas {
  readonly accounts: readonly { role: string; used: number; limit: number | undefined; unmetGuarantee: number }[]
  /** What the whole cluster has neither reserved nor in use. It is known only if some role has a guarantee. */
  readonly clusterFree: number
}

/**
 * The recorded amounts leave out all offers. But if a rival framework (one of an agent's `holders`) keeps an
 * offer without answering, those resources (`held`) are as good as used, so we charge them to its top-level role.
 */
function quotasOfResource(moment: TraceMoment, agents: readonly AgentSnapshot[], resource: ScalarName): ResourceQuotas {
  const quotas = quotasAt(moment)
  const heldAgents = agents.filter(({ held }) => held.length > 0)
  const sumHeld = (list: typeof agents) => list.reduce((sum, { held }) => sum + unreservedMilli(held, resource), 0)
  const accounts = [...quotas].map(([role, { allocated, guarantees, limits }]) => {
    const members = moment.scenario.frameworks.filter(({ roles }) => roles.some((path) => path.split('/')[0] === role))
    const agentsHeldByRole = heldAgents.filter(({ holders }) => members.some(({ id }) => holders.includes(id)))
    const used = (allocated[resource] ?? 0) + sumHeld(agentsHeldByRole)
    return { role, used, limit: limits[resource], unmetGuarantee: Math.max(0, (guarantees[resource] ?? 0) - used) }
  })
  // The allocator records the cluster's free amount, as `headroom`, with each quota that guarantees the resource.
  const recordedFree = [...quotas.values()].find(({ guarantees }) => guarantees[resource])?.headroom[resource] ?? 0
  // When a launch is predicted, `agents` includes those about to register, which the allocator has not counted yet.
  const uncounted = agents.filter(({ hasRegistered }) => !hasRegistered).flatMap(({ freeInAnyRole }) => freeInAnyRole)
  return { accounts, clusterFree: recordedFree + unreservedMilli(uncounted, resource) - sumHeld(heldAgents) }
}

/** The role's own limit, or the guarantees of other roles, if they forbid the role another `neededMilli`. */
function quotaCause({ accounts, clusterFree }: ResourceQuotas, role: string, neededMilli: number): Cause | null {
  const { used = 0, limit = Infinity, unmetGuarantee = 0 } = accounts.find((account) => account.role === role) ?? {}
  // A role that stays within its own guarantee is always served.
  if (neededMilli <= unmetGuarantee) return null
  if (used + neededMilli > limit) {
    const facts = { limit: formatMilli(limit), used: formatMilli(used) }
    const exceedsLimitAlone = neededMilli > limit // `how` then selects another wording of the explanation.
    return { why: 'QuotaLimit', facts: exceedsLimitAlone ? { ...facts, how: 'large' } : facts }
  }
  const owedRoles = accounts.filter((account) => account.role !== role && account.unmetGuarantee > 0)
  const keptForOthers = owedRoles.reduce((sum, account) => sum + account.unmetGuarantee, 0)
  if (owedRoles.length === 0 || clusterFree - keptForOthers >= neededMilli) return null
  const others = owedRoles.map((account) => account.role).join(', ')
  return { why: 'Headroom', facts: { kept: formatMilli(keptForOthers), others } }
}
