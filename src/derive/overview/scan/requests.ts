/** Which apps a request to Marathon or BCS is about. */
import { fieldOf, listOf } from '#base/json.ts'
import { canonicalPath, parseTaskId } from '#model/marathon/ids.ts'
import { podSummary } from '#model/marathon/podDocument.ts'
import { appsOfGroup, canonicalIdOf } from '../../trace/owners.ts'
import type { ActionBody } from './types.ts'

/** Splits `/v2/apps/web/tasks/ID` into the route `apps`, the path `/web`, the tail `/tasks/ID` and the task `ID`. */
const ROUTE = /^\/v2\/(apps|pods|queue)(\/.*?)??(\/restart|\/delay|\/tasks(?:\/([^/]+))?|::instances.*)?\/?$/

/** A `request` about one app as the action that does the same; any other action is returned as it is. */
export function normalizeRequestAction(action: ActionBody): ActionBody {
  const [, route, path = '', tail, task] = (action.do === 'request' && ROUTE.exec(String(action['path']))) || []
  if (route === undefined) return action
  const { method } = action
  const body = (route === 'pods' ? podSummary(action['body']) : null) ?? action['body']
  const app = canonicalPath(path)
  if (app === '/') return method === 'POST' && body ? { ...action, do: 'submitApp', app: body } : action
  if (tail === '/restart') return { ...action, do: 'restartApp', app }
  if (tail === '/delay') return { ...action, do: 'resetDelay', app }
  if (tail !== undefined) return { ...action, do: 'killTask', app, task: task ?? app }
  if (method === 'DELETE') return { ...action, do: 'destroyApp', app }
  const { id: _id, instances, ...rest } = (body ?? {}) as Readonly<Record<string, unknown>>
  if (typeof instances === 'number' && Object.keys(rest).length === 0)
    return { ...action, do: 'scaleApp', app, instances }
  return { ...action, do: 'updateApp', app: { ...(body as object), id: app } }
}

/** Id of the one app or process that an action names, or null. */
export function appOfAction({ app, process, task, framework }: ActionBody): string | null {
  if (typeof app === 'string') return canonicalPath(app)
  if (app !== undefined) return canonicalIdOf(app, '/')[0] ?? null
  if (typeof process === 'string') return process
  const name = fieldOf(fieldOf(process, 'metadata'), 'name')
  if (typeof name === 'string') return name
  return typeof task === 'string' && framework !== undefined ? (parseTaskId(task)?.app ?? null) : null
}

/** Id of the group that an action names, or null. */
export function groupOfAction(action: ActionBody): string | null {
  if (action.do === 'submitGroup') return canonicalIdOf(action['group'], '/')[0] ?? '/'
  const [whole, path = ''] = /^\/v2\/groups(\/.*)?$/.exec(String(action['path'])) ?? []
  return whole === undefined ? null : (canonicalIdOf(action['body'], canonicalPath(path))[0] ?? canonicalPath(path))
}

/** Ids of the apps that a request about several apps changes. `known` lists the apps so far. */
export function appsOfAction(action: ActionBody, known: () => readonly string[]): readonly string[] {
  const { path, body, group } = action
  const root = groupOfAction(action)
  if (root === null) {
    const ofTasks = listOf(body, 'ids').flatMap((id) => parseTaskId(String(id))?.app ?? [])
    return [...new Set([...listOf(action, 'list').flatMap((app) => canonicalIdOf(app, '/')), ...ofTasks])]
  }
  const named = appsOfGroup(group ?? body, canonicalPath(String(path ?? '').slice('/v2/groups'.length)))
  return named.length > 0 ? named : known().filter((id) => root === '/' || id.startsWith(`${root}/`))
}
