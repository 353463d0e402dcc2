/**
 * Finds out why the cluster has no room for a waiting instance. Each check returns null or a cause: a code (`why`) and
 * the `facts` for its sentence. For each agent, `agentFits` has what is `free` for our framework's roles and the unmet
 * needs (`misfits`), both as they are now and `ifOffersReturn`: if other frameworks gave up their offers.
 */
import { partitionPoint } from '#base/search.ts'
import { ordinaryMilli, insufficientScalars } from '#model/demand.ts'
import { withoutLabels } from '#model/reservations.ts'
import { withoutVolumes, addResources, formatMilli, type Resource, type Resources } from '#model/resources.ts'
import { insufficientResource, SCALARS, type ScalarName } from '#model/shortages.ts'
import type { WhyFacts } from '#model/whyFacts.ts'
import { stateInMaster } from './connections.ts'
import { declinedOffersCause } from './declined.ts'
import { missingPortFacts, unacceptedRoleFacts, unmetNeedsFacts, withheldFacts } from './declineFacts.ts'
import { windowFacts } from './maintenance.ts'
import { demandOfMany } from './packing.ts'
import {
  acceptingAnyRole,
  allocatableToRoles,
  fitsIfOffersReturn,
  isOpenToRoles,
  isActive,
  canTakeInstance,
} from './search.ts'
import type { AgentFit, FitSearch } from './search.ts'
import { type Cause, firstCause } from './cause.ts'

/** In order of priority. `heldByOthers` comes first, but is apart because offerCauses.ts inserts a check after it. */
export const NO_ROOM_CAUSES = [agentsUnavailable, otherRole, clusterFull, refusedByAllocator, declinedOffersCause]

/** Why the cluster has no room for the instance, even if the scheduler asks for offers and has no filters. */
export function noRoomCause(search: FitSearch): Cause | null {
  return firstCause([heldByOthers, ...NO_ROOM_CAUSES], search)
}

/** Cause if no agent has room, but one would if other frameworks returned their offers. */
export function heldByOthers(search: FitSearch): Cause | null {
  if (search.agentFits.some(canTakeInstance)) return null
  const withRoom = search.agentFits.filter(isActive).filter(fitsIfOffersReturn)
  const found = withRoom.find(({ ifOffersReturn }) => !blockingQuota(search, ifOffersReturn.free))?.snapshot
  return found ? { why: 'HeldByOthers', facts: { agent: found.agent, framework: found.holders.join(', ') } } : null
}

/** Cause if quotas keep these resources from all of the framework's roles. It names the first role's quota. */
export function blockingQuota({ checkQuota, workload, demand }: FitSearch, free: Resources): Cause | null {
  const quotaCauses = workload.roles.map((role) => checkQuota(role, demand, free))
  return quotaCauses.every((quotaCause) => quotaCause !== null) ? (quotaCauses[0] ?? null) : null
}

/**
 * Cause if a limit allows some of BCS' missing instances, but not all. BCS keeps its offers, which count against the
 * limit, so the rest of the quota may be tied up in pieces that are too small for any instance.
 */
export function tightLimitOfBcs(search: FitSearch): Cause | null {
  const { workload, demand, agentFits } = search
  if (workload.kind !== 'bcs') return null
  const missing = workload.awaitingOfferCount
  const free = agentFits.flatMap((fit) => fit.free)
  const quotaFor = (count: number) => blockingQuota({ ...search, demand: demandOfMany(demand, count) }, free)
  const allowed = partitionPoint(0, missing, (count) => quotaFor(count + 1) === null)
  const cause = allowed < missing ? quotaFor(allowed + 1) : null
  if (cause?.why !== 'QuotaLimit') return null
  const { how: _how, ...facts } = cause.facts
  const needed = formatMilli(demand.scalars[facts.resource as ScalarName])
  return { why: 'QuotaLimit', facts: { ...facts, needed, allowed, missing } }
}

/** Constraints that spread an app's instances, so that a new agent could satisfy them as well as a lost one. */
const SPREAD_CONSTRAINT = /:(?:UNIQUE|MAX_PER|GROUP_BY)\b/

const failsOnly = ({ misfits }: AgentFit, reason: string) => misfits.length === 1 && misfits[0]?.reason === reason

/** Cause if the instance fits only on agents that are not offered, such as unreachable or draining ones. */
function agentsUnavailable(search: FitSearch): Cause | null {
  const { moment, agentFits, workload } = search
  const withRoom = agentFits.filter(fitsIfOffersReturn)
  const example = withRoom.find(({ snapshot }) => snapshot.availability !== 'unreachable') ?? withRoom[0]
  if (!example || withRoom.some(isActive)) return null
  const { agent, availability } = example.snapshot
  // If a quota would withhold the agent, its return would not help. The headroom includes only registered agents.
  const quota = blockingQuota(search, example.ifOffersReturn.free)
  const isRegistered = stateInMaster(moment, 'agent', agent).state?.startsWith('registered')
  if (quota && (quota.why === 'QuotaLimit' || isRegistered)) return quota
  // An unreachable agent may never return. So if only a spread constraint excludes an active agent, we blame that.
  const active = agentFits.filter(isActive)
  const { together, ...unmetConstraints } = unmetNeedsFacts(active) // The resources and constraints that rule them out.
  // More resources would not help on an agent that a constraint excludes as well.
  const isAnyAllowed = active.some(({ misfits }) => misfits.every(({ reason }) => reason !== 'UnfulfilledConstraint'))
  const unmetOnActive = { ...(together && isAnyAllowed && { together }), ...unmetConstraints }
  const { constraint = '' } = unmetOnActive
  const excluded = active.find((fit) => failsOnly(fit, 'UnfulfilledConstraint'))
  const excludedAgent = excluded?.snapshot.agent
  const agents = availability === 'unreachable' ? withRoom.map(({ snapshot }) => snapshot.agent).sort() : []
  const several = agents.length > 1 && { agents }
  if (excludedAgent && availability === 'unreachable' && SPREAD_CONSTRAINT.test(constraint))
    return {
      why: 'UnfulfilledConstraint',
      facts: { agent: excludedAgent, needed: constraint, unreachable: agent, ...several },
    }
  const facts = { agent, ...several, standing: availability, framework: workload.framework }
  const maintenance = availability === 'maintenance' ? windowFacts(moment, agent) : {}
  const variant = availability === 'ignored' ? ({ how: 'domain' } as const) : {}
  const exclusion = excludedAgent ? { excluded: excludedAgent, excludedBy: excluded.misfits[0]?.needed ?? '' } : {}
  return { why: 'AgentsUnavailable', facts: { ...facts, ...unmetOnActive, ...maintenance, ...variant, ...exclusion } }
}

/** Cause if an agent is short of resources, but would have room if the reservations of other roles could be used. */
function otherRole(search: FitSearch): Cause | null {
  if (search.agentFits.some(canTakeInstance)) return null
  const snapshot = search.agentFits.find((fit) => isActive(fit) && needsOtherRoles(search, fit))?.snapshot
  // If the app declines resources that it is offered, its accepted roles are the nearer cause.
  if (!snapshot || unacceptedRoleFacts(search, search.agentFits.filter(isActive)).unaccepted) return null
  const { roles } = search.workload
  const { agent, freeInAnyRole, held: offeredToOthers } = snapshot
  const unused = addResources(freeInAnyRole, offeredToOthers)
  const ours = allocatableToRoles(roles, unused)
  const otherRoles = [...new Set(unused.filter((entry) => !ours.includes(entry)).map(({ role }) => role))]
  return {
    why: 'OtherRole',
    facts: { agent, role: roles.join(', '), others: otherRoles.join(', '), ...missingPortFacts(search) },
  }
}

/** Whether the framework's roles have too little of a scalar or too few ports, whichever of them the app accepts. */
function isShortInOwnRoles({ demand, misfitsOn }: FitSearch, { snapshot, ifOffersReturn }: AgentFit): boolean {
  const { free, misfits } = ifOffersReturn
  const lacksPorts = (list: typeof misfits): boolean => list.some(({ reason }) => reason === 'InsufficientPorts')
  if (insufficientScalars(demand, free).length > 0) return true
  return lacksPorts(misfits) && lacksPorts(misfitsOn(snapshot, free, acceptingAnyRole(demand)))
}

/** Whether the instance fits on this agent only if it may also use what is reserved for other roles. */
function needsOtherRoles(search: FitSearch, fit: AgentFit): boolean {
  const { demand, workload, misfitsOn } = search
  const { freeInAnyRole, held: offeredToOthers } = fit.snapshot
  // `fit.free` is the subset of `freeInAnyRole` that our roles may use, so equal lengths mean equal lists.
  const isAllOurs = fit.free.length === freeInAnyRole.length && offeredToOthers.length === 0
  if (isAllOurs || !isShortInOwnRoles(search, fit)) return false
  // A reservation with labels in one of our own roles belongs to another of Marathon's instances, so it stays excluded.
  const isUsable = ({ labels, role, revocable }: Resource) =>
    !revocable && !(labels && isOpenToRoles(workload.roles, role))
  const usable = withoutVolumes(withoutLabels(addResources(freeInAnyRole, offeredToOthers).filter(isUsable)))
  // We ask only about room, so we lift Marathon's own rules on roles, GPU agents and regions.
  const lenientDemand = { ...demand, acceptedRoles: null, avoidsGpuAgents: false, staysInRegion: false }
  return misfitsOn(fit.snapshot, usable, lenientDemand).length === 0
}

/** Cause for batch tasks if one resource is short on every agent, and some agent would have enough when empty. */
function clusterFull(search: FitSearch): Cause | null {
  const { agentFits, demand, workload } = search
  const { kind, roles } = workload
  if (kind !== 'batch') return null
  // A role that has used up its limit would not get the room that others free.
  const quota = blockingQuota(search, /* free */ [])
  if (quota?.why === 'QuotaLimit' && quota.facts.how !== 'large') return null
  const active = agentFits.filter(isActive)
  const free = active.map(({ ifOffersReturn }) => ifOffersReturn.free)
  // `ordinaryMilli` sums a resource in thousandths, leaving out revocable resources and path or mount disks.
  const resource = SCALARS.find((name) => {
    const isEnough = (resources: Resources): boolean => ordinaryMilli(resources, name) >= demand.scalars[name]
    return !free.some(isEnough) && active.some((fit) => isEnough(allocatableToRoles(roles, fit.snapshot.total)))
  })
  if (resource === undefined) return null
  const offered = formatMilli(Math.max(...free.map((resources) => ordinaryMilli(resources, resource))))
  const needed = formatMilli(demand.scalars[resource])
  // `withheldFacts` names an agent that has more than that unused, but reserved for or offered to others.
  return { why: 'ClusterFull', facts: { resource, needed, offered, ...withheldFacts(search, resource, offered) } }
}

/** `alsoShort`: the resources besides that of a shortage of which no active agent has enough free. */
export function otherShortageFacts({ agentFits, demand }: FitSearch, { why, facts }: Cause): WhyFacts {
  const named = why === 'ClusterFull' ? facts.resource : insufficientResource(why)
  const free = agentFits.filter(isActive).map(({ ifOffersReturn }) => ifOffersReturn.free)
  if (!named || facts.together || free.length === 0) return {}
  const needs = SCALARS.filter(
    (name) => name !== named && free.every((resources) => ordinaryMilli(resources, name) < demand.scalars[name]),
  ).map((name) => `${name}:${formatMilli(demand.scalars[name])}`)
  return needs.length > 0 ? { alsoShort: needs.join(';') } : {}
}

/** Cause if an agent has room, but the allocator does not offer it, or offers only a part because of a quota. */
function refusedByAllocator(search: FitSearch): Cause | null {
  const { agentFits, demand, workload } = search
  for (const agentFit of agentFits) {
    if (!isActive(agentFit) || insufficientScalars(demand, agentFit.ifOffersReturn.free).length > 0) continue
    const { agent, site } = agentFit.snapshot
    const facts = { agent, framework: workload.framework, ...(site.region !== null && { region: site.region }) }
    const veto = search.allocatorVeto(agent)
    if (veto) return { why: veto, facts }
    const quotaCause = blockingQuota(search, agentFit.ifOffersReturn.free)
    if (quotaCause) return { ...quotaCause, facts: { ...quotaCause.facts, agent } }
    if (failsOnly(agentFit, 'Region')) return { why: 'Region', facts }
  }
  // A role that is at its quota limit gets nothing even if room appears, so the limit is a cause on any agent.
  const quotaCause = blockingQuota(search, /* free */ [])
  return quotaCause?.why === 'QuotaLimit' ? quotaCause : null
}
