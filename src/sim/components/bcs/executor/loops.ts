/**
 * The executor of BCS (Tencent's Mesos framework) does not run processes itself: it sends HTTP requests to a daemon on
 * its host. Three loops over its tasks do so: launch, inspect and shutdown. Each has at most one open request. This
 * file passes the outcome of a request to the loop that waits for it. Source: docs/reference/bcs.md#executor.
 */
import type { SimEvent } from '../../../kernel/definition.ts'
import type { Received } from '../../../kernel/handlers.ts'
import { LOOPS, type ExecutorApi, type LoopName } from './data.ts'
import { inspectNext, onInspectAnswer } from './inspectLoop.ts'
import { failLaunch, onLaunchAnswer } from './launchLoop.ts'
import { finishDaemonRequest } from './requests.ts'
import { onShutdownAnswer } from './shutdownLoop.ts'

/** Continues the loop that waits for this response, unless the request has timed out. */
export function onDaemonAnswer(api: ExecutorApi, { body: answer }: Received<'executor', '200'>): void {
  const { call: requestId } = answer
  const loop = LOOPS.find((name) => api.data.loops[name].openRequest?.id === requestId)
  const request = loop && finishDaemonRequest(api, loop)
  if (!request) return
  const handlers = { launch: onLaunchAnswer, inspect: onInspectAnswer, shutdown: onShutdownAnswer }
  handlers[request.loop](api, request, answer)
}

/** Continues a loop whose request timed out or whose daemon has ended. */
function continueAfterFailure(api: ExecutorApi, loop: LoopName, message: string): void {
  const request = finishDaemonRequest(api, loop)
  if (!request) return
  if (loop === 'inspect') inspectNext(api)
  else if (loop === 'launch') failLaunch(api, request.task, message)
  else onShutdownAnswer(api, request, /* answer */ null)
}

export function requestTimedOut(api: ExecutorApi, event: SimEvent): void {
  continueAfterFailure(api, event['loop'] as LoopName, 'timeout awaiting response headers')
}

export function daemonGone(api: ExecutorApi): void {
  for (const loop of LOOPS) continueAfterFailure(api, loop, 'EOF')
}
