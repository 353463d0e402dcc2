/**
 * The executor of BCS (Tencent's Mesos framework) shuts down its tasks through the daemon that runs their processes.
 * Every second it starts a round, in which it takes the tasks one by one, and waits for each response:
 * 1. It asks for the status of the process. If that request fails, the round ends early.
 * 2. It stops a live process, or deletes an ended one. Whether or not that works, it goes on to the next task.
 * So a running process needs at least two rounds. Source: docs/reference/bcs.md#executor.
 */
import type { DaemonAnswer } from '#model/messages/bcsBodies.ts'
import { taskMachineId, type DaemonRequest, type ExecutorApi, type TaskEntry } from './data.ts'
import { applyProcessStatus, POLL_MS } from './inspectLoop.ts'
import { requestFromDaemon } from './requests.ts'

const GET_STATUS = 'GET /process/{id}/status'

/** When this timer fires, the executor's state machine calls `shutdownRound`. */
export const armShutdownRound = (api: ExecutorApi): void => api.startTimer('shutdownLook', POLL_MS)

/**
 * By design, a round covers only the remaining tasks. The option `asImplemented` reproduces a bug in BCS' code: it
 * starts over with all tasks, so it can get stuck at a process that it deleted in an earlier round, and never exit.
 * Source: executor/executor.go, innerShutdown.
 */
export function shutdownRound(api: ExecutorApi): void {
  const { asImplemented, loops, tasks } = api.data
  if (asImplemented) for (const task of tasks.values()) task.isShutDown = false
  loops.shutdown.queue = [...tasks.values()].filter(({ isShutDown }) => !isShutDown).map(({ id }) => id)
  shutdownNext(api)
}

function shutdownNext(api: ExecutorApi): void {
  const id = api.data.loops.shutdown.queue.shift()
  if (id === undefined) return endShutdownRound(api)
  const isDaemonUp = requestFromDaemon(api, 'shutdown', id, GET_STATUS, { id })
  if (!isDaemonUp) endShutdownRound(api)
}

function endShutdownRound(api: ExecutorApi): void {
  const areAllShutDown = [...api.data.tasks.values()].every(({ isShutDown }) => isShutDown)
  if (areAllShutDown) api.sendEvent(api.id, { type: 'allDown' })
  else armShutdownRound(api)
}

/** `answer` is null if the request has timed out or the daemon has ended. */
export function onShutdownAnswer(api: ExecutorApi, request: DaemonRequest, answer: DaemonAnswer | null): void {
  if (request.name !== GET_STATUS) return shutdownNext(api)
  const status = answer?.result ? answer.data : null
  if (!status) return endShutdownRound(api)
  applyProcessStatus(api, request.task, status)
  const task = api.data.tasks.get(request.task)
  const awaitsAnswer = task !== undefined && requestStopOrDelete(api, task)
  if (!awaitsAnswer) shutdownNext(api)
}

/** Returns false if no request was sent, because the process is stopping already or the daemon is down. */
function requestStopOrDelete(api: ExecutorApi, task: TaskEntry): boolean {
  const { id } = task
  const timeout = task.process.stopTimeout
  const state = api.stateOf(taskMachineId(api.id, id))
  if (state === 'killing') return false
  if (state === 'starting' || state === 'running')
    return requestFromDaemon(api, 'shutdown', id, 'PUT /process/{id}/stop/{timeout}', { id, timeout })
  task.isShutDown = true // Even if the daemon fails to delete the process.
  return requestFromDaemon(api, 'shutdown', id, 'DELETE /process/{id}', { id })
}
