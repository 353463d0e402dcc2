/** Finds out whether an agent's resources were declined recently, so that the cluster panel can say so. */
import { pushTo } from '#base/collections.ts'
import { partitionPoint } from '#base/search.ts'
import type { OfferPoint } from '#model/trace/series.ts'
import type { Series, TraceStore } from '#model/trace/store.ts'
import { seriesIndex } from '../trace/seriesIndex.ts'
import { memoizePerTrace } from '../trace/perTrace.ts'
import type { TraceMoment } from '../trace/moment.ts'

const RECENT_MS = 10_000

/** Each offer's time series, by agent, oldest first. `grow` is called to index the offers that the trace has gained. */
const offerIndex = memoizePerTrace((trace: TraceStore) => {
  const byAgent = new Map<string, Series[]>()
  let read = 0
  const grow = (): void => {
    for (const all = seriesIndex(trace).withTopic('offer'); read < all.length; read += 1) {
      const series = all[read] as Series
      pushTo(byAgent, trace.pointMember(series, 0, 'agent') ?? '', series)
    }
  }
  return { byAgent, grow }
})

/** The framework that last declined an offer of the agent within `RECENT_MS`; null if one was accepted in that time. */
export function declinedBy({ trace, ordinal, at }: TraceMoment, agent: string): string | null {
  const series = offerIndex(trace).byAgent.get(agent) ?? []
  const offersSoFar = partitionPoint(0, series.length, (n) => (series[n]?.ordinals[0] ?? 0) <= ordinal)
  let framework: string | null = null
  for (let n = offersSoFar - 1; n >= 0; n -= 1) {
    const offer = series[n] as Series
    const k = trace.pointAt(offer, ordinal)
    if (at - (offer.timesMs[k] as number) > RECENT_MS) break
    const point = trace.pointBody(offer, k) as OfferPoint
    if (point.end === 'accepted') return null
    if (point.end === 'declined') framework ??= point.framework
  }
  return framework
}
