/**
 * Writes the allocator's table of agents. For speed, an agent is an index (`row`) into the parallel arrays of
 * `state.agents`, which `tables.ts` describes. Flags are stored as 0 or 1. Its total, used and free resources are each
 * split in two. `cpus:4;mem:512;ports:[80-90]` is stored as:
 *
 *     plain   [4000, 512000]   unreserved, non-revocable scalars in thousandths; `state.width` numbers for each agent
 *     rest    ports:[80-90]    a list of all other resources
 */
import { growColumns } from '#base/collections.ts'
import { NO_RESOURCES, type Resources } from '#model/resources.ts'
import { allScalars, toAmounts } from './amounts.ts'
import { refreshFree } from './holdings.ts'
import { type AllocatorState, ensureResourceColumn, ensureRoleRow, roleAt } from './state.ts'

/** What frameworks hold on an agent is a linked list that starts at `firstHolding`. This value marks an empty list. */
export const NO_HOLDING = -1

/** Returns a new or reused row for an active agent, on which nothing is held or filtered yet. */
export function addAgentRow(state: AllocatorState, agentId: string): number {
  const { agents } = state
  const row = agents.unusedRows.pop() ?? appendRow(state)
  agents.index.set(agentId, row)
  agents.id[row] = agentId
  agents.areRanksValid = false // The ranks cache the alphabetical order of the ids.
  agents.active[row] = 1
  agents.candidate[row] = 0 // Not queued for an allocation cycle.
  agents.usedPlain.fill(0, row * state.width, (row + 1) * state.width)
  agents.usedRest[row] = NO_RESOURCES
  agents.firstHolding[row] = NO_HOLDING
  agents.filterCount[row] = 0
  agents.filterCapacity[row] = 0
  return row
}

/** Adds a row to the table, and enlarges all its typed arrays if they are full. */
function appendRow(state: AllocatorState): number {
  const { agents, width } = state
  if (agents.rowCount === agents.active.length) {
    const capacity = Math.max(16, 2 * agents.rowCount)
    growColumns(agents, ['active', 'candidate', 'gpu', 'remote', 'multiRole', 'hierarchicalRole'], capacity)
    growColumns(agents, ['totalPlain', 'usedPlain', 'freePlain'], capacity * width)
    growColumns(agents, ['filterBlockStart', 'filterCount', 'filterCapacity'], capacity)
    growColumns(agents, ['firstHolding', 'rank', 'nextLookedUp'], capacity)
  }
  agents.rowCount += 1
  return agents.rowCount - 1
}

export function removeAgentRow(state: AllocatorState, row: number, agentId: string): void {
  const { agents } = state
  agents.index.delete(agentId)
  agents.id[row] = ''
  agents.areRanksValid = false
  // Sums over all rows must find nothing in an unused one.
  agents.total[row] = NO_RESOURCES
  agents.totalRest[row] = NO_RESOURCES
  agents.totalPlain.fill(0, row * state.width, (row + 1) * state.width)
  refreshFree(state, row)
  agents.unusedRows.push(row)
}

export function setTotal(state: AllocatorState, row: number, total: Resources): void {
  const { agents } = state
  const { plain, rest } = toAmounts(state, total)
  agents.total[row] = total
  agents.totalPlain.set(plain, row * state.width)
  agents.totalRest[row] = rest
  agents.gpu[row] = Number(total.some((entry) => entry.name === 'gpus' && entry.milli > 0))
}

/** Adds (1) or subtracts (-1) an agent's scalars in the cluster's totals, which have one column per resource name. */
export function changeClusterTotals(state: AllocatorState, row: number, factor: 1 | -1): void {
  const { agents, totals } = state
  const total = toAmounts(state, agents.total[row] as Resources)
  const sums = allScalars(state, total)
  for (let col = 0; col < totals.milli.length; col += 1) {
    totals.milli[col] = (totals.milli[col] as number) + factor * (sums[col] ?? 0)
  }
  totals.version += 1 // Makes the DRF sorters compute their shares again.
  changeReservedSums(state, total.rest, factor)
}

/** Quota needs the sums of reserved scalars, for each top-level role and for the whole cluster. */
function changeReservedSums(state: AllocatorState, resources: Resources, factor: 1 | -1): void {
  for (const entry of resources) {
    const isReservedScalar = entry.ranges === null && entry.role !== '*'
    if (!isReservedScalar) continue
    const column = ensureResourceColumn(state, entry.name)
    const role = roleAt(state, ensureRoleRow(state, entry.role))
    const topLevelRole = roleAt(state, role.topLevelRow) // A reservation of `eng/web` counts for `eng`.
    topLevelRole.reserved[column] = (topLevelRole.reserved[column] ?? 0) + factor * entry.milli
    state.reserved[column] = (state.reserved[column] ?? 0) + factor * entry.milli
  }
}
