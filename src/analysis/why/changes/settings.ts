/** Finds the place in a scenario's JSON that defines an app or a batch task, so that a proposed fix can patch it. */
import { type Fields, sameJson, isPlainObject, listOf } from '#base/json.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { Path } from './patchOps.ts'

/** The settings of an app, pod or batch task, with their paths in the scenario. */
export interface AppSettings {
  /** Values of all keys; an update overrides the submitted ones. */
  readonly values: Fields
  /** Path at which a key's value last changed, or at which a new key would be set. */
  readonly pathOf: (key: string) => Path
  /** For a pod only: the path of its whole definition. */
  readonly podPath?: Path
}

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

/** Returns the settings that the app with the id `app` has at `untilMs`. Refused actions had no effect on them. */
export function findAppSettings(
  document: ScenarioDocument,
  app: string,
  untilMs: number,
  refusedActionIndexes: readonly number[] = [],
): AppSettings | null {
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
  return mergeDefinitions(definitions)
}

function mergeDefinitions(definitions: readonly Definition[]): AppSettings | null {
  const [first] = definitions
  if (!first) return null
  const definitionPathByKey = new Map<string, Path>()
  const merged: Record<string, unknown> = {}
  for (const { path, values } of definitions)
    for (const [key, value] of Object.entries(values)) {
      if (key in merged && sameJson(merged[key], value)) continue // Repeating a value is no change.
      merged[key] = value
      definitionPathByKey.set(key, path)
    }
  return { values: merged, pathOf: (key) => [...(definitionPathByKey.get(key) ?? first.path), key] }
}

/** Finds the task entry with the id `task`: in the batch framework itself, or else in a `submitTasks` action. */
export function findTaskSettings(document: ScenarioDocument, framework: string, task: string): AppSettings | null {
  const inFrameworks = document.frameworks.flatMap((spec, index) =>
    spec.id === framework ? definitionsAt(spec, ['frameworks', index], 'tasks') : [],
  )
  const inActions = (document.actions ?? []).flatMap((action, index) => {
    const isSubmission = action.do === 'submitTasks' && action.framework === framework
    return isSubmission ? definitionsAt(action, ['actions', index], 'tasks') : []
  })
  const found = [...inFrameworks, ...inActions].find(({ values }) => values['id'] === task)
  return found ? mergeDefinitions([found]) : null
}
