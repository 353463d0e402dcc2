/**
 * Operations that convert resources without using them: RESERVE, UNRESERVE, CREATE, DESTROY. Amounts stay the same.
 * Used by master and agent. Source: mesos.proto, Offer.Operation; master.cpp, _accept.
 */
import type { Operation } from '#model/messages/objects.ts'
import {
  addResources,
  labelsText,
  subtractResources,
  type Resources,
  withLabels,
  withoutVolumes,
  withRole,
} from '#model/resources.ts'
import { toResources } from './resourceText.ts'

export type Reservation = Extract<Operation, { readonly type: 'RESERVE' | 'UNRESERVE' }>
export type VolumeOperation = Extract<Operation, { readonly type: 'CREATE' | 'DESTROY' }>
export type Conversion = Reservation | VolumeOperation

export interface BeforeAndAfter {
  readonly from: Resources
  readonly to: Resources
}

/** Resources before and after an operation. Their amounts are equal. */
export function beforeAndAfter(operation: Conversion): BeforeAndAfter {
  if ('volumes' in operation) {
    const volumes = toResources(operation.volumes)
    const disk = withoutVolumes(volumes)
    return operation.type === 'CREATE' ? { from: disk, to: volumes } : { from: volumes, to: disk }
  }
  const amounts = toResources(operation.resources)
  const { role, labels } = operation
  const unreserved = withRole(amounts, '*')
  const reserved = labels === undefined ? withRole(amounts, role) : withLabels(amounts, role, labelsText(labels))
  return operation.type === 'RESERVE' ? { from: unreserved, to: reserved } : { from: reserved, to: unreserved }
}

/** Dynamic reservations and volumes in an agent's checkpoint after an operation. */
export function reservationsAfter(reserved: Resources, { from, to }: BeforeAndAfter): Resources {
  const added = to.filter(({ role }) => role !== '*') // Unreserved resources are not checkpointed.
  return addResources(subtractResources(reserved, from), added)
}
