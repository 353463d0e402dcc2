/**
 * Reservations and volumes made at run time, in the agent's checkpoint. Source: slave.cpp, applyOperation,
 * checkpointResourcesMessage.
 */
import { type Resources, containsResources, normalise } from '#model/resources.ts'
import type { Received } from '../../kernel/handlers.ts'
import { beforeAndAfter, reservationsAfter } from '../operations.ts'
import { resourceText, toResources, withReserved } from '../resourceText.ts'
import { type AgentApi, executorsOf } from './data.ts'
import { agentDisk } from './disk.ts'
import { sendOperationFinished } from './operations.ts'

export function applyOperation(api: AgentApi, event: Received<'agent', 'ApplyOperationMessage'>): void {
  const { operationInfo: operation } = event.body
  if (operation.type === 'LAUNCH' || operation.type === 'LAUNCH_GROUP') return
  const disk = agentDisk(api)
  const reserved = reservationsAfter(toResources(disk.reserved), beforeAndAfter(operation))
  // If the master releases a reservation that never arrived here, that must not take away one that tasks are using.
  if (coversTasks(api, reserved)) disk.reserved = resourceText(reserved)
  sendOperationFinished(api, event.body)
}

/** The checkpointed resources for a registration, omitted if there are none. */
export function checkpointedResourcesField(api: AgentApi): { readonly checkpointedResources?: string } {
  const { reserved } = agentDisk(api)
  return reserved === '' ? {} : { checkpointedResources: reserved }
}

/** Whether a launch's reserved resources exist and are unused. If not, the message with a reservation was lost. */
export function hasReservedResources(api: AgentApi, resources: readonly string[]): boolean {
  const wanted = reservedIn(resources)
  return wanted.length === 0 || coversTasks(api, toResources(agentDisk(api).reserved), wanted)
}

/** Whether these reservations suffice for the running tasks and for `more`. */
function coversTasks(api: AgentApi, reserved: Resources, more: Resources = []): boolean {
  const known = withReserved(toResources(api.data.info.resources), reserved)
  const consumers = [...executorsOf(api.data)].flatMap(({ info, launched }) => [info, ...launched.values()])
  const inUse = reservedIn(consumers.map(({ resources }) => resources))
  return containsResources(known, normalise([...more, ...inUse]))
}

function reservedIn(resources: readonly string[]): Resources {
  return resources.flatMap((text) => toResources(text).filter(({ role }) => role !== '*'))
}
