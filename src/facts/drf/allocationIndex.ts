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
import { getOrAdd, pushTo } from '#base/collections.ts'
import { once } from '#base/once.ts'
import { partitionPoint } from '#base/search.ts'
import { resourcesOf, scalarMilli } from '#model/resources.ts'
import type { AllocationRecord, Grant } from '#model/trace/records.ts'
import { type SorterEntry, type SortersPoint, sortersSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { memoizePerTrace } from '../trace/perTrace.ts'
import { pointAt } from '../trace/seriesIndex.ts'

/** Grants to one sorter entry: their turns, and in `sums[n]` the total amounts of the first n. */
interface GrantsToEntry {
  readonly turns: number[]
  readonly sums: (readonly number[])[]
}

export type IndexedAllocation = Readonly<ReturnType<typeof indexAllocation>>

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

/** The positions of a list's decisions, by their agents. */
function positionsByAgent(decisions: readonly Pick<Grant, 'agent'>[]): Map<string, number[]> {
  const positions = new Map<string, number[]>()
  decisions.forEach(({ agent }, position) => pushTo(positions, agent, position))
  return positions
}

function indexAllocation(record: AllocationRecord, sorters: SortersPoint) {
  const turnOf = (grantIndex: number): number => sorters.turns[grantIndex] ?? 0
  // For each turn, the index of its grant in `record.grants`.
  const grantOrder = [...record.grants.keys()].sort((a, b) => turnOf(a) - turnOf(b))
  const grantsByTurn = grantOrder.map((index) => record.grants[index] as Grant)
  const grantsByEntry = groupByEntry(grantsByTurn, sorters)
  const turnsByAgent = positionsByAgent(grantsByTurn)
  const refusalsByAgent = once(() => positionsByAgent(record.refusals))
  return { record, sorters, grantOrder, grantsByTurn, grantsByEntry, turnsByAgent, refusalsByAgent }
}

/** The turn of the first grant on an agent in a stage, which is when the allocator sorts the roles. */
export function firstTurnOn({ turnsByAgent, grantsByTurn }: IndexedAllocation, { stage, agent }: Grant): number {
  return turnsByAgent.get(agent)?.find((turn) => grantsByTurn[turn]?.stage === stage) ?? 0
}

/** What the allocator decided about a framework on an agent: the reason of a refusal, `Served`, or nothing. */
export function recordedOutcome(
  { record, sorters, grantsByTurn, turnsByAgent, refusalsByAgent }: IndexedAllocation,
  { stage, agent, role, framework }: Pick<Grant, 'stage' | 'agent' | 'role' | 'framework'>,
): string | undefined {
  const isAbout = (decision?: Pick<Grant, 'role' | 'framework'>): boolean =>
    decision?.role === role && decision.framework === framework
  // The refusals of stage 1 are listed first, and `firstStageRefusals` is their number.
  const refusal = refusalsByAgent()
    .get(agent)
    ?.findLast((index) => (index < sorters.firstStageRefusals ? 1 : 2) === stage && isAbout(record.refusals[index]))
  if (refusal !== undefined) return record.refusals[refusal]?.reason
  const isServed = (turn: number): boolean => grantsByTurn[turn]?.stage === stage && isAbout(grantsByTurn[turn])
  return turnsByAgent.get(agent)?.some(isServed) ? 'Served' : undefined
}

const MAX_CACHED = 8
const cacheOf = memoizePerTrace(() => new Map<number, IndexedAllocation>())

/** `ordinal` is the index of a trace record. Returns null unless that is an allocation among competing frameworks. */
export function indexedAllocationAt(trace: TraceStore, ordinal: number): IndexedAllocation | null {
  const cache = cacheOf(trace)
  const cached = cache.get(ordinal)
  if (cached) return cached
  const snapshot = pointAt<SortersPoint>(trace, sortersSeries(), ordinal)
  if (snapshot?.ordinal !== ordinal) return null // Only such allocations have a snapshot.
  const indexed = indexAllocation(trace.body(ordinal) as AllocationRecord, snapshot.body())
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
