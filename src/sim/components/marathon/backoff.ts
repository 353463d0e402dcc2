/** Launch backoff. Source: RateLimiter.scala, NotifyRateLimiterStepImpl.scala; docs/reference/marathon.md#backoff. */
import { NANOS_PER_MS, type SimTime } from '#base/units.ts'
import type { Delay, MarathonApi, MarathonBooks } from './books.ts'
import type { InstanceRecord, RunSpec } from './store.ts'

const NS = 1e9

/** Interval of the removal of expired delays (`cleanup`). Source: RateLimiterActor.scala. */
export const DELAY_CLEANUP_MS = 10_000

const ADDS: ReadonlySet<string> = new Set(['Failed', 'Error', 'Dropped', 'Gone', 'Finished'])
/** Conditions of an instance that makes progress. Source: NotifyRateLimiterStepImpl.scala, advanceWorthy. */
export const ADVANCES: ReadonlySet<string> = new Set(['Provisioned', 'Staging', 'Starting', 'Running'])

function keyOf(app: string, configVersion: SimTime): string {
  return `${app}@${configVersion}`
}

function delayOf(books: MarathonBooks, { app, configVersion }: RunSpec): Delay | undefined {
  return books.delays.get(keyOf(app.id, configVersion))
}

/** First instant at which a launch is allowed, rounded up to whole ms; null if there is no delay. */
export function delayedUntil(books: MarathonBooks, spec: RunSpec): SimTime | null {
  const delay = delayOf(books, spec)
  return delay ? delay.reference + Math.ceil(delay.delayNs / NANOS_PER_MS) : null
}

export function isDelayed(books: MarathonBooks, spec: RunSpec, now: SimTime): boolean {
  return (delayedUntil(books, spec) ?? 0) > now
}

/**
 * Adds a delay after a failure: at first the app's own backoff, then multiplied each time and cut to whole nanoseconds.
 */
export function addDelay(books: MarathonBooks, spec: RunSpec, now: SimTime): void {
  const { id, backoffSeconds, backoffFactor, maxLaunchDelaySeconds } = spec.app
  const maxNs = maxLaunchDelaySeconds * NS
  const delay = delayOf(books, spec)
  if (delay) {
    delay.delayNs = Math.min(maxNs, Math.floor(delay.delayNs * backoffFactor))
    delay.reference = now
    return
  }
  books.delays.set(keyOf(id, spec.configVersion), {
    app: id,
    maxMs: maxLaunchDelaySeconds * 1000,
    delayNs: Math.min(backoffSeconds * NS, maxNs),
    reference: now,
  })
}

export function dropDelay(books: MarathonBooks, spec: RunSpec): boolean {
  return books.delays.delete(keyOf(spec.app.id, spec.configVersion))
}

export function dropDelaysOf(books: MarathonBooks, app: string): void {
  for (const [key, delay] of books.delays) if (delay.app === app) books.delays.delete(key)
}

/** Changes the delay of an instance's configuration according to the instance's new condition. */
export function noteCondition(api: MarathonApi, { condition, spec }: InstanceRecord, reason: string | null): void {
  const { books } = api
  const drained = reason === 'REASON_SLAVE_DRAINING' && (condition === 'Killed' || condition === 'Gone')
  if (drained) dropDelay(books, spec)
  else if (ADDS.has(condition)) addDelay(books, spec, api.now)
  else if (ADVANCES.has(condition)) {
    const delay = delayOf(books, spec)
    if (delay) delay.reference = api.now
  }
}

/** Removes delays older than their maximum and returns the ids of the apps. */
export function cleanDelays(books: MarathonBooks, now: SimTime): readonly string[] {
  const apps: string[] = []
  for (const [key, delay] of books.delays) {
    if (now <= delay.reference + delay.maxMs) continue
    books.delays.delete(key)
    apps.push(delay.app)
  }
  return apps
}
