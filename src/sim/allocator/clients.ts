/**
 * Keeps the DRF sorters and the quota sums up to date with what each client holds. A client is a framework in one role.
 * It is identified by its row (index) in the parallel arrays of `state.clients`, which refer to roles and frameworks by
 * their rows too.
 *
 * As in Mesos, there are two levels of sorters: `state.roleSorter` orders the roles, and each role has a sorter for its
 * frameworks. The latter is flat, because framework ids form no hierarchy.
 */
import { must } from '#base/assert.ts'
import { allScalars } from './amounts.ts'
import { addAllocation, replaceAllocation, subtractAllocation } from './sorter.ts'
import {
  activate,
  addClient as addToSorter,
  deactivate,
  removeClient as removeFromSorter,
  Sorter,
} from './sorterTree.ts'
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
    addToSorter(state.roleSorter, role.name, state.clients.role[client] as number)
    activate(state.roleSorter, role.name)
  }
  addToSorter(role.sorter, clientFramework(state, client).id, client)
  state.clients.tracked[client] = true
}

/** Removes a client without resources from the sorters. The last client of a role removes the role too. */
export function untrackIfUnused(state: AllocatorState, client: number): void {
  if (!state.clients.tracked[client] || (state.clients.holdingCount[client] as number) > 0) return
  const role = clientRole(state, client)
  const sorter = sorterOfRole(role)
  removeFromSorter(sorter, clientFramework(state, client).id)
  state.clients.tracked[client] = false
  if (sorter.leaves.size > 0) return
  removeFromSorter(state.roleSorter, role.name)
  role.sorter = null
}

/** Only a client that is active in its sorter gets offers. */
export function updateSorterActivation(state: AllocatorState, client: number): void {
  if (!state.clients.tracked[client]) return
  const framework = clientFramework(state, client)
  const roleRow = state.clients.role[client] as number
  const sorter = sorterOfRole(clientRole(state, client))
  const wantsOffers = framework.active && framework.roles.has(roleRow) && !framework.suppressed.has(roleRow)
  if (wantsOffers) activate(sorter, framework.id)
  else deactivate(sorter, framework.id)
}

/**
 * Counts resources towards a client's DRF share and its role's quota. `indexHint` is the framework's likely position in
 * the role's sorter. It only saves a search, and may be wrong.
 */
export function charge(state: AllocatorState, client: number, amounts: Amounts, indexHint: number): void {
  trackInSorters(state, client)
  const role = clientRole(state, client)
  const sums = allScalars(state, amounts)
  addAllocation(state.roleSorter, role.name, sums)
  addAllocation(sorterOfRole(role), clientFramework(state, client).id, sums, indexHint)
  changeQuotaSums(state, role, amounts, 1)
}

export function uncharge(state: AllocatorState, client: number, amounts: Amounts): void {
  const role = clientRole(state, client)
  const sums = allScalars(state, amounts)
  subtractAllocation(sorterOfRole(role), clientFramework(state, client).id, sums)
  subtractAllocation(state.roleSorter, role.name, sums)
  changeQuotaSums(state, role, amounts, -1)
}

/** Like `uncharge` and then `charge`, but does not raise the number of allocations, by which DRF breaks ties. */
export function replaceCharge(state: AllocatorState, client: number, from: Amounts, to: Amounts): void {
  const role = clientRole(state, client)
  const fromSums = allScalars(state, from)
  const toSums = allScalars(state, to)
  replaceAllocation(sorterOfRole(role), clientFramework(state, client).id, fromSums, toSums)
  replaceAllocation(state.roleSorter, role.name, fromSums, toSums)
  changeQuotaSums(state, role, from, -1)
  changeQuotaSums(state, role, to, 1)
}

/**
 * Adds (1) or subtracts (-1) scalars in the two sums that quota needs. Unreserved (`plain`) scalars are summed for each
 * top-level role, and reserved ones for the whole cluster. A sum has one column per resource name, in thousandths.
 */
function changeQuotaSums(state: AllocatorState, role: RoleState, { plain, rest }: Amounts, factor: 1 | -1): void {
  const { unreservedHeld } = roleAt(state, role.topLevelRow)
  for (let column = 0; column < plain.length; column += 1)
    unreservedHeld[column] = (unreservedHeld[column] ?? 0) + factor * (plain[column] as number)
  for (const entry of rest) {
    const isReservedScalar = entry.ranges === null && entry.role !== '*'
    if (!isReservedScalar) continue
    const column = must(state.columns.get(entry.name), 'a scalar that is held has a column')
    state.reservedHeld[column] = (state.reservedHeld[column] ?? 0) + factor * entry.milli
  }
}
