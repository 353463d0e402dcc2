/** Detects schedulers whose code takes too long for each message. */
import type { Cause } from './connections.ts'
import type { TraceMoment } from '../trace/moment.ts'

/**
 * Maximum duration of a callback: the allocator makes offers every second, and a slower scheduler falls behind more
 * and more.
 */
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
