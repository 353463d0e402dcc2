/**
 * Read-only views of the allocator's state, for charts, invariant checks and tests.
 *
 * The state consists of parallel arrays that a row number indexes (`tables.ts`). A client is a framework in one role. A
 * holding is what one client was offered or uses on one agent. Resources are stored in two parts: `plain` has the
 * unreserved scalars, in thousandths and with one column per resource name, and `rest` has everything else.
 */
import { type Resources, addResources, subtractResources } from '#model/resources.ts'
import { freeResources } from './agents.ts'
import { joinResources } from './amounts.ts'
import { CHARGED } from './holdings.ts'
import { dominantColumn, shareOf } from './sorter.ts'
import type { SorterNode } from './sorterTree.ts'
import { type AllocatorState, requireAgentRow } from './state.ts'
import { clientFramework, clientRole } from './clients.ts'

export interface HeldRow {
  readonly framework: string
  readonly role: string
  readonly agent: string
  /** Sum of resources on offer and resources that run tasks. */
  readonly resources: Resources
  /** The part that runs tasks. */
  readonly launched: Resources
  /** Whether the resources are charged to DRF shares. They are not while the allocator does not know the framework. */
  readonly counted: boolean
}

/** Held resources of one agent by framework and role. Its holdings form a linked list, newest first. */
export function heldOn(state: AllocatorState, agent: string): HeldRow[] {
  const { holdings } = state
  const rows: HeldRow[] = []
  let row = state.agents.firstHolding[requireAgentRow(state, agent)] as number
  while (row >= 0) {
    const client = holdings.client[row] as number
    rows.push({
      framework: clientFramework(state, client).id,
      role: clientRole(state, client).name,
      agent,
      resources: joinResources(state, holdings.plain, row, holdings.rest[row] as Resources),
      launched: joinResources(state, holdings.launchedPlain, row, holdings.launchedRest[row] as Resources),
      counted: holdings.charged[row] === CHARGED,
    })
    row = holdings.next[row] as number
  }
  return rows
}

export function heldRows(state: AllocatorState): HeldRow[] {
  return [...state.agents.index.keys()].flatMap((agent) => heldOn(state, agent))
}

export function totalResources(state: AllocatorState): Resources {
  return [...state.agents.index.values()].map((row) => state.agents.total[row] as Resources).reduce(addResources, [])
}

export interface AgentUsage {
  readonly total: Resources
  readonly free: Resources
  readonly held: readonly (HeldRow & { readonly offered: Resources })[]
}

/** An agent's total and free resources, and for each framework and role its offered and its used resources. */
export function agentUsage(state: AllocatorState, agent: string): AgentUsage {
  const row = requireAgentRow(state, agent)
  return {
    total: state.agents.total[row] as Resources,
    free: freeResources(state, row),
    held: heldOn(state, agent).map((each) => ({ ...each, offered: subtractResources(each.resources, each.launched) })),
  }
}

export interface ShareView {
  /** Dominant share of the role without its sub-roles, or of the framework in the role, divided by the weight. */
  readonly share: number
  readonly weight: number
  /** Number of allocations. */
  readonly count: number
  /** The scalar of the dominant share, or null if the share is 0. */
  readonly resource: string | null
  /** The held scalars in thousandths, by column. `AllocatorState.names` has the resource name of each column. */
  readonly held: ArrayLike<number>
}

function viewLeaf(state: AllocatorState, leaf: SorterNode, weight: number): ShareView {
  const column = dominantColumn(state.totals, leaf.held)
  return {
    share: shareOf(state.totals, leaf.held, weight),
    weight,
    count: leaf.count,
    resource: column < 0 ? null : (state.names[column] ?? null),
    held: leaf.held,
  }
}

/** Share of a role, of the resources held in the role itself; null if it has no frameworks. */
export function roleShare(state: AllocatorState, role: string): ShareView | null {
  const leaf = state.roleSorter.leaves.get(role)
  return leaf ? viewLeaf(state, leaf, state.roleSorter.weights.get(role) ?? 1) : null
}

/** Share of a framework in a role; null if it is neither subscribed nor holds resources there. */
export function frameworkShare(state: AllocatorState, framework: string, role: string): ShareView | null {
  const leaf = state.roles[state.roleIndex.get(role) ?? -1]?.sorter?.leaves.get(framework)
  return leaf ? viewLeaf(state, leaf, /* weight */ 1) : null
}

/** Number of active filters in a role, over all frameworks and agents. O(clients). */
export function filterCount(state: AllocatorState, role: string): number {
  const row = state.roleIndex.get(role)
  return state.clients.filterCount.reduce((sum, count, i) => (state.clients.role[i] === row ? sum + count : sum), 0)
}

/** Returns the thousandths of a resource that could serve quota guarantees if all outstanding offers came back. */
export function headroomWithoutOffers({ totals, reserved, roles }: AllocatorState, column: number): number {
  // Only top-level roles have amounts in `launchedInSubtree`, so nothing is counted twice.
  const launched = roles.reduce((sum, { launchedInSubtree }) => sum + (launchedInSubtree[column] ?? 0), 0)
  return (totals.milli[column] ?? 0) - (reserved[column] ?? 0) - launched
}
