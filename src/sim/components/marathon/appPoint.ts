/**
 * Writes each app's time series to the trace, for the page and for `explain`. A point is the app's state at one time,
 * as Marathon's own page and queue would show it. Source: docs/reference/marathon.md#appinfo, #queue-and-statistics.
 *
 * `explain` says why an app does not run, by simulating ahead with and without a fix (such as a new agent). Less is
 * written then: `api.focus` names the app, and `focus.serving` is the number of instances a fix must beat (-1: no fix).
 */
import { appSeries, MAX_TASKS_SHOWN, type AppPoint, type AppTask } from '#model/trace/series.ts'
import { delayedUntil } from './backoff.ts'
import { type MarathonApi, type MarathonData, eachInstanceOf, instancesOf, isInDeployment } from './data.ts'
import type { InstanceRecord } from './store.ts'
import { isHealthy, isLive, isEndedOrUnreachable, isScheduled } from './conditions.ts'
import { failuresOf } from './failures.ts'
import { documentOf, agentsFailingGroupBy, placementsAndOutdatedSpec, offerStatistics } from './offerDetails.ts'
import { isBecomingReady } from './readiness.ts'

/** Staged: without a status from Mesos yet, or TASK_STAGING. TASK_STARTING counts as neither staged nor running. */
function isStaged({ condition, task }: InstanceRecord): boolean {
  return condition === 'Provisioned' || (task?.state === 'TASK_STAGING' && condition === 'Staging')
}

/** Members of AppInfo. */
export function appTaskCounts(data: MarathonData, app: string) {
  const counts = { tasksStaged: 0, tasksRunning: 0, tasksHealthy: 0, tasksUnhealthy: 0 }
  for (const instance of eachInstanceOf(data, app)) {
    if (isStaged(instance)) counts.tasksStaged += 1
    if (instance.condition !== 'Running') continue
    counts.tasksRunning += 1
    if (instance.healthy === true) counts.tasksHealthy += 1
    if (instance.healthy === false) counts.tasksUnhealthy += 1
  }
  return counts
}

export function deploymentsOf(data: MarathonData, app: string): readonly string[] {
  return data.store.locks.get(app) ?? []
}

/** Instances in the launch queue: scheduled or provisioned. */
export function queuedInstances(data: MarathonData, app: string): readonly InstanceRecord[] {
  const scheduled = data.launchers.get(app)?.scheduled
  return instancesOf(data, app).filter(
    ({ id, condition }) => condition === 'Provisioned' || (scheduled?.has(id) ?? false),
  )
}

/** Sums up `queuedInstances` without a copy. `delayUntilMs`: end of the shortest delay; null if none is delayed. */
function queueOf({ data, now }: MarathonApi, app: string) {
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

/** Whether an instance has an outdated configuration or a goal other than Running. */
function isLeaving({ store }: MarathonData, { goal, spec }: InstanceRecord): boolean {
  return goal !== 'Running' || spec.configVersion !== store.apps.get(spec.app.id)?.configVersion
}

/** The check that a running instance has not passed yet. */
export function unpassedCheck(api: MarathonApi, instance: InstanceRecord): AppTask['lacks'] {
  if (instance.condition !== 'Running') return undefined
  if (!isHealthy(instance)) return 'health'
  const hasCheck = instance.spec.app.readinessChecks.length > 0
  return hasCheck && isBecomingReady(api, instance.task?.id ?? '') ? 'readiness' : undefined
}

/** Number of serving instances: running with the current configuration, not told to stop, and passing all checks. */
function countServing(api: MarathonApi, app: string): number {
  const version = api.data.store.apps.get(app)?.configVersion
  let count = 0
  for (const instance of eachInstanceOf(api.data, app)) {
    const { condition, goal, spec } = instance
    if (condition !== 'Running' || goal !== 'Running' || spec.configVersion !== version) continue
    if (unpassedCheck(api, instance) === undefined) count += 1
  }
  return count
}

/** What keeps an unreachable instance, or a waiting one with a reservation, from being replaced or expunged. */
function holdOf(instance: InstanceRecord): Pick<AppTask, 'hold' | 'holdUntilMs'> {
  const { reservation, lostSince, condition, spec } = instance
  if (lostSince === null) return reservation !== null && isScheduled(instance) ? { hold: 'reservation' } : {}
  const strategy = spec.app.unreachableStrategy
  if (reservation !== null) return { hold: 'volume' }
  if (strategy === 'disabled') return { hold: 'forever' }
  return condition === 'Unreachable'
    ? { hold: 'strategy', holdUntilMs: lostSince + strategy.inactiveAfterSeconds * 1000 }
    : { hold: 'expunge', holdUntilMs: lostSince + strategy.expungeAfterSeconds * 1000 }
}

/** Whether the deployment of an app waits for an instance that was told to stop. */
function awaitsStop(data: MarathonData, app: string): boolean {
  if (!isInDeployment(data, app)) return false
  const stopping = instancesOf(data, app).filter((instance) => instance.goal !== 'Running' && isLive(instance))
  return (
    stopping.length > 0 &&
    [...data.deploymentActions.values()].some(({ awaitingEnd }) => stopping.some(({ id }) => awaitingEnd.has(id)))
  )
}

function shownTask(api: MarathonApi, instance: InstanceRecord): AppTask {
  const { id, task, condition, healthy, reservation } = instance
  const volumesMilli = reservation?.volumes.reduce((sum, volume) => sum + volume.sizeMilli, 0)
  const lacks = unpassedCheck(api, instance)
  return {
    ...(isLeaving(api.data, instance) ? { leaves: true } : {}),
    ...(lacks === undefined ? {} : { lacks }),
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

function firstOf<T>(values: Iterable<T>, limit: number): readonly T[] {
  const first: T[] = []
  for (const value of values) {
    if (first.length === limit) break
    first.push(value)
  }
  return first
}

/** Whether a point lists tasks and offers. A trial of a fix needs them only once the app does better than before. */
function needsDetails({ focus }: MarathonApi, { serving = 0, wanted }: Pick<AppPoint, 'serving' | 'wanted'>): boolean {
  return focus === null || serving > focus.serving || serving >= wanted
}

/** Whether the app was deleted. Ended instances with a reservation, and unreachable ones, may be left. */
export function isGone(data: MarathonData, id: string): boolean {
  if (data.store.apps.has(id)) return false
  const isStopping = isInDeployment(data, id)
  for (const instance of eachInstanceOf(data, id)) if (isStopping || !isEndedOrUnreachable(instance)) return false
  return true
}

function appPoint(api: MarathonApi, id: string): AppPoint {
  const { data } = api
  const total = data.byApp.get(id)?.size ?? 0
  const counts = appTaskCounts(data, id)
  const queued = queueOf(api, id)
  const spec = data.store.apps.get(id)
  const point = {
    id,
    wanted: spec?.app.instances ?? 0,
    staged: counts.tasksStaged,
    running: counts.tasksRunning,
    healthy: counts.tasksHealthy,
    unhealthy: counts.tasksUnhealthy,
    serving: countServing(api, id),
    queued: queued.count,
    unmatched: data.launchers.get(id)?.scheduled.size ?? 0, // Queued instances that still wait for an offer.
    since: queued.since,
    delayUntilMs: queued.delayUntilMs,
    tokens: data.tokens,
    deployments: deploymentsOf(data, id),
  }
  const failures = failuresOf(data, id)
  const hasDetails = needsDetails(api, point)
  const shown = hasDetails ? firstOf(eachInstanceOf(data, id), MAX_TASKS_SHOWN) : []
  const onlyAwaitsStop = point.serving >= point.wanted && awaitsStop(data, id)
  return {
    ...point,
    ...(onlyAwaitsStop && { stopSinceMs: data.writtenPoints.get(id)?.stopSinceMs ?? api.now }),
    status: statusOf(point),
    ...(isGone(data, id) && { gone: true }),
    ...(hasDetails && offerStatistics(data.launchers.get(id))),
    tasks: shown.map((instance) => shownTask(api, instance)),
    tasksOmitted: total - shown.length,
    ...(failures && { failures }),
    ...(hasDetails && { ...placementsAndOutdatedSpec(data, id), ...agentsFailingGroupBy(data, id) }),
  }
}

/** Marks the apps with waiting instances as changed when the launch tokens are exhausted or available again. */
export function markAppsAwaitingTokens(data: MarathonData): void {
  const areExhausted = data.tokens <= 0
  if (areExhausted === data.wereTokensExhausted) return
  data.wereTokensExhausted = areExhausted
  for (const { app, scheduled } of data.launchers.values()) if (scheduled.size > 0) data.changedApps.add(app)
}

/** Whether an app's series is recorded. A forecast without a fix adds deploying apps, which may block its app. */
function isInFocus({ focus, data }: MarathonApi, id: string): boolean {
  if (focus === null || focus.app === id) return true
  const isWithoutFix = focus.serving < 0
  return isWithoutFix && isInDeployment(data, id)
}

/** Writes the series of changed apps. A point contains the app's document if that is new. */
export function writeAppPoints(api: MarathonApi): void {
  const { data } = api
  if (!api.recordsSeries) return data.changedApps.clear()
  for (const id of data.changedApps) {
    if (!isInFocus(api, id)) continue
    const point = appPoint(api, id)
    const text = JSON.stringify(point)
    const spec = data.store.apps.get(id)
    const version = spec?.version ?? null
    const written = data.writtenPoints.get(id)
    if (written?.text === text && written.version === version) continue
    data.writtenPoints.set(id, { text, version, stopSinceMs: point.stopSinceMs })
    const isNew = spec && written?.version !== version
    const app = isNew ? documentOf(spec) : null
    // Inserts `app` before the closing brace, to avoid serializing the point twice.
    const json = app === null ? text : `${text.slice(0, -1)},"app":${JSON.stringify(app)}}`
    api.recordJsonPoint(appSeries(data.framework, id), point.wanted, json)
  }
  data.changedApps.clear()
}
