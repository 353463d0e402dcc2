/**
 * Ranks the frameworks as the allocator's DRF sorters do, either at a moment of the run or for one past grant.
 * An allocation is one pass of the allocator over the agents, and a grant its decision to offer an agent's resources to
 * a framework. A grant's turn is its position in the order of granting. An ordinal is the index of a trace record.
 * Source: hierarchical.cpp, sorter.hpp (compareDRF).
 */
import type { Grant } from '#model/trace/records.ts'
import type { SorterEntry, Sorters } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { OrderEntry } from '../overview/chapter.ts'
import { sortersAt } from './current.ts'
import {
  type Holding,
  holdingBefore,
  outcomeKey,
  roleOfName,
  indexedAllocationAt,
  stageAndAgentKey,
} from './allocationIndex.ts'

/** A resource in CPUs, MB or its own unit. */
export interface HeldResource {
  readonly resource: string
  /** Used and offered. */
  readonly held: number
  /** The part of `held` that this allocation has offered so far. */
  readonly granted: number
  readonly total: number
}

/** A role with everything below it, or a framework in a role, as its sorter sees it. */
export interface SorterNodeShare {
  readonly kind: 'role' | 'framework'
  readonly name: string
  readonly weight: number
  /** Unweighted dominant share, 0 to 1. */
  readonly share: number
  /** The dominant resource; null while nothing is held. */
  readonly dominant: string | null
  /** Number of earlier grants, which breaks ties between equal shares. */
  readonly count: number
  readonly amounts: readonly HeldResource[]
}

/** Why one node precedes another: share ÷ weight, then fewer grants, then role name or framework id. */
export interface DrfPrecedence {
  readonly by: 'share' | 'count' | 'name'
  readonly first: SorterNodeShare
  readonly second: SorterNodeShare
}

export interface RankedFramework extends OrderEntry {
  /** From the top-level role down to the framework itself, which is last. */
  readonly sorterPath: readonly SorterNodeShare[]
  readonly dominant: string | null
  readonly amounts: readonly HeldResource[]
  /**
   * Why it did not get this grant although it is ahead of the winner: a reason of the allocator (`Filtered`,
   * `Suppressed`, `QuotaLimit`, …), `Served` (it got another part of the agent), `NoGuarantee` (stage 1 is only for
   * unmet guarantees), or `Unrecorded` (past the record's limit of refusals). Behind the winner only `Suppressed` and
   * `Inactive` occur. Otherwise null.
   */
  readonly skipReason: string | null
}

export interface DrfOrder {
  /** First to last. Suppressed and inactive frameworks stand where their share would put them. */
  readonly entries: readonly RankedFramework[]
  /** Index of the entry that got the grant, or that is asked next; -1 if no framework wants offers. */
  readonly winner: number
}

export interface GrantOrder extends DrfOrder {
  readonly grant: Grant
}

/** The order in which the frameworks would be asked right after a record; null before the first has subscribed. */
export function drfOrderAfter(trace: TraceStore, ordinal: number): DrfOrder | null {
  const sorters = sortersAt(trace, ordinal)
  if (!sorters) return null
  const entries = rankFrameworks(sorters, ({ count, held }) => ({ count, held, granted: [] }))
  return { entries, winner: entries.findIndex(({ skipReason }) => skipReason === null) }
}

/** The order for the grant with this index in an `allocation` record; null if no frameworks competed. */
export function drfOrderForGrant(trace: TraceStore, allocationOrdinal: number, grantIndex: number): GrantOrder | null {
  const allocation = indexedAllocationAt(trace, allocationOrdinal)
  const grant = allocation?.record.grants[grantIndex]
  if (!allocation || !grant) return null
  const { stage, agent } = grant
  // The allocator sorts the roles once for each agent in each stage, before its first grant there.
  const turn = allocation.firstTurns.get(stageAndAgentKey(stage, agent)) ?? 0
  const entries = rankFrameworks(allocation.sorters, (entry) => holdingBefore(allocation, entry, turn))
  const winner = entries.findIndex(({ framework, role }) => framework === grant.framework && role === grant.role)
  const isQuotaStage = stage === 1
  const hasAllRefusals = allocation.record.refusalsOmitted === 0
  const defaultReason = isQuotaStage && hasAllRefusals ? 'NoGuarantee' : 'Unrecorded'
  // A role's further frameworks are not visited once nothing is left for the role, so they inherit that reason.
  const exhausted = new Set<string>()
  for (const [index, entry] of entries.slice(0, winner).entries()) {
    const outcome = allocation.outcomes.get(outcomeKey(stage, { ...entry, agent }))
    if (outcome === 'NothingAllocatable') exhausted.add(entry.role)
    const skipReason = entry.skipReason ?? outcome ?? (exhausted.has(entry.role) ? 'NothingAllocatable' : defaultReason)
    entries[index] = { ...entry, skipReason }
  }
  return { grant, entries, winner }
}

/** Lists the frameworks below `sorterEntries` in DRF order. Sets `skipReason` only for suppressed and inactive ones. */
function rankFrameworks(
  sorters: Sorters,
  holdingOf: (entry: SorterEntry) => Holding,
  sorterEntries: readonly SorterEntry[] = sorters.roles,
  ancestors: readonly SorterNodeShare[] = [],
): RankedFramework[] {
  // The entries come in the order of their names, so the stable sort breaks the last tie.
  return sorterEntries
    .map((entry) => ({ entry, node: computeShare(sorters, entry, holdingOf(entry)) }))
    .sort((a, b) => weightedShare(a.node) - weightedShare(b.node) || a.node.count - b.node.count)
    .flatMap(({ entry, node }) => {
      const sorterPath = [...ancestors, node]
      if (entry.children) return rankFrameworks(sorters, holdingOf, entry.children, sorterPath)
      const role = ancestors.at(-1)?.name ?? ''
      // A role with child roles is in the path twice, as `a` and as `a/.`. The outer entry has its weight.
      const weight = ancestors.find(({ name }) => name === role)?.weight ?? 1
      const { name: framework, share, dominant, amounts } = node
      return [{ framework, role, weight, share, dominant, amounts, sorterPath, skipReason: entry.idle ?? null }]
    })
}

function computeShare(sorters: Sorters, entry: SorterEntry, { held, granted, count }: Holding): SorterNodeShare {
  // The sorters count in thousandths, with one column per resource.
  const amounts = sorters.resources.map(({ name, total }, column) => ({
    resource: name,
    held: (held[column] ?? 0) / 1000,
    granted: (granted[column] ?? 0) / 1000,
    total: total / 1000,
  }))
  const share = Math.max(0, ...amounts.map((amount) => amount.held / amount.total))
  const dominant = amounts.find((amount) => share > 0 && amount.held / amount.total === share)?.resource ?? null
  const [kind, name] = entry.children ? ['role' as const, roleOfName(entry.name)] : ['framework' as const, entry.name]
  return { kind, name, weight: entry.weight, share, dominant, count, amounts }
}

function weightedShare({ share, weight }: SorterNodeShare): number {
  return share / weight
}

/** Index of the grant that an allocation made first; -1 if no frameworks competed. */
export function firstGrantIndex(trace: TraceStore, allocationOrdinal: number): number {
  return indexedAllocationAt(trace, allocationOrdinal)?.grantOrder[0] ?? -1
}

/** Why `first` precedes `second` in one order: the comparison at the level where their paths part. */
export function explainPrecedence(first: RankedFramework, second: RankedFramework): DrfPrecedence {
  const level = first.sorterPath.findIndex((node, depth) => node !== second.sorterPath[depth])
  const [a, b] = [first.sorterPath[level] as SorterNodeShare, second.sorterPath[level] as SorterNodeShare]
  const tieBreaker = a.count === b.count ? 'name' : 'count'
  return { by: weightedShare(a) === weightedShare(b) ? tieBreaker : 'share', first: a, second: b }
}
