/**
 * Marathon's REST requests that change pods. `refuse` answers with a status and a message; `answerWithError` answers
 * with an error from parsing or validating the request's body. Source: PodsResource.scala, PodManagerImpl.scala.
 */
import { ValidationErrors, invalidJson, notValid } from '#model/marathon/errors.ts'
import { canonicalPath, parentGroup } from '#model/marathon/ids.ts'
import type { Json } from '#model/marathon/jsonText.ts'
import { parsePod } from '#model/marathon/pod.ts'
import { podJson } from '#model/marathon/writePod.ts'
import { anyText } from '#model/marathon/readScalar.ts'
import { set } from '#model/marathon/reader.ts'
import type { App } from '#model/marathon/shape.ts'
import { killedInstanceJson } from './answers/pods.ts'
import { answerWithError } from './apps.ts'
import { markDefinitionChanged } from './appSeries.ts'
import { instancesOf, type MarathonApi, nextVersion } from './data.ts'
import { deploy, refuseChange, singleAppChange, updatedSpec, appRemovalChange } from './change.ts'
import { validationContext } from './cluster.ts'
import { publish } from './events.ts'
import { answer, appInPath, isForced, refuse, type Request } from './http.ts'
import { killForReplacement, killAndExpunge } from './instances.ts'
import { type InstanceRecord, podSpec } from './store.ts'

/** The pod's id in a path such as `/v2/pods/web::instances/ID`. */
function podInPath(request: Request): string {
  return canonicalPath(appInPath(request, '/v2/pods').split('::')[0] ?? '')
}

function deployPod(api: MarathonApi, request: Request, pod: App): void {
  const isPost = request.method === 'POST'
  const { store } = api.data
  const version = nextVersion(api)
  deploy(api, { request, ...singleAppChange(updatedSpec(podSpec(store, pod.id), pod, version)), version }, (plan) => {
    store.podIds.add(pod.id)
    if (plan.affectedApps.length === 0) markDefinitionChanged(api.data, pod.id)
    publish(api, isPost ? 'pod_created_event' : 'pod_updated_event', { clientIp: request.from, uri: request.path })
    const headers = { ...(isPost ? { Location: pod.id } : {}), 'Marathon-Deployment-Id': plan.id }
    answer(api, request, isPost ? 201 : 200, podJson(pod, version), headers)
  })
}

export function postPod(api: MarathonApi, request: Request): void {
  const { store } = api.data
  const pod = parsePod(request.body, validationContext(api.data))
  if (!pod.ok) return answerWithError(api, request, pod.error)
  const { id } = pod.value
  if (!podSpec(store, id)) return deployPod(api, request, pod.value)
  const change = { request, group: parentGroup(id), version: nextVersion(api) }
  refuseChange(api, change, { status: 409, message: `A pod with id [${id}] already exists.` })
}

/** Replaces the whole pod, or creates it. Pods have no partial updates: scaling also sends the whole document. */
export function putPod(api: MarathonApi, request: Request): void {
  const { store } = api.data
  const id = podInPath(request)
  const existing = podSpec(store, id)?.app ?? null
  const pod = parsePod(request.body, validationContext(api.data), existing, isForced(request))
  if (!pod.ok) return answerWithError(api, request, pod.error)
  if (pod.value.id === id) deployPod(api, request, pod.value)
  else refuse(api, request, 400, `'${id}' does not match definition's id ('${pod.value.id}')`)
}

/** Unlike the deletion of an app, this overrides a running deployment only with `force`. */
export function deletePod(api: MarathonApi, request: Request): void {
  const { store } = api.data
  const id = podInPath(request)
  if (!podSpec(store, id)) return refuse(api, request, 404, `Pod '${id}' does not exist`)
  deploy(api, { request, ...appRemovalChange(id), version: nextVersion(api) }, (plan) => {
    publish(api, 'pod_deleted_event', { clientIp: request.from, uri: request.path })
    answer(api, request, 202, /* body */ undefined, { Location: plan.id, 'Marathon-Deployment-Id': plan.id })
  })
}

function kill(api: MarathonApi, request: Request, victim: InstanceRecord): void {
  if (request.query?.['wipe'] === 'true') killAndExpunge(api, victim)
  else killForReplacement(api, victim, 'user')
}

/** Kills all containers of an instance, which is then launched again. */
export function deletePodInstance(api: MarathonApi, request: Request): void {
  const { data } = api
  const id = podInPath(request)
  if (!podSpec(data.store, id)) return refuse(api, request, 404, `Pod '${id}' does not exist`)
  const wanted = request.path.split('::instances/')[1] ?? ''
  const victim = instancesOf(data, id).find((instance) => instance.id === wanted)
  if (!victim) return refuse(api, request, 404, `Task '${wanted}' does not exist`)
  const body = killedInstanceJson(victim)
  kill(api, request, victim)
  answer(api, request, 200, body)
}

/** Reads a JSON array of unique strings. For other JSON, it adds to the errors and returns undefined. */
const readUniqueStrings = set(anyText)

const INSTANCE_ID = /^.+\.(?:instance-|marathon-)[^.]+$/
const BAD_INSTANCE_ID = String.raw`must fully match regular expression '^(.+)\.(instance-|marathon-)([^\.]+)$'`

/** Kills the listed instances and answers with them. Ids of no instance of this pod are skipped. */
export function deletePodInstances(api: MarathonApi, request: Request): void {
  const { data } = api
  const json = (request.body ?? null) as Json // -- a request's body is parsed JSON
  const errors = new ValidationErrors()
  const wanted = readUniqueStrings(json, /* path */ '', errors)
  if (wanted === undefined) return answerWithError(api, request, invalidJson(errors))
  // The JSON has the right shape; now each id that does not match adds a validation error.
  wanted.forEach((instanceId, index) => errors.require(INSTANCE_ID.test(instanceId), `/(${index})`, BAD_INSTANCE_ID))
  if (errors.hasErrors) return answerWithError(api, request, notValid(errors))
  const id = podInPath(request)
  if (!podSpec(data.store, id)) return refuse(api, request, 404, `Pod '${id}' does not exist`)
  const victims = instancesOf(data, id).filter((instance) => wanted.includes(instance.id))
  const body = victims.map(killedInstanceJson)
  for (const victim of victims) kill(api, request, victim)
  answer(api, request, 200, body)
}
