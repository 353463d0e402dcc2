/**
 * A client is a framework in one role, identified by its row in `state.clients`. This file keeps the DRF sorters and
 * the quota sums up to date for it. `state.roleSorter` orders the roles, and each role has a sorter for its frameworks.
 */
import { must } from '#base/assert.ts'
import { allScalars } from './amounts.ts'
import { addAllocation, replaceAllocation, subtractAllocation } from './sorter.ts'
import { activate, addClient, deactivate, removeClient, Sorter } from './sorterTree.ts'
import { type AllocatorState, roleAt } from './state.ts'
import type { Amounts, FrameworkState, RoleState } from './tables.ts'

export function clientFramework(state: AllocatorState, client: number): FrameworkState {
  return must(state.frameworks[state.clients.framework[client] as number], 'a client has a framework')
}

export function clientRole(state: AllocatorState, client: number): RoleState {
  return must(state.roles[state.clients.role[client] as number], 'a client has a role')
}

export function sorterOfRole(role: RoleState): Sorter {
  return must(role.sorter, 'a role with tracked clients has a sorter')
}

/** Adds a client to the sorters, inactive. The first client of a role adds the role too. */
export function trackInSorters(state: AllocatorState, client: number): void {
  if (state.clients.tracked[client]) return
  const role = clientRole(state, client)
  if (role.sorter === null) {
    role.sorter = new Sorter(state.totals, /* flat */ true)
    addClient(state.roleSorter, role.name, state.clients.role[client] as number)
    activate(state.roleSorter, role.name)
  }
  addClient(role.sorter, clientFramework(state, client).id, client)
  state.clients.tracked[client] = true
}

/** Removes a client without resources from the sorters. The last client of a role removes the role too. */
export function untrackIfUnused(state: AllocatorState, client: number): void {
  if (!state.clients.tracked[client] || (state.clients.holdingCount[client] as number) > 0) return
  const role = clientRole(state, client)
  const sorter = sorterOfRole(role)
  removeClient(sorter, clientFramework(state, client).id)
  state.clients.tracked[client] = false
  if (sorter.leaves.size > 0) return
  removeClient(state.roleSorter, role.name)
  role.sorter = null
}

/** Only a client that is active in its sorter gets offers. */
export function updateSorterActivation(state: AllocatorState, client: number): void {
  if (!state.clients.tracked[client]) return
  const framework = clientFramework(state, client)
  const role = state.clients.role[client] as number
  const sorter = sorterOfRole(clientRole(state, client))
  const served = framework.active && framework.roles.has(role) && !framework.suppressed.has(role)
  if (served) activate(sorter, framework.id)
  else deactivate(sorter, framework.id)
}

/** Adds resources of a client to the sorters and to the used quota of its top-level role. */
export function charge(state: AllocatorState, client: number, amounts: Amounts, indexHint: number): void {
  trackInSorters(state, client)
  const role = clientRole(state, client)
  const sums = allScalars(state, amounts)
  addAllocation(state.roleSorter, role.name, sums)
  addAllocation(sorterOfRole(role), clientFramework(state, client).id, sums, indexHint)
  countQuota(state, role, amounts, 1)
}

export function uncharge(state: AllocatorState, client: number, amounts: Amounts): void {
  const role = clientRole(state, client)
  const sums = allScalars(state, amounts)
  subtractAllocation(sorterOfRole(role), clientFramework(state, client).id, sums)
  subtractAllocation(state.roleSorter, role.name, sums)
  countQuota(state, role, amounts, -1)
}

/** Replaces a part of the charged resources, without counting as a further allocation. */
export function replaceCharge(state: AllocatorState, client: number, from: Amounts, to: Amounts): void {
  const role = clientRole(state, client)
  const fromSums = allScalars(state, from)
  const toSums = allScalars(state, to)
  replaceAllocation(sorterOfRole(role), clientFramework(state, client).id, fromSums, toSums)
  replaceAllocation(state.roleSorter, role.name, fromSums, toSums)
  countQuota(state, role, from, -1)
  countQuota(state, role, to, 1)
}

/** Adds (1) or subtracts (-1) unreserved (`plain`) scalars in the role's used quota, and reserved ones in their sum. */
function countQuota(state: AllocatorState, role: RoleState, { plain, rest }: Amounts, factor: 1 | -1): void {
  const { plainHeld } = roleAt(state, role.topLevelRow)
  for (let col = 0; col < plain.length; col += 1)
    plainHeld[col] = (plainHeld[col] ?? 0) + factor * (plain[col] as number)
  for (const entry of rest) {
    if (entry.ranges !== null || entry.role === '*') continue
    const column = must(state.columns.get(entry.name), 'a scalar that is held has a column')
    state.reservedHeld[column] = (state.reservedHeld[column] ?? 0) + factor * entry.milli
  }
}
