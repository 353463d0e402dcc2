/** Requests that change apps. Source: AppsResource.scala; docs/reference/marathon.md#rest-interface, #deployments. */
import { asText, fieldOf, isPlainObject } from '#base/json.ts'
import { formatIso } from '#base/units.ts'
import { mergeAppUpdate, parsePostedApp, replaceApp } from '#model/marathon/answer.ts'
import type { MarathonError } from '#model/marathon/errors.ts'
import { canonicalPath, parentGroup } from '#model/marathon/ids.ts'
import type { App } from '#model/marathon/shape.ts'
import { createdApp, appJson } from '#model/marathon/write.ts'
import { dropBackoff } from './backoff.ts'
import { instancesOf, type MarathonApi, nextVersion } from './data.ts'
import { appSpec, type RunSpec } from './store.ts'
import { deploy, singleAppChange, refuseChange, updatedSpec, appRemovalChange } from './change.ts'
import { validationContext } from './cluster.ts'
import { publish } from './events.ts'
import { answer, answerDeployment, appInPath, isForced, refuse, type Request } from './http.ts'
import { refreshLauncher } from './launcher.ts'
import { queuedInstances } from './appStatus.ts'

/** Answers 404 for a missing app. Marathon's group manager detects this, so `group_change_failed` is published too. */
function refuseMissingApp(api: MarathonApi, request: Request, app: string): void {
  const change = { request, group: parentGroup(app), version: nextVersion(api) }
  refuseChange(api, change, { status: 404, message: `App '${app}' does not exist` })
}

/** Answers an error. Only an id that is in use (409) reaches the group manager, which also publishes the failure. */
export function answerWithError(
  api: MarathonApi,
  request: Request,
  { status, body }: MarathonError,
  group = '/',
): void {
  if (status === 409)
    refuseChange(api, { request, group, version: nextVersion(api) }, { status, message: body.message })
  else answer(api, request, status, body)
}

/** `POST /v2/apps`: answers 201, then deploys. */
export function postApp(api: MarathonApi, request: Request): void {
  const posted = parsePostedApp(request.body, validationContext(api.data))
  if (posted.ok) return deployApp(api, request, /* before */ undefined, posted.value)
  const id = canonicalPath(asText(fieldOf(request.body, 'id')) ?? '')
  answerWithError(api, request, posted.error, parentGroup(id))
}

/**
 * Deploys an app that was posted or put. No other request publishes `api_post_event`. Source: AppsResource.scala,
 * maybePostEvent. Only a POST has `submitted`; a PUT publishes the stored app.
 */
function deployApp(
  api: MarathonApi,
  request: Request,
  before: RunSpec | undefined,
  { app, submitted, isRollback = false }: { app: App; submitted?: App; isRollback?: boolean },
): void {
  const version = nextVersion(api)
  const spec = updatedSpec(before, app, version)
  deploy(api, { request, ...singleAppChange(spec), version, isRollback }, (plan) => {
    publish(api, 'api_post_event', {
      clientIp: request.from,
      uri: request.path,
      appDefinition: submitted
        ? appJson(submitted, { version })
        : appJson(spec.app, { ...spec, lastConfigChangeAt: spec.configVersion }),
    })
    if (!submitted) return answerDeployment(api, request, plan, before ? 200 : 201)
    answer(api, request, 201, createdApp(submitted, version, plan.id), {
      Location: app.id,
      'Marathon-Deployment-Id': plan.id,
    })
  })
}

/** `PATCH /v2/apps/{id}`: unlike PUT it does not create an app. */
export function patchApp(api: MarathonApi, request: Request): void {
  const id = canonicalPath(appInPath(request, '/v2/apps'))
  if (appSpec(api.data.store, id)) putApp(api, request)
  else refuseMissingApp(api, request, id)
}

/** A body with only `version` (and `id`) asks for a rollback. Source: AppHelpers.scala, updateOrRollback. */
function rollbackVersionIn(body: unknown): string | null {
  if (!isPlainObject(body)) return null
  const { id: _id, version, ...others } = body
  return typeof version === 'string' && Object.values(others).every((value) => value === null) ? version : null
}

/** Deploys an earlier version of the app's document. */
function rollBack(api: MarathonApi, request: Request, before: RunSpec, isoVersion: string): void {
  const { id } = before.app
  const versions = api.data.store.versions.get(id) ?? []
  const earlierSpec = versions.find(({ version }) => Date.parse(formatIso(version)) === Date.parse(isoVersion))
  if (earlierSpec) deployApp(api, request, before, { app: earlierSpec.app, isRollback: true })
  else refuseMissingApp(api, request, id)
}

export function putApp(api: MarathonApi, request: Request): void {
  const { data } = api
  const id = canonicalPath(appInPath(request, '/v2/apps'))
  const before = appSpec(data.store, id)
  const context = validationContext(data)
  const isPartialUpdate = before !== undefined && request.query?.['partialUpdate'] !== 'false'
  const rollbackVersion = rollbackVersionIn(request.body)
  if (isPartialUpdate && rollbackVersion !== null) return rollBack(api, request, before, rollbackVersion)
  const app = isPartialUpdate
    ? mergeAppUpdate(before.app, request.body, context)
    : replaceApp(id, request.body, context)
  if (app.ok) deployApp(api, request, before, { app: app.value })
  else answerWithError(api, request, app.error)
}

/** Deploys the same configuration as a new version. */
export function restartApp(api: MarathonApi, request: Request): void {
  const id = canonicalPath(appInPath(request, '/v2/apps', '/restart'))
  const before = appSpec(api.data.store, id)
  if (!before) return refuseMissingApp(api, request, id)
  const version = nextVersion(api)
  deploy(api, { request, ...singleAppChange({ ...before, version, configVersion: version }), version })
}

/** Deletes an app. Unlike other requests it overrides a running deployment unless `force` is false. */
export function deleteApp(api: MarathonApi, request: Request): void {
  const id = canonicalPath(appInPath(request, '/v2/apps'))
  if (!appSpec(api.data.store, id)) return refuseMissingApp(api, request, id)
  const force = isForced(request, { byDefault: true })
  deploy(api, { request, ...appRemovalChange(id), version: nextVersion(api), force })
}

/** Ends the backoff of an app with queued instances. */
export function deleteDelay(api: MarathonApi, request: Request): void {
  const { data } = api
  const id = canonicalPath(appInPath(request, '/v2/queue', '/delay'))
  if (queuedInstances(data, id).length === 0)
    return refuse(api, request, 404, `Application ${id} not found in tasks queue.`)
  for (const { spec } of instancesOf(data, id)) dropBackoff(data, spec)
  refreshLauncher(api, id)
  answer(api, request, 204)
}
