/**
 * Health of tasks and of their instances. Source: Health.scala, HealthCheckManager;
 * docs/reference/marathon.md#health-check-evaluation.
 */
import { getOrAdd } from '#base/collections.ts'
import { isMesosLevel } from '#model/marathon/migrate.ts'
import type { HealthCheck } from '#model/marathon/shape.ts'
import { writeHealthCheck } from '#model/marathon/write.ts'
import { formatIso } from '#base/units.ts'
import { CheckHealth, type MarathonApi, type MarathonData, markAppChanged } from './data.ts'
import type { InstanceRecord } from './store.ts'
import { publish, publishHealth } from './events.ts'

function healthOf(data: MarathonData, task: string, index: number): CheckHealth {
  const checks = getOrAdd(data.health, task, () => new Map())
  return getOrAdd(checks, index, () => new CheckHealth())
}

/** Whether the last success is later than the last failure. */
export function isAlive({ lastSuccess, lastFailure }: CheckHealth): boolean {
  return lastSuccess !== null && (lastFailure === null || lastSuccess > lastFailure)
}

/** Combined result of all health checks, or null while one of them has no result. */
function aggregate(data: MarathonData, { spec, task }: InstanceRecord): boolean | null {
  const results = data.health.get(task?.id ?? '')
  const all = spec.app.healthChecks.map((_, index) => results?.get(index))
  if (all.length === 0 || all.some((health) => health === undefined)) return null
  return all.every((health) => health !== undefined && isAlive(health))
}

export interface HealthResult {
  readonly index: number
  /** Reason of the failure; null for a success. */
  readonly cause: string | null
}

export interface FailureBefore {
  readonly cause: string | null
  readonly at: number | null
}

/** Whether a failure counts. Failures in the grace period do not count before the first success. */
function isFailureCounted(health: CheckHealth, instance: InstanceRecord, check: HealthCheck, now: number): boolean {
  if (instance.condition !== 'Running') return false
  return health.firstSuccess !== null || now - instance.since >= check.gracePeriodSeconds * 1000
}

/**
 * Records a result. Returns the previous failure if the task must be killed, else null. The limit is compared with the
 * number of failures before this one, so that with a maximum of 3 the fourth failure kills.
 */
export function applyHealthResult(
  api: MarathonApi,
  instance: InstanceRecord,
  result: HealthResult,
): FailureBefore | null {
  const { data, now } = api
  const { index, cause } = result
  const check = instance.spec.app.healthChecks[index]
  if (!check || !instance.task) return null
  const health = healthOf(data, instance.task.id, index)
  const wasAlive = isAlive(health)
  // Only the health of a pod's whole instance is an event.
  const isReported = !instance.spec.app.pod
  let kill: FailureBefore | null = null
  if (cause === null) {
    health.firstSuccess ??= now
    health.lastSuccess = now
    health.failures = 0
  } else if (isMesosLevel(check) || isFailureCounted(health, instance, check, now)) {
    if (isReported)
      publish(api, 'failed_health_check_event', {
        appId: instance.spec.app.id,
        taskId: instance.id,
        healthCheck: writeHealthCheck(check),
      })
    const { maxConsecutiveFailures: limit } = check
    const isTooMany = !isMesosLevel(check) && limit > 0 && health.failures >= limit
    if (isTooMany) kill = { cause: health.lastFailureCause, at: health.lastFailure }
    health.failures += 1
    health.lastFailure = now
    health.lastFailureCause = cause
  }
  const alive = isAlive(health)
  if (isReported && (wasAlive !== alive || (cause === null && health.firstSuccess === now))) {
    const { app, version } = instance.spec
    publish(api, 'health_status_changed_event', {
      appId: app.id,
      instanceId: instance.id,
      version: formatIso(version),
      alive,
    })
  }
  return kill
}

/** Updates the instance's health from its checks. Returns true if it changed. */
export function refreshInstanceHealth(api: MarathonApi, instance: InstanceRecord): boolean {
  const healthy = instance.condition === 'Running' ? aggregate(api.data, instance) : null
  if (healthy === instance.healthy) return false
  instance.healthy = healthy
  if (instance.condition === 'Running') publishHealth(api, instance, healthy)
  markAppChanged(api.data, instance.spec.app.id)
  return true
}

/** Updates the health after a stored status update; the executor's own check in it counts as a result. */
export function applyReportedHealth(
  api: MarathonApi,
  instance: InstanceRecord,
  reportedHealthy: boolean | undefined,
): void {
  const index = instance.spec.app.healthChecks.findIndex(isMesosLevel)
  if (reportedHealthy !== undefined && index >= 0)
    applyHealthResult(api, instance, { index, cause: reportedHealthy ? null : '' })
  refreshInstanceHealth(api, instance)
}
