/**
 * Finds the apps that a user's action is about. An action is an entry of the scenario, with its kind in `do`, such as
 * `{ do: 'scaleApp', app: '/web', instances: 3 }`. It goes to Marathon, or to BCS, a framework whose apps are called
 * processes.
 */
import { processIdOf, type WithActions } from '#model/bcs/processIds.ts'
import { fieldOf, listOf } from '#base/json.ts'
import { canonicalPath, parseTaskId } from '#model/marathon/ids.ts'
import { podSummary } from '#model/marathon/podDocument.ts'
import { appsOfGroup, idOfDefinition } from '#facts/trace/owners.ts'
import type { ActionBody } from '#facts/history/types.ts'

/** The collection and the rest of a path: `apps` and `/web/tasks/ID` for `/v2/apps/web/tasks/ID`. */
const APP_ROUTE = /^\/v2\/(apps|pods|queue)(\/.*)?$/
/** What may follow the id of an app or a pod. It captures the id of a task. */
const SUBRESOURCE = /(?:\/restart|\/delay|\/tasks(?:\/([^/]+))?|::instances.*)$/

/**
 * The action `request` sends any POST, PUT, PATCH or DELETE to Marathon. If it is about one app, this returns the
 * dedicated action that does the same. Any other action is returned as it is.
 */
export function normalizeRequestAction(action: ActionBody): ActionBody {
  if (action.do !== 'request') return action
  const [, collection, subpath = ''] = APP_ROUTE.exec(String(action['path']).replace(/\/$/, '')) ?? []
  if (collection === undefined) return action
  const { method } = action
  // A pod's definition is converted to the form of an app's.
  const body = (collection === 'pods' ? podSummary(action['body']) : null) ?? action['body']
  const [subresource, taskId] = SUBRESOURCE.exec(subpath) ?? []
  const app = canonicalPath(subpath.replace(SUBRESOURCE, ''))
  const isWholeCollection = app === '/'
  if (isWholeCollection) return method === 'POST' && body ? { ...action, do: 'submitApp', app: body } : action
  if (subresource === '/restart') return { ...action, do: 'restartApp', app }
  if (subresource === '/delay') return { ...action, do: 'resetDelay', app }
  // The rest, `/tasks` and `::instances`, are kills. `killTask` also takes the id of an app in place of a task's.
  if (subresource !== undefined) return { ...action, do: 'killTask', app, task: taskId ?? app }
  if (method === 'DELETE') return { ...action, do: 'destroyApp', app }
  const { id: _id, instances, ...otherFields } = (body ?? {}) as Readonly<Record<string, unknown>>
  const setsOnlyInstances = typeof instances === 'number' && Object.keys(otherFields).length === 0
  if (setsOnlyInstances) return { ...action, do: 'scaleApp', app, instances }
  const replace = fieldOf(action['query'], 'partialUpdate') === 'false'
  return { ...action, do: 'updateApp', app: { ...(body as object), id: app }, replace }
}

/** Id of the one app or process that an action names, or null. `app` and `process` hold an id or a definition. */
export function appOfAction({ app, process, task, framework }: ActionBody, scenario: WithActions): string | null {
  if (typeof app === 'string') return canonicalPath(app)
  if (app !== undefined) return idOfDefinition(app)
  if (typeof process === 'string') return process
  const processName = processIdOf(scenario, String(framework), process)
  if (typeof processName === 'string') return processName
  // An action that asks a framework to kill a task is about the app whose id is part of the task's id.
  return typeof task === 'string' && framework !== undefined ? (parseTaskId(task)?.app ?? null) : null
}

/** Id of the group that an action names, or null. */
export function groupOfAction(action: ActionBody): string | null {
  if (action.do === 'submitGroup') return idOfDefinition(action['group']) ?? '/'
  const route = /^\/v2\/groups(\/.*)?$/.exec(String(action['path']))
  if (!route) return null
  const idInPath = canonicalPath(route[1] ?? '')
  // An id in the body may be relative to the group in the path.
  return idOfDefinition(action['body'], idInPath) ?? idInPath
}

/** Ids of the apps that a request about several apps changes. */
export function appsOfBulkAction(action: ActionBody, listRunningApps: () => readonly string[]): readonly string[] {
  const { path, body, group } = action
  const groupId = groupOfAction(action)
  if (groupId === null) {
    // PUT or PATCH /v2/apps has an array of definitions as its body, which the action holds in `list`.
    const updatedApps = listOf(action, 'list').flatMap((app) => idOfDefinition(app) ?? [])
    // POST /v2/tasks/delete has the ids of tasks.
    const appsOfKilledTasks = listOf(body, 'ids').flatMap((id) => parseTaskId(String(id))?.app ?? [])
    return [...new Set([...updatedApps, ...appsOfKilledTasks])]
  }
  const idInPath = canonicalPath(String(path ?? '').slice('/v2/groups'.length))
  const definedApps = appsOfGroup(group ?? body, idInPath)
  if (definedApps.length > 0) return definedApps
  // A request that deletes, scales or rolls back a group defines no apps, and affects all that the group has.
  return listRunningApps().filter((id) => groupId === '/' || id.startsWith(`${groupId}/`))
}
