/**
 * Mesos' DRF sorter, which orders clients (roles or frameworks) by dominant share, lowest first.
 *
 * Clients are the leaves of a tree (`sorterTree.ts`). Siblings are sorted, and the order is read depth first: if `eng`
 * as a whole has a lower share than `ops`, then `eng/web` and `eng/db` both come before `ops`. Inactive clients are
 * left out. The sorter of a role's frameworks is `flat`: its tree has one level.
 *
 * The order is computed lazily, in two steps:
 * 1. `sortIfNeeded` sorts the tree after a change has set `needsSort`, or after the cluster's totals have changed. An
 *   allocation, the most frequent change, avoids this by moving only the affected nodes.
 * 2. `sortedRows` copies the leaves into a list if nodes may have moved since its last call (`isOrderListOutdated`).
 *
 * Amounts are arrays of thousandths, with one column for each resource name.
 * Source: sorter/drf/sorter.cpp and sorter.hpp.
 */
import { assert } from '#base/assert.ts'
import { type ClusterTotals, type SorterNode, type Sorter, leafOf, changeHeld } from './sorterTree.ts'

/**
 * Sets the weight of a path, which need not exist yet. Nodes cache their weights, and as in Mesos only the cache of a
 * client is updated: if `eng/web` is a client but `eng` is not, the node `eng` keeps the weight that it has cached.
 * Source: sorter.cpp, updateWeight, getWeight.
 */
export function setWeight(sorter: Sorter, path: string, weight: number): void {
  sorter.weights.set(path, weight)
  sorter.needsSort = true
  const leaf = sorter.leaves.get(path)
  // If both `eng` and `eng/web` are clients, the leaf of `eng` is `eng/.`, and the weight belongs to its parent `eng`.
  const node = leaf?.name === '.' && !sorter.flat ? leaf.parent : leaf
  if (node) node.weight = weight
}

/** The weight that the next sort will use. A node's cache is 0 until it is first sorted. */
export function weightOfNode(sorter: Sorter, node: SorterNode): number {
  return node.weight || (sorter.weights.get(node.path) ?? 1)
}

function weightedShareOfNode(sorter: Sorter, node: SorterNode): number {
  node.weight ||= weightOfNode(sorter, node)
  return shareOf(sorter.totals, node.held, node.weight)
}

/** The largest fraction held of any of the cluster's resources, over the weight. Source: sorter.cpp, calculateShare. */
export function shareOf(totals: ClusterTotals, held: readonly number[], weight: number): number {
  const column = dominantColumn(totals, held)
  return column < 0 ? 0 : fractionOf(totals, held, column) / weight
}

/** Converts both amounts to whole units before dividing, so that rounding, and hence ties, are the same as in Mesos. */
function fractionOf({ milli }: ClusterTotals, held: readonly number[], column: number): number {
  return (held[column] ?? 0) / 1000 / ((milli[column] as number) / 1000)
}

/** The column of the dominant share, or -1 if the share is 0. Resources excluded from fairness are not `counted`. */
export function dominantColumn(totals: ClusterTotals, held: readonly number[]): number {
  let best = -1
  let share = 0
  for (let col = 0; col < totals.milli.length; col += 1) {
    if ((totals.milli[col] as number) <= 0 || !totals.counted[col]) continue
    const fraction = fractionOf(totals, held, col)
    if (fraction > share) {
      share = fraction
      best = col
    }
  }
  return best
}

/** Orders by smaller share, then fewer allocations, then smaller path in byte order. Source: sorter.hpp, compareDRF. */
export function compareNodes(a: SorterNode, b: SorterNode): number {
  if (a.share !== b.share) return a.share < b.share ? -1 : 1
  if (a.count !== b.count) return a.count < b.count ? -1 : 1
  return a.path < b.path ? -1 : a.path > b.path ? 1 : 0
}

function sortTree(sorter: Sorter, node: SorterNode): void {
  for (const child of node.children) child.share = weightedShareOfNode(sorter, child)
  node.children.sort(compareNodes)
  for (const child of node.children) if (!child.leaf) sortTree(sorter, child)
}

function isSorted(sorter: Sorter): boolean {
  return !sorter.needsSort && sorter.sortedTotalsVersion === sorter.totals.version
}

/** Writes the rows of a subtree's leaves into `order`, from the index `start` on. Returns the index after the last. */
function writeLeafRows(node: SorterNode, order: number[], start: number): number {
  let end = start
  for (const child of node.children) {
    if (child.leaf) order[end++] = child.row
    else end = writeLeafRows(child, order, end)
  }
  return end
}

/** Sorts the tree if something changed. O(n log n) in that case, else O(1). */
export function sortIfNeeded(sorter: Sorter): void {
  if (isSorted(sorter)) return
  sortTree(sorter, sorter.root)
  sorter.needsSort = false
  sorter.sortedTotalsVersion = sorter.totals.version
  sorter.isOrderListOutdated = true
}

/**
 * The active clients in the order in which they are served, each as its row in the allocator's tables. The caller may
 * allocate while it iterates over the result, but the next call of this function overwrites the array.
 */
export function sortedRows(sorter: Sorter): readonly number[] {
  sortIfNeeded(sorter)
  if (sorter.isOrderListOutdated) {
    // Overwrites the old elements: an emptied array would be allocated again for each allocation.
    const count = writeLeafRows(sorter.root, sorter.order, 0)
    if (count < sorter.order.length) sorter.order.length = count
    sorter.isOrderListOutdated = false
  }
  return sorter.order
}

/**
 * The active clients of a flat sorter in the order in which they are served. Unlike the result of `sortedRows`, this
 * array changes at once when a client gets resources: the client moves towards the end.
 */
export function liveOrder(sorter: Sorter): readonly SorterNode[] {
  assert(sorter.flat, 'only a flat sorter has its order in one list')
  sortIfNeeded(sorter)
  return sorter.root.children
}

/** First index in [low, high) whose node does not come before `node`, or `high`. */
function lowerBound(children: readonly SorterNode[], node: SorterNode, low: number, high: number): number {
  while (low < high) {
    const mid = (low + high) >> 1
    if (compareNodes(children[mid] as SorterNode, node) < 0) low = mid + 1
    else high = mid
  }
  return low
}

/** Counts an allocation, sets the node's new share, and moves it towards the end of its sorted siblings. */
function countAndReposition(children: SorterNode[], node: SorterNode, share: number, indexHint: number): void {
  const oldIndex = children[indexHint] === node ? indexHint : lowerBound(children, node, 0, children.length)
  assert(children[oldIndex] === node, 'a sorted node is found where its share puts it')
  assert(share >= node.share, 'what is given makes no share smaller')
  node.share = share
  node.count += 1
  const newIndex = lowerBound(children, node, oldIndex + 1, children.length) - 1
  for (let index = oldIndex; index < newIndex; index += 1) children[index] = children[index + 1] as SorterNode
  children[newIndex] = node
}

/**
 * Adds an allocation of resources of one agent to a client: increments the count of the client and of every subtree
 * that contains it. A sorted tree stays sorted. O(siblings). `indexHint`: the client's likely index among its siblings.
 * Source: sorter.cpp, allocated.
 */
export function addAllocation(sorter: Sorter, client: string, amounts: ArrayLike<number>, indexHint = 0): void {
  const wasSorted = isSorted(sorter)
  for (let node: SorterNode | null = leafOf(sorter, client); node; node = node.parent) {
    changeHeld(node, amounts, 1)
    const isInactiveLeaf: boolean = node.leaf && !node.active
    if (!wasSorted || isInactiveLeaf || node.parent === null) node.count += 1
    else countAndReposition(node.parent.children, node, weightedShareOfNode(sorter, node), indexHint)
  }
  sorter.isOrderListOutdated = true
}

/** Subtracts released resources of a client. Counts do not change. */
export function subtractAllocation(sorter: Sorter, client: string, amounts: ArrayLike<number>): void {
  for (let node: SorterNode | null = leafOf(sorter, client); node; node = node.parent) changeHeld(node, amounts, -1)
  sorter.needsSort = true
}

/** Replaces a part of a client's allocation. Counts do not change. Source: sorter.cpp, update. */
export function replaceAllocation(
  sorter: Sorter,
  client: string,
  from: ArrayLike<number>,
  to: ArrayLike<number>,
): void {
  subtractAllocation(sorter, client, from)
  for (let node: SorterNode | null = leafOf(sorter, client); node; node = node.parent) changeHeld(node, to, 1)
}
