/** Collects the grants and refusals of an allocation run, and turns them into its `AllocationPlan`. */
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
import type { RoleRow } from './tables.ts'
import type { CandidateOffer, Visit } from './visit.ts'

/** The first four arrays are parallel, with one element per grant. A grant's index in them is its "turn". */
export class RunDecisions {
  readonly clients: number[] = []
  readonly agents: number[] = []
  readonly stages: (1 | 2)[] = []
  readonly resources: Resources[] = []
  readonly refusals: Refusal[] = []
  omitted = 0
}

export function noteRefusal(
  state: AllocatorState,
  notes: RunDecisions,
  visit: Visit,
  client: number,
  code: number,
): void {
  if (notes.refusals.length >= MAX_REFUSALS) {
    notes.omitted += 1
    return
  }
  notes.refusals.push({
    framework: clientFramework(state, client).id,
    role: state.roles[visit.role]?.name ?? '',
    agent: state.agents.id[visit.agent] ?? '',
    reason: REASONS[code] as Reason,
    stage: visit.stage,
  })
}

/** Notes a refusal for each framework that the role's sorter skips, because it is inactive or suppressed. */
export function noteSkippedFrameworks(state: AllocatorState, notes: RunDecisions, visit: Visit, role: RoleRow): void {
  // A leaf's `tag` is the row of its client, which is a framework in one role.
  const idle = role.sorter?.root.idle ?? []
  for (const leaf of idle) {
    const framework = state.frameworks[state.clients.framework[leaf.tag] as number]
    if (!framework?.roles.has(visit.role)) continue
    noteRefusal(state, notes, visit, leaf.tag, framework.active ? REASON_CODE.Suppressed : REASON_CODE.Inactive)
  }
}

/** Resources of an offer. Most offers contain the whole agent, and then share the agent's `total` object. */
export function grantedResources(state: AllocatorState, agent: number, candidate: CandidateOffer): Resources {
  const { agents, width } = state
  let isAll = candidate.rest === agents.totalRest[agent]
  for (let s = 0; s < width && isAll; s += 1) isAll = candidate.plain[s] === agents.totalPlain[agent * width + s]
  return isAll ? (agents.total[agent] as Resources) : joinResources(state, candidate.plain, 0, candidate.rest)
}

/** Ranks of some rows by their names, indexed by row. */
function ranksOf(names: readonly string[], rows: Iterable<number>, ranks: Record<number, number> = []) {
  const sorted = [...rows].sort((a, b) => ((names[a] as string) < (names[b] as string) ? -1 : 1))
  sorted.forEach((row, rank) => (ranks[row] = rank))
  return ranks
}

/** Minimum number of grants for which all agents are ranked. */
const RANK_ALL_THRESHOLD = 64

/** Ranks of the agents by id, indexed by row. For few grants only the granted agents are ranked. */
function agentRanks({ agents }: AllocatorState, granted: readonly number[]): Record<number, number> {
  if (granted.length < RANK_ALL_THRESHOLD) return ranksOf(agents.id, new Set(granted))
  if (!agents.ranked) ranksOf(agents.id, agents.index.values(), agents.rank)
  agents.ranked = true
  return agents.rank
}

function frameworkRanks(state: AllocatorState, granted: readonly number[]): Record<number, number> {
  const rows = new Set<number>()
  for (const client of granted) rows.add(state.clients.framework[client] as number)
  const ids = state.frameworks.map(({ id }) => id)
  return ranksOf(ids, rows)
}

/** Turns of the grants by framework id, then agent id, then turn. Mesos does not define the order; ours is by id. */
function sortedTurns(state: AllocatorState, notes: RunDecisions): number[] {
  const { clients, agents } = notes
  const count = clients.length
  const frameworkRank = frameworkRanks(state, clients)
  const agentRank = agentRanks(state, agents)
  // Pack the three sort keys into one number, so that the fast numeric sort applies. `% count` recovers the turn.
  const keys = new Float64Array(count)
  for (let i = 0; i < count; i += 1) {
    const framework = frameworkRank[state.clients.framework[clients[i] as number] as number] as number
    const agent = agentRank[agents[i] as number] as number
    keys[i] = (framework * state.agents.rows + agent) * count + i
  }
  keys.sort()
  const turns: number[] = []
  for (let i = 0; i < count; i += 1) turns.push((keys[i] as number) % count)
  return turns
}

function grantAt(state: AllocatorState, notes: RunDecisions, i: number): Grant {
  const client = notes.clients[i] as number
  return {
    framework: clientFramework(state, client).id,
    role: state.roles[state.clients.role[client] as number]?.name ?? '',
    agent: state.agents.id[notes.agents[i] as number] ?? '',
    resources: notes.resources[i] as Resources,
    stage: notes.stages[i] as 1 | 2,
  }
}

export function finishPlan(state: AllocatorState, notes: RunDecisions, triggers: readonly Trigger[]): AllocationPlan {
  const turns = sortedTurns(state, notes)
  return {
    run: state.runs,
    trigger: triggers.join(' + '),
    grants: turns.map((turn) => grantAt(state, notes, turn)),
    turns,
    refusals: notes.refusals,
    refusalsOmitted: notes.omitted,
  }
}
