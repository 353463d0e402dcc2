/** Finds the agents on which one more instance would nearly fit, and what is in the way on the best one. */
import type { AgentCapacity, Findings, Misfit } from '#model/questions.ts'
import { formatResources, subtractResources } from '#model/resources.ts'
import { NO_MATCH_REASONS } from '#model/trace/series.ts'
import { misfitsOfAgent } from './declined.ts'
import type { Cause } from './connections.ts'
import { isAgentOffered, shortfallScore, type FitSearch, type AgentFit } from './search.ts'

const MAX_AGENTS = 100

/** The needs that an agent does not meet (misfits). If it meets all, the allocator's reason for not offering it. */
function misfitsWithRefusal(search: FitSearch, { candidate, withHeldOffers }: AgentFit): readonly Misfit[] {
  const refusal = withHeldOffers.misfits.length === 0 ? search.hardRefusal(candidate.agent) : null
  return refusal ? [{ reason: refusal }] : withHeldOffers.misfits
}

/** Agents with the best fit: first those that the cause of the wait names, then active ones, then the rest. */
export function bestFittingAgents(search: FitSearch, cause: Cause | null): readonly AgentCapacity[] {
  const { agentFits } = search
  const { agent: namedAgent, busy: busyAgent } = cause?.facts ?? {}
  const rankOf = ({ candidate: { agent, standing } }: AgentFit): number =>
    [agent === namedAgent, agent === busyAgent, standing === 'active', true].indexOf(true)
  return agentFits
    .toSorted((a, b) => rankOf(a) - rankOf(b) || shortfallScore(a) - shortfallScore(b))
    .slice(0, MAX_AGENTS)
    .map((agentFit) => {
      const { candidate, free, withHeldOffers } = agentFit
      return {
        agent: candidate.agent,
        standing: candidate.standing,
        total: formatResources(candidate.total),
        free: formatResources(withHeldOffers.free),
        closed: formatResources(subtractResources(candidate.unused, free)),
        misfits: misfitsWithRefusal(search, agentFit),
        ...(candidate.holders.length === 0 ? {} : { heldBy: candidate.holders.join(', ') }),
      }
    })
}

/**
 * The agent that the cause is about. Marathon's reasons are about all agents: then it is an active one with the fewest
 * obstacles, if possible with that reason among them.
 */
function bestFit(search: FitSearch, { why, facts }: Cause): AgentFit | undefined {
  const { agentFits } = search
  const isDeclineReason = NO_MATCH_REASONS.some((reason) => reason === why)
  const named = isDeclineReason ? undefined : agentFits.find(({ candidate }) => candidate.agent === facts.agent)
  if (named) return named
  const ranked = (agentFits.some(isAgentOffered) ? agentFits.filter(isAgentOffered) : agentFits).map((agentFit) => {
    const misfits = misfitsOfAgent(search, agentFit)
    const isOther = Number(isDeclineReason && !misfits.some(({ reason }) => reason === why))
    return { agentFit, isOther, count: misfits.length, lack: shortfallScore(agentFit) }
  })
  return ranked.sort((a, b) => a.isOther - b.isOther || a.count - b.count || a.lack - b.lack)[0]?.agentFit
}

export function obstaclesAt(search: FitSearch | null, cause: Cause | null): Pick<Findings, 'obstacles' | 'closest'> {
  const agentFit = search && cause && bestFit(search, cause)
  if (!agentFit) return { obstacles: [], closest: null }
  const misfits = misfitsOfAgent(search, agentFit)
  // Neither a missing reservation nor maintenance shows in the free resources.
  const unseen = [cause.why, ...(agentFit.candidate.standing === 'maintenance' ? ['AgentMaintenance'] : [])]
  const applicable = new Set([...unseen, ...misfits.map(({ reason }) => reason)])
  return {
    obstacles: NO_MATCH_REASONS.filter((reason) => applicable.has(reason)),
    closest: { agent: agentFit.candidate.agent, free: formatResources(agentFit.withHeldOffers.free), misfits },
  }
}
