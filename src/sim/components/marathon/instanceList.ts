/** Describes an app's instances for the trace: a small app lists them in each point, and a large one logs changes. */
import { instancesSeries, MAX_INLINE_TASKS } from '#model/trace/instanceLog.ts'
import type { AppTask } from '#model/trace/series.ts'
import { logInstance, startInstanceLog } from '../instanceLog.ts'
import { unpassedCheck } from './appStatus.ts'
import { isScheduled } from './conditions.ts'
import { instancesOf, type MarathonApi, type MarathonData } from './data.ts'
import type { InstanceRecord } from './store.ts'

/** The list, or the name of the log. An app that has a log keeps it when it shrinks. */
export function listedTasks(api: MarathonApi, app: string): readonly AppTask[] | string {
  const counts = api.data.instanceCounts.get(app)
  if (!counts) return []
  if (counts.log || counts.counted.size > MAX_INLINE_TASKS) return instancesSeries(api.data.id, app)
  return (counts.listed ??= instancesOf(api.data, app).map((instance) => shownTask(api, instance)))
}

/** Returns whether an instance has changed since the last call. */
export function updateInstanceLog(api: MarathonApi, app: string, series: string): boolean {
  const counts = api.data.instanceCounts.get(app)
  const instances = api.data.instancesByApp.get(app)
  if (!counts || !instances) return false
  const log = (counts.log ??= { ...startInstanceLog(api, series), staleIds: new Set(instances.keys()) })
  let hasChanged = false
  for (const id of log.staleIds) {
    const instance = instances.get(id)
    if (logInstance(api, log, id, instance && shownTask(api, instance))) hasChanged = true
  }
  log.staleIds.clear()
  return hasChanged
}

function shownTask(api: MarathonApi, instance: InstanceRecord): AppTask {
  const { id, task, condition, healthy, reservation } = instance
  const volumesMilli = reservation?.volumes.reduce((sum, volume) => sum + volume.sizeMilli, 0)
  const pendingCheck = unpassedCheck(api, instance)
  return {
    instance: id,
    id: task?.id ?? id,
    agent: task?.placement.agent ?? reservation?.agent ?? null,
    condition,
    healthy,
    ports: task?.hostPorts.filter((port) => port !== null) ?? [],
    ...(isLeaving(api.data, instance) && { leaves: true }),
    ...(pendingCheck && { lacks: pendingCheck }), // The check, `health` or `readiness`, that it has yet to pass.
    ...holdOf(instance),
    ...(volumesMilli !== undefined && { keptMb: volumesMilli / 1000 }), // Size of the persistent volumes.
  }
}

/** Whether an instance is being stopped, or is to be replaced because its configuration is outdated. */
function isLeaving({ store }: MarathonData, { goal, spec }: InstanceRecord): boolean {
  return goal !== 'Running' || spec.configVersion !== store.apps.get(spec.app.id)?.configVersion
}

/** Why Marathon holds on to an instance that does not run, instead of replacing it on another agent, and until when. */
function holdOf(instance: InstanceRecord): Pick<AppTask, 'hold' | 'holdUntilMs'> {
  const { reservation, unreachableSinceMs, condition, spec } = instance
  const isReachable = unreachableSinceMs === null
  // A resident instance can be launched only with an offer of its own reservation.
  if (isReachable) return reservation !== null && isScheduled(instance) ? { hold: 'reservation' } : {}
  const strategy = spec.app.unreachableStrategy
  if (reservation !== null) return { hold: 'volume' } // Its data is on the unreachable agent.
  if (strategy === 'disabled') return { hold: 'forever' }
  // The strategy first delays the replacement, and then the expunging.
  return condition === 'Unreachable'
    ? { hold: 'strategy', holdUntilMs: unreachableSinceMs + strategy.inactiveAfterSeconds * 1000 }
    : { hold: 'expunge', holdUntilMs: unreachableSinceMs + strategy.expungeAfterSeconds * 1000 }
}
