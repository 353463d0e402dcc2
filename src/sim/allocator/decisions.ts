/**
 * Collects the grants and refusals of an allocation run, and turns them into its `AllocationPlan`. Agents, roles and
 * clients (a framework in one role) are row numbers in the allocator's tables. A `Visit` is the agent and role that the
 * run is serving.
 */
import type { Resources } from '#model/resources.ts'
import { joinResources } from './amounts.ts'
import { type AllocationPlan, type Grant, MAX_REFUSALS, type Reason, type Refusal } from './plan.ts'
import type { AllocatorState, Trigger } from './state.ts'
import type { RoleState } from './tables.ts'
import type { CandidateOffer, Visit } from './visit.ts'
import { clientFramework } from './clients.ts'
import { sortGrants } from './grantOrder.ts'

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
export function noteSkippedFrameworks(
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

/** `plain` has the unreserved scalars, `width` columns per agent; `rest` lists all other resources. */
function isWholeAgent({ agents, width }: AllocatorState, agent: number, { plain, rest }: CandidateOffer): boolean {
  for (let col = 0; col < width; col += 1) if (plain[col] !== agents.totalPlain[agent * width + col]) return false
  return rest === agents.totalRest[agent]
}

/** Resources of an offer. Most offers contain the whole agent, and then share the agent's `total` object. */
export function offeredResources(state: AllocatorState, agent: number, candidate: CandidateOffer): Resources {
  if (isWholeAgent(state, agent, candidate)) return state.agents.total[agent] as Resources
  return joinResources(state, candidate.plain, /* row */ 0, candidate.rest)
}

export function finishPlan(
  state: AllocatorState,
  decisions: RunDecisions,
  triggers: readonly Trigger[],
): AllocationPlan {
  const turns = sortGrants(state, decisions.frameworks, decisions.agents)
  return {
    run: state.runs,
    trigger: triggers.join(' + '),
    grants: turns.map((turn) => decisions.grants[turn] as Grant),
    turns,
    refusals: decisions.refusals,
    refusalsOmitted: decisions.omitted,
  }
}
