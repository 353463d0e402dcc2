/** Effect of quotas on a role: its own limit, and the resources held back for the guarantees of others. */
import { formatMilli, quantities, type Resources, resourcesOf } from '#model/resources.ts'
import { type QuotaPoint, quotaSeries } from '#model/trace/series.ts'
import { SCALARS } from '#model/shortages.ts'
import type { Demand } from './demand.ts'
import type { Cause } from './connections.ts'
import { memoizePerMoment, type TraceMoment } from '../trace/moment.ts'
import type { AgentSnapshot } from './agentSnapshots.ts'

const PREFIX = quotaSeries('')

/** Quotas of all roles that have one. */
export const quotasAt = memoizePerMoment(({ trace, ordinal }): ReadonlyMap<string, QuotaPoint> => {
  const found = new Map<string, QuotaPoint>()
  for (const [name, series] of trace.series) {
    if (!name.startsWith(PREFIX)) continue
    const k = trace.pointAt(series, ordinal)
    if (k >= 0) found.set(name.slice(PREFIX.length), trace.pointBody(series, k) as QuotaPoint)
  }
  return found
})

/** The quota that prevents a framework from being offered suitable resources in a role, or null. */
export type QuotaCheck = (role: string, demand: Demand, free: Resources) => Cause | null

function unreserved(resources: Resources): ReadonlyMap<string, number> {
  return quantities(resources.filter(({ role }) => role === '*'))
}

/** `candidates`: all agents. Offers to the framework itself do not count as used. */
export function makeQuotaCheck(moment: TraceMoment, candidates: readonly AgentSnapshot[]): QuotaCheck {
  const quotas = quotasAt(moment)
  const own = unreserved(quotas.size === 0 ? [] : candidates.flatMap(({ offered }) => resourcesOf(offered)))
  const spare = (name: string): number =>
    candidates.reduce((sum, { unused }) => sum + (unreserved(unused).get(name) ?? 0), 0)
  const owed = (role: string, name: string): readonly (readonly [string, number])[] =>
    [...quotas].flatMap(([other, { guarantees, consumed }]) => {
      const missing = (guarantees[name] ?? 0) - (consumed[name] ?? 0)
      return other === role || missing <= 0 ? [] : [[other, missing] as const]
    })
  return (role, { scalars }, free) => {
    if (quotas.size === 0) return null
    const reserved = quantities(free.filter((entry) => entry.role !== '*'))
    const quota = quotas.get(role)
    for (const name of SCALARS) {
      const need = scalars[name] - (reserved.get(name) ?? 0)
      if (need <= 0) continue
      const limit = quota?.limits[name] ?? Infinity
      const used = Math.max(0, (quota?.consumed[name] ?? 0) - (own.get(name) ?? 0))
      const common = { role, resource: name, needed: formatMilli(scalars[name]) }
      if (limit - used < need) {
        const facts = { ...common, limit: formatMilli(limit), used: formatMilli(used) }
        return { why: 'QuotaLimit', facts: need > limit ? { ...facts, how: 'large' } : facts }
      }
      const owners = owed(role, name)
      const [kept, others] = [owners.reduce((sum, [, milli]) => sum + milli, 0), owners.map(([id]) => id).join(', ')]
      if (kept > 0 && spare(name) - kept < need)
        return { why: 'Headroom', facts: { ...common, kept: formatMilli(kept), others } }
    }
    return null
  }
}
