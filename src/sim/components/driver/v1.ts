/** A scheduler's calls through the v1 library. */
import type { SentBy } from '#model/messages/channels.ts'
import type { SchedulerCall } from '#model/messages/driverBodies.ts'
import type { Api } from '../../kernel/definition.ts'

type CallerApi = Api<
  { readonly driver: string; readonly store: { readonly frameworkId: string | null } },
  SentBy['scheduler']
>

type Body<Type> = Omit<Extract<SchedulerCall, { readonly type: Type }>['body'], 'frameworkId'>

/**
 * Interval in which a scheduler repeats SUBSCRIBE, as the built-in executors do. Source:
 * docs/reference/mesos.md#scheduler-and-executor-timers.
 */
const SUBSCRIBE_AGAIN_MS = 1000

export function sendSubscribe(api: CallerApi, body: Body<'SUBSCRIBE'>): void {
  api.send(api.data.driver, 'send', { type: 'SUBSCRIBE', body })
  api.startTimer('subscribeAgain', SUBSCRIBE_AGAIN_MS)
}

/** Sends a call with the framework's id. */
export function sendCall<Type extends SchedulerCall['type']>(api: CallerApi, type: Type, body: Body<Type>): void {
  const call: unknown = { type, body: { frameworkId: api.data.store.frameworkId ?? '', ...body } }
  api.send(api.data.driver, 'send', call as SchedulerCall) // -- `body` is that of the type
}

/** Acknowledges a status update, if it has an agent and a uuid. */
export function sendAcknowledge(api: CallerApi, taskId: string, agentId?: string, uuid?: string): void {
  if (agentId !== undefined && uuid !== undefined) sendCall(api, 'ACKNOWLEDGE', { agentId, taskId, uuid })
}
