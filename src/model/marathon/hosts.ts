/**
 * Evaluates Marathon constraints on `hostname`. A `Site` is the place of an instance: host, zone and attributes.
 * An agent's host name is its id, unless `Hosts` maps the id to another name, such as `agent-1` to `10.0.0.7`. Then
 * `hostname LIKE 10.*` selects that agent. For older scenarios `hostname IS agent-1` does too: a constraint whose value
 * matches no host name, but an agent's id, is checked against the ids.
 */
import { getOrAdd } from '#base/collections.ts'
import { fieldAttribute, meetsConstraint, type PreparedConstraint, type Site } from './constraints.ts'
import type { Hosts } from './hostnames.ts'

/** The simulation's own sites have the agent's id in `hostname`. `withRealHostname` converts them. */
type SiteByAgentId = Site

function withRealHostname(site: SiteByAgentId, hosts: Hosts): Site {
  const agentId = site.hostname
  return { ...site, hostname: hosts.get(agentId) ?? agentId }
}

const SELECTING_OPERATORS: ReadonlySet<string> = new Set(['CLUSTER', 'IS', 'LIKE', 'UNLIKE'])

/** Whether a constraint compares the host name with a given name or pattern, and not with other instances. */
function selectsHosts({ field, operator, value }: PreparedConstraint): boolean {
  return (
    (field === 'hostname' || field === '@hostname') &&
    SELECTING_OPERATORS.has(operator) &&
    value !== null &&
    value !== ''
  )
}

/** Whether a name fits the value of a constraint that selects hosts, be it to require or to exclude that host. */
function matchesValue(constraint: PreparedConstraint, hostname: string): boolean {
  const site = { hostname, region: null, zone: null, attributes: {} }
  const isMet = meetsConstraint(constraint, site, /* placed */ [], /* instances */ 1)
  return constraint.operator === 'UNLIKE' ? !isMet : isMet
}

const NAMED_ID_CACHE = new WeakMap<Hosts, Map<string, string | null>>()

/** The id of an agent that the constraint names instead of a host name, or null. */
export function agentIdUsedAsHostname(constraint: PreparedConstraint, hosts: Hosts): string | null {
  if (hosts.size === 0 || !selectsHosts(constraint)) return null
  const cache = getOrAdd(NAMED_ID_CACHE, hosts, () => new Map<string, string | null>())
  return getOrAdd(cache, `${constraint.operator} ${constraint.value}`, () => {
    if ([...hosts.values()].some((hostname) => matchesValue(constraint, hostname))) return null
    return [...hosts.keys()].find((agentId) => matchesValue(constraint, agentId)) ?? null
  })
}

/** The distinct values that agents have for the field of a constraint. */
export function distinctFieldValues(field: string, sites: readonly SiteByAgentId[], hosts: Hosts): readonly string[] {
  const values = sites.map((site) => fieldAttribute(field, withRealHostname(site, hosts)))
  return [...new Set(values.flatMap((attribute) => attribute?.value ?? []))]
}

/** The constraints that one more instance at `site` would violate. `placed`: the app's other instances. */
export function unmetConstraints(
  constraints: readonly PreparedConstraint[],
  { site, placed, hosts }: { site: SiteByAgentId; placed: readonly SiteByAgentId[]; hosts?: Hosts },
  instances: number,
): readonly PreparedConstraint[] {
  return constraints.filter((constraint) => {
    const usesHostnames =
      hosts?.size && constraint.field.endsWith('hostname') && agentIdUsedAsHostname(constraint, hosts) === null
    if (!usesHostnames) return !meetsConstraint(constraint, site, placed, instances)
    // A constraint that selects hosts ignores the other instances, so converting them would only cost time.
    const others = selectsHosts(constraint) ? [] : placed.map((other) => withRealHostname(other, hosts))
    return !meetsConstraint(constraint, withRealHostname(site, hosts), others, instances)
  })
}
