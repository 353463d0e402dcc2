/**
 * Finds out why the cluster has no room for a waiting instance. The first check that returns a cause wins: `why` is its
 * code, and `facts` fill in its sentence. In `agentFits`, `free` is what the framework's roles may use, and `misfits`
 * are the unmet needs. `ifOffersReturn` has the same, counting the offers that others have `held` as free.
 */
import { ordinaryMilli, insufficientScalars } from '#model/demand.ts'
import { withoutLabels } from '#model/reservations.ts'
import { withoutVolumes, addResources, formatMilli, type Resources } from '#model/resources.ts'
import { SCALARS } from '#model/shortages.ts'
import { declinedOffersCause } from './declined.ts'
import { jointShortageFacts, withheldFacts } from './declineFacts.ts'
import { windowFacts } from './maintenance.ts'
import {
  allocatableToRoles,
  fitsIfOffersReturn,
  isOpenToRoles,
  isActive,
  canTakeInstance,
  type FitSearch,
} from './search.ts'
import { type Cause, firstCause } from './cause.ts'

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

/** The quota that keeps free resources from the framework in each of its roles. */
export function blockingQuota({ checkQuota, workload, demand }: FitSearch, free: Resources): Cause | null {
  const quotaCauses = workload.roles.map((role) => checkQuota(role, demand, free))
  return quotaCauses.every((quotaCause) => quotaCause !== null) ? (quotaCauses[0] ?? null) : null
}

/** Constraints that count the app's instances: any further agent may satisfy them, not only a certain one. */
const SPREAD_CONSTRAINT = /:(?:UNIQUE|MAX_PER|GROUP_BY)\b/

/** Cause if the instance fits only on agents that are not offered. */
function agentsUnavailable(search: FitSearch): Cause | null {
  const { moment, agentFits, workload } = search
  const withRoom = agentFits.filter(fitsIfOffersReturn)
  if (withRoom.some(isActive)) return null
  const example = withRoom.find(({ snapshot }) => snapshot.availability !== 'unreachable') ?? withRoom[0]
  if (!example) return null
  // The agent's return would not help a role that is at its limit.
  const quota = blockingQuota(search, example.ifOffersReturn.free)
  if (quota?.why === 'QuotaLimit') return quota
  const { agent, availability } = example.snapshot
  // The sentence also says what the active agents lack, and which of them only a constraint rules out.
  const active = agentFits.filter(isActive)
  const shortageElsewhere = jointShortageFacts(active)
  const excluded = active.find(({ misfits }) => misfits.length === 1 && misfits[0]?.reason === 'UnfulfilledConstraint')
  const needed = shortageElsewhere.constraint ?? ''
  // An unreachable agent may never return, so a constraint that rules out an active agent is the better cause.
  if (excluded && availability === 'unreachable' && SPREAD_CONSTRAINT.test(needed))
    return { why: 'UnfulfilledConstraint', facts: { agent: excluded.snapshot.agent, needed, unreachable: agent } }
  const facts = { agent, standing: availability, framework: workload.framework, count: withRoom.length }
  const maintenance = availability === 'maintenance' && windowFacts(moment, agent)
  const exclusion = excluded && { excluded: excluded.snapshot.agent }
  return { why: 'AgentsUnavailable', facts: { ...facts, ...shortageElsewhere, ...maintenance, ...exclusion } }
}

/** Cause if an agent would have room but for reservations of other roles. */
function otherRole({ agentFits, demand, workload: { roles }, misfitsOn }: FitSearch): Cause | null {
  if (agentFits.some(canTakeInstance)) return null
  const demandInAnyRole = { ...demand, acceptedRoles: null, avoidsGpuAgents: false, staysInRegion: false }
  for (const { snapshot, free, ifOffersReturn } of agentFits.filter(isActive)) {
    const isAllOpenToUs = snapshot.held.length === 0 && free.length === snapshot.freeInAnyRole.length
    if (isAllOpenToUs || insufficientScalars(demand, ifOffersReturn.free).length === 0) continue
    const unused = addResources(snapshot.freeInAnyRole, snapshot.held)
    // We retry with all reservations, except the labelled ones of our own roles: those belong to other instances.
    const usable = unused.filter(({ labels, role, revocable }) => !revocable && !(labels && isOpenToRoles(roles, role)))
    if (misfitsOn(snapshot, withoutVolumes(withoutLabels(usable)), demandInAnyRole).length > 0) continue
    const allocatable = allocatableToRoles(roles, unused)
    const otherRoles = [...new Set(unused.filter((entry) => !allocatable.includes(entry)).map(({ role }) => role))]
    return { why: 'OtherRole', facts: { agent: snapshot.agent, role: roles.join(', '), others: otherRoles.join(', ') } }
  }
  return null
}

/** Cause for batch tasks if one resource is short on every agent, and some agent would have enough when empty. */
function clusterFull(search: FitSearch): Cause | null {
  const { agentFits, demand, workload } = search
  const { kind, roles } = workload
  if (kind !== 'batch') return null
  const active = agentFits.filter(isActive)
  const free = active.map(({ ifOffersReturn }) => ifOffersReturn.free)
  const resource = SCALARS.find((name) => {
    const isEnough = (resources: Resources): boolean => ordinaryMilli(resources, name) >= demand.scalars[name]
    return !free.some(isEnough) && active.some((fit) => isEnough(allocatableToRoles(roles, fit.snapshot.total)))
  })
  if (resource === undefined) return null
  const offered = formatMilli(Math.max(...free.map((resources) => ordinaryMilli(resources, resource))))
  const facts = { resource, needed: formatMilli(demand.scalars[resource]), offered }
  return { why: 'ClusterFull', facts: { ...facts, ...withheldFacts(search, resource, offered) } }
}

/** Cause for agents with room that the allocator does not offer to the framework, or only in part because of a quota. */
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
    if (agentFit.misfits.length === 1 && agentFit.misfits[0]?.reason === 'Region') return { why: 'Region', facts }
  }
  // No agent has room, and the role's limit would not allow its use either.
  const quotaCause = blockingQuota(search, /* free */ [])
  return quotaCause?.why === 'QuotaLimit' ? quotaCause : null
}
