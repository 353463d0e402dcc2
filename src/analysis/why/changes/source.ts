/** Finds the place in a document that defines the demand of an app or of a framework's tasks. */
import { type Fields, sameJson } from '#base/json.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { Path } from './case.ts'

export interface AppSource {
  /** Values of all keys; an update overrides the submitted ones. */
  readonly values: Fields
  /** Path at which a key was last set, or would be set. */
  readonly pathOf: (key: string) => Path
  /** Path of the whole document, only for a pod (`pod.ts`). */
  readonly podPath?: Path
}

interface AppDefinition {
  readonly path: Path
  readonly own: Fields
}

/** Apps of a group document, including those of its subgroups. */
function appsIn(group: Fields, path: Path, base: string, app: string): readonly AppDefinition[] {
  const groupId = canonicalPath(String(group['id'] ?? '/'), base)
  const own = ((group['apps'] ?? []) as readonly Fields[]).flatMap((one, k) =>
    canonicalPath(String(one['id'] ?? ''), groupId) === app ? [{ path: [...path, 'apps', k], own: one }] : [],
  )
  const inner = ((group['groups'] ?? []) as readonly Fields[]).flatMap((one, k) =>
    appsIn(one, [...path, 'groups', k], groupId, app),
  )
  return [...own, ...inner]
}

function definitionsIn(action: Fields, index: number, app: string): readonly AppDefinition[] {
  const group = action['group'] as Fields | undefined
  if (group) return appsIn(group, ['actions', index, 'group'], '/', app)
  const own = action['app'] as Fields | undefined
  const isGiven = action['do'] === 'submitApp' || action['do'] === 'updateApp'
  return isGiven && own && canonicalPath(String(own['id'] ?? '')) === app
    ? [{ path: ['actions', index, 'app'], own }]
    : []
}

/** Newest value of each key of an app, up to a moment. `refused`: indexes of actions without effect. */
export function sourceOfApp(
  document: ScenarioDocument,
  app: string,
  untilMs: number,
  refused: readonly number[] = [],
): AppSource | null {
  const stored = document.frameworks.flatMap((framework, index) => {
    const apps = 'apps' in framework ? (framework.apps ?? []) : []
    return apps.flatMap((own, k) =>
      canonicalPath(String(own['id'] ?? '')) === app ? [{ path: ['frameworks', index, 'apps', k], own }] : [],
    )
  })
  const actions = (document.actions ?? []) as readonly Fields[]
  const fromActions = actions.flatMap((action, index) =>
    Number(action['atMs']) <= untilMs && !refused.includes(index) ? definitionsIn(action, index, app) : [],
  )
  // A submission replaces all earlier definitions, while an update adds to them. `path[1]` is the action's index.
  const lastSubmission = fromActions.findLastIndex(({ path }) => actions[Number(path[1])]?.['do'] !== 'updateApp')
  const definitions = lastSubmission < 0 ? [...stored, ...fromActions] : fromActions.slice(lastSubmission)
  const [first] = definitions
  if (!first) return null
  const lastSetAt = new Map<string, Path>()
  const values: Record<string, unknown> = {}
  for (const { path, own } of definitions)
    for (const [key, value] of Object.entries(own)) {
      if (key in values && sameJson(values[key], value)) continue
      values[key] = value
      lastSetAt.set(key, path)
    }
  return { values, pathOf: (key) => [...(lastSetAt.get(key) ?? first.path), key] }
}

/** Finds the task entry with the id `task`: in the batch framework itself, or else in a `submitTasks` action. */
export function sourceOfTasks(document: ScenarioDocument, framework: string, task: string): AppSource | null {
  const index = document.frameworks.findIndex(({ id }) => id === framework)
  const spec = document.frameworks[index]
  const own = spec && 'tasks' in spec ? ((spec.tasks ?? []) as readonly Fields[]) : []
  const k = own.findIndex(({ id }) => id === task)
  if (k >= 0) return { values: own[k] as Fields, pathOf: (key) => ['frameworks', index, 'tasks', k, key] }
  for (const [n, action] of ((document.actions ?? []) as readonly Fields[]).entries()) {
    if (action['do'] !== 'submitTasks' || action['framework'] !== framework) continue
    const tasks = action['tasks'] as readonly Fields[]
    const found = tasks.findIndex(({ id }) => id === task)
    if (found >= 0) return { values: tasks[found] as Fields, pathOf: (key) => ['actions', n, 'tasks', found, key] }
  }
  return null
}
