/**
 * Requests that change several apps in one deployment, and requests that end deployments. Source: AppsResource.scala,
 * DeploymentsResource.scala, TasksResource.scala.
 */
import { pushTo } from '#base/collections.ts'
import type { Fields } from '#base/json.ts'
import { mergeAppUpdate, replaceApp } from '#model/marathon/answer.ts'
import { canonicalPath, parseTaskId } from '#model/marathon/ids.ts'
import { answerWithError, withoutVictims } from './apps.ts'
import { instancesOf, type MarathonApi, nextVersion } from './data.ts'
import { appSpec, type InstanceRecord } from './store.ts'
import { deploy, updatedSpec } from './change.ts'
import { validationContext } from './cluster.ts'
import { isActive } from './conditions.ts'
import { cancelDeployment } from './deployment.ts'
import { answer, isForced, refuse, type Request } from './http.ts'
import { terminate, wipeOut } from './instances.ts'
import { taskBody } from './taskKiller.ts'

/** `PUT` and `PATCH /v2/apps`; only PUT creates apps. */
export function putApps(api: MarathonApi, request: Request): void {
  const documents = Array.isArray(request.body) ? (request.body as readonly Fields[]) : []
  const isPatch = request.method === 'PATCH'
  const version = nextVersion(api)
  const target = new Map(api.data.store.apps)
  for (const document of documents) {
    if (typeof document['id'] !== 'string')
      return refuse(api, request, 422, 'requirement failed: App Update must have app id set')
    const id = canonicalPath(document['id'])
    if (isPatch && !target.has(id)) return refuse(api, request, 404, `App '${id}' does not exist`)
    const before = target.get(id)
    // Service ports given to other apps of the same request count as used.
    const context = validationContext({ spec: api.data.spec, store: { ...api.data.store, apps: target } })
    const isPartial = before && request.query?.['partialUpdate'] !== 'false'
    const app = isPartial ? mergeAppUpdate(before.app, document, context) : replaceApp(id, document, context)
    if (!app.ok) return answerWithError(api, request, app.error)
    target.set(id, updatedSpec(before, app.value, version))
  }
  deploy(api, { request, group: '/', target, version })
}

/** `DELETE /v2/deployments/{id}`: deploys the apps as they were before it; with `force` only ends the deployment. */
export function deleteDeployment(api: MarathonApi, request: Request): void {
  const { store } = api.data
  const id = request.path.slice('/v2/deployments/'.length)
  const record = store.deployments.get(id)
  if (!record) return refuse(api, request, 404, `DeploymentPlan ${id} does not exist`)
  if (isForced(request, false)) {
    cancelDeployment(api, id)
    return answer(api, request, 202)
  }
  const version = nextVersion(api)
  const target = new Map(store.apps)
  for (const [app, before] of record.originals) {
    if (before) target.set(app, updatedSpec(target.get(app), before.app, version))
    else target.delete(app)
  }
  deploy(api, { request, group: '/', target, version, force: true, isRollback: true })
}

/** Instances that a request kills, by app. */
type Victims = ReadonlyMap<string, readonly InstanceRecord[]>

/** `DELETE /v2/apps/{id}/tasks` */
export function deleteTasksOfApp(api: MarathonApi, request: Request): void {
  const app = canonicalPath(request.path.slice('/v2/apps'.length, -'/tasks'.length))
  if (!appSpec(api.data.store, app)) return refuse(api, request, 404, `App '${app}' does not exist`)
  const { host = '*' } = request.query ?? {}
  const victims = instancesOf(api.data, app).filter(({ task }) => host === '*' || task?.placement.agent === host)
  killAll(api, request, new Map([[app, victims]]))
}

/** Text of Scala's MatchError for an invalid id. Source: TasksResource.scala, killTasks; Task.scala, parse. */
function noTaskId(id: string): string {
  return `taskId ${id} no valid identifier (of class java.lang.String)`
}

/** `POST /v2/tasks/delete` */
export function deleteTasks(api: MarathonApi, request: Request): void {
  const { ids = [] } = (request.body ?? {}) as { readonly ids?: readonly string[] }
  const victims = new Map<string, InstanceRecord[]>()
  for (const id of ids) {
    const name = parseTaskId(id)
    if (!name) return refuse(api, request, 400, `Invalid task id '${id}'. [${noTaskId(id)}]`)
    const instance = api.data.store.instances.get(name.instance)
    if (instance) pushTo(victims, instance.spec.app.id, instance)
  }
  killAll(api, request, victims)
}

/** Source: TaskKiller.scala. */
function killAll(api: MarathonApi, request: Request, victims: Victims): void {
  const [scale, wipe] = [request.query?.['scale'] === 'true', request.query?.['wipe'] === 'true']
  if (scale && wipe) return refuse(api, request, 400, 'You cannot use scale and wipe at the same time.')
  if (scale) return scaleAll(api, request, victims)
  const all = [...victims.values()].flat()
  const tasks = all.filter(({ task }) => task !== null).map(taskBody)
  for (const instance of all) {
    if (wipe) wipeOut(api, instance)
    else if (isActive(instance)) terminate(api, instance, 'user')
  }
  answer(api, request, 200, { tasks })
}

function scaleAll(api: MarathonApi, request: Request, victims: Victims): void {
  const version = nextVersion(api)
  const target = new Map(api.data.store.apps)
  for (const [app, instances] of victims) {
    const before = target.get(app)
    if (!before) continue
    target.set(app, updatedSpec(before, withoutVictims(before.app, instances), version))
  }
  const sentenced = [...victims.values()].flat().flatMap((one) => (isActive(one) ? [one.id] : []))
  deploy(api, { request, group: '/', target, version, sentenced })
}

/** Marathon's only instance is elected again at once. Source: LeaderResource.scala. */
export function deleteLeader(api: MarathonApi, request: Request): void {
  answer(api, request, 200, { message: 'Leadership abdicated' })
}
