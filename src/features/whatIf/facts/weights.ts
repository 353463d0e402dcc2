import { withMemberAt } from '#base/json.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'

/** Gives each role its weight for the whole run. The actions that set it stay, so that all actions keep their indexes. */
export function withWeightsFromStart(document: ScenarioDocument, weights: ReadonlyMap<string, number>) {
  const actions = document.actions?.map((action) =>
    action.do === 'setWeight' ? { ...action, weight: weights.get(action.role) ?? action.weight } : action,
  )
  return [...weights].reduce<ScenarioDocument>(
    (changed, [role, weight]) => withMemberAt(changed, ['roles', role, 'weight'], weight),
    { ...document, ...(actions && { actions }) },
  )
}

export function withEqualWeights(document: ScenarioDocument): ScenarioDocument {
  const setLater = (document.actions ?? []).flatMap((action) => (action.do === 'setWeight' ? action.role : []))
  const roles = [...Object.keys(document.roles ?? {}), ...setLater]
  return withWeightsFromStart(document, new Map(roles.map((role) => [role, 1])))
}
