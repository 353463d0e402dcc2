/**
 * Designs the agents for the suggested fix "add an agent", so that all waiting instances have room. A `document` is a
 * scenario's JSON as the user writes it, and `scenario` its parsed form. A `demand` is resources and constraints.
 */
import { isHostnameField } from '#model/marathon/hosts.ts'
import { partitionPoint } from '#base/search.ts'
import { greatest, rollups } from 'd3'
import { type PreparedConstraint, fieldAttribute, meetsConstraint, type Site } from '#model/marathon/constraints.ts'
import { hostnamesAt } from '#model/marathon/hostnames.ts'
import type { FixKind, FixFacts } from '#model/fixes.ts'
import { formatMilli, quantities } from '#model/resources.ts'
import { expandAgent, expandedIds } from '#model/scenario/agent.ts'
import type { AgentDocument, ScenarioDocument } from '#model/scenario/document.ts'
import type { AgentSpec, Scenario } from '#model/scenario/types.ts'
import { SCALARS } from '#model/shortages.ts'
import { flagsOfFirstAgent, nextAgentId } from '../additions/additions.ts'
import { type Demand, misfitsOf } from '#model/demand.ts'
import { siteOf } from './agentSnapshots.ts'
import { demandOfMany } from './packing.ts'
import { allocatableToRoles } from './search.ts'

/** The value for a field that only has to differ from those of the other agents, as for `rack UNIQUE`. */
const NEW_VALUE = 'new'
/** Rather than one agent that is more than this many times as large as any other, we add several of the usual size. */
const MAX_SIZE_FACTOR = 3
const DEFAULT_PORTS = [31_000, 32_000] as const

export interface NewAgent {
  /** One entry with a `count`, unless the agents must differ, as for `rack UNIQUE`. */
  readonly agents: readonly AgentDocument[]
  /** `does` selects the label that the user sees, and `facts` fill it in. */
  readonly does: FixKind
  readonly facts: FixFacts
}

export interface Shortage {
  readonly demand: Demand
  /** Number of instances without room. */
  readonly missing: number
  /** Hostname, domain and attributes of the agent of each instance that counts for the constraints. */
  readonly placed: readonly Site[]
  /** Roles of the framework. */
  readonly roles: readonly string[]
}

/** Returns copies of an existing agent, or a custom one if none fits an instance or a slightly larger one fits all. */
export function designAgent(shortage: Shortage, scenario: Scenario, document: ScenarioDocument): NewAgent {
  const valuesByField = differingValues(shortage)
  const valueCounts = [...valuesByField.values()].map(({ length }) => length)
  const shares = [...valuesByField].map(([field, values]) => largestShare(shortage, field, values))
  const perAgent = Math.min(instancesPerAgent(shortage), ...shares)
  const count = Math.max(Math.ceil(shortage.missing / perAgent), ...valueCounts)
  const model = valuesByField.size === 0 ? bestModel(shortage, perAgent, scenario, document) : undefined
  if (model && (model.capacity === perAgent || perAgent > MAX_SIZE_FACTOR * model.capacity))
    return copiesOf(model.agentDocument, Math.max(count, Math.ceil(shortage.missing / model.capacity)), scenario)
  const size = customSize(shortage, perAgent, scenario, document)
  const demand = demandOfMany(shortage.demand, size)
  const total = count * Math.ceil(perAgent / size)
  return valuesByField.size > 0
    ? differingAgents({ ...shortage, demand }, valuesByField, total, scenario)
    : customAgent(demand, traitsFor(shortage, scenario), total, scenario)
}

/** The agent whose copy has room for the most instances, up to `limit`. Undefined if none has room for one. */
function bestModel(shortage: Shortage, limit: number, scenario: Scenario, document: ScenarioDocument) {
  const specs = new Map(scenario.agents.map((spec) => [spec.id, spec]))
  const models = document.agents.flatMap((entry) => {
    const [agentDocument = entry] = expandAgent(entry)
    const existing = specs.get(agentDocument.id)
    if (!existing) return []
    const fits = (instances: number) => copyFits(shortage, demandOfMany(shortage.demand, instances), existing, scenario)
    return fits(1) ? { agentDocument, capacity: partitionPoint(1, limit, (instances) => fits(instances + 1)) } : []
  })
  return greatest(models, ({ capacity }) => capacity)
}

/** The instances on each custom agent: all `wanted`, unless that makes it far larger than the existing agents. */
function customSize(shortage: Shortage, wanted: number, scenario: Scenario, document: ScenarioDocument): number {
  const { demand } = shortage
  if (demand.constraints.some(({ field }) => isHostnameField(field))) return wanted
  const usual = bestModel({ ...shortage, demand: { ...demand, constraints: [] } }, wanted, scenario, document)
  return usual && wanted > MAX_SIZE_FACTOR * usual.capacity ? usual.capacity : wanted
}

function copiesOf(model: AgentDocument, count: number, scenario: Scenario): NewAgent {
  const agent = { id: nextAgentId(scenario, count), ...(count !== 1 && { count }), ...copyableFields(model) }
  return { agents: [agent], does: 'addAgentLike', facts: { agent: model.id, count } }
}

const valuesOf = (field: string, sites: readonly Site[]) =>
  new Set(sites.flatMap((site) => fieldAttribute(field, site)?.value ?? []))

const instancesWith = (field: string, value: string, placed: readonly Site[]): readonly Site[] =>
  placed.filter((site) => fieldAttribute(field, site)?.value === value)

/** The groups of a GROUP_BY that may take more instances: those that have less than their share, and new ones. */
function openGroups(constraint: PreparedConstraint, { demand, placed }: Shortage): readonly string[] {
  const { field, value } = constraint
  const chosen = [...valuesOf(field, placed)]
  const open = chosen.filter((group) => {
    const [site] = instancesWith(field, group, placed)
    return site && meetsConstraint(constraint, site, placed, demand.instances)
  })
  const unchosenCount = Math.min(demand.instances, Math.max(0, Number(value) - chosen.length))
  return [...unusedValues(field, placed, unchosenCount), ...open]
}

/** For each field of which the waiting instances need several values, such as racks: those values. */
function differingValues(shortage: Shortage): ReadonlyMap<string, readonly string[]> {
  const { demand, missing, placed } = shortage
  const valuesFor = (constraint: PreparedConstraint): readonly string[] => {
    const { field, operator, value } = constraint
    if (operator === 'UNIQUE') return unusedValues(field, placed, missing)
    if (operator === 'MAX_PER') return unusedValues(field, placed, Math.ceil(missing / Math.max(1, Number(value))))
    return operator === 'GROUP_BY' ? openGroups(constraint, shortage).slice(0, missing) : []
  }
  const entries = demand.constraints
    .filter(({ field }) => !isHostnameField(field))
    .map((constraint) => [constraint.field, valuesFor(constraint)] as const)
  return new Map(entries.filter(([, values]) => values.length > 1))
}

/** The most of the waiting instances that one of the values gets, if all values are to end up with equally many. */
function largestShare({ missing, placed }: Shortage, field: string, values: readonly string[]): number {
  const counts = values.map((value) => instancesWith(field, value, placed).length)
  return Math.ceil(counts.reduce((sum, count) => sum + count, missing) / values.length) - Math.min(...counts)
}

/** The first values of `new`, `new-2`, `new-3`, … that the agent of no instance has. */
function unusedValues(field: string, placed: readonly Site[], count: number): readonly string[] {
  const used = valuesOf(field, placed)
  const values = Array.from({ length: count + used.size }, (_, k) => (k === 0 ? NEW_VALUE : `${NEW_VALUE}-${k + 1}`))
  return values.filter((value) => !used.has(value)).slice(0, count)
}

/** Agents that take turns in the values of some fields. The shortage's `demand` is that of one agent. */
function differingAgents(
  shortage: Shortage,
  valuesByField: ReadonlyMap<string, readonly string[]>,
  count: number,
  scenario: Scenario,
): NewAgent {
  const { demand, placed } = shortage
  const fields = [...valuesByField].map(([field, values]) => ({ field, values }))
  const common = { ...demand, constraints: demand.constraints.filter(({ field }) => !valuesByField.has(field)) }
  const alike = customAgent(common, traitsFor({ ...shortage, demand: common }, scenario), count, scenario)
  const agents = alike.agents.flatMap(({ count: _count, ...agent }) =>
    expandedIds(agent.id, count).map((id, k) => {
      const own = fields.map(({ field, values }) => [field, values[k % values.length] ?? NEW_VALUE] as const)
      const { attributes, domain } = traitsFor(shortage, scenario, new Map(own))
      return { ...agent, id, attributes, ...(domain && { domain }) }
    }),
  )
  const field = [...valuesByField.keys()].map((name) => name.replace('@', '')).join(', ')
  const areNew = fields.every((one) => one.values.every((value) => !valuesOf(one.field, placed).has(value)))
  const labels = agents.map((_, k) =>
    fields.map((one) => `${one.field.replace('@', '')} ${one.values[k % one.values.length]}`).join(', '),
  )
  const facts = areNew
    ? { field, values: Math.max(...fields.map(({ values }) => values.length)) }
    : {
        shares: rollups(labels, ({ length }) => length, String)
          .map(([label, n]) => `${n}:${label}`)
          .join('\n'),
      }
  return { agents, does: 'addAgentWith', facts: { ...alike.facts, ...facts } }
}

function customAgent(demand: Demand, traits: Traits, count: number, scenario: Scenario): NewAgent {
  const { attributes, domain, hostname, role } = traits
  const scalars = scalarsFor(demand, scenario.agents[0])
  const disks = demand.disks.map(({ type, size }, index) => `disk[${type.toUpperCase()}:/dcos/volume${index}]:${size}`)
  const unreserved = [...scalars, ...disks, portsFor(demand)]
  // A reservation turns `cpus:4` into `cpus(role):4`.
  const resources = role ? unreserved.map((text) => text.replace(/^\w+/, (name) => `${name}(${role})`)) : unreserved
  const agent = {
    ...identityOf(scenario, count, hostname),
    ...(count !== 1 && { count }),
    resources: resources.join(';'),
    ...(Object.keys(attributes).length === 0 ? {} : { attributes }),
    ...(domain === null ? {} : { domain }),
    ...flagsOfFirstAgent(scenario),
  }
  return { agents: [agent], ...describeAgent(demand, traits, { resources: scalars.join(';'), count }) }
}

/** A constraint or a static port may limit the number of instances on one agent. */
export function instancesPerAgent({ demand, missing }: Pick<Shortage, 'demand' | 'missing'>): number {
  if (demand.fixedPorts.length > 0) return 1
  const perHost = demand.constraints.filter(({ field }) => isHostnameField(field))
  if (perHost.some(({ operator }) => operator === 'UNIQUE')) return 1
  const limits = perHost.filter(({ operator }) => operator === 'MAX_PER').map(({ value }) => Number(value))
  return Math.max(1, Math.min(missing, ...limits))
}

/** A value of a constraint's field that allows one more instance. */
function valueFor(constraint: PreparedConstraint, shortage: Shortage): string {
  const { field, operator, value } = constraint
  const { placed } = shortage
  const [group] = operator === 'GROUP_BY' && !isHostnameField(field) ? openGroups(constraint, shortage) : []
  if (group !== undefined) return group
  const requiresValue = operator === 'CLUSTER' || operator === 'IS' || operator === 'LIKE'
  // Turns a pattern into a value that matches: its first alternative without regex syntax. "(a.*|b)" gives "a".
  if (requiresValue && value) return (value.split('|')[0] ?? value).replaceAll(/[()^$\\]|\.\*/g, '')
  // CLUSTER without a value asks for the value that the placed instances have.
  const shared = operator === 'CLUSTER' && placed[0] ? fieldAttribute(field, placed[0]) : null
  return shared?.value ?? unusedValues(field, placed, 1)[0] ?? NEW_VALUE
}

/** What a custom agent must have besides enough resources. */
interface Traits {
  /** Null unless a constraint requires a particular host name. */
  readonly hostname: string | null
  /** If the app accepts no unreserved resources, the agent's resources are reserved for this role. */
  readonly role: string | null
  /** A field, such as `rack`, whose value is made up because it only has to differ from those in use. */
  readonly newField: string | undefined
  readonly attributes: Readonly<Record<string, string>>
  readonly domain: { readonly region: string; readonly zone: string } | null
}

function traitsFor(shortage: Shortage, { master }: Scenario, given?: ReadonlyMap<string, string>): Traits {
  const { demand } = shortage
  const required = new Map<string, string>()
  for (const constraint of demand.constraints)
    if (constraint.operator !== 'UNLIKE')
      required.set(constraint.field, given?.get(constraint.field) ?? valueFor(constraint, shortage))
  const hostnames = [required.get('hostname'), required.get('@hostname')]
  const [region, zone] = [required.get('@region'), required.get('@zone')]
  const fallback = master.domain ?? { region: NEW_VALUE, zone: NEW_VALUE }
  const needsDomain = master.domain !== null || region !== undefined || zone !== undefined
  const isMadeUp = ({ field, operator }: PreparedConstraint): boolean =>
    ['UNIQUE', 'MAX_PER', 'GROUP_BY'].includes(operator) &&
    !isHostnameField(field) &&
    required.get(field) === unusedValues(field, shortage.placed, 1)[0]
  return {
    newField: demand.constraints.find(isMadeUp)?.field.replace('@', ''),
    hostname: hostnames.find((name) => name !== undefined && name !== NEW_VALUE) ?? null,
    role: demand.acceptedRoles?.includes('*') === false ? (demand.acceptedRoles[0] ?? null) : null,
    attributes: Object.fromEntries([...required].filter(([field]) => !field.startsWith('@') && field !== 'hostname')),
    domain: needsDomain ? { region: region ?? fallback.region, zone: zone ?? fallback.zone } : null,
  }
}

/** The needed scalars, but no fewer CPUs and no less memory than the cluster's first agent has. */
function scalarsFor({ scalars }: Demand, first: AgentSpec | undefined): readonly string[] {
  const usual = quantities(first?.resources ?? [])
  return SCALARS.flatMap((name) => {
    const needed = scalars[name]
    const milli = name === 'cpus' || name === 'mem' ? Math.max(needed, usual.get(name) ?? 0) : needed
    return milli === 0 ? [] : [`${name}:${formatMilli(milli)}`]
  })
}

function portsFor({ fixedPorts }: Demand): string {
  const outside = fixedPorts.filter((port) => port < DEFAULT_PORTS[0] || port > DEFAULT_PORTS[1])
  const ranges = [`${DEFAULT_PORTS[0]}-${DEFAULT_PORTS[1]}`, ...[...new Set(outside)].map((port) => `${port}-${port}`)]
  return `ports:[${ranges.join(',')}]`
}

/** Whether an empty copy of an agent, with another host name, would be offered and have room for `demand`. */
function copyFits({ placed, roles }: Shortage, demand: Demand, agent: AgentSpec, scenario: Scenario): boolean {
  // An agent with GPUs that the app does not need, or in another region, might not be offered, so it is ruled out.
  const strict = { ...demand, avoidsGpuAgents: demand.scalars.gpus === 0, staysInRegion: true }
  const mastersRegion = scenario.master.domain?.region ?? null
  const hosts = hostnamesAt(scenario, Infinity) // All hosts that ever join the cluster.
  const site = { ...siteOf(agent), hostname: NEW_VALUE }
  const free = allocatableToRoles(roles, agent.resources)
  return misfitsOf(strict, free, { site, placed, hosts, mastersRegion }).length === 0
}

/** Keys of an agent's document that a copy of it has too. */
function copyableFields(agent: AgentDocument): Partial<AgentDocument> {
  const { resources, attributes, domain, containerLaunchMs, imagePullMs, fetchMs, flags } = agent
  const copy = { resources, attributes, domain, containerLaunchMs, imagePullMs, fetchMs, flags }
  return Object.fromEntries(Object.entries(copy).filter(([, value]) => value !== undefined))
}

/** The required host name doubles as the agent's id, unless that id is taken or invalid, as one with dots is. */
function identityOf(scenario: Scenario, count: number, name: string | null): Pick<AgentDocument, 'id' | 'hostname'> {
  const id = nextAgentId(scenario, count, name !== null && /^[a-z][\w-]*$/i.test(name) ? name : undefined)
  return name === null || id === name ? { id } : { id, hostname: name }
}

/** The fix's label mentions the first special feature of the agent, but the facts describe all of them. */
function describeAgent(demand: Demand, { attributes, domain, hostname, role, newField }: Traits, sizeFacts: FixFacts) {
  const places = demand.constraints.flatMap(({ field }): readonly string[] => {
    if (field === '@region') return [`region ${domain?.region ?? ''}`]
    return field === '@zone' ? [`zone ${domain?.zone ?? ''}`] : []
  })
  const traitsText = [...Object.entries(attributes).map(([key, value]) => `${key} ${value}`), ...places].join(', ')
  const [disk] = demand.disks
  const portsText = [...new Set(demand.fixedPorts)].join(', ')
  const features: Pick<NewAgent, 'does' | 'facts'>[] = []
  if (hostname !== null) features.push({ does: 'addAgentNamed', facts: { name: hostname } })
  if (traitsText !== '')
    features.push({ does: 'addAgentWith', facts: { what: traitsText, ...(newField && { newField }) } })
  if (disk) features.push({ does: 'addAgentWithDisk', facts: { disk: disk.type, mb: disk.size } })
  if (role !== null) features.push({ does: 'addAgentFor', facts: { role } })
  if (portsText !== '') features.push({ does: 'addAgentWithPort', facts: { port: portsText } })
  const facts: FixFacts = Object.assign({}, sizeFacts, ...features.map((feature) => feature.facts))
  return { does: features[0]?.does ?? 'addAgent', facts }
}
