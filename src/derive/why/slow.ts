/** Detects a scheduler whose callbacks are too slow to use its offers. `facts.how` selects the explanation's text. */
import type { TraceMoment } from '../trace/moment.ts'
import type { Cause } from './cause.ts'

/** The allocator makes offers every second, so a scheduler with slower callbacks falls ever further behind. */
const TOO_LONG_MS = 1000

export function callbackMsOf({ scenario }: TraceMoment, framework: string): number {
  return scenario.frameworks.find(({ id }) => id === framework)?.callbackMs ?? 0
}

/** Cause for a scheduler with callbacks that take too long; null if it keeps up with the offers. */
export function slowScheduler(moment: TraceMoment, framework: string): Cause | null {
  const { offerTimeoutMs } = moment.scenario.master
  const callbackMs = callbackMsOf(moment, framework)
  if (offerTimeoutMs !== null && callbackMs >= offerTimeoutMs)
    return { why: 'NoOffers', facts: { framework, how: 'expires', ms: offerTimeoutMs } }
  return callbackMs < TOO_LONG_MS ? null : { why: 'NoOffers', facts: { framework, how: 'slow', ms: callbackMs } }
}
