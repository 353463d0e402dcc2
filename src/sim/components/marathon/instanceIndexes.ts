/**
 * Indexes the instances that Marathon must come back to, so that it need not scan all instances:
 * - `launchingInstances` are killed if their launch takes too long;
 * - `inactiveInstances` are expunged if they stay unreachable;
 * - `unusedReservations` time out unless a task is launched on them;
 * - `reservationsToFree` are released when Mesos next offers them.
 */
import { type MarathonData, nextOfferRequestNumber } from './data.ts'
import type { InstanceRecord } from './store.ts'
import { isActive } from './conditions.ts'
import { markInstanceChanged } from './instanceCounts.ts'

const LAUNCHING: ReadonlySet<string> = new Set(['Provisioned', 'Staging', 'Starting'])

export function updateIndexes(data: MarathonData, instance: InstanceRecord): void {
  const { id, condition } = instance
  if (LAUNCHING.has(condition)) data.launchingInstances.add(id)
  else data.launchingInstances.delete(id)
  if (condition === 'UnreachableInactive') data.inactiveInstances.add(id)
  else data.inactiveInstances.delete(id)
  updateReservationIndexes(data, instance)
}

export function updateReservationIndexes(data: MarathonData, instance: InstanceRecord): void {
  const { id, reservation, spec } = instance
  markInstanceChanged(data, instance)
  if (reservation !== null && reservation.timeoutAt !== null) data.unusedReservations.add(id)
  else data.unusedReservations.delete(id)
  const mustBeReleased = reservation !== null && instance.goal === 'Decommissioned' && !isActive(instance)
  if (!mustBeReleased) data.reservationsToFree.delete(id)
  else if (!data.reservationsToFree.has(id)) {
    data.reservationsToFree.set(id, spec.app.role)
    // UNRESERVE needs an offer. A new request number for the role makes `revive.ts` ask Mesos for offers again.
    data.revive.unreserveRequestNumbers.set(spec.app.role, nextOfferRequestNumber(data))
  }
}

export function removeFromIndexes(data: MarathonData, { id }: InstanceRecord): void {
  data.launchingInstances.delete(id)
  data.inactiveInstances.delete(id)
  data.unusedReservations.delete(id)
  data.reservationsToFree.delete(id)
}
