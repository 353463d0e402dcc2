import { type QuotaPoint, quotaSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { pointAt } from '../trace/seriesIndex.ts'

export function quotaAt(trace: TraceStore, ordinal: number, role: string): QuotaPoint | null {
  return pointAt<QuotaPoint>(trace, quotaSeries(role), ordinal)?.body() ?? null
}
