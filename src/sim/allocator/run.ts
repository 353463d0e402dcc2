/**
 * One run of the allocator: two stages over the queued agents. Stage 1 serves quota guarantees, stage 2 fair shares.
 * A client is a framework in one role. Agents, roles and clients are row numbers in the tables of `state`.
 * Source: hierarchical.cpp, __generateOffers.
 */
import { type RngState, shuffle } from '#base/rng.ts'
import type { Resources } from '#model/resources.ts'
import { isEmptyRow } from './amounts.ts'
import { isAgentExcluded } from './constraints.ts'
import { FilterLookup } from './filterLookup.ts'
import { CHARGED, holdResources } from './holdings.ts'
import { RunDecisions, finishPlan, offeredResources, noteSkippedFrameworks, noteRefusal } from './decisions.ts'
import type { AllocationPlan, Verdict } from './plan.ts'
import { takeCandidates } from './queue.ts'
import { countGrantTowardsQuota, makeRunQuotaState, computeUnmetGuarantee } from './runQuota.ts'
import { liveOrder, sortedRows, sortIfNeeded } from './sorter.ts'
import type { SorterNode } from './sorterTree.ts'
import { type AllocatorState, roleAt } from './state.ts'
import { type RoleState, HAS_OWN_OFFER_RULES } from './tables.ts'
import { candidateOfferFor, buildAndCheckOffer, beginVisit, cachedVerdict, Visit } from './visit.ts'
import { clientFramework, sorterOfRole } from './clients.ts'

interface Run {
  readonly state: AllocatorState
  /** The grants and refusals so far, from which the returned plan is built. */
  readonly decisions: RunDecisions
  /**
   * The stage, agent and role being served, and what the agent can offer to that role. The run has a single such
   * object, to avoid garbage: `beginVisit` overwrites it for each agent and role, and again after each grant.
   */
  readonly visit: Visit
  readonly filters: FilterLookup
}

/**
 * Performs the queued run. Returns null if no run is queued or the allocator is paused (agents queued before the pause
 * stay queued). A grant is a future offer; its resources are no longer free when the function returns.
 */
export function runAllocation(state: AllocatorState, rng: RngState): AllocationPlan | null {
  const triggers = state.triggers.splice(0)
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
  return takeCandidates(state).filter(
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
      const lacksResources = quota?.hasGuarantees && computeUnmetGuarantee(visit, role, quota) // Sets `visit.unmet`.
      if (!lacksResources) continue
    }
    beginVisit(state, visit, agent, role)
    if (stage === 2) noteSkippedFrameworks(state, run.decisions, visit, roleState)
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
  const isGuaranteeMet = visit.stage === 1 && !computeUnmetGuarantee(visit, visit.role, visit.quota)
  if (isGuaranteeMet) return 'roleIsDone'
  beginVisit(state, visit, visit.agent, visit.role) // Reads what the grant has left free.
  return 'nextClient'
}

/**
 * Returns `Granted`, or the name of the check that refuses the client. The checks leave the client's offer in the
 * visit, where `candidateOfferFor` finds it.
 */
function verdictForClient(run: Run, client: number): Verdict {
  const { state, visit, filters } = run
  // A bit set of the framework's capabilities, and the flag `HAS_OWN_OFFER_RULES`.
  const abilities = state.clients.abilities[client] as number
  const verdict =
    abilities & HAS_OWN_OFFER_RULES ? verdictByOwnRules(run, client, abilities) : cachedVerdict(state, visit, abilities)
  if (verdict !== 'Granted') return verdict
  return filters.isFiltered(client, candidateOfferFor(visit, abilities)) ? 'Filtered' : 'Granted'
}

/** Checks a client with its own offer constraints or minimum offers, to which cached verdicts do not apply. */
function verdictByOwnRules({ state, visit }: Run, client: number, abilities: number): Verdict {
  const framework = clientFramework(state, client)
  if (isAgentExcluded(state, visit.agent, framework.constraints.get(visit.role))) return 'OfferConstraints'
  const minima = framework.minAllocatable.get(visit.role) ?? state.options.minAllocatable
  // The candidate offer is about to be overwritten, and the cached verdicts of other clients rely on it.
  visit.verdicts.fill(null)
  return buildAndCheckOffer(state, visit, abilities, minima)
}

/** Records the client's offer and takes its resources. `CHARGED` makes them count in the client's DRF share. */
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
  holdResources(state, visit.agent, client, candidate, CHARGED, indexInOrder)
}
