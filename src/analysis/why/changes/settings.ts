/** Finds the place in a scenario's JSON that defines an app or a batch task, so that a proposed fix can patch it. */
import { type Fields, sameJson, isPlainObject, listOf } from '#base/json.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { Path } from './patchOps.ts'

export interface AppSettings {
  /** Values of all keys; an update overrides the submitted ones. */
  readonly values: Fields
  /** Path at which a key's value last changed, or at which a new key would be set. */
  readonly pathOf: (key: string) => Path
  /** Path of the whole document, only for a pod (`pod.ts`). */
  readonly podPath?: Path
}

/** An object in the scenario, such as an app or a container. */
export interface Definition {
  readonly path: Path
  readonly values: Fields
}

/** The entries of the list under a key of `parent`, which is at `path`. */
export function definitionsAt(parent: unknown, path: Path, key: string): readonly Definition[] {
  return listOf(parent, key).flatMap((values, k) => (isPlainObject(values) ? { path: [...path, key, k], values } : []))
}

const idOf = ({ values }: Definition, base = '/'): string => canonicalPath(String(values['id'] ?? ''), base)

/** Apps of a group document, including those of its subgroups. */
function appsIn(group: Fields, path: Path, base: string, app: string): readonly Definition[] {
  const groupId = canonicalPath(String(group['id'] ?? '/'), base)
  const inSubgroups = definitionsAt(group, path, 'groups').flatMap((one) => appsIn(one.values, one.path, groupId, app))
  return [...definitionsAt(group, path, 'apps').filter((one) => idOf(one, groupId) === app), ...inSubgroups]
}

function definitionsIn(action: Fields, index: number, app: string): readonly Definition[] {
  const group = action['group'] as Fields | undefined
  if (group) return appsIn(group, ['actions', index, 'group'], '/', app)
  const values = action['app'] as Fields | undefined
  const hasDefinition = action['do'] === 'submitApp' || action['do'] === 'updateApp'
  if (!hasDefinition || !values) return []
  return [{ path: ['actions', index, 'app'], values }].filter((one) => idOf(one) === app)
}

/** Newest value of each key of an app, up to a moment. `refused`: indexes of actions without effect. */
export function findAppSettings(
  document: ScenarioDocument,
  app: string,
  untilMs: number,
  refused: readonly number[] = [],
): AppSettings | null {
  const stored = document.frameworks
    .flatMap((framework, index) => definitionsAt(framework, ['frameworks', index], 'apps'))
    .filter((one) => idOf(one) === app)
  const actions = (document.actions ?? []) as readonly Fields[]
  const fromActions = actions.flatMap((action, index) =>
    Number(action['atMs']) <= untilMs && !refused.includes(index) ? definitionsIn(action, index, app) : [],
  )
  // A submission replaces all earlier definitions, while an update adds to them. `path[1]` is the action's index.
  const lastSubmission = fromActions.findLastIndex(({ path }) => actions[Number(path[1])]?.['do'] !== 'updateApp')
  const definitions = lastSubmission < 0 ? [...stored, ...fromActions] : fromActions.slice(lastSubmission)
  return mergeDefinitions(definitions)
}

function mergeDefinitions(definitions: readonly Definition[]): AppSettings | null {
  const [first] = definitions
  if (!first) return null
  const lastSetAt = new Map<string, Path>()
  const merged: Record<string, unknown> = {}
  for (const { path, values } of definitions)
    for (const [key, value] of Object.entries(values)) {
      if (key in merged && sameJson(merged[key], value)) continue
      merged[key] = value
      lastSetAt.set(key, path)
    }
  return { values: merged, pathOf: (key) => [...(lastSetAt.get(key) ?? first.path), key] }
}

/** Finds the task entry with the id `task`: in the batch framework itself, or else in a `submitTasks` action. */
export function findTaskSettings(document: ScenarioDocument, framework: string, task: string): AppSettings | null {
  const inFrameworks = document.frameworks.flatMap((spec, index) =>
    spec.id === framework ? definitionsAt(spec, ['frameworks', index], 'tasks') : [],
  )
  const inActions = (document.actions ?? []).flatMap((action, index) =>
    action.do === 'submitTasks' && action.framework === framework
      ? definitionsAt(action, ['actions', index], 'tasks')
      : [],
  )
  const found = [...inFrameworks, ...inActions].find(({ values }) => values['id'] === task)
  return found ? mergeDefinitions([found]) : null
}
