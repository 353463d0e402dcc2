/**
 * The registry: the master's persistent data, written by the registrar. It does not contain frameworks, tasks and
 * offers. Source: registry.proto, registry_operations.cpp.
 */
import type { AgentInfo } from '#model/messages/objects.ts'

export interface RegistryAgent {
  readonly name: string
  readonly info: AgentInfo
}

export interface RegistryLostAgent {
  readonly name: string
  /** Virtual time in ms at which the agent was marked unreachable or gone. */
  readonly atMs: number
}

export interface RegistryDrain {
  readonly maxGraceMs: number | null
  readonly markGone: boolean
  readonly state: 'DRAINING' | 'DRAINED'
}

/** A machine in the maintenance schedule. Times are virtual ms. */
export interface MachineRecord {
  readonly startMs: number
  /** Null: without an end. */
  readonly durationMs: number | null
  readonly mode: 'DRAINING' | 'DOWN'
}

/** Quota as resource texts. */
export interface QuotaRecord {
  readonly guarantees: string
  readonly limits: string
}

export interface Registry {
  /** Registered agents by slave id. */
  readonly agents: Record<string, RegistryAgent>
  readonly unreachable: Record<string, RegistryLostAgent>
  readonly gone: Record<string, RegistryLostAgent>
  readonly deactivated: Record<string, true>
  readonly draining: Record<string, RegistryDrain>
  /** Maintenance schedule by the name of the machine's agent. */
  readonly machines: Record<string, MachineRecord>
  readonly weights: Record<string, number>
  readonly quotas: Record<string, QuotaRecord>
}

/**
 * Fields of every operation. Once it is stored, the state machine of the agent with this `key` gets the event
 * `written`. An operation without a `key`, such as a new quota, is reported to the master itself.
 */
interface OfKind<K extends string> {
  readonly kind: K
  readonly key?: string
  /** Further properties of the event `written`. */
  readonly eventFields?: Readonly<Record<string, unknown>>
}

export type RegistryOperation =
  | (OfKind<'admit' | 'markReachable' | 'updateSlave'> & { readonly slaveId: string; readonly agent: RegistryAgent })
  | (OfKind<'markUnreachable' | 'markGone'> & RegistryLostAgent & { readonly slaveId: string })
  | (OfKind<'remove' | 'deactivate' | 'reactivate'> & { readonly slaveId: string })
  | (OfKind<'drain'> & { readonly slaveId: string; readonly drain: RegistryDrain })
  /** Null removes the machine from the schedule. */
  | (OfKind<'machine'> & { readonly agent: string; readonly machine: MachineRecord | null })
  | (OfKind<'weight'> & { readonly role: string; readonly weight: number })
  | (OfKind<'quota'> & { readonly role: string; readonly quota: QuotaRecord })
  | (OfKind<'prune'> & { readonly slaveIds: readonly string[] })

export function emptyRegistry(): Registry {
  return { agents: {}, unreachable: {}, gone: {}, deactivated: {}, draining: {}, machines: {}, weights: {}, quotas: {} }
}

/** Removes an admitted or unreachable agent. In Mesos, its deactivation and drain are part of its entry. */
function removeAgent({ agents, unreachable, deactivated, draining }: Registry, slaveId: string): void {
  for (const entries of [agents, unreachable, deactivated, draining]) delete entries[slaveId]
}

/** Applies an operation to the registry in place. */
export function applyOperation(registry: Registry, operation: RegistryOperation): void {
  switch (operation.kind) {
    case 'admit':
    case 'updateSlave':
      registry.agents[operation.slaveId] = operation.agent
      return
    case 'markReachable':
      delete registry.unreachable[operation.slaveId]
      registry.agents[operation.slaveId] = operation.agent
      return
    case 'markUnreachable':
      delete registry.agents[operation.slaveId]
      registry.unreachable[operation.slaveId] = { name: operation.name, atMs: operation.atMs }
      return
    case 'markGone':
      removeAgent(registry, operation.slaveId)
      registry.gone[operation.slaveId] = { name: operation.name, atMs: operation.atMs }
      return
    case 'remove':
      return removeAgent(registry, operation.slaveId)
    case 'deactivate':
      registry.deactivated[operation.slaveId] = true
      return
    case 'reactivate':
      delete registry.deactivated[operation.slaveId]
      delete registry.draining[operation.slaveId]
      return
    case 'drain':
      registry.deactivated[operation.slaveId] = true
      registry.draining[operation.slaveId] = operation.drain
      return
    case 'machine':
      if (operation.machine === null) delete registry.machines[operation.agent]
      else registry.machines[operation.agent] = operation.machine
      return
    case 'weight':
      registry.weights[operation.role] = operation.weight
      return
    case 'quota':
      registry.quotas[operation.role] = operation.quota
      return
    case 'prune':
      for (const id of operation.slaveIds) {
        if (id in registry.unreachable) removeAgent(registry, id)
        delete registry.gone[id]
      }
  }
}
