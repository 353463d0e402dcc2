/** Tells a restart whose resources give an agent a new id from one with which it keeps its id. */
import { addedAgent } from '#model/scenario/action.ts'
import { isCompatibleResourcesFlag, resourcesOfFlag } from '#model/scenario/resourcesFlag.ts'
import type { Scenario } from '#model/scenario/types.ts'
import { stepsUntil } from './steps.ts'
import type { History } from './types.ts'

/** Whether the action at a record is a restart with incompatible resources. */
export function changesAgentResources(history: History, scenario: Scenario, ordinal: number): boolean {
  const actions = stepsUntil(history.actions, ordinal).map(({ action }) => action)
  const restart = actions.pop()
  if (restart?.do !== 'restartAgent' || restart.resources === undefined) return false
  const earlierFlags = actions.flatMap((action) => {
    const isEarlierRestart = action.do === 'restartAgent' && action.agent === restart.agent && !action.impossible
    return isEarlierRestart ? (action.resources ?? []) : []
  })
  const added = scenario.actions.flatMap((action) => (action.do === 'addAgent' ? [addedAgent(action)] : []))
  const spec = [...scenario.agents, ...added].find(({ id }) => id === restart.agent)
  if (!spec) return false
  const lastFlag = earlierFlags.at(-1)
  const current = lastFlag === undefined ? spec.resources : resourcesOfFlag(lastFlag)
  return !isCompatibleResourcesFlag(spec.flags.reconfigurationPolicy, current, restart.resources)
}
