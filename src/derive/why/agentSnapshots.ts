/**
 * Reads from the trace what each agent has free at a moment, and whether it is available to a framework. The master
 * records an `AgentPoint` at every change of an agent. `search.ts` tests these snapshots for room.
 */
import { getOrAdd } from '#base/collections.ts'
import { parseAttribute, type Site } from '#model/marathon/constraints.ts'
import type { AgentAvailability } from '#model/whyFacts.ts'
import { addResources, NO_RESOURCES, type Resources, resourcesOf, subtractResources } from '#model/resources.ts'
import { addedAgent } from '#model/scenario/action.ts'
import type { AgentSpec } from '#model/scenario/types.ts'
import { agentSeries, type AgentPoint } from '#model/trace/series.ts'
import type { Series } from '#model/trace/store.ts'
import { isAvoided, maintenanceOf } from './maintenance.ts'
import { frameworksNotAnswering, offerHoardingFrameworks } from './offerHistory.ts'
import { stateInMaster, hasExited, unreachableSince } from './connections.ts'
import { memoizePerMoment, type TraceMoment } from '../trace/moment.ts'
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
  readonly holders: readonly string[]
  /** Resources offered to the framework itself; they count as free. */
  readonly offeredToSelf: string
  /** Resources of tasks and executors, by framework. */
  readonly used: AgentPoint['used']
  /** What Marathon's constraints test: hostname, region, zone and attributes. */
  readonly site: Site
  /** False until the agent registers for the first time. */
  readonly hasRegistered: boolean
}

/** The agents in the scenario's order. With 'alsoRegistering', agents that are still registering count as active. */
export const agentSnapshots = memoizePerMoment((moment, framework: string, scope: 'registered' | 'alsoRegistering') =>
  usagesAt(moment).flatMap((usage) => {
    const availability = availabilityOf(moment, usage, framework)
    if (availability === null && scope === 'registered') return []
    return snapshotOf(usage, framework, availability ?? 'active')
  }),
)

/** The part of a snapshot that is the same for all frameworks. */
type Usage = ReturnType<typeof usagesAt>[number]

const usagesAt = memoizePerMoment((moment) => {
  const history = historyOf(moment)
  // The history has a component only from its first outage on. If it has no abnormal `states` now, it is back.
  const hasMasterRestarted = stepAt(history.component('master')?.steps ?? [], moment.ordinal)?.states.length === 0
  return agentsStartedBy(moment).flatMap((spec) => {
    const agent = spec.id
    const hadOutage = history.component(agent) !== undefined
    // An agent that has left for maintenance stays in the list, so that it can be reported as 'down'.
    if (hadOutage && hasLeftCluster(moment, agent) && !maintenanceOf(moment, agent).isDown) return []
    const mustReregister = hasMasterRestarted && !stateInMaster(moment, 'agent', agent).state?.startsWith('registered')
    const { point, isActive } = masterRecordOf(moment, agent)
    return {
      agent,
      point,
      hadOutage,
      mustReregister,
      isActiveInMaster: isActive && !mustReregister,
      heldOffers: heldOffersOf(moment, agent, point),
      site: getOrAdd(siteBySpec, spec, () => siteOf(spec)),
      amounts: amountsOf(spec, point),
    }
  })
})

function snapshotOf(usage: Usage, framework: string, availability: AgentAvailability): AgentSnapshot {
  const { agent, point, amounts, heldOffers, site } = usage
  const heldByOthers = heldOffers.filter(([holder]) => holder !== framework)
  const held = sumResources(heldByOthers.map(([, resources]) => resources))
  return {
    agent,
    availability,
    total: amounts.total,
    freeInAnyRole: held.length === 0 ? amounts.notInUse : subtractResources(amounts.notInUse, held),
    held,
    holders: heldByOthers.map(([holder]) => holder),
    offeredToSelf: point?.offered[framework] ?? '',
    used: point?.used ?? {},
    hasRegistered: point !== null,
    site,
  }
}

function sumResources(texts: readonly string[]): Resources {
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
  const { region = null, zone = null } = domain ?? {}
  return { hostname: id, region, zone, attributes: Object.fromEntries(parsed) }
}

/** An agent that is listed twice yields its site twice. */
export function sitesOfAgents(moment: TraceMoment, agents: readonly string[] = []): readonly Site[] {
  const specs = new Map(agents.length === 0 ? [] : agentsStartedBy(moment).map((spec) => [spec.id, spec]))
  return agents.flatMap((agent) => specs.get(agent) ?? []).map(siteOf)
}

/** Whether an agent was marked gone, or was removed by the master and has not restarted. */
export function hasLeftCluster(moment: TraceMoment, agent: string): boolean {
  const state = stateInMaster(moment, 'agent', agent).state ?? ''
  return state === 'gone' || (hasExited(moment, agent) && /^(?:markingGone|gone|removing|removed)/.test(state))
}

/** Null while the agent is registering. */
function availabilityOf(moment: TraceMoment, usage: Usage, framework: string): AgentAvailability | null {
  const { agent, isActiveInMaster, hadOutage } = usage
  const mayBeAway = hadOutage || !isActiveInMaster // Spares most agents of a large cluster the next two look-ups.
  if (mayBeAway && maintenanceOf(moment, agent).isDown) return 'down'
  if (mayBeAway && unreachableSince(moment, agent) !== null) return 'unreachable'
  if (!isActiveInMaster) {
    const state = stateInMaster(moment, 'agent', agent).state ?? ''
    if (state.endsWith('deactivated')) return 'deactivated'
    return state.includes('drain') ? 'draining' : null
  }
  if (moment.scenario.master.whitelist?.includes(agent) === false) return 'unlisted'
  const spec = moment.scenario.frameworks.find(({ id }) => id === framework)
  return spec?.kind === 'marathon' && isAvoided(moment, agent, spec) ? 'maintenance' : 'active'
}

// Caches: most agents are alike, and most are the same at the next moment.
const lastParsed = new WeakMap<Series, { readonly id: number | undefined; readonly point: AgentPoint | null }>()
const siteBySpec = new WeakMap<AgentSpec, Site>()
const amountsByText = new Map<string, { readonly total: Resources; readonly notInUse: Resources }>()
const MAX_CACHED_AMOUNTS = 20_000

/** The value of an agent's series while the agent is active in the master. */
const ACTIVE = 1

/** The master's newest record of an agent. `point` is null before its first registration. */
function masterRecordOf({ trace, ordinal }: TraceMoment, agent: string) {
  const series = trace.series.get(agentSeries(agent))
  const index = series ? trace.pointAt(series, ordinal) : -1
  if (!series || index < 0) return { point: null, isActive: false }
  const id = series.points[index]
  if (lastParsed.get(series)?.id !== id)
    lastParsed.set(series, { id, point: trace.pointBody(series, index) as AgentPoint | null })
  const point = lastParsed.get(series)?.point ?? null
  return { point, isActive: point !== null && series.values[index] === ACTIVE }
}

/** Until the master has recorded the agent, the amounts come from the scenario. */
function amountsOf(spec: AgentSpec, point: AgentPoint | null) {
  if (!point) {
    const used = [...spec.executors, ...spec.tasks].map(({ resources }) => resources).reduce(addResources, NO_RESOURCES)
    return { total: spec.resources, notInUse: subtractResources(spec.resources, used) }
  }
  const used = Object.values(point.used)
  if (amountsByText.size >= MAX_CACHED_AMOUNTS) amountsByText.clear()
  return getOrAdd(amountsByText, [point.total, ...used].join(' '), () => {
    const total = resourcesOf(point.total)
    return { total, notInUse: subtractResources(total, sumResources(used)) }
  })
}

/** Minimum age of an offer that counts as held; most frameworks answer at once. */
const ANSWER_MS = 100

/** Pairs of framework and resources. The offers of a framework that keeps all offers count as held from the start. */
function heldOffersOf(moment: TraceMoment, agent: string, point: AgentPoint | null) {
  const offers = Object.entries(point?.offered ?? {})
  if (offers.length === 0) return offers
  const holders = [...frameworksNotAnswering(moment, agent, ANSWER_MS), ...offerHoardingFrameworks(moment)]
  return offers.filter(([framework]) => holders.includes(framework))
}

/** An agent that is about to register with a restarted master. */
export function returningAgent(moment: TraceMoment): string | undefined {
  return usagesAt(moment).find((usage) => usage.mustReregister && unreachableSince(moment, usage.agent) === null)?.agent
}
