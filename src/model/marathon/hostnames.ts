/** The host names of a scenario's agents. An agent's host name is its id, unless the scenario sets `hostname`. */
import { getOrAdd } from '#base/collections.ts'
import { addedAgent } from '../scenario/action.ts'
import type { AgentSpec, Scenario } from '../scenario/types.ts'

/** Host names by agent id, of the agents whose host name is not their id. */
export type Hosts = ReadonlyMap<string, string>

/** Every offer needs the host names, so they are cached per scenario. */
const CACHES = new WeakMap<Scenario, ReturnType<typeof newCache>>()
const AGENTS_BY_HOSTNAME = new WeakMap<Hosts, ReadonlyMap<string, string>>()

/** The host names change only at the `additions` of agents, so the number of past additions identifies a result. */
function newCache({ actions }: Scenario) {
  const additions = actions.flatMap((action) =>
    action.do === 'addAgent' && action.agent.hostname ? [{ atMs: action.atMs, agent: addedAgent(action) }] : [],
  )
  return { actionCount: actions.length, additions, hostsByAddedCount: new Map<number, Hosts>() }
}

function hostsOf(agents: readonly AgentSpec[]): Hosts {
  return new Map(agents.flatMap(({ id, hostname }) => (hostname === null || hostname === id ? [] : [[id, hostname]])))
}

/** The id of the newest agent with a host name. */
export function agentWithHostname(hosts: Hosts, hostname: string): string {
  return (
    getOrAdd(AGENTS_BY_HOSTNAME, hosts, () => new Map([...hosts].map(([id, name]) => [name, id]))).get(hostname) ??
    hostname
  )
}

/** The host names at a virtual time, with those of the agents added until then. */
export function hostnamesAt(scenario: Scenario, atMs: number): Hosts {
  // Actions can be appended during a run.
  if (CACHES.get(scenario)?.actionCount !== scenario.actions.length) CACHES.delete(scenario)
  const { additions, hostsByAddedCount } = getOrAdd(CACHES, scenario, () => newCache(scenario))
  const added = additions.filter((addition) => addition.atMs <= atMs).map(({ agent }) => agent)
  return getOrAdd(hostsByAddedCount, added.length, () => hostsOf([...scenario.agents, ...added]))
}
