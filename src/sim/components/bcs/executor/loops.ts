/**
 * The executor of BCS (Tencent's Mesos framework) does not run processes itself: it sends HTTP requests to a daemon on
 * its host. It does so in three loops over its tasks:
 * - launch: creates each task's process, once;
 * - inspect: asks for each process's status, in a round every second;
 * - shutdown: asks for each status, then stops or deletes the process, in a round every second.
 *
 * A loop has a queue of task ids. Its `…Next` function sends the request for one task, and its `on…Answer` function
 * calls `…Next` again. `requestFromDaemon` returns false if the daemon is down.
 *
 * The exported functions are actions of the executor's state machine, whose id is `api.id`. Each task has a machine too
 * (`taskMachine.ts`), which sends Mesos a status update when its state changes. The option `asImplemented` follows BCS'
 * code where that differs from its design document. Source: docs/reference/bcs.md#executor.
 */
import type { DaemonAnswer, ProcessInfo, StatusInfo } from '#model/messages/bcsBodies.ts'
import type { SimEvent } from '../../../kernel/definition.ts'
import type { Received } from '../../../kernel/handlers.ts'
import { decodeData, LOOPS, taskMachineId, type DaemonRequest, type ExecutorApi, type LoopName } from './data.ts'
import { requestFromDaemon, finishDaemonRequest, sendToDaemon } from './requests.ts'

const POLL_MS = 1000
/** ReportTaskStatusPeriod: number of rounds between two reports of an unchanged status. */
const REPORT_ROUNDS = 30
/** Simplified: BCS does not define the interval of heartbeats; ours equals that of the reports. */
const HEARTBEAT_MS = 30_000

const taskState = (api: ExecutorApi, id: string): string | null => api.stateOf(taskMachineId(api.id, id))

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
  else if (loop === 'launch') createFailed(api, request.task, message)
  else if (request.name === 'GET /process/{id}/status') endShutdownRound(api) // See `shutdownRound`.
  else shutdownNext(api)
}

export function requestTimedOut(api: ExecutorApi, event: SimEvent): void {
  continueAfterFailure(api, event['loop'] as LoopName, 'timeout awaiting response headers')
}

export function daemonGone(api: ExecutorApi): void {
  for (const loop of LOOPS) continueAfterFailure(api, loop, 'EOF')
}

function addTask(api: ExecutorApi, id: string, process: ProcessInfo, message = ''): void {
  api.data.tasks.set(id, { id, process, message, healthy: null, failures: 0, runningAt: 0, isShutDown: false })
  api.spawn('process-executor/task', taskMachineId(api.id, id), { id })
}

/** Starts the launch loop, which creates the processes of the executor's only task group. */
export function launch(api: ExecutorApi, event: Received<'executor', 'launchTaskGroup'>): void {
  const { tasks, loops } = api.data
  for (const task of event.body.taskGroup.tasks) {
    const id = task.taskId
    const process = decodeData(task)
    if (!process) return rejectTask(api, id)
    addTask(api, id, process)
  }
  loops.launch.queue = [...tasks.keys()]
  launchNext(api)
}

/** Reports a task with unreadable data as TASK_ERROR, and ends the executor. */
function rejectTask(api: ExecutorApi, id: string): void {
  addTask(api, id, { id } as ProcessInfo, `task ${id} data is empty`)
  api.sendEvent(taskMachineId(api.id, id), { type: 'broken' })
  api.sendEvent(api.id, { type: 'badTask' })
}

function launchNext(api: ExecutorApi): void {
  const id = api.data.loops.launch.queue.shift()
  const task = api.data.tasks.get(id ?? '')
  if (!task) api.sendEvent(api.id, { type: 'launched' })
  else if (!requestFromDaemon(api, 'launch', task.id, 'POST /process', { process: task.process }))
    createFailed(api, task.id, 'dial unix /var/run/process.sock: connection refused')
}

function onLaunchAnswer(api: ExecutorApi, { task }: DaemonRequest, { result: succeeded, message }: DaemonAnswer): void {
  if (succeeded) launchNext(api)
  else createFailed(api, task, message)
}

function createFailed(api: ExecutorApi, id: string, message: string): void {
  const task = api.data.tasks.get(id)
  if (task) task.message = message
  api.sendEvent(taskMachineId(api.id, id), { type: 'createFailed' })
  api.sendEvent(api.id, { type: 'launchFailed' })
}

// When these timers fire, the executor's machine calls `inspectRound` or `shutdownRound`.
const armInspectRound = (api: ExecutorApi): void => api.startTimer('inspectLook', POLL_MS)
export const armShutdownRound = (api: ExecutorApi): void => api.startTimer('shutdownLook', POLL_MS)

/** Starts the inspect loop, which polls the status of every process until a task ends. */
export function startInspecting(api: ExecutorApi): void {
  armInspectRound(api)
  if (!api.data.asImplemented) api.startTimer('heartbeat', HEARTBEAT_MS)
}

/** Only BCS' design has heartbeats. Its code has this function but never calls it. */
export function sendHeartbeats(api: ExecutorApi): void {
  for (const id of api.data.tasks.keys()) sendToDaemon(api, 'POST /heartbeat', { id })
  api.startTimer('heartbeat', HEARTBEAT_MS)
}

export function inspectRound(api: ExecutorApi): void {
  const { data } = api
  data.inspectRounds += 1
  data.loops.inspect.queue = [...data.tasks.keys()]
  inspectNext(api)
}

function inspectNext(api: ExecutorApi): void {
  const id = api.data.loops.inspect.queue.shift()
  if (id === undefined) return armInspectRound(api)
  if (!requestFromDaemon(api, 'inspect', id, 'GET /process/{id}/status', { id })) inspectNext(api)
}

/** Passes a process's status from the daemon to its task, whose machine reports changes. */
function applyStatus(api: ExecutorApi, id: string, info: StatusInfo): void {
  const { data } = api
  const task = data.tasks.get(id)
  if (task) task.message = info.message
  // In the design, a process that started and exited with 0 has finished. The code of BCS reports it as failed.
  const endedWell = !data.asImplemented && info.exitCode === 0 && info.lastStartTime > 0
  api.sendEvent(taskMachineId(api.id, id), { type: info.status, asked: data.isShutdownRequested, endedWell })
}

function onInspectAnswer(api: ExecutorApi, { task }: DaemonRequest, { data: status }: DaemonAnswer): void {
  if (!status) return inspectNext(api)
  const before = taskState(api, task)
  applyStatus(api, task, status)
  const after = taskState(api, task)
  // An unchanged status is reported now and then: on the event `again`, the task repeats its status update.
  const mustRepeatUpdate = after === before && api.data.inspectRounds % REPORT_ROUNDS === 0
  if (mustRepeatUpdate) api.sendEvent(taskMachineId(api.id, task), { type: 'again' })
  // The end of a task ends this loop: the shutdown loop takes over (`taskEnded`).
  const hasEnded = after === 'finish' || after === 'failed'
  if (!hasEnded) inspectNext(api)
}

/** Makes the executor shut down the whole group. This is an action of a task's machine, so `api.id` is the task. */
export function taskEnded(api: ExecutorApi): void {
  api.sendEvent(api.data.input.executorComponent, { type: 'taskEnded' })
}

/**
 * Starts a round of the shutdown, which ends early if the status of a process cannot be read. By design, a round covers
 * only the remaining tasks. BCS' code has a bug: it starts over with all tasks, so it can get stuck at a process that
 * it deleted in an earlier round, and never exit. Source: executor/executor.go, innerShutdown.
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
  if (!requestFromDaemon(api, 'shutdown', id, 'GET /process/{id}/status', { id })) endShutdownRound(api)
}

function endShutdownRound(api: ExecutorApi): void {
  const areAllShutDown = [...api.data.tasks.values()].every(({ isShutDown }) => isShutDown)
  if (areAllShutDown) api.sendEvent(api.id, { type: 'allDown' })
  else armShutdownRound(api)
}

/** Stops a starting or running process. One that is staging, failed or finished counts as stopped and is deleted. */
function onShutdownAnswer(api: ExecutorApi, { task: id, name }: DaemonRequest, answer: DaemonAnswer): void {
  const { data: status, result: succeeded } = answer
  const answersStopOrDelete = name !== 'GET /process/{id}/status'
  if (answersStopOrDelete) return shutdownNext(api)
  if (!succeeded || !status) return endShutdownRound(api)
  applyStatus(api, id, status)
  const task = api.data.tasks.get(id)
  const state = taskState(api, id)
  if (!task || state === 'killing') return shutdownNext(api)
  if (state === 'starting' || state === 'running') {
    const timeout = task.process.stopTimeout
    if (!requestFromDaemon(api, 'shutdown', id, 'PUT /process/{id}/stop/{timeout}', { id, timeout })) shutdownNext(api)
    return
  }
  task.isShutDown = true // counts even if the daemon does not delete the process
  if (!requestFromDaemon(api, 'shutdown', id, 'DELETE /process/{id}', { id })) shutdownNext(api)
}

/** Passes the scheduler's RELOAD and RESTART on to the daemon. With `asImplemented`, they never reach the executor. */
export function onFrameworkMessage(api: ExecutorApi, event: Received<'executor', 'frameworkMessage'>): void {
  const command = event.body.data
  if (command !== 'RELOAD' && command !== 'RESTART') return
  const name = command === 'RELOAD' ? 'PUT /process/{id}/reload' : 'PUT /process/{id}/restart'
  for (const id of api.data.tasks.keys()) sendToDaemon(api, name, { id })
}
