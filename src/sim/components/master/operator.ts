/**
 * Handles requests to the operator endpoints, which `actions.ts` has validated. Most are first written to the registry;
 * `applyWrittenOperation` then changes the master's data and notifies the agent's state machine. In maintenance, a
 * `machine` is an agent's host. Source: http.cpp, teardown, _drainAgent, deactivateAgent, reactivateAgent,
 * markAgentGone, reserveResources, _destroyVolumes, _operation; weights_handler.cpp; quota_handler.cpp.
 */
import { windowValues } from '#base/window.ts'
import type { ActionName, ActionOf } from '#model/scenario/types.ts'
import type { SimEvent, Effect } from '../../kernel/definition.ts'
import type { FrameworkRecord, MasterApi } from './data.ts'
import { frameworkMachineId, sendToAgentMachine } from './lookUp.ts'
import { callAllocator } from './calls.ts'
import { machineChanged } from './maintenance.ts'
import { endOffer } from './offers.ts'
import { rescindForQuota } from './quotaOffers.ts'
import { writeRegistry } from './registrar.ts'
import type { RegistryOperation } from './registry.ts'
import { forgetUnreachable } from './tasks.ts'
import { changeReservation } from './operatorReservations.ts'

export const OPERATOR_EFFECTS = {
  teardown: onRequest<'teardown'>((api, request) => {
    for (const framework of teardownTargets(api.data, request))
      api.sendEvent(frameworkMachineId(framework), { type: 'remove' })
  }),
  markAgentGone: withSlaveId((api, slaveId) => sendToAgentMachine(api, slaveId, { type: 'markGone' })),
  deactivateAgent: withSlaveId((api, slaveId) => writeRegistry(api, { kind: 'deactivate', slaveId })),
  reactivateAgent: withSlaveId((api, slaveId) => writeRegistry(api, { kind: 'reactivate', slaveId })),
  drainAgent: onRequest<'drainAgent'>((api, { agent, maxGraceMs = null, markGone = false }) => {
    const slaveId = slaveIdByName(api.data, agent)
    if (slaveId) writeRegistry(api, { kind: 'drain', slaveId, drain: { maxGraceMs, markGone, state: 'DRAINING' } })
  }),
  scheduleMaintenance: onRequest<'scheduleMaintenance'>((api, { agent, startMs, durationMs = null }) => {
    const mode = api.data.maintenanceByHost.get(agent)?.mode ?? 'DRAINING'
    writeRegistry(api, { kind: 'machine', agent, machine: { startMs, durationMs, mode } })
  }),
  cancelMaintenance: onRequest<'cancelMaintenance'>(unscheduleMaintenance),
  startMaintenance: onRequest<'startMaintenance'>((api, { agent }) => {
    const machine = api.data.maintenanceByHost.get(agent)
    if (machine) writeRegistry(api, { kind: 'machine', agent, machine: { ...machine, mode: 'DOWN' } })
  }),
  stopMaintenance: onRequest<'stopMaintenance'>(unscheduleMaintenance),
  reserve: onRequest<'reserve'>((api, request) => changeReservation(api, 'RESERVE', request)),
  unreserve: onRequest<'unreserve'>((api, request) => changeReservation(api, 'UNRESERVE', request)),
  setWeight: onRequest<'setWeight'>((api, { role, weight }) => writeRegistry(api, { kind: 'weight', role, weight })),
  setQuota: onRequest<'setQuota'>((api, { role, guarantees, limits }) => {
    writeRegistry(api, { kind: 'quota', role, quota: { guarantees, limits } })
  }),
}

/** Types the event of a request, which has the parameters of the scenario's action. */
function onRequest<A extends ActionName>(handle: (api: MasterApi, request: ActionOf<A>) => void): Effect<MasterApi> {
  return (api, event) => handle(api, event as unknown as ActionOf<A>)
}

/** Wraps the handler of a request about an agent: it gets the slave id, and is skipped for an unknown agent. */
function withSlaveId(act: (api: MasterApi, slaveId: string) => void): Effect<MasterApi> {
  return (api, event) => {
    const slaveId = slaveIdByName(api.data, event['agent'] as string)
    if (slaveId !== undefined) act(api, slaveId)
  }
}

function unscheduleMaintenance(api: MasterApi, { agent }: { readonly agent: string }): void {
  writeRegistry(api, { kind: 'machine', agent, machine: null })
}

/** Slave id of an agent by its name. The agent may be registered, recovered or unreachable. */
export function slaveIdByName(data: MasterApi['data'], name: string): string | undefined {
  const registered = data.agentsByName.get(name)
  if (registered) return registered.id
  for (const [id, recovered] of data.recovered) if (recovered.name === name) return id
  return [...data.unreachable].findLast(([, lost]) => lost.name === name)?.[0]
}

/** The framework with the Mesos id `frameworkId`, or else all frameworks of the scheduler named `framework`. */
export function teardownTargets(
  data: MasterApi['data'],
  { framework, frameworkId }: ActionOf<'teardown'>,
): readonly FrameworkRecord[] {
  // An external scheduler may register under any `name`, so we prefer the one in its pid: `driver:NAME[~2]`.
  const schedulerOf = ({ pid, name }: FrameworkRecord): string => /^driver:([^~]+)/.exec(pid)?.[1] ?? name
  return [...data.frameworks.values()].filter((record) =>
    frameworkId === undefined ? schedulerOf(record) === framework : record.id === frameworkId,
  )
}

/** Called once the registry has stored an operator's change, or its own garbage collection (`prune`). */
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
  }
}

/** Sets a weight. All offers are rescinded if the role is in use. Source: weights_handler.cpp. */
function applyWeight(api: MasterApi, role: string, weight: number): void {
  const { data } = api
  data.weights.set(role, weight)
  callAllocator(api, 'updateWeights', { role, weight })
  const isUsed = [...data.frameworks.values()].some(({ info }) => info.roles.includes(role))
  if (isUsed) for (const offer of windowValues(data.offers)) endOffer(api, offer, 'rescind')
}
