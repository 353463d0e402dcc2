/** Designs an additional agent with room for all waiting instances, as a scenario defines it. */
import { type PreparedConstraint, fieldAttribute, type Site } from '#model/marathon/constraints.ts'
import { hostnamesAt } from '#model/marathon/hosts.ts'
import type { FixKind, FixFacts } from '#model/questions.ts'
import { formatMilli, quantities } from '#model/resources.ts'
import type { AgentDocument, ScenarioDocument } from '#model/scenario/document.ts'
import type { AgentSpec, Scenario } from '#model/scenario/types.ts'
import { SCALARS } from '#model/shortages.ts'
import { nextAgentId } from '../cluster/additions.ts'
import { type Demand, misfitsOf } from '#model/demand.ts'
import { allocatableToRoles, siteOf } from './agentSnapshots.ts'

/** A value of an attribute that no other agent has. */
const NEW_VALUE = 'new'
const PORTS = [31_000, 32_000] as const

export interface NewAgent {
  readonly agent: AgentDocument
  readonly does: FixKind
  readonly facts: FixFacts
}

export interface Shortage {
  readonly demand: Demand
  /** Number of instances without room. */
  readonly missing: number
  /** Sites of the instances that count for the constraints. */
  readonly placed: readonly Site[]
  /** Roles of the framework. */
  readonly roles: readonly string[]
}

const isHost = (field: string): boolean => field === 'hostname' || field === '@hostname'

/**
 * Number of new agents, and of instances on `each`: a constraint or a static port may require a separate agent for
 * every instance.
 */
function spreadOf({ demand, missing }: Shortage): { readonly count: number; each: number } {
  const { constraints, fixedPorts } = demand
  const hostLimits = constraints.flatMap(({ field, operator, value }) => {
    if (!isHost(field)) return []
    return operator === 'UNIQUE' ? [1] : operator === 'MAX_PER' ? [Number(value)] : []
  })
  const each = Math.max(1, Math.min(missing, ...hostLimits, fixedPorts.length > 0 ? 1 : missing))
  return { count: Math.ceil(missing / each), each }
}

/** A value of a constraint's field that allows one more instance; null if any value does. */
function valueFor({ field, operator, value }: PreparedConstraint, placed: readonly Site[]): string | null {
  if (operator === 'UNLIKE') return null
  const isNamed = operator === 'CLUSTER' || operator === 'IS' || operator === 'LIKE'
  // Turns a pattern into a value that matches: its first alternative without regex syntax. "(a.*|b)" gives "a".
  if (isNamed && value !== null && value !== '') return (value.split('|')[0] ?? value).replaceAll(/[()^$\\]|\.\*/g, '')
  const there = operator === 'CLUSTER' && placed[0] ? fieldAttribute(field, placed[0]) : null
  return there ? there.value : NEW_VALUE
}

interface Traits {
  /** Id of the agent if a constraint requires it. */
  readonly name: string | null
  readonly attributes: Readonly<Record<string, string>>
  readonly domain: { readonly region: string; readonly zone: string } | null
}

function traitsFor({ demand, placed }: Shortage, { master }: Scenario): Traits {
  const wanted = new Map(
    demand.constraints.flatMap((constraint) => {
      const value = valueFor(constraint, placed)
      return value === null ? [] : [[constraint.field, value] as const]
    }),
  )
  const named = [wanted.get('hostname'), wanted.get('@hostname')].find(
    (name) => name !== undefined && name !== NEW_VALUE,
  )
  const [region, zone] = [wanted.get('@region'), wanted.get('@zone')]
  const home = master.domain
  const needsDomain = home !== null || region !== undefined || zone !== undefined
  return {
    name: named ?? null,
    attributes: Object.fromEntries([...wanted].filter(([field]) => !field.startsWith('@') && field !== 'hostname')),
    domain: needsDomain ? { region: region ?? home?.region ?? NEW_VALUE, zone: zone ?? home?.zone ?? NEW_VALUE } : null,
  }
}

/** Scalars of the new agent: at least those of the existing agents, without GPUs. */
function scalarsFor({ scalars }: Demand, each: number, first: AgentSpec | undefined): readonly string[] {
  const usual = quantities(first?.resources ?? [])
  return SCALARS.flatMap((name) => {
    const needed = scalars[name] * each
    const milli = name === 'cpus' || name === 'mem' ? Math.max(needed, usual.get(name) ?? 0) : needed
    return milli === 0 ? [] : [`${name}:${formatMilli(milli)}`]
  })
}

function disksFor({ disks }: Demand, each: number): readonly string[] {
  const all = Array.from({ length: disks.length === 0 ? 0 : each }, () => disks).flat()
  return all.map(({ type, size }, k) => `disk[${type.toUpperCase()}:/dcos/volume${k}]:${size}`)
}

function portsFor({ fixedPorts }: Demand): string {
  const outside = fixedPorts.filter((port) => port < PORTS[0] || port > PORTS[1])
  const ranges = [`${PORTS[0]}-${PORTS[1]}`, ...[...new Set(outside)].map((port) => `${port}-${port}`)]
  return `ports:[${ranges.join(',')}]`
}

/**
 * Whether an empty copy of an agent with another id would be offered to the framework and have room for `each`
 * instances. Agents with GPUs or in another region may be excluded.
 */
function copyFits({ demand, placed, roles }: Shortage, each: number, agent: AgentSpec, scenario: Scenario): boolean {
  const many = Object.fromEntries(SCALARS.map((name) => [name, demand.scalars[name] * each])) as Demand['scalars']
  const sparesGpus = demand.scalars.gpus === 0
  const asked = {
    ...demand,
    scalars: many,
    disks: Array.from({ length: demand.disks.length === 0 ? 0 : each }, () => demand.disks).flat(),
    anyPorts: demand.anyPorts * each,
    sparesGpus,
    staysInRegion: true,
  }
  const mastersRegion = scenario.master.domain?.region ?? null
  const hosts = hostnamesAt(scenario, Infinity)
  const site = { ...siteOf(agent), hostname: NEW_VALUE }
  return (
    misfitsOf(asked, allocatableToRoles(roles, agent.resources), { site, placed, hosts, mastersRegion }).length === 0
  )
}

/** Keys of an agent's document that a copy of it has too. */
function copyableFields(agent: AgentDocument): Partial<AgentDocument> {
  const { resources, attributes, domain, containerLaunchMs, imagePullMs, fetchMs } = agent
  const copy = { resources, attributes, domain, containerLaunchMs, imagePullMs, fetchMs }
  return JSON.parse(JSON.stringify(copy)) as Partial<AgentDocument>
}

/** A host name that is not a valid id, such as one with dots, or that another agent has, is given as `hostname`. */
function identityOf(scenario: Scenario, count: number, name: string | null): Pick<AgentDocument, 'id' | 'hostname'> {
  const id = nextAgentId(scenario, count, name !== null && /^[a-z][\w-]*$/i.test(name) ? name : undefined)
  return name === null || id === name ? { id } : { id, hostname: name }
}

/** Returns a copy of an existing agent if it is sufficient for all waiting instances, else a custom one. */
export function designAgent(shortage: Shortage, scenario: Scenario, document: ScenarioDocument): NewAgent {
  const { demand } = shortage
  const { count, each } = spreadOf(shortage)
  const many = count === 1 ? {} : { count }
  const specs = new Map(scenario.agents.map((spec) => [spec.id, spec]))
  for (const agentDocument of document.agents) {
    // An entry with a `count` expands to the agents `<id>-1`, `<id>-2` and so on.
    const one = specs.get(agentDocument.id) ?? specs.get(`${agentDocument.id}-1`)
    if (!one || !copyFits(shortage, each, one, scenario)) continue
    const agent = { id: nextAgentId(scenario, count), ...many, ...copyableFields(agentDocument) }
    return { agent, does: 'addAgentLike', facts: { agent: one.id, count } }
  }
  const role = demand.accepted?.includes('*') === false ? (demand.accepted[0] ?? null) : null
  const scalars = scalarsFor(demand, each, scenario.agents[0])
  const plain = [...scalars, ...disksFor(demand, each), portsFor(demand)]
  const resources = plain
    .map((one) => (role === null ? one : one.replace(/^\w+/, (name) => `${name}(${role})`)))
    .join(';')
  const traits = traitsFor(shortage, scenario)
  const { attributes, domain, name } = traits
  const agent = {
    ...identityOf(scenario, count, name),
    ...many,
    resources,
    ...(Object.keys(attributes).length === 0 ? {} : { attributes }),
    ...(domain === null ? {} : { domain }),
  }
  return { agent, ...describeAgent(shortage, { scalars, traits, role }, count) }
}

interface AgentDesign {
  readonly scalars: readonly string[]
  readonly traits: Traits
  readonly role: string | null
}

/** The facts name everything that the new agent has; its kind is the most unusual of these. */
function describeAgent(
  { demand }: Shortage,
  { scalars, traits, role }: AgentDesign,
  count: number,
): Omit<NewAgent, 'agent'> {
  const { attributes, domain, name } = traits
  const places = demand.constraints.flatMap(({ field }): readonly string[] => {
    if (field === '@region') return [`region ${domain?.region ?? ''}`]
    return field === '@zone' ? [`zone ${domain?.zone ?? ''}`] : []
  })
  const what = [...Object.entries(attributes).map(([key, value]) => `${key} ${value}`), ...places].join(', ')
  const [disk] = demand.disks
  const port = [...new Set(demand.fixedPorts)].join(', ')
  const kinds: readonly (readonly [FixKind, FixFacts | null])[] = [
    ['addAgentNamed', name === null ? null : { name }],
    ['addAgentWith', what === '' ? null : { what }],
    ['addAgentWithDisk', disk ? { disk: disk.type, mb: disk.size } : null],
    ['addAgentFor', role === null ? null : { role }],
    ['addAgentWithPort', port === '' ? null : { port }],
  ]
  const own = kinds.filter(([, facts]) => facts !== null)
  const facts = own.reduce<FixFacts>((all, [, more]) => ({ ...all, ...more }), { resources: scalars.join(';'), count })
  return { does: own[0]?.[0] ?? 'addAgent', facts }
}
