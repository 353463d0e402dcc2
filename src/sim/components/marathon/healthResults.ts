/**
 * Stores the results of Marathon's health checks, and derives the health of instances from them. Source: Health.scala,
 * HealthCheckManager; docs/reference/marathon.md#health-check-evaluation.
 */
import { getOrAdd } from '#base/collections.ts'
import { isMesosLevel } from '#model/marathon/migrate.ts'
import type { HealthCheck } from '#model/marathon/shape.ts'
import { writeHealthCheck } from '#model/marathon/write.ts'
import { formatIso } from '#base/units.ts'
import { recordFailedCheck } from '../causes.ts'
import { CheckHealth, type MarathonApi, type MarathonData, markAppChanged } from './data.ts'
import type { InstanceRecord } from './store.ts'
import { publish, publishHealth } from './events.ts'
import { markInstanceChanged } from './instanceCounts.ts'

/** Whether the last success is later than the last failure. */
export function isAlive({ lastSuccess, lastFailure }: CheckHealth): boolean {
  return lastSuccess !== null && (lastFailure === null || lastSuccess > lastFailure)
}

/** Combined result of all health checks, or null while one of them has no result. */
function combinedHealth(data: MarathonData, { spec, task }: InstanceRecord): boolean | null {
  const results = task && data.healthByTask.get(task.id)
  const all = spec.app.healthChecks.map((_, index) => results?.get(index))
  if (all.length === 0 || all.some((health) => health === undefined)) return null
  return all.every((health) => health !== undefined && isAlive(health))
}

export type HealthResult = { readonly passed: true } | { readonly passed: false; readonly cause: string }

/** Tells the caller to kill an unhealthy task. It has the second-last failure, which Marathon's kill event reports. */
export interface KillOrder {
  readonly previousCause: string | null
  readonly previousFailureAt: number | null
}

/** Whether a failure counts. Failures in the grace period do not count before the first success. */
function isFailureCounted(health: CheckHealth, instance: InstanceRecord, check: HealthCheck, now: number): boolean {
  if (instance.condition !== 'Running') return false
  return health.firstSuccess !== null || now - instance.since >= check.gracePeriodSeconds * 1000
}

/** Counts a failure. The limit applies to the failures before this one: with a maximum of 3, the fourth kills. */
function countFailure(health: CheckHealth, check: HealthCheck, cause: string, now: number): KillOrder | null {
  const limit = check.maxConsecutiveFailures
  // The executor itself kills a task that fails a Mesos-level check.
  const mustKill = !isMesosLevel(check) && limit > 0 && health.failures >= limit
  const order = mustKill ? { previousCause: health.lastFailureCause, previousFailureAt: health.lastFailure } : null
  health.failures += 1
  health.lastFailure = now
  health.lastFailureCause = cause
  return order
}

/** Stores and publishes a result of one of the app's checks. Returns null unless the caller must kill the task. */
export function applyHealthResult(
  api: MarathonApi,
  instance: InstanceRecord,
  checkIndex: number,
  result: HealthResult,
): KillOrder | null {
  const { data, now } = api
  const { app, version } = instance.spec
  const check = app.healthChecks[checkIndex]
  if (!check || !instance.task) return null
  const healthByCheck = getOrAdd(data.healthByTask, instance.task.id, () => new Map())
  const health = getOrAdd(healthByCheck, checkIndex, () => new CheckHealth())
  const wasAlive = isAlive(health)
  const publishesEvents = !app.pod // Marathon has no events for the single checks of a pod.
  let killOrder: KillOrder | null = null
  if (result.passed) {
    health.firstSuccess ??= now
    health.lastSuccess = now
    health.failures = 0
  } else if (isMesosLevel(check) || isFailureCounted(health, instance, check, now)) {
    if (publishesEvents)
      publish(api, 'failed_health_check_event', {
        appId: app.id,
        taskId: instance.id, // Marathon sends the instance's id under this name.
        healthCheck: writeHealthCheck(check),
      })
    killOrder = countFailure(health, check, result.cause, now)
  }
  // The executor records the failures of its own check.
  if (!result.passed && !isMesosLevel(check)) {
    const limit = check.maxConsecutiveFailures > 0 ? check.maxConsecutiveFailures + 1 : null
    recordFailedCheck(api, health.failures, { taskId: instance.task.id, limit })
  }
  const alive = isAlive(health)
  // A first success is published even if a failure in the same millisecond keeps `alive` false.
  const isFirstSuccess = result.passed && health.firstSuccess === now
  if (publishesEvents && (wasAlive !== alive || isFirstSuccess))
    publish(api, 'health_status_changed_event', {
      appId: app.id,
      instanceId: instance.id,
      version: formatIso(version),
      alive,
    })
  return killOrder
}

/** Updates the instance's health from its checks. Returns true if it changed. */
export function refreshInstanceHealth(api: MarathonApi, instance: InstanceRecord): boolean {
  const healthy = instance.condition === 'Running' ? combinedHealth(api.data, instance) : null
  if (instance.task && (healthy || instance.healthy)) instance.task.hasBeenHealthy = true
  if (healthy === instance.healthy) return false
  instance.healthy = healthy
  markInstanceChanged(api.data, instance)
  if (instance.condition === 'Running') publishHealth(api, instance, healthy)
  markAppChanged(api.data, instance.spec.app.id)
  return true
}

/**
 * Gives a new leader the result of the Mesos-level check from the task's stored status, without an event. Mesos reports
 * a success only once. Source: MarathonHealthCheckManager.scala, add.
 */
export function restoreReportedHealth({ data, now }: MarathonApi, { spec, task, condition }: InstanceRecord): void {
  const index = spec.app.healthChecks.findIndex(isMesosLevel)
  const check = spec.app.healthChecks[index]
  if (!check || !task || task.mesosHealthy === null || condition !== 'Running') return
  const health = new CheckHealth()
  if (task.mesosHealthy) health.firstSuccess = health.lastSuccess = now
  else countFailure(health, check, '', now)
  data.healthByTask.set(task.id, new Map([[index, health]]))
}

/** Updates the health after a status update, whose `healthy` field is the result of the app's Mesos-level check. */
export function applyReportedHealth(
  api: MarathonApi,
  instance: InstanceRecord,
  reportedHealthy: boolean | undefined,
): void {
  const index = instance.spec.app.healthChecks.findIndex(isMesosLevel)
  if (reportedHealthy !== undefined && index >= 0)
    applyHealthResult(api, instance, index, reportedHealthy ? { passed: true } : { passed: false, cause: '' })
  refreshInstanceHealth(api, instance)
}
