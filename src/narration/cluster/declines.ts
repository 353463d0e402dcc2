/** Finds out which framework declined an agent's resources. */
import { asTexts, fieldOf } from '#base/json.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { agentOffersUntil, findOffer } from '#facts/trace/offers.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'

const RECENT_MS = 10_000

/** The framework that last declined an offer of the agent since `sinceMs`; null if one was accepted in that time. */
export function declinedBy(
  { trace, ordinal, at }: TraceMoment,
  agent: string,
  sinceMs = at - RECENT_MS,
): string | null {
  let framework: string | null = null
  for (const offer of agentOffersUntil(trace, agent, ordinal)) {
    if (offer.changedMsAt(ordinal) < sinceMs) break
    const outcome = offer.outcomeAt(ordinal)
    if (outcome?.end === 'accepted') return null
    if (outcome?.end === 'declined') framework ??= outcome.framework
  }
  return framework
}

/** Whether a framework accepted the last offer of the agent that it answered. */
export function hasAcceptedLast({ trace, ordinal }: TraceMoment, agent: string, framework: string): boolean {
  for (const offer of agentOffersUntil(trace, agent, ordinal)) {
    const end = offer.created.framework === framework && offer.outcomeAt(ordinal)?.end
    if (end === 'accepted' || end === 'declined') return end === 'accepted'
  }
  return false
}

/** The agents that the DECLINE calls among `records` return, each with the framework that declines it. */
export function declinesIn(trace: TraceStore, records: readonly number[]): ReadonlyMap<string, string> {
  const calls = records.filter((i) => i < trace.count && trace.nameAt(i) === 'DECLINE')
  const ids = calls.flatMap((i) => asTexts(fieldOf(trace.body(trace.sentRecordOf(i)), 'offerIds')))
  const points = ids.flatMap((id) => findOffer(trace, id)?.created ?? [])
  return new Map(points.map(({ agent, framework }) => [agent, framework]))
}
