/**
 * Names an app, a pod, a BCS process or a job. Two frameworks may each have one with the same id, and only then is the
 * framework added: `/web (prod)`. The whole scenario decides, so an app has the same name at every moment of a run.
 */
import { getOrAdd } from '#base/collections.ts'
import { fieldOf, listOf } from '#base/json.ts'
import type { WithActions } from '#model/bcs/processIds.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import type { Action } from '#model/scenario/types.ts'
import { appsOfAction, idOfDefinition } from './owners.ts'

/** A scenario, parsed or not. */
export interface WithApps extends WithActions {
  readonly frameworks?: readonly unknown[] | undefined
}

const NONE: readonly never[] = []

/** The ids of what an action creates or acts on. */
export function idsOfAction(scenario: WithActions, action: Action): readonly string[] {
  if ('tasks' in action) return listOf(action, 'tasks').map((task) => String(fieldOf(task, 'id')))
  if ('task' in action) return [String(action.task)]
  if ('process' in action && typeof action.process === 'string') return [action.process]
  if ('app' in action && typeof action.app === 'string') return [canonicalPath(action.app)]
  return appsOfAction(scenario, action)
}

interface Index extends Pick<WithApps, 'frameworks'> {
  readonly actionCount: number
  readonly byId: ReadonlyMap<string, ReadonlySet<unknown>>
  readonly ambiguous: readonly string[]
}

function frameworksById(scenario: WithApps): Index['byId'] {
  const byId = new Map<string, Set<unknown>>()
  const add = (id: string | null, framework: unknown): void => {
    if (id && framework) getOrAdd(byId, id, () => new Set()).add(framework)
  }
  for (const spec of scenario.frameworks ?? NONE) {
    for (const app of [...listOf(spec, 'apps'), ...listOf(spec, 'pods')]) add(idOfDefinition(app), fieldOf(spec, 'id'))
  }
  for (const action of scenario.actions ?? NONE) {
    for (const id of idsOfAction(scenario, action)) add(id, fieldOf(action, 'framework'))
  }
  return byId
}

/** Every label needs a name, so a scenario is read only once. A running simulation can append actions. */
const CACHE = new WeakMap<object, Index>()

function indexOf(scenario: WithApps): Index {
  const { frameworks, actions = NONE } = scenario
  const cached = CACHE.get(actions)
  if (cached?.actionCount === actions.length && cached.frameworks === frameworks) return cached
  const byId = frameworksById(scenario)
  const ambiguous = [...byId].filter(([, users]) => users.size > 1).map(([id]) => id)
  const index = { frameworks, actionCount: actions.length, byId, ambiguous }
  CACHE.set(actions, index)
  return index
}

/** The ids that several frameworks use. */
export const ambiguousIds = (scenario: WithApps): readonly string[] => indexOf(scenario).ambiguous

export const appIdCount = (scenario: WithApps): number => indexOf(scenario).byId.size

export const isAppId = (scenario: WithApps, id: string): boolean => indexOf(scenario).byId.has(id)

export const qualifiedAppName = (framework: string, id: string): string => `${id} (${framework})`

/** `ids`: what the name stands for, if it is that of a group or is not spelled in full. */
export function appName(scenario: WithApps, framework: string, name: string, ids: readonly string[] = [name]): string {
  const { byId } = indexOf(scenario)
  const [own = framework] = framework.split('~') // `marathon~2` is a later registration of `marathon`.
  const isAmbiguous = ids.some((id) => [...(byId.get(id) ?? NONE)].some((other) => other !== own))
  return own && isAmbiguous ? qualifiedAppName(own, name) : name
}

/** The keys by which an answer refers to an app. */
export function appKeys(scenario: WithApps, framework: string, app: string): { app: string; name?: string } {
  const name = appName(scenario, framework, app)
  return name === app ? { app } : { app, name }
}
