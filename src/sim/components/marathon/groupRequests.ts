/** Requests that change the apps of a group in one deployment. Source: GroupsResource.scala, GroupApiService.scala. */
import { isPlainObject } from '#base/json.ts'
import { ok, type Result } from '#base/result.ts'
import { formatIso } from '#base/units.ts'
import type { MarathonError } from '#model/marathon/errors.ts'
import { changeGroup, createGroup, type GroupChange } from '#model/marathon/group.ts'
import { canonicalPath, isBelow, parentGroup } from '#model/marathon/ids.ts'
import { type MarathonApi, type MarathonData, nextVersion } from './data.ts'
import { deploy, updatedSpec } from './change.ts'
import { validationContext } from './cluster.ts'
import { answer, answerDeployment, appInPath, refuse, type Request } from './http.ts'
import { type Apps, planSteps } from './plan.ts'

/** Assigns the new version to changed apps; the others, and all pods, keep theirs. Source: GroupVersioningUtil.scala. */
function withNewVersions(before: Apps, { apps }: GroupChange, version: number): Apps {
  const specs = apps.map((app) => [app.id, updatedSpec(before.get(app.id), app, version)] as const)
  return new Map([...specs, ...[...before].filter(([, { app }]) => app.pod)])
}

/**
 * The group's apps at an earlier version, if the document requests one; else null. Simplified: only apps have a
 * history, so unlike in Marathon an app created since then stays, and a deleted one does not return.
 */
function rollbackTarget(api: MarathonApi, { body }: Request, path: string, version: number): Apps | null {
  const { apps, versions } = api.data.store
  const wanted = isPlainObject(body) ? body['version'] : undefined
  if (typeof wanted !== 'string') return null
  // Versions are ISO timestamps, which sort as text.
  const older = [...apps].map(([id, spec]) => {
    const earlier = isBelow(id, path) && versions.get(id)?.findLast((one) => formatIso(one.version) <= wanted)
    return [id, earlier ? updatedSpec(spec, earlier.app, version) : spec] as const
  })
  return new Map(older)
}

/** The steps that a `PUT /v2/groups/{id}?dryRun=true` would take. Source: GroupsResource.scala, update. */
export function dryRun(data: MarathonData, path: string, body: unknown): Result<object, MarathonError> {
  const { store } = data
  const change = changeGroup(body, validationContext(data), path)
  if (!change.ok) return change
  const target = withNewVersions(store.apps, change.value, store.lastVersion + 1)
  const steps = planSteps({ original: store.apps, target, groups: change.value.dependencies })
  return ok({ steps: steps.map((actions) => ({ actions })) })
}

/** `POST` and `PUT /v2/groups`; POST only creates groups. */
export function postOrPutGroup(api: MarathonApi, request: Request): void {
  const isPost = request.method === 'POST'
  const path = canonicalPath(appInPath(request, '/v2/groups'))
  if (!isPost && request.query?.['dryRun']?.toLowerCase() === 'true') {
    const steps = dryRun(api.data, path, request.body)
    return steps.ok
      ? answer(api, request, 200, steps.value)
      : answer(api, request, steps.error.status, steps.error.body)
  }
  const version = nextVersion(api)
  const deployment = { request, group: parentGroup(path), version }
  const change = (isPost ? createGroup : changeGroup)(request.body, validationContext(api.data), path)
  if (!change.ok) return answer(api, request, change.error.status, change.error.body)
  const rolledBack = isPost ? null : rollbackTarget(api, request, path, version)
  if (rolledBack) return deploy(api, { ...deployment, target: rolledBack, isRollback: true })
  const target = withNewVersions(api.data.store.apps, change.value, version)
  const headers = isPost ? { Location: change.value.id } : {}
  deploy(api, { ...deployment, target, groups: change.value.dependencies }, (plan) =>
    answerDeployment(api, request, plan, isPost ? 201 : 200, headers),
  )
}

export function deleteGroup(api: MarathonApi, request: Request): void {
  const group = canonicalPath(appInPath(request, '/v2/groups'))
  const { apps, groups } = api.data.store
  if (group !== '/' && !groups.has(group) && ![...apps.keys(), ...groups.keys()].some((id) => isBelow(id, group)))
    return refuse(api, request, 404, `Group '${group}' does not exist`)
  const survives = (id: string): boolean => id !== group && !isBelow(id, group)
  deploy(api, {
    request,
    group: parentGroup(group),
    version: nextVersion(api),
    target: new Map([...apps].filter(([id]) => survives(id))),
    groups: new Map([...groups].filter(([id]) => survives(id))),
  })
}
