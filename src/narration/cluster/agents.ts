/**
 * Lists the agents at a playback position (`moment`), from two sources:
 * - Their resources come from the trace, which has a time series for each agent. A point of it is a snapshot of the
 *   master's accounts, in strings such as `cpus:4;mem:8192`.
 * - Their status comes from the run's history, in which each step of an agent lists what is wrong with it (`states`).
 */
import { getOrAdd, pushTo } from '#base/collections.ts'
import { resourcesOf, subtractResources } from '#model/resources.ts'
import { isIgnoredByMaster } from '#model/scenario/domains.ts'
import type { AgentSpec } from '#model/scenario/types.ts'
import { type AgentPoint, agentSeries } from '#model/trace/series.ts'
import type { Series } from '#model/trace/store.ts'
import { historyOf } from '#facts/history/history.ts'
import { stepAt } from '#facts/history/steps.ts'
import type { Component } from '#facts/history/types.ts'
import { memoizePerTrace } from '#facts/trace/perTrace.ts'
import { stateInMaster } from '#facts/why/connections.ts'
import { memoizePerMoment, type TraceMoment } from '#facts/trace/moment.ts'
import { agentsStartedBy } from '#facts/why/agentSnapshots.ts'
import { type Amounts, amountsOf, NO_AMOUNTS, parseAmounts, subtractAmounts, sumAmounts } from './amounts.ts'

export type AgentStatus = 'active' | 'joining' | 'ignored' | 'drained' | (typeof STATUS_BY_STATE)[number][1]

/** Resources by framework or by role. */
export type NamedAmounts = readonly (readonly [name: string, amounts: Amounts])[]

export interface Usage {
  readonly total: Amounts
  readonly used: Amounts
  /** Not used by tasks or executors, so it includes what is on offer. */
  readonly unused: Amounts
  readonly usedBy: NamedAmounts
  readonly offeredTo: NamedAmounts
  /** Unused resources that are reserved. */
  readonly reservedFor: NamedAmounts
  /** Unused resources that are held back for a role's quota guarantee. Only `withHeadroom` sets them. */
  readonly heldBackFor?: NamedAmounts
}

export interface AgentView extends Usage {
  readonly id: string
  readonly status: AgentStatus
}

function parseAmountsByName(texts: Readonly<Record<string, string>>): NamedAmounts {
  return Object.entries(texts).map(([name, text]) => [name, parseAmounts(text)])
}

function unusedReservations({ total, used }: AgentPoint): NamedAmounts {
  // A reserved resource has its role in parentheses, as in `cpus(web):2`.
  if (!total.includes('(')) return []
  const unused = Object.values(used).reduce(
    (rest, text) => subtractResources(rest, resourcesOf(text)),
    resourcesOf(total),
  )
  const roles = [...new Set(unused.map(({ role }) => role))].filter((role) => role !== '*')
  return roles.map((role) => [role, amountsOf(unused.filter((entry) => entry.role === role))])
}

function usageOf(point: AgentPoint): Usage {
  const [total, usedBy] = [parseAmounts(point.total), parseAmountsByName(point.used)]
  const used = sumAmounts(usedBy.map(([, amounts]) => amounts))
  const unused = subtractAmounts(total, used)
  return {
    total,
    used,
    unused,
    usedBy,
    offeredTo: parseAmountsByName(point.offered),
    reservedFor: unusedReservations(point),
  }
}

const MAX_PARSED = 2000
const parsed = new Map<string, Usage>()

/** Cached, because one round of offers gives thousands of equal agents the same few snapshots. */
function parseUsage(text: string): Usage {
  if (parsed.size > MAX_PARSED) parsed.clear()
  return getOrAdd(parsed, text, () => usageOf(JSON.parse(text) as AgentPoint))
}

/** Pairs of [state in the history, status to show]. An agent can be in several states; the first listed here wins. */
const STATUS_BY_STATE = [
  ['maintenance', 'maintenance'],
  ['removed', 'gone'],
  ['down', 'down'],
  ['cutOff', 'cutOff'],
  ['deactivated', 'deactivated'],
  ['draining', 'draining'],
  ['unreachable', 'unreachable'],
  ['disconnected', 'unreachable'],
] as const

/** Only the master's state machine tells `drained` from `draining`. */
export function isDrained(moment: TraceMoment, id: string): boolean {
  return stateInMaster(moment, 'agent', id).state?.endsWith('drained') ?? false
}

/** Undefined for a normal agent. */
function abnormalStatusOf(moment: TraceMoment, { id, steps }: Component): AgentStatus | undefined {
  const states = stepAt(steps, moment.ordinal)?.states
  const status = STATUS_BY_STATE.find(([state]) => states?.includes(state))?.[1]
  return status === 'draining' && isDrained(moment, id) ? 'drained' : status
}

interface CachedAgent {
  /** Undefined until the simulation has recorded a first point for the agent. */
  series: Series | undefined
  /** Index of the point of `series` that `view` shows; -1 before the agent has registered. */
  pointIndex: number
  view: AgentView
  /** The view holds from this record up to, but not including, `untilOrdinal`. */
  fromOrdinal: number
  untilOrdinal: number
}

/** The last view of each agent: most agents do not change between two frames. */
const agentCache = memoizePerTrace(() => ({ agents: [] as CachedAgent[], views: [] as readonly AgentView[] }))

function viewOf(id: string, status: AgentStatus, usage: Usage): AgentView {
  const { total, used, unused, usedBy, offeredTo, reservedFor } = usage
  return { id, status, total, used, unused, usedBy, offeredTo, reservedFor }
}

function unregisteredUsage({ resources }: AgentSpec): Usage {
  const total = amountsOf(resources)
  return { total, used: NO_AMOUNTS, unused: total, usedBy: [], offeredTo: [], reservedFor: [] }
}

function newCachedAgent(spec: AgentSpec): CachedAgent {
  const view = viewOf(spec.id, 'joining', unregisteredUsage(spec))
  return { series: undefined, pointIndex: -1, view, fromOrdinal: 0, untilOrdinal: 0 }
}

/** In the scenario's order. An unchanged agent is the same object as in the last call, and so is an unchanged list. */
export const agentViews = memoizePerMoment((moment): readonly AgentView[] => {
  const cache = agentCache(moment.trace)
  const history = historyOf(moment)
  const views = agentsStartedBy(moment).map((spec, i) => {
    let cached = cache.agents[i]
    if (cached?.view.id !== spec.id) cached = cache.agents[i] = newCachedAgent(spec)
    if (moment.ordinal < cached.fromOrdinal || moment.ordinal >= cached.untilOrdinal)
      update(cached, spec, history.component(spec.id), moment)
    return cached.view
  })
  if (views.length !== cache.views.length || views.some((view, i) => view !== cache.views[i])) cache.views = views
  return cache.views
})

function update(cached: CachedAgent, spec: AgentSpec, agentHistory: Component | undefined, moment: TraceMoment): void {
  const { trace, scenario, ordinal } = moment
  const series = (cached.series ??= trace.series.get(agentSeries(spec.id)))
  const pointIndex = series ? trace.pointIndexAt(series, ordinal) : -1
  const isActive = series?.values[pointIndex] === 1 // The series' value flags an active agent.
  const abnormalStatus = agentHistory && abnormalStatusOf(moment, agentHistory)
  const status = abnormalStatus ?? (isActive ? 'active' : isIgnoredByMaster(scenario, spec) ? 'ignored' : 'joining')
  if (pointIndex !== cached.pointIndex || status !== cached.view.status) {
    const usage = series && pointIndex >= 0 ? parseUsage(trace.pointText(series, pointIndex)) : unregisteredUsage(spec)
    cached.view = viewOf(spec.id, status, usage)
  }
  cached.pointIndex = pointIndex
  cached.fromOrdinal = ordinal
  // An abnormal status can change without a step or a point, as when a drain ends.
  cached.untilOrdinal = abnormalStatus
    ? ordinal
    : Math.min(
        series?.ordinals[pointIndex + 1] ?? trace.count,
        agentHistory?.steps.find((step) => step.ordinal > ordinal)?.ordinal ?? trace.count,
      )
}

const OUT_OF_REACH: ReadonlySet<AgentStatus> = new Set(['cutOff', 'down', 'unreachable', 'maintenance', 'gone'])

/** Returns the agents that count towards the cluster's totals: those that the master can reach. */
export function reachableAgents(agents: readonly AgentView[]): readonly AgentView[] {
  return agents.filter(({ status }) => !OUT_OF_REACH.has(status))
}

function sumByName(agents: readonly Usage[], partsOf: (agent: Usage) => NamedAmounts | undefined): NamedAmounts {
  const byName = new Map<string, Amounts[]>()
  const add = (part: NamedAmounts[number]): void => pushTo(byName, part[0], part[1])
  agents.forEach((agent) => partsOf(agent)?.forEach(add))
  return [...byName].map(([name, amounts]) => [name, sumAmounts(amounts)] as const).sort(([a], [b]) => (a < b ? -1 : 1))
}

export function sumUsage(agents: readonly Usage[]): Usage {
  const total = sumAmounts(agents.map((agent) => agent.total))
  const used = sumAmounts(agents.map((agent) => agent.used))
  return {
    total,
    used,
    unused: subtractAmounts(total, used),
    usedBy: sumByName(agents, ({ usedBy }) => usedBy),
    offeredTo: sumByName(agents, ({ offeredTo }) => offeredTo),
    reservedFor: sumByName(agents, ({ reservedFor }) => reservedFor),
    heldBackFor: sumByName(agents, ({ heldBackFor }) => heldBackFor),
  }
}
