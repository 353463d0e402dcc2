/**
 * Recovers what each role and framework held before any grant of an allocation.
 * - An allocation is one pass of the allocator over the agents, in two stages: quota guarantees, then fair shares.
 * - A grant is its decision to offer an agent's resources to a framework.
 * - A refusal is its decision to pass over a framework. A sorter entry is a role or a framework in the DRF tree.
 * - A grant's turn is its position in the order of granting. The trace lists the grants in another order.
 *
 * The trace records the DRF sorters only at the end of an allocation, so we subtract the later grants. Example: a
 * framework ends with 7 CPUs, and was granted 2 at turn 0 and 4 at turn 3. Before turn 1 it held 7 - 4 = 3.
 * A `SortersPoint` is that final snapshot. Amounts are arrays in thousandths, with one column per resource.
 */
import { getOrAdd } from '#base/collections.ts'
import { partitionPoint } from '#base/search.ts'
import { resourcesOf, scalarMilli } from '#model/resources.ts'
import type { AllocationRecord, Grant } from '#model/trace/records.ts'
import { type SorterEntry, type SortersPoint, sortersSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { memoizePerTrace } from '../trace/perTrace.ts'

/** Grants to one sorter entry: their turns, and in `sums[n]` the total amounts of the first n. */
interface GrantsToEntry {
  readonly turns: number[]
  readonly sums: (readonly number[])[]
}

export type IndexedAllocation = Readonly<ReturnType<typeof indexAllocation>>

export function stageAndAgentKey(stage: number, agent: string): string {
  return `${stage} ${agent}`
}

export function outcomeKey(stage: number, decision: Pick<Grant, 'agent' | 'role' | 'framework'>): string {
  return `${stage} ${decision.agent} ${decision.role} ${decision.framework}`
}

/** Returns the role in an entry's name. Mesos puts the frameworks of a role that has child roles under `role/.`. */
export function roleOfName(name: string): string {
  return name.endsWith('/.') ? name.slice(0, -2) : name
}

/** For each `ROLE FRAMEWORK`, the entries from the top-level role down to the framework. */
function sorterPathsByFramework(roles: readonly SorterEntry[]): Map<string, readonly SorterEntry[]> {
  const paths = new Map<string, readonly SorterEntry[]>()
  const visit = (entry: SorterEntry, above: readonly SorterEntry[]): void => {
    const path = [...above, entry]
    if (entry.children) for (const child of entry.children) visit(child, path)
    else paths.set(`${roleOfName(above.at(-1)?.name ?? '')} ${entry.name}`, path)
  }
  for (const role of roles) visit(role, [])
  return paths
}

/** A grant counts for its framework and for every role above it. */
function groupByEntry(grantsByTurn: readonly Grant[], sorters: SortersPoint): Map<SorterEntry, GrantsToEntry> {
  const paths = sorterPathsByFramework(sorters.roles)
  const byEntry = new Map<SorterEntry, GrantsToEntry>()
  const amountsByText = new Map<string, readonly number[]>()
  const parse = (resources: string) => sorters.resources.map(({ name }) => scalarMilli(resourcesOf(resources), name))
  for (const [turn, { role, framework, resources }] of grantsByTurn.entries()) {
    const amounts = getOrAdd(amountsByText, resources, () => parse(resources))
    for (const entry of paths.get(`${role} ${framework}`) ?? []) {
      const { turns, sums } = getOrAdd(byEntry, entry, () => ({ turns: [], sums: [amounts.map(() => 0)] }))
      turns.push(turn)
      sums.push((sums.at(-1) ?? []).map((sum, column) => sum + (amounts[column] as number)))
    }
  }
  return byEntry
}

/** By `outcomeKey`: the reason of a refusal, or `Served`. */
function outcomesOf({ grants, refusals }: AllocationRecord, { firstStageRefusals }: SortersPoint): Map<string, string> {
  const outcomes = new Map(grants.map((grant) => [outcomeKey(grant.stage, grant), 'Served']))
  for (const [index, refusal] of refusals.entries()) {
    // The refusals of stage 1 are listed first, and `firstStageRefusals` is their number.
    const stage = index < firstStageRefusals ? 1 : 2
    outcomes.set(outcomeKey(stage, refusal), refusal.reason)
  }
  return outcomes
}

function indexAllocation(record: AllocationRecord, sorters: SortersPoint) {
  const turnOf = (grantIndex: number): number => sorters.turns[grantIndex] ?? 0
  // For each turn, the index of its grant in `record.grants`.
  const grantOrder = [...record.grants.keys()].sort((a, b) => turnOf(a) - turnOf(b))
  const grantsByTurn = grantOrder.flatMap((index) => record.grants[index] ?? [])
  // The turn of the first grant on each agent in each stage, which is when the allocator sorts the roles.
  const firstTurns = new Map<string, number>()
  for (const [turn, { stage, agent }] of grantsByTurn.entries())
    getOrAdd(firstTurns, stageAndAgentKey(stage, agent), () => turn)
  const grantsByEntry = groupByEntry(grantsByTurn, sorters)
  return { record, sorters, grantOrder, grantsByEntry, firstTurns, outcomes: outcomesOf(record, sorters) }
}

const MAX_CACHED = 8
const cacheOf = memoizePerTrace(() => new Map<number, IndexedAllocation>())

/** `ordinal` is the index of a trace record. Returns null unless that is an allocation among competing frameworks. */
export function indexedAllocationAt(trace: TraceStore, ordinal: number): IndexedAllocation | null {
  const cache = cacheOf(trace)
  const cached = cache.get(ordinal)
  if (cached) return cached
  const series = trace.series.get(sortersSeries())
  const snapshotIndex = series ? trace.pointIndexAt(series, ordinal) : -1
  if (series?.ordinals[snapshotIndex] !== ordinal) return null // Only such allocations have a snapshot.
  const sorters = trace.pointBody(series, snapshotIndex) as SortersPoint
  const indexed = indexAllocation(trace.body(ordinal) as AllocationRecord, sorters)
  if (cache.size >= MAX_CACHED) cache.delete(cache.keys().next().value as number)
  cache.set(ordinal, indexed)
  return indexed
}

export interface Holding {
  /** Number of grants that the entry has ever had, which breaks ties between equal shares. */
  readonly count: number
  readonly held: readonly number[]
  /** The part of `held` that this allocation has granted so far; empty if it grants the entry nothing at all. */
  readonly granted: readonly number[]
}

/** What an entry held before the grant with this turn. */
export function holdingBefore(allocation: IndexedAllocation, entry: SorterEntry, turn: number): Holding {
  const grants = allocation.grantsByEntry.get(entry)
  if (!grants) return { count: entry.count, held: entry.held, granted: [] }
  const earlierCount = partitionPoint(0, grants.turns.length, (i) => (grants.turns[i] as number) < turn)
  const [earlierSum = [], totalSum = []] = [grants.sums[earlierCount], grants.sums.at(-1)]
  return {
    count: entry.count - (grants.turns.length - earlierCount),
    held: entry.held.map((milli, column) => milli - (totalSum[column] as number) + (earlierSum[column] as number)),
    granted: earlierSum,
  }
}
