/**
 * Writes the allocator's time series to the trace: DRF shares, quotas and suppressed roles. The allocator keeps amounts
 * as arrays of thousandths (`milli`), with one column for each resource name in `state.names`.
 */
import { getOrAdd } from '#base/collections.ts'
import {
  quotaSeries,
  shareSeries,
  suppressedSeries,
  type FrameworkSharePoint,
  type QuotaPoint,
} from '#model/trace/series.ts'
import { frameworkShare, headroomWithoutOffers, roleShare } from '../../allocator/views.ts'
import type { AllocatorApi } from './data.ts'

export function scenarioFrameworkId(api: AllocatorApi, frameworkId: string): string {
  return api.data.scenarioIdByFramework.get(frameworkId) ?? frameworkId
}

/** Marks the shares of a role, and of a framework in it, as possibly changed. */
export function markShareChanged(api: AllocatorApi, role: string, frameworkId: string): void {
  if (api.recordsSeries) getOrAdd(api.data.changedShares, role, () => new Set()).add(frameworkId)
}

/** Marks all shares as possibly changed: after changes of the cluster's total, a weight, or the frameworks. */
export function markAllSharesChanged(api: AllocatorApi): void {
  if (!api.recordsSeries) return
  api.data.sortersChanged = true // Makes `sorters.ts` record the DRF order again.
  // Visit all leaves: the sorted order omits frameworks that want no offers, whose shares change too.
  for (const { name: role, sorter } of api.data.state.roles)
    for (const framework of sorter?.leaves.keys() ?? []) markShareChanged(api, role, framework)
}

/** Writes a point, unless the share and the held amounts are those of the series' last point. */
function writeShare(
  api: AllocatorApi,
  series: string,
  share: number,
  body: unknown,
  held: readonly number[] = [],
): void {
  const { writtenShares } = api.data
  const last = writtenShares.get(series)
  if (last?.share === share && held.every((milli, column) => milli === last.held[column])) return
  writtenShares.set(series, { share, held })
  api.recordPoint(series, share, body)
}

export function writeShares(api: AllocatorApi): void {
  const { data } = api
  if (data.changedShares.size === 0) return
  for (const [role, frameworks] of data.changedShares) {
    const { share = 0, resource = null, weight = 1 } = roleShare(data.state, role) ?? {}
    writeShare(api, shareSeries(role), share, { resource, weight })
    for (const id of frameworks) {
      const ofFramework = frameworkShare(data.state, id, role)
      const held = data.state.names.map((_, column) => ofFramework?.held[column] ?? 0)
      const point: FrameworkSharePoint = {
        resource: ofFramework?.resource ?? null,
        held: amountsOf(data.state.names, held),
      }
      writeShare(api, shareSeries(role, scenarioFrameworkId(api, id)), ofFramework?.share ?? 0, point, held)
    }
  }
  data.changedShares.clear()
}

/** Converts columns to amounts by name: `['cpus', 'mem']` and `[500, 0]` give `{ cpus: 500 }`. */
function amountsOf(names: readonly string[], milli: readonly number[], isListed = (amount: number) => amount > 0) {
  return Object.fromEntries(
    names.flatMap((name, column) => (isListed(milli[column] ?? 0) ? [[name, milli[column] ?? 0] as const] : [])),
  )
}

/** Writes the quotas of the roles and their consumed part, if they changed. */
export function writeQuotas(api: AllocatorApi): void {
  if (!api.recordsSeries) return
  const { state, writtenQuotas } = api.data
  for (const { name, quota, reserved, unreservedHeld, launchedInSubtree } of state.roles) {
    if (quota === null && !writtenQuotas.has(name)) continue
    // Both sums are reservations plus unreserved resources. `consumed` includes open offers, and `allocated` does not.
    const consumed = state.names.map((_, column) => (reserved[column] ?? 0) + (unreservedHeld[column] ?? 0))
    const allocated = state.names.map((_, column) => (reserved[column] ?? 0) + (launchedInSubtree[column] ?? 0))
    const headroom = state.names.map((_, column) =>
      quota?.guarantees[column] ? headroomWithoutOffers(state, column) : 0,
    )
    const point: QuotaPoint = {
      guarantees: amountsOf(state.names, quota?.guarantees ?? []),
      limits: quota === null ? {} : amountsOf(state.names, quota.limits, (milli) => milli !== Infinity),
      consumed: amountsOf(state.names, consumed),
      allocated: amountsOf(state.names, allocated),
      headroom: amountsOf(state.names, headroom),
    }
    const text = JSON.stringify(point)
    if (writtenQuotas.get(name) === text) continue
    writtenQuotas.set(name, text)
    api.recordPoint(quotaSeries(name), 1, point) // Only the body matters, not the numeric value.
  }
}

export function writeSuppressed(api: AllocatorApi, frameworkId: string, role: string, suppressed: boolean): void {
  api.recordPoint(suppressedSeries(scenarioFrameworkId(api, frameworkId), role), suppressed ? 1 : 0)
}
