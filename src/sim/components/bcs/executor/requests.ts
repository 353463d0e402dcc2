/**
 * HTTP requests from the executor of Tencent BCS to the daemon that runs the users' processes on its host. Each of the
 * executor's three loops (launch, inspect, shutdown) sends one request at a time and waits for its response. A request
 * carries its id in the field `call`, which the response repeats. Source: docs/reference/bcs.md#executor.
 */
import type { SentBy } from '#model/messages/channels.ts'
import type { DaemonCalls } from '#model/messages/bcsBodies.ts'
import { daemonId } from '../info.ts'
import type { DaemonRequest, ExecutorApi, LoopName } from './data.ts'

/** Timeout for the header of the response. */
const HTTP_LIMIT_MS = 5000

const timerOf = (loop: LoopName): string => `httpTimeout ${loop}`

type Body<Name extends keyof DaemonCalls> = Omit<SentBy['executor'][Name], 'call'>

/** Sends a request without waiting for its answer, and returns its id. */
export function sendToDaemon<Name extends keyof DaemonCalls>(api: ExecutorApi, name: Name, body: Body<Name>): number {
  const { data } = api
  const requestId = data.nextRequestId
  data.nextRequestId += 1
  const daemon = daemonId(data.input.agent)
  api.link(daemon) // If the daemon ends, the executor gets the event `exited` and fails its open requests.
  api.send(daemon, name, { call: requestId, ...body } as SentBy['executor'][Name]) // -- TypeScript cannot undo `Omit`
  return requestId
}

/** Sends a loop's request about one of its tasks. Returns false if the daemon does not run. */
export function requestFromDaemon<Name extends keyof DaemonCalls>(
  api: ExecutorApi,
  loop: LoopName,
  task: string,
  name: Name,
  body: Body<Name>,
): boolean {
  const { input, loops } = api.data
  if (!api.isUp(daemonId(input.agent))) return false
  loops[loop].openRequest = { id: sendToDaemon(api, name, body), loop, task, name }
  api.startTimer(timerOf(loop), HTTP_LIMIT_MS, { type: 'httpTimeout', loop })
  return true
}

/** Ends the loop's request after a response or a failure, and returns it; null if there is none. */
export function finishDaemonRequest(api: ExecutorApi, loop: LoopName): DaemonRequest | null {
  const { openRequest } = api.data.loops[loop]
  api.data.loops[loop].openRequest = null
  if (openRequest) api.cancelTimer(timerOf(loop))
  return openRequest
}
