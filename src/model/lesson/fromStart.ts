/** Moves a learner's changes to the start of a run, to find out whether they only came too late. */
import { asObjects, sameJson } from '#base/json.ts'
import type { Action, ActionOf, JsonDocument, ScenarioDocument } from '../scenario/document.ts'

/** The master and the schedulers of every built-in scenario take requests by then. */
const START_MS = 1000

/** Marathon gives the first port to an update's health check that names none, but not to that of a new app. */
function withCheckPorts(update: JsonDocument): JsonDocument {
  if (!Array.isArray(update['healthChecks'])) return update
  const healthChecks = asObjects(update['healthChecks']).map((check) =>
    check['protocol'] === 'COMMAND' || 'port' in check ? check : { portIndex: 0, ...check },
  )
  return { ...update, healthChecks }
}

/**
 * An update becomes part of its app's first definition, and any other added action happens at the start. Null if the
 * learner has added no action that could be earlier.
 */
export function appliedFromStart(document: ScenarioDocument, original: ScenarioDocument): ScenarioDocument | null {
  const all = document.actions ?? []
  const isOriginal = (action: Action): boolean => (original.actions ?? []).some((own) => sameJson(own, action))
  const submitted = new Set(all.flatMap((action) => (action.do === 'submitApp' ? [action.app['id']] : [])))
  const isMerged = (action: Action): action is ActionOf<'updateApp'> =>
    action.do === 'updateApp' && !isOriginal(action) && submitted.has(action.app['id'])
  const updates = all.filter(isMerged).map((update) => ({ ...update, app: withCheckPorts(update.app) }))
  const actions = all
    .filter((action) => !isMerged(action))
    .map((action): Action => {
      if (action.do === 'submitApp') {
        const own = updates.filter(({ app }) => app['id'] === action.app['id'])
        return {
          ...action,
          app: own.reduce((before, { app, replace }) => (replace ? app : { ...before, ...app }), action.app),
        }
      }
      return isOriginal(action) ? action : { ...action, atMs: Math.min(action.atMs ?? 0, START_MS) }
    })
  return sameJson(actions, all) ? null : { ...document, actions }
}
