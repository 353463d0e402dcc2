/** Moves a learner's changes to the start of a run, to find out whether they only came too late. */
import { sameJson } from '#base/json.ts'
import type { Action, ActionOf, ScenarioDocument } from '../scenario/document.ts'

/** The master and the schedulers of every built-in scenario take requests by then. */
const START_MS = 1000

/**
 * An update becomes part of its app's first definition, and any other added action happens at the start. Null if the
 * learner has added no action that could be earlier.
 */
export function appliedFromStart(document: ScenarioDocument, original: ScenarioDocument): ScenarioDocument | null {
  const all = document.actions ?? []
  const isOriginal = (step: Action): boolean => (original.actions ?? []).some((own) => sameJson(own, step))
  const submitted = new Set(all.flatMap((step) => (step.do === 'submitApp' ? [step.app['id']] : [])))
  const isMerged = (step: Action): step is ActionOf<'updateApp'> =>
    step.do === 'updateApp' && !isOriginal(step) && submitted.has(step.app['id'])
  const updates = all.filter(isMerged).map(({ app }) => app)
  const actions = all
    .filter((step) => !isMerged(step))
    .map((step): Action => {
      if (step.do === 'submitApp')
        return { ...step, app: Object.assign({}, step.app, ...updates.filter(({ id }) => id === step.app['id'])) }
      return isOriginal(step) ? step : { ...step, atMs: Math.min(step.atMs ?? 0, START_MS) }
    })
  return sameJson(actions, all) ? null : { ...document, actions }
}
