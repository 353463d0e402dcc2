/**
 * Implements the scenario actions on the master: crash, restart and the operator endpoints. `whyNot` returns the reason
 * why an action is impossible right now, or null; `perform` carries it out. `refuse` builds such a reason from a code.
 * `refuseVerbatim` builds it from a validation's error message, and returns null if there is no error.
 */
import { errorText } from '#model/errors/text.ts'
import { type ActionRefusal, refuse, refuseVerbatim } from '#model/errors/refusal.ts'
import { addResources, containsResources, parseResources, subtractResources, withoutVolumes } from '#model/resources.ts'
import type { ActionName, ActionOf } from '#model/scenario/types.ts'
import type { ActionApi, ActionDefinition, ActionTable } from '../../kernel/definition.ts'
import { agentIds } from '../../kernel/sim.ts'
import { beforeAndAfter } from '../operations.ts'
import { SECOND_SUFFIX } from '../schedulerInstances.ts'
import type { AgentRecord, MasterData } from './data.ts'
import { masterProcess } from './master.ts'
import { slaveIdByName, teardownTargets, type OPERATOR_EFFECTS } from './operator.ts'
import { quotaError } from './quota.ts'
import { staticReservationError } from './reservations.ts'
import { roleError } from './roleNames.ts'
import { operatorReservation, unusedResources, volumesToDestroy } from './operatorReservations.ts'

type Check<A extends ActionName> = (data: MasterData, action: ActionOf<A>) => ActionRefusal | null

/** Actions at 0 ms come before the start of the cluster. */
function refuseMasterDown({ now }: ActionApi): ActionRefusal {
  return refuse(now === 0 ? 'masterNotStarted' : 'masterDown')
}

/** A request to an operator endpoint of the leading master. `refusal` returns the reason for refusing it, or null. */
function operatorAction<A extends keyof typeof OPERATOR_EFFECTS>(refusal: Check<A>): ActionDefinition<ActionOf<A>> {
  return {
    whyNot: (api, action) => {
      if (!api.processUp('master')) return refuseMasterDown(api)
      const state = api.stateOf('master')
      if (state === 'contending') return refuse('masterNotElected')
      if (state !== 'leading') return refuse('masterRecovering')
      return refusal(api.dataOf('master') as MasterData, action)
    },
    // The action `{ atMs, do: 'drainAgent', agent }` reaches the master as the event `{ type: 'drainAgent', agent }`.
    perform: (api, { atMs: _atMs, do: type, ...params }) => void api.sendEvent('master', { type, ...params }),
  }
}

function unknownAgentRefusal(data: MasterData, { agent }: { readonly agent: string }): ActionRefusal | null {
  return slaveIdByName(data, agent) === undefined ? refuse('unknownAgent', { agent }) : null
}

/** Possible also while the agent is disconnected: it is deactivated when it returns. */
function deactivationRefusal(data: MasterData, action: ActionOf<'deactivateAgent'>): ActionRefusal | null {
  const slaveId = slaveIdByName(data, action.agent)
  if (slaveId === undefined) return unknownAgentRefusal(data, action)
  return data.deactivated.has(slaveId) ? refuse('agentDeactivated', { agent: action.agent }) : null
}

function reactivationRefusal(data: MasterData, action: ActionOf<'reactivateAgent'>): ActionRefusal | null {
  const slaveId = slaveIdByName(data, action.agent)
  if (slaveId === undefined) return unknownAgentRefusal(data, action)
  if (data.draining.get(slaveId)?.state === 'DRAINING') return refuse('agentDraining', { agent: action.agent })
  return data.deactivated.has(slaveId) ? null : refuse('agentNotDeactivated', { agent: action.agent })
}

function reservationRefusal(data: MasterData, action: ActionOf<'reserve' | 'unreserve'>): ActionRefusal | null {
  const agent = data.agentsByName.get(action.agent)
  if (!agent) return refuse('agentNotRegistered', { agent: action.agent })
  if (action.role === '*') return refuse('reserveForStar')
  const error = roleError(action.role)
  if (error !== null) return refuseVerbatim(error)
  const parsed = parseResources(action.resources)
  return parsed.ok ? missingResourcesRefusal(agent, action) : refuseVerbatim(errorText(parsed.error))
}

/** An operator can only convert resources that no task uses, and only unreserve what was reserved at run time. */
function missingResourcesRefusal(agent: AgentRecord, action: ActionOf<'reserve' | 'unreserve'>): ActionRefusal | null {
  const operation = operatorReservation(agent, action.do === 'reserve' ? 'RESERVE' : 'UNRESERVE', action)
  const { from: needed } = beforeAndAfter(operation)
  // With `destroyVolumes`, the action first turns volumes into plain reserved disk, so both checks count that disk.
  const volumes = volumesToDestroy(agent, action)
  const freedDisk = withoutVolumes(volumes)
  const unused = addResources(subtractResources(unusedResources(agent), volumes), freedDisk)
  if (!containsResources(unused, needed)) return refuse('tooFewUnusedResources', { agent: action.agent })
  const reservedAtRunTime = addResources(agent.reserved, freedDisk)
  return refuseVerbatim(staticReservationError({ name: agent.name, reserved: reservedAtRunTime }, operation))
}

function teardownRefusal(data: MasterData, action: ActionOf<'teardown'>): ActionRefusal | null {
  const isKnown = teardownTargets(data, action).length > 0
  return isKnown ? null : refuse('unknownFramework', { framework: action.frameworkId ?? action.framework })
}

/** Matches the states in which a scheduler's driver or an agent is waiting for a leading master. */
const LEADERLESS = /\.(noMaster|disconnected)$/

/**
 * Starts the master and, as ZooKeeper would, announces it to the drivers and agents that are waiting for a leader.
 * Those that still believe in the crashed master are not told yet, because its ZooKeeper session must expire first.
 */
function restart(api: ActionApi): void {
  api.startProcess(masterProcess(api.scenario))
  if (api.scenario.master.detector === 'standalone') return // There is no ZooKeeper.
  // A framework may run a second scheduler instance, which has its own driver.
  const drivers = api.scenario.frameworks.flatMap(({ id }) => [`driver:${id}`, `driver:${id}${SECOND_SUFFIX}`])
  for (const id of [...drivers, ...agentIds(api.scenario)])
    if (LEADERLESS.test(api.stateOf(id) ?? '')) api.sendEvent(id, { type: 'detected', leader: 'master' })
}

function crash(api: ActionApi): void {
  const { session } = api.dataOf('master') as MasterData
  const wasElected = api.stateOf('master') !== 'contending'
  if (wasElected) session.diedAt = api.now // The next master must wait until this ZooKeeper session has expired.
  api.endProcess('master')
}

export const MASTER_ACTIONS: ActionTable<keyof typeof OPERATOR_EFFECTS | 'crashMaster' | 'restartMaster'> = {
  crashMaster: {
    whyNot: (api) => (api.processUp('master') ? null : refuseMasterDown(api)),
    perform: crash,
  },
  restartMaster: {
    whyNot: (api) => (api.processUp('master') ? refuse('masterRunning') : null),
    perform: restart,
  },
  teardown: operatorAction(teardownRefusal),
  markAgentGone: operatorAction(unknownAgentRefusal),
  deactivateAgent: operatorAction(deactivationRefusal),
  reactivateAgent: operatorAction(reactivationRefusal),
  /** Possible also while the agent is draining: the drain starts again. Source: http.cpp, _drainAgent. */
  drainAgent: operatorAction(unknownAgentRefusal),
  scheduleMaintenance: operatorAction(() => null),
  cancelMaintenance: operatorAction(({ maintenanceByHost }, { agent }) => {
    const mode = maintenanceByHost.get(agent)?.mode
    if (mode === undefined) return refuse('noMaintenance', { agent })
    return mode === 'DOWN' ? refuse('machineDownInSchedule', { agent }) : null
  }),
  startMaintenance: operatorAction(({ maintenanceByHost }, { agent }) => {
    const mode = maintenanceByHost.get(agent)?.mode
    if (mode === undefined) return refuse('noMaintenance', { agent })
    return mode === 'DOWN' ? refuse('machineDown', { agent }) : null
  }),
  stopMaintenance: operatorAction(({ maintenanceByHost }, { agent }) =>
    maintenanceByHost.get(agent)?.mode === 'DOWN' ? null : refuse('machineNotDown', { agent }),
  ),
  reserve: operatorAction(reservationRefusal),
  unreserve: operatorAction(reservationRefusal),
  setWeight: operatorAction(
    (_, { role, weight }) => refuseVerbatim(roleError(role)) ?? (weight > 0 ? null : refuse('badWeight')),
  ),
  setQuota: operatorAction((data, action) => refuseVerbatim(quotaError(data, action))),
}
