/** Finds out whether a change takes an app out of service: no instance of any version answers for a while. */
import { readAppSummary } from '#model/trace/appPoints.ts'
import { type AppPoint, appSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'

interface ServicePeriod {
  readonly startMs: number
  endMs: number
  endsByFailure: boolean
}

/** The periods in which the app is in service. The last one may have no end. */
function servicePeriods(trace: TraceStore, framework: string, app: string): readonly ServicePeriod[] {
  const series = trace.series.get(appSeries(framework, app))
  if (!series) return []
  const periods: ServicePeriod[] = []
  let wasHealthy = false
  for (const [index, atMs] of series.timesMs.entries()) {
    const { running = 0, healthy = 0, serving = running } = readAppSummary(trace, series, index) ?? {}
    const last = periods.at(-1)
    const open = last?.endMs === Infinity ? last : null
    // `serving` leaves out old instances. Those answer while they are healthy or, without a check, while they run.
    const isUp = serving > 0 || healthy > 0 || (open !== null && !wasHealthy && running > 0)
    wasHealthy = healthy > 0
    if (isUp && !open) periods.push({ startMs: atMs, endMs: Infinity, endsByFailure: false })
    if (isUp || !open) continue
    open.endMs = atMs
    open.endsByFailure = (trace.pointBody(series, index) as AppPoint | null)?.failures?.atMs === atMs
  }
  return periods
}

/** The length of the longest outage that only the changed run has; 0 if there is none. */
export function addedOutageMs(changed: TraceStore, unchanged: TraceStore, framework: string, app: string): number {
  const gaps = servicePeriods(changed, framework, app).flatMap(({ endMs, endsByFailure }, index, all) => {
    const next = all[index + 1]
    return next && !endsByFailure ? { fromMs: endMs, toMs: next.startMs } : []
  })
  if (gaps.length === 0) return 0
  const periods = servicePeriods(unchanged, framework, app)
  const added = gaps.filter(({ fromMs, toMs }) =>
    periods.some(({ startMs, endMs }) => startMs < fromMs && toMs < endMs),
  )
  return Math.max(0, ...added.map(({ fromMs, toMs }) => toMs - fromMs))
}
