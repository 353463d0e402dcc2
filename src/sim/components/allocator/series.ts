/**
 * Writes the allocator's time series to the trace (shares, quotas, filters, suppressed roles), and runs the timers of
 * offer filters. Each active filter has its own series. Large runs set millions of filters, so the names of these
 * series are interned as numbers, and a `FilterFamily` caches what the filters of one framework and role share.
 */
import { getOrAdd, enlargedCopy } from '#base/collections.ts'
import { addToWindow, makeWindow, removeFromWindow, windowValues, type SlidingWindow } from '#base/window.ts'
import {
  filterSeries,
  quotaSeries,
  shareSeries,
  suppressedSeries,
  type FrameworkSharePoint,
  type QuotaPoint,
} from '#model/trace/series.ts'
import type { ArmedFilter } from '../../allocator/frameworks.ts'
import { expireFilter } from '../../allocator/filters.ts'
import { frameworkShare, headroomWithoutOffers, roleShare } from '../../allocator/views.ts'
import type { AllocatorApi, FilterEntry, FilterFamily } from './data.ts'

export function scenarioFrameworkId(api: AllocatorApi, frameworkId: string): string {
  return api.data.names.get(frameworkId) ?? frameworkId
}

/** Marks the shares of a role, and of a framework in it, as possibly changed. */
export function markShareChanged(api: AllocatorApi, role: string, frameworkId: string): void {
  if (!api.recordsSeries) return
  getOrAdd(api.data.dirty, role, () => new Set()).add(frameworkId)
}

/** Marks all shares as possibly changed: after changes of the cluster's total, a weight, or the frameworks. */
export function markAllSharesChanged(api: AllocatorApi): void {
  if (!api.recordsSeries) return
  api.data.sortersChanged = true
  // Visit all leaves: the sorted order omits frameworks that want no offers, whose shares change too.
  for (const { name: role, sorter } of api.data.state.roles)
    for (const framework of sorter?.leaves.keys() ?? []) markShareChanged(api, role, framework)
}

function writeShare(
  api: AllocatorApi,
  series: string,
  share: number,
  body: unknown,
  held: readonly number[] = [],
): void {
  const { shares } = api.data
  const last = shares.get(series)
  if (last?.share === share && held.every((milli, column) => milli === last.held[column])) return
  shares.set(series, { share, held })
  api.recordPoint(series, share, body)
}

export function writeShares(api: AllocatorApi): void {
  const { data } = api
  if (data.dirty.size === 0) return
  for (const [role, frameworks] of data.dirty) {
    const ofRole = roleShare(data.state, role)
    writeShare(api, shareSeries(role), ofRole?.share ?? 0, {
      resource: ofRole?.resource ?? null,
      weight: ofRole?.weight ?? 1,
    })
    for (const id of frameworks) {
      const share = frameworkShare(data.state, id, role)
      const held = data.state.names.map((_, column) => share?.held[column] ?? 0)
      const point: FrameworkSharePoint = {
        resource: share?.resource ?? null,
        held: amountsOf(data.state.names, held),
      }
      writeShare(api, shareSeries(role, scenarioFrameworkId(api, id)), share?.share ?? 0, point, held)
    }
  }
  data.dirty.clear()
}

function amountsOf(names: readonly string[], milli: readonly number[], isListed = (amount: number) => amount > 0) {
  return Object.fromEntries(
    names.flatMap((name, col) => (isListed(milli[col] ?? 0) ? [[name, milli[col] ?? 0] as const] : [])),
  )
}

/** Writes the quotas of the roles and their consumed part, if they changed. */
export function writeQuotas(api: AllocatorApi): void {
  if (!api.recordsSeries) return
  const { state, quotas } = api.data
  for (const { name, quota, reserved, plainHeld, plainLaunched } of state.roles) {
    if (quota === null && !quotas.has(name)) continue
    const consumed = state.names.map((_, col) => (reserved[col] ?? 0) + (plainHeld[col] ?? 0))
    const allocated = state.names.map((_, col) => (reserved[col] ?? 0) + (plainLaunched[col] ?? 0))
    const headroom = state.names.map((_, col) => (quota?.guarantees[col] ? headroomWithoutOffers(state, col) : 0))
    const point: QuotaPoint = {
      guarantees: amountsOf(state.names, quota?.guarantees ?? []),
      limits: quota === null ? {} : amountsOf(state.names, quota.limits, (milli) => milli !== Infinity),
      consumed: amountsOf(state.names, consumed),
      allocated: amountsOf(state.names, allocated),
      headroom: amountsOf(state.names, headroom),
    }
    const text = JSON.stringify(point)
    if (quotas.get(name) === text) continue
    quotas.set(name, text)
    api.recordPoint(quotaSeries(name), 1, point)
  }
}

/** Starts a filter's timer and its series, under the first name (suffix `/0`, `/1`, …) that no active filter uses. */
export function startFilter(api: AllocatorApi, filter: ArmedFilter, resources: string): void {
  const { id, framework, role, agent, untilMs } = filter
  const { data } = api
  let family = familyOf(api, framework, role, 0)
  let series = internSeriesName(api, filter, family)
  for (let n = 1; data.filterNamesInUse[series] === 1; n += 1) {
    family = familyOf(api, framework, role, n)
    series = internSeriesName(api, filter, family)
  }
  const { runs: run } = data.state
  const entry: FilterEntry = {
    type: 'filter',
    id,
    framework,
    series,
    role,
    agent,
    resources,
    run,
    timer: null,
    number: -1,
  }
  entry.number = addToWindow(family.filters, entry)
  if (series >= data.filterNamesInUse.length)
    data.filterNamesInUse = enlargedCopy(data.filterNamesInUse, Math.max(1024, 2 * series))
  data.filterNamesInUse[series] = 1
  if (api.recordsSeries) api.recordPoint(series, untilMs, { framework: family.name, role, agent, resources, untilMs })
  entry.timer = api.bulk.arm(series, untilMs - api.now, entry)
}

/** Interned name of a filter's series. Names are interned by agent, because there are too many to look up by text. */
function internSeriesName(api: AllocatorApi, { agent, row }: ArmedFilter, { names, start, end }: FilterFamily): number {
  const index = internAgentName(api, row, agent)
  const known = api.bulk.nameNumber(names, index)
  return known >= 0 ? known : api.bulk.addName(names, index, `${start}${agent}${end}`)
}

/** Names and filters of a framework in a role. `n` distinguishes filters of the same framework, role and agent. */
function familyOf(api: AllocatorApi, framework: string, role: string, n: number): FilterFamily {
  const { data } = api
  const known = data.family
  if (known !== null && known.framework === framework && known.role === role && known.n === n) return known
  const name = scenarioFrameworkId(api, framework)
  const end = `/${n}`
  // A series is named `start` + agent + `end`. `names` is the key under which the family's names are interned.
  const start = filterSeries(name, role, '', n).slice(0, -end.length)
  const names = n === 0 ? start : `${start}${end}`
  data.family = { framework, name, role, filters: filtersOf(api, framework), n, start, end, names }
  return data.family
}

function internAgentName(api: AllocatorApi, row: number, name: string): number {
  const { names, numbers } = api.data.labels
  if (names[row] !== name) {
    names[row] = name
    numbers[row] = api.intern(name)
  }
  return numbers[row] as number
}

function filtersOf({ data: { filters } }: AllocatorApi, frameworkId: string): SlidingWindow<FilterEntry> {
  return getOrAdd(filters, frameworkId, () => makeWindow())
}

/** Removes an expired filter. */
export function endFilter(api: AllocatorApi, entry: FilterEntry): void {
  if (entry.number < 0) return
  unregisterFilter(api, filtersOf(api, entry.framework), entry)
  expireFilter(api.data.state, entry.id)
  api.recordPoint(entry.series, 0)
}

function unregisterFilter({ data }: AllocatorApi, own: SlidingWindow<FilterEntry>, entry: FilterEntry): void {
  removeFromWindow(own, entry.number)
  entry.number = -1
  data.filterNamesInUse[entry.series] = 0
}

/**
 * Removes filters that the allocator dropped before they expired. Their timers are cancelled, as in Mesos.
 * Source: hierarchical.cpp, ~RefusedOfferFilter.
 */
export function dropFilters(api: AllocatorApi, frameworkId: string, isDropped: (filter: FilterEntry) => boolean): void {
  const own = api.data.filters.get(frameworkId)
  if (!own) return
  for (const entry of windowValues(own)) {
    if (!isDropped(entry)) continue
    unregisterFilter(api, own, entry)
    if (entry.timer) api.bulk.cancel(entry.timer)
    api.recordPoint(entry.series, 0)
  }
}

/** Removes all filters of a removed framework. */
export function forgetFilters(api: AllocatorApi, frameworkId: string): void {
  dropFilters(api, frameworkId, () => true)
  api.data.filters.delete(frameworkId)
  api.data.family = null
}

export function dropAgentFilters(api: AllocatorApi, agent: string): void {
  for (const id of api.data.filters.keys()) dropFilters(api, id, (filter) => filter.agent === agent)
}

export function writeSuppressed(api: AllocatorApi, frameworkId: string, role: string, suppressed: boolean): void {
  api.recordPoint(suppressedSeries(scenarioFrameworkId(api, frameworkId), role), suppressed ? 1 : 0)
}
