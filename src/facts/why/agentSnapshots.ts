/**
 * Reads from the trace what each agent has free at a moment, and whether it is available to a framework. At every
 * change of an agent, the master adds an `AgentPoint` (total, used and offered resources) to the agent's time series.
 */
import { getOrAdd } from '#base/collections.ts'
import { parseAttribute, type Site } from '#model/marathon/constraints.ts'
import type { AgentAvailability } from '#model/whyFacts.ts'
import { addResources, NO_RESOURCES, type Resources, resourcesOf, subtractResources } from '#model/resources.ts'
import { addedAgent } from '#model/scenario/action.ts'
import { isIgnoredByMaster } from '#model/scenario/domains.ts'
import type { AgentSpec } from '#model/scenario/types.ts'
import { agentSeries, type AgentPoint } from '#model/trace/series.ts'
import type { Series } from '#model/trace/store.ts'
import { isAvoidedForMaintenance, maintenanceOf } from './maintenance.ts'
import { isHoldingOffer } from './offerHistory.ts'
import { stateInMaster, hasExited, unreachableSince } from './connections.ts'
import { memoizePerMoment, type TraceMoment } from '../trace/moment.ts'
import { agentPoint, seriesLookup } from '../trace/seriesIndex.ts'
import { historyOf } from '../history/history.ts'
import { stepAt } from '../history/steps.ts'

export interface AgentSnapshot {
  readonly agent: string
  /** 'active' if the framework can get offers of the agent and use them, else the reason why not. */
  readonly availability: AgentAvailability
  readonly total: Resources
  /** Resources that are neither used nor held by another framework, whichever role they are reserved for. */
  readonly freeInAnyRole: Resources
  /** Resources offered to other frameworks that have not answered in time. */
  readonly held: Resources
  readonly holders: readonly string[] // Those frameworks.
  /** Resources offered to the framework itself, as a text such as `cpus:2;mem:512`. They count as free. */
  readonly offeredToSelf: string
  /** Resources of tasks and executors, by framework. */
  readonly used: AgentPoint['used']
  /** What Marathon's constraints test: hostname, region, zone and attributes. */
  readonly site: Site
  /** False until the agent registers for the first time. */
  readonly hasRegistered: boolean
}

/** The facts about an agent that are the same for all frameworks, so that they are read only once per moment. */
interface AgentFacts {
  readonly spec: AgentSpec
  /** The newest point; null until the agent first registers. */
  readonly point: AgentPoint | null
  readonly isActiveInMaster: boolean
  /** False for an agent without any outage in the run. That is most agents, and they are spared the slow checks. */
  readonly hadOutage: boolean
  /** Whether the master has restarted, and the agent has not registered with it again. */
  readonly mustReregister: boolean
  readonly heldOffers: readonly (readonly [framework: string, resources: string])[]
  readonly amounts: { readonly total: Resources; readonly notInUse: Resources }
}

/** The value of an agent's series while the agent is active in the master. */
const ACTIVE = 1
const MAX_CACHED_AMOUNTS = 20_000

// Parsed values are cached, because most agents are alike, and most are unchanged at the next moment.
const lastParsedPoints = new WeakMap<Series, { readonly pointId: number; readonly point: AgentPoint | null }>()
const siteBySpec = new WeakMap<AgentSpec, Site>()
const amountsByPoint = new WeakMap<AgentPoint, AgentFacts['amounts']>()
const amountsByText = new Map<string, AgentFacts['amounts']>()

/** The agents in the scenario's order. Those still registering are omitted, or active with 'alsoRegistering'. */
export const agentSnapshots = memoizePerMoment((moment, framework: string, scope: 'registered' | 'alsoRegistering') =>
  agentFactsAt(moment)
    .map((facts) => {
      const availability = availabilityOf(moment, facts, framework)
      if (availability !== 'registering') return snapshotOf(facts, framework, availability)
      return scope === 'alsoRegistering' ? snapshotOf(facts, framework, 'active') : null
    })
    .filter((snapshot) => snapshot !== null),
)

const agentFactsAt = memoizePerMoment((moment): readonly AgentFacts[] => {
  // The history lists only components that have had an outage, with their abnormal `states`, such as ['down'].
  const history = historyOf(moment)
  const masterOutageStates = stepAt(history.component('master')?.steps ?? [], moment.ordinal)?.states
  const isMasterBack = masterOutageStates !== undefined && masterOutageStates.length === 0
  const seriesOf = seriesLookup(moment.trace, agentSeries(''))
  return agentsStartedBy(moment)
    .map((spec) => {
      const hadOutage = history.component(spec.id) !== undefined
      // We omit an agent that has left, unless it left for maintenance: that one is to be reported as 'down'.
      if (hadOutage && hasLeftCluster(moment, spec.id) && !maintenanceOf(moment, spec.id).isDown) return null
      const mustReregister =
        isMasterBack &&
        !isIgnoredByMaster(moment.scenario, spec) &&
        !stateInMaster(moment, 'agent', spec.id).state?.startsWith('registered')
      const { point, isActive } = newestPointOf(moment, seriesOf(spec.id))
      const isActiveInMaster = isActive && !mustReregister // The point may date from before the master's outage.
      const heldOffers = heldOffersOf(moment, spec.id, point)
      return { spec, point, isActiveInMaster, hadOutage, mustReregister, heldOffers, amounts: amountsOf(spec, point) }
    })
    .filter((facts) => facts !== null)
})

function snapshotOf(facts: AgentFacts, framework: string, availability: AgentAvailability): AgentSnapshot {
  const { spec, point, amounts, heldOffers } = facts
  const heldByOthers = heldOffers.filter(([holder]) => holder !== framework)
  const held = sumResources(heldByOthers.map(([, resources]) => resources))
  return {
    agent: spec.id,
    availability,
    total: amounts.total,
    freeInAnyRole: held.length === 0 ? amounts.notInUse : subtractResources(amounts.notInUse, held),
    held,
    holders: heldByOthers.map(([holder]) => holder),
    offeredToSelf: point?.offered[framework] ?? '',
    used: point?.used ?? {},
    hasRegistered: point !== null,
    site: getOrAdd(siteBySpec, spec, () => siteOf(spec)),
  }
}

const sumResources = (texts: readonly string[]): Resources =>
  texts.map((text) => resourcesOf(text)).reduce(addResources, NO_RESOURCES)

/** 'down' means shut down for maintenance. 'maintenance' means still up, but avoided by Marathon ahead of it. */
function availabilityOf(moment: TraceMoment, facts: AgentFacts, framework: string): AgentAvailability | 'registering' {
  const agent = facts.spec.id
  if (isIgnoredByMaster(moment.scenario, facts.spec)) return 'ignored'
  const mayBeOffline = facts.hadOutage || !facts.isActiveInMaster
  if (mayBeOffline && maintenanceOf(moment, agent).isDown) return 'down'
  if (mayBeOffline && unreachableSince(moment, agent) !== null) return 'unreachable'
  if (!facts.isActiveInMaster) {
    const state = stateInMaster(moment, 'agent', agent).state ?? ''
    if (state.endsWith('deactivated')) return 'deactivated'
    return state.includes('drain') ? 'draining' : 'registering'
  }
  if (moment.scenario.master.whitelist?.includes(agent) === false) return 'unlisted'
  const scheduler = moment.scenario.frameworks.find(({ id }) => id === framework)
  return scheduler?.kind === 'marathon' && isAvoidedForMaintenance(moment, agent, scheduler) ? 'maintenance' : 'active'
}

function newestPointOf({ trace, ordinal }: TraceMoment, series: Series | undefined) {
  const index = series ? trace.pointIndexAt(series, ordinal) : -1
  if (!series || index < 0) return { point: null, isActive: false }
  const pointId = series.points[index] as number // A series lists only ids; the trace stores the points' bodies.
  const cached = lastParsedPoints.get(series)
  const point = cached?.pointId === pointId ? cached.point : agentPoint(trace, series, index)
  if (cached?.pointId !== pointId) lastParsedPoints.set(series, { pointId, point })
  return { point, isActive: point !== null && series.values[index] === ACTIVE }
}

/** Until the master has recorded the agent, the amounts come from the scenario. */
function amountsOf(spec: AgentSpec, point: AgentPoint | null) {
  if (!point) {
    const used = [...spec.executors, ...spec.tasks].map(({ resources }) => resources).reduce(addResources, NO_RESOURCES)
    return { total: spec.resources, notInUse: subtractResources(spec.resources, used) }
  }
  return getOrAdd(amountsByPoint, point, () => parseAmounts(point))
}

function parseAmounts(point: AgentPoint): AgentFacts['amounts'] {
  const used = Object.values(point.used)
  if (amountsByText.size >= MAX_CACHED_AMOUNTS) amountsByText.clear()
  return getOrAdd(amountsByText, [point.total, ...used].join(' '), () => {
    const total = resourcesOf(point.total)
    return { total, notInUse: subtractResources(total, sumResources(used)) }
  })
}

/** An offer is held if it has gone unanswered, or if its framework is of a kind that keeps all offers. */
function heldOffersOf(moment: TraceMoment, agent: string, point: AgentPoint | null) {
  return Object.entries(point?.offered ?? {}).filter(([framework]) => isHoldingOffer(moment, agent, framework))
}

/** An agent that is about to register with a restarted master. */
export function returningAgent(moment: TraceMoment): string | undefined {
  const unregistered = agentFactsAt(moment).filter(({ mustReregister }) => mustReregister)
  return unregistered.find(({ spec }) => unreachableSince(moment, spec.id) === null)?.spec.id
}

/** Agents that the scenario has started by that time, including those that `addAgent` actions have added. */
export function agentsStartedBy({ scenario, at }: Pick<TraceMoment, 'scenario' | 'at'>): readonly AgentSpec[] {
  const additions = scenario.actions.filter((action) => action.do === 'addAgent').filter(({ atMs }) => atMs <= at)
  return [...scenario.agents.filter(({ startAtMs }) => startAtMs <= at), ...additions.map(addedAgent)]
}

export function siteOf({ id, domain, attributes }: AgentSpec): Site {
  const parsed = Object.entries(attributes).map(([name, text]) => [name, parseAttribute(text)] as const)
  const { region = null, zone = null } = domain ?? {}
  return { hostname: id, region, zone, attributes: Object.fromEntries(parsed) }
}

/** The sites of an app's instances, given the agent of each. An agent with two instances yields its site twice. */
export function sitesOfAgents(moment: TraceMoment, agents: readonly string[] = []): readonly Site[] {
  if (agents.length === 0) return []
  const specs = new Map(agentsStartedBy(moment).map((spec) => [spec.id, spec]))
  return agents.flatMap((agent) => specs.get(agent) ?? []).map(siteOf)
}

/** Whether an agent was marked gone, or was removed by the master and has not restarted. */
export function hasLeftCluster(moment: TraceMoment, agent: string): boolean {
  const state = stateInMaster(moment, 'agent', agent).state ?? ''
  return state === 'gone' || (hasExited(moment, agent) && /^(?:markingGone|gone|removing|removed)/.test(state))
}
