/**
 * Chooses which of Marathon's reasons for declining offers to report if an instance fits on no agent, and collects the
 * facts (names and amounts) for its sentence. A misfit is one unmet need. If agent A lacks only memory, and agent B
 * lacks CPUs and ports, the reason is InsufficientMemory, because A is closest to fitting.
 */
import { hostnamesAt, distinctFieldValues } from '#model/marathon/hosts.ts'
import type { Misfit, WhyFacts } from '#model/questions.ts'
import { portRanges, toMilli } from '#model/resources.ts'
import { type ScalarName, insufficientResource } from '#model/shortages.ts'
import { NO_MATCH_REASONS, type NoMatchReason } from '#model/trace/series.ts'
import { allocatableToRoles } from './agentSnapshots.ts'
import { constraintText, countsInstances, ordinaryMilli, insufficientScalars } from '#model/demand.ts'
import type { Cause } from './connections.ts'
import { isAgentOffered, shortfallScore, type FitSearch, type AgentFit } from './search.ts'

const MAX_VALUES = 5

const misfitOf = ({ withHeldOffers }: AgentFit, reason: string): Misfit | undefined =>
  withHeldOffers.misfits.find((misfit) => misfit.reason === reason)

/** An agent's misfits. Where the app refuses its role, the others are those that would remain if it accepted the role. */
export function misfitsOfAgent(
  { misfitsOn, demand }: FitSearch,
  { candidate, withHeldOffers }: AgentFit,
): readonly Misfit[] {
  const role = withHeldOffers.misfits.find(({ reason }) => reason === 'UnfulfilledRole')
  return role
    ? [role, ...misfitsOn(candidate, withHeldOffers.free, { ...demand, accepted: null })]
    : withHeldOffers.misfits
}

/** Whether an agent would take an instance if no task ran on it. With `isSpread`, UNIQUE and the like still apply. */
function fitsWhenEmpty({ misfitsOn, demand, pending }: FitSearch, { candidate }: AgentFit, isSpread = false): boolean {
  const constraints = demand.constraints.filter((one) => isSpread || !countsInstances(one))
  return (
    misfitsOn(candidate, allocatableToRoles(pending.roles, candidate.total), { ...demand, constraints }).length === 0
  )
}

/**
 * The reason whose removal helps: one of an agent with the fewest obstacles. The role of an agent is blamed only if
 * every agent of an accepted role is ruled out by more than its size and its running tasks.
 */
function decisiveReason(search: FitSearch, agentFits: readonly AgentFit[]): NoMatchReason | undefined {
  const all = agentFits.map((agentFit) => ({ agentFit, obstacles: misfitsOfAgent(search, agentFit) }))
  const accepted = all.filter(({ obstacles }) => obstacles[0]?.reason !== 'UnfulfilledRole')
  const fewest = (some: typeof all): number =>
    some.reduce((min, { obstacles }) => Math.min(min, obstacles.length), Infinity)
  const isRoleEnough = all.some(({ obstacles }) => obstacles.length === 1 && obstacles[0]?.reason === 'UnfulfilledRole')
  const blamesRole = isRoleEnough
    ? !accepted.some(
        ({ agentFit, obstacles }) =>
          obstacles.every(({ reason }) => insufficientResource(reason)) || fitsWhenEmpty(search, agentFit),
      )
    : accepted.length === 0
  const considered = blamesRole ? all : accepted
  const least = fewest(considered)
  const closest = considered.filter(({ obstacles }) => obstacles.length === least)
  return NO_MATCH_REASONS.find((one) => closest.some(({ obstacles }) => obstacles.some(({ reason }) => reason === one)))
}

/** Facts of the agent that has the most of what is missing or, for a constraint or a role, lacks the least else. */
function factsFor(reason: NoMatchReason, agentFits: readonly AgentFit[]): WhyFacts {
  const amount = (agentFit: AgentFit): number => Number(misfitOf(agentFit, reason)?.offered) || 0
  const same = agentFits.filter((agentFit) => misfitOf(agentFit, reason))
  const best = same.toSorted(
    (a, b) => amount(b) - amount(a) || (insufficientResource(reason) ? 0 : shortfallScore(a) - shortfallScore(b)),
  )[0]
  const { needed = '', offered = '', disk } = (best && misfitOf(best, reason)) ?? {}
  return best ? { agent: best.candidate.agent, needed, offered, ...(disk === undefined ? {} : { disk }) } : {}
}

/** Facts of the agent that comes closest among those that have enough of what the cause names. */
function nearFacts(reason: NoMatchReason, agentFits: readonly AgentFit[]): WhyFacts {
  const others = agentFits.filter(
    ({ withHeldOffers: { misfits } }) =>
      misfits.length > 0 && misfits.every((misfit) => misfit.reason !== reason && misfit.reason !== 'UnfulfilledRole'),
  )
  const near = others.toSorted((a, b) => shortfallScore(a) - shortfallScore(b))[0]
  const [first] = near?.withHeldOffers.misfits ?? []
  if (!near || !first) return {}
  const { reason: other, ...amounts } = first
  return { agent: near.candidate.agent, near: other, needed: '', offered: '', ...amounts }
}

/** Facts of an agent on which only a port in use is missing. */
function takenPort(agentFits: readonly AgentFit[]): WhyFacts | null {
  for (const { candidate, withHeldOffers } of agentFits) {
    const [only, ...more] = withHeldOffers.misfits
    if (only?.reason !== 'InsufficientPorts' || more.length > 0) continue
    const needed = (only.needed ?? '').split(', ').filter((port) => /^\d+$/.test(port))
    const ranges = portRanges(candidate.total)
    const hasPorts = needed.every((port) => ranges.some(([low, high]) => low <= Number(port) && Number(port) <= high))
    if (needed.length > 0 && hasPorts) return { agent: candidate.agent, needed: needed.join(', '), how: 'taken' }
  }
  return null
}

/**
 * An agent that has room without its running tasks. Marathon gives an offer to the waiting apps in random order, so
 * that small instances can take an agent that was added for a large one. Source: docs/reference/marathon.md#matching-offers.
 */
function busyAgent(search: FitSearch, agentFits: readonly AgentFit[]): WhyFacts {
  const isLarge = ({ candidate }: AgentFit): boolean => insufficientScalars(search.demand, candidate.total).length === 0
  const found = agentFits.find(
    (agentFit) => isAgentOffered(agentFit) && isLarge(agentFit) && fitsWhenEmpty(search, agentFit, true),
  )
  return found ? { busy: found.candidate.agent } : {}
}

/** An agent on which the instance would fit if the app accepted the role of its resources. */
function unacceptedAgent({ misfitsOn, demand }: FitSearch, agentFits: readonly AgentFit[]): WhyFacts {
  const anyRole = { ...demand, accepted: null }
  const isRefused = ({ role }: { readonly role: string }): boolean => demand.accepted?.includes(role) === false
  const found = agentFits.find(
    ({ candidate, withHeldOffers: { free } }) =>
      free.some(isRefused) && misfitsOn(candidate, free, anyRole).length === 0,
  )
  return found ? { unaccepted: found.candidate.agent } : {}
}

/**
 * The fewest needs that rule out all of these agents. If A lacks CPUs, B lacks memory and ports, and C only fails the
 * constraint, they are `together: 'cpus:2;mem:2048'` and `constraint`.
 */
export function jointShortageFacts(agentFits: readonly AgentFit[]): WhyFacts {
  const named = new Map<string, Misfit>()
  const isResource = ({ reason }: Misfit): boolean =>
    insufficientResource(reason) !== undefined || reason === 'InsufficientPorts'
  const constraints = new Set<string>()
  for (const { withHeldOffers } of agentFits.toSorted(
    (a, b) => a.withHeldOffers.misfits.length - b.withHeldOffers.misfits.length,
  )) {
    if (withHeldOffers.misfits.some(({ reason }) => named.has(reason))) continue
    const resource = withHeldOffers.misfits.find(isResource)
    const unmet = withHeldOffers.misfits.find(({ reason }) => reason === 'UnfulfilledConstraint')?.needed
    if (resource) named.set(resource.reason, resource)
    else if (unmet !== undefined) for (const one of unmet.split(', ')) constraints.add(one)
  }
  const parts = NO_MATCH_REASONS.flatMap((reason) => {
    const resource = insufficientResource(reason)
    const misfit = named.get(reason)
    if (!misfit) return []
    return resource ? `${misfit.disk ?? resource}:${misfit.needed}` : 'ports'
  })
  return {
    ...(parts.length > 0 && { together: parts.join(';') }),
    ...(constraints.size > 0 && { constraint: [...constraints].join(', ') }),
  }
}

/** An agent with more unused of a resource than is on offer: the agent is not offered, or the resource is reserved. */
export function withheldFacts({ agentFits }: FitSearch, resource: ScalarName, offered: string): WhyFacts {
  const most = toMilli(Number(offered))
  const found = agentFits.find(
    ({ candidate: { unused, held } }) => ordinaryMilli(unused, resource) + ordinaryMilli(held, resource) > most,
  )
  if (!found) return {}
  const { agent, unused } = found.candidate
  const isReserved = isAgentOffered(found) && ordinaryMilli(unused, resource) > ordinaryMilli(found.free, resource)
  return { withheld: agent, ...(isReserved && { reservedOn: agent }) }
}

/** All constraints that exclude an agent with room, and the values of the agents if none has the wanted one. */
function constraintFacts({ demand, moment, agentFits: all }: FitSearch, agentFits: readonly AgentFit[]): WhyFacts {
  const { constraint: needed } = jointShortageFacts(
    agentFits.filter(({ withHeldOffers }) => withHeldOffers.misfits.length === 1),
  )
  const unmetByAll = demand.constraints.find(
    (one) =>
      one.value &&
      /^(?:CLUSTER|IS|LIKE)$/.test(one.operator) &&
      all.every((agentFit) => misfitOf(agentFit, 'UnfulfilledConstraint')?.needed?.includes(constraintText(one))),
  )
  const { field } = unmetByAll ?? {}
  const distinct = field
    ? distinctFieldValues(
        field,
        all.map(({ candidate }) => candidate.site),
        hostnamesAt(moment.scenario, moment.at),
      )
    : []
  const shown = [...distinct.slice(0, MAX_VALUES), ...(distinct.length > MAX_VALUES ? ['…'] : [])].join(', ')
  return { ...(needed && { needed }), ...(field && { field, values: shown }) }
}

function shortageFacts(
  search: FitSearch,
  why: NoMatchReason,
  agentFits: readonly AgentFit[],
  best: WhyFacts,
): WhyFacts {
  const resource = insufficientResource(why)
  const isEverywhere = agentFits.every((agentFit) => misfitOf(agentFit, why))
  return {
    ...((why === 'InsufficientPorts' ? takenPort(agentFits) : null) ?? nearFacts(why, agentFits)),
    ...(!isEverywhere && jointShortageFacts(agentFits)),
    ...(isEverywhere && resource && !best.disk && withheldFacts(search, resource, best.offered ?? '0')),
    ...(resource && busyAgent(search, agentFits)),
    ...unacceptedAgent(search, agentFits),
  }
}

export function declinedOffersCause(search: FitSearch): Cause | null {
  const offered = search.agentFits.filter(isAgentOffered)
  const agentFits = offered.length > 0 ? offered : search.agentFits
  const why = agentFits.some(({ withHeldOffers }) => withHeldOffers.misfits.length === 0)
    ? undefined
    : decisiveReason(search, agentFits)
  if (why === undefined) return null
  const facts = factsFor(why, agentFits)
  if (why === 'UnfulfilledConstraint') return { why, facts: { ...facts, ...constraintFacts(search, agentFits) } }
  return {
    why,
    facts: { ...facts, ...(why.startsWith('Insufficient') && shortageFacts(search, why, agentFits, facts)) },
  }
}
