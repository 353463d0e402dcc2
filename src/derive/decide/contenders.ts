/** The allocator's choice: the frameworks that may be offered an agent, and the resources of each. */
import { lastAtMost } from '#base/search.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { Grant } from '#model/trace/records.ts'
import { orderSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { agentsAt } from '../panels/seriesIndex.ts'
import { type Amount, amountOf } from '../story/amount.ts'
import { type RoleNode, roleOrder } from './roleTree.ts'

export interface Contender {
  readonly framework: string
  readonly role: string
  /** Resources used by the framework's tasks. */
  readonly used: Amount
  /**
   * Dominant share, 0..1, divided by the weight: that of the largest subtree of roles with no role of another contender.
   * The smallest is served first among siblings.
   */
  readonly share: number
  /** Resource that determines this share. */
  readonly resource: keyof Amount
  /** Path of that subtree; `ROLE/.` for a role that has roles below it. */
  readonly subtree: string
}

export interface Contenders {
  readonly total: Amount
  /** In the order in which they are served. */
  readonly frameworks: readonly Contender[]
}

interface OrderRow {
  readonly role: string
  readonly count: number
  readonly frameworks: readonly { readonly framework: string }[]
}

const MAX_AGENTS = 20_000
const NOTHING: Amount = { cpus: 0, memMb: 0 }

function sum(amounts: readonly Amount[]): Amount {
  const all = amounts.reduce((a, b) => ({ cpus: a.cpus + b.cpus, memMb: a.memMb + b.memMb }), NOTHING)
  return { cpus: Math.round(all.cpus * 1000) / 1000, memMb: Math.round(all.memMb * 1000) / 1000 }
}

/** Frameworks before the allocation run at a record. Outstanding offers count as used, as in the sorters. */
export function contendersAt(trace: TraceStore, ordinal: number, { roles }: Scenario): Contenders {
  const series = trace.series.get(orderSeries())
  const k = series ? lastAtMost(series.ordinals, ordinal - 1) : -1
  const rows = series && k >= 0 ? (trace.pointBody(series, k) as readonly OrderRow[]) : []
  const points = agentsAt(trace, ordinal - 1, MAX_AGENTS).map(({ point }) => point)
  const total = sum(points.map((point) => amountOf(point.total)))
  const heldBy = (which: 'used' | 'offered', framework: string): Amount =>
    sum(points.map((point) => amountOf(point[which][framework] ?? '')))
  const held = rows.map(({ role, count, frameworks }) => {
    const amounts = frameworks.flatMap(({ framework }) => [heldBy('used', framework), heldBy('offered', framework)])
    return { role, count, held: sum(amounts) }
  })
  const order = roleOrder(held, total, (path) => roles[path]?.weight ?? 1)
  const frameworks = order.flatMap(({ role, nodes }) => {
    const isOwn = ({ path }: RoleNode): boolean =>
      order.every((other) => other.role === role || other.nodes.every((node) => node.path !== path))
    const node = nodes.find(isOwn) ?? nodes.at(-1)
    const own = rows.find((row) => row.role === role)?.frameworks ?? []
    return own.map(({ framework }) => ({
      framework,
      role,
      used: heldBy('used', framework),
      share: node?.share ?? 0,
      resource: node?.resource ?? 'cpus',
      subtree: node?.path ?? role,
    }))
  })
  return { total, frameworks }
}

/** Lead time of an updated weight: the master stores it in the registry before it informs the allocator. */
export const WEIGHT_AHEAD_MS = 5

/**
 * Weight with which a framework's role is served first; null if none exists, because both frameworks have the same
 * role, one of them uses nothing, or their subtrees are no siblings. Source: docs/reference/mesos.md#fair-shares.
 */
export function weightFor({ frameworks }: Contenders, wanted: string, { roles }: Scenario): number | null {
  const own = frameworks.find(({ framework }) => framework === wanted)
  const others = frameworks.filter(({ framework }) => framework !== wanted)
  if (!own || others.length === 0 || others.some(({ role }) => role === own.role)) return null
  // One weight changes the order of siblings only, and only a leaf takes a new weight at once.
  const parentOf = ({ subtree }: Contender): string => subtree.slice(0, Math.max(0, subtree.lastIndexOf('/')))
  if (own.subtree !== own.role || others.some((other) => parentOf(other) !== parentOf(own))) return null
  const least = Math.min(...others.map(({ share }) => share))
  if (least === 0 || own.share < least) return null
  const weight = roles[own.role]?.weight ?? 1
  return Math.floor((weight * own.share) / least) + 1
}

/** Framework that is offered the agent next after a record; null if the run is not computed that far. */
export function grantedTo(trace: TraceStore, ordinal: number, agent: string): string | null {
  for (let i = Math.max(0, ordinal); i < trace.count; i += 1) {
    if (trace.typeOf(i) !== 'allocation') continue
    const { grants } = trace.body(i) as { readonly grants: readonly Grant[] }
    const grant = grants.find((one) => one.agent === agent)
    if (grant) return grant.framework
  }
  return null
}
