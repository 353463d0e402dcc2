/**
 * The tree of a DRF sorter: its clients are leaves, named by paths. Source: sorter/drf/sorter.cpp and sorter.hpp.
 * The clients `eng`, `eng/web` and `ops` give the tree root(eng(., web), ops), where the leaf `.` is `eng` itself.
 *
 * All state is plain data with shared references (parents, totals), so that a structured clone copies it whole.
 * Functions that take a sorter change it in place.
 */
import { assert, must } from '#base/assert.ts'

/** Sums of the cluster's scalars, one column per resource name. All sorters of an allocator share one object. */
export interface ClusterTotals {
  /** Whole thousandths. */
  milli: number[]
  /** Whether the column counts in shares (false: fairness exclusion). */
  counted: boolean[]
  /** Incremented with every change of `milli`, so that sorters detect outdated shares. */
  version: number
}

export class SorterNode {
  /** Full path. A client `a` that also has children, such as `a/b`, is the "virtual leaf" `a/.`. */
  readonly path: string
  /** The last part of the path. */
  readonly name: string
  readonly parent: SorterNode | null
  leaf = false
  /** Leaves only: an inactive leaf is not in the order. */
  active = false
  /** The client's row in the allocator's tables; leaves only. */
  row = -1
  /** 0 until the node's first share is computed: then the weight of its path, or 1. */
  weight = 0
  /** Dominant share divided by weight, computed at the last sort or grant. */
  share = 0
  /** Number of allocations to the node or its descendants; never falls. */
  count = 0
  /** Thousandths by column, over the subtree; a missing column is 0. */
  held: number[] = []
  /** Inner nodes and active leaves; sorted unless the sorter needs a sort. */
  children: SorterNode[] = []
  /** Inactive leaves, in no order. */
  inactive: SorterNode[] = []

  constructor(name: string, parent: SorterNode | null) {
    this.path = parent?.parent ? `${parent.path}/${name}` : name
    this.name = name
    this.parent = parent
  }
}

export class Sorter {
  /** Whether names are used as a whole, so that `/` has no meaning (for the frameworks of a role). */
  readonly flat: boolean
  readonly root = new SorterNode('', null)
  readonly totals: ClusterTotals
  /** The leaf of each client. */
  readonly leaves = new Map<string, SorterNode>()
  /** All weights set so far, by path, also of nodes that do not exist. */
  readonly weights = new Map<string, number>()
  /** Whether the tree must be sorted again. It also must if `totals.version` is no longer `sortedTotalsVersion`. */
  needsSort = false
  sortedTotalsVersion: number
  /** Rows of the active leaves in order; valid unless `isOrderListOutdated`. */
  order: number[] = []
  isOrderListOutdated = true

  constructor(totals: ClusterTotals, flat: boolean) {
    this.flat = flat
    this.totals = totals
    this.sortedTotalsVersion = totals.version
  }
}

export function makeTotals(): ClusterTotals {
  return { milli: [], counted: [], version: 0 }
}

/** The list of its parent in which a node belongs. */
function siblingsOf(node: SorterNode): SorterNode[] {
  const parent = must(node.parent, 'the root has no siblings')
  return node.leaf && !node.active ? parent.inactive : parent.children
}

function attach(parent: SorterNode, name: string, leaf: boolean, row: number): SorterNode {
  const node = Object.assign(new SorterNode(name, parent), { leaf, row })
  siblingsOf(node).push(node)
  return node
}

function detach(node: SorterNode, siblings = siblingsOf(node)): void {
  siblings.splice(siblings.indexOf(node), 1)
}

/** Changes a node, and moves it to the list in which it then belongs. */
function changeNode(node: SorterNode, change: Partial<SorterNode>): void {
  const formerSiblings = siblingsOf(node)
  Object.assign(node, change)
  if (siblingsOf(node) === formerSiblings) return
  detach(node, formerSiblings)
  siblingsOf(node).push(node)
}

function childNamed(node: SorterNode, name: string): SorterNode | undefined {
  return node.children.find((child) => child.name === name) ?? node.inactive.find((child) => child.name === name)
}

/**
 * Turns a leaf that gets children into an inner node. Its client becomes the virtual leaf `.` with the same allocation
 * and count.
 */
function makeInner(sorter: Sorter, node: SorterNode): void {
  const virtualLeaf = attach(node, '.', /* leaf */ true, node.row)
  changeNode(virtualLeaf, { active: node.active, held: [...node.held], count: node.count })
  changeNode(node, { leaf: false, active: false })
  sorter.leaves.set(node.path, virtualLeaf)
}

/** Adds an inactive client. O(depth × siblings). */
export function addClient(sorter: Sorter, client: string, row: number): void {
  assert(!sorter.leaves.has(client), `the sorter does not know ${client} yet`)
  const names = sorter.flat ? [client] : client.split('/')
  let node = sorter.root
  for (let i = 0; i < names.length; i += 1) {
    if (node.leaf) makeInner(sorter, node)
    const name = names[i] as string
    const child = childNamed(node, name)
    const isLastName = i === names.length - 1
    if (child === undefined) node = attach(node, name, /* leaf */ isLastName, row)
    else if (isLastName) node = attach(child, '.', /* leaf */ true, row) // As when `eng` is added after `eng/web`.
    else node = child
  }
  sorter.leaves.set(client, node)
  sorter.needsSort = true
}

export function changeHeld({ held }: SorterNode, amounts: ArrayLike<number>, factor: 1 | -1): void {
  for (let col = 0; col < amounts.length; col += 1) held[col] = (held[col] ?? 0) + factor * (amounts[col] as number)
}

/**
 * Turns an inner node whose only child is its virtual leaf into a leaf again. The node keeps its own count, that of the
 * subtree.
 */
function collapseIfOnlyVirtualLeaf(sorter: Sorter, node: SorterNode): void {
  const onlyChild = node.children[0] ?? node.inactive[0]
  if (onlyChild === undefined || node.children.length + node.inactive.length !== 1 || onlyChild.name !== '.') return
  changeNode(node, { leaf: true, active: onlyChild.active, row: onlyChild.row, children: [], inactive: [] })
  sorter.leaves.set(node.path, node)
}

/** The leaf of a client. Throws if the client is unknown. */
export function leafOf(sorter: Sorter, client: string): SorterNode {
  const leaf = sorter.leaves.get(client)
  // The message is built only on failure: this function runs twice for each grant.
  if (leaf === undefined) assert(false, `the sorter knows ${client}`)
  return leaf
}

/** Removes a client with its allocation, and inner nodes without children. */
export function removeClient(sorter: Sorter, client: string): void {
  const leaf = leafOf(sorter, client)
  sorter.leaves.delete(client)
  let node: SorterNode = leaf
  while (node.parent !== null) {
    const parent: SorterNode = node.parent
    changeHeld(parent, leaf.held, -1)
    if (node.children.length + node.inactive.length === 0) detach(node)
    else collapseIfOnlyVirtualLeaf(sorter, node)
    node = parent
  }
  sorter.needsSort = true
}

export function activate(sorter: Sorter, client: string): void {
  const leaf = leafOf(sorter, client)
  if (leaf.active) return
  changeNode(leaf, { active: true })
  sorter.needsSort = true
}

export function deactivate(sorter: Sorter, client: string): void {
  const leaf = leafOf(sorter, client)
  if (!leaf.active) return
  changeNode(leaf, { active: false })
  sorter.isOrderListOutdated = true
}
