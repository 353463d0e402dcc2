import { addedAgent } from '#model/scenario/action.ts'
import type { ActionApi } from '../../kernel/definition.ts'
import { type AgentBooks, type ExecutorBook, executorsOf } from './books.ts'

/** The executors of all agents that are up, for actions. */
export function* allExecutors(api: ActionApi): Generator<{ agent: string; executor: ExecutorBook }> {
  const added = api.scenario.actions.flatMap((action) => (action.do === 'addAgent' ? [addedAgent(action).id] : []))
  for (const agent of [...api.scenario.agents.map(({ id }) => id), ...added]) {
    const books = api.booksOf(agent) as AgentBooks | null
    for (const executor of books === null ? [] : executorsOf(books)) yield { agent, executor }
  }
}
