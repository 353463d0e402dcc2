/**
 * Kills one task by request. Source: TaskKiller.scala, AppTasksResource.scala;
 * docs/reference/marathon.md#rest-interface.
 */
import { canonicalPath, parseTaskId } from '#model/marathon/ids.ts'
import { formatIso } from '#base/units.ts'
import type { MarathonApi } from './data.ts'
import { appSpec, type InstanceRecord } from './store.ts'
import { isActive } from './conditions.ts'
import { answer, type Request, refuse } from './http.ts'
import { terminate, wipeOut } from './instances.ts'
import { scaleBy } from './apps.ts'

/**
 * The task as in the API. An inactive one has no times, ports or version. Source: docs/reference/marathon.md#task,
 * #task-status.
 */
export function taskBody(instance: InstanceRecord): object {
  const { task, spec } = instance
  const volumes = volumesOf(instance)
  const shown = {
    id: task?.id ?? '',
    appId: spec.app.id,
    host: task?.placement.agent ?? null,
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
    uuid: id.slice(id.lastIndexOf('#') + 1),
    persistenceId: id,
  }))
}

/** `/v2/apps/group/app/tasks/TASK` */
function partsOf({ path }: Request): { readonly app: string; readonly task: string } {
  const at = path.lastIndexOf('/tasks/')
  return { app: canonicalPath(path.slice('/v2/apps'.length, at)), task: path.slice(at + '/tasks/'.length) }
}

/**
 * Kills a task; its instance is launched again. With `scale` the app gets one instance less. With `wipe` the instance
 * is expunged too. The id of an earlier task of the instance means its current one. Source: AppTasksResource.scala,
 * deleteOne.
 */
export function deleteTask(api: MarathonApi, request: Request): void {
  const { data } = api
  const { app, task } = partsOf(request)
  const [scale, wipe] = [request.query?.['scale'] === 'true', request.query?.['wipe'] === 'true']
  if (scale && wipe) return refuse(api, request, 400, 'You cannot use scale and wipe at the same time.')
  if (!appSpec(data.store, app)) return refuse(api, request, 404, `App '${app}' does not exist`)
  const name = parseTaskId(task)
  const instance = name ? data.store.instances.get(name.instance) : undefined
  if (!instance?.task || instance.spec.app.id !== app) return refuse(api, request, 404, `Task '${task}' does not exist`)
  if (scale) return scaleBy(api, request, app, isActive(instance) ? [instance] : [])
  const body = { task: taskBody(instance) }
  if (wipe) wipeOut(api, instance)
  else terminate(api, instance, 'user')
  answer(api, request, 200, body)
}
