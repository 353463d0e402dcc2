/**
 * Accounts for the resources that frameworks hold on agents, from the offer until their release.
 *
 * A client is a framework in one role, and a holding is what one client holds on one agent. Its "launched" part runs
 * tasks; the remainder is on offer. For speed, all are rows in parallel arrays: the parameters `agent`, `client` and
 * `row` (a holding) are indexes. An agent's holdings are linked through `next` (-1: the end), and so are unused rows.
 *
 * Resources are split into `plain` (unreserved, non-revocable scalars: `width` numbers per row, one column per resource
 * name) and `rest` (a list of all others, such as ports). Source: hierarchical.cpp, trackAllocatedResources,
 * untrackAllocatedResources, trackFrameworkUnderRole, tryUntrackFrameworkUnderRole.
 */
import { assert } from '#base/assert.ts'
import { growColumns } from '#base/collections.ts'
import { NO_RESOURCES, type Resources, addResources, subtractResources } from '#model/resources.ts'
import { containsRest, isEmptyRow } from './amounts.ts'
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

/** Adds resources to a client's holding. `indexHint` only speeds up finding the client in the DRF order. */
export function holdResources(
  state: AllocatorState,
  agent: number,
  client: number,
  amounts: Amounts,
  charging: Charging,
  indexHint = 0,
): void {
  changeRow(state, agent, findOrAddRow(state, agent, client, charging), amounts, 1)
  refreshFree(state, agent)
  if (charging === CHARGED) charge(state, client, amounts, indexHint)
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

/** Releases resources of a row, by default all. */
export function releaseHolding(
  state: AllocatorState,
  agent: number,
  row: number,
  amounts = rowAmounts(state, row),
): void {
  const client = state.holdings.client[row] as number
  const isCharged = state.holdings.charged[row] === CHARGED
  subtractFromHolding(state, agent, row, amounts)
  refreshFree(state, agent)
  const framework = clientFramework(state, client)
  // A framework that has left the role stays in the sorters only until its last resources are released.
  if (isCharged && !framework.roles.has(state.clients.role[client] as number)) untrackIfUnused(state, client)
}

/** Subtracts resources from a row, and drops the row once it is empty. The caller must call `refreshFree`. */
export function subtractFromHolding(state: AllocatorState, agent: number, row: number, amounts: Amounts): void {
  const { holdings } = state
  assert(rowContains(state, row, amounts), 'what is given back was held')
  changeRow(state, agent, row, amounts, -1)
  if (holdings.charged[row] === CHARGED) uncharge(state, holdings.client[row] as number, amounts)
  const isEmpty = (holdings.rest[row] as Resources).length === 0 && isEmptyRow(state, holdings.plain, row)
  if (!isEmpty) return
  unlinkFromAgent(state, agent, row)
  recycleRow(state, row)
}

/** Marks a part of the held resources as running tasks (`factor` 1) or as on offer again (-1). */
export function changeLaunched(state: AllocatorState, row: number, amounts: Amounts, factor: 1 | -1): void {
  const { holdings, width } = state
  for (let col = 0; col < width; col += 1) addLaunched(state, row, col, factor * (amounts.plain[col] ?? 0))
  holdings.launchedRest[row] = changeRest(holdings.launchedRest[row] as Resources, amounts.rest, factor)
}

/** Replaces a part of the held resources with others of the same amounts (RESERVE, UNRESERVE). */
export function convertHeldResources(
  state: AllocatorState,
  agent: number,
  client: number,
  from: Amounts,
  to: Amounts,
): void {
  const row = findHolding(state, agent, client, CHARGED)
  assert(row >= 0 && rowContains(state, row, from), 'what is converted is held')
  changeRow(state, agent, row, from, -1)
  changeRow(state, agent, row, to, 1)
  replaceCharge(state, client, from, to)
}

/** Row of the resources that a client holds on an agent, or -1. */
export function findHolding(state: AllocatorState, agent: number, client: number, charging: Charging): number {
  const { holdings } = state
  for (let row = state.agents.firstHolding[agent] as number; row >= 0; row = holdings.next[row] as number)
    if (holdings.client[row] === client && holdings.charged[row] === charging) return row
  return -1
}

/**
 * Free resources are total minus used, at least 0, even if the total was reduced meanwhile. Source: hierarchical.hpp,
 * updateAvailable.
 */
export function refreshFree(state: AllocatorState, agent: number): void {
  const { agents, width } = state
  for (let col = agent * width; col < (agent + 1) * width; col += 1) {
    agents.freePlain[col] = Math.max(0, (agents.totalPlain[col] as number) - (agents.usedPlain[col] as number))
  }
  agents.freeRest[agent] = subtractResources(agents.totalRest[agent] as Resources, agents.usedRest[agent] as Resources)
}

/** Adds (1) or subtracts (-1) resources in a row. The caller updates the agent's free resources. */
function changeRow(state: AllocatorState, agent: number, row: number, { plain, rest }: Amounts, factor: 1 | -1): void {
  const { agents, holdings, width } = state
  addVectorAt(holdings.plain, row * width, plain, factor)
  holdings.rest[row] = changeRest(holdings.rest[row] as Resources, rest, factor)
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

function newRow(state: AllocatorState): number {
  const { holdings, width } = state
  if (holdings.firstFreeRow >= 0) {
    const reused = holdings.firstFreeRow
    holdings.firstFreeRow = holdings.next[reused] as number
    return reused
  }
  if (holdings.rowCount === holdings.next.length) {
    const capacity = Math.max(64, 2 * holdings.rowCount)
    growColumns(holdings, ['next', 'client', 'charged'], capacity)
    growColumns(holdings, ['plain', 'launchedPlain'], capacity * width)
  }
  holdings.rowCount += 1
  return holdings.rowCount - 1
}

function findOrAddRow(state: AllocatorState, agent: number, client: number, charging: Charging): number {
  const known = findHolding(state, agent, client, charging)
  if (known >= 0) return known
  const { agents, holdings } = state
  const row = newRow(state)
  holdings.next[row] = agents.firstHolding[agent] as number
  holdings.client[row] = client
  holdings.charged[row] = charging
  holdings.rest[row] = NO_RESOURCES
  holdings.launchedRest[row] = NO_RESOURCES
  agents.firstHolding[agent] = row
  if (charging === CHARGED) state.clients.holdingCount[client] = (state.clients.holdingCount[client] as number) + 1
  return row
}

/** Adds to the amount of one resource that runs tasks, in a row and in the sum of its top-level role. */
function addLaunched(state: AllocatorState, row: number, column: number, milli: number): void {
  if (milli === 0) return
  const { launchedPlain, charged, client } = state.holdings
  const cell = row * state.width + column
  launchedPlain[cell] = (launchedPlain[cell] as number) + milli
  if (charged[row] === UNCHARGED) return
  const { launchedInSubtree } = roleAt(state, clientRole(state, client[row] as number).topLevelRow)
  launchedInSubtree[column] = (launchedInSubtree[column] ?? 0) + milli
}

function unlinkFromAgent({ agents, holdings }: AllocatorState, agent: number, row: number): void {
  const next = holdings.next[row] as number
  let previous = agents.firstHolding[agent] as number
  if (previous === row) agents.firstHolding[agent] = next
  else {
    while (holdings.next[previous] !== row) previous = holdings.next[previous] as number
    holdings.next[previous] = next
  }
}

/** Resets the numbers of an empty holding, and adds its row to the unused ones. */
function recycleRow(state: AllocatorState, row: number): void {
  const { clients, holdings, width } = state
  holdings.plain.fill(0, row * width, (row + 1) * width)
  for (let col = 0; col < width; col += 1)
    addLaunched(state, row, col, -(holdings.launchedPlain[row * width + col] as number))
  holdings.next[row] = holdings.firstFreeRow
  holdings.firstFreeRow = row
  const client = holdings.client[row] as number
  if (holdings.charged[row] === CHARGED) clients.holdingCount[client] = (clients.holdingCount[client] as number) - 1
}

function rowContains({ holdings, width }: AllocatorState, row: number, amounts: Amounts): boolean {
  for (let col = 0; col < width; col += 1) {
    if ((holdings.plain[row * width + col] as number) < (amounts.plain[col] ?? 0)) return false
  }
  return containsRest(holdings.rest[row] as Resources, amounts.rest)
}

function rowAmounts({ holdings, width }: AllocatorState, row: number): Amounts {
  return {
    plain: Array.from(holdings.plain.subarray(row * width, (row + 1) * width)),
    rest: holdings.rest[row] as Resources,
  }
}
