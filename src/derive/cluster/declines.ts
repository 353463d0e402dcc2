/** Finds out which framework declined an agent's resources. */
import { pushTo } from '#base/collections.ts'
import { partitionPoint } from '#base/search.ts'
import { asTexts, fieldOf } from '#base/json.ts'
import { type OfferPoint, offerSeries } from '#model/trace/series.ts'
import type { Series, TraceStore } from '#model/trace/store.ts'
import { seriesIndex } from '../trace/seriesIndex.ts'
import { memoizePerTrace } from '../trace/perTrace.ts'
import type { TraceMoment } from '../trace/moment.ts'

const RECENT_MS = 10_000

/** The offers of each agent, oldest first, each as a series of snapshots (points). Every look-up first calls `grow`. */
const offerIndex = memoizePerTrace((trace: TraceStore) => {
  const byAgent = new Map<string, Series[]>()
  let indexedCount = 0
  const grow = (): void => {
    const offers = seriesIndex(trace).withTopic('offer')
    for (const offer of offers.slice(indexedCount)) pushTo(byAgent, trace.pointMember(offer, 0, 'agent') ?? '', offer)
    indexedCount = offers.length
  }
  return { byAgent, grow }
})

/** The framework that last declined an offer of the agent within `RECENT_MS`; null if one was accepted in that time. */
export function declinedBy({ trace, ordinal, at }: TraceMoment, agent: string): string | null {
  const offers = offerIndex(trace).byAgent.get(agent) ?? []
  const offersSoFar = partitionPoint(0, offers.length, (n) => (offers[n]?.ordinals[0] ?? 0) <= ordinal)
  let framework: string | null = null
  for (let n = offersSoFar - 1; n >= 0; n -= 1) {
    const offer = offers[n] as Series
    const latestIndex = trace.pointIndexAt(offer, ordinal)
    if (at - (offer.timesMs[latestIndex] as number) > RECENT_MS) break
    const point = trace.pointBody(offer, latestIndex) as OfferPoint
    if (point.end === 'accepted') return null
    if (point.end === 'declined') framework ??= point.framework
  }
  return framework
}

/** The agents that the DECLINE calls among `records` return, each with the framework that declines it. */
export function declinesIn(trace: TraceStore, records: readonly number[]): ReadonlyMap<string, string> {
  const calls = records.filter((i) => i < trace.count && trace.nameAt(i) === 'DECLINE')
  const ids = calls.flatMap((i) => asTexts(fieldOf(trace.body(trace.sentRecordOf(i)), 'offerIds')))
  // The series of the offer `MASTER-O7` is named after `O7`.
  const offers = ids.flatMap((id) => trace.series.get(offerSeries(id.slice(id.lastIndexOf('-') + 1))) ?? [])
  const points = offers.map((offer) => trace.pointBody(offer, 0) as OfferPoint)
  return new Map(points.map(({ agent, framework }) => [agent, framework]))
}
