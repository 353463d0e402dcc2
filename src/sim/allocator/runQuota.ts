/**
 * Keeps the quota accounts during one allocation run. Stage 1 of a run serves quota guarantees, and stage 2 fair
 * shares. A `Visit` holds the stage, agent and role that the run is working on.
 *
 * Headroom is what must stay free so that all guarantees can still be met. If a role is guaranteed 10 CPUs and consumes
 * 4, the required headroom is 6. With 8 unreserved CPUs free (the available headroom), others can get only 2.
 *
 * Amounts are arrays of thousandths with `width` columns, one for each resource name. "Held" means offered or in use.
 * "Plain" resources are unreserved, non-revocable scalars. A role is identified by its index in `state.roles`.
 * Source: hierarchical.cpp, __generateOffers.
 */
import type { AllocatorState } from './state.ts'
import type { Quota } from './tables.ts'
import type { CandidateOffer, RunQuotaState, Visit } from './visit.ts'

/** Difference, at least 0. Source: resource_quantities.cpp. */
function minus(from: readonly number[], taken: readonly number[], width: number): number[] {
  return Array.from({ length: width }, (_, col) => Math.max(0, (from[col] ?? 0) - (taken[col] ?? 0)))
}

function plus(a: readonly number[], b: readonly number[], width: number): number[] {
  return Array.from({ length: width }, (_, col) => (a[col] ?? 0) + (b[col] ?? 0))
}

/** Sums the free revocable resources of all agents. `freeRest` has each agent's free resources that are not plain. */
function freeRevocable(state: AllocatorState): number[] {
  const sums: number[] = []
  for (const rest of state.agents.freeRest) {
    for (const resource of rest) {
      const column = resource.revocable ? state.columns.get(resource.name) : undefined
      if (column !== undefined) sums[column] = (sums[column] ?? 0) + resource.milli
    }
  }
  return sums
}

/** The free resources that can serve any role's guarantee: those that are neither reserved nor revocable. */
function computeAvailableHeadroom(state: AllocatorState): number[] {
  const { width, totals, roleSorter, reserved, reservedHeld } = state
  const free = minus(totals.milli, roleSorter.root.held, width)
  const freeReserved = minus(reserved, reservedHeld, width)
  const freeUnreserved = minus(free, freeReserved, width)
  return minus(freeUnreserved, freeRevocable(state), width)
}

/**
 * Creates the quota state of a run. Consumed quota: reservations for the role and the roles below it, plus unreserved
 * resources held there.
 */
export function makeRunQuotaState(state: AllocatorState): RunQuotaState {
  const { width } = state
  const consumed = new Map<number, number[]>()
  let requiredHeadroom: number[] = Array.from({ length: width }, () => 0)
  state.roles.forEach((role, roleIndex) => {
    if (role.quota === null) return
    const sums = plus(role.reserved, role.unreservedHeld, width)
    consumed.set(roleIndex, sums)
    requiredHeadroom = plus(requiredHeadroom, minus(role.quota.guarantees, sums, width), width)
  })
  const needsHeadroom = requiredHeadroom.some((milli) => milli > 0)
  const availableHeadroom = needsHeadroom ? computeAvailableHeadroom(state) : []
  return { consumed, requiredHeadroom, availableHeadroom, needsHeadroom }
}

/** Computes into `visit.unmet` the resources that the role's guarantee still lacks. Returns false if it lacks none. */
export function updateUnmetGuarantee(visit: Visit, role: number, quota: Quota | null): boolean {
  const consumed = visit.runQuota.consumed.get(role) ?? []
  let lacks = false
  for (let col = 0; col < visit.unmet.length; col += 1) {
    const milli = Math.max(0, (quota?.guarantees[col] ?? 0) - (consumed[col] ?? 0))
    visit.unmet[col] = milli
    if (milli > 0) lacks = true
  }
  return lacks
}

/**
 * Updates the accounts after the visited role was granted an offer. As in Mesos, only that role's own quota is charged:
 * a grant to `eng/web` counts towards the quota of `eng` only from the next run on.
 */
export function countGrantTowardsQuota(visit: Visit, offer: CandidateOffer): void {
  const { runQuota } = visit
  const { requiredHeadroom } = runQuota
  const consumed = runQuota.consumed.get(visit.role)
  for (let col = 0; col < offer.plain.length; col += 1) {
    const given = offer.plain[col] as number
    if (consumed) consumed[col] = (consumed[col] ?? 0) + given
    if (!runQuota.needsHeadroom) continue
    runQuota.availableHeadroom[col] = Math.max(0, (runQuota.availableHeadroom[col] ?? 0) - given)
    // `offer.guaranteed` is the part of the offer that serves the guarantee, so it needs no headroom any more.
    if (visit.stage === 1)
      requiredHeadroom[col] = Math.max(0, (requiredHeadroom[col] ?? 0) - (offer.guaranteed[col] as number))
  }
  if (visit.stage === 1) runQuota.needsHeadroom = requiredHeadroom.some((milli) => milli > 0)
}
