/**
 * Connects a real scheduler, which talks to the live server over HTTP, to the simulated master. Each of its calls
 * arrives as the scenario action `call`.
 *
 * A SUBSCRIBE opens a connection. We simulate it as a process, called an instance of the scheduler, whose only
 * component stands in for the driver. A framework may have two instances, so that one can take over from the other:
 *
 *     framework   instance   component
 *     spark       spark      driver:spark
 *     spark       spark~2    driver:spark~2
 */
import { type ActionRefusal, refuse, refuseVerbatim } from '#model/errors/refusal.ts'
import type { SentBy } from '#model/messages/channels.ts'
import { readCall } from '#model/scheduler/calls.ts'
import type { ActionOf } from '#model/scenario/types.ts'
import type { ActionApi, ActionTable, Api, Effects } from '../../kernel/definition.ts'
import { on, type Received } from '../../kernel/handlers.ts'
import { defineComponent } from '../define.ts'
import { MASTER } from '../detector.ts'
import { instanceIds } from '../schedulerInstances.ts'
import { EXIT_EFFECTS } from '../schedulerLife.ts'
import { externalMachine } from './machine.ts'

interface ExternalData {
  /** The framework's id in the scenario. */
  readonly framework: string
}

type ExternalApi = Api<ExternalData, SentBy['driver']>

const DRIVER_PREFIX = 'driver:'

export const driverIdOf = (instance: string): string => DRIVER_PREFIX + instance
const instanceIdOf = (driverId: string): string => driverId.slice(DRIVER_PREFIX.length)

/** Writes the task's state to the trace as the scheduler sees it, without naming the agent. */
function noteStatus(api: ExternalApi, event: Received<'driver', 'UPDATE'>): void {
  const { taskId: task, state, reason = null } = event.body.status
  api.recordTask({ framework: api.data.framework, task, agent: '', state, seenBy: 'scheduler', reason })
}

export const EXTERNAL_EFFECTS = {
  linkMaster: (api) => api.link(MASTER),
  sendCallToMaster: (api, event) => {
    const call = readCall(event['call'])
    // The value is null for a valid call that has no effect in the simulator.
    if (call.ok && call.value) api.send(MASTER, call.value.type, call.value.body)
  },
  noteStatus: on('UPDATE', noteStatus),
  // When the connection closes, `exitSoon` starts a short timer, after which the state machine runs `exit`.
  exitSoon: EXIT_EFFECTS.exitSoon,
  exit: (api) => api.endProcess(instanceIdOf(api.id)),
} satisfies Effects<ExternalApi>

export const EXTERNAL = defineComponent<ExternalApi>({
  kind: 'external',
  machine: externalMachine,
  data: (input) => input as ExternalData,
  effects: EXTERNAL_EFFECTS,
})

/** The id for a new instance of the framework, or null if both instances are running. */
export function freeInstanceId(isUp: (instance: string) => boolean, framework: string): string | null {
  return instanceIds(framework).find((instance) => !isUp(instance)) ?? null
}

/** The framework's driver component whose connection is not closing, and thus accepts calls. */
function findOpenConnection(api: ActionApi, framework: string): string | null {
  const isOpen = (id: string) => api.stateOf(id) === 'subscribed' || api.stateOf(id) === 'connected'
  return instanceIds(framework).map(driverIdOf).find(isOpen) ?? null
}

function callRefusal(api: ActionApi, { framework, call }: ActionOf<'call'>): ActionRefusal | null {
  const parsed = readCall(call)
  if (!parsed.ok) return refuseVerbatim(parsed.error)
  if (call['type'] === 'SUBSCRIBE') {
    const instance = freeInstanceId((id) => api.processUp(id), framework)
    return instance === null ? refuse('twoConnections', { framework }) : null
  }
  return findOpenConnection(api, framework) === null ? refuse('notConnected', { framework }) : null
}

/** Starts a free instance, and returns the id of its driver component. */
function openConnection(api: ActionApi, framework: string): string | null {
  const instance = freeInstanceId((id) => api.processUp(id), framework)
  if (instance === null) return null
  const id = driverIdOf(instance)
  api.startProcess({ process: instance, host: instance, members: [{ kind: 'external', id, input: { framework } }] })
  return id
}

function performCall(api: ActionApi, { framework, call }: ActionOf<'call'>): void {
  const driverId = call['type'] === 'SUBSCRIBE' ? openConnection(api, framework) : findOpenConnection(api, framework)
  // Both events send the call to the master. `teardown` also closes the connection once the master has answered.
  if (driverId !== null) api.sendEvent(driverId, { type: call['type'] === 'TEARDOWN' ? 'teardown' : 'call', call })
}

export const EXTERNAL_ACTIONS: ActionTable<'call'> = { call: { whyNot: callRefusal, perform: performCall } }
