/**
 * Finds out why a waiting instance gets no suitable offer. Each function checks one cause and returns it or null, and
 * the first in `CAUSES` wins. In a cause, `why` is its code, `facts` fill in its sentence, and `facts.how` selects a
 * variant of the sentence.
 *
 * Each agent has been tested for room (`agentFits`): `free` is what the framework's roles may use, and `misfits` are
 * the unmet needs. `ifOffersReturn` has the same, counting the offers that other frameworks have `held` as free.
 */
import { withoutLabels } from '#model/reservations.ts'
import { withoutVolumes, addResources, formatMilli, type Resources, resourcesOf } from '#model/resources.ts'
import { SCALARS } from '#model/shortages.ts'
import { backoffCause } from './backoff.ts'
import { ordinaryMilli, insufficientScalars } from '#model/demand.ts'
import { declinedOffersCause } from './declined.ts'
import { jointShortageFacts, withheldFacts } from './declineFacts.ts'
import { type Cause, firstCause, machineStateAt } from './connections.ts'
import { windowFacts } from './maintenance.ts'
import { filtersOn, isReviveLost, isSuppressed, reviveFacts } from './refusals.ts'
import { returningAgent } from './agentSnapshots.ts'
import {
  allocatableToRoles,
  fitsIfOffersReturn,
  isOpenToRoles,
  isActive,
  canTakeInstance,
  type FitSearch,
} from './search.ts'

/** Cause if the scheduler itself holds the launch back. */
export function schedulerThrottleCause({ moment, pending }: FitSearch): Cause | null {
  const { appState, kind, framework, roles } = pending
  const delay = backoffCause(moment, pending)
  if (delay) return delay
  if (kind === 'marathon' && appState && appState.tokens <= 0) return { why: 'LaunchTokens', facts: { framework } }
  if (!isSuppressed(moment, framework, roles)) return null
  const [role = '*'] = roles
  const lost = isReviveLost(moment, framework, role) && ({ how: 'lost' } as const)
  return { why: 'OffersSuppressed', facts: { framework, ...reviveFacts(moment, framework, role), ...lost } }
}

/** Cause for a restarted master: with a quota, it makes no offers before most agents have re-registered. */
function allocatorPaused({ moment }: FitSearch): Cause | null {
  const { state } = machineStateAt(moment, 'allocator')
  return state !== null && /[pP]aused/.test(state) ? { why: 'NoOffers', facts: { how: 'recovers' } } : null
}

/** Cause in the moments after the master's restart in which it knows no agent with room, and not all agents. */
function agentsReregistering({ moment, agentFits }: FitSearch): Cause | null {
  const agent = agentFits.some(canTakeInstance) ? undefined : returningAgent(moment)
  return agent === undefined ? null : { why: 'NoOffers', facts: { agent, how: 'returning' } }
}

/** Cause if no agent has room, but one would if other frameworks returned their offers. */
function heldByOthers(search: FitSearch): Cause | null {
  if (search.agentFits.some(canTakeInstance)) return null
  const withRoom = search.agentFits.filter(isActive).filter(fitsIfOffersReturn)
  const found = withRoom.find(({ ifOffersReturn }) => !blockingQuota(search, ifOffersReturn.free))?.snapshot
  return found ? { why: 'HeldByOthers', facts: { agent: found.agent, framework: found.holders.join(', ') } } : null
}

/** The quota that keeps free resources from the framework in each of its roles. */
function blockingQuota({ checkQuota, pending, demand }: FitSearch, free: Resources): Cause | null {
  const quotaCauses = pending.roles.map((role) => checkQuota(role, demand, free))
  return quotaCauses.every((quotaCause) => quotaCause !== null) ? (quotaCauses[0] ?? null) : null
}

function hiddenByFilter(search: FitSearch): Cause | null {
  const { moment, pending, agentFits } = search
  for (const agentFit of agentFits) {
    const { agent } = agentFit.snapshot
    if (!canTakeInstance(agentFit) || blockingQuota(search, agentFit.free) || search.hardRefusal(agent)) continue
    // A filter matters only if it hides enough for an instance, and no such offer is out already.
    const isEnough = (text: string): boolean =>
      text !== '' && search.misfitsOn(agentFit.snapshot, resourcesOf(text)).length === 0
    if (isEnough(agentFit.snapshot.ownOffer)) continue
    const filters = pending.roles.flatMap((role) => filtersOn(moment, pending.framework, role, agent))
    const filter = filters.find(({ resources }) => isEnough(resources))
    if (!filter) continue
    const { framework, role, untilMs } = filter
    return { why: 'Filtered', facts: { agent, framework, untilMs, ...reviveFacts(moment, framework, role, untilMs) } }
  }
  return null
}

/** Constraints that count the app's instances: any further agent may satisfy them, not only a certain one. */
const SPREADS = /:(?:UNIQUE|MAX_PER|GROUP_BY)\b/

/**
 * Cause if the instance fits only on agents that are not offered. Of an unreachable agent the master does not know
 * whether it returns; if a constraint that spreads instances excludes an agent with room, that is the cause.
 */
function agentsUnavailable(search: FitSearch): Cause | null {
  const { moment, agentFits, pending } = search
  const withRoom = agentFits.filter(fitsIfOffersReturn)
  if (withRoom.some(isActive)) return null
  const first = withRoom.find(({ snapshot }) => snapshot.availability !== 'unreachable') ?? withRoom[0]
  if (!first) return null
  // The agent's return would not help a role that is at its limit.
  const quota = blockingQuota(search, first.ifOffersReturn.free)
  if (quota?.why === 'QuotaLimit') return quota
  const { agent, availability } = first.snapshot
  const active = agentFits.filter(isActive)
  const shortageElsewhere = jointShortageFacts(active)
  const excluded = active.find(({ misfits }) => misfits.length === 1 && misfits[0]?.reason === 'UnfulfilledConstraint')
  const needed = shortageElsewhere.constraint ?? ''
  if (excluded && availability === 'unreachable' && SPREADS.test(needed))
    return { why: 'UnfulfilledConstraint', facts: { agent: excluded.snapshot.agent, needed, unreachable: agent } }
  const facts = {
    agent,
    standing: availability,
    framework: pending.framework,
    count: withRoom.length,
    ...shortageElsewhere,
  }
  const window = availability === 'maintenance' && windowFacts(moment, agent)
  return {
    why: 'AgentsUnavailable',
    facts: { ...facts, ...window, ...(excluded && { excluded: excluded.snapshot.agent }) },
  }
}

/** Cause if the agent that had an instance's reservation is gone, or was offered to Marathon without it. */
function reservationMissing({ pending, agentFits }: FitSearch): Cause | null {
  if (!pending.awaitingReservation?.agent) return null
  const { agent, instance } = pending.awaitingReservation
  const snapshot = agentFits.find((fit) => fit.snapshot.agent === agent)?.snapshot
  if (snapshot?.total.some(({ labels }) => labels?.includes(instance))) return null
  const wasOffered = pending.appState?.offers?.some((offer) => offer.agent === agent)
  return !snapshot || wasOffered ? { why: 'NoCorrespondingReservationFound', facts: { agent } } : null
}

/** Cause if an agent would have room but for reservations of other roles. */
function otherRole({ agentFits, demand, pending, misfitsOn }: FitSearch): Cause | null {
  if (agentFits.some(canTakeInstance)) return null
  const anyRole = { ...demand, accepted: null, sparesGpus: false, staysInRegion: false }
  const found = agentFits.find(({ snapshot, free, ifOffersReturn }) => {
    const isAllOpenToUs = snapshot.held.length === 0 && free.length === snapshot.freeInAnyRole.length
    if (isAllOpenToUs) return false
    // Held offers count, because they may be returned. Labelled reservations of our roles belong to other instances.
    const notInUse = addResources(snapshot.freeInAnyRole, snapshot.held)
      .filter(({ revocable }) => !revocable)
      .filter(({ labels, role }) => !(labels && isOpenToRoles(pending.roles, role)))
    const all = withoutVolumes(withoutLabels(notInUse))
    const hasEnoughScalars = insufficientScalars(demand, ifOffersReturn.free).length === 0
    return snapshot.availability === 'active' && !hasEnoughScalars && misfitsOn(snapshot, all, anyRole).length === 0
  })
  if (!found) return null
  const allUnused = addResources(found.snapshot.freeInAnyRole, found.snapshot.held)
  const allocatable = allocatableToRoles(pending.roles, allUnused)
  const owners = [...new Set(allUnused.flatMap((entry) => (allocatable.includes(entry) ? [] : [entry.role])))]
  const facts = { agent: found.snapshot.agent, role: pending.roles.join(', '), others: owners.join(', ') }
  return { why: 'OtherRole', facts }
}

/** Cause for batch tasks if one resource is short on every agent, and some agent would have enough when empty. */
function clusterFull(search: FitSearch): Cause | null {
  const { agentFits, demand, pending } = search
  if (pending.kind !== 'batch') return null
  const active = agentFits.filter(isActive)
  const free = active.map(({ ifOffersReturn }) => ifOffersReturn.free)
  const resource = SCALARS.find((name) => {
    const isEnough = (resources: Resources): boolean => ordinaryMilli(resources, name) >= demand.scalars[name]
    return !free.some(isEnough) && active.some((fit) => isEnough(allocatableToRoles(pending.roles, fit.snapshot.total)))
  })
  if (resource === undefined) return null
  const offered = formatMilli(Math.max(...free.map((resources) => ordinaryMilli(resources, resource))))
  const facts = { resource, needed: formatMilli(demand.scalars[resource]), offered }
  return { why: 'ClusterFull', facts: { ...facts, ...withheldFacts(search, resource, offered) } }
}

/** Cause for agents with room that the allocator does not offer to the framework, or only in part because of a quota. */
function refusedByAllocator(search: FitSearch): Cause | null {
  const { agentFits, demand, pending } = search
  for (const agentFit of agentFits) {
    if (!isActive(agentFit) || insufficientScalars(demand, agentFit.ifOffersReturn.free).length > 0) continue
    const { agent, site } = agentFit.snapshot
    const facts = { agent, framework: pending.framework, ...(site.region !== null && { region: site.region }) }
    const hard = search.hardRefusal(agent)
    if (hard) return { why: hard, facts }
    const quotaCause = blockingQuota(search, agentFit.ifOffersReturn.free)
    if (quotaCause) return { ...quotaCause, facts: { ...quotaCause.facts, agent } }
    if (agentFit.misfits.length === 1 && agentFit.misfits[0]?.reason === 'Region') return { why: 'Region', facts }
  }
  // No agent has room, and the role's limit would not allow its use either.
  const quotaCause = blockingQuota(search, [])
  return quotaCause?.why === 'QuotaLimit' ? quotaCause : null
}

const NO_ROOM_CAUSES = [agentsUnavailable, otherRole, clusterFull, refusedByAllocator, declinedOffersCause]
const CAUSES = [
  allocatorPaused,
  schedulerThrottleCause,
  agentsReregistering,
  reservationMissing,
  heldByOthers,
  hiddenByFilter,
  ...NO_ROOM_CAUSES,
]

/** Causes that end when the scheduler requests offers again. */
const TRANSIENT: ReadonlySet<string> = new Set(['OffersSuppressed', 'Filtered'])

/** Cause for missing offers, or null if nothing prevents the next one from being used. */
export function offerCause(search: FitSearch): Cause | null {
  const cause = firstCause(CAUSES, search)
  const isAboutVolume = cause?.why === 'AgentsUnavailable' || cause?.why === 'UnfulfilledConstraint'
  if (isAboutVolume && search.pending.awaitingReservation) return { ...cause, facts: { ...cause.facts, how: 'volume' } }
  if (cause && !TRANSIENT.has(cause.why)) return cause
  // If a program fails repeatedly, the failure is the cause, also in the seconds between delay and launch.
  const recentBackoff = backoffCause(search.moment, search.pending, { isOver: true })
  return recentBackoff && search.agentFits.length > 0 && !noRoomCause(search) ? recentBackoff : cause
}

/** Why the cluster has no room for the instance, even if the scheduler asks for offers and has no filters. */
export function noRoomCause(search: FitSearch): Cause | null {
  return firstCause([heldByOthers, ...NO_ROOM_CAUSES], search)
}
