/** Detects a wait for the scheduler's launch delay (backoff), from the app's recorded states (points) in the trace. */
import { getOrAdd } from '#base/collections.ts'
import { type AppSummary, readAppSummary } from '#model/trace/appPoints.ts'
import { appSeries } from '#model/trace/series.ts'
import { IN_FLIGHT_MS } from '../history/steps.ts'
import { lastSuppressionRecord } from '../history/suppression.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { memoizePerTrace } from '../trace/perTrace.ts'
import { hasOutlivedFailures } from './failures.ts'
import type { PendingWorkload } from './pendingWorkload.ts'
import { reviveFacts } from './refusals.ts'
import type { Cause } from './cause.ts'
import { appSummaryAt } from '../trace/seriesIndex.ts'

/** Interval at which the other scheduler, Tencent's BCS, looks for an offer to replace an instance. */
const BCS_RETRY_MS = 3000

/** By the id of their point. Successive diagnoses search the same seconds, in which a large app has many points. */
const summariesOf = memoizePerTrace(() => new Map<number, AppSummary | null>())

/** A delay that ended before this time has had its request for offers, and an allocation round since. */
function lastServedRequestMs(moment: TraceMoment, { framework, kind, roles: [role = '*'] }: PendingWorkload): number {
  const { trace, scenario } = moment
  const at = moment.at - scenario.master.allocationIntervalMs - IN_FLIGHT_MS
  if (kind !== 'marathon') return at - BCS_RETRY_MS
  const roundAgo = { ...moment, at, ordinal: trace.ordinalAt(at) }
  if (reviveFacts(roundAgo, framework, role).how !== 'revives') return at
  return trace.at[lastSuppressionRecord(roundAgo, { framework, role }, 'revived')] ?? at
}

/** Whether the app's launch delay was running at a record. */
export function wasDelayedAt(
  { trace }: TraceMoment,
  { framework, appState }: PendingWorkload,
  ordinal: number,
): boolean {
  const summary = appState && appSummaryAt(trace, framework, appState.id, ordinal)
  return (summary?.delayUntilMs ?? 0) > (trace.at[ordinal] as number)
}

/**
 * When the launch delay ended, if that was too recently for an offer to arrive. The newest point may no longer have
 * the delay, so we search back, but not past a point at which no instance needed an offer (`unmatched` is 0).
 */
function recentDelayEnd(moment: TraceMoment, workload: PendingWorkload, app: string) {
  const { trace, ordinal, at } = moment
  const series = trace.series.get(appSeries(workload.framework, app))
  if (!series) return null
  const earliestEndMs = lastServedRequestMs(moment, workload)
  const summaries = summariesOf(trace)
  for (let index = trace.pointIndexAt(series, ordinal); index >= 0; index -= 1) {
    const summary = getOrAdd(summaries, series.points[index] as number, () => readAppSummary(trace, series, index))
    const { delayUntilMs = null, unmatched } = summary ?? {}
    if (delayUntilMs !== null) return earliestEndMs <= delayUntilMs && delayUntilMs <= at ? delayUntilMs : null
    if (unmatched === 0 || (series.timesMs[index] as number) < earliestEndMs) return null
  }
  return null
}

/** Cause for a delay that continues. `justEnded`: for one that ended so recently that no offer could arrive yet. */
export function backoffCause(moment: TraceMoment, workload: PendingWorkload, { justEnded = false } = {}): Cause | null {
  if (!workload.appState) return null
  const { id, delayUntilMs, failures, app } = workload.appState
  const futureEndMs = delayUntilMs !== null && delayUntilMs > moment.at ? delayUntilMs : null
  const untilMs = justEnded ? recentDelayEnd(moment, workload, id) : futureEndMs
  if (untilMs === null) return null
  const { backoffFactor: factor = 1 } = (app ?? {}) as { readonly backoffFactor?: number }
  // Quoting an error that later launches no longer have would suggest that it persists.
  const isCured = hasOutlivedFailures(moment, { framework: workload.framework, point: workload.appState })
  // The factor is mentioned only once it has lengthened the delay.
  const failureFacts = failures && {
    ...(failures.message && !isCured && { message: failures.message }),
    ...(failures.count > 1 && factor > 1 && { factor }),
  }
  return { why: 'Backoff', facts: { untilMs, ...failureFacts, ...(justEnded && { how: 'over' }) } }
}
