import { type QuotaPoint, quotaSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { readSeriesAt } from '../trace/seriesIndex.ts'

export function quotaAt(trace: TraceStore, ordinal: number, role: string): QuotaPoint | null {
  const series = trace.series.get(quotaSeries(role))
  return (series && readSeriesAt<QuotaPoint>(trace, series, ordinal)?.body) ?? null
}
