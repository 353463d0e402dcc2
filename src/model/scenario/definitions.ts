/** Finds the objects in a scenario's JSON that define an app, a pod or a batch job. Refused actions define nothing. */
import { fieldOf, type Fields, isPlainObject, listOf } from '#base/json.ts'
import { canonicalPath } from '../marathon/ids.ts'
import { podOfAction } from '../marathon/podDocument.ts'
import type { ScenarioDocument } from './document.ts'

type Path = readonly (string | number)[]

/** An object in the scenario, such as an app or a container. */
export interface Definition {
  readonly path: Path
  readonly values: Fields
  /** Whether it is an update that keeps the keys that it omits. */
  readonly isPartial?: boolean
  /** Whether it is an update that resets the keys that it omits. */
  readonly isReplacement?: boolean
}

/** The entries of the list under a key of `parent`, which is at `path`. */
export function definitionsAt(parent: unknown, path: Path, key: string): readonly Definition[] {
  return listOf(parent, key).flatMap((values, i) => (isPlainObject(values) ? { path: [...path, key, i], values } : []))
}

const idOf = ({ values }: Definition, parentId = '/'): string => canonicalPath(String(values['id'] ?? ''), parentId)

/** The definitions of `app` in a group and its subgroups. Relative ids are resolved against `parentId`. */
function definitionsInGroup(group: Fields, path: Path, parentId: string, app: string): readonly Definition[] {
  const groupId = canonicalPath(String(group['id'] ?? ''), parentId)
  return [
    ...definitionsAt(group, path, 'apps').filter((member) => idOf(member, groupId) === app),
    ...definitionsAt(group, path, 'groups').flatMap((sub) => definitionsInGroup(sub.values, sub.path, groupId, app)),
  ]
}

/** A raw request may define one app, a list of apps or a group. */
function definitionsInRequest(action: Fields, path: Path, app: string): readonly Definition[] {
  const { method, body, query } = action
  const [, resource, id] = /^\/v2\/(apps|groups)(\/.+?)?\/?$/.exec(String(action['path'])) ?? []
  if (!resource || method === 'GET' || method === 'DELETE') return []
  const bodies = isPlainObject(body) ? [{ path: [...path, 'body'], values: body }] : definitionsAt(action, path, 'list')
  if (resource === 'groups')
    return bodies.flatMap((group) => definitionsInGroup(group.values, group.path, id ?? '/', app))
  const isPartial = method !== 'POST' && fieldOf(query, 'partialUpdate') !== 'false'
  return bodies.filter((one) => (id ? canonicalPath(id) : idOf(one)) === app).map((one) => ({ ...one, isPartial }))
}

function definitionsInAction(action: Fields, path: Path, app: string): readonly Definition[] {
  if (action['do'] === 'request') return definitionsInRequest(action, path, app)
  const group = action['group'] as Fields | undefined
  if (group) return definitionsInGroup(group, [...path, 'group'], '/', app)
  const values = action['app'] as Fields | undefined
  const isUpdate = action['do'] === 'updateApp'
  if (!values || !(isUpdate || action['do'] === 'submitApp')) return []
  const isReplacement = action['replace'] === true
  const definition = { path: [...path, 'app'], values, isPartial: isUpdate && !isReplacement, isReplacement }
  return idOf(definition) === app ? [definition] : []
}

/** An update with only a `version` asks for a rollback, and defines nothing itself. */
const isRollbackRequest = ({ values: { id: _id, version, ...others } }: Definition): boolean =>
  typeof version === 'string' && Object.values(others).every((value) => value === null)

/** Every definition of the app up to a time, the oldest first. */
export function allAppDefinitions(
  { frameworks, actions = [] }: ScenarioDocument,
  app: string,
  untilMs: number,
  refusedActionIndexes: readonly number[],
): readonly Definition[] {
  // A Marathon may have the app in its store before any action.
  const stored = frameworks.flatMap((framework, index) => definitionsAt(framework, ['frameworks', index], 'apps'))
  const sent = actions.flatMap((action, index) =>
    action.atMs > untilMs || refusedActionIndexes.includes(index)
      ? []
      : definitionsInAction(action, ['actions', index], app),
  )
  return [...stored.filter((one) => idOf(one) === app), ...sent.filter((one) => !isRollbackRequest(one))]
}

/** The app's last whole definition up to a time, and the updates since then. */
export function appDefinitions(...query: Parameters<typeof allAppDefinitions>): readonly Definition[] {
  const all = allAppDefinitions(...query)
  return all.slice(
    Math.max(
      0,
      all.findLastIndex(({ isPartial }) => !isPartial),
    ),
  )
}

/** The oldest first. Each replaces the whole pod. */
export function podDefinitions(
  { frameworks, actions = [] }: ScenarioDocument,
  id: string,
  untilMs: number,
  refusedActionIndexes: readonly number[],
): readonly Definition[] {
  const initial = frameworks.flatMap((framework, index) => definitionsAt(framework, ['frameworks', index], 'pods'))
  const submitted = actions.flatMap((action, index) => {
    const pod = action.atMs <= untilMs && !refusedActionIndexes.includes(index) ? podOfAction(action) : null
    return pod ? [{ values: pod, path: ['actions', index, 'body'] }] : []
  })
  return [...initial, ...submitted].filter((definition) => idOf(definition) === id)
}

/** The task entries of a batch framework: its own, then those of `submitTasks` actions. */
export function jobDefinitions(document: ScenarioDocument, framework: string): readonly Definition[] {
  const inFrameworks = document.frameworks.flatMap((spec, index) =>
    spec.id === framework ? definitionsAt(spec, ['frameworks', index], 'tasks') : [],
  )
  const inActions = (document.actions ?? []).flatMap((action, index) => {
    const isSubmission = action.do === 'submitTasks' && action.framework === framework
    return isSubmission ? definitionsAt(action, ['actions', index], 'tasks') : []
  })
  return [...inFrameworks, ...inActions]
}
