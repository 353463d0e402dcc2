/**
 * Lists the agents on which one more instance would nearly fit, and the unmet needs (misfits) on the closest. `free` is
 * what the framework's roles may use. The answer also counts offers that others hold as free (`ifOffersReturn`).
 */
import type { AgentCapacity, Findings } from '#model/explanation.ts'
import { formatResources, subtractResources } from '#model/resources.ts'
import { NO_MATCH_REASONS } from '#model/trace/series.ts'
import { independentMisfits } from './declined.ts'
import { activeOrElseAll, shortfallScore, type FitSearch, type AgentFit } from './search.ts'
import type { Cause } from './cause.ts'

const MAX_AGENTS = 100

/** The table of agents: first those that the cause of the wait names, then active ones, then the rest. */
export function bestFittingAgents(search: FitSearch, cause: Cause | null): readonly AgentCapacity[] {
  const { agent: namedAgent, busy: busyAgent } = cause?.facts ?? {}
  const rankOf = ({ snapshot }: AgentFit): number => {
    if (snapshot.agent === namedAgent) return 0
    if (snapshot.agent === busyAgent) return 1
    return snapshot.availability === 'active' ? 2 : 3
  }
  const ranked = search.agentFits.toSorted((a, b) => rankOf(a) - rankOf(b) || shortfallScore(a) - shortfallScore(b))
  return ranked.slice(0, MAX_AGENTS).map(({ snapshot, free, ifOffersReturn }) => {
    // If the agent meets all needs, the table shows why the allocator does not offer it.
    const veto = ifOffersReturn.misfits.length === 0 && search.allocatorVeto(snapshot.agent)
    return {
      agent: snapshot.agent,
      standing: snapshot.availability,
      total: formatResources(snapshot.total),
      free: formatResources(ifOffersReturn.free),
      // Reserved for other roles.
      closed: formatResources(subtractResources(snapshot.freeInAnyRole, free)),
      misfits: veto ? [{ reason: veto }] : ifOffersReturn.misfits,
      ...(snapshot.holders.length === 0 ? {} : { heldBy: snapshot.holders.join(', ') }),
    }
  })
}

/**
 * The agent that the cause names. A decline reason of Marathon is about all agents, so for it we choose an active agent
 * with the fewest misfits, if possible with that reason among them.
 */
function agentOfCause(search: FitSearch, { why, facts }: Cause): AgentFit | undefined {
  const { agentFits } = search
  const isDeclineReason = NO_MATCH_REASONS.some((reason) => reason === why)
  const named = isDeclineReason ? undefined : agentFits.find(({ snapshot }) => snapshot.agent === facts.agent)
  if (named) return named
  const candidates = activeOrElseAll(agentFits).map((fit) => ({ fit, misfits: independentMisfits(search, fit) }))
  const withReason = candidates.filter(({ misfits }) => isDeclineReason && misfits.some(({ reason }) => reason === why))
  const eligible = withReason.length > 0 ? withReason : candidates
  eligible.sort((a, b) => a.misfits.length - b.misfits.length || shortfallScore(a.fit) - shortfallScore(b.fit))
  return eligible[0]?.fit
}

/** The closest agent, and the reasons for which Marathon would decline it (`obstacles`). */
export function obstaclesAt(search: FitSearch | null, cause: Cause | null): Pick<Findings, 'obstacles' | 'closest'> {
  const agentFit = search && cause && agentOfCause(search, cause)
  if (!agentFit) return { obstacles: [], closest: null }
  const misfits = independentMisfits(search, agentFit)
  // The cause itself (such as a missing reservation) and maintenance are obstacles even if no misfit shows them.
  const applicable = new Set([cause.why, ...misfits.map(({ reason }) => reason)])
  if (agentFit.snapshot.availability === 'maintenance') applicable.add('AgentMaintenance')
  return {
    obstacles: NO_MATCH_REASONS.filter((reason) => applicable.has(reason)),
    closest: { agent: agentFit.snapshot.agent, free: formatResources(agentFit.ifOffersReturn.free), misfits },
  }
}
