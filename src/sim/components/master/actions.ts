/**
 * Implements the scenario actions on the master: crash, restart and the operator endpoints. `whyNot` returns the reason
 * why an action is impossible right now, or null; `perform` carries it out.
 */
import { errorText } from '#model/errors/text.ts'
import { type ActionRefusal, refuse, refuseVerbatim } from '#model/errors/refusal.ts'
import { addResources, containsResources, parseResources, subtractResources, withoutVolumes } from '#model/resources.ts'
import type { ActionName, ActionOf } from '#model/scenario/types.ts'
import type { ActionApi, ActionDefinition, ActionTable } from '../../kernel/definition.ts'
import { agentIds } from '../../kernel/sim.ts'
import { beforeAndAfter } from '../operations.ts'
import { SECOND_SUFFIX } from '../schedulerInstances.ts'
import type { MasterData } from './data.ts'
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
    perform: (api, { atMs: _atMs, do: type, ...keys }) => void api.sendEvent('master', { type, ...keys }),
  }
}

function unknownAgent(data: MasterData, { agent }: { readonly agent: string }): ActionRefusal | null {
  return slaveIdByName(data, agent) === undefined ? refuse('unknownAgent', { agent }) : null
}

/** Possible also while the agent is disconnected: it is deactivated when it returns. */
function deactivationRefusal(data: MasterData, action: ActionOf<'deactivateAgent'>): ActionRefusal | null {
  const isDeactivated = data.deactivated.has(slaveIdByName(data, action.agent) ?? '')
  return unknownAgent(data, action) ?? (isDeactivated ? refuse('agentDeactivated', { agent: action.agent }) : null)
}

function reactivationRefusal(data: MasterData, action: ActionOf<'reactivateAgent'>): ActionRefusal | null {
  const slaveId = slaveIdByName(data, action.agent)
  if (slaveId === undefined) return unknownAgent(data, action)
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
  if (!parsed.ok) return refuseVerbatim(errorText(parsed.error))
  const type = action.do === 'reserve' ? 'RESERVE' : 'UNRESERVE'
  const operation = operatorReservation(agent, type, action)
  const volumes = volumesToDestroy(agent, action)
  // A volume that the action destroys first counts as plain reserved disk.
  const unused = addResources(subtractResources(unusedResources(agent), volumes), withoutVolumes(volumes))
  if (!containsResources(unused, beforeAndAfter(operation).from))
    return refuse('tooFewUnusedResources', { agent: action.agent })
  const reserved = addResources(agent.reserved, withoutVolumes(volumes))
  return refuseVerbatim(staticReservationError({ name: agent.name, reserved }, operation))
}

function teardownRefusal(data: MasterData, action: ActionOf<'teardown'>): ActionRefusal | null {
  const isKnown = teardownTargets(data, action).length > 0
  return isKnown ? null : refuse('unknownFramework', { framework: action.frameworkId ?? action.framework })
}

/** States of a driver or agent without a leader. The others keep the old one until its ZooKeeper session expires. */
const LEADERLESS = /\.(noMaster|disconnected)$/

/** Starts the master and notifies all components without a leader, unless there is no ZooKeeper. */
function restart(api: ActionApi): void {
  api.startProcess(masterProcess(api.scenario))
  if (api.scenario.master.detector === 'standalone') return
  // A framework may run a second scheduler instance, which has its own driver.
  const drivers = api.scenario.frameworks.flatMap(({ id }) => [`driver:${id}`, `driver:${id}${SECOND_SUFFIX}`])
  for (const id of [...drivers, ...agentIds(api.scenario)])
    if (LEADERLESS.test(api.stateOf(id) ?? '')) api.sendEvent(id, { type: 'detected', leader: 'master' })
}

function crash(api: ActionApi): void {
  const { session } = api.dataOf('master') as MasterData
  if (api.stateOf('master') !== 'contending') session.diedAt = api.now // Its successor waits for the session's expiry.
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
  markAgentGone: operatorAction(unknownAgent),
  deactivateAgent: operatorAction(deactivationRefusal),
  reactivateAgent: operatorAction(reactivationRefusal),
  /** Possible also while the agent is draining: the drain starts again. Source: http.cpp, _drainAgent. */
  drainAgent: operatorAction(unknownAgent),
  scheduleMaintenance: operatorAction(() => null),
  cancelMaintenance: operatorAction(({ machines }, { agent }) => {
    const mode = machines.get(agent)?.mode
    if (mode === undefined) return refuse('noMaintenance', { agent })
    return mode === 'DOWN' ? refuse('machineDownInSchedule', { agent }) : null
  }),
  startMaintenance: operatorAction(({ machines }, { agent }) => {
    const mode = machines.get(agent)?.mode
    if (mode === undefined) return refuse('noMaintenance', { agent })
    return mode === 'DOWN' ? refuse('machineDown', { agent }) : null
  }),
  stopMaintenance: operatorAction(({ machines }, { agent }) =>
    machines.get(agent)?.mode === 'DOWN' ? null : refuse('machineNotDown', { agent }),
  ),
  reserve: operatorAction(reservationRefusal),
  unreserve: operatorAction(reservationRefusal),
  setWeight: operatorAction(
    (_, { role, weight }) => refuseVerbatim(roleError(role)) ?? (weight > 0 ? null : refuse('badWeight')),
  ),
  setQuota: operatorAction((data, action) => refuseVerbatim(quotaError(data, action))),
}
