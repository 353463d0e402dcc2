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
  switch (operation.type) {
    case 'RESERVE':
      return { from: withRole(toResources(operation.resources), '*'), to: reservedBy(operation) }
    case 'UNRESERVE':
      return { from: reservedBy(operation), to: withRole(toResources(operation.resources), '*') }
    case 'CREATE': {
      const volumes = toResources(operation.volumes)
      return { from: withoutVolumes(volumes), to: volumes }
    }
    case 'DESTROY': {
      const volumes = toResources(operation.volumes)
      return { from: volumes, to: withoutVolumes(volumes) }
    }
  }
}

function reservedBy({ resources, role, labels }: Reservation): Resources {
  const amounts = toResources(resources)
  return labels === undefined ? withRole(amounts, role) : withLabels(amounts, role, labelsText(labels))
}

/** Dynamic reservations and volumes in an agent's checkpoint after an operation. */
export function checkpointedAfter(reserved: Resources, { from, to }: BeforeAndAfter): Resources {
  return addResources(
    subtractResources(reserved, from),
    to.filter(({ role }) => role !== '*'), // Unreserved resources are not checkpointed.
  )
}
