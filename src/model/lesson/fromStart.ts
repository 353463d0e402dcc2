/** Moves a learner's changes to the start of a run, to find out whether they only came too late. */
import { isPlainObject, sameJson } from '#base/json.ts'
import type { ScenarioDocument } from '../scenario/document.ts'

type ScenarioAction = NonNullable<ScenarioDocument['actions']>[number]

/** The master and the schedulers of every built-in scenario take requests by then. */
const START_MS = 1000

function appOf(step: ScenarioAction, action: 'submitApp' | 'updateApp'): Readonly<Record<string, unknown>> | null {
  const { app } = step as { readonly app?: unknown }
  return step.do === action && isPlainObject(app) ? app : null
}

/**
 * An update becomes part of its app's first definition, and any other added action happens at the start. Null if the
 * learner has added no action that could be earlier.
 */
export function appliedFromStart(document: ScenarioDocument, original: ScenarioDocument): ScenarioDocument | null {
  const all = document.actions ?? []
  const isOriginal = (step: ScenarioAction): boolean => (original.actions ?? []).some((own) => sameJson(own, step))
  const submitted = new Set(all.map((step) => appOf(step, 'submitApp')?.['id']))
  const isMerged = (step: ScenarioAction): boolean => {
    const app = appOf(step, 'updateApp')
    return app !== null && !isOriginal(step) && submitted.has(app['id'])
  }
  const updates = all.filter(isMerged).map((step) => appOf(step, 'updateApp'))
  const actions = all
    .filter((step) => !isMerged(step))
    .map((step): ScenarioAction => {
      const app = appOf(step, 'submitApp')
      if (!app) return isOriginal(step) ? step : { ...step, atMs: Math.min(step.atMs ?? 0, START_MS) }
      return { ...step, app: Object.assign({}, app, ...updates.filter((update) => update?.['id'] === app['id'])) }
    })
  return sameJson(actions, all) ? null : { ...document, actions }
}
