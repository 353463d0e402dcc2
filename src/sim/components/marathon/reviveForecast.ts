/**
 * Writes to the trace when Marathon will next revive each role. A revive clears the role's offer filters, so this tells
 * how long an app will still wait behind a filter. `revive.ts` sends a revive on three occasions:
 * - after Marathon's start, once it has loaded its instances, which takes `SNAPSHOT_MS`;
 * - as a repetition of the last revive, after `REPEAT_TICKS` ticks of `--min_revive_offers_interval`;
 * - for a new request for offers, as soon as the rate limiter allows it.
 */
import { reviveSeries } from '#model/trace/series.ts'
import type { MarathonApi } from './data.ts'
import { isSuppressed, REPEAT_TICKS, SNAPSHOT_MS, tickMs } from './revive.ts'

const NEVER = Infinity

/**
 * Time of the first revive after Marathon's start. With suppression enabled, Marathon's first call is an
 * UPDATE_FRAMEWORK that clears no filter, because the role was not suppressed; only its repetition is a REVIVE.
 */
function firstReviveAt({ data }: MarathonApi): number {
  const firstCallAt = data.startedAt + SNAPSHOT_MS
  return data.spec.flags.disableSuppressOffers ? firstCallAt : firstCallAt + REPEAT_TICKS * tickMs(data)
}

/** Time at which the role's last revive is repeated. */
function repetitionAt(api: MarathonApi, role: string): number {
  const ticksLeft = api.data.revive.ticksUntilRepeat.get(role)
  const nextTickAt = api.timerDueAt('reviveRepeat')
  if (ticksLeft === undefined || nextTickAt === null || isSuppressed(api.data, role)) return NEVER
  return nextTickAt + (ticksLeft - 1) * tickMs(api.data)
}

/** Time at which the rate limiter passes a request for offers that Mesos does not know of yet. */
function throttledRequestAt({ data: { revive } }: MarathonApi, role: string): number {
  if (!revive.isChangeWaiting) return NEVER
  // One counter numbers the requests of all roles. If it has passed the last number that was sent to Mesos for this
  // role, there is a newer request, and the forecast assumes that it is for this role.
  const lastSentNumber = revive.announced.get(role) ?? null
  const mayHaveUnsentRequest = lastSentNumber === null || revive.requestCount > lastSentNumber
  return mayHaveUnsentRequest ? revive.limiterOpensAt : NEVER
}

/** Writes the forecasts that have changed. In the trace, 0 means that no revive is planned. */
export function recordNextRevives(api: MarathonApi): void {
  if (!api.recordsSeries) return
  const { revive, framework } = api.data
  const isStarting = revive.snapshotLoadedAt === null
  for (const role of revive.roles) {
    const at = isStarting ? firstReviveAt(api) : Math.min(repetitionAt(api, role), throttledRequestAt(api, role))
    if (at === revive.writtenForecasts.get(role)) continue
    revive.writtenForecasts.set(role, at)
    api.recordPoint(reviveSeries(framework, role), at === NEVER ? 0 : at)
  }
}
