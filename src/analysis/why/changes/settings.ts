/** Finds the place in a scenario's JSON that defines an app or a batch task, so that a proposed fix can patch it. */
import { type Fields, sameJson } from '#base/json.ts'
import { appDefinitions, type Definition, jobDefinitions } from '#model/scenario/definitions.ts'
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

/** Indexes of the actions that go to another framework, which may have an app with the same id. */
export function actionsOfOtherFrameworks({ actions = [] }: ScenarioDocument, framework: string): readonly number[] {
  return [...actions.keys()].filter((index) => actions[index]?.['framework'] !== framework)
}

/** Returns the settings that the app with the id `app` has at `untilMs`. Refused actions had no effect on them. */
export function findAppSettings(
  document: ScenarioDocument,
  app: string,
  untilMs: number,
  refusedActionIndexes: readonly number[] = [],
): AppSettings | null {
  return mergeDefinitions(appDefinitions(document, app, untilMs, refusedActionIndexes))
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
  const found = jobDefinitions(document, framework).find(({ values }) => values['id'] === task)
  return found ? mergeDefinitions([found]) : null
}
