/**
 * Accounts for the resources that frameworks hold on agents, from the offer until their release.
 *
 * A client is a framework in one role, and a holding is what one client holds on one agent. For example:
 * 1. 4 cpus are offered: `holdResources` adds them to the holding.
 * 2. A task starts with 1 cpu: `changeLaunched` marks that part of the holding as launched.
 * 3. The other 3 cpus are declined: `releaseHolding` makes them free again.
 *
 * For speed, the parameters `agent`, `client` and `holding` are indexes into parallel arrays (see `holdingRows.ts`).
 * Resources are kept in two parts. `plain` has the unreserved, non-revocable scalars, as a flat matrix with `width`
 * columns (cpus, mem, …). `rest` is a list of all others, such as ports.
 *
 * Source: hierarchical.cpp, trackAllocatedResources, untrackAllocatedResources, trackFrameworkUnderRole,
 * tryUntrackFrameworkUnderRole.
 */
import { assert } from '#base/assert.ts'
import { type Resources, addResources, subtractResources } from '#model/resources.ts'
import { addHoldingRow, heldAmounts, holdingContains, isEmptyHolding, removeHoldingRow } from './holdingRows.ts'
import { type AllocatorState, roleAt } from './state.ts'
import type { Amounts } from './tables.ts'
import { charge, clientFramework, clientRole, replaceCharge, uncharge, untrackIfUnused } from './clients.ts'

/**
 * A charged holding counts in the shares and the quota of its role and framework. A holding is uncharged if an agent
 * reported it before the framework subscribed, as after a failover.
 */
export const CHARGED = 1
export const UNCHARGED = 0
type Charging = typeof CHARGED | typeof UNCHARGED

/** Adds resources to a client's holding. `likelySorterIndex` saves searching for the client in its DRF sorter. */
export function holdResources(
  state: AllocatorState,
  agent: number,
  client: number,
  amounts: Amounts,
  charging: Charging,
  likelySorterIndex = 0,
): void {
  changeHolding(state, agent, findOrAddHolding(state, agent, client, charging), amounts, 1)
  refreshFree(state, agent)
  if (charging === CHARGED) charge(state, client, amounts, likelySorterIndex)
}

/** Holds resources that run tasks already. */
export function holdLaunched(
  state: AllocatorState,
  agent: number,
  client: number,
  amounts: Amounts,
  charging: Charging,
) {
  holdResources(state, agent, client, amounts, charging)
  changeLaunched(state, findHolding(state, agent, client, charging), amounts, 1)
}

/** Returns resources of a holding, by default all, to the agent's free resources. */
export function releaseHolding(
  state: AllocatorState,
  agent: number,
  holding: number,
  amounts = heldAmounts(state, holding),
): void {
  const client = state.holdings.client[holding] as number
  const isCharged = state.holdings.charged[holding] === CHARGED
  subtractFromHolding(state, agent, holding, amounts)
  refreshFree(state, agent)
  const framework = clientFramework(state, client)
  // A framework that has left the role stays in the sorters only until its last resources are released.
  if (isCharged && !framework.roles.has(state.clients.role[client] as number)) untrackIfUnused(state, client)
}

/** The first half of a release: the resources are not free yet, so that the caller may move them to another holding. */
export function subtractFromHolding(state: AllocatorState, agent: number, holding: number, amounts: Amounts): void {
  const { holdings } = state
  assert(holdingContains(state, holding, amounts), 'what is given back was held')
  changeHolding(state, agent, holding, amounts, -1)
  if (holdings.charged[holding] === CHARGED) uncharge(state, holdings.client[holding] as number, amounts)
  if (isEmptyHolding(state, holding)) removeHolding(state, agent, holding)
}

function removeHolding(state: AllocatorState, agent: number, holding: number): void {
  const { clients, holdings, width } = state
  // Whatever is still marked as launched must also leave the role's sum.
  for (let col = 0; col < width; col += 1)
    addLaunched(state, holding, col, -(holdings.launchedPlain[holding * width + col] as number))
  const client = holdings.client[holding] as number
  if (holdings.charged[holding] === CHARGED) clients.holdingCount[client] = (clients.holdingCount[client] as number) - 1
  removeHoldingRow(state, agent, holding)
}

/** Marks a part of the held resources as running tasks (`factor` 1) or as on offer again (-1). */
export function changeLaunched(state: AllocatorState, holding: number, amounts: Amounts, factor: 1 | -1): void {
  const { holdings, width } = state
  for (let col = 0; col < width; col += 1) addLaunched(state, holding, col, factor * (amounts.plain[col] ?? 0))
  holdings.launchedRest[holding] = changeRest(holdings.launchedRest[holding] as Resources, amounts.rest, factor)
}

/** Replaces a part of the held resources with others of the same amounts (RESERVE, UNRESERVE). */
export function convertHeldResources(
  state: AllocatorState,
  agent: number,
  client: number,
  from: Amounts,
  to: Amounts,
): void {
  const holding = findHolding(state, agent, client, CHARGED)
  assert(holding >= 0 && holdingContains(state, holding, from), 'what is converted is held')
  changeHolding(state, agent, holding, from, -1)
  changeHolding(state, agent, holding, to, 1)
  replaceCharge(state, client, from, to)
}

/** Searches the linked list of an agent's holdings. Returns -1 if the client has none there. */
export function findHolding(state: AllocatorState, agent: number, client: number, charging: Charging): number {
  const { holdings } = state
  for (let row = state.agents.firstHolding[agent] as number; row >= 0; row = holdings.next[row] as number)
    if (holdings.client[row] === client && holdings.charged[row] === charging) return row
  return -1
}

/** Sets free = total − used, but at least 0: the total may have shrunk. Source: hierarchical.hpp, updateAvailable. */
export function refreshFree(state: AllocatorState, agent: number): void {
  const { agents, width } = state
  for (let cell = agent * width; cell < (agent + 1) * width; cell += 1)
    agents.freePlain[cell] = Math.max(0, (agents.totalPlain[cell] as number) - (agents.usedPlain[cell] as number))
  agents.freeRest[agent] = subtractResources(agents.totalRest[agent] as Resources, agents.usedRest[agent] as Resources)
}

/** Adds (1) or subtracts (-1) resources in a holding. The caller updates the agent's free resources. */
function changeHolding(state: AllocatorState, agent: number, holding: number, by: Amounts, factor: 1 | -1): void {
  const { plain, rest } = by
  const { agents, holdings, width } = state
  addVectorAt(holdings.plain, holding * width, plain, factor)
  holdings.rest[holding] = changeRest(holdings.rest[holding] as Resources, rest, factor)
  addVectorAt(agents.usedPlain, agent * width, plain, factor)
  agents.usedRest[agent] = changeRest(agents.usedRest[agent] as Resources, rest, factor)
}

function addVectorAt(matrix: Float64Array, firstCell: number, plain: ArrayLike<number>, factor: 1 | -1): void {
  for (let col = 0; col < plain.length; col += 1) {
    matrix[firstCell + col] = (matrix[firstCell + col] as number) + factor * (plain[col] as number)
  }
}

function changeRest(rest: Resources, by: Resources, factor: 1 | -1): Resources {
  return factor === 1 ? addResources(rest, by) : subtractResources(rest, by)
}

function findOrAddHolding(state: AllocatorState, agent: number, client: number, charging: Charging): number {
  const known = findHolding(state, agent, client, charging)
  if (known >= 0) return known
  const holding = addHoldingRow(state, agent, client)
  state.holdings.charged[holding] = charging
  if (charging === CHARGED) state.clients.holdingCount[client] = (state.clients.holdingCount[client] as number) + 1
  return holding
}

/** Adds to the amount of one resource that runs tasks, in a holding and in the sum of its top-level role. */
function addLaunched(state: AllocatorState, holding: number, column: number, milli: number): void {
  if (milli === 0) return
  const { launchedPlain, charged, client } = state.holdings
  const cell = holding * state.width + column
  launchedPlain[cell] = (launchedPlain[cell] as number) + milli
  if (charged[holding] === UNCHARGED) return
  const { launchedInSubtree } = roleAt(state, clientRole(state, client[holding] as number).topLevelRow)
  launchedInSubtree[column] = (launchedInSubtree[column] ?? 0) + milli
}
