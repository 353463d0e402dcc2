/**
 * Validates and applies conversions of resources: RESERVE, UNRESERVE, CREATE and DESTROY. Source: master.cpp,
 * _accept; http.cpp, reserveResources; validation.cpp, operation::validate.
 */
import { addResources, containsResources, type Resources, subtractResources } from '#model/resources.ts'
import {
  beforeAndAfter,
  checkpointedAfter,
  type Conversion,
  type Reservation,
  type VolumeOperation,
} from '../operations.ts'
import { resourceText, toResources } from '../resourceText.ts'
import type { AgentRecord, MasterApi } from './data.ts'
import type { Received } from '../../kernel/handlers.ts'
import { callAllocator } from './calls.ts'
import { roleError } from './roleNames.ts'
import type { AcceptContext } from './validate.ts'

/** Returns why a framework's operation is invalid, or null. The master silently ignores an invalid operation. */
export function conversionError(accept: AcceptContext, operation: Conversion): string | null {
  return 'volumes' in operation ? volumeError(accept, operation) : reservationError(accept, operation)
}

/** Source: validation.cpp, resource::validatePersistentVolume, operation::validate. */
function volumeError({ agent, remaining }: AcceptContext, operation: VolumeOperation): string | null {
  const volumes = toResources(operation.volumes)
  if (volumes.length === 0) return 'No volumes are named'
  if (volumes.some(({ volume }) => volume === undefined)) return 'A volume must be a disk with a persistence id'
  if (volumes.some(({ role }) => role === '*')) return 'Persistent volumes cannot be created from unreserved resources'
  if (operation.type === 'CREATE' && !areUnique([...agent.reserved, ...volumes]))
    return 'A persistence id is not unique'
  return containsResources(remaining, beforeAndAfter(operation).from)
    ? null
    : 'The offer does not contain the resources'
}

/** Whether an agent's persistence ids are unique per role. Source: validation.cpp, validateUniquePersistenceID. */
function areUnique(resources: Resources): boolean {
  const names = resources.flatMap(({ role, volume }) =>
    volume === undefined ? [] : [`${role} ${persistenceId(volume)}`],
  )
  return new Set(names).size === names.length
}

/** The ID of a volume that is written as `ID:PATH`. */
function persistenceId(volume: string): string {
  return volume.slice(0, volume.indexOf(':'))
}

function reservationError({ framework, agent, role, remaining }: AcceptContext, operation: Reservation): string | null {
  if (operation.role === '*') return "A reservation must not be for role '*'"
  const error = roleError(operation.role)
  if (error !== null) return error
  if (operation.type === 'RESERVE' && operation.role !== role)
    return `The resources are allocated to role '${role}', not to '${operation.role}'`
  if (operation.type === 'RESERVE' && !framework.info.roles.includes(role))
    return `The framework is not subscribed to role '${role}'`
  const { from } = beforeAndAfter(operation)
  if (!containsResources(remaining, from)) return 'The offer does not contain the resources'
  return staticReservationError(agent, operation)
}

/** The reservations that an agent was started with cannot be changed. Source: validation.cpp, operation::validate. */
export function staticReservationError(
  agent: Pick<AgentRecord, 'name' | 'reserved'>,
  operation: Reservation,
): string | null {
  if (operation.type === 'RESERVE' || containsResources(agent.reserved, beforeAndAfter(operation).from)) return null
  return `${agent.name} was started with this reservation: it is static`
}

/** Applies an operation at once, for use by a later LAUNCH in the same ACCEPT. Returns the remaining resources. */
export function convert(api: MasterApi, accept: AcceptContext, operation: Conversion): Resources {
  const { from, to } = beforeAndAfter(operation)
  applyOnAgent(api, accept.agent, operation, accept.framework.id)
  callAllocator(api, 'updateAllocation', {
    frameworkId: accept.framework.id,
    agent: accept.agent.name,
    role: accept.role,
    from: resourceText(from),
    to: resourceText(to),
  })
  return addResources(subtractResources(accept.remaining, from), to)
}

/** Changes the agent's total and reservations, and sends the operation to the agent, which stores it. */
export function applyOnAgent(api: MasterApi, agent: AgentRecord, operation: Conversion, frameworkId?: string): void {
  const change = beforeAndAfter(operation)
  agent.total = addResources(subtractResources(agent.total, change.from), change.to)
  agent.reserved = checkpointedAfter(agent.reserved, change)
  api.data.changedAgents.add(agent.id)
  const by = frameworkId === undefined ? {} : { frameworkId }
  const operationUuid = api.uuid()
  agent.operations.add(operationUuid)
  api.send(agent.name, 'ApplyOperationMessage', { ...by, operationUuid, operationInfo: operation })
}

/**
 * Handles the result of an operation. Frameworks do not set operation ids here, so the master itself acknowledges it.
 * Does not check whether a draining agent is drained. Source: updateOperationStatus.
 */
export function UpdateOperationStatusMessage(
  api: MasterApi,
  event: Received<'master', 'UpdateOperationStatusMessage'>,
): void {
  const { slaveId, operationUuid, status } = event.body
  const agent = api.data.agents.get(slaveId)
  if (!agent) return
  agent.operations.delete(operationUuid)
  if (status.uuid !== undefined)
    api.send(agent.name, 'AcknowledgeOperationStatusMessage', { statusUuid: status.uuid, operationUuid })
}
