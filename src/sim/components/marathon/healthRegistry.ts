/** Starts and ends the health checks of each version of an app. Source: MarathonHealthCheckManager.scala. */
import { isMesosLevel } from '#model/marathon/migrate.ts'
import { writeHealthCheck } from '#model/marathon/write.ts'
import { formatIso } from '#base/units.ts'
import { type MarathonApi, endMachine, instancesOf } from './data.ts'
import type { RunSpec } from './store.ts'
import { publish } from './events.ts'

/** Starts the health checks of an app's version. Checks that the executor performs are only registered. */
export function addHealthChecks(api: MarathonApi, spec: RunSpec): void {
  const { data } = api
  // Marathon registers no checks of a pod. Source: DeploymentActor.scala, performStep.
  if (spec.app.pod) return
  for (const [index, check] of spec.app.healthChecks.entries()) {
    const id = `${data.id}/health:${spec.app.id}@${spec.version}#${index}`
    if (data.healthChecks.has(id)) continue
    data.healthChecks.set(id, { app: spec.app.id, version: spec.version, index, check, rounds: 0 })
    publish(api, 'add_health_check_event', {
      appId: spec.app.id,
      version: formatIso(spec.version),
      healthCheck: writeHealthCheck(check),
    })
    if (isMesosLevel(check)) continue
    api.spawn('marathon/health', id, null)
    api.sendEvent(id, { type: 'begin' })
  }
}

/** Ends the health checks of an app, or of the versions that `isObsolete` selects. */
export function removeHealthChecks(api: MarathonApi, app: string, isObsolete = (_version: number) => true): void {
  const { data } = api
  for (const [id, check] of data.healthChecks) {
    if (check.app !== app || !isObsolete(check.version)) continue
    data.healthChecks.delete(id)
    endMachine(api, id, 'remove')
    publish(api, 'remove_health_check_event', { appId: app })
  }
}

/**
 * Ends the checks of older versions without instances, and starts those of every version with instances. Source:
 * MarathonHealthCheckManager.scala, reconcile.
 */
export function reconcileHealthChecks(api: MarathonApi): void {
  const { data } = api
  for (const spec of data.store.apps.values()) {
    const specs = new Map(instancesOf(data, spec.app.id).map((instance) => [instance.spec.version, instance.spec]))
    removeHealthChecks(api, spec.app.id, (version) => version < spec.version && !specs.has(version))
    for (const specInUse of [spec, ...specs.values()]) addHealthChecks(api, specInUse)
  }
}
