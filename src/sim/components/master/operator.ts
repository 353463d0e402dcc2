/**
 * The operator endpoints. Source: http.cpp, teardown, _drainAgent, deactivateAgent, reactivateAgent, markAgentGone,
 * reserveResources; weights_handler.cpp; quota_handler.cpp.
 */
import { windowValues } from '#base/window.ts'
import {
  addResources,
  containsResources,
  labelsText,
  NO_RESOURCES,
  type Resources,
  subtractResources,
} from '#model/resources.ts'
import type { SimEvent, Effect } from '../../kernel/definition.ts'
import { beforeAndAfter, type Conversion, type Reservation } from '../operations.ts'
import { resourceText } from '../resourceText.ts'
import type { AgentRecord, FrameworkRecord, MasterApi } from './data.ts'
import { frameworkMachineId, offersOn, sendToAgentMachine } from './lookUp.ts'
import { ownAgentKey, ownAgent } from './agents.ts'
import { callAllocator } from './calls.ts'
import { machineChanged } from './maintenance.ts'
import { endOffer } from './offers.ts'
import { rescindForQuota } from './quotaOffers.ts'
import { writeRegistry } from './registrar.ts'
import type { RegistryOperation } from './registry.ts'
import { sendDrainConfig } from './reregister.ts'
import { applyOnAgent, staticReservationError } from './reservations.ts'
import { checkDrained, forgetUnreachable } from './tasks.ts'

/** Filter that operator endpoints set on rescinded offers, with Mesos' default. */
const OPERATOR_FILTER = { refuseSeconds: 5 }

/** Slave id of an agent by its name. The agent may be registered, recovered or unreachable. */
export function slaveIdByName(data: MasterApi['data'], name: string): string | undefined {
  const registered = data.agentsByName.get(name)
  if (registered) return registered.id
  for (const [id, recovered] of data.recovered) if (recovered.name === name) return id
  return [...data.unreachable].findLast(([, lost]) => lost.name === name)?.[0]
}

/**
 * Frameworks that a teardown removes: the one with `frameworkId`, else all registrations of the scenario's framework.
 * An external scheduler is known by its connection, because it chooses its name itself.
 */
export function teardownTargets(
  data: MasterApi['data'],
  { framework, frameworkId }: Readonly<Record<string, unknown>>,
): readonly FrameworkRecord[] {
  // A pid is `driver:ID`, where ID is the framework's id in the scenario; a second instance has a suffix after `~`.
  const ownerOf = ({ pid, name }: FrameworkRecord): string => /^driver:([^~]+)/.exec(pid)?.[1] ?? name
  return [...data.frameworks.values()].filter((one) =>
    frameworkId === undefined ? ownerOf(one) === framework : one.id === frameworkId,
  )
}

export function teardown(api: MasterApi, event: SimEvent): void {
  for (const framework of teardownTargets(api.data, event))
    api.sendEvent(frameworkMachineId(framework), { type: 'remove' })
}

/** Wraps the handler of a request about an agent: it gets the slave id, and is skipped for an unknown agent. */
function withSlaveId(act: (api: MasterApi, slaveId: string, event: SimEvent) => void): Effect<MasterApi> {
  return (api, event) => {
    const slaveId = slaveIdByName(api.data, event['agent'] as string)
    if (slaveId !== undefined) act(api, slaveId, event)
  }
}

export const markAgentGone = withSlaveId((api, slaveId) => sendToAgentMachine(api, slaveId, { type: 'markGone' }))

/** The following requests are first written to the registry; `applyWrittenOperation` then applies them. */
export const deactivateAgent = withSlaveId((api, slaveId) => writeRegistry(api, { kind: 'deactivate', slaveId }))
export const reactivateAgent = withSlaveId((api, slaveId) => writeRegistry(api, { kind: 'reactivate', slaveId }))

export const drainAgent = withSlaveId((api, slaveId, event) => {
  const maxGraceMs = (event['maxGraceMs'] as number | undefined) ?? null
  const drain = { maxGraceMs, markGone: event['markGone'] === true, state: 'DRAINING' as const }
  writeRegistry(api, { kind: 'drain', slaveId, drain })
})

export function setWeight(api: MasterApi, event: SimEvent): void {
  writeRegistry(api, { kind: 'weight', role: event['role'] as string, weight: event['weight'] as number })
}

export function setQuota(api: MasterApi, event: SimEvent): void {
  const { role, guarantees, limits } = event as unknown as { role: string; guarantees: string; limits: string }
  writeRegistry(api, { kind: 'quota', role, quota: { guarantees, limits } })
}

/** Updates the master's data after a registry write. Writes that an agent's machine waits for do not come here. */
export function applyWrittenOperation(api: MasterApi, event: SimEvent): void {
  const operation = event['operation'] as RegistryOperation
  switch (operation.kind) {
    case 'deactivate':
      api.data.deactivated.add(operation.slaveId)
      return sendToAgentMachine(api, operation.slaveId, { type: 'deactivate' })
    case 'reactivate':
      api.data.deactivated.delete(operation.slaveId)
      api.data.draining.delete(operation.slaveId)
      return sendToAgentMachine(api, operation.slaveId, { type: 'reactivate' })
    case 'drain':
      api.data.deactivated.add(operation.slaveId)
      api.data.draining.set(operation.slaveId, operation.drain)
      return sendToAgentMachine(api, operation.slaveId, { type: 'drain' })
    case 'machine':
      return machineChanged(api, operation.agent, operation.machine)
    case 'weight':
      return applyWeight(api, operation.role, operation.weight)
    case 'quota':
      api.data.quotas.set(operation.role, operation.quota)
      callAllocator(api, 'updateQuota', { role: operation.role, ...operation.quota })
      return rescindForQuota(api, operation.role, operation.quota)
    case 'prune':
      for (const id of operation.slaveIds) {
        if (api.data.unreachable.delete(id)) forgetUnreachable(api, id)
        api.data.gone.delete(id)
      }
      return
    default:
  }
}

/** This function and the next two are actions of the per-agent state machine, whose agent `ownAgent` returns. */
export function deactivate(api: MasterApi): void {
  const agent = ownAgent(api)
  callAllocator(api, 'deactivateSlave', { agent: agent.name })
  api.data.changedAgents.add(agent.id)
}

export function startDraining(api: MasterApi): void {
  const agent = ownAgent(api)
  sendDrainConfig(api, agent)
  checkDrained(api, agent)
}

export function finishDraining(api: MasterApi): void {
  const agent = ownAgent(api)
  const request = api.data.draining.get(agent.id)
  if (!request) return
  const drain = { ...request, state: 'DRAINED' as const }
  api.data.draining.set(agent.id, drain)
  // With `key`, the agent's machine gets the result, so `applyWrittenOperation` does not start the drain again.
  if (!drain.markGone) writeRegistry(api, { kind: 'drain', key: ownAgentKey(api), slaveId: agent.id, drain })
}

/** Sets a weight. All offers are rescinded if the role is in use. Source: weights_handler.cpp. */
function applyWeight(api: MasterApi, role: string, weight: number): void {
  const { data } = api
  data.weights.set(role, weight)
  callAllocator(api, 'updateWeights', { role, weight })
  const isUsed = [...data.frameworks.values()].some(({ info }) => info.roles.includes(role))
  if (isUsed) for (const offer of windowValues(data.offers)) endOffer(api, offer, 'rescind')
}

type ReservationRequest = Omit<Reservation, 'type'> & { readonly destroyVolumes?: boolean }

export function changeReservation(api: MasterApi, event: SimEvent, type: Reservation['type']): void {
  const agent = api.data.agentsByName.get(event['agent'] as string)
  if (!agent) return
  const request = event as unknown as ReservationRequest
  const volumes = volumesToDestroy(agent, request)
  if (volumes.length > 0) convertFree(api, agent, { type: 'DESTROY', volumes: resourceText(volumes) })
  const operation = operatorReservation(agent, type, request)
  const isAvailable = containsResources(unusedResources(agent), beforeAndAfter(operation).from)
  if (isAvailable && staticReservationError(agent, operation) === null) convertFree(api, agent, operation)
}

/** Unused persistent volumes of a reservation, if the action destroys them. Source: http.cpp, _destroyVolumes. */
export function volumesToDestroy(agent: AgentRecord, { role, labels, destroyVolumes }: ReservationRequest): Resources {
  if (destroyVolumes !== true) return NO_RESOURCES
  const wantedLabels = labelsText(labels ?? {})
  return unusedResources(agent).filter(
    (one) => one.volume !== undefined && one.role === role && (one.labels ?? '') === wantedLabels,
  )
}

/** Resources that an operator may convert: the agent's total minus those used by tasks and executors. */
export function unusedResources(agent: AgentRecord): Resources {
  return [...agent.used.values()].reduce((left, used) => subtractResources(left, used), agent.total)
}

/**
 * The operation of an operator's action. Absent and empty labels are the same to Mesos, so an UNRESERVE without labels
 * uses the form that the agent's reservation has.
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
 * cover the request, even if unoffered resources would suffice: the allocator may be about to offer those. Source:
 * http.cpp, _operation; master.cpp, apply.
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
