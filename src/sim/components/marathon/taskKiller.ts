/**
 * REST requests that kill tasks. Their instances are launched again, unless `?scale=true` lowers the app's number of
 * instances, or `?wipe=true` expunges them. Source: TaskKiller.scala, AppTasksResource.scala, TasksResource.scala;
 * docs/reference/marathon.md#rest-interface.
 */
import { pushTo } from '#base/collections.ts'
import type { App } from '#model/marathon/shape.ts'
import { canonicalPath, parseTaskId } from '#model/marathon/ids.ts'
import { formatIso } from '#base/units.ts'
import { instancesOf, type MarathonApi, nextVersion } from './data.ts'
import { appSpec, type InstanceRecord } from './store.ts'
import { isActive } from './conditions.ts'
import { answer, type Request, refuse } from './http.ts'
import { killForReplacement, killAndExpunge } from './instances.ts'
import { deploy, updatedSpec } from './change.ts'

/** An inactive task has no times, ports or version. Source: docs/reference/marathon.md#task, #task-status. */
export function taskBody(instance: InstanceRecord): object {
  const { task, spec } = instance
  const volumes = volumesOf(instance)
  const shown = {
    id: task?.id ?? '',
    appId: spec.app.id,
    host: task?.placement.hostname ?? null,
    slaveId: task?.placement.slaveId ?? null,
    state: task?.state ?? 'TASK_STAGING',
    role: spec.app.role,
    ...(volumes.length > 0 ? { localVolumes: volumes } : {}),
  }
  if (task === null || !isActive(instance)) return shown
  return {
    ...shown,
    ports: task.hostPorts.filter((port) => port !== null),
    stagedAt: formatIso(task.stagedAt),
    ...(task.startedAt === null ? {} : { startedAt: formatIso(task.startedAt) }),
    version: formatIso(spec.version),
  }
}

export function volumesOf({ reservation, spec }: InstanceRecord): readonly object[] {
  return (reservation?.volumes ?? []).map(({ id, containerPath }) => ({
    runSpecId: spec.app.id,
    containerPath,
    uuid: id.slice(id.lastIndexOf('#') + 1), // The id is `APP#CONTAINER_PATH#UUID`.
    persistenceId: id,
  }))
}

const killOptions = ({ query }: Request) => ({ scale: query?.['scale'] === 'true', wipe: query?.['wipe'] === 'true' })

/** `/v2/apps/group/app/tasks/TASK` */
function appAndTaskInPath({ path }: Request): { readonly app: string; readonly task: string } {
  const at = path.lastIndexOf('/tasks/')
  return { app: canonicalPath(path.slice('/v2/apps'.length, at)), task: path.slice(at + '/tasks/'.length) }
}

/** `DELETE /v2/apps/{id}/tasks/{taskId}`. The id of an earlier task of the instance means its current one. */
export function deleteTask(api: MarathonApi, request: Request): void {
  const { data } = api
  const { app, task } = appAndTaskInPath(request)
  const { scale, wipe } = killOptions(request)
  if (scale && wipe) return refuse(api, request, 400, 'You cannot use scale and wipe at the same time.')
  if (!appSpec(data.store, app)) return refuse(api, request, 404, `App '${app}' does not exist`)
  const parsedId = parseTaskId(task)
  const instance = parsedId ? data.store.instances.get(parsedId.instance) : undefined
  if (!instance?.task || instance.spec.app.id !== app) return refuse(api, request, 404, `Task '${task}' does not exist`)
  if (scale) return killAndScale(api, request, new Map([[app, [instance]]]))
  const body = { task: taskBody(instance) }
  if (wipe) killAndExpunge(api, instance)
  else killForReplacement(api, instance, 'user')
  answer(api, request, 200, body)
}

/** Instances that a request kills, by app. */
type Victims = ReadonlyMap<string, readonly InstanceRecord[]>

/** `DELETE /v2/apps/{id}/tasks` */
export function deleteTasksOfApp(api: MarathonApi, request: Request): void {
  const app = canonicalPath(request.path.slice('/v2/apps'.length, -'/tasks'.length))
  if (!appSpec(api.data.store, app)) return refuse(api, request, 404, `App '${app}' does not exist`)
  const { host = '*' } = request.query ?? {}
  const victims = instancesOf(api.data, app).filter(({ task }) => host === '*' || task?.placement.hostname === host)
  killAll(api, request, new Map([[app, victims]]))
}

/** `POST /v2/tasks/delete`. Source: TasksResource.scala, killTasks; Task.scala, parse. */
export function deleteTasks(api: MarathonApi, request: Request): void {
  const { ids = [] } = (request.body ?? {}) as { readonly ids?: readonly string[] }
  const instances = new Set<InstanceRecord>() // Several ids may name the same instance.
  for (const id of ids) {
    const parsedId = parseTaskId(id)
    const scalaMatchError = `taskId ${id} no valid identifier (of class java.lang.String)`
    if (!parsedId) return refuse(api, request, 400, `Invalid task id '${id}'. [${scalaMatchError}]`)
    const instance = api.data.store.instances.get(parsedId.instance)
    if (instance) instances.add(instance)
  }
  const victims = new Map<string, InstanceRecord[]>()
  for (const instance of instances) pushTo(victims, instance.spec.app.id, instance)
  killAll(api, request, victims)
}

function killAll(api: MarathonApi, request: Request, victims: Victims): void {
  const { scale, wipe } = killOptions(request)
  if (scale && wipe) return refuse(api, request, 400, 'You cannot use scale and wipe at the same time.')
  if (scale) return killAndScale(api, request, victims)
  const all = [...victims.values()].flat()
  const tasks = all.filter(({ task }) => task !== null).map(taskBody)
  for (const instance of all) {
    if (wipe) killAndExpunge(api, instance)
    else if (isActive(instance)) killForReplacement(api, instance, 'user')
  }
  answer(api, request, 200, { tasks })
}

/** Deploys the apps with fewer instances. The deployment kills the victims. */
function killAndScale(api: MarathonApi, request: Request, victims: Victims): void {
  const version = nextVersion(api)
  const target = new Map(api.data.store.apps)
  for (const [app, instances] of victims) {
    const before = target.get(app)
    if (!before) continue
    target.set(app, updatedSpec(before, withoutVictims(before.app, instances), version))
  }
  const requestedVictims = [...victims.values()].flat().flatMap((victim) => (isActive(victim) ? [victim.id] : []))
  deploy(api, { request, group: '/', target, version, requestedVictims })
}

/**
 * The app with one instance less for each victim. Victims that are being killed do not count, so that a repeated
 * request does not scale further. Source: TaskKiller.scala, killAndScale.
 */
function withoutVictims(app: App, victims: readonly InstanceRecord[]): App {
  const count = victims.filter((victim) => isActive(victim) && victim.condition !== 'Killing').length
  return { ...app, instances: Math.max(0, app.instances - count) }
}
