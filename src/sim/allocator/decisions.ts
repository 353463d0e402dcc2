/**
 * Collects the grants and refusals of an allocation run, and turns them into its `AllocationPlan`. Agents, roles and
 * clients (a framework in one role) are row numbers in the allocator's tables. A `Visit` is the agent and role that the
 * run is serving.
 */
import type { Resources } from '#model/resources.ts'
import { joinResources } from './amounts.ts'
import { clientFramework } from './holdings.ts'
import {
  type AllocationPlan,
  type Grant,
  MAX_REFUSALS,
  REASONS,
  type Reason,
  type Refusal,
  REASON_CODE,
} from './plan.ts'
import type { AllocatorState, Trigger } from './state.ts'
import type { RoleState } from './tables.ts'
import type { CandidateOffer, Visit } from './visit.ts'

export class RunDecisions {
  /** A grant's index in this list is its "turn". */
  readonly grants: Grant[] = []
  /** For each grant, the rows of its framework and its agent. */
  readonly frameworks: number[] = []
  readonly agents: number[] = []
  readonly refusals: Refusal[] = []
  /** Number of refusals beyond `MAX_REFUSALS`. */
  omitted = 0
}

export function noteRefusal(
  state: AllocatorState,
  decisions: RunDecisions,
  visit: Visit,
  client: number,
  code: number,
): void {
  if (decisions.refusals.length >= MAX_REFUSALS) {
    decisions.omitted += 1
    return
  }
  decisions.refusals.push({
    framework: clientFramework(state, client).id,
    role: state.roles[visit.role]?.name ?? '',
    agent: state.agents.id[visit.agent] ?? '',
    reason: REASONS[code] as Reason,
    stage: visit.stage,
  })
}

/** Notes a refusal for each framework that the role's sorter skips, because it is inactive or suppressed. */
export function noteSkippedFrameworks(
  state: AllocatorState,
  decisions: RunDecisions,
  visit: Visit,
  role: RoleState,
): void {
  // A leaf's `tag` is the row of its client.
  const idle = role.sorter?.root.idle ?? []
  for (const leaf of idle) {
    const framework = state.frameworks[state.clients.framework[leaf.tag] as number]
    // A framework that has left the role stays in its sorter while it holds resources there.
    if (!framework?.roles.has(visit.role)) continue
    noteRefusal(state, decisions, visit, leaf.tag, framework.active ? REASON_CODE.Suppressed : REASON_CODE.Inactive)
  }
}

/** `plain` has the unreserved scalars, `width` columns per agent; `rest` lists all other resources. */
function isWholeAgent({ agents, width }: AllocatorState, agent: number, { plain, rest }: CandidateOffer): boolean {
  for (let col = 0; col < width; col += 1) if (plain[col] !== agents.totalPlain[agent * width + col]) return false
  return rest === agents.totalRest[agent]
}

/** Resources of an offer. Most offers contain the whole agent, and then share the agent's `total` object. */
export function grantedResources(state: AllocatorState, agent: number, candidate: CandidateOffer): Resources {
  if (isWholeAgent(state, agent, candidate)) return state.agents.total[agent] as Resources
  return joinResources(state, candidate.plain, /* row */ 0, candidate.rest)
}

function sortedByName(names: readonly string[], rows: Iterable<number>): number[] {
  return [...rows].sort((a, b) => ((names[a] as string) < (names[b] as string) ? -1 : 1))
}

/** Ranks of some rows by their names, indexed by row. */
function ranksOf(names: readonly string[], rows: Iterable<number>): number[] {
  const ranks: number[] = []
  sortedByName(names, rows).forEach((row, rank) => (ranks[row] = rank))
  return ranks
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

/** Turns of the grants by framework id, then agent id, then turn. Mesos does not define the order; ours is by id. */
function sortedTurns(state: AllocatorState, decisions: RunDecisions): number[] {
  const { frameworks, agents } = decisions
  const count = agents.length
  const frameworkIds = state.frameworks.map(({ id }) => id)
  const frameworkRank = ranksOf(frameworkIds, new Set(frameworks))
  const agentRank = agentRanks(state, agents)
  // Pack the three sort keys into one number, so that the fast numeric sort applies. `% count` recovers the turn.
  const keys = new Float64Array(count)
  for (let i = 0; i < count; i += 1) {
    const framework = frameworkRank[frameworks[i] as number] as number
    const agent = agentRank[agents[i] as number] as number
    keys[i] = (framework * state.agents.rowCount + agent) * count + i
  }
  keys.sort()
  const turns: number[] = []
  for (let i = 0; i < count; i += 1) turns.push((keys[i] as number) % count)
  return turns
}

export function finishPlan(
  state: AllocatorState,
  decisions: RunDecisions,
  triggers: readonly Trigger[],
): AllocationPlan {
  const turns = sortedTurns(state, decisions)
  return {
    run: state.runs,
    trigger: triggers.join(' + '),
    grants: turns.map((turn) => decisions.grants[turn] as Grant),
    turns,
    refusals: decisions.refusals,
    refusalsOmitted: decisions.omitted,
  }
}
