/** Puts the agents of a scenario into two racks. They take turns, so that the first two agents already differ. */
import type { AgentDocument, ScenarioDocument } from './document.ts'

export const RACK = 'rack'

/** Includes the agents that actions add. Other attributes stay. */
export function withTwoRacks(document: ScenarioDocument): ScenarioDocument {
  let placed = 0
  const withNextRack = (attributes: AgentDocument['attributes']) => {
    placed += 1
    return { attributes: { ...attributes, [RACK]: placed % 2 === 1 ? 'a' : 'b' } }
  }
  const withRacks = (entry: AgentDocument): AgentDocument => {
    if (entry.count === undefined) return { ...entry, ...withNextRack(entry.attributes) }
    const overrides = Array.from({ length: entry.count }, (_, index) => {
      const own = entry.overrides?.[index + 1]
      return [
        index + 1,
        own === null ? null : { ...own, ...withNextRack(own?.attributes ?? entry.attributes) },
      ] as const
    })
    return { ...entry, overrides: Object.fromEntries(overrides) }
  }
  const agents = document.agents.map(withRacks)
  const actions = document.actions?.map((one) =>
    one.do === 'addAgent' ? { ...one, agent: withRacks(one.agent) } : one,
  )
  return { ...document, agents, ...(actions && { actions }) }
}
