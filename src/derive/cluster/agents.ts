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
import { historyOf } from '../history/history.ts'
import { stepAt } from '../history/steps.ts'
import type { Component } from '../history/types.ts'
import { memoizePerTrace } from '../trace/perTrace.ts'
import { stateInMaster } from '../why/connections.ts'
import { memoizePerMoment, type TraceMoment } from '../trace/moment.ts'
import { agentsStartedBy } from '../why/agentSnapshots.ts'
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

/** Undefined for a normal agent. Only the master's state machine tells `drained` from `draining`. */
function abnormalStatusOf(moment: TraceMoment, { id, steps }: Component): AgentStatus | undefined {
  const states = stepAt(steps, moment.ordinal)?.states
  const status = STATUS_BY_STATE.find(([state]) => states?.includes(state))?.[1]
  return status === 'draining' && stateInMaster(moment, 'agent', id).state?.endsWith('drained') ? 'drained' : status
}

interface CachedAgent {
  /** Undefined until the simulation has recorded a first point for the agent. */
  series: Series | undefined
  /** Index of the point of `series` that `view` shows; -1 before the agent has registered. */
  pointIndex: number
  view: AgentView
}

/** The last view of each agent: most agents do not change between two frames. */
const agentCache = memoizePerTrace(() => new Map<string, CachedAgent>())

function unregisteredView({ id, resources }: AgentSpec): AgentView {
  const total = amountsOf(resources)
  return { id, status: 'joining', total, used: NO_AMOUNTS, unused: total, usedBy: [], offeredTo: [], reservedFor: [] }
}

/** In the scenario's order. An unchanged agent is the same object as in the last call. */
export const agentViews = memoizePerMoment((moment): readonly AgentView[] => {
  const byId = agentCache(moment.trace)
  const history = historyOf(moment)
  return agentsStartedBy(moment).map((spec) => {
    const cached = getOrAdd(byId, spec.id, () => ({ series: undefined, pointIndex: -1, view: unregisteredView(spec) }))
    updateUsage(cached, spec, moment)
    const agentHistory = history.component(spec.id)
    const isActive = cached.series?.values[cached.pointIndex] === 1 // The series' value flags an active agent.
    const usualStatus = isActive ? 'active' : isIgnoredByMaster(moment.scenario, spec) ? 'ignored' : 'joining'
    const status = (agentHistory && abnormalStatusOf(moment, agentHistory)) ?? usualStatus
    if (status !== cached.view.status) cached.view = { ...cached.view, status }
    return cached.view
  })
})

/** Decodes the agent's snapshot at the moment, unless the cached view shows it already. */
function updateUsage(cached: CachedAgent, spec: AgentSpec, { trace, ordinal }: TraceMoment): void {
  cached.series ??= trace.series.get(agentSeries(spec.id))
  if (!cached.series) return
  const pointIndex = trace.pointIndexAt(cached.series, ordinal)
  if (pointIndex === cached.pointIndex) return
  const usage = pointIndex < 0 ? unregisteredView(spec) : parseUsage(trace.pointText(cached.series, pointIndex))
  cached.view = { ...cached.view, ...usage }
  cached.pointIndex = pointIndex
}

const OUT_OF_REACH: ReadonlySet<AgentStatus> = new Set(['cutOff', 'down', 'unreachable', 'maintenance', 'gone'])

/** Returns the agents that count towards the cluster's totals: those that the master can reach. */
export function reachableAgents(agents: readonly AgentView[]): readonly AgentView[] {
  return agents.filter(({ status }) => !OUT_OF_REACH.has(status))
}

function sumByName(all: readonly NamedAmounts[]): NamedAmounts {
  const byName = new Map<string, Amounts[]>()
  for (const parts of all) for (const [name, amounts] of parts) pushTo(byName, name, amounts)
  return [...byName].map(([name, amounts]) => [name, sumAmounts(amounts)] as const).sort(([a], [b]) => (a < b ? -1 : 1))
}

export function sumUsage(agents: readonly Usage[]): Usage {
  const total = sumAmounts(agents.map((agent) => agent.total))
  const used = sumAmounts(agents.map((agent) => agent.used))
  return {
    total,
    used,
    unused: subtractAmounts(total, used),
    usedBy: sumByName(agents.map(({ usedBy }) => usedBy)),
    offeredTo: sumByName(agents.map(({ offeredTo }) => offeredTo)),
    reservedFor: sumByName(agents.map(({ reservedFor }) => reservedFor)),
    heldBackFor: sumByName(agents.map(({ heldBackFor = [] }) => heldBackFor)),
  }
}
