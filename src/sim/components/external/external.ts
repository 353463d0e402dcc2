/**
 * Connects a real scheduler, which talks to the live server over HTTP, to the simulated master. Each of its calls
 * arrives as the scenario action `call`, and each of its connections is a simulated process.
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

function noteStatus(api: ExternalApi, event: Received<'driver', 'UPDATE'>): void {
  const { taskId: task, state, reason = null } = event.body.status
  api.recordTask({ framework: api.data.framework, task, agent: '', state, seenBy: 'scheduler', reason })
}

export const EXTERNAL_EFFECTS = {
  linkMaster: (api) => api.link(MASTER),
  sendCallToMaster: (api, event) => {
    const call = readCall(event['call'])
    if (call.ok && call.value) api.send(MASTER, call.value.type, call.value.body)
  },
  noteStatus: on('UPDATE', noteStatus),
  exitSoon: EXIT_EFFECTS.exitSoon,
  exit: (api) => api.endProcess(api.id.slice('driver:'.length)), // The inverse of `connectionOf`.
} satisfies Effects<ExternalApi>

export const EXTERNAL = defineComponent<ExternalApi>({
  kind: 'external',
  machine: externalMachine,
  data: (input) => input as ExternalData,
  effects: EXTERNAL_EFFECTS,
})

/** Id of the component for a connection of the framework. */
export function driverIdOf(instance: string): string {
  return `driver:${instance}`
}

/** An instance is the process of one connection. A framework has two, for failover. Returns a free one, or null. */
export function freeInstanceId(isUp: (instance: string) => boolean, framework: string): string | null {
  return instanceIds(framework).find((instance) => !isUp(instance)) ?? null
}

/** The connection that accepts calls of the framework: one that is not closing. */
function findOpenConnection(api: ActionApi, framework: string): string | null {
  const isOpen = (id: string) => api.stateOf(id) === 'subscribed' || api.stateOf(id) === 'connected'
  return instanceIds(framework).map(driverIdOf).find(isOpen) ?? null
}

function callRefusal(api: ActionApi, { framework, call }: ActionOf<'call'>): ActionRefusal | null {
  const read = readCall(call)
  if (!read.ok) return refuseVerbatim(read.error)
  if (read.value?.type === 'SUBSCRIBE')
    return freeInstanceId((instance) => api.processUp(instance), framework) === null
      ? refuse('twoConnections', { framework })
      : null
  return findOpenConnection(api, framework) === null ? refuse('notConnected', { framework }) : null
}

function performCall(api: ActionApi, { framework, call }: ActionOf<'call'>): void {
  const type = (call as { readonly type?: unknown }).type
  if (type !== 'SUBSCRIBE') {
    const open = findOpenConnection(api, framework)
    if (open !== null) api.sendEvent(open, { type: type === 'TEARDOWN' ? 'teardown' : 'call', call })
    return
  }
  const instance = freeInstanceId((process) => api.processUp(process), framework)
  if (instance === null) return
  const members = [{ kind: 'external', id: driverIdOf(instance), input: { framework } }]
  api.startProcess({ process: instance, host: instance, members })
  api.sendEvent(driverIdOf(instance), { type: 'call', call })
}

export const EXTERNAL_ACTIONS: ActionTable<'call'> = { call: { whyNot: callRefusal, perform: performCall } }
