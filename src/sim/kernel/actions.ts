/** Performs the timed actions of a scenario: writes each to the trace (the run's event log), then applies it. */
import { type ActionRefusal, englishRefusal, refuse } from '#model/errors/refusal.ts'
import type { Action } from '#model/scenario/types.ts'
import { stopAwaiting } from './awaitedMessages.ts'
import type { ActionApi, ActionDefinition } from './definition.ts'
import { stepInstance } from './machines.ts'
import { NETWORK_ACTIONS } from './networkActions.ts'
import { powerOff, powerOn } from './power.ts'
import { endProcess, startProcess } from './processes.ts'
import { instanceOf, viewOf, type Sim } from './sim.ts'

function actionApi(sim: Sim): ActionApi {
  return {
    ...viewOf(sim),
    hasMachine: (id) => instanceOf(sim, id) !== undefined,
    sendEvent: (id, event) => {
      const instance = instanceOf(sim, id)
      return instance ? stepInstance(sim, instance, event) : false
    },
    startProcess: (plan) => startProcess(sim, plan),
    endProcess: (process) => endProcess(sim, process),
    processUp: (process) => sim.world.processes.has(process),
    diskOf: (process) => sim.world.disks.get(process),
    powerOff: (host) => powerOff(sim, host),
    powerOn: (host) => powerOn(sim, host),
    isPoweredOff: (host) => sim.world.poweredOff.has(host),
    processesOn: (host) => [...sim.world.processes.values()].filter((one) => one.host === host).map(({ name }) => name),
    restartsAt: (process) => sim.world.restarts.get(process) ?? null,
  }
}

/** An action's definition and its target: network actions get the whole simulation, all others an `ActionApi`. */
function definitionOf(sim: Sim, action: Action): readonly [ActionDefinition<Action, unknown> | undefined, unknown] {
  const isNetwork = Object.hasOwn(NETWORK_ACTIONS, action.do)
  const table = (isNetwork ? NETWORK_ACTIONS : sim.cluster.actions) as Record<string, ActionDefinition<Action, unknown>> // -- each table gets its own target
  return [table[action.do], isNetwork ? sim : actionApi(sim)]
}

/** Returns why an action is not possible now, or null. Changes nothing. */
export function whyNot(sim: Sim, action: Action): ActionRefusal | null {
  const [definition, target] = definitionOf(sim, action)
  return definition ? definition.whyNot(target, action) : refuse('unsupported', { action: action.do })
}

/**
 * Performs an action. Its record is written first, because it is the cause of all that follows. If the action is not
 * possible now, the record contains the reason (`impossible`) and nothing else happens. The reason's code and
 * parameters are stored in the record's `link` column instead of its body, so that an exported trace omits them.
 */
export function performAction(sim: Sim, action: Action): void {
  const { atMs: _atMs, ...fields } = action
  const { recorder, world } = sim
  sim.cause = recorder.next
  const refusal = whyNot(sim, action)
  recorder.add({
    at: world.now,
    type: 'action',
    name: action.do,
    cause: -1, // No earlier record causes an action.
    link: refusal === null ? -1 : recorder.intern(JSON.stringify(refusal)),
    body: refusal === null ? fields : { ...fields, impossible: englishRefusal(refusal) },
  })
  const [definition, target] = definitionOf(sim, action)
  if (refusal === null) definition?.perform(target, action)
  else stopAwaiting(world)
}
