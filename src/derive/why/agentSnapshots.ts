/**
 * Reads from the trace what each agent has free at a moment, and its standing: whether it is offered, or why not. The
 * master records a point (a state of the agent) at every change. `search.ts` tests these snapshots for room.
 */
import { undedicatedResources } from '#model/reservations.ts'
import { parseAttribute, type Site } from '#model/marathon/constraints.ts'
import type { AgentAvailability } from '#model/questions.ts'
import { addResources, NO_RESOURCES, type Resources, resourcesOf, subtractResources } from '#model/resources.ts'
import { addedAgent } from '#model/scenario/action.ts'
import type { AgentSpec } from '#model/scenario/types.ts'
import { agentSeries, type AgentPoint } from '#model/trace/series.ts'
import type { Series } from '#model/trace/store.ts'
import { isAvoided, maintenanceOf } from './maintenance.ts'
import { stateInMaster, machineStateAt, unreachableSince } from './connections.ts'
import { memoizePerMoment, type TraceMoment } from '../trace/moment.ts'
import { historyOf } from '../history/history.ts'
import { stepAt } from '../history/steps.ts'

export interface AgentSnapshot {
  readonly agent: string
  readonly standing: AgentAvailability
  readonly total: Resources
  /** Resources that are neither used nor held by another framework, reserved for any role. */
  readonly unused: Resources
  /** Resources offered to other frameworks that have not answered in time. */
  readonly held: Resources
  readonly holders: readonly string[]
  /** Resources offered to the framework itself; they count as unused. */
  readonly offered: string
  /** Resources of tasks and executors, by framework. */
  readonly used: AgentPoint['used']
  readonly site: Site
  /** False until the agent registers for the first time. */
  readonly hasRegistered: boolean
}

function sum(texts: readonly string[]): Resources {
  return texts.reduce<Resources>((all, text) => addResources(all, resourcesOf(text)), NO_RESOURCES)
}

/** Agents that the scenario has started by that time, including those of actions. */
export function agentsStartedBy({ scenario, at }: TraceMoment): readonly AgentSpec[] {
  const added = scenario.actions.flatMap((action) =>
    action.do === 'addAgent' && action.atMs <= at ? [addedAgent(action)] : [],
  )
  return [...scenario.agents.filter(({ startAtMs }) => startAtMs <= at), ...added]
}

export function siteOf({ id, domain, attributes }: AgentSpec): Site {
  const parsed = Object.entries(attributes).map(([name, text]) => [name, parseAttribute(text)] as const)
  return {
    hostname: id,
    region: domain?.region ?? null,
    zone: domain?.zone ?? null,
    attributes: Object.fromEntries(parsed),
  }
}

/** Returns the sites of agents, each as often as it is listed. */
export function sitesOfAgents(moment: TraceMoment, agents: readonly string[] = []): readonly Site[] {
  const specs = new Map(agents.length === 0 ? [] : agentsStartedBy(moment).map((spec) => [spec.id, spec]))
  return agents.flatMap((agent) => specs.get(agent) ?? []).map(siteOf)
}

const REMOVED_STATES = /^(?:markingGone|gone|removing|removed)/

/** Whether an agent was marked gone, or was removed by the master and has not restarted. */
export function hasLeftCluster(moment: TraceMoment, agent: string): boolean {
  const state = stateInMaster(moment, 'agent', agent).state ?? ''
  return state === 'gone' || (machineStateAt(moment, agent).state === '' && REMOVED_STATES.test(state))
}

function activeAvailability(moment: TraceMoment, agent: string, framework: string): AgentAvailability {
  const { master, frameworks } = moment.scenario
  if (master.whitelist?.includes(agent) === false) return 'unlisted'
  const spec = frameworks.find(({ id }) => id === framework)
  return spec?.kind === 'marathon' && isAvoided(moment, agent, spec) ? 'maintenance' : 'active'
}

/** Null if the agent has started and is registering. */
function availabilityOf(
  moment: TraceMoment,
  agent: string,
  framework: string,
  isActive: boolean,
): AgentAvailability | null {
  if (maintenanceOf(moment, agent).isDown) return 'down'
  if (unreachableSince(moment, agent) !== null) return 'unreachable'
  if (isActive) return activeAvailability(moment, agent, framework)
  const { state } = stateInMaster(moment, 'agent', agent)
  if (state?.endsWith('deactivated') === true) return 'deactivated'
  return state !== null && /drain/.test(state) ? 'draining' : null
}

/** The point of each agent that was parsed last: most agents are the same at the next moment. */
const lastParsedPoints = new WeakMap<Series, { readonly point: number | undefined; readonly body: AgentPoint | null }>()

function agentPointAt(
  { trace, ordinal }: TraceMoment,
  agent: string,
): { readonly active: boolean; body: AgentPoint } | null {
  const series = trace.series.get(agentSeries(agent))
  const k = series ? trace.pointAt(series, ordinal) : -1
  if (!series || k < 0) return null
  let parsed = lastParsedPoints.get(series)
  if (!parsed || parsed.point !== series.points[k])
    lastParsedPoints.set(
      series,
      (parsed = { point: series.points[k], body: trace.pointBody(series, k) as AgentPoint | null }),
    )
  return parsed.body && { active: series.values[k] === 1, body: parsed.body }
}

/** Minimum age of an offer that counts as held; most frameworks answer at once. */
const ANSWER_MS = 100

/** Offers of an agent that have waited for an answer for at least `forMs`, by framework. */
export function offersAwaitingAnswer(
  { trace, ordinal, at }: TraceMoment,
  agent: string,
  forMs = ANSWER_MS,
): readonly (readonly [string, string])[] {
  const series = trace.series.get(agentSeries(agent))
  let k = series ? trace.pointAt(series, ordinal) : -1
  const offered = (index: number): AgentPoint['offered'] =>
    series ? ((trace.pointBody(series, index) as AgentPoint | null)?.offered ?? {}) : {}
  let held = k < 0 ? [] : Object.entries(offered(k))
  // Walk back through the last `forMs`, keeping only the offers that were there all the time.
  for (; series && k >= 0 && held.length > 0 && at - (series.ats[k] as number) < forMs; k -= 1) {
    const before = k === 0 ? {} : offered(k - 1)
    held = held.filter(([holder, text]) => before[holder] === text)
  }
  return held
}

/**
 * Period in which past offers are searched: a scheduler declines an agent for 5 s by default, and allocation runs
 * occur every second.
 */
const RECENT_OFFERS_MS = 10_000

/**
 * Frameworks to which an agent is offered repeatedly, while the one that could use it gets no or insufficient
 * offers.
 */
export function frameworksServedFirst(
  { trace, ordinal, at }: TraceMoment,
  agent: string,
  framework: string,
  isEnough: (offered: Resources) => boolean,
): readonly string[] {
  const series = trace.series.get(agentSeries(agent))
  const recipients = new Set<string>()
  let offers = 0
  for (let k = series ? trace.pointAt(series, ordinal) : -1; series && k >= 0; k -= 1) {
    if ((series.ats[k] as number) < at - RECENT_OFFERS_MS) break
    const { [framework]: own, ...others } = (trace.pointBody(series, k) as AgentPoint | null)?.offered ?? {}
    if (own !== undefined && isEnough(resourcesOf(own))) return []
    const holders = Object.keys(others)
    offers += holders.length
    for (const holder of holders) recipients.add(holder)
  }
  return offers < MIN_OFFERS_TO_OTHERS ? [] : [...recipients].toSorted()
}

/** Minimum number of offers to others in that period; fewer are coincidence. */
const MIN_OFFERS_TO_OTHERS = 5

/** Frameworks that have started and keep every offer: BCS and a hoarder. */
export function offerHoardingFrameworks({ scenario, at }: TraceMoment): readonly string[] {
  return scenario.frameworks.flatMap(({ id, kind, startAtMs }) =>
    (kind === 'bcs' || kind === 'hoarder') && startAtMs <= at ? [id] : [],
  )
}

/** The offers of a framework that keeps them count as held from the start. */
function heldOffers(
  moment: TraceMoment,
  agent: string,
  offered: AgentPoint['offered'],
): ReturnType<typeof offersAwaitingAnswer> {
  const offers = Object.entries(offered)
  if (offers.length === 0) return offers
  const waiting = new Set(offersAwaitingAnswer(moment, agent).map(([holder]) => holder))
  const hoarders = offerHoardingFrameworks(moment)
  return offers.filter(([holder]) => waiting.has(holder) || hoarders.includes(holder))
}

const SITES = new WeakMap<AgentSpec, Site>()

interface Amounts {
  readonly total: Resources
  readonly free: Resources
}

/** Parsed amounts by their texts: most agents are alike, and most are the same at the next moment. */
const AMOUNTS = new Map<string, Amounts>()
const MAX_AMOUNTS = 20_000

function amountsOf(spec: AgentSpec, point: AgentPoint | undefined): Amounts {
  if (!point) {
    const used = [...spec.executors, ...spec.tasks].map(({ resources }) => resources).reduce(addResources, NO_RESOURCES)
    return { total: spec.resources, free: subtractResources(spec.resources, used) }
  }
  const used = Object.values(point.used)
  const key = [point.total, ...used].join(' ')
  let amounts = AMOUNTS.get(key)
  if (!amounts) {
    const total = resourcesOf(point.total)
    if (AMOUNTS.size >= MAX_AMOUNTS) AMOUNTS.clear()
    AMOUNTS.set(key, (amounts = { total, free: subtractResources(total, sum(used)) }))
  }
  return amounts
}

/** Returns an agent's usage. `isKnown` is false until it has registered with a restarted master. */
function usageOf(moment: TraceMoment, spec: AgentSpec, hadNoOutage: boolean, isKnown: boolean) {
  const point = agentPointAt(moment, spec.id)
  const offers = heldOffers(moment, spec.id, point?.body.offered ?? {})
  let site = SITES.get(spec)
  if (!site) SITES.set(spec, (site = siteOf(spec)))
  return {
    agent: spec.id,
    hadNoOutage,
    isKnown,
    isActive: isKnown && point?.active === true,
    point,
    offers,
    site,
    amounts: amountsOf(spec, point?.body),
  }
}

const usagesAt = memoizePerMoment((moment) => {
  const history = historyOf(moment)
  // A restarted master offers an agent only after that has registered again.
  const isRestarted = stepAt(history.component('master')?.steps ?? [], moment.ordinal)?.states.length === 0
  return agentsStartedBy(moment).flatMap((spec) => {
    const hadNoOutage = history.component(spec.id) === undefined
    const isKnown = !isRestarted || stateInMaster(moment, 'agent', spec.id).state?.startsWith('registered') === true
    const isGone = !hadNoOutage && hasLeftCluster(moment, spec.id) && !maintenanceOf(moment, spec.id).isDown
    return isGone ? [] : [usageOf(moment, spec, hadNoOutage, isKnown)]
  })
})

/** An agent that is about to register with a restarted master. */
export function returningAgent(moment: TraceMoment): string | undefined {
  return usagesAt(moment).find(({ agent, isKnown }) => !isKnown && unreachableSince(moment, agent) === null)?.agent
}

function snapshotOf(
  moment: TraceMoment,
  usage: ReturnType<typeof usageOf>,
  framework: string,
  unregisteredAs: AgentAvailability | null,
): AgentSnapshot | null {
  const { agent, hadNoOutage, isActive, point, amounts, offers, site } = usage
  const { total, free } = amounts
  const standing =
    hadNoOutage && isActive
      ? activeAvailability(moment, agent, framework)
      : (availabilityOf(moment, agent, framework, isActive) ?? unregisteredAs)
  if (standing === null) return null
  const others = offers.filter(([holder]) => holder !== framework)
  const held = sum(others.map(([, text]) => text))
  return {
    agent,
    standing,
    total,
    unused: held.length === 0 ? free : subtractResources(free, held),
    held,
    holders: others.map(([holder]) => holder),
    offered: point?.body.offered[framework] ?? '',
    used: point?.body.used ?? {},
    hasRegistered: point !== null,
    site,
  }
}

/**
 * Agents as the master counts them, in the scenario's order. `unregisteredAs`: standing of an agent that has not registered
 * yet.
 */
export const agentSnapshots = memoizePerMoment((moment, framework: string, unregisteredAs: AgentAvailability | null) =>
  usagesAt(moment).flatMap((usage) => snapshotOf(moment, usage, framework, unregisteredAs) ?? []),
)

/**
 * Returns the resources that roles may use: unreserved ones, their own, and those of their ancestors. Volumes and what
 * is reserved for one instance count only `withDedicated`. Source: docs/reference/mesos.md#allocation-run.
 */
export function allocatableToRoles(roles: readonly string[], resources: Resources, withDedicated = false): Resources {
  const isOpen = (reserved: string): boolean =>
    reserved === '*' || roles.some((role) => role === reserved || role.startsWith(`${reserved}/`))
  return (withDedicated ? resources : undedicatedResources(resources)).filter(
    ({ role, revocable }) => isOpen(role) && !revocable,
  )
}
