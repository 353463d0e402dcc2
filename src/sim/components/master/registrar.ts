/**
 * The registrar writes operations to the registry in batches, then notifies the state machines that wait for them. The
 * master's data change only after the write. Source: registrar.cpp, apply, update, _update.
 */
import { nextInt } from '#base/rng.ts'
import type { AgentSpec } from '#model/scenario/types.ts'
import { AgentData } from '../agent/data.ts'
import type { MasterApi } from './data.ts'
import { agentMachineId } from './lookUp.ts'
import { applyOperation, emptyRegistry, type Registry, type RegistryOperation } from './registry.ts'

/** Shortest and longest duration of a write to the replicated log. A recorded real master took 0.4 ms. */
const STORE_MS = [0, 1] as const

/** The registry: on disk or, with `--registry=in_memory`, lost with the master's process. Source: master/main.cpp. */
export function registryOf(api: MasterApi): Registry {
  const { disk, data, scenario } = api
  if (scenario.master.registry === 'in_memory') return (data.registry ??= emptyRegistry())
  disk['registry'] ??= initialRegistry(scenario.agents)
  return disk['registry'] as Registry
}

/** Registry with the agents that were registered before the scenario began. */
function initialRegistry(agents: readonly AgentSpec[]): Registry {
  const registry = emptyRegistry()
  for (const spec of agents) {
    if (spec.agentId === null) continue
    const { info } = new AgentData(spec)
    registry.agents[spec.agentId] = { name: spec.id, info: { ...info, id: spec.agentId } }
  }
  return registry
}

/** Queues an operation for the next batch. */
export function writeRegistry(api: MasterApi, operation: RegistryOperation): void {
  const { registrar } = api.data
  registrar.queue.push(operation)
  if (registrar.storing.length === 0) api.sendEvent('master', { type: 'storeRegistry' })
}

/** Writes the next batch. The timer belongs to the master's machine, whichever machine queued the operations. */
export function storeRegistry(api: MasterApi): void {
  const { registrar } = api.data
  registrar.storing = registrar.queue
  registrar.queue = []
  const wait = nextInt(api.rng, ...STORE_MS)
  api.startTimer('registryStore', wait, { type: 'registryStored' })
  api.startTimer('registryStoreTimeout', api.scenario.master.registryStoreTimeoutMs)
}

/** Called when the batch is written: applies it to the registry. The notified machines may start the next write. */
export function registryStored(api: MasterApi): void {
  const { registrar } = api.data
  const stored = registrar.storing
  const registry = registryOf(api)
  for (const operation of stored) applyOperation(registry, operation)
  registrar.storing = []
  api.cancelTimer('registryStoreTimeout')
  for (const operation of stored) continueAfterWrite(api, operation)
  if (registrar.queue.length > 0 && registrar.storing.length === 0) storeRegistry(api)
}

/** Notifies the state machine that waits for the write: that of the agent with `operation.key`, else the master's. */
function continueAfterWrite(api: MasterApi, operation: RegistryOperation): void {
  if (operation.key === undefined) api.sendEvent(api.id, { type: 'settled', operation })
  else api.sendEvent(agentMachineId({ key: operation.key }), { type: 'written', ...operation.eventFields })
}
