/**
 * Requests over the unix socket. Each loop sends one at a time and waits for its response. Source:
 * docs/reference/bcs.md#executor.
 */
import type { SentBy } from '#model/messages/channels.ts'
import type { DaemonCalls } from '#model/messages/bcsBodies.ts'
import { daemonId } from '../info.ts'
import type { Call, ExecutorApi, LoopName } from './data.ts'

/** Timeout for the header of the response. */
const HTTP_LIMIT_MS = 5000

const timerOf = (loop: LoopName): string => `httpTimeout ${loop}`

type Body<Name extends keyof DaemonCalls> = Omit<SentBy['executor'][Name], 'call'>

/** Sends a request without waiting for its answer, and returns its number. */
export function sendToDaemon<Name extends keyof DaemonCalls>(api: ExecutorApi, name: Name, body: Body<Name>): number {
  const { data } = api
  const call = data.nextCall
  data.nextCall += 1
  const to = daemonId(data.input.agent)
  api.link(to)
  api.send(to, name, { call, ...body } as SentBy['executor'][Name]) // -- only `call` was missing
  return call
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
  loops[loop].call = { number: sendToDaemon(api, name, body), loop, task, name }
  api.startTimer(timerOf(loop), HTTP_LIMIT_MS, { type: 'httpTimeout', loop })
  return true
}

/** Ends the loop's request after a response or a failure, and returns it; null if there is none. */
export function finishDaemonRequest(api: ExecutorApi, loop: LoopName): Call | null {
  const { call } = api.data.loops[loop]
  api.data.loops[loop].call = null
  if (call) api.cancelTimer(timerOf(loop))
  return call
}
