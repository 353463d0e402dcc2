/**
 * Evaluates Marathon's placement constraints in a cluster whose agents have host names that differ from their ids.
 *
 * The simulation knows an agent by its id, such as `agent-1`, and puts that id into the `hostname` of the agent's
 * `Site` (its host, zone and attributes). A scenario may also give the agent a real host name, such as `10.0.0.7`.
 * `Hosts` maps ids to these names. Constraints see only the host name, as in Marathon.
 */
import { fieldAttribute, meetsConstraint, type PreparedConstraint, type Site } from './constraints.ts'
import type { Hosts } from './hostnames.ts'

function withRealHostname(site: Site, hosts: Hosts): Site {
  const agentId = site.hostname
  return { ...site, hostname: hosts.get(agentId) ?? agentId }
}

export const isHostnameField = (field: string): boolean => field === 'hostname' || field === '@hostname'

const SELECTING_OPERATORS: ReadonlySet<string> = new Set(['CLUSTER', 'IS', 'LIKE', 'UNLIKE'])

/** Whether a constraint compares the host name with a given name or pattern, and not with other instances. */
function selectsHosts({ field, operator, value }: PreparedConstraint): boolean {
  return isHostnameField(field) && SELECTING_OPERATORS.has(operator) && value !== null && value !== ''
}

/** Whether a host name matches the constraint's value: `10.0.0.7` matches both `LIKE 10.*` and `UNLIKE 10.*`. */
function matchesValue(constraint: PreparedConstraint, hostname: string): boolean {
  const site = { hostname, region: null, zone: null, attributes: {} }
  const isMet = meetsConstraint(constraint, site, /* placed */ [], /* instances */ 1)
  return constraint.operator === 'UNLIKE' ? !isMet : isMet
}

/** If the constraint's value matches no real host name but an agent's id, returns that id. Otherwise null. */
export function agentIdUsedAsHostname(constraint: PreparedConstraint, hosts: Hosts): string | null {
  if (hosts.size === 0 || !selectsHosts(constraint)) return null
  if ([...hosts.values()].some((hostname) => matchesValue(constraint, hostname))) return null
  return [...hosts.keys()].find((agentId) => matchesValue(constraint, agentId)) ?? null
}

/** The distinct values that agents have for the field of a constraint. */
export function distinctFieldValues(field: string, sites: readonly Site[], hosts: Hosts): readonly string[] {
  const values = sites.map((site) => fieldAttribute(field, withRealHostname(site, hosts)))
  return [...new Set(values.flatMap((attribute) => attribute?.value ?? []))]
}

/** The constraints that one more instance at `site` would violate. `placed`: the app's other instances. */
export function unmetConstraints(
  constraints: readonly PreparedConstraint[],
  { site, placed, hosts }: { site: Site; placed: readonly Site[]; hosts?: Hosts },
  instances: number,
): readonly PreparedConstraint[] {
  return constraints.filter((constraint) => {
    const needsRealHostnames = hosts !== undefined && hosts.size > 0 && isHostnameField(constraint.field)
    if (!needsRealHostnames) return !meetsConstraint(constraint, site, placed, instances)
    // A constraint that selects hosts ignores the other instances, so converting them would only cost time.
    const others = selectsHosts(constraint) ? [] : placed.map((other) => withRealHostname(other, hosts))
    return !meetsConstraint(constraint, withRealHostname(site, hosts), others, instances)
  })
}
