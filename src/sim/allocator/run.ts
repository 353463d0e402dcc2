/**
 * One run (allocation cycle) of the Mesos allocator. Source: hierarchical.cpp, __generateOffers.
 *
 *     for stage 1 (quota guarantees), then stage 2 (fair shares)      runAllocation
 *       for each queued agent, in random order
 *         for each role, in DRF order                                 serveAgent
 *           for each client (framework in that role), in DRF order    serveRole
 *             grant an offer, or note why it gets none                serveClient
 *
 * Agents, roles and clients are row numbers in the tables of `state`. To avoid garbage, the loops share one scratch
 * object, the `Visit`. It has the current stage, agent and role, and the candidate offer that was built for them.
 */
import { type RngState, shuffle } from '#base/rng.ts'
import type { Resources } from '#model/resources.ts'
import { isEmptyRow } from './amounts.ts'
import { isAgentExcluded } from './constraints.ts'
import { FilterLookup } from './filterLookup.ts'
import { CHARGED, holdResources } from './holdings.ts'
import { RunDecisions, finishPlan, offeredResources, noteInactiveAndSuppressed, noteRefusal } from './decisions.ts'
import type { AllocationPlan, Verdict } from './plan.ts'
import { takeQueuedAgents } from './queue.ts'
import { countGrantTowardsQuota, makeRunQuotaState, updateUnmetGuarantee } from './runQuota.ts'
import { liveOrder, sortedRows, sortIfNeeded } from './sorter.ts'
import type { SorterNode } from './sorterTree.ts'
import { type AllocatorState, roleAt } from './state.ts'
import { type RoleState, HAS_OWN_OFFER_RULES } from './tables.ts'
import { candidateOfferFor, beginVisit, cachedVerdict, uncachedVerdict, Visit } from './visit.ts'
import { clientFramework, sorterOfRole } from './clients.ts'

interface Run {
  readonly state: AllocatorState
  /** The grants and refusals so far, from which the returned plan is built. */
  readonly decisions: RunDecisions
  readonly visit: Visit
  readonly filters: FilterLookup
}

/**
 * Performs the queued run. Returns null if no run is queued or the allocator is paused (agents queued before the pause
 * stay queued). A grant is a future offer; its resources are no longer free when the function returns.
 */
export function runAllocation(state: AllocatorState, rng: RngState): AllocationPlan | null {
  const triggers = state.triggers.splice(0) // Takes the calls that asked for a run, such as `reviveOffers`.
  if (triggers.length === 0 || state.paused) return null
  state.runs += 1
  const agents = takeOfferableAgents(state)
  if (agents.length > 0) sortAll(state)
  const run: Run = {
    state,
    decisions: new RunDecisions(),
    visit: new Visit(state, makeRunQuotaState(state)),
    filters: new FilterLookup(state),
  }
  shuffle(rng, agents)
  if (state.roles.some((role) => role.quota?.hasGuarantees)) for (const agent of agents) serveAgent(run, agent, 1)
  shuffle(rng, agents)
  for (const agent of agents) serveAgent(run, agent, 2)
  return finishPlan(state, run.decisions, triggers)
}

/**
 * Sorts the roles and their frameworks, even if no agent has anything to offer. Mesos does so too, and it matters
 * because a sorter caches the weight of a new node when it first sorts it.
 */
function sortAll(state: AllocatorState): void {
  for (const role of sortedRows(state.roleSorter)) sortIfNeeded(sorterOfRole(roleAt(state, role)))
}

/** Queued agents that are active and whitelisted. */
function takeOfferableAgents(state: AllocatorState): number[] {
  const { agents, whitelist } = state
  return takeQueuedAgents(state).filter(
    (agent) => agents.active[agent] === 1 && (whitelist === null || whitelist.has(agents.hostname[agent] as string)),
  )
}

/** For speed, an agent's unreserved scalars (`freePlain`) are kept apart from its other resources (`freeRest`). */
function isAgentEmpty(state: AllocatorState, agent: number): boolean {
  const { agents } = state
  return (agents.freeRest[agent] as Resources).length === 0 && isEmptyRow(state, agents.freePlain, agent)
}

/** Offers an agent to the roles in DRF order: in stage 1 only to those with an unmet guarantee, in stage 2 to all. */
function serveAgent(run: Run, agent: number, stage: 1 | 2): void {
  const { state, visit } = run
  if (isAgentEmpty(state, agent)) return
  run.filters.indexAgent(agent)
  visit.stage = stage
  for (const role of sortedRows(state.roleSorter)) {
    const roleState = roleAt(state, role)
    const { quota } = roleState
    if (stage === 1) {
      if (!quota?.hasGuarantees) continue
      const isGuaranteeUnmet = updateUnmetGuarantee(visit, role, quota) // Stores the missing amounts in the visit.
      if (!isGuaranteeUnmet) continue
    }
    beginVisit(state, visit, agent, role)
    if (stage === 2) noteInactiveAndSuppressed(state, run.decisions, visit, roleState)
    serveRole(run, roleState)
    if (isAgentEmpty(state, agent)) return
  }
}

/**
 * Serves each framework of a role once, in DRF order. A grant raises the framework's share and moves it back in the
 * very list that is being walked: after a grant to A, [A, B, C] may be [B, A, C]. A is skipped when it comes up again.
 */
function serveRole(run: Run, role: RoleState): void {
  const order = liveOrder(sorterOfRole(role))
  let movedBack: number[] | null = null
  let index = 0
  while (index < order.length) {
    const client = (order[index] as SorterNode).row
    const isServedAlready = movedBack?.includes(client)
    if (!isServedAlready && serveClient(run, client, index) === 'roleIsDone') return
    const hasKeptItsPlace = order[index]?.row === client
    if (hasKeptItsPlace) index += 1
    else (movedBack ??= []).push(client) // The next framework has moved up to this index.
  }
}

/** Grants or refuses an offer. The role is done if the agent has nothing left for it, or its guarantee is now met. */
function serveClient(run: Run, client: number, indexInOrder: number): 'roleIsDone' | 'nextClient' {
  const { state, visit, decisions } = run
  const verdict = verdictForClient(run, client)
  if (verdict !== 'Granted') {
    noteRefusal(state, decisions, visit, client, verdict)
    return verdict === 'NothingAllocatable' ? 'roleIsDone' : 'nextClient'
  }
  grant(run, client, indexInOrder)
  const isGuaranteeMet = visit.stage === 1 && !updateUnmetGuarantee(visit, visit.role, visit.quota)
  if (isGuaranteeMet) return 'roleIsDone'
  beginVisit(state, visit, visit.agent, visit.role) // Reads what the grant has left free.
  return 'nextClient'
}

/** Builds the client's candidate offer in the visit. Returns `Granted`, or the name of the check that refuses it. */
function verdictForClient(run: Run, client: number): Verdict {
  const { state, visit, filters } = run
  // `abilities` is a bit set of capabilities. Clients with equal ones share a verdict, unless they have own rules.
  const abilities = state.clients.abilities[client] as number
  const hasOwnRules = (abilities & HAS_OWN_OFFER_RULES) !== 0
  const verdict = hasOwnRules ? verdictByOwnRules(run, client, abilities) : cachedVerdict(state, visit, abilities)
  if (verdict !== 'Granted') return verdict
  return filters.isFiltered(client, candidateOfferFor(visit, abilities)) ? 'Filtered' : 'Granted'
}

/** Checks a client with its own offer constraints or minimum offers. */
function verdictByOwnRules({ state, visit }: Run, client: number, abilities: number): Verdict {
  const framework = clientFramework(state, client)
  if (isAgentExcluded(state, visit.agent, framework.constraints.get(visit.role))) return 'OfferConstraints'
  const minima = framework.minAllocatable.get(visit.role) ?? state.options.minAllocatable
  return uncachedVerdict(state, visit, abilities, minima)
}

/** Records the client's offer and takes its resources. */
function grant({ state, visit, decisions }: Run, client: number, indexInOrder: number): void {
  const candidate = candidateOfferFor(visit, state.clients.abilities[client] as number)
  const framework = clientFramework(state, client)
  const role = roleAt(state, visit.role).name
  const agent = state.agents.id[visit.agent] as string
  const resources = offeredResources(state, visit.agent, candidate)
  decisions.grants.push({ framework: framework.id, role, agent, resources, stage: visit.stage })
  decisions.frameworkRowByGrant.push(framework.row)
  decisions.agentRowByGrant.push(visit.agent)
  countGrantTowardsQuota(visit, candidate)
  // `CHARGED` raises the client's DRF share. `indexInOrder` saves the sorter from searching for the client.
  holdResources(state, visit.agent, client, candidate, CHARGED, indexInOrder)
}
