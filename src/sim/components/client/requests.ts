/** Turns a scenario's user actions into HTTP requests. Source: docs/reference/marathon.md#rest-interface. */
import { must } from '#base/assert.ts'
import { fieldOf } from '#base/json.ts'
import type { SentBy } from '#model/messages/channels.ts'
import type { HttpRequest } from '#model/messages/marathonBodies.ts'
import { canonicalPath, parsePodTaskId, parseTaskId } from '#model/marathon/ids.ts'
import type { SimEvent } from '../../kernel/definition.ts'

type RequestName = keyof SentBy['client']

export interface NamedRequest {
  /** Method and path template. */
  readonly name: RequestName
  readonly body: HttpRequest
}

type Query = Readonly<Record<string, string>>

/** Query with `force`, only if the user set it: Marathon has its own defaults. */
function forceQuery(event: SimEvent): Query | undefined {
  return event['force'] === undefined ? undefined : { force: String(event['force']) }
}

function namedRequest(name: RequestName, path: string, query?: Query, body?: unknown): NamedRequest {
  const request = { path, ...(query === undefined ? {} : { query }), ...(body === undefined ? {} : { body }) }
  return { name, body: request }
}

function appPath(app: unknown): string {
  return `/v2/apps${canonicalPath(String(app))}`
}

function updateRequest(event: SimEvent): NamedRequest {
  const query = event['replace'] ? { ...forceQuery(event), partialUpdate: 'false' } : forceQuery(event)
  return namedRequest('PUT /v2/apps/{id}', appPath(fieldOf(event['app'], 'id')), query, event['app'])
}

function killRequest(event: SimEvent): NamedRequest {
  const task = event['task'] as string
  const app = parseTaskId(task)?.app ?? '/unknown'
  const flags = ['scale', 'wipe'].filter((flag) => event[flag] === true).map((flag) => [flag, 'true'] as const)
  const query = flags.length > 0 ? Object.fromEntries(flags) : undefined
  const pod = parsePodTaskId(task)
  if (!pod) return namedRequest('DELETE /v2/apps/{id}/tasks/{taskId}', `${appPath(app)}/tasks/${task}`, query)
  const instancePath = `/v2/pods${pod.app}::instances/${pod.instance}`
  return namedRequest('DELETE /v2/pods/{id}::instances/{instanceId}', instancePath, query)
}

/** Path templates, longer ones first. Source: AppsResource.scala and its neighbours. */
const TEMPLATES: readonly (readonly [path: RegExp, template: string])[] = [
  [/^\/v2\/apps$/, '/v2/apps'],
  [/^\/v2\/apps\/.+\/restart$/, '/v2/apps/{id}/restart'],
  [/^\/v2\/apps\/.+\/tasks\/[^/]+$/, '/v2/apps/{id}/tasks/{taskId}'],
  [/^\/v2\/apps\/.+\/tasks$/, '/v2/apps/{id}/tasks'],
  [/^\/v2\/apps\/.+$/, '/v2/apps/{id}'],
  [/^\/v2\/pods$/, '/v2/pods'],
  [/^\/v2\/pods\/.+::instances$/, '/v2/pods/{id}::instances'],
  [/^\/v2\/pods\/.+::instances\/[^/]+$/, '/v2/pods/{id}::instances/{instanceId}'],
  [/^\/v2\/pods\/.+$/, '/v2/pods/{id}'],
  [/^\/v2\/queue\/.+\/delay$/, '/v2/queue/{id}/delay'],
  [/^\/v2\/deployments\/[^/]+$/, '/v2/deployments/{id}'],
  [/^\/v2\/groups(?:\/.+)?$/, '/v2/groups'],
]

/** The action `request`, with any method and path. Its JSON body is an object (`body`) or an array (`list`). */
function customRequest(event: SimEvent): NamedRequest {
  const path = String(event['path']).replace(/\/$/, '')
  const template = TEMPLATES.find(([pattern]) => pattern.test(path))?.[1] ?? path
  const name = `${event['method'] as string} ${template}` as RequestName
  return namedRequest(name, path, event['query'] as Query | undefined, event['body'] ?? event['list'])
}

function appRequest(name: RequestName, suffix = '') {
  return (event: SimEvent) => namedRequest(name, appPath(event['app']) + suffix, forceQuery(event))
}

/** A request to a BCS scheduler. The paths are ours: BCS names none. Source: docs/reference/bcs.md#connections. */
function processRequest(name: RequestName, suffix = '') {
  return (event: SimEvent) => namedRequest(name, `/processes/${String(event['process'])}${suffix}`)
}

/** The request of each action. */
export const REQUESTS: Readonly<Record<string, (event: SimEvent) => NamedRequest>> = {
  submitApp: (event) => namedRequest('POST /v2/apps', '/v2/apps', forceQuery(event), event['app']),
  updateApp: updateRequest,
  // `isThere`: the group exists already.
  submitGroup: (event) =>
    namedRequest(`${event['isThere'] ? 'PUT' : 'POST'} /v2/groups`, '/v2/groups', forceQuery(event), event['group']),
  cancelDeployment: (event) =>
    namedRequest('DELETE /v2/deployments/{id}', `/v2/deployments/${String(event['deployment'])}`, forceQuery(event)),
  scaleApp: (event) =>
    namedRequest('PUT /v2/apps/{id}', appPath(event['app']), forceQuery(event), { instances: event['instances'] }),
  restartApp: appRequest('POST /v2/apps/{id}/restart', '/restart'),
  destroyApp: appRequest('DELETE /v2/apps/{id}'),
  resetDelay: (event) =>
    namedRequest('DELETE /v2/queue/{id}/delay', `/v2/queue${canonicalPath(String(event['app']))}/delay`),
  request: customRequest,
  killTask: killRequest,
  submitProcess: (event) => namedRequest('POST /processes', '/processes', /* query */ undefined, event['process']),
  stopProcess: processRequest('DELETE /processes/{name}'),
  reloadProcess: processRequest('PUT /processes/{name}/reload', '/reload'),
  restartProcess: processRequest('PUT /processes/{name}/restart', '/restart'),
}

export function requestFor(event: SimEvent): NamedRequest {
  return must(REQUESTS[event.type], `${event.type} is a request`)(event)
}
