/**
 * Constraints on `hostname`. They compare an agent's host name, which is its id unless the scenario gives it another.
 * Earlier scenarios named such agents by their ids; a constraint that names no host name but an id still means the id.
 */
import { getOrAdd } from '#base/collections.ts'
import { addedAgent } from '../scenario/action.ts'
import type { Scenario } from '../scenario/types.ts'
import { attributeText, fieldAttribute, meetsConstraint, type PreparedConstraint, type Site } from './constraints.ts'

/** Host names by agent id, of the agents whose host name is not their id. */
export type Hosts = ReadonlyMap<string, string>

const NO_HOSTS: Hosts = new Map()
const HOSTS = new WeakMap<Scenario, Map<number, Hosts>>()
const ADDITIONS = new WeakMap<Scenario, { readonly actions: number; readonly times: readonly number[] }>()

function additionTimes(scenario: Scenario): readonly number[] {
  const { actions } = scenario
  const known = ADDITIONS.get(scenario)
  if (known?.actions === actions.length) return known.times
  const times = actions.flatMap((action) => (action.do === 'addAgent' && action.agent.hostname ? [action.atMs] : []))
  ADDITIONS.set(scenario, { actions: actions.length, times })
  return times
}

/** Cached by the number of added agents, because every offer asks. */
export function hostsAt(scenario: Scenario, atMs: number): Hosts {
  const count = additionTimes(scenario).filter((time) => time <= atMs).length
  const cache = getOrAdd(HOSTS, scenario, () => new Map<number, Hosts>())
  const known = cache.get(count)
  if (known) return known
  const added = scenario.actions.flatMap((action) =>
    action.do === 'addAgent' && action.atMs <= atMs ? [addedAgent(action)] : [],
  )
  const named = [...scenario.agents, ...added].flatMap(({ id, hostname }) =>
    hostname === null || hostname === id ? [] : [[id, hostname] as const],
  )
  const hosts = new Map(named)
  cache.set(count, hosts)
  return hosts
}

const NAMING: ReadonlySet<string> = new Set(['CLUSTER', 'IS', 'LIKE', 'UNLIKE'])

function namesHosts({ field, operator, value }: PreparedConstraint): boolean {
  return (field === 'hostname' || field === '@hostname') && NAMING.has(operator) && value !== null && value !== ''
}

const BY_ID = new WeakMap<Hosts, Map<string, string | null>>()

/** The id of an agent that the constraint names instead of a host name, or null. */
export function namedId(constraint: PreparedConstraint, hosts: Hosts): string | null {
  if (hosts.size === 0 || !namesHosts(constraint)) return null
  const cache = getOrAdd(BY_ID, hosts, () => new Map<string, string | null>())
  const key = `${constraint.operator} ${constraint.value}`
  if (!cache.has(key)) {
    const isNamed = (hostname: string): boolean =>
      meetsConstraint(constraint, { hostname, region: null, zone: null, attributes: {} }, [], 1) !==
      (constraint.operator === 'UNLIKE')
    cache.set(key, [...hosts.values()].some(isNamed) ? null : ([...hosts.keys()].find(isNamed) ?? null))
  }
  return cache.get(key) ?? null
}

/** The distinct values that agents have for the field of a constraint. The `hostname` of the sites is the agent's id. */
export function valuesOf(field: string, sites: readonly Site[], hosts: Hosts): readonly string[] {
  const values = sites.map((site) =>
    fieldAttribute(field, { ...site, hostname: hosts.get(site.hostname) ?? site.hostname }),
  )
  return [...new Set(values.flatMap((value) => (value ? attributeText(value) : [])))]
}

/** The constraints that one more instance at `site` would violate. The `hostname` of the given sites is the agent's id. */
export function unmetConstraints(
  constraints: readonly PreparedConstraint[],
  { site, placed, hosts = NO_HOSTS }: { readonly site: Site; readonly placed: readonly Site[]; readonly hosts?: Hosts },
  instances: number,
): readonly PreparedConstraint[] {
  const named = (one: Site): Site => ({ ...one, hostname: hosts.get(one.hostname) ?? one.hostname })
  return constraints.filter((constraint) => {
    const isAboutHosts = hosts.size > 0 && constraint.field.endsWith('hostname') && namedId(constraint, hosts) === null
    return isAboutHosts
      ? !meetsConstraint(constraint, named(site), namesHosts(constraint) ? [] : placed.map(named), instances)
      : !meetsConstraint(constraint, site, placed, instances)
  })
}
