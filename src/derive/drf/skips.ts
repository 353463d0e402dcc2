/** Tells apart the two ways in which a framework comes to filter an agent. */
import type { TraceStore } from '#model/trace/store.ts'
import { offersUntil } from '../trace/offers.ts'
import type { RankedFramework } from './order.ts'

/** How many offers before an allocation are searched for the one that has left a filter. */
const MAX_SEARCHED_OFFERS = 2000

/**
 * The `skipReason` of a framework for an agent, with `UnusedRest` in place of `Filtered` if it has accepted its last
 * offer of that agent: Mesos takes what an accept leaves unused for declined.
 */
export function skipReasonOf(
  trace: TraceStore,
  allocation: number,
  agent: string,
  { framework, skipReason }: Pick<RankedFramework, 'framework' | 'skipReason'>,
): string | null {
  if (skipReason !== 'Filtered') return skipReason
  let searched = 0
  for (const offer of offersUntil(trace, allocation)) {
    searched += 1
    if (searched > MAX_SEARCHED_OFFERS) break
    const outcome = offer.agent === agent ? offer.outcomeAt(allocation) : null
    if (outcome?.framework === framework) return outcome.end === 'accepted' ? 'UnusedRest' : skipReason
  }
  return skipReason
}
