/** Launch backoff. Source: RateLimiter.scala, NotifyRateLimiterStepImpl.scala; docs/reference/marathon.md#backoff. */
import { NANOS_PER_MS, NANOS_PER_SECOND, type SimTime } from '#base/units.ts'
import type { MarathonApi, MarathonData } from './data.ts'
import type { InstanceRecord, RunSpec } from './store.ts'

/** Interval of the removal of expired delays (`cleanup`). Source: RateLimiterActor.scala. */
export const DELAY_CLEANUP_MS = 10_000

const DELAYING_CONDITIONS: ReadonlySet<string> = new Set(['Failed', 'Error', 'Dropped', 'Gone', 'Finished'])
/** Conditions of an instance that makes progress. Source: NotifyRateLimiterStepImpl.scala, advanceWorthy. */
export const PROGRESS_CONDITIONS: ReadonlySet<string> = new Set(['Provisioned', 'Staging', 'Starting', 'Running'])

function keyOf({ app, configVersion }: RunSpec): string {
  return `${app.id}@${configVersion}`
}

/** First instant at which a launch is allowed, rounded up to whole ms; null if there is no delay. */
export function delayedUntil(data: MarathonData, spec: RunSpec): SimTime | null {
  const delay = data.delays.get(keyOf(spec))
  return delay ? delay.reference + Math.ceil(delay.delayNs / NANOS_PER_MS) : null
}

export function isDelayed(data: MarathonData, spec: RunSpec, now: SimTime): boolean {
  return (delayedUntil(data, spec) ?? 0) > now
}

/** The first failure sets `backoffSeconds`; each further one multiplies the delay. It runs from `reference`. */
export function addDelay(data: MarathonData, spec: RunSpec, now: SimTime): void {
  const { id, backoffSeconds, backoffFactor, maxLaunchDelaySeconds } = spec.app
  const maxNs = maxLaunchDelaySeconds * NANOS_PER_SECOND
  const previous = data.delays.get(keyOf(spec))
  const uncappedNs = previous ? Math.floor(previous.delayNs * backoffFactor) : backoffSeconds * NANOS_PER_SECOND
  const maxMs = previous?.maxMs ?? maxLaunchDelaySeconds * 1000
  data.delays.set(keyOf(spec), { app: id, maxMs, delayNs: Math.min(uncappedNs, maxNs), reference: now })
}

export function dropBackoff(data: MarathonData, spec: RunSpec): boolean {
  return data.delays.delete(keyOf(spec))
}

export function dropDelaysOf(data: MarathonData, app: string): void {
  for (const [key, delay] of data.delays) if (delay.app === app) data.delays.delete(key)
}

/** Changes the delay of an instance's configuration according to the instance's new condition. */
export function updateBackoff(api: MarathonApi, { condition, spec }: InstanceRecord, reason: string | null): void {
  const { data } = api
  const drained = reason === 'REASON_SLAVE_DRAINING' && (condition === 'Killed' || condition === 'Gone')
  if (drained) dropBackoff(data, spec)
  else if (DELAYING_CONDITIONS.has(condition)) addDelay(data, spec, api.now)
  else if (PROGRESS_CONDITIONS.has(condition)) restartDelay(data, spec, api.now)
}

/** Progress restarts the delay without growing it. Returns false if there is no delay. */
export function restartDelay(data: MarathonData, spec: RunSpec, now: SimTime): boolean {
  const delay = data.delays.get(keyOf(spec))
  if (!delay) return false
  delay.reference = now
  return true
}

/** Removes delays older than their maximum and returns the ids of the apps. */
export function cleanDelays(data: MarathonData, now: SimTime): readonly string[] {
  const expired = [...data.delays].filter(([, { reference, maxMs }]) => now > reference + maxMs)
  for (const [key] of expired) data.delays.delete(key)
  return expired.map(([, { app }]) => app)
}
