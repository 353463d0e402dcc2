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

interface ChangeRequest extends HttpRequest {
  /** The parsed body. */
  readonly json: unknown
  /** The ids in the path; that of the app in canonical form. */
  readonly app: string
  readonly task: string
}

/** Converts a request to a named action, or returns null if none fits. */
type Converter = (http: ChangeRequest, view: MarathonView | null) => ActionRequest | null

function forceField({ query }: HttpRequest): object {
  const force = queryFlag(query, 'force')
  return force === undefined ? {} : { force }
}

/** Whether a request has only these query parameters; a named action cannot represent others. */
function hasOnly({ query }: HttpRequest, ...names: readonly string[]): boolean {
  return [...query.keys()].every((name) => names.includes(name))
}

const submit: Converter = (http) =>
  isPlainObject(http.json) && hasOnly(http, 'force') ? { do: 'submitApp', app: http.json, ...forceField(http) } : null

/**
 * Converts an update; a document with only the number of instances becomes a scaling. The path names the app, and an
 * id in the body is ignored.
 */
function update(http: ChangeRequest): ActionRequest | null {
  const { app, json } = http
  if (!isPlainObject(json) || !hasOnly(http, 'force')) return null
  const { id: _id, ...rest } = json
  const { instances } = rest
  if (Object.keys(rest).length === 1 && Number.isInteger(instances) && Number(instances) >= 0)
    return { do: 'scaleApp', app, instances, ...forceField(http) }
  return { do: 'updateApp', app: { id: app, ...rest }, ...forceField(http) }
}

/** The action `killTask` needs a current task of the app. Marathon itself answers requests with any other id. */
function killOne(http: ChangeRequest, view: MarathonView | null): ActionRequest | null {
  const { app, task } = http
  const parsedId = parseTaskId(task)
  const isCurrent = parsedId !== null && view?.data.store.instances.get(parsedId.instance)?.task?.id === task
  if (!isCurrent || parsedId.app !== app || !hasOnly(http, 'scale', 'wipe')) return null
  const setFlags = ['scale', 'wipe'].filter((name) => queryFlag(http.query, name) === true)
  return { do: 'killTask', task, ...Object.fromEntries(setFlags.map((name) => [name, true])) }
}

const appAction =
  (name: string): Converter =>
  (http) =>
    hasOnly(http, 'force') ? { do: name, app: http.app, ...forceField(http) } : null

/** The routes by path and method; the first match wins. Null: no named action exists, so `request` represents it. */
const CHANGES: readonly (readonly [path: RegExp, byMethod: Readonly<Record<string, Converter | null>>])[] = [
  [/^\/v2\/apps$/, { POST: submit, PUT: null, PATCH: null }],
  [/^\/v2\/apps\/(.+)\/restart$/, { POST: appAction('restartApp') }],
  [/^\/v2\/apps\/(.+)\/tasks\/([^/]+)$/, { DELETE: killOne }],
  [/^\/v2\/apps\/(.+)\/tasks$/, { DELETE: null }],
  [/^\/v2\/apps\/(.+)$/, { PUT: update, PATCH: null, DELETE: appAction('destroyApp') }],
  [/^\/v2\/queue\/(.+)\/delay$/, { DELETE: appAction('resetDelay') }],
  [/^\/v2\/tasks\/delete$/, { POST: null }],
  [/^\/v2\/deployments\/([^/]+)$/, { DELETE: null }],
  [/^\/v2\/groups(?:\/(.+))?$/, { POST: null, PUT: null, DELETE: null }],
  [/^\/v2\/pods$/, { POST: null }],
  [/^\/v2\/pods\/(.+)$/, { PUT: null, DELETE: null }],
  [/^\/v2\/leader$/, { DELETE: null }],
]

function rawRequestAction({ method, path, query }: HttpRequest, body: unknown): ActionRequest {
  // Java also parses `True` as `true`.
  const normalize = (value: string) => (/^(?:true|false)$/i.test(value) ? value.toLowerCase() : value)
  const params = Object.fromEntries([...query].map(([name, [value = '']]) => [name, normalize(value)]))
  const action = { do: 'request', method, path, ...(query.size === 0 ? {} : { query: params }) }
  if (body === undefined) return action
  return Array.isArray(body) ? { ...action, list: body } : { ...action, body }
}

/** Action for a request, or null if Marathon has no such route. `view` is null while no Marathon leads. */
export function actionForRequest(http: HttpRequest, body: unknown, view: MarathonView | null): ActionRequest | null {
  for (const [path, byMethod] of CHANGES) {
    const convert = byMethod[http.method]
    const [match, name = '', task = ''] = path.exec(http.path) ?? []
    if (match === undefined || convert === undefined) continue
    const app = canonicalPath(name)
    // The named actions also work on pods, but the routes of apps do not.
    const isPod = view !== null && podSpec(view.data.store, app) !== undefined
    if (isPod || convert === null) return rawRequestAction(http, body)
    return convert({ ...http, json: body, app, task }, view) ?? rawRequestAction(http, body)
  }
  return null
}

export function hasRoute(path: string): boolean {
  return CHANGES.some(([pattern]) => pattern.test(path))
}
