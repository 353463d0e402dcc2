/**
 * Requests that change several apps at once, end a deployment, or make the leader abdicate. Source: AppsResource.scala,
 * DeploymentsResource.scala.
 */
import type { Fields } from '#base/json.ts'
import { mergeAppUpdate, replaceApp } from '#model/marathon/answer.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import { answerWithError } from './apps.ts'
import { type MarathonApi, nextVersion } from './data.ts'
import { deploy, updatedSpec } from './change.ts'
import { validationContext } from './cluster.ts'
import { cancelDeployment } from './deployment.ts'
import { answer, isForced, refuse, type Request } from './http.ts'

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
    const parsed = isPartial ? mergeAppUpdate(before.app, document, context) : replaceApp(id, document, context)
    if (!parsed.ok) return answerWithError(api, request, parsed.error)
    target.set(id, updatedSpec(before, parsed.value, version))
  }
  deploy(api, { request, group: '/', target, version })
}

/** `DELETE /v2/deployments/{id}`: deploys the apps as they were before it; with `force` only ends the deployment. */
export function deleteDeployment(api: MarathonApi, request: Request): void {
  const { store } = api.data
  const id = request.path.slice('/v2/deployments/'.length)
  const record = store.deployments.get(id)
  if (!record) return refuse(api, request, 404, `DeploymentPlan ${id} does not exist`)
  if (isForced(request)) {
    cancelDeployment(api, id)
    return answer(api, request, 202)
  }
  const version = nextVersion(api)
  const target = new Map(store.apps)
  for (const [appId, before] of record.originals) {
    if (before) target.set(appId, updatedSpec(target.get(appId), before.app, version))
    else target.delete(appId)
  }
  deploy(api, { request, group: '/', target, version, force: true, isRollback: true })
}

/** `DELETE /v2/leader` changes nothing: the only Marathon is elected again at once. Source: LeaderResource.scala. */
export function deleteLeader(api: MarathonApi, request: Request): void {
  answer(api, request, 200, { message: 'Leadership abdicated' })
}
