/** The agents at a moment as the master counts them, with their status. Cheap enough for thousands of agents. */
import { resourcesOf, subtractResources } from '#model/resources.ts'
import type { AgentSpec } from '#model/scenario/types.ts'
import { type AgentPoint, agentSeries } from '#model/trace/series.ts'
import type { Series, TraceStore } from '#model/trace/store.ts'
import { linkIndex } from '../why/links.ts'
import { maintenanceOf } from '../why/maintenance.ts'
import { bookedAs, type Moment, stateOf } from '../why/moment.ts'
import { agentsOf } from '../why/rooms.ts'
import { type Amounts, amountsOf, NO_AMOUNTS, parseAmounts, subtractAmounts, sumAmounts } from './amounts.ts'

export type AgentStatus =
  | 'active'
  | 'joining'
  | 'deactivated'
  | 'draining'
  | 'drained'
  | 'cutOff'
  | 'down'
  | 'unreachable'
  | 'maintenance'
  | 'gone'

/** Resources by framework or by role. */
export type Parts = readonly (readonly [name: string, amounts: Amounts])[]

export interface Usage {
  readonly total: Amounts
  readonly used: Amounts
  /** Includes what is on offer. */
  readonly unused: Amounts
  readonly usedBy: Parts
  readonly offeredTo: Parts
  /** Unused resources that are reserved. */
  readonly reservedFor: Parts
}

export interface AgentView extends Usage {
  readonly id: string
  readonly status: AgentStatus
}

function partsOf(texts: Readonly<Record<string, string>>): Parts {
  return Object.entries(texts).map(([name, text]) => [name, parseAmounts(text)])
}

function unusedReservations({ total, used }: AgentPoint): Parts {
  if (!total.includes('(')) return []
  const unused = Object.values(used).reduce(
    (rest, text) => subtractResources(rest, resourcesOf(text)),
    resourcesOf(total),
  )
  const roles = [...new Set(unused.map(({ role }) => role))].filter((role) => role !== '*')
  return roles.map((role) => [role, amountsOf(unused.filter((entry) => entry.role === role))])
}

function usageOf(point: AgentPoint): Usage {
  const [total, usedBy] = [parseAmounts(point.total), partsOf(point.used)]
  const used = sumAmounts(usedBy.map(([, amounts]) => amounts))
  const unused = subtractAmounts(total, used)
  return { total, used, unused, usedBy, offeredTo: partsOf(point.offered), reservedFor: unusedReservations(point) }
}

/** The last decoded point of each agent: most agents do not change between two frames. */
const decoded = new WeakMap<Series, { readonly point: number; readonly usage: Usage }>()

function usageAt(trace: TraceStore, series: Series, k: number): Usage {
  const point = series.points[k] as number
  const known = decoded.get(series)
  if (known?.point === point) return known.usage
  const usage = usageOf(trace.pointBody(series, k) as AgentPoint)
  decoded.set(series, { point, usage })
  return usage
}

/** The master's states of an agent that is not active. */
const BOOKED: readonly (readonly [RegExp, AgentStatus])[] = [
  [/deactivated$/, 'deactivated'],
  [/draining$/, 'draining'],
  [/drained$/, 'drained'],
  [/(?:[uU]nreachable|disconnected)$/, 'unreachable'],
]
const MASTER = ['master']

function statusOf(moment: Moment, id: string, isActive: boolean): AgentStatus {
  const isDown = stateOf(moment, id).state === ''
  const isCut = linkIndex(moment.trace).cutAt([id], MASTER, moment.ordinal) !== null
  if (isActive && !isDown && !isCut) return 'active'
  if (maintenanceOf(moment, id).isDown) return 'maintenance'
  const booked = bookedAs(moment, 'agent', id).state ?? ''
  if (/^(?:markingGone|gone|removing|removed)/.test(booked)) return 'gone'
  if (isDown) return 'down'
  if (isCut) return 'cutOff'
  return BOOKED.find(([pattern]) => pattern.test(booked))?.[1] ?? 'joining'
}

function viewOf(moment: Moment, { id, resources }: AgentSpec): AgentView {
  const { trace, ordinal } = moment
  const series = trace.series.get(agentSeries(id))
  const k = series ? trace.pointAt(series, ordinal) : -1
  if (series && k >= 0)
    return { id, status: statusOf(moment, id, series.values[k] === 1), ...usageAt(trace, series, k) }
  const total = amountsOf(resources)
  const empty = { total, used: NO_AMOUNTS, unused: total, usedBy: [], offeredTo: [], reservedFor: [] }
  return { id, status: statusOf(moment, id, false), ...empty }
}

/** In the scenario's order. */
export function agentViews(moment: Moment): readonly AgentView[] {
  return agentsOf(moment).map((spec) => viewOf(moment, spec))
}

function sumParts(all: readonly Parts[]): Parts {
  const byName = new Map<string, Amounts[]>()
  for (const parts of all) {
    for (const [name, amounts] of parts) {
      if (byName.has(name)) byName.get(name)?.push(amounts)
      else byName.set(name, [amounts])
    }
  }
  return [...byName].map(([name, amounts]) => [name, sumAmounts(amounts)] as const).sort(([a], [b]) => (a < b ? -1 : 1))
}

export function sumUsage(agents: readonly Usage[]): Usage {
  const total = sumAmounts(agents.map((agent) => agent.total))
  const used = sumAmounts(agents.map((agent) => agent.used))
  return {
    total,
    used,
    unused: subtractAmounts(total, used),
    usedBy: sumParts(agents.map(({ usedBy }) => usedBy)),
    offeredTo: sumParts(agents.map(({ offeredTo }) => offeredTo)),
    reservedFor: sumParts(agents.map(({ reservedFor }) => reservedFor)),
  }
}
