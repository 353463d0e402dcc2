/** Tasks in Marathon's REST API. Source: TaskConversion.scala, HealthConversion.scala, TasksResource.scala. */
import { formatIso, type SimTime } from '#base/units.ts'
import { servicePorts } from '#model/marathon/normalise.ts'
import { taskAddress } from '../../served.ts'
import { type CheckHealth, instancesOf } from '../data.ts'
import { appSpec, type InstanceRecord } from '../store.ts'
import { isAlive } from '../healthResults.ts'
import { taskBody } from '../taskKiller.ts'
import type { MarathonView } from './view.ts'

/** `{ [name]: ISO time }` for spreading into a response; empty without a time. */
export function timeMember(name: string, at: SimTime | null = null): object {
  return at === null ? {} : { [name]: formatIso(at) }
}

function healthJson(instance: string, health: CheckHealth): object {
  return {
    alive: isAlive(health),
    consecutiveFailures: health.failures,
    ...timeMember('firstSuccess', health.firstSuccess),
    ...timeMember('lastFailure', health.lastFailure),
    ...timeMember('lastSuccess', health.lastSuccess),
    ...(health.lastFailureCause === null ? {} : { lastFailureCause: health.lastFailureCause }),
    instanceId: instance,
  }
}

/** A task as JSON, or null for an instance that was never launched. */
export function taskJson({ data, served }: MarathonView, instance: InstanceRecord): object | null {
  const { task, id } = instance
  if (!task) return null
  const { region, zone } = task.placement
  return {
    ipAddresses: served && task.state !== null ? [taskAddress(served, data.store.frameworkId ?? '', task.id)] : [],
    ...taskBody(instance),
    healthCheckResults: [...(data.healthByTask.get(task.id)?.values() ?? [])].map((health) => healthJson(id, health)),
    ...(region === null ? {} : { region }),
    ...(zone === null ? {} : { zone }),
  }
}

export function tasksOf(view: MarathonView, app: string): readonly object[] {
  return instancesOf(view.data, app).flatMap((instance) => taskJson(view, instance) ?? [])
}

const CONDITIONS: Readonly<Record<string, string>> = { running: 'Running', staging: 'Staging' }

/** `GET /v2/tasks`, filtered by the requested conditions; unknown ones are ignored. */
export function tasksAnswer(view: MarathonView, statuses: readonly string[]): object {
  const { data } = view
  const wanted = new Set(statuses.flatMap((status) => CONDITIONS[status.toLowerCase()] ?? []))
  const tasks = [...data.store.instances.values()].flatMap((instance) => {
    const app = appSpec(data.store, instance.spec.app.id)?.app
    if (!app || (wanted.size > 0 && !wanted.has(instance.condition))) return []
    const task = taskJson(view, instance)
    return task ? { ...task, servicePorts: servicePorts(app) } : []
  })
  return { tasks }
}
