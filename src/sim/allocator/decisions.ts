/**
 * Collects the decisions of one allocation cycle (`run.ts`), and turns them into its result, the `AllocationPlan`.
 * A grant offers resources of an agent to a framework. A refusal records why a framework was passed over.
 *
 * For speed, agents, roles and clients (a framework in one role) are row numbers in the allocator's tables. A `Visit`
 * is the agent and role that the cycle is currently serving.
 */
import type { Resources } from '#model/resources.ts'
import { joinResources } from './amounts.ts'
import { type AllocationPlan, type Grant, MAX_REFUSALS, type Reason, type Refusal } from './plan.ts'
import type { AllocatorState, Trigger } from './state.ts'
import type { RoleState } from './tables.ts'
import type { CandidateOffer, Visit } from './visit.ts'
import { clientFramework } from './clients.ts'
import { sortedGrantIndexes } from './grantOrder.ts'

export class RunDecisions {
  /** `run.ts` appends each grant as it makes it. */
  readonly grants: Grant[] = []
  /** For each grant, the rows of its framework and its agent, which `finishPlan` needs for sorting. */
  readonly frameworkRowByGrant: number[] = []
  readonly agentRowByGrant: number[] = []
  readonly refusals: Refusal[] = []
  /** Number of refusals beyond `MAX_REFUSALS`. */
  omitted = 0
}

export function noteRefusal(
  state: AllocatorState,
  decisions: RunDecisions,
  visit: Visit,
  client: number,
  reason: Reason,
): void {
  if (decisions.refusals.length >= MAX_REFUSALS) {
    decisions.omitted += 1
    return
  }
  decisions.refusals.push({
    framework: clientFramework(state, client).id,
    role: state.roles[visit.role]?.name ?? '',
    agent: state.agents.id[visit.agent] ?? '',
    reason,
    stage: visit.stage,
  })
}

/** Notes a refusal for each framework that the role's sorter skips, because it is inactive or suppressed. */
export function noteInactiveAndSuppressed(
  state: AllocatorState,
  decisions: RunDecisions,
  visit: Visit,
  role: RoleState,
): void {
  if (role.sorter === null) return
  for (const { row: client } of role.sorter.root.inactive) {
    const framework = clientFramework(state, client)
    // A framework that has left the role stays in its sorter while it holds resources there.
    if (!framework.roles.has(visit.role)) continue
    noteRefusal(state, decisions, visit, client, framework.active ? 'Suppressed' : 'Inactive')
  }
}

/**
 * Whether an offer has all resources of the agent. The allocator splits resources in two: `plain` is an array of the
 * `width` unreserved scalars (cpus, mem, ...), and `rest` lists the others, such as ports. `totalPlain` concatenates
 * the arrays of all agents. Comparing `rest` by identity is enough, because a miss only costs the caller a copy.
 */
function isWholeAgent({ agents, width }: AllocatorState, agent: number, { plain, rest }: CandidateOffer): boolean {
  for (let col = 0; col < width; col += 1) if (plain[col] !== agents.totalPlain[agent * width + col]) return false
  return rest === agents.totalRest[agent]
}

/** Resources of an offer. Most offers contain the whole agent, and then share the agent's `total` object. */
export function offeredResources(state: AllocatorState, agent: number, candidate: CandidateOffer): Resources {
  if (isWholeAgent(state, agent, candidate)) return state.agents.total[agent] as Resources
  return joinResources(state, /* a matrix of one row */ candidate.plain, /* row */ 0, candidate.rest)
}

/** The plan lists the grants by framework id and agent id. `turns[i]` is 0 if `grants[i]` was made first, and so on. */
export function finishPlan(
  state: AllocatorState,
  decisions: RunDecisions,
  triggers: readonly Trigger[],
): AllocationPlan {
  const sortedIndexes = sortedGrantIndexes(state, decisions.frameworkRowByGrant, decisions.agentRowByGrant)
  return {
    run: state.runs,
    trigger: triggers.join(' + '),
    grants: sortedIndexes.map((index) => decisions.grants[index] as Grant),
    turns: sortedIndexes,
    refusals: decisions.refusals,
    refusalsOmitted: decisions.omitted,
  }
}
