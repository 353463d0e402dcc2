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

export function findExecutor(api: ActionApi, isMeant: (executor: ExecutorEntry) => boolean): ExecutorEntry | undefined {
  for (const { executor } of allExecutors(api)) if (isMeant(executor)) return executor
  return undefined
}
