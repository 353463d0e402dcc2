/** Tells a restart that changes an agent's resources, and so its id, from one that only repeats them. */
import { resourcesOf } from '#model/resources.ts'
import { addedAgent } from '#model/scenario/action.ts'
import { isSameResourcesFlag } from '#model/scenario/resourcesFlag.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { stepsUntil } from './steps.ts'
import type { History } from './types.ts'

/** Whether the action at a record is such a restart. */
export function changesAgentResources(history: History, scenario: Scenario, ordinal: number): boolean {
  const actions = stepsUntil(history.actions, ordinal).map(({ action }) => action)
  const restart = actions.pop()
  if (restart?.do !== 'restartAgent' || restart.resources === undefined) return false
  const earlierFlags = actions.flatMap((action) => {
    const isEarlierRestart = action.do === 'restartAgent' && action.agent === restart.agent && !action.impossible
    return isEarlierRestart ? (action.resources ?? []) : []
  })
  const added = scenario.actions.flatMap((action) => (action.do === 'addAgent' ? [addedAgent(action)] : []))
  const initial = [...scenario.agents, ...added].find(({ id }) => id === restart.agent)?.resources ?? []
  const lastFlag = earlierFlags.at(-1)
  return !isSameResourcesFlag(lastFlag === undefined ? initial : resourcesOf(lastFlag), restart.resources)
}
