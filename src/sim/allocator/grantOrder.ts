/**
 * Sorts the grants of an allocation run by framework id, then agent id. Mesos does not define this order. A run can
 * have 50,000 grants, so ids are not compared for each: they are replaced by their ranks in alphabetical order.
 */
import type { AllocatorState } from './state.ts'

/** Grant `i` gives the agent in row `agents[i]` to the framework in row `frameworks[i]`. Returns sorted indexes. */
export function sortedGrantIndexes(
  state: AllocatorState,
  frameworks: readonly number[],
  agents: readonly number[],
): number[] {
  const count = agents.length
  const frameworkIds = state.frameworks.map(({ id }) => id)
  const frameworkRank = ranksOf(frameworkIds, new Set(frameworks))
  const agentRank = agentRanks(state, agents)
  // Pack the three sort keys into one number, so that the fast numeric sort applies. `% count` recovers `i`.
  const keys = new Float64Array(count)
  for (let i = 0; i < count; i += 1) {
    const framework = frameworkRank[frameworks[i] as number] as number
    const agent = agentRank[agents[i] as number] as number
    keys[i] = (framework * state.agents.rowCount + agent) * count + i
  }
  keys.sort()
  const indexes: number[] = []
  for (let i = 0; i < count; i += 1) indexes.push((keys[i] as number) % count)
  return indexes
}

/** Minimum number of grants for which all agents are ranked. */
const RANK_ALL_THRESHOLD = 64

/** Ranks of the agents by id, indexed by row. For few grants only the granted agents are ranked. */
function agentRanks({ agents }: AllocatorState, granted: readonly number[]): Record<number, number> {
  if (granted.length < RANK_ALL_THRESHOLD) return ranksOf(agents.id, new Set(granted))
  // The ranks of all agents are cached until one is added or removed.
  if (!agents.areRanksValid)
    sortedByName(agents.id, agents.index.values()).forEach((row, rank) => (agents.rank[row] = rank))
  agents.areRanksValid = true
  return agents.rank
}

/** Ranks of some rows by their names, indexed by row. */
function ranksOf(names: readonly string[], rows: Iterable<number>): number[] {
  const ranks: number[] = []
  sortedByName(names, rows).forEach((row, rank) => (ranks[row] = rank))
  return ranks
}

function sortedByName(names: readonly string[], rows: Iterable<number>): number[] {
  return [...rows].sort((a, b) => ((names[a] as string) < (names[b] as string) ? -1 : 1))
}
