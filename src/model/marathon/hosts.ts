/**
 * Evaluates Marathon constraints on `hostname`. An agent's host name is its id, unless the scenario sets `hostname`.
 * For compatibility with older scenarios, a constraint that matches no host name but an agent's id is checked by id.
 */
import { getOrAdd } from '#base/collections.ts'
import { addedAgent } from '../scenario/action.ts'
import type { Scenario } from '../scenario/types.ts'
import { fieldAttribute, meetsConstraint, type PreparedConstraint, type Site } from './constraints.ts'

/** Host names by agent id, of the agents whose host name is not their id. */
export type Hosts = ReadonlyMap<string, string>

const NO_HOSTS: Hosts = new Map()
const HOSTS_CACHE = new WeakMap<Scenario, Map<number, Hosts>>()
const ADDITION_TIMES_CACHE = new WeakMap<Scenario, { readonly actions: number; readonly times: readonly number[] }>()

/** Times at which named hosts are added. Cached by the number of actions, which grows in a live cluster. */
function additionTimes(scenario: Scenario): readonly number[] {
  const { actions } = scenario
  const cached = ADDITION_TIMES_CACHE.get(scenario)
  if (cached?.actions === actions.length) return cached.times
  const times = actions.flatMap((action) => (action.do === 'addAgent' && action.agent.hostname ? [action.atMs] : []))
  ADDITION_TIMES_CACHE.set(scenario, { actions: actions.length, times })
  return times
}

/** The host names at a virtual time. Called for every offer, so cached by the number of agents added until then. */
export function hostnamesAt(scenario: Scenario, atMs: number): Hosts {
  const count = additionTimes(scenario).filter((time) => time <= atMs).length
  const cache = getOrAdd(HOSTS_CACHE, scenario, () => new Map<number, Hosts>())
  const cached = cache.get(count)
  if (cached) return cached
  const added = scenario.actions.flatMap((action) =>
    action.do === 'addAgent' && action.atMs <= atMs ? [addedAgent(action)] : [],
  )
  const withHost = [...scenario.agents, ...added].flatMap(({ id, hostname }) =>
    hostname === null || hostname === id ? [] : [[id, hostname] as const],
  )
  const hosts = new Map(withHost)
  cache.set(count, hosts)
  return hosts
}

const MATCHERS: ReadonlySet<string> = new Set(['CLUSTER', 'IS', 'LIKE', 'UNLIKE'])

function selectsHosts({ field, operator, value }: PreparedConstraint): boolean {
  return (field === 'hostname' || field === '@hostname') && MATCHERS.has(operator) && value !== null && value !== ''
}

const NAMED_ID_CACHE = new WeakMap<Hosts, Map<string, string | null>>()

/** The id of an agent that the constraint names instead of a host name, or null. */
export function agentIdUsedAsHostname(constraint: PreparedConstraint, hosts: Hosts): string | null {
  if (hosts.size === 0 || !selectsHosts(constraint)) return null
  const cache = getOrAdd(NAMED_ID_CACHE, hosts, () => new Map<string, string | null>())
  const key = `${constraint.operator} ${constraint.value}`
  if (!cache.has(key)) {
    // Test the name alone, with no placed instances. UNLIKE is met if the name does not match, so invert it.
    const matchesValue = (hostname: string): boolean =>
      meetsConstraint(constraint, { hostname, region: null, zone: null, attributes: {} }, [], 1) !==
      (constraint.operator === 'UNLIKE')
    cache.set(key, [...hosts.values()].some(matchesValue) ? null : ([...hosts.keys()].find(matchesValue) ?? null))
  }
  return cache.get(key) ?? null
}

/** The distinct values that agents have for the field of a constraint. The `hostname` of the sites is the agent's id. */
export function distinctFieldValues(field: string, sites: readonly Site[], hosts: Hosts): readonly string[] {
  const values = sites.map((site) =>
    fieldAttribute(field, { ...site, hostname: hosts.get(site.hostname) ?? site.hostname }),
  )
  return [...new Set(values.flatMap((attribute) => attribute?.value ?? []))]
}

/** The constraints that one more instance at `site` would violate. The `hostname` of the given sites is the agent's id. */
export function unmetConstraints(
  constraints: readonly PreparedConstraint[],
  { site, placed, hosts = NO_HOSTS }: { readonly site: Site; readonly placed: readonly Site[]; readonly hosts?: Hosts },
  instances: number,
): readonly PreparedConstraint[] {
  const withHost = (one: Site): Site => ({ ...one, hostname: hosts.get(one.hostname) ?? one.hostname })
  return constraints.filter((constraint) => {
    const usesHostnames =
      hosts.size > 0 && constraint.field.endsWith('hostname') && agentIdUsedAsHostname(constraint, hosts) === null
    return usesHostnames
      ? !meetsConstraint(constraint, withHost(site), selectsHosts(constraint) ? [] : placed.map(withHost), instances)
      : !meetsConstraint(constraint, site, placed, instances)
  })
}
