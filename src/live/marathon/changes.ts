/**
 * Converts Marathon's requests that change something to actions of the scenario. Source: AppsResource.scala and its
 * neighbours. A request becomes a named action, such as `scaleApp`, if one fits; else the generic action `request`.
 */
import { isPlainObject } from '#base/json.ts'
import { canonicalPath, parseTaskId } from '#model/marathon/ids.ts'
import type { MarathonView } from '#sim/components/marathon/answers/view.ts'
import { type HttpRequest, queryFlag } from '../http.ts'
import type { ActionRequest } from '../session.ts'
import { podSpec } from '#sim/components/marathon/store.ts'

/** Converts a request to a named action, or returns null if none fits. `parts` are the path's captured groups. */
type Converter = (
  http: HttpRequest,
  parts: readonly string[],
  body: unknown,
  view: MarathonView | null,
) => ActionRequest | null

function forceField({ query }: HttpRequest): object {
  const force = queryFlag(query, 'force')
  return force === undefined ? {} : { force }
}

/** Whether a request has only these query parameters; a named action cannot represent others. */
function hasOnly({ query }: HttpRequest, ...names: readonly string[]): boolean {
  return [...query.keys()].every((name) => names.includes(name))
}

function submit(http: HttpRequest, _: readonly string[], body: unknown): ActionRequest | null {
  return isPlainObject(body) && hasOnly(http, 'force') ? { do: 'submitApp', app: body, ...forceField(http) } : null
}

/**
 * Converts an update; a document with only the number of instances becomes a scaling. The path names the app, and an
 * id in the body is ignored.
 */
function update(http: HttpRequest, [path = '']: readonly string[], body: unknown): ActionRequest | null {
  if (!isPlainObject(body) || !hasOnly(http, 'force')) return null
  const app = canonicalPath(path)
  const { id: _id, ...rest } = body
  const { instances } = rest
  if (Object.keys(rest).length === 1 && Number.isInteger(instances) && Number(instances) >= 0)
    return { do: 'scaleApp', app, instances, ...forceField(http) }
  return { do: 'updateApp', app: { id: app, ...rest }, ...forceField(http) }
}

/** The action `killTask` needs a current task of the app. Marathon itself answers requests with any other id. */
function killOne(
  http: HttpRequest,
  [path = '', task = '']: readonly string[],
  _body: unknown,
  view: MarathonView | null,
): ActionRequest | null {
  const name = parseTaskId(task)
  const isCurrent = name !== null && view?.data.store.instances.get(name.instance)?.task?.id === task
  if (!isCurrent || name.app !== canonicalPath(path) || !hasOnly(http, 'scale', 'wipe')) return null
  const setFlags = ['scale', 'wipe'].filter((name) => queryFlag(http.query, name) === true)
  return { do: 'killTask', task, ...Object.fromEntries(setFlags.map((name) => [name, true])) }
}

const appAction =
  (name: string): Converter =>
  (http, [path = '']) =>
    hasOnly(http, 'force') ? { do: name, app: canonicalPath(path), ...forceField(http) } : null

/** A request without its own kind of action, stored unchanged. */
const asSent: Converter = () => null

/** Conversions by method and path. A null result means that the action `request` represents it. */
const CHANGES: readonly (readonly [method: string, path: RegExp, convert: Converter])[] = [
  ['POST', /^\/v2\/apps$/, submit],
  ['PUT', /^\/v2\/apps$/, asSent],
  ['PATCH', /^\/v2\/apps$/, asSent],
  ['POST', /^\/v2\/apps\/(.+)\/restart$/, appAction('restartApp')],
  ['DELETE', /^\/v2\/apps\/(.+)\/tasks\/([^/]+)$/, killOne],
  ['DELETE', /^\/v2\/apps\/(.+)\/tasks$/, asSent],
  ['PUT', /^\/v2\/apps\/(.+)$/, update],
  ['PATCH', /^\/v2\/apps\/(.+)$/, asSent],
  ['DELETE', /^\/v2\/apps\/(.+)$/, appAction('destroyApp')],
  ['DELETE', /^\/v2\/queue\/(.+)\/delay$/, appAction('resetDelay')],
  ['POST', /^\/v2\/tasks\/delete$/, asSent],
  ['DELETE', /^\/v2\/deployments\/([^/]+)$/, asSent],
  ['POST', /^\/v2\/groups(?:\/(.+))?$/, asSent],
  ['PUT', /^\/v2\/groups(?:\/(.+))?$/, asSent],
  ['DELETE', /^\/v2\/groups(?:\/(.+))?$/, asSent],
  ['POST', /^\/v2\/pods$/, asSent],
  ['PUT', /^\/v2\/pods\/(.+)$/, asSent],
  ['DELETE', /^\/v2\/pods\/(.+)$/, asSent],
  ['DELETE', /^\/v2\/leader$/, asSent],
]

function rawRequestAction({ method, path, query }: HttpRequest, body: unknown): ActionRequest {
  // Java also parses `True` as `true`.
  const normalize = (value: string) => (/^(?:true|false)$/i.test(value) ? value.toLowerCase() : value)
  const params = Object.fromEntries([...query].map(([name, [value = '']]) => [name, normalize(value)]))
  return {
    do: 'request',
    method,
    path,
    ...(query.size === 0 ? {} : { query: params }),
    ...(body === undefined ? {} : Array.isArray(body) ? { list: body } : { body }),
  }
}

/** Action for a request, or null if Marathon has no such route. `view` is null while no Marathon leads. */
export function actionForRequest(http: HttpRequest, body: unknown, view: MarathonView | null): ActionRequest | null {
  for (const [method, path, convert] of CHANGES) {
    const [match, ...parts] = (method === http.method && path.exec(http.path)) || []
    if (match === undefined) continue
    // The named actions also work on pods, but the routes of apps do not.
    const isPod = view !== null && podSpec(view.data.store, canonicalPath(parts[0] ?? '')) !== undefined
    return (isPod ? null : convert(http, parts, body, view)) ?? rawRequestAction(http, body)
  }
  return null
}

export function hasRoute(path: string): boolean {
  return CHANGES.some(([, pattern]) => pattern.test(path))
}
