/** Detects a wait for the scheduler's launch delay (backoff), from the app's recorded states (points) in the trace. */
import { appHead } from '#model/trace/appPoints.ts'
import { appSeries } from '#model/trace/series.ts'
import type { TraceMoment } from '../trace/moment.ts'
import type { PendingWorkload } from './pendingWorkload.ts'
import type { Cause } from './cause.ts'

/** Time from a revive to a launch: an allocation run and the answer to its offer. */
const OFFER_ROUND_MS = 2000
/** Interval at which BCS looks for an offer to reschedule a taskgroup. */
const BCS_RETRY_MS = 3000

/** End of the newest launch delay. Searches back to `fromMs`, as long as instances await an offer (`unmatched`). */
function delayEnd({ trace, ordinal }: TraceMoment, pending: PendingWorkload, fromMs: number): number | null {
  const { framework, appState } = pending
  const series = appState ? trace.series.get(appSeries(framework, appState.id)) : undefined
  for (let index = series ? trace.pointAt(series, ordinal) : -1; series && index >= 0; index -= 1) {
    const { delayUntilMs = null, unmatched } = appHead(trace, series, index) ?? {}
    if (delayUntilMs !== null) return delayUntilMs
    if (unmatched === 0 || (series.ats[index] as number) < fromMs) return null
  }
  return null
}

/** Cause for a delay that continues. `isOver`: for one that ended so recently that no offer could arrive yet. */
export function backoffCause(moment: TraceMoment, pending: PendingWorkload, { isOver = false } = {}): Cause | null {
  const { at, scenario } = moment
  const spec = scenario.frameworks.find(({ id }) => id === pending.framework)
  const reviveMs = spec?.kind === 'marathon' ? spec.flags.minReviveOffersIntervalMs : BCS_RETRY_MS
  // A delay that continues is in the newest point, so Infinity ends the search there.
  const fromMs = isOver ? at - reviveMs - OFFER_ROUND_MS : Infinity
  const untilMs = delayEnd(moment, pending, fromMs)
  if (untilMs === null) return null
  const isMatch = isOver ? fromMs <= untilMs && untilMs <= at : untilMs > at
  if (!isMatch) return null
  const { failures, app } = pending.appState ?? {}
  const { backoffFactor: factor = 1 } = (app ?? {}) as { readonly backoffFactor?: number }
  const failureFacts = failures && {
    ...(failures.message && { message: failures.message }),
    ...(failures.count > 1 && factor > 1 && { factor }),
  }
  return { why: 'Backoff', facts: { untilMs, ...failureFacts, ...(isOver && { how: 'over' }) } }
}
