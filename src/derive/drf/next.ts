/**
 * Predicts which framework gets the next offer. That is the first in DRF order that takes offers, except that roles
 * with an unmet quota guarantee go first. A `moment` is a position in the run: the index (`ordinal`) of a trace record.
 */
import { type QuotaPoint, quotaSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { agentViews, sumUsage } from '../cluster/agents.ts'
import { isStandardResource } from '../cluster/amounts.ts'
import { readSeriesAt } from '../trace/seriesIndex.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { type DrfOrder, drfOrderAfter, type RankedFramework } from './order.ts'

/** The ranked frameworks (`entries`), the index of the one that is next (`winner`), and what else affects it. */
export interface NextOffer extends DrfOrder {
  /** The role whose unmet guarantee puts the winner before all fair shares. */
  readonly guaranteedRole: string | null
  /** Ids of the frameworks whose role has used up a limit. */
  readonly frameworksAtLimit: readonly string[]
}

export function quotaAt(trace: TraceStore, ordinal: number, role: string): QuotaPoint | null {
  const series = trace.series.get(quotaSeries(role))
  return (series && readSeriesAt<QuotaPoint>(trace, series, ordinal)?.body) ?? null
}

/** Compares what a framework's top-level role consumes of each resource with its guarantees, or with its limits. */
function checkQuota(moment: TraceMoment, framework: RankedFramework, kind: 'guarantees' | 'limits') {
  const [topRole] = framework.sorterPath
  const quota = topRole && quotaAt(moment.trace, moment.ordinal, topRole.name)
  if (!topRole || !quota) return []
  // Reservations count even while they are unused.
  const unusedReservedByRole = new Map(sumUsage(agentViews(moment)).reservedFor)
  const unusedReserved = unusedReservedByRole.get(topRole.name)
  return Object.entries(quota[kind]).map(([resource, thousandths]) => {
    const quotaAmount = thousandths / 1000
    const held = topRole.amounts.find((amount) => amount.resource === resource)?.held ?? 0
    const consumed = held + (unusedReserved && isStandardResource(resource) ? unusedReserved[resource] : 0)
    return { isReached: consumed >= quotaAmount }
  })
}

export function nextOffer(moment: TraceMoment): NextOffer | null {
  const order = drfOrderAfter(moment.trace, moment.ordinal)
  if (!order) return null
  const unmetGuaranteeIndex = order.entries.findIndex(
    (entry) => entry.skipReason === null && checkQuota(moment, entry, 'guarantees').some(({ isReached }) => !isReached),
  )
  const winnerIndex = unmetGuaranteeIndex < 0 ? order.winner : unmetGuaranteeIndex
  return {
    entries: order.entries,
    winner: winnerIndex,
    guaranteedRole: order.entries[unmetGuaranteeIndex]?.sorterPath[0]?.name ?? null,
    frameworksAtLimit: order.entries
      .filter((entry) => checkQuota(moment, entry, 'limits').some(({ isReached }) => isReached))
      .map(({ framework }) => framework),
  }
}
