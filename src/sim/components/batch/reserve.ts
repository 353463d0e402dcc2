/**
 * Reservations of a batch framework. A task with `reserve` gets a RESERVE before its LAUNCH in the same ACCEPT.
 * Reservations that are not needed any more are released by UNRESERVE from the next offer that contains them. Source:
 * docs/reference/mesos.md#operations, #quota-and-reservations; Mesos' example framework for dynamic reservations.
 */
import { taskIdOf } from '#model/jobTasks.ts'
import type { Offer, Operation } from '#model/messages/objects.ts'
import { type Resources, addResources, formatResources, subtractResources, withRole } from '#model/resources.ts'
import { isTerminal } from '#model/taskState.ts'
import { toResources } from '../resourceText.ts'
import { type BatchStore, batchSize } from './data.ts'
import type { Launch } from './fit.ts'

export interface ReservationPlan {
  /** The launches; tasks with `reserve` use reserved resources. */
  readonly launches: readonly Launch[]
  /** Resources to reserve before the launches, or empty. */
  readonly reserved: Resources
}

/** Computes the resources to reserve. Nothing can be reserved for the role `*`: its tasks use unreserved resources. */
export function planReservations(launches: readonly Launch[], role: string): ReservationPlan {
  let reserved: Resources = []
  if (role === '*') return { launches, reserved }
  const reserveForTask = (text: string): string => {
    const taken = toResources(text)
    const unreserved = taken.filter((entry) => entry.role === '*')
    const newlyReserved = withRole(unreserved, role)
    reserved = addResources(reserved, newlyReserved)
    return formatResources(addResources(subtractResources(taken, unreserved), newlyReserved))
  }
  const planned = launches.map((launch) =>
    launch.batch.spec.reserve ? { ...launch, resources: launch.resources.map(reserveForTask) } : launch,
  )
  return { launches: planned, reserved }
}

/** RESERVE and UNRESERVE name the role once, and list the amounts without it. */
export function reserveOperation(reserved: Resources, role: string): Operation {
  return { type: 'RESERVE', role, resources: formatResources(withRole(reserved, '*')) }
}

export function storeReservation(store: BatchStore, slaveId: string, reserved: Resources): void {
  if (reserved.length === 0) return
  const before = toResources(store.reserved.get(slaveId) ?? '')
  store.reserved.set(slaveId, formatResources(addResources(before, reserved)))
}

/** Whether a task with `reserve` is still to be launched or has not ended. */
function needsReservations(store: BatchStore): boolean {
  return store.batches.some(({ spec, next: launchedCount }) => {
    if (!spec.reserve) return false
    if (launchedCount < batchSize(spec)) return true
    const ids = Array.from({ length: launchedCount }, (_, k) => taskIdOf(spec, k))
    return ids.some((id) => !isTerminal(store.tasks.get(id)?.state ?? ''))
  })
}

/** Removes the offer's unneeded reservations from `store`, and returns the UNRESERVE for them, or null. */
export function unreserveOperation(store: BatchStore, offer: Offer): Operation | null {
  if (store.reserved.size === 0) return null
  const { role } = offer.allocationInfo
  const ours = toResources(store.reserved.get(offer.slaveId) ?? '')
  if (ours.length === 0 || needsReservations(store)) return null
  const notOffered = subtractResources(ours, toResources(offer.resources))
  const oursInOffer = subtractResources(ours, notOffered)
  const toUnreserve = oursInOffer.filter((entry) => entry.role === role)
  if (toUnreserve.length === 0) return null
  const left = subtractResources(ours, toUnreserve)
  if (left.length === 0) store.reserved.delete(offer.slaveId)
  else store.reserved.set(offer.slaveId, formatResources(left))
  return { type: 'UNRESERVE', role, resources: formatResources(withRole(toUnreserve, '*')) }
}
