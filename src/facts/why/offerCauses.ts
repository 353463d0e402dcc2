/**
 * Finds out why a waiting app (`workload`) gets no suitable offer at a `moment` of the run. A cause's `why` is its
 * code, `facts` fill in its sentence, and `facts.how` selects a variant. The `search` for room has an entry in
 * `agentFits` for each agent, with its state (`snapshot`). A misfit is a need of an instance that an agent fails.
 */
import { greatest } from 'd3'
import { resourcesOf } from '#model/resources.ts'
import { activeFilters, type DeclineFilter } from '../history/filters.ts'
import { backoffCause, wasDelayedAt } from './backoff.ts'
import { recordedStateAt } from './connections.ts'
import { launchCause } from './launchCause.ts'
import { unhandledReviveMs } from '../history/suppression.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { isReviveLost, isSuppressed, reviveFacts } from './refusals.ts'
import { returningAgent } from './agentSnapshots.ts'
import { type AgentFit, canTakeInstance, type FitSearch } from './search.ts'
import { NO_ROOM_CAUSES, noRoomCause, heldByOthers, blockingQuota } from './roomCauses.ts'
import { type Cause, firstCause } from './cause.ts'

/** In order of precedence. */
const CAUSE_FINDERS = [
  allocatorPaused,
  schedulerThrottleCause,
  agentsReregistering,
  reservationMissing,
  heldByOthers,
  hiddenByFilter,
  ...NO_ROOM_CAUSES,
]

/** Cause for missing offers, or null if nothing prevents the next one from being used. */
export function offerCause(search: FitSearch): Cause | null {
  const cause = firstCause(CAUSE_FINDERS, search)
  // A scheduler declines or suppresses offers during a backoff (its launch delay after a failure). Until it has asked
  // for offers again, the wait is an after-effect, so we report the backoff.
  const mayFollowBackoff = !cause || cause.why === 'OffersSuppressed' || cause.why === 'Filtered'
  return mayFollowBackoff ? (recentBackoff(search, cause) ?? cause) : withVolumeVariant(cause, search)
}

/** An instance with a persistent volume can use only the agent with its reservation, and the sentence must say so. */
function withVolumeVariant(cause: Cause, search: FitSearch): Cause {
  const isAgentRuledOut = cause.why === 'AgentsUnavailable' || cause.why === 'UnfulfilledConstraint'
  if (!isAgentRuledOut || !search.workload.instanceWithReservation) return cause
  return { ...cause, facts: { ...cause.facts, how: 'volume' } }
}

/** A backoff that has just ended. Null if there is none, or if the instance would be waiting without it too. */
function recentBackoff(search: FitSearch, cause: Cause | null): Cause | null {
  const { moment, workload } = search
  const backoff = backoffCause(moment, workload, { justEnded: true })
  if (!backoff || cause?.facts.how === 'lost' || search.agentFits.length === 0 || noRoomCause(search)) return null
  // The request for offers may be stuck behind an ACCEPT.
  if (launchCause(moment, workload)?.facts.how === 'unheard') return null
  if (cause?.why !== 'Filtered') return backoff
  const isFilteredAnyway = (fit: AgentFit): boolean =>
    blockingFilters(search, fit).some(({ answerOrdinal }) => !wasDelayedAt(moment, workload, answerOrdinal))
  return search.agentFits.filter(canTakeInstance).every(isFilteredAnyway) ? null : backoff
}

/** A request for offers that is on its way ends the wait before any that is planned. */
function awaitedReviveFacts(moment: TraceMoment, framework: string, role: string, untilMs?: number): Cause['facts'] {
  const revivesAtMs = unhandledReviveMs(moment, framework, role)
  if (revivesAtMs === undefined || isReviveLost(moment, framework, role))
    return reviveFacts(moment, framework, role, untilMs)
  return { how: 'revives', revivesAtMs }
}

/** Cause if the scheduler itself holds the launch back: by a backoff, a lack of launch tokens, or suppressed offers. */
export function schedulerThrottleCause({ moment, workload }: FitSearch): Cause | null {
  const { appState, kind, framework, roles } = workload
  const backoff = backoffCause(moment, workload)
  if (backoff) return backoff
  const isLaunchRateLimited = kind === 'marathon' && appState && appState.tokens <= 0
  if (isLaunchRateLimited) return { why: 'LaunchTokens', facts: { framework } }
  if (!isSuppressed(moment, framework, roles)) return null
  const [role = '*'] = roles
  const facts = { framework, ...awaitedReviveFacts(moment, framework, role) }
  return { why: 'OffersSuppressed', facts: isReviveLost(moment, framework, role) ? { ...facts, how: 'lost' } : facts }
}

/** Cause for a restarted master: with a quota, it makes no offers before most agents have re-registered. */
function allocatorPaused({ moment }: FitSearch): Cause | null {
  const { state } = recordedStateAt(moment, 'allocator') // `queuedPaused` is paused with an allocation run queued.
  return state === 'paused' || state === 'queuedPaused' ? { why: 'NoOffers', facts: { how: 'recovers' } } : null
}

/** Cause if no registered agent has room, and another agent has yet to re-register with a restarted master. */
function agentsReregistering({ moment, agentFits }: FitSearch): Cause | null {
  const agent = agentFits.some(canTakeInstance) ? undefined : returningAgent(moment)
  return agent === undefined ? null : { why: 'NoOffers', facts: { agent, how: 'returning' } }
}

/** The framework's own filters that keep the allocator from offering an agent on which the instance fits. */
function blockingFilters(search: FitSearch, { snapshot, free }: AgentFit): readonly DeclineFilter[] {
  const { moment, workload } = search
  const { agent, offeredToSelf: currentOffer } = snapshot
  const fitsInstance = (resourcesText: string): boolean =>
    resourcesText !== '' && search.misfitsOn(snapshot, resourcesOf(resourcesText)).length === 0
  // No filter is to blame if a quota or another allocator rule withholds the agent, or if enough is on offer.
  if (blockingQuota(search, free) || search.allocatorVeto(agent) || fitsInstance(currentOffer)) return []
  return workload.roles
    .flatMap((role) => activeFilters(moment, workload.framework, role, agent))
    .filter(({ declined, installedOrdinal }) => installedOrdinal <= moment.ordinal && fitsInstance(declined.resources))
}

/** Cause if an agent has room, and only the framework's own decline filter keeps the allocator from offering it. */
function hiddenByFilter(search: FitSearch): Cause | null {
  const { moment, agentFits } = search
  for (const fit of agentFits.filter(canTakeInstance)) {
    // The agent is offered to a role when the last of its filters has ended.
    const filters = blockingFilters(search, fit)
    const ofRole = filters.filter(({ declined }) => declined.role === filters[0]?.declined.role)
    const filter = greatest(ofRole, ({ declined }) => declined.untilMs)
    if (!filter) continue
    const { agent, framework, role, untilMs } = filter.declined
    return {
      why: 'Filtered',
      facts: { agent, framework, untilMs, ...awaitedReviveFacts(moment, framework, role, untilMs) },
    }
  }
  return null
}

/** Cause if the agent that had an instance's reservation is gone, or was offered to Marathon without it. */
function reservationMissing({ workload, agentFits }: FitSearch): Cause | null {
  if (!workload.instanceWithReservation?.agent) return null
  const { agent, instance } = workload.instanceWithReservation
  const snapshot = agentFits.find((fit) => fit.snapshot.agent === agent)?.snapshot
  const hasReservation = snapshot?.total.some(({ labels }) => labels?.includes(instance)) // Labelled with its id.
  if (hasReservation) return null
  const wasOffered = workload.appState?.offers?.some((offer) => offer.agent === agent)
  return !snapshot || wasOffered ? { why: 'NoCorrespondingReservationFound', facts: { agent } } : null
}
