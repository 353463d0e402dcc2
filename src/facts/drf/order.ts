/**
 * Ranks the frameworks as the allocator's DRF sorters do, to explain who is offered resources next, or why a framework
 * got a past offer. The sorters form a tree, with roles as inner nodes and frameworks as leaves. We sort the children
 * of each node by weighted dominant share, and read off the leaves.
 *
 * An allocation is one pass of the allocator over the agents, and a grant is its decision to offer an agent's resources
 * to a framework. An ordinal is the index of a trace record. Source: hierarchical.cpp, sorter.hpp (compareDRF).
 */
import type { Grant } from '#model/trace/records.ts'
import type { SorterEntry, Sorters } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { sortersAt } from './current.ts'
import {
  type Holding,
  type IndexedAllocation,
  holdingBefore,
  firstTurnOn,
  roleOfName,
  indexedAllocationAt,
  recordedOutcome,
} from './allocationIndex.ts'

/** A framework's place in the allocator's order. `share` is the unweighted dominant share, 0 to 1. */
export interface OrderEntry {
  readonly framework: string
  readonly role: string
  readonly weight: number
  readonly share: number
}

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
   * Why the allocator passed over this framework; null if it did not.
   * - `Suppressed`, `Inactive`: it takes no offers. Only these two are also set for entries after the winner.
   * - `Filtered`, `QuotaLimit`, …: the reason that the allocator recorded.
   * - `Served`: it got another part of the same agent.
   * - `NoGuarantee`: the grant was made in the quota stage, which is only for roles with unmet guarantees.
   * - `Unrecorded`: the trace keeps a limited number of refusals, and lacks this one.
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

/** The allocator's first stage serves quota guarantees, before any fair shares. */
export const QUOTA_STAGE = 1

export const wantsOffers = ({ skipReason }: RankedFramework): boolean =>
  skipReason !== 'Suppressed' && skipReason !== 'Inactive'

/** The rivals that were ahead of a grant's winner but were passed over; without any, the nearest one that it beat. */
export function rivalsOf({ entries, winner }: GrantOrder) {
  const isRival = (entry: RankedFramework): boolean =>
    entry.framework !== entries[winner]?.framework && wantsOffers(entry)
  const skipped = entries.slice(0, winner).filter(isRival)
  return { skipped, runnerUp: skipped.length > 0 ? undefined : entries.slice(winner + 1).find(isRival) }
}

/** The order in which the frameworks would be asked right after a record; null before the first has subscribed. */
export function drfOrderAfter(trace: TraceStore, ordinal: number): DrfOrder | null {
  const sorters = sortersAt(trace, ordinal)
  if (!sorters) return null
  // No allocation is under way, so nothing counts as just granted.
  const entries = rankFrameworks(sorters, ({ count, held }) => ({ count, held, granted: [] }))
  return { entries, winner: entries.findIndex(({ skipReason }) => skipReason === null) }
}

/** The order for the grant with this index in an `allocation` record; null if no frameworks competed. */
export function drfOrderForGrant(trace: TraceStore, allocationOrdinal: number, grantIndex: number): GrantOrder | null {
  const allocation = indexedAllocationAt(trace, allocationOrdinal)
  const grant = allocation?.record.grants[grantIndex]
  if (!allocation || !grant) return null
  // Shares change with every grant, but the allocator sorts the roles only once for each agent in each stage. So we
  // rank by what everyone held before the first grant on this agent. A turn is a grant's position in time.
  const firstTurn = firstTurnOn(allocation, grant)
  const ranked = rankFrameworks(allocation.sorters, (entry) => holdingBefore(allocation, entry, firstTurn))
  const winner = ranked.findIndex(({ framework, role }) => framework === grant.framework && role === grant.role)
  const skipped = withSkipReasons(ranked.slice(0, winner), allocation, grant)
  return { grant, entries: [...skipped, ...ranked.slice(winner)], winner }
}

/** Adds to each framework that was ahead of a grant's winner why it did not get the grant. */
function withSkipReasons(skipped: readonly RankedFramework[], allocation: IndexedAllocation, { stage, agent }: Grant) {
  // The quota stage passes over a role without recording a refusal if the role has no unmet guarantee.
  const isQuotaStage = stage === QUOTA_STAGE
  const hasAllRefusals = allocation.record.refusalsOmitted === 0
  const defaultReason = isQuotaStage && hasAllRefusals ? 'NoGuarantee' : 'Unrecorded'
  // Once nothing is left for a role, the allocator does not visit its further frameworks, so they inherit that reason.
  const exhaustedRoles = new Set<string>()
  return skipped.map((entry): RankedFramework => {
    const recordedReason = recordedOutcome(allocation, { ...entry, stage, agent })
    if (recordedReason === 'NothingAllocatable') exhaustedRoles.add(entry.role)
    const inferredReason = exhaustedRoles.has(entry.role) ? 'NothingAllocatable' : defaultReason
    return { ...entry, skipReason: entry.skipReason ?? recordedReason ?? inferredReason }
  })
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
      // If the role `a` has child roles, Mesos puts its own frameworks under an extra node `a/.`. We name both nodes
      // `a`, and need the first, which has the role's weight.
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
  const kind = entry.children ? 'role' : 'framework'
  const name = kind === 'role' ? roleOfName(entry.name) : entry.name
  return { kind, name, weight: entry.weight, share, dominant, count, amounts }
}

function weightedShare({ share, weight }: SorterNodeShare): number {
  return share / weight
}

/** Index of an allocation's earliest grant, which need not be listed first; -1 if no frameworks competed. */
export function firstGrantIndex(trace: TraceStore, allocationOrdinal: number): number {
  return indexedAllocationAt(trace, allocationOrdinal)?.grantOrder[0] ?? -1
}

/** Why `first` precedes `second` in one order: the comparison at the level where their paths part. */
export function explainPrecedence(first: RankedFramework, second: RankedFramework): DrfPrecedence {
  // Frameworks of one order share the node objects of their common ancestors.
  const level = first.sorterPath.findIndex((node, index) => node !== second.sorterPath[index])
  const [a, b] = [first.sorterPath[level] as SorterNodeShare, second.sorterPath[level] as SorterNodeShare]
  const tieBreaker = a.count === b.count ? 'name' : 'count'
  return { by: weightedShare(a) === weightedShare(b) ? tieBreaker : 'share', first: a, second: b }
}
