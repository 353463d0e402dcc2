/**
 * One run of the allocator: two stages over the candidate agents. Stage 1 serves quota guarantees, stage 2 fair shares.
 * A client is a framework in one role. Agents, roles and clients are row numbers, which the sorters call tags. A
 * `CandidateOffer` is the resources that a client would be offered. For speed, resources are split into `plain` (a row
 * of `width` numbers: unreserved, non-revocable scalars) and `rest` (a list of all others, such as ports).
 * Source: hierarchical.cpp, __generateOffers.
 */
import { must } from '#base/assert.ts'
import { type RngState, shuffle } from '#base/rng.ts'
import type { Resources } from '#model/resources.ts'
import { isEmptyRow } from './amounts.ts'
import { isAgentExcluded } from './constraints.ts'
import { shapeContains } from './filters.ts'
import { holdResources, clientFramework } from './holdings.ts'
import { RunDecisions, finishPlan, grantedResources, noteSkippedFrameworks, noteRefusal } from './notes.ts'
import { type AllocationPlan, REASON_CODE } from './plan.ts'
import { takeCandidates } from './queue.ts'
import { recordGrant, makeRunQuotaState, unmetGuarantee } from './quotaEntry.ts'
import { liveOrder, sortedTags, refresh } from './sorter.ts'
import type { SorterNode } from './sorterTree.ts'
import { type AllocatorState, roleAt } from './state.ts'
import { ENTRY, ENTRY_STRIDE, type RoleRow, HAS_OWN_OFFER_RULES } from './tables.ts'
import { type CandidateOffer, candidateFor, clearVerdicts, evaluate, beginVisit, verdictFor, Visit } from './visit.ts'

/** Filters of the visited agent by client. Working memory of one run. */
interface FilterLookup {
  /** Number of the agent's turn in which the client's element of `shapes` was written; other turns are outdated. */
  readonly turns: Int32Array
  /** Shape (row of refused resources, see filters.ts) of the client's filter on the agent, or `SEVERAL_FILTERS`. */
  readonly shapes: Int32Array
  turn: number
}

const SEVERAL_FILTERS = -2

interface Run {
  readonly state: AllocatorState
  /** The grants and refusals so far, from which the returned plan is built. */
  readonly notes: RunDecisions
  /**
   * The stage, agent and role being served, and what the agent can offer to that role. The run has a single such
   * object, to avoid garbage: `beginVisit` overwrites it for each agent and role, and again after each grant.
   */
  readonly visit: Visit
  readonly lookup: FilterLookup
}

/**
 * Performs the queued run. Returns null if no run is queued or the allocator is paused (agents queued before the pause
 * stay candidates). Both shuffles use `rng`. All grants are held when the function returns.
 */
export function runAllocation(state: AllocatorState, rng: RngState): AllocationPlan | null {
  if (!state.queued) return null
  state.queued = false
  const triggers = state.triggers
  state.triggers = []
  if (state.paused) return null
  state.runs += 1
  const agents = takeOfferableAgents(state)
  if (agents.length > 0) sortAll(state)
  const run: Run = {
    state,
    notes: new RunDecisions(),
    visit: new Visit(state, makeRunQuotaState(state)),
    lookup: makeLookup(state),
  }
  shuffle(rng, agents)
  if (state.roles.some((role) => role.quota?.hasGuarantees)) for (const agent of agents) serveGuarantees(run, agent)
  shuffle(rng, agents)
  for (const agent of agents) serveFairly(run, agent)
  return finishPlan(state, run.notes, triggers)
}

/**
 * Sorts the roles and their frameworks, which caches the weights of new nodes. Mesos sorts once per candidate agent:
 * also for an agent without free resources, but not in a run without agents.
 */
function sortAll(state: AllocatorState): void {
  for (const role of sortedTags(state.roleSorter))
    refresh(must(roleAt(state, role).sorter, 'a sorted role has frameworks'))
}

/** Candidate agents that are active and whitelisted. */
function takeOfferableAgents(state: AllocatorState): number[] {
  const { agents, whitelist } = state
  return takeCandidates(state).filter(
    (agent) => agents.active[agent] === 1 && (whitelist === null || whitelist.has(agents.hostname[agent] as string)),
  )
}

function makeLookup(state: AllocatorState): FilterLookup {
  const clients = state.clients.framework.length
  return { turns: new Int32Array(clients), shapes: new Int32Array(clients), turn: 0 }
}

function isAgentEmpty(state: AllocatorState, agent: number): boolean {
  const { agents, width } = state
  return (agents.freeRest[agent] as Resources).length === 0 && isEmptyRow(agents.freePlain, agent * width, width)
}

/** Stores the agent's filters by client, so that each visit finds its own in O(1). */
function lookUpFilters(run: Run, agent: number): void {
  const { turns, shapes } = run.lookup
  const { agents, filters } = run.state
  run.lookup.turn += 1
  const { turn } = run.lookup
  // `entry` is a flat array with `ENTRY_STRIDE` numbers per filter. The filters of one agent are adjacent.
  const { entry } = filters
  const start = (agents.filterBlock[agent] as number) * ENTRY_STRIDE
  const end = start + (agents.filterCount[agent] as number) * ENTRY_STRIDE
  for (let at = start; at < end; at += ENTRY_STRIDE) {
    const client = entry[at + ENTRY.client] as number
    shapes[client] = turns[client] === turn ? SEVERAL_FILTERS : (entry[at + ENTRY.shape] as number)
    turns[client] = turn
  }
}

/** Whether a filter of this shape covers the candidate. Caches the last result: most filters share a shape. */
function hides(state: AllocatorState, shape: number, candidate: CandidateOffer): boolean {
  if (shape !== candidate.shape) {
    candidate.shape = shape
    candidate.hidden = shapeContains(state, shape, candidate.plain, candidate.rest)
  }
  return candidate.hidden
}

function isFiltered(run: Run, client: number, candidate: CandidateOffer): boolean {
  const { lookup, state, visit } = run
  if (lookup.turns[client] !== lookup.turn) return false
  const shape = lookup.shapes[client] as number
  if (shape !== SEVERAL_FILTERS) return hides(state, shape, candidate)
  const { entry } = state.filters
  const start = (state.agents.filterBlock[visit.agent] as number) * ENTRY_STRIDE
  const end = start + (state.agents.filterCount[visit.agent] as number) * ENTRY_STRIDE
  for (let at = start; at < end; at += ENTRY_STRIDE) {
    if (entry[at + ENTRY.client] !== client) continue
    if (hides(state, entry[at + ENTRY.shape] as number, candidate)) return true
  }
  return false
}

/**
 * Stage 1: roles with an unmet guarantee get the resources that it lacks, and the rest of the agent as far as quota
 * allows.
 */
function serveGuarantees(run: Run, agent: number): void {
  const { state, visit } = run
  if (isAgentEmpty(state, agent)) return
  lookUpFilters(run, agent)
  visit.stage = 1
  for (const role of sortedTags(state.roleSorter)) {
    const row = roleAt(state, role)
    if (!row.quota?.hasGuarantees) continue
    if (isAgentEmpty(state, agent)) return
    if (!unmetGuarantee(visit, role, row.quota)) continue
    beginVisit(state, visit, agent, role)
    serveRole(run, row, () => unmetGuarantee(visit, role, row.quota))
  }
}

/** Stage 2: offers the whole agent to each role in order and to each of its frameworks in order. */
function serveFairly(run: Run, agent: number): void {
  const { state, visit } = run
  if (isAgentEmpty(state, agent)) return
  lookUpFilters(run, agent)
  visit.stage = 2
  for (const role of sortedTags(state.roleSorter)) {
    if (isAgentEmpty(state, agent)) return
    beginVisit(state, visit, agent, role)
    const row = roleAt(state, role)
    noteSkippedFrameworks(state, run.notes, visit, row)
    serveRole(run, row)
  }
}

/**
 * Visits each framework of a role once, in the order at the start of the role's turn. The list is live, but a framework
 * that gets resources only moves back in it. `shouldContinue` is called after each grant; false ends the turn.
 */
function serveRole(run: Run, role: RoleRow, shouldContinue?: () => boolean): void {
  const { state, visit, notes } = run
  const order = liveOrder(must(role.sorter, 'a role in the order has frameworks'))
  let served: SorterNode[] | null = null
  for (let at = 0; at < order.length; at += 1) {
    const leaf = order[at] as SorterNode
    if (served?.includes(leaf)) continue
    const code = refusalCode(run, leaf.tag)
    if (code !== 0) noteRefusal(state, notes, visit, leaf.tag, code)
    else {
      grant(run, leaf.tag, at)
      if (shouldContinue && !shouldContinue()) return
      beginVisit(state, visit, visit.agent, visit.role)
      // If the grant moved this framework back, another one now has its index: visit the index again.
      if (order[at] !== leaf) {
        served = [...(served ?? []), leaf]
        at -= 1
      }
    }
    if (code === REASON_CODE.NothingAllocatable) return
  }
}

/** Returns the code of the check that refuses this client, or 0. */
function refusalCode(run: Run, client: number): number {
  const { state, visit } = run
  const abilities = state.clients.abilities[client] as number
  // `abilities` is a bit set of capabilities, whose highest bit is the flag `HAS_OWN_OFFER_RULES`.
  if (abilities >= HAS_OWN_OFFER_RULES) return uncachedRefusalCode(run, client, abilities - HAS_OWN_OFFER_RULES)
  // `visit.nothing`: the agent has no free resources that this role may use.
  if (visit.nothing) return REASON_CODE.NothingAllocatable
  // A verdict is the result of all checks but the filters. Clients with equal capabilities share it, so it is cached.
  const verdict = verdictFor(state, visit, abilities)
  if (verdict !== 0) return verdict
  return isFiltered(run, client, candidateFor(visit, abilities)) ? REASON_CODE.Filtered : 0
}

/** Checks a client with its own offer constraints or minimum offers, to which cached verdicts do not apply. */
function uncachedRefusalCode(run: Run, client: number, abilities: number): number {
  const { state, visit } = run
  const framework = clientFramework(state, client)
  if (isAgentExcluded(state, visit.agent, framework.constraints.get(visit.role))) return REASON_CODE.OfferConstraints
  if (visit.nothing) return REASON_CODE.NothingAllocatable
  const minima = framework.minAllocatable.get(visit.role) ?? state.options.minAllocatable
  // `evaluate` overwrites the candidate offer, on which the cached verdicts of other clients rely.
  clearVerdicts(visit)
  const verdict = evaluate(state, visit, abilities, minima)
  if (verdict !== 0) return verdict
  return isFiltered(run, client, candidateFor(visit, abilities)) ? REASON_CODE.Filtered : 0
}

function grant(run: Run, client: number, at: number): void {
  const { state, visit, notes } = run
  const candidate = candidateFor(visit, state.clients.abilities[client] as number)
  notes.clients.push(client)
  notes.agents.push(visit.agent)
  notes.stages.push(visit.stage)
  notes.resources.push(grantedResources(state, visit.agent, candidate))
  recordGrant(visit, candidate)
  // `true`: the grant counts toward the client's share. `at`, its index in the role's order, saves a search.
  holdResources(state, visit.agent, client, candidate, true, at)
}
