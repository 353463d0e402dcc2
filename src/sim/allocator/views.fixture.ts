/** Views of the allocator's orders and filters, for tests. */
import type { Resources } from '#model/resources.ts'
import { joinResources } from './amounts.ts'
import { sortIfNeeded } from './sorter.ts'
import type { Sorter, SorterNode } from './sorterTree.ts'
import { type AllocatorState, requireAgentRow } from './state.ts'
import { clientFramework, clientRole } from './clients.ts'

export interface OrderRow {
  /** A node's path in the tree of roles, or a framework's id. */
  readonly name: string
  /** 0 for top-level roles and for frameworks. */
  readonly depth: number
  readonly leaf: boolean
  readonly share: number
  readonly count: number
  /** The criterion that placed the node after its previous sibling; null for the first sibling. */
  readonly decidedBy: 'share' | 'count' | 'name' | null
}

function decider(before: SorterNode | undefined, node: SorterNode): OrderRow['decidedBy'] {
  if (before === undefined) return null
  if (before.share !== node.share) return 'share'
  return before.count !== node.count ? 'count' : 'name'
}

function listOrder(node: SorterNode, depth: number, rows: OrderRow[]): OrderRow[] {
  node.children.forEach((child, i) => {
    const { path: name, leaf, share, count } = child
    rows.push({ name, depth, leaf, share, count, decidedBy: decider(node.children[i - 1], child) })
    listOrder(child, depth + 1, rows)
  })
  return rows
}

/**
 * A sorter's tree in the order in which it is served, with the criterion that decided between siblings. Sorts the tree
 * if necessary.
 */
export function sorterOrder(sorter: Sorter): OrderRow[] {
  sortIfNeeded(sorter)
  return listOrder(sorter.root, 0, [])
}

/** Order of the tree of roles. */
export function roleOrder(state: AllocatorState): OrderRow[] {
  return sorterOrder(state.roleSorter)
}

/** Order of the frameworks of a role; empty if it has none. */
export function frameworkOrder(state: AllocatorState, role: string): OrderRow[] {
  const sorter = state.roles[state.roleIndex.get(role) ?? -1]?.sorter
  return sorter ? sorterOrder(sorter) : []
}

export interface FilterView {
  readonly framework: string
  readonly role: string
  readonly agent: string
  readonly resources: Resources
  readonly untilMs: number
}

function filterView(state: AllocatorState, agent: string, entry: number): FilterView {
  const { filters, filterEntries, shapes } = state
  const client = filterEntries.client[entry] as number
  const shape = filterEntries.shape[entry] as number
  return {
    framework: clientFramework(state, client).id,
    role: clientRole(state, client).name,
    agent,
    resources: joinResources(state, shapes.plain, shape, shapes.rest[shape] as Resources),
    untilMs: filters.untilMs[filterEntries.filterRow[entry] as number] as number,
  }
}

/** All active filters on an agent, in no order. */
export function filtersOn(state: AllocatorState, agent: string): FilterView[] {
  const { agents } = state
  const row = requireAgentRow(state, agent)
  const start = agents.filterBlockStart[row] as number
  const count = agents.filterCount[row] as number
  return Array.from({ length: count }, (_, slot) => filterView(state, agent, start + slot))
}

/** All active filters. */
export function filtersInForce(state: AllocatorState): FilterView[] {
  return [...state.agents.index.keys()].flatMap((agent) => filtersOn(state, agent))
}
