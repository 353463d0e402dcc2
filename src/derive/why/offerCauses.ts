/**
 * Finds out why a waiting instance gets no suitable offer. Each function checks one cause and returns it or null, and
 * the first in `CAUSES` wins. They read the result of testing each agent (`search.ts`), whose misfits are the unmet
 * needs. In a cause, `why` is its code, `facts` fill in its sentence, and `facts.how` selects a variant of the
 * sentence.
 */
import { withoutLabels } from '#model/reservations.ts'
import { withoutVolumes, addResources, formatMilli, type Resources, resourcesOf } from '#model/resources.ts'
import { SCALARS } from '#model/shortages.ts'
import { backoffCause } from './backoff.ts'
import { ordinaryMilli, insufficientScalars } from '#model/demand.ts'
import { declinedOffersCause, jointShortageFacts, withheldFacts } from './declined.ts'
import { type Cause, firstCause, machineStateAt } from './connections.ts'
import { windowFacts } from './maintenance.ts'
import { filtersOn, isReviveLost, isSuppressed, reviveFacts } from './refusals.ts'
import { allocatableToRoles, returningAgent } from './agentSnapshots.ts'
import { isAgentOffered, canTakeInstance, type FitSearch } from './search.ts'

/** Cause if the scheduler itself holds the launch back. */
export function schedulerThrottleCause({ moment, pending }: FitSearch): Cause | null {
  const { point, kind, framework, roles } = pending
  const delay = backoffCause(moment, pending)
  if (delay) return delay
  if (kind === 'marathon' && point && point.tokens <= 0) return { why: 'LaunchTokens', facts: { framework } }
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
  const held = search.agentFits.filter(
    (agentFit) => isAgentOffered(agentFit) && agentFit.withHeldOffers.misfits.length === 0,
  )
  const { agent, holders = [] } =
    held.find(({ withHeldOffers }) => !blockingQuota(search, withHeldOffers.free))?.candidate ?? {}
  return agent ? { why: 'HeldByOthers', facts: { agent, framework: holders.join(', ') } } : null
}

/** The quota that keeps free resources from the framework in each of its roles. */
function blockingQuota({ checkQuota, pending, demand }: FitSearch, free: Resources): Cause | null {
  const quotaCauses = pending.roles.map((role) => checkQuota(role, demand, free))
  return quotaCauses.every((quotaCause) => quotaCause !== null) ? (quotaCauses[0] ?? null) : null
}

function hiddenByFilter(search: FitSearch): Cause | null {
  const { moment, pending, agentFits } = search
  for (const agentFit of agentFits) {
    const { agent } = agentFit.candidate
    if (!canTakeInstance(agentFit) || blockingQuota(search, agentFit.free) || search.hardRefusal(agent)) continue
    // A filter matters only if it hides enough for an instance, and no such offer is out already.
    const isEnough = (text: string): boolean =>
      text !== '' && search.misfitsOn(agentFit.candidate, resourcesOf(text)).length === 0
    if (isEnough(agentFit.candidate.offered)) continue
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
  const withRoom = agentFits.filter(({ withHeldOffers }) => withHeldOffers.misfits.length === 0)
  if (withRoom.some(isAgentOffered)) return null
  const first = withRoom.find(({ candidate }) => candidate.standing !== 'unreachable') ?? withRoom[0]
  if (!first) return null
  // The agent's return would not help a role that is at its limit.
  const quota = blockingQuota(search, first.withHeldOffers.free)
  if (quota?.why === 'QuotaLimit') return quota
  const { agent, standing } = first.candidate
  const active = agentFits.filter(isAgentOffered)
  const rest = jointShortageFacts(active)
  const excluded = active.find(({ misfits }) => misfits.length === 1 && misfits[0]?.reason === 'UnfulfilledConstraint')
  const needed = rest.constraint ?? ''
  if (excluded && standing === 'unreachable' && SPREADS.test(needed))
    return { why: 'UnfulfilledConstraint', facts: { agent: excluded.candidate.agent, needed, unreachable: agent } }
  const facts = { agent, standing, framework: pending.framework, count: withRoom.length, ...rest }
  const window = standing === 'maintenance' && windowFacts(moment, agent)
  return {
    why: 'AgentsUnavailable',
    facts: { ...facts, ...window, ...(excluded && { excluded: excluded.candidate.agent }) },
  }
}

/** Cause if the agent that had an instance's reservation is gone, or was offered to Marathon without it. */
function reservationMissing({ pending: { bound, point }, agentFits: [agentFit] }: FitSearch): Cause | null {
  if (!bound?.agent || agentFit?.candidate.total.some(({ labels }) => labels?.includes(bound.instance))) return null
  const isSeen = !agentFit || point?.offers?.some(({ agent }) => agent === bound.agent)
  return isSeen ? { why: 'NoCorrespondingReservationFound', facts: { agent: bound.agent } } : null
}

/** Cause if an agent would have room but for reservations of other roles. */
function otherRole({ agentFits, demand, pending, misfitsOn }: FitSearch): Cause | null {
  if (agentFits.some(canTakeInstance)) return null
  const anyRole = { ...demand, accepted: null, sparesGpus: false, staysInRegion: false }
  const found = agentFits.find(({ candidate, free, withHeldOffers }) => {
    if (candidate.held.length === 0 && free.length === candidate.unused.length) return false
    // Offered resources are included, because their owners may return them.
    const unused = addResources(candidate.unused, candidate.held).filter(({ revocable }) => !revocable)
    // Labelled reservations of the pending workload's own roles are held for its other instances.
    const own = allocatableToRoles(pending.roles, unused, true)
    const all = withoutVolumes(withoutLabels(unused.filter((entry) => !entry.labels || !own.includes(entry))))
    const hasEnoughScalars = insufficientScalars(demand, withHeldOffers.free).length === 0
    return candidate.standing === 'active' && !hasEnoughScalars && misfitsOn(candidate, all, anyRole).length === 0
  })
  if (!found) return null
  const allUnused = addResources(found.candidate.unused, found.candidate.held)
  const allocatable = allocatableToRoles(pending.roles, allUnused)
  const owners = [...new Set(allUnused.flatMap((entry) => (allocatable.includes(entry) ? [] : [entry.role])))]
  const facts = { agent: found.candidate.agent, role: pending.roles.join(', '), others: owners.join(', ') }
  return { why: 'OtherRole', facts }
}

/** Cause if one resource is short on every agent, and some agent would have enough of it without its tasks. */
function clusterFull(search: FitSearch): Cause | null {
  const { agentFits, demand, pending } = search
  const active = pending.kind === 'batch' ? agentFits.filter(isAgentOffered) : []
  const resource = SCALARS.find(
    (name) =>
      active.every(({ withHeldOffers }) => ordinaryMilli(withHeldOffers.free, name) < demand.scalars[name]) &&
      active.some(
        ({ candidate }) =>
          ordinaryMilli(allocatableToRoles(pending.roles, candidate.total), name) >= demand.scalars[name],
      ),
  )
  if (resource === undefined) return null
  const offered = formatMilli(
    Math.max(...active.map(({ withHeldOffers }) => ordinaryMilli(withHeldOffers.free, resource))),
  )
  const facts = { resource, needed: formatMilli(demand.scalars[resource]), offered }
  return { why: 'ClusterFull', facts: { ...facts, ...withheldFacts(search, resource, offered) } }
}

/**
 * Cause for agents with room that the allocator does not offer to the framework, or offers without the resources
 * that a quota forbids.
 */
function refusedByAllocator(search: FitSearch): Cause | null {
  const { agentFits, demand, pending } = search
  for (const agentFit of agentFits) {
    if (!isAgentOffered(agentFit) || insufficientScalars(demand, agentFit.withHeldOffers.free).length > 0) continue
    const { agent, site } = agentFit.candidate
    const facts = { agent, framework: pending.framework, ...(site.region !== null && { region: site.region }) }
    const hard = search.hardRefusal(agent)
    if (hard) return { why: hard, facts }
    const quotaCause = blockingQuota(search, agentFit.withHeldOffers.free)
    if (quotaCause) return { ...quotaCause, facts: { ...quotaCause.facts, agent } }
    if (agentFit.misfits.length === 1 && agentFit.misfits[0]?.reason === 'Region') return { why: 'Region', facts }
  }
  // No agent has room, and the role's limit would not allow its use either.
  const quotaCause = blockingQuota(search, [])
  return quotaCause?.why === 'QuotaLimit' ? quotaCause : null
}

/** Causes that remain when the scheduler requests offers again. */
const LASTING = [heldByOthers, agentsUnavailable, otherRole, clusterFull, refusedByAllocator, declinedOffersCause]
const CAUSES = [
  allocatorPaused,
  schedulerThrottleCause,
  agentsReregistering,
  reservationMissing,
  heldByOthers,
  hiddenByFilter,
  ...LASTING.slice(1),
]

/** Causes that end when the scheduler requests offers again. */
const TRANSIENT: ReadonlySet<string> = new Set(['OffersSuppressed', 'Filtered'])

/** Cause for missing offers, or null if nothing prevents the next one from being used. */
export function offerCause(search: FitSearch): Cause | null {
  const cause = firstCause(CAUSES, search)
  const isAboutVolume = cause?.why === 'AgentsUnavailable' || cause?.why === 'UnfulfilledConstraint'
  if (isAboutVolume && search.pending.bound) return { ...cause, facts: { ...cause.facts, how: 'volume' } }
  if (cause && !TRANSIENT.has(cause.why)) return cause
  // If a program fails repeatedly, the failure is the cause, also in the seconds between delay and launch.
  const failed = backoffCause(search.moment, search.pending, true)
  return failed && search.agentFits.length > 0 && !lastingCause(search) ? failed : cause
}

/** Cause that no request for offers would end, as for an app that is not submitted yet. */
export function lastingCause(search: FitSearch): Cause | null {
  return firstCause(LASTING, search)
}
