import type { Scenario } from '#model/scenario/types.ts'

/** The frameworks and agents of a scenario, with the agents that its actions add. */
export interface Components {
  readonly frameworks: readonly { readonly id: string; readonly kind: string }[]
  readonly agents: readonly string[]
}

export function componentsOf({ frameworks, agents, actions }: Scenario): Components {
  const added = actions.flatMap((action) => (action.do === 'addAgent' ? [action.agent.id] : []))
  return {
    frameworks: frameworks.map(({ id, kind }) => ({ id, kind })),
    agents: [...agents.map(({ id }) => id), ...added],
  }
}
