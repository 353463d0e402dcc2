import type { ActionApi } from '../../kernel/definition.ts'
import { agentIds } from '../../kernel/sim.ts'
import { type AgentBooks, type ExecutorBook, executorsOf } from './books.ts'

/** The executors of all agents that are up, for actions. */
export function* allExecutors(api: ActionApi): Generator<{ agent: string; executor: ExecutorBook }> {
  for (const agent of agentIds(api.scenario)) {
    const books = api.booksOf(agent) as AgentBooks | null
    for (const executor of books === null ? [] : executorsOf(books)) yield { agent, executor }
  }
}

export function findExecutor(api: ActionApi, isMeant: (executor: ExecutorBook) => boolean): ExecutorBook | undefined {
  for (const { executor } of allExecutors(api)) if (isMeant(executor)) return executor
  return undefined
}
