/** Detects a scheduler whose callbacks are too slow to use its offers. `facts.how` selects the explanation's text. */
import type { TraceMoment } from '../trace/moment.ts'
import type { Cause } from './cause.ts'

/** Callbacks of this length delay a launch noticeably, whatever the allocation interval. */
const SLOW_CALLBACK_MS = 1000

/** Cause for a scheduler with callbacks that take too long; null if it keeps up with the offers. */
export function slowSchedulerCause(moment: TraceMoment, framework: string): Cause | null {
  const { offerTimeoutMs } = moment.scenario.master
  const callbackMs = moment.scenario.frameworks.find(({ id }) => id === framework)?.callbackMs ?? 0
  if (offerTimeoutMs !== null && callbackMs >= offerTimeoutMs)
    return { why: 'NoOffers', facts: { framework, how: 'expires', ms: offerTimeoutMs } }
  return callbackMs < SLOW_CALLBACK_MS ? null : { why: 'NoOffers', facts: { framework, how: 'slow', ms: callbackMs } }
}
