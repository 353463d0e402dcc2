/**
 * Writes snapshots of the DRF sorters to the trace, from which `derive/drf` computes the order of offers. One sorter
 * has the tree of roles, and each of its leaves has another sorter for that role's frameworks. A snapshot joins them
 * into one tree: `eng` > `eng/web` > `marathon`. A node's `count` is its number of grants. A leaf's `row` is the index
 * of its role, or of its client (a framework in a role). A column is the index of a resource name.
 */
import {
  changedSortersSeries,
  type SorterEntry,
  type Sorters,
  type SortersPoint,
  sortersSeries,
} from '#model/trace/series.ts'
import type { AllocationPlan } from '../../allocator/plan.ts'
import type { SorterNode } from '../../allocator/sorterTree.ts'
import type { AllocatorApi } from './data.ts'
import { scenarioFrameworkId } from './series.ts'

function childrenByPath({ children, inactive }: SorterNode): SorterNode[] {
  return [...children, ...inactive].sort((a, b) => (a.path < b.path ? -1 : 1))
}

function frameworkEntry(api: AllocatorApi, leaf: SorterNode, columns: readonly number[]): SorterEntry {
  const { frameworks, clients } = api.data.state
  const held = columns.map((column) => leaf.held[column] ?? 0)
  const entry = { name: scenarioFrameworkId(api, leaf.path), weight: 1, count: leaf.count, held }
  if (leaf.active) return entry
  const framework = frameworks[clients.framework[leaf.row] as number]
  const isSuppressed = framework?.active && framework.suppressed.has(clients.role[leaf.row] as number)
  return { ...entry, idle: isSuppressed ? 'Suppressed' : 'Inactive' }
}

function roleEntry(api: AllocatorApi, node: SorterNode, columns: readonly number[]): SorterEntry {
  const sorterOfRole = node.leaf ? api.data.state.roles[node.row]?.sorter : null
  return {
    name: node.path,
    weight: node.weight,
    count: node.count,
    held: columns.map((column) => node.held[column] ?? 0),
    children: sorterOfRole
      ? childrenByPath(sorterOfRole.root).map((leaf) => frameworkEntry(api, leaf, columns))
      : childrenByPath(node).map((child) => roleEntry(api, child, columns)),
  }
}

function snapshotOf(api: AllocatorApi): Sorters {
  const { roleSorter, totals, names } = api.data.state
  // Only the resources that the cluster has, and that are not excluded from fair sharing.
  const columns = [...names.keys()].filter((column) => totals.counted[column] && (totals.milli[column] ?? 0) > 0)
  return {
    resources: columns.map((column) => ({ name: names[column] as string, total: totals.milli[column] as number })),
    roles: childrenByPath(roleSorter.root).map((node) => roleEntry(api, node, columns)),
  }
}

/** Writes the snapshot of an allocation run, unless it offered nothing or had no two clients to choose between. */
export function writeSortersOfRun(api: AllocatorApi, plan: AllocationPlan): void {
  if (!api.recordsSeries || plan.grants.length === 0) return
  const clientCount = api.data.state.roles.reduce((sum, role) => sum + (role.sorter?.leaves.size ?? 0), 0)
  if (clientCount < 2) return
  // To replay the run, a reader needs the order of its grants (`turns`), and where the quota stage (1) ended.
  const firstStageRefusals = plan.refusals.filter(({ stage }) => stage === 1).length
  const point: SortersPoint = { ...snapshotOf(api), turns: plan.turns, firstStageRefusals }
  api.data.sortersChanged = false
  api.recordPoint(sortersSeries(), plan.run, point)
}

export function writeChangedSorters(api: AllocatorApi): void {
  if (!api.recordsSeries || !api.data.sortersChanged) return
  api.data.sortersChanged = false
  api.recordPoint(changedSortersSeries(), 1, snapshotOf(api)) // Only the body matters, not the numeric value.
}
