/**
 * For the explanation of why an app waits, finds the agents on which one more instance comes closest to fitting. The
 * `search` has already listed each agent's misfits: the needs that it does not meet, such as too few CPUs. We use its
 * results under `ifOffersReturn`, which count resources as free while they are only offered to another framework.
 */
import type { AgentCapacity, Findings } from '#model/explanation.ts'
import { formatResources, subtractResources } from '#model/resources.ts'
import { NO_MATCH_REASONS } from '#model/trace/series.ts'
import { independentMisfits } from './declined.ts'
import { preferActiveAgents, shortfallScore, type FitSearch, type AgentFit } from './search.ts'
import type { Cause } from './cause.ts'

export const MAX_LISTED_AGENTS = 100

/** A cause that names a `task` is about an instance that has its agent already, which may be dead. */
const agentWithRoomIn = ({ agent, task }: Cause['facts']) => (task === undefined ? agent : undefined)

/** The explanation's table of agents: first those that the wait's cause names, then active ones, then others. */
export function bestFittingAgents(search: FitSearch, cause: Cause | null): readonly AgentCapacity[] {
  // The busy agent is one that would be large enough without its other tasks.
  const [namedAgent, busyAgent] = [cause && agentWithRoomIn(cause.facts), cause?.facts.busy]
  const rankOf = ({ snapshot }: AgentFit): number => {
    if (snapshot.agent === namedAgent) return 0
    if (snapshot.agent === busyAgent) return 1
    return snapshot.availability === 'active' ? 2 : 3
  }
  const ranked = search.agentFits.toSorted((a, b) => rankOf(a) - rankOf(b) || shortfallScore(a) - shortfallScore(b))
  return ranked.slice(0, MAX_LISTED_AGENTS).map(({ snapshot, free: freeInOwnRoles, ifOffersReturn }) => {
    const reservedForOthers = subtractResources(snapshot.freeInAnyRole, freeInOwnRoles)
    // If the agent meets all needs, the table shows why the allocator does not offer it.
    const refusalReason = ifOffersReturn.misfits.length === 0 && search.allocatorVeto(snapshot.agent)
    return {
      agent: snapshot.agent,
      standing: snapshot.availability,
      total: formatResources(snapshot.total),
      free: formatResources(ifOffersReturn.free),
      closed: formatResources(reservedForOthers),
      misfits: refusalReason ? [{ reason: refusalReason }] : ifOffersReturn.misfits,
      ...(snapshot.holders.length === 0 ? {} : { heldBy: snapshot.holders.join(', ') }),
    }
  })
}

/** The agent that best illustrates the cause of the wait. `why` is the cause's code, such as `InsufficientCpus`. */
function agentOfCause(search: FitSearch, { why, facts }: Cause): AgentFit | undefined {
  // A reason for which Marathon declines offers may hold on many agents, so we pick one. Other causes may name theirs.
  const declineReason = NO_MATCH_REASONS.find((reason) => reason === why)
  if (declineReason) return closestAgent(search, declineReason)
  return search.agentFits.find(({ snapshot }) => snapshot.agent === agentWithRoomIn(facts)) ?? closestAgent(search)
}

/** The agent with the fewest misfits. If possible, it is an active one, and has a misfit with the preferred reason. */
function closestAgent(search: FitSearch, preferredReason?: string): AgentFit | undefined {
  const agentFits = preferActiveAgents(search.agentFits)
  // `independentMisfits` counts an unaccepted role once, and not again for each shortage that results from it.
  const candidates = agentFits.map((fit) => ({ fit, misfits: independentMisfits(search, fit) }))
  const withReason = candidates.filter(({ misfits }) => misfits.some(({ reason }) => reason === preferredReason))
  const eligible = withReason.length > 0 ? withReason : candidates
  eligible.sort((a, b) => a.misfits.length - b.misfits.length || shortfallScore(a.fit) - shortfallScore(b.fit))
  return eligible[0]?.fit
}

/** The closest agent, and the reasons for which Marathon would decline it (`obstacles`). */
export function obstaclesOnClosestAgent(
  search: FitSearch | null,
  cause: Cause | null,
): Pick<Findings, 'obstacles' | 'closest'> {
  const agentFit = search && cause && agentOfCause(search, cause)
  if (!agentFit) return { obstacles: [], closest: null }
  const misfits = independentMisfits(search, agentFit)
  // The cause itself (such as a missing reservation) and maintenance are obstacles even if no misfit shows them.
  const obstacleCodes = new Set([cause.why, ...misfits.map(({ reason }) => reason)])
  if (agentFit.snapshot.availability === 'maintenance') obstacleCodes.add('AgentMaintenance')
  return {
    obstacles: NO_MATCH_REASONS.filter((reason) => obstacleCodes.has(reason)),
    closest: { agent: agentFit.snapshot.agent, free: formatResources(agentFit.ifOffersReturn.free), misfits },
  }
}
