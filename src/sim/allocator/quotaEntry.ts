/** Consumed quota and required headroom during one run. Source: hierarchical.cpp, __generateOffers. */
import type { Resources } from '#model/resources.ts'
import type { AllocatorState } from './state.ts'
import type { Quota } from './tables.ts'
import type { Candidate, QuotaEntry, Visit } from './visit.ts'

/** Difference, at least 0. Source: resource_quantities.cpp. */
function minus(from: readonly number[], taken: readonly number[], width: number): number[] {
  const rest: number[] = []
  for (let s = 0; s < width; s += 1) rest.push(Math.max(0, (from[s] ?? 0) - (taken[s] ?? 0)))
  return rest
}

function plus(a: readonly number[], b: readonly number[], width: number): number[] {
  const sums: number[] = []
  for (let s = 0; s < width; s += 1) sums.push((a[s] ?? 0) + (b[s] ?? 0))
  return sums
}

/** Like all vectors here, the result has one element per scalar resource name, in thousandths. */
function freeRevocable(state: AllocatorState): number[] {
  const sums: number[] = []
  for (const rest of state.agents.freeRest) {
    for (const resource of rest as Resources) {
      const column = resource.revocable ? state.columns.get(resource.name) : undefined
      if (column !== undefined) sums[column] = (sums[column] ?? 0) + resource.milli
    }
  }
  return sums
}

/** Free resources that can serve guarantees: the total minus held, unheld reserved, and free revocable ones. */
function availableHeadroom(state: AllocatorState): number[] {
  const { width, totals, roleSorter, reserved, reservedHeld } = state
  const free = minus(totals.milli, roleSorter.root.alloc, width)
  return minus(minus(free, minus(reserved, reservedHeld, width), width), freeRevocable(state), width)
}

/**
 * Creates the quota state of a run. Consumed quota: reservations for the role and the roles below it, plus unreserved
 * resources held there.
 */
export function makeQuotaEntry(state: AllocatorState): QuotaEntry {
  const { width } = state
  const consumed = new Map<number, number[]>()
  let required: number[] = minus([], [], width)
  state.roles.forEach((role, row) => {
    if (role.quota === null) return
    const sums = plus(role.reserved, role.plainHeld, width)
    consumed.set(row, sums)
    required = plus(required, minus(role.quota.guarantees, sums, width), width)
  })
  const isRequired = required.some((milli) => milli > 0)
  return { consumed, required, available: isRequired ? availableHeadroom(state) : [], isRequired }
}

/** Computes into `visit.unmet` the resources that the role's guarantee still lacks. Returns false if it lacks none. */
export function unmetGuarantee(visit: Visit, role: number, quota: Quota | null): boolean {
  const consumed = visit.entry.consumed.get(role) ?? []
  let lacks = false
  for (let s = 0; s < visit.unmet.length; s += 1) {
    const milli = Math.max(0, (quota?.guarantees[s] ?? 0) - (consumed[s] ?? 0))
    visit.unmet[s] = milli
    if (milli > 0) lacks = true
  }
  return lacks
}

/**
 * Counts a grant. In stage 2 only grants to a role with its own quota count as consumed: those to roles below it count
 * from the next run on. Source: hierarchical.cpp, __generateOffers.
 */
export function recordGrant(visit: Visit, candidate: Candidate): void {
  const { entry } = visit
  const consumed = entry.consumed.get(visit.role)
  for (let s = 0; s < candidate.plain.length; s += 1) {
    const given = candidate.plain[s] as number
    if (consumed) consumed[s] = (consumed[s] ?? 0) + given
    if (!entry.isRequired) continue
    entry.available[s] = Math.max(0, (entry.available[s] ?? 0) - given)
    if (visit.stage === 1)
      entry.required[s] = Math.max(0, (entry.required[s] ?? 0) - (candidate.guaranteed[s] as number))
  }
  if (visit.stage === 1) entry.isRequired = entry.required.some((milli) => milli > 0)
}
