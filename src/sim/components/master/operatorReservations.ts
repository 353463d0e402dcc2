/** The operator endpoints that reserve and unreserve an agent's resources. Mesos calls both a conversion. */
import {
  addResources,
  containsResources,
  labelsText,
  NO_RESOURCES,
  type Resources,
  subtractResources,
} from '#model/resources.ts'
import { beforeAndAfter, type Conversion, type Reservation } from '../operations.ts'
import { resourceText } from '../resourceText.ts'
import type { AgentRecord, MasterApi } from './data.ts'
import { callAllocator } from './calls.ts'
import { endOffer } from './offers.ts'
import { applyOnAgent, staticReservationError } from './reservations.ts'
import { offersOn } from './offerIndex.ts'

/** Filter that operator endpoints set on rescinded offers, with Mesos' default. */
const OPERATOR_FILTER = { refuseSeconds: 5 }

type ReservationRequest = Omit<Reservation, 'type'> & { readonly agent: string; readonly destroyVolumes?: boolean }

export function changeReservation(api: MasterApi, type: Reservation['type'], request: ReservationRequest): void {
  const agent = api.data.agentsByName.get(request.agent)
  if (!agent) return
  const volumes = volumesToDestroy(agent, request)
  if (volumes.length > 0) convertFree(api, agent, { type: 'DESTROY', volumes: resourceText(volumes) })
  const operation = operatorReservation(agent, type, request)
  const isAvailable = containsResources(unusedResources(agent), beforeAndAfter(operation).from)
  if (isAvailable && staticReservationError(agent, operation) === null) convertFree(api, agent, operation)
}

/** Unused persistent volumes of a reservation, if the action destroys them. */
export function volumesToDestroy(agent: AgentRecord, { role, labels, destroyVolumes }: ReservationRequest): Resources {
  if (destroyVolumes !== true) return NO_RESOURCES
  const wantedLabels = labelsText(labels ?? {})
  return unusedResources(agent).filter(
    (disk) => disk.volume !== undefined && disk.role === role && (disk.labels ?? '') === wantedLabels,
  )
}

/** Resources that an operator may convert: the agent's total minus those used by tasks and executors. */
export function unusedResources(agent: AgentRecord): Resources {
  return [...agent.used.values()].reduce((left, used) => subtractResources(left, used), agent.total)
}

/**
 * Builds the RESERVE or UNRESERVE for a request. Mesos treats absent and empty labels alike, but our resources tell
 * them apart. So an UNRESERVE without labels takes whichever of the two forms the agent's reservation has.
 */
export function operatorReservation(
  agent: AgentRecord,
  type: Reservation['type'],
  { role, resources, labels }: Omit<Reservation, 'type'>,
): Reservation {
  const unlabelled = { type, role, resources }
  if (type === 'RESERVE' || Object.keys(labels ?? {}).length > 0) return labels ? { ...unlabelled, labels } : unlabelled
  const withEmptyLabels = { ...unlabelled, labels: {} }
  return containsResources(unusedResources(agent), beforeAndAfter(withEmptyLabels).from) ? withEmptyLabels : unlabelled
}

/**
 * Converts free resources for an operator. Offers that contain any of the requested resources are rescinded until they
 * cover the request, even if unoffered resources would suffice: the allocator may be about to offer those.
 */
function convertFree(api: MasterApi, agent: AgentRecord, operation: Conversion): void {
  const { from, to } = beforeAndAfter(operation)
  let wanted = from
  let rescinded: Resources = NO_RESOURCES
  for (const offer of offersOn(agent)) {
    const left = subtractResources(wanted, offer.resources)
    if (resourceText(left) === resourceText(wanted)) continue // The offer has none of the wanted resources.
    wanted = left
    rescinded = addResources(rescinded, offer.resources)
    endOffer(api, offer, 'rescind', OPERATOR_FILTER)
    if (containsResources(rescinded, from)) break
  }
  callAllocator(api, 'updateAvailable', { agent: agent.name, from: resourceText(from), to: resourceText(to) })
  applyOnAgent(api, agent, operation)
}
