import { type QuotaPoint, quotaSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { pointAt } from '../trace/seriesIndex.ts'

export function quotaAt(trace: TraceStore, ordinal: number, role: string): QuotaPoint | null {
  return pointAt<QuotaPoint>(trace, quotaSeries(role), ordinal)?.body() ?? null
}

/** The quotas of the top-level roles, which include those of their subroles. */
export function quotasAt(trace: TraceStore, ordinal: number): readonly QuotaPoint[] {
  const prefix = quotaSeries('')
  return [...trace.series.keys()]
    .filter((name) => name.startsWith(prefix) && !name.includes('/', prefix.length))
    .map((name) => quotaAt(trace, ordinal, name.slice(prefix.length)))
    .filter((quota) => quota !== null)
}
