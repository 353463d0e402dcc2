/**
 * One allocation run as a table of agents and frameworks: the grant, or the check that refused; and the next
 * framework.
 */
import { naturalOrder } from '#base/naturalOrder.ts'
import { recordAt } from '#model/trace/decode.ts'
import { RECORD, type AllocationRecord } from '#model/trace/records.ts'
import { orderSeries, shareSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { IntColumn } from '../columns.ts'
import { Ordinals } from '../ordinals.ts'
import { perTrace } from '../perTrace.ts'

const runs = perTrace((trace) => new Ordinals(trace, (i) => trace.type[i] === RECORD.allocation))

/** Ordinals of the allocation runs, ascending. Memoized; rebuilt after a truncation. */
export function allocationRuns(trace: TraceStore): IntColumn {
  return runs(trace).column
}

export interface Decision {
  readonly role: string
  /** Granted resources of all stages, or null if refused. */
  readonly granted: string | null
  /** The check that refused, or null if granted. */
  readonly reason: string | null
}

export interface AllocationTable {
  readonly record: AllocationRecord
  /** Rows and columns, sorted by name with numbers in numeric order. */
  readonly agents: readonly string[]
  readonly frameworks: readonly string[]
  /** Decisions in the order of the run; empty if the allocator did not consider the pair. */
  readonly at: (agent: string, framework: string) => readonly Decision[]
}

export function allocationTable(trace: TraceStore, ordinal: number): AllocationTable | null {
  if (ordinal < 0 || ordinal >= trace.count || trace.type[ordinal] !== RECORD.allocation) return null
  const record = recordAt(trace, ordinal) as AllocationRecord
  const cells = new Map<string, Decision[]>()
  const note = (agent: string, framework: string, decision: Decision): void => {
    const key = JSON.stringify([agent, framework])
    const known = cells.get(key)
    if (known) known.push(decision)
    else cells.set(key, [decision])
  }
  for (const { agent, framework, role, resources } of record.grants)
    note(agent, framework, { role, granted: resources, reason: null })
  for (const { agent, framework, role, reason } of record.refusals)
    note(agent, framework, { role, granted: null, reason })
  const both = [...record.grants, ...record.refusals]
  return {
    record,
    agents: [...new Set(both.map(({ agent }) => agent))].sort(naturalOrder),
    frameworks: [...new Set(both.map(({ framework }) => framework))].sort(naturalOrder),
    at: (agent, framework) => cells.get(JSON.stringify([agent, framework])) ?? [],
  }
}

export interface OrderedFramework {
  readonly framework: string
  readonly share: number
  /**
   * Number of allocations so far: with equal shares, the client with fewer is served first. Source: sorter.hpp,
   * DRFComparator.
   */
  readonly count: number
}

export interface OrderedRole extends Omit<OrderedFramework, 'framework'> {
  readonly role: string
  readonly frameworks: readonly OrderedFramework[]
}

export interface OrderPoint {
  /** Virtual ms. */
  readonly at: number
  readonly ordinal: number
  readonly run: number
  readonly roles: readonly OrderedRole[]
}

/** Order of the sorter over time, newest first; at most `most` points. */
export function orderHistory(trace: TraceStore, ordinal: number, most: number): readonly OrderPoint[] {
  const series = trace.series.get(orderSeries())
  if (!series) return []
  const points: OrderPoint[] = []
  for (let k = trace.pointAt(series, ordinal); k >= 0 && points.length < most; k -= 1) {
    points.push({
      at: series.ats[k] as number,
      ordinal: series.ordinals[k] as number,
      run: series.values[k] as number,
      roles: (trace.pointBody(series, k) ?? []) as readonly OrderedRole[],
    })
  }
  return points
}

function shareNow(trace: TraceStore, name: string, ordinal: number, otherwise: number): number {
  const series = trace.series.get(name)
  const k = series ? trace.pointAt(series, ordinal) : -1
  return series && k >= 0 ? (series.values[k] as number) : otherwise
}

function inOrder<T extends Ranked>(rows: readonly T[], nameOf: (row: T) => string): readonly T[] {
  return rows.toSorted((a, b) => a.share - b.share || a.count - b.count || (nameOf(a) < nameOf(b) ? -1 : 1))
}

/**
 * Order after the last run, with the current shares: resources returned since then are included, but suppressed or
 * revived roles are not. Nested roles keep the order of the last run, because the sorter compares the shares of whole
 * subtrees, which the trace does not have.
 */
export function orderNow(trace: TraceStore, ordinal: number): readonly OrderedRole[] {
  const roles = orderHistory(trace, ordinal, 1)[0]?.roles ?? []
  const fresh = roles.map((row) => ({
    ...row,
    share: shareNow(trace, shareSeries(row.role), ordinal, row.share),
    frameworks: inOrder(
      row.frameworks.map((one) => ({
        ...one,
        share: shareNow(trace, shareSeries(row.role, one.framework), ordinal, one.share),
      })),
      ({ framework }) => framework,
    ),
  }))
  return roles.some(({ role }) => role.includes('/')) ? fresh : inOrder(fresh, ({ role }) => role)
}

export interface Next {
  readonly role: OrderedRole
  readonly framework: OrderedFramework
  /** Criterion for the choice: the only framework; its role's share; its own share; fewer allocations; or the name. */
  readonly because: 'alone' | 'role' | 'share' | 'count' | 'name'
}

/** Framework that the next run considers first, or null if there is none. */
export function whoIsNext(roles: readonly OrderedRole[]): Next | null {
  const taking = roles.filter(({ frameworks }) => frameworks.length > 0)
  const role = taking[0]
  const framework = role?.frameworks[0]
  if (!role || !framework) return null
  const rival = role.frameworks[1]
  if (rival) return { role, framework, because: decides(framework, rival) }
  const other = taking[1]
  if (!other) return { role, framework, because: 'alone' }
  const because = decides(role, other)
  return { role, framework, because: because === 'share' ? 'role' : because }
}

interface Ranked {
  readonly share: number
  readonly count: number
}

function decides(first: Ranked, second: Ranked): 'share' | 'count' | 'name' {
  if (first.share !== second.share) return 'share'
  return first.count === second.count ? 'name' : 'count'
}
