/**
 * Recovers what each role and framework held before any grant (one offer decision) of an allocation run (round). The
 * trace records the sorters only at the end of the run, so we subtract the later grants. A grant's turn is its
 * position in the order of granting. Amounts are in thousandths, with one column per resource.
 *
 * Example: a framework ends with 7 CPUs, and was granted 2 at turn 0 and 4 at turn 3. Before turn 1 it held 7 - 4 = 3.
 */
import { partitionPoint } from '#base/search.ts'
import { resourcesOf, scalarMilli } from '#model/resources.ts'
import type { AllocationRecord, Grant } from '#model/trace/records.ts'
import { type SorterEntry, type SortersPoint, sortersSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { memoizePerTrace } from '../trace/perTrace.ts'

/** Grants to one sorter entry: their turns (positions in the order of granting) and prefix sums of their amounts. */
interface GrantsToEntry {
  readonly turns: number[]
  readonly sums: (readonly number[])[]
}

export interface IndexedAllocation {
  readonly record: AllocationRecord
  readonly sorters: SortersPoint
  readonly granted: ReadonlyMap<SorterEntry, GrantsToEntry>
  /** By `visitKey`: the turn of the first grant. The roles are sorted once for each agent in each stage. */
  readonly firstTurns: ReadonlyMap<string, number>
  /** By `outcomeKey`: the reason of a refusal, or `Served`. */
  readonly outcomes: ReadonlyMap<string, string>
}

export function visitKey(stage: number, agent: string): string {
  return `${stage} ${agent}`
}

export function outcomeKey(stage: number, visit: Pick<Grant, 'agent' | 'role' | 'framework'>): string {
  return `${stage} ${visit.agent} ${visit.role} ${visit.framework}`
}

/** Returns the role of a sorter path. Mesos puts the frameworks of a role that has child roles under `role/.`. */
export function roleOfPath(path: string): string {
  return path.endsWith('/.') ? path.slice(0, -2) : path
}

/** For each `ROLE FRAMEWORK`, the entries from the top-level role down to the framework. */
function sorterPathsByFramework(roles: readonly SorterEntry[]): Map<string, readonly SorterEntry[]> {
  const paths = new Map<string, readonly SorterEntry[]>()
  const visit = (entry: SorterEntry, above: readonly SorterEntry[]): void => {
    const path = [...above, entry]
    if (entry.children) for (const child of entry.children) visit(child, path)
    else paths.set(`${roleOfPath(above.at(-1)?.name ?? '')} ${entry.name}`, path)
  }
  for (const role of roles) visit(role, [])
  return paths
}

function indexRound(record: AllocationRecord, sorters: SortersPoint): IndexedAllocation {
  const paths = sorterPathsByFramework(sorters.roles)
  const granted = new Map<SorterEntry, GrantsToEntry>()
  const firstTurns = new Map<string, number>()
  const outcomes = new Map<string, string>()
  const amountsByText = new Map<string, readonly number[]>()
  const byTurn = [...record.grants]
  for (const [index, grant] of record.grants.entries()) byTurn[sorters.turns[index] as number] = grant
  for (const [turn, grant] of byTurn.entries()) {
    const { stage, agent, role, framework, resources } = grant
    const amounts =
      amountsByText.get(resources) ?? sorters.resources.map(({ name }) => scalarMilli(resourcesOf(resources), name))
    amountsByText.set(resources, amounts)
    for (const entry of paths.get(`${role} ${framework}`) ?? []) {
      const grants = granted.get(entry) ?? { turns: [], sums: [amounts.map(() => 0)] }
      granted.set(entry, grants)
      grants.turns.push(turn)
      grants.sums.push((grants.sums.at(-1) ?? []).map((sum, column) => sum + (amounts[column] as number)))
    }
    if (!firstTurns.has(visitKey(stage, agent))) firstTurns.set(visitKey(stage, agent), turn)
    outcomes.set(outcomeKey(stage, grant), 'Served')
  }
  for (const [index, refusal] of record.refusals.entries())
    outcomes.set(outcomeKey(index < sorters.firstStageRefusals ? 1 : 2, refusal), refusal.reason)
  return { record, sorters, granted, firstTurns, outcomes }
}

const MAX_CACHED_ROUNDS = 8
const cacheOf = memoizePerTrace(() => ({ rounds: new Map<number, IndexedAllocation>(), grow: () => undefined }))

/** Null unless the record is an allocation with grants among competing frameworks, in a trace with series. */
export function indexedAllocationAt(trace: TraceStore, allocation: number): IndexedAllocation | null {
  const { rounds } = cacheOf(trace)
  const known = rounds.get(allocation)
  if (known) return known
  const series = trace.series.get(sortersSeries())
  const k = series ? trace.pointAt(series, allocation) : -1
  if (series?.ordinals[k] !== allocation) return null
  const round = indexRound(trace.body(allocation) as AllocationRecord, trace.pointBody(series, k) as SortersPoint)
  if (rounds.size >= MAX_CACHED_ROUNDS) rounds.delete(rounds.keys().next().value as number)
  rounds.set(allocation, round)
  return round
}

export interface Holding {
  readonly count: number
  readonly held: readonly number[]
  /** The part of `held` that this run has granted. */
  readonly granted: readonly number[]
}

/** What an entry held before the grant with this turn. Entries record the run's end, so later grants are subtracted. */
export function holdingBefore(round: IndexedAllocation, entry: SorterEntry, turn: number): Holding {
  const grants = round.granted.get(entry)
  if (!grants) return { count: entry.count, held: entry.held, granted: [] }
  const earlierCount = partitionPoint(0, grants.turns.length, (i) => (grants.turns[i] as number) < turn)
  const [before = [], all = []] = [grants.sums[earlierCount], grants.sums.at(-1)]
  return {
    count: entry.count - (grants.turns.length - earlierCount),
    held: entry.held.map((milli, column) => milli - (all[column] as number) + (before[column] as number)),
    granted: before,
  }
}
