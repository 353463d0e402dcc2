/** Predicts which framework gets the next offer (the `winner`): the DRF order, overruled by quota guarantees. */
import { type QuotaPoint, quotaSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { agentViews, sumUsage } from '../cluster/agents.ts'
import { isStandardResource } from '../cluster/amounts.ts'
import { readSeriesAt, seriesIndex } from '../trace/seriesIndex.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { type DrfOrder, drfOrderAfter, type RankedFramework } from './order.ts'

export interface NextOffer extends DrfOrder {
  /** The role whose unmet guarantee puts the winner before all fair shares. */
  readonly guaranteedRole: string | null
  /** Limits of the winner's role that are used up. */
  readonly reachedLimits: readonly { readonly role: string; readonly resource: string; readonly limit: number }[]
  /** Ids of the frameworks whose role has used up a limit. */
  readonly frameworksAtLimit: readonly string[]
  /** Number of agents whose resources the winner has declined, with a filter that still holds. */
  readonly filteredAgentCount: number
}

export function quotaAt(trace: TraceStore, ordinal: number, role: string): QuotaPoint | null {
  const series = trace.series.get(quotaSeries(role))
  return (series && readSeriesAt<QuotaPoint>(trace, series, ordinal)?.body) ?? null
}

function countFilteredAgents({ trace, ordinal }: TraceMoment, { framework, role }: RankedFramework): number {
  // Each filter has a time series `filter/<framework>/<role>/<agent>/<id>`, which is positive while the filter holds.
  const prefix = `filter/${framework}/${role}/`
  const active = seriesIndex(trace)
    .withTopic('filter')
    .filter((series) => series.name.startsWith(prefix) && (series.values[trace.pointIndexAt(series, ordinal)] ?? 0) > 0)
  return new Set(active.map(({ name }) => name.slice(0, name.lastIndexOf('/')))).size
}

/** The guarantees or limits of a framework's top-level role, each with its amount (`limit`) and whether it is met. */
function quotaUse(moment: TraceMoment, { sorterPath: [topRole] }: RankedFramework, part: 'guarantees' | 'limits') {
  const quota = topRole && quotaAt(moment.trace, moment.ordinal, topRole.name)
  if (!topRole || !quota) return []
  // Reservations count even while they are unused.
  const unusedReserved = sumUsage(agentViews(moment)).reservedFor.find(([role]) => role === topRole.name)?.[1]
  return Object.entries(quota[part]).map(([resource, thousandths]) => {
    const held = topRole.amounts.find((amount) => amount.resource === resource)?.held ?? 0
    const consumed = held + (unusedReserved && isStandardResource(resource) ? unusedReserved[resource] : 0)
    return { role: topRole.name, resource, limit: thousandths / 1000, isReached: consumed >= thousandths / 1000 }
  })
}

export function nextOffer(moment: TraceMoment): NextOffer | null {
  const order = drfOrderAfter(moment.trace, moment.ordinal)
  if (!order) return null
  const unmetGuaranteeIndex = order.entries.findIndex(
    (entry) => entry.skipReason === null && quotaUse(moment, entry, 'guarantees').some(({ isReached }) => !isReached),
  )
  const winnerIndex = unmetGuaranteeIndex < 0 ? order.winner : unmetGuaranteeIndex
  const winner = order.entries[winnerIndex]
  return {
    entries: order.entries,
    winner: winnerIndex,
    guaranteedRole: order.entries[unmetGuaranteeIndex]?.sorterPath[0]?.name ?? null,
    reachedLimits: winner ? quotaUse(moment, winner, 'limits').filter(({ isReached }) => isReached) : [],
    frameworksAtLimit: order.entries
      .filter((entry) => quotaUse(moment, entry, 'limits').some(({ isReached }) => isReached))
      .map(({ framework }) => framework),
    filteredAgentCount: winner ? countFilteredAgents(moment, winner) : 0,
  }
}
