/** Finds faults that the learner injected. Hiding a challenge's problem behind a fault does not solve it. */
import { TRAITS } from '#model/actions/traits.ts'
import type { Action, Scenario } from '#model/scenario/types.ts'
import { addedActions } from './rules.ts'

/** A crash is an outage, and not a mere restart, if the component stays down or misses an action of the lesson. */
function isOutage(crash: Action, scenario: Scenario, original: Scenario): boolean {
  const restart = scenario.actions
    .slice(scenario.actions.indexOf(crash))
    .find((one) => one.do === TRAITS[crash.do].repair && ['agent', 'framework'].every((key) => one[key] === crash[key]))
  return !restart || original.actions.some(({ atMs }) => crash.atMs <= atMs && atMs < restart.atMs)
}

/** Returns the first fault in the learner's `scenario` that the lesson's `original` does not have. */
export function findAddedFault(scenario: Scenario, original: Scenario): Action | undefined {
  return addedActions(scenario, original).find((action) => {
    const { fault, repair } = TRAITS[action.do]
    if (fault === undefined) return false
    // A self-undoing action, such as `setHealth`, may be a repair. It is allowed if the lesson uses it too.
    if (repair === action.do) return !original.actions.some((own) => own.do === action.do)
    return fault !== 'crash' || isOutage(action, scenario, original)
  })
}
