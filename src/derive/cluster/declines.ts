/** Finds out which framework declined an agent's resources. */
import { pushTo } from '#base/collections.ts'
import { partitionPoint } from '#base/search.ts'
import { asTexts, fieldOf } from '#base/json.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { findOffer, nthOffer, offerCountAt } from '../trace/offers.ts'
import { memoizePerTrace } from '../trace/perTrace.ts'
import type { TraceMoment } from '../trace/moment.ts'

const RECENT_MS = 10_000

/** The offers of each agent, oldest first, as positions for `nthOffer`. Every look-up first calls `grow`. */
const offerIndex = memoizePerTrace((trace: TraceStore) => {
  const byAgent = new Map<string, number[]>()
  let indexedCount = 0
  const grow = (): void => {
    const count = offerCountAt(trace, Infinity)
    for (; indexedCount < count; indexedCount += 1) pushTo(byAgent, nthOffer(trace, indexedCount).agent, indexedCount)
  }
  return { byAgent, grow }
})

/** The framework that last declined an offer of the agent since `sinceMs`; null if one was accepted in that time. */
export function declinedBy(
  { trace, ordinal, at }: TraceMoment,
  agent: string,
  sinceMs = at - RECENT_MS,
): string | null {
  const offers = offerIndex(trace).byAgent.get(agent) ?? []
  const count = offerCountAt(trace, ordinal)
  const offersSoFar = partitionPoint(0, offers.length, (n) => (offers[n] as number) < count)
  let framework: string | null = null
  for (let n = offersSoFar - 1; n >= 0; n -= 1) {
    const offer = nthOffer(trace, offers[n] as number)
    if (offer.changedMsAt(ordinal) < sinceMs) break
    const outcome = offer.outcomeAt(ordinal)
    if (outcome?.end === 'accepted') return null
    if (outcome?.end === 'declined') framework ??= outcome.framework
  }
  return framework
}

/** The agents that the DECLINE calls among `records` return, each with the framework that declines it. */
export function declinesIn(trace: TraceStore, records: readonly number[]): ReadonlyMap<string, string> {
  const calls = records.filter((i) => i < trace.count && trace.nameAt(i) === 'DECLINE')
  const ids = calls.flatMap((i) => asTexts(fieldOf(trace.body(trace.sentRecordOf(i)), 'offerIds')))
  const points = ids.flatMap((id) => findOffer(trace, id)?.created ?? [])
  return new Map(points.map(({ agent, framework }) => [agent, framework]))
}
