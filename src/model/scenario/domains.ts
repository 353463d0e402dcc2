/** A master without a fault domain ignores agents that have one. Source: master.cpp, _registerSlave. */
import { addedAgent } from './action.ts'
import type { AgentSpec, Scenario } from './types.ts'

export const isIgnoredByMaster = ({ master }: Scenario, { domain }: AgentSpec): boolean =>
  domain !== null && master.domain === null

/** A live cluster appends actions to its scenario, so an entry is valid only for the same `actionCount`. */
const cache = new WeakMap<Scenario, { readonly actionCount: number; readonly ids: ReadonlySet<string> }>()

/** Their ids, with those of agents that are added later. */
export function ignoredAgents(scenario: Scenario): ReadonlySet<string> {
  const { agents, actions } = scenario
  const cached = cache.get(scenario)
  if (cached?.actionCount === actions.length) return cached.ids
  const added = actions.flatMap((action) => (action.do === 'addAgent' ? [addedAgent(action)] : []))
  const ids = new Set([...agents, ...added].flatMap((agent) => (isIgnoredByMaster(scenario, agent) ? agent.id : [])))
  cache.set(scenario, { actionCount: actions.length, ids })
  return ids
}
