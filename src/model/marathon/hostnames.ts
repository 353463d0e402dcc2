/** The host names of a scenario's agents. An agent's host name is its id, unless the scenario sets `hostname`. */
import { getOrAdd } from '#base/collections.ts'
import { addedAgent } from '../scenario/action.ts'
import type { AgentSpec, Scenario } from '../scenario/types.ts'

/** Host names by agent id, of the agents whose host name is not their id. */
export type Hosts = ReadonlyMap<string, string>

type Addition = { readonly atMs: number; readonly agent: AgentSpec }

// Every offer needs the host names, so they are cached. `actionCount` detects actions appended during a run.
const ADDITIONS = new WeakMap<Scenario, { readonly actionCount: number; readonly additions: readonly Addition[] }>()
const HOSTS_BY_ADDED_COUNT = new WeakMap<Scenario, Map<number, Hosts>>()

/** The agents with a host name that the scenario's actions add. */
function additionsOf(scenario: Scenario): readonly Addition[] {
  const cached = ADDITIONS.get(scenario)
  if (cached?.actionCount === scenario.actions.length) return cached.additions
  const additions = scenario.actions.flatMap((action) =>
    action.do === 'addAgent' && action.agent.hostname ? [{ atMs: action.atMs, agent: addedAgent(action) }] : [],
  )
  ADDITIONS.set(scenario, { actionCount: scenario.actions.length, additions })
  return additions
}

function hostsOf(agents: readonly AgentSpec[]): Hosts {
  return new Map(agents.flatMap(({ id, hostname }) => (hostname === null || hostname === id ? [] : [[id, hostname]])))
}

/** The host names at a virtual time, with those of the agents added until then. */
export function hostnamesAt(scenario: Scenario, atMs: number): Hosts {
  const cache = getOrAdd(HOSTS_BY_ADDED_COUNT, scenario, () => new Map())
  const added = additionsOf(scenario).filter((addition) => addition.atMs <= atMs)
  return getOrAdd(cache, added.length, () => hostsOf([...scenario.agents, ...added.map(({ agent }) => agent)]))
}
