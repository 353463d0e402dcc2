/**
 * Proposes quotas that leave room for waiting instances. Each change is a JSON Patch of the scenario, with a label for
 * the user and a cost for sorting (default 1). A `WaitProblem` holds the app or job that waits (`workload`), the
 * diagnosed cause (`explanation`), and the `moment` of the simulated run that the user asks about.
 */
import { agentsStartedBy } from '#facts/why/agentSnapshots.ts'
import { quotasAt } from '#facts/why/quota.ts'
import type { Demand } from '#model/demand.ts'
import { formatMilli, scalarMilli } from '#model/resources.ts'
import { addActionOp, type WaitProblem, type Change, makeChange, namesIn, type ChangesByCause } from './change.ts'
import { anotherAgent, withAddedAgent } from './cluster.ts'

const MILLI_PER_UNIT = 1000

/** Thousandths, by the name of the resource. */
type Amounts = Record<string, number>

/** Sets a role's quota now. Without force, Mesos refuses guarantees beyond the cluster's size, and limits below the use. */
function setQuotaOp(problem: WaitProblem, role: string, guarantees: Amounts, limits: Amounts) {
  const quota = { guarantees: formatAmounts(guarantees), limits: formatAmounts(limits) }
  return addActionOp(problem, { do: 'setQuota', role, ...quota, force: true })
}

function formatAmounts(amounts: Amounts): string {
  return Object.entries(amounts)
    .map(([name, milli]) => `${name}:${formatMilli(milli)}`)
    .join(';')
}

/** What all instances that wait for an offer need of a resource. */
function waitingDemandMilli({ workload }: WaitProblem, resource: string): number {
  return (workload.demand?.scalars[resource as keyof Demand['scalars']] ?? 0) * workload.awaitingOfferCount
}

/** Raises the role's limits. The cluster may be too small for that, so we also propose it together with a new agent. */
export function raiseLimit(problem: WaitProblem): readonly Change[] {
  const isQueue = problem.workload.kind === 'batch'
  const agents = agentsStartedBy(problem.moment)
  const inCluster = (name: string): number => agents.reduce((sum, agent) => sum + scalarMilli(agent.resources, name), 0)
  // A batch queue need not run all at once, so a limit above the cluster's size would be of no use.
  const [capped] = isQueue ? raisedLimit(problem, inCluster) : []
  const [raise] = capped ? [capped] : raisedLimit(problem, () => Infinity)
  // BCS keeps its offers, and they count against the limit, so it may need one that covers the whole cluster.
  const forOffers = raise && problem.workload.kind === 'bcs' ? raisedLimit(problem, () => Infinity, inCluster) : []
  const fallbacks = forOffers.map((change): Change => ({ ...change, supersededBy: ['raiseLimit', 'raiseAndAdd'] }))
  return [raise ?? [], fallbacks]
    .flat()
    .flatMap((change) => [change, ...anotherAgent(problem).map((agent) => withAddedAgent(change, agent))])
}

/** What the role holds plus what waits, up to `mostMilli`. If no limit was diagnosed, tries the first role. */
function raisedLimit(
  problem: WaitProblem,
  mostMilli: (resource: string) => number,
  heldMilli?: (resource: string) => number,
): readonly Change[] {
  const { moment, workload, explanation } = problem
  const role = (explanation.why === 'QuotaLimit' ? explanation.facts.role : workload.roles[0]) ?? ''
  const quota = quotasAt(moment).get(role)
  if (!quota) return []
  const raised: Amounts = {}
  let cost = 0
  for (const [name, limit] of Object.entries(quota.limits)) {
    const needed = Math.min(
      mostMilli(name),
      (heldMilli?.(name) ?? quota.allocated[name] ?? 0) + waitingDemandMilli(problem, name),
    )
    if (waitingDemandMilli(problem, name) === 0 || needed <= limit) continue
    raised[name] = needed
    // Doubling a limit costs 1. We divide by at least one unit, because a limit may be 0.
    cost += (needed - limit) / Math.max(limit, MILLI_PER_UNIT)
  }
  if (Object.keys(raised).length === 0) return []
  const operations = [setQuotaOp(problem, role, quota.guarantees, { ...quota.limits, ...raised })]
  return [makeChange(operations, 'raiseLimit', { role, resources: formatAmounts(raised) }, { cost })]
}

/** Lowers the guarantee of another role by what waits, but not below what that role uses. */
function lowerGuarantee(problem: WaitProblem, role: string): readonly Change[] {
  const quota = quotasAt(problem.moment).get(role)
  if (!quota) return []
  const lowered: Amounts = {}
  let cost = 0
  for (const [name, guaranteed] of Object.entries(quota.guarantees)) {
    const remaining = Math.max(quota.allocated[name] ?? 0, guaranteed - waitingDemandMilli(problem, name))
    if (remaining >= guaranteed) continue
    lowered[name] = remaining
    cost += 1 - remaining / guaranteed // Giving up a whole guarantee costs 1.
  }
  if (Object.keys(lowered).length === 0) return []
  const operations = [setQuotaOp(problem, role, { ...quota.guarantees, ...lowered }, quota.limits)]
  return [makeChange(operations, 'lowerGuarantee', { role, resources: formatAmounts(lowered) }, { cost })]
}

export const QUOTA_CHANGES: ChangesByCause = {
  QuotaLimit: [raiseLimit],
  // `others` lists the roles for whose guarantees the allocator holds resources back.
  Headroom: [(problem) => namesIn(problem.explanation.facts.others).flatMap((role) => lowerGuarantee(problem, role))],
}
