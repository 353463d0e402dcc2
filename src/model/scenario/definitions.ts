/** Finds the objects in a scenario's JSON that define an app, a pod or a batch job. Refused actions define nothing. */
import { type Fields, isPlainObject, listOf } from '#base/json.ts'
import { canonicalPath } from '../marathon/ids.ts'
import { podOfAction } from '../marathon/podDocument.ts'
import type { ScenarioDocument } from './document.ts'

type Path = readonly (string | number)[]

/** An object in the scenario, such as an app or a container. */
export interface Definition {
  readonly path: Path
  readonly values: Fields
}

/** The entries of the list under a key of `parent`, which is at `path`. */
export function definitionsAt(parent: unknown, path: Path, key: string): readonly Definition[] {
  return listOf(parent, key).flatMap((values, i) => (isPlainObject(values) ? { path: [...path, key, i], values } : []))
}

const idOf = ({ values }: Definition, parentId = '/'): string => canonicalPath(String(values['id'] ?? ''), parentId)

/** The definitions of `app` in a group and its subgroups. Relative ids are resolved against `parentId`. */
function definitionsInGroup(group: Fields, path: Path, parentId: string, app: string): readonly Definition[] {
  const groupId = canonicalPath(String(group['id'] ?? '/'), parentId)
  return [
    ...definitionsAt(group, path, 'apps').filter((member) => idOf(member, groupId) === app),
    ...definitionsAt(group, path, 'groups').flatMap((sub) => definitionsInGroup(sub.values, sub.path, groupId, app)),
  ]
}

function definitionsInAction(action: Fields, index: number, app: string): readonly Definition[] {
  const group = action['group'] as Fields | undefined
  if (group) return definitionsInGroup(group, ['actions', index, 'group'], '/', app)
  const values = action['app'] as Fields | undefined
  const hasDefinition = action['do'] === 'submitApp' || action['do'] === 'updateApp'
  if (!hasDefinition || !values) return []
  return [{ path: ['actions', index, 'app'], values }].filter((definition) => idOf(definition) === app)
}

/** The app's last submission up to a time, and the updates since then. */
export function appDefinitions(
  document: ScenarioDocument,
  app: string,
  untilMs: number,
  refusedActionIndexes: readonly number[],
): readonly Definition[] {
  // A Marathon may have the app in its store before any action.
  let definitions = document.frameworks
    .flatMap((framework, index) => definitionsAt(framework, ['frameworks', index], 'apps'))
    .filter((stored) => idOf(stored) === app)
  for (const [index, action] of (document.actions ?? []).entries()) {
    if (action.atMs > untilMs || refusedActionIndexes.includes(index)) continue
    // A submission replaces all earlier definitions, while an update adds to them.
    for (const definition of definitionsInAction(action, index, app))
      definitions = action.do === 'updateApp' ? [...definitions, definition] : [definition]
  }
  return definitions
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
