/** Finds the agents on which one more instance would nearly fit, and what is in the way on the best one. */
import type { AgentCapacity, Findings, Misfit } from '#model/questions.ts'
import { formatResources, subtractResources } from '#model/resources.ts'
import { NO_MATCH_REASONS } from '#model/trace/series.ts'
import { obstaclesOf } from './declined.ts'
import type { Cause } from './moment.ts'
import { isActive, lackOf, type Search, type Trial } from './search.ts'

const MAX_AGENTS = 100

/** Misfits of an agent; of one that has room and is not offered, the allocator's refusal. */
function misfitsWithRefusal(search: Search, { candidate, returned }: Trial): readonly Misfit[] {
  const refusal = returned.misfits.length === 0 ? search.hardRefusal(candidate.agent) : null
  return refusal ? [{ reason: refusal }] : returned.misfits
}

/** Agents with the best fit, for the picture; those that the cause names come first. */
export function nearest(search: Search, cause: Cause | null): readonly AgentCapacity[] {
  const { trials } = search
  const { agent: first, busy: second } = cause?.facts ?? {}
  const rankOf = ({ candidate: { agent, standing } }: Trial): number =>
    [agent === first, agent === second, standing === 'active', true].indexOf(true)
  return trials
    .toSorted((a, b) => rankOf(a) - rankOf(b) || lackOf(a) - lackOf(b))
    .slice(0, MAX_AGENTS)
    .map((trial) => {
      const { candidate, free, returned } = trial
      return {
        agent: candidate.agent,
        standing: candidate.standing,
        total: formatResources(candidate.total),
        free: formatResources(returned.free),
        closed: formatResources(subtractResources(candidate.unused, free)),
        misfits: misfitsWithRefusal(search, trial),
        ...(candidate.holders.length === 0 ? {} : { heldBy: candidate.holders.join(', ') }),
      }
    })
}

/**
 * The agent that the cause is about. Marathon's reasons are about all agents: then it is an active one with the fewest
 * obstacles, if possible with that reason among them.
 */
function bestFit(search: Search, { why, facts }: Cause): Trial | undefined {
  const { trials } = search
  const isMarathons = NO_MATCH_REASONS.some((reason) => reason === why)
  const named = isMarathons ? undefined : trials.find(({ candidate }) => candidate.agent === facts.agent)
  if (named) return named
  const ranked = (trials.some(isActive) ? trials.filter(isActive) : trials).map((trial) => {
    const misfits = obstaclesOf(search, trial)
    const isOther = Number(isMarathons && !misfits.some(({ reason }) => reason === why))
    return { trial, isOther, count: misfits.length, lack: lackOf(trial) }
  })
  return ranked.sort((a, b) => a.isOther - b.isOther || a.count - b.count || a.lack - b.lack)[0]?.trial
}

export function obstaclesAt(search: Search | null, cause: Cause | null): Pick<Findings, 'obstacles' | 'closest'> {
  const trial = search && cause && bestFit(search, cause)
  if (!trial) return { obstacles: [], closest: null }
  const misfits = obstaclesOf(search, trial)
  // Neither a missing reservation nor maintenance shows in the free resources.
  const unseen = [cause.why, ...(trial.candidate.standing === 'maintenance' ? ['AgentMaintenance'] : [])]
  const holding = new Set([...unseen, ...misfits.map(({ reason }) => reason)])
  return {
    obstacles: NO_MATCH_REASONS.filter((reason) => holding.has(reason)),
    closest: { agent: trial.candidate.agent, free: formatResources(trial.returned.free), misfits },
  }
}
