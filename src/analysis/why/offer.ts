/**
 * Explains why an offer went to its framework, and why it is for its agent. Each run of the allocator (an allocation)
 * records its grants, which become offers, and its refusals: the reasons for which it skipped an agent for a framework.
 * An offer's `origin` describes its grant. Source: docs/reference/mesos.md#allocation-round, #fair-shares.
 */
import { drfOrderForGrant } from '#facts/drf/order.ts'
import { findOffer } from '#facts/trace/offers.ts'
import { agentsAt } from '#facts/trace/seriesIndex.ts'
import type { WhyAgent, WhyFramework, WhyOffer } from '#model/offerExplanations.ts'
import type { AllocationRecord, Grant } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'

function matchesGrantOf({ framework, role, agent }: Pick<Grant, 'framework' | 'role' | 'agent'>) {
  return (grant: Grant): boolean => grant.framework === framework && grant.role === role && grant.agent === agent
}

/** Searches the trace backwards from the offer's creation for the run that granted it. An ordinal is a record index. */
function findAllocation(trace: TraceStore, offer: string): { origin: WhyOffer; allocation: AllocationRecord } | null {
  const found = findOffer(trace, offer)
  if (!found) return null
  const { created } = found
  for (let ordinal = found.createdOrdinal; ordinal >= 0; ordinal -= 1) {
    if (trace.typeOf(ordinal) !== 'allocation') continue
    const allocation = trace.body(ordinal) as AllocationRecord
    const grant = allocation.grants.find(matchesGrantOf(created))
    if (!grant) continue
    const { framework, role, agent, resources } = created
    const { run, trigger } = allocation
    const origin = { offer, framework, role, agent, resources, ordinal, run, trigger, stage: grant.stage }
    return { origin, allocation }
  }
  return null
}

/** The DRF order at the offer's grant, and the frameworks that were refused its agent. Null for an unknown full id. */
export function whyFramework(trace: TraceStore, offer: string): WhyFramework | null {
  const found = findAllocation(trace, offer)
  if (!found) return null
  const { origin, allocation } = found
  const passedOver = allocation.refusals
    .filter(({ agent, framework }) => agent === origin.agent && framework !== origin.framework)
    .map(({ framework, role, reason }) => ({ framework, role, reason }))
  const entries =
    drfOrderForGrant(trace, origin.ordinal, allocation.grants.findIndex(matchesGrantOf(origin)))?.entries ?? []
  // `sorterPath` lists the roles and then the framework, whose `count` of allocations breaks ties between shares.
  const order = entries.map(({ role, framework, share, sorterPath }) => {
    return { role, framework, share, count: sorterPath.at(-1)?.count ?? 0 }
  })
  return { ...origin, order, passedOver }
}

/** What the same allocation run granted or refused the framework on each other agent. Null for an unknown offer. */
export function whyAgent(trace: TraceStore, offer: string): WhyAgent | null {
  const found = findAllocation(trace, offer)
  if (!found) return null
  const { origin, allocation } = found
  const others = new Map<string, WhyAgent['others'][number]>()
  // Active agents are listed even if the run neither granted nor refused them.
  for (const { agent, active } of agentsAt(trace, origin.ordinal))
    if (active) others.set(agent, { agent, granted: null, reason: null })
  const isForSameFramework = ({ framework, role }: Pick<Grant, 'framework' | 'role'>) =>
    framework === origin.framework && role === origin.role
  for (const { agent, reason } of allocation.refusals.filter(isForSameFramework))
    others.set(agent, { agent, granted: null, reason })
  // A grant overrides a refusal of the same agent.
  for (const { agent, resources } of allocation.grants.filter(isForSameFramework))
    others.set(agent, { agent, granted: resources, reason: null })
  others.delete(origin.agent)
  return { ...origin, others: [...others.values()].sort((a, b) => (a.agent < b.agent ? -1 : 1)) }
}
