/**
 * Writes snapshots of the DRF sorters to the trace, so that the page (`facts/drf`) can show whose turn is next. As in
 * Mesos, one sorter has the tree of roles, and each of its leaves has another sorter for the frameworks in that role.
 * A snapshot joins them into one tree, such as `eng` > `eng/web` > `marathon`. Each entry has the resources that it
 * holds, and the `count` of allocations that it has received.
 */
import {
  changedSortersSeries,
  type SorterEntry,
  type Sorters,
  type SortersPoint,
  sortersSeries,
} from '#model/trace/series.ts'
import type { AllocationPlan } from '../../allocator/plan.ts'
import { weightOfNode } from '../../allocator/sorter.ts'
import type { SorterNode } from '../../allocator/sorterTree.ts'
import type { AllocatorApi } from './data.ts'
import { scenarioFrameworkId } from './series.ts'

const QUOTA_STAGE = 1

/** Writes the snapshot after an allocation run, unless it offered nothing or there was nobody to compete with. */
export function writeSortersOfRun(api: AllocatorApi, plan: AllocationPlan): void {
  if (!api.recordsSeries || plan.grants.length === 0) return
  const candidateCount = api.data.state.roles.reduce((sum, role) => sum + (role.sorter?.leaves.size ?? 0), 0)
  if (candidateCount < 2) return
  // The page replays the run one grant (offer) at a time. For that it needs the order of the grants (`turns`), and how
  // many of the run's refusals belong to its first stage, which serves quota guarantees.
  const firstStageRefusals = plan.refusals.filter(({ stage }) => stage === QUOTA_STAGE).length
  const point: SortersPoint = { ...snapshotOf(api), turns: plan.turns, firstStageRefusals }
  api.data.sortersChanged = false
  api.recordPoint(sortersSeries(), plan.run, point)
}

/** Writes a snapshot if the sorters have changed since the last one, for example because a task has ended. */
export function writeChangedSorters(api: AllocatorApi): void {
  if (!api.recordsSeries || !api.data.sortersChanged) return
  api.data.sortersChanged = false
  api.recordPoint(changedSortersSeries(), /* value, unused */ 1, snapshotOf(api))
}

function snapshotOf(api: AllocatorApi): Sorters {
  // The allocator keeps amounts in arrays that are parallel to `names`, such as ['cpus', 'mem'].
  const { roleSorter, totals, names } = api.data.state
  const countsForShares = (index: number) => totals.counted[index] && (totals.milli[index] ?? 0) > 0
  const resourceIndexes = [...names.keys()].filter(countsForShares)
  return {
    resources: resourceIndexes.map((index) => ({ name: names[index] as string, total: totals.milli[index] as number })),
    roles: sortedChildren(roleSorter.root).map((node) => roleEntry(api, node, resourceIndexes)),
  }
}

function roleEntry(api: AllocatorApi, node: SorterNode, resourceIndexes: readonly number[]): SorterEntry {
  const { leaf: isLeaf, row: roleIndex } = node
  const sorterOfFrameworks = isLeaf ? api.data.state.roles[roleIndex]?.sorter : null
  return {
    name: node.path,
    weight: weightOfNode(api.data.state.roleSorter, node),
    count: node.count,
    held: resourceIndexes.map((index) => node.held[index] ?? 0),
    children: sorterOfFrameworks
      ? sortedChildren(sorterOfFrameworks.root).map((leaf) => frameworkEntry(api, leaf, resourceIndexes))
      : sortedChildren(node).map((child) => roleEntry(api, child, resourceIndexes)),
  }
}

function frameworkEntry(api: AllocatorApi, leaf: SorterNode, resourceIndexes: readonly number[]): SorterEntry {
  const held = resourceIndexes.map((index) => leaf.held[index] ?? 0)
  const entry = { name: scenarioFrameworkId(api, leaf.path), weight: 1, count: leaf.count, held }
  if (leaf.active) return entry
  // The table `clients` has one row for each framework in each of its roles, with the indexes of both.
  const { frameworks, clients } = api.data.state
  const framework = frameworks[clients.framework[leaf.row] as number]
  const roleIndex = clients.role[leaf.row] as number
  const isSuppressed = framework?.active && framework.suppressed.has(roleIndex)
  return { ...entry, idle: isSuppressed ? 'Suppressed' : 'Inactive' }
}

function sortedChildren({ children: active, inactive }: SorterNode): SorterNode[] {
  return [...active, ...inactive].sort((a, b) => (a.path < b.path ? -1 : 1))
}
