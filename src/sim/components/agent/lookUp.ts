/** Finds executors across all agents, for users' actions on tasks and launches. */
import type { ActionApi } from '../../kernel/definition.ts'
import { agentIds } from '../../kernel/sim.ts'
import { type AgentData, type ExecutorEntry, executorsOf } from './data.ts'

/** The executors of all agents that are up, for actions. */
export function* allExecutors(api: ActionApi): Generator<{ agent: string; executor: ExecutorEntry }> {
  for (const agent of agentIds(api.scenario)) {
    const data = api.dataOf(agent) as AgentData | null
    for (const executor of data === null ? [] : executorsOf(data)) yield { agent, executor }
  }
}

export function findExecutor(api: ActionApi, matches: (executor: ExecutorEntry) => boolean): ExecutorEntry | undefined {
  for (const { executor } of allExecutors(api)) if (matches(executor)) return executor
  return undefined
}
