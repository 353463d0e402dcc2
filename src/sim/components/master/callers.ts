/**
 * Checks the sender of a scheduler call. Calls of an unknown framework, or not from its registered address, are
 * ignored (v1: answered 400 or 403). A disconnected v0 framework gets an error and aborts. An accepted v1 call is
 * answered 202, which does not mean that it succeeds. Source: master.cpp, receive; http.cpp, scheduler.
 */
import { devolve } from '#model/dialects.ts'
import type { MessageBodies } from '#model/messages/bodies.ts'
import type { Effect } from '../../kernel/definition.ts'
import { type MessageEvent, on } from '../../kernel/handlers.ts'
import type { FrameworkRecord, MasterApi } from './data.ts'
import { frameworkMachineId, isConnected } from './lookUp.ts'

type FromFramework = { readonly frameworkId: string }

/** Calls that have `agentId` in v1 and `slaveId` in v0; `devolve` renames it. Source: http.cpp, scheduler. */
const CALLS_WITH_AGENT_IDS = new Set(['ACCEPT', 'KILL', 'SHUTDOWN', 'ACKNOWLEDGE', 'RECONCILE', 'MESSAGE'])

/** The effect of a call. If the caller is accepted, the handler gets the call in the format of the v0 driver. */
export function onCall<Name extends keyof MessageBodies>(
  name: Name,
  handler: (api: MasterApi, framework: FrameworkRecord, body: MessageBodies[Name]) => void,
): Effect<MasterApi> {
  const hasAgents = CALLS_WITH_AGENT_IDS.has(name)
  return on(name, (api: MasterApi, event: MessageEvent<Name, MessageBodies[Name] & FromFramework>) => {
    const framework = callerOf(api, event)
    if (framework) handler(api, framework, hasAgents ? devolve<MessageBodies[Name]>(event.body) : event.body)
  })
}

function callerOf(api: MasterApi, event: MessageEvent<string, FromFramework>): FrameworkRecord | null {
  const { frameworkId } = event.body
  const framework = api.data.frameworks.get(frameworkId)
  if (!framework) {
    const isCompletedV1 = api.data.completedFrameworks.get(frameworkId)?.v1 === true
    if (isCompletedV1) api.send(event.from ?? '', '400', { message: 'Framework cannot be found' })
    return null
  }
  if (framework.pid !== event.from) {
    if (framework.v1) api.send(event.from ?? '', '400', { message: wrongStream(framework) })
    return null
  }
  if (isConnected(api, framework)) {
    // UPDATE_FRAMEWORK sends its own answer.
    if (framework.v1 && event.type !== 'UPDATE_FRAMEWORK') api.send(framework.pid, '202', {})
    return framework
  }
  api.sendEvent(frameworkMachineId(framework), { type: 'call' }) // The state machine sends the error or the 403.
  return null
}

/** Simplified: streams have no ids here, so the address stands for the stream's id. */
function wrongStream({ id }: FrameworkRecord): string {
  return `The stream ID included in this request didn't match the stream ID currently associated with framework ID ${id}`
}
