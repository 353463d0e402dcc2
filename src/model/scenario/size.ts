import type { Scenario } from './types.ts'

const LARGE_AGENTS = 500
const LARGE_TASKS = 1000
/** With fewer agents, a cluster is not large however many instances are submitted. */
const MEDIUM_AGENTS = 100

/** Whether a further run of the scenario costs seconds. A rough estimate. */
export function isLargeCluster({ agents, actions }: Scenario): boolean {
  const running = agents.reduce((sum, { tasks }) => sum + tasks.length, 0)
  const submitted = actions.reduce(
    (sum, action) => sum + (action.do === 'submitApp' ? Number(action.app['instances']) || 1 : 0),
    0,
  )
  return (
    agents.length >= LARGE_AGENTS ||
    running >= LARGE_TASKS ||
    (agents.length >= MEDIUM_AGENTS && submitted >= LARGE_TASKS)
  )
}
