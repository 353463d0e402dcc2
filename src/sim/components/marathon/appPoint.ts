/**
 * Builds a point of an app's time series: its state now, as Marathon's own page and launch queue would show it. Source:
 * docs/reference/marathon.md#appinfo, #queue-and-statistics.
 */
import { MAX_TASKS_SHOWN, type AppPoint, type AppTask } from '#model/trace/series.ts'
import { delayedUntil } from './backoff.ts'
import { type MarathonApi, type MarathonData, eachInstanceOf, deploymentsOf } from './data.ts'
import type { InstanceRecord } from './store.ts'
import { isScheduled } from './conditions.ts'
import { failuresOf } from './failures.ts'
import { agentsFailingGroupBy, placementsAndOutdatedSpec, offerStatistics } from './offerDetails.ts'
import { appTaskCounts, awaitsStop, countServing, isGone, unpassedCheck } from './appStatus.ts'

export function appPoint(api: MarathonApi, id: string): AppPoint {
  const { data } = api
  const total = data.instancesByApp.get(id)?.size ?? 0
  const counts = appTaskCounts(data, id)
  const queued = launchQueueSummary(api, id)
  const spec = data.store.apps.get(id)
  const summary = {
    id,
    wanted: spec?.app.instances ?? 0,
    staged: counts.tasksStaged,
    running: counts.tasksRunning,
    healthy: counts.tasksHealthy,
    unhealthy: counts.tasksUnhealthy,
    serving: countServing(api, id), // Running, up-to-date instances that pass their checks.
    queued: queued.count,
    unmatched: data.launchers.get(id)?.scheduled.size ?? 0, // Queued instances that still wait for an offer.
    since: queued.since,
    delayUntilMs: queued.delayUntilMs,
    tokens: data.launchTokens,
    deployments: deploymentsOf(data, id),
  }
  const failures = failuresOf(data, id)
  const hasDetails = needsDetails(api, summary.serving, summary.wanted)
  const shown = hasDetails ? firstOf(eachInstanceOf(data, id), MAX_TASKS_SHOWN) : []
  // All wanted instances serve, but the deployment waits for old ones to end. `stopSinceMs`: since when.
  const onlyAwaitsStop = summary.serving >= summary.wanted && awaitsStop(data, id)
  return {
    ...summary,
    ...(onlyAwaitsStop && { stopSinceMs: data.writtenPoints.get(id)?.stopSinceMs ?? api.now }),
    status: statusOf(summary),
    ...(isGone(data, id) && { gone: true }),
    ...(hasDetails && offerStatistics(data.launchers.get(id))),
    tasks: shown.map((instance) => shownTask(api, instance)),
    tasksOmitted: total - shown.length,
    ...(failures && { failures }),
    ...(hasDetails && { ...placementsAndOutdatedSpec(data, id), ...agentsFailingGroupBy(data, id) }),
  }
}

/**
 * Whether to list tasks, offers and placements. Normal runs have no `focus`, and always do. A rerun that tests a fix
 * skips these lists until the fix works: more instances serve than without it (`focus.serving`), or all do.
 */
function needsDetails({ focus }: MarathonApi, serving: number, wanted: number): boolean {
  return focus === null || serving > focus.serving || serving >= wanted
}

/** How many instances are queued and since when, and when their shortest backoff ends (null if one has none). */
function launchQueueSummary({ data, now }: MarathonApi, app: string) {
  const scheduled = data.launchers.get(app)?.scheduled
  const delayEndByVersion = new Map<number, number>()
  let count = 0
  let since = Infinity
  for (const { id, condition, spec, since: changedAt } of eachInstanceOf(data, app)) {
    if (condition !== 'Provisioned' && !scheduled?.has(id)) continue
    count += 1
    since = Math.min(since, changedAt)
    if (!delayEndByVersion.has(spec.version)) delayEndByVersion.set(spec.version, delayedUntil(data, spec) ?? now)
  }
  if (count === 0) return { count, since: null, delayUntilMs: null }
  const firstDelayEnd = Math.min(...delayEndByVersion.values())
  return { count, since, delayUntilMs: firstDelayEnd > now ? firstDelayEnd : null }
}

function statusOf(point: Pick<AppPoint, 'deployments' | 'queued' | 'wanted' | 'running' | 'delayUntilMs'>): string {
  if (point.queued > 0) return point.delayUntilMs === null ? 'Waiting' : 'Delayed'
  if (point.deployments.length > 0) return 'Deploying'
  if (point.wanted === 0 && point.running === 0) return 'Suspended'
  return point.running > 0 ? 'Running' : ''
}

function shownTask(api: MarathonApi, instance: InstanceRecord): AppTask {
  const { id, task, condition, healthy, reservation } = instance
  const volumesMilli = reservation?.volumes.reduce((sum, volume) => sum + volume.sizeMilli, 0)
  const pendingCheck = unpassedCheck(api, instance)
  return {
    ...(isLeaving(api.data, instance) ? { leaves: true } : {}),
    ...(pendingCheck === undefined ? {} : { lacks: pendingCheck }),
    ...holdOf(instance),
    instance: id,
    id: task?.id ?? id,
    agent: task?.placement.agent ?? reservation?.agent ?? null,
    condition,
    healthy,
    ports: task?.hostPorts.filter((port) => port !== null) ?? [],
    ...(volumesMilli !== undefined && { keptMb: volumesMilli / 1000 }), // Size of the persistent volumes.
  }
}

/** Whether an instance has an outdated configuration or a goal other than Running. */
function isLeaving({ store }: MarathonData, { goal, spec }: InstanceRecord): boolean {
  return goal !== 'Running' || spec.configVersion !== store.apps.get(spec.app.id)?.configVersion
}

/** What keeps an unreachable instance, or a waiting one with a reservation, from being replaced or expunged. */
function holdOf(instance: InstanceRecord): Pick<AppTask, 'hold' | 'holdUntilMs'> {
  const { reservation, lostSince, condition, spec } = instance
  const isReachable = lostSince === null
  // Waits for an offer of its own reservation.
  if (isReachable) return reservation !== null && isScheduled(instance) ? { hold: 'reservation' } : {}
  const strategy = spec.app.unreachableStrategy
  if (reservation !== null) return { hold: 'volume' } // Its data is on the unreachable agent.
  if (strategy === 'disabled') return { hold: 'forever' }
  // The strategy first delays the replacement, and then the expunging.
  return condition === 'Unreachable'
    ? { hold: 'strategy', holdUntilMs: lostSince + strategy.inactiveAfterSeconds * 1000 }
    : { hold: 'expunge', holdUntilMs: lostSince + strategy.expungeAfterSeconds * 1000 }
}

function firstOf<T>(values: Iterable<T>, limit: number): readonly T[] {
  const first: T[] = []
  for (const value of values) {
    if (first.length === limit) break
    first.push(value)
  }
  return first
}
