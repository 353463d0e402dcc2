/**
 * The three loops in which BCS' executor asks its host's daemon to launch, inspect and shut down the tasks' processes.
 * A round is one pass over the tasks, one request at a time. `requestFromDaemon` awaits a response and returns false if
 * the daemon is down; `sendToDaemon` awaits none. `asImplemented`: follow the code of BCS where it differs from its
 * design. Source: docs/reference/bcs.md#executor.
 */
import type { DaemonAnswer, ProcessInfo, StatusInfo } from '#model/messages/bcsBodies.ts'
import type { SimEvent } from '../../../kernel/definition.ts'
import type { Received } from '../../../kernel/handlers.ts'
import { type Call, decodeData, type ExecutorApi, type LoopName, LOOPS, type TaskEntry, taskMachineOf } from './data.ts'
import { requestFromDaemon, finishDaemonRequest, sendToDaemon } from './requests.ts'

const POLL_MS = 1000
/** ReportTaskStatusPeriod: number of rounds between two reports of an unchanged status. */
const REPORT_ROUNDS = 30
/** Simplified: BCS does not define the interval of heartbeats; ours equals that of the reports. */
const HEARTBEAT_MS = 30_000

const machineOf = (api: ExecutorApi, id: string): string => taskMachineOf(api.id, id)

const stateOf = (api: ExecutorApi, id: string): string => api.stateOf(machineOf(api, id)) ?? 'finish'

function taskEntry(id: string, process: ProcessInfo, message: string): TaskEntry {
  return { id, process, message, healthy: null, failures: 0, runningAt: 0, down: false }
}

/** Parses all tasks of the group first. An executor gets only one group. */
export function launch(api: ExecutorApi, event: Received<'executor', 'launchTaskGroup'>): void {
  const { taskGroup } = event.body
  const { tasks, loops } = api.data
  for (const task of taskGroup.tasks) {
    const process = decodeData(task)
    if (process) tasks.set(task.taskId, taskEntry(task.taskId, process, ''))
    else return refuse(api, task.taskId)
    api.spawn('process-executor/task', machineOf(api, task.taskId), { id: task.taskId })
  }
  loops.launch.queue = [...tasks.keys()]
  createNext(api)
}

function refuse(api: ExecutorApi, id: string): void {
  const process = { id } as ProcessInfo
  api.data.tasks.set(id, taskEntry(id, process, `task ${id} data is empty`))
  api.spawn('process-executor/task', machineOf(api, id), { id })
  api.sendEvent(machineOf(api, id), { type: 'broken' })
  api.sendEvent(api.id, { type: 'badTask' })
}

/** The next task of the round, or null at its end. */
function takeNextTask(api: ExecutorApi, name: LoopName): string | null {
  const loop = api.data.loops[name]
  const [id = null, ...rest] = loop.queue
  loop.queue = rest
  return id
}

function createNext(api: ExecutorApi): void {
  const id = takeNextTask(api, 'launch')
  const task = api.data.tasks.get(id ?? '')
  if (!task) {
    api.sendEvent(api.id, { type: 'launched' })
    return
  }
  if (!requestFromDaemon(api, 'launch', task.id, 'POST /process', { process: task.process }))
    createFailed(api, task.id, 'dial unix /var/run/process.sock: connection refused')
}

function createFailed(api: ExecutorApi, id: string, message: string): void {
  const task = api.data.tasks.get(id)
  if (task) task.message = message
  api.sendEvent(machineOf(api, id), { type: 'createFailed' })
  api.sendEvent(api.id, { type: 'launchFailed' })
}

function armNextRound(api: ExecutorApi, loop: 'inspect' | 'shutdown'): void {
  const type = `${loop}Look`
  api.startTimer(type, POLL_MS, { type })
}

export function startInspecting(api: ExecutorApi): void {
  armNextRound(api, 'inspect')
  if (!api.data.asImplemented) api.startTimer('heartbeat', HEARTBEAT_MS, { type: 'heartbeat' })
}

export const waitToLook = (api: ExecutorApi): void => armNextRound(api, 'shutdown')

/** Sends the design's heartbeat. The code of BCS has the function but never calls it. */
export function beat(api: ExecutorApi): void {
  for (const id of api.data.tasks.keys()) sendToDaemon(api, 'POST /heartbeat', { id })
  api.startTimer('heartbeat', HEARTBEAT_MS, { type: 'heartbeat' })
}

export function inspectRound(api: ExecutorApi): void {
  const { data } = api
  data.rounds += 1
  data.loops.inspect.queue = [...data.tasks.keys()]
  inspectNext(api)
}

function inspectNext(api: ExecutorApi): void {
  const id = takeNextTask(api, 'inspect')
  if (id === null) return armNextRound(api, 'inspect')
  if (!requestFromDaemon(api, 'inspect', id, 'GET /process/{id}/status', { id })) inspectNext(api)
}

/** Passes a process's status from the daemon to its task, whose machine reports changes. */
function applyStatus(api: ExecutorApi, id: string, info: StatusInfo): void {
  const { data } = api
  const task = data.tasks.get(id)
  if (task) task.message = info.message
  const endedWell = !data.asImplemented && info.exitCode === 0 && info.lastStartTime > 0
  api.sendEvent(machineOf(api, id), { type: info.status, asked: data.asked, endedWell })
}

function onInspectAnswer(api: ExecutorApi, { task }: Call, { data }: DaemonAnswer): void {
  if (data) {
    const before = stateOf(api, task)
    applyStatus(api, task, data)
    const after = stateOf(api, task)
    if (after === before && api.data.rounds % REPORT_ROUNDS === 0)
      api.sendEvent(machineOf(api, task), { type: 'again' })
    if (after === 'finish' || after === 'failed') return
  }
  inspectNext(api)
}

/** Notifies the executor that a task has ended; it then shuts down the whole group. */
export function taskEnded(api: ExecutorApi): void {
  api.sendEvent(api.data.input.executorComponent, { type: 'taskEnded' })
}

/**
 * Starts a round of the shutdown. The design continues with the remaining tasks. The code of BCS starts again with all
 * tasks and ends the round at the first process that cannot be inspected, such as one deleted in an earlier round; the
 * executor then never exits. Source: executor/executor.go, innerShutdown.
 */
export function shutdownRound(api: ExecutorApi): void {
  const { asImplemented, loops, tasks } = api.data
  if (asImplemented) for (const task of tasks.values()) task.down = false
  loops.shutdown.queue = [...tasks.values()].filter(({ down }) => !down).map(({ id }) => id)
  shutdownNext(api)
}

function shutdownNext(api: ExecutorApi): void {
  const id = takeNextTask(api, 'shutdown')
  if (id === null) return endShutdownRound(api)
  if (!requestFromDaemon(api, 'shutdown', id, 'GET /process/{id}/status', { id })) endShutdownRound(api)
}

function endShutdownRound(api: ExecutorApi): void {
  const isDown = [...api.data.tasks.values()].every(({ down }) => down)
  if (isDown) api.sendEvent(api.id, { type: 'allDown' })
  else armNextRound(api, 'shutdown')
}

/** Stops a starting or running process. One that is staging, failed or finished counts as stopped and is deleted. */
function shutdownStep(api: ExecutorApi, { task: id, name }: Call, { data, result }: DaemonAnswer): void {
  if (name !== 'GET /process/{id}/status') return shutdownNext(api)
  if (!result || !data) return endShutdownRound(api)
  applyStatus(api, id, data)
  const task = api.data.tasks.get(id)
  const state = stateOf(api, id)
  if (!task || state === 'killing') return shutdownNext(api)
  if (state === 'starting' || state === 'running') {
    const timeout = task.process.stopTimeout
    if (!requestFromDaemon(api, 'shutdown', id, 'PUT /process/{id}/stop/{timeout}', { id, timeout })) shutdownNext(api)
    return
  }
  task.down = true // counts even if the daemon does not delete the process
  if (!requestFromDaemon(api, 'shutdown', id, 'DELETE /process/{id}', { id })) shutdownNext(api)
}

export function answered(api: ExecutorApi, { body: answer }: Received<'executor', '200'>): void {
  const loop = LOOPS.find((name) => api.data.loops[name].call?.number === answer.call)
  // The request may have been given up.
  const request = loop && finishDaemonRequest(api, loop)
  if (!request) return
  if (request.loop === 'inspect') return onInspectAnswer(api, request, answer)
  if (request.loop === 'shutdown') return shutdownStep(api, request, answer)
  if (answer.result) createNext(api)
  else createFailed(api, request.task, answer.message)
}

/** Continues a loop whose request timed out or whose daemon has ended. */
function continueAfterFailure(api: ExecutorApi, loop: LoopName, message: string): void {
  const request = finishDaemonRequest(api, loop)
  if (!request) return
  if (loop === 'inspect') inspectNext(api)
  else if (loop === 'launch') createFailed(api, request.task, message)
  else if (request.name === 'GET /process/{id}/status') endShutdownRound(api)
  else shutdownNext(api)
}

export function requestTimedOut(api: ExecutorApi, event: SimEvent): void {
  continueAfterFailure(api, event['loop'] as LoopName, 'timeout awaiting response headers')
}

export function daemonGone(api: ExecutorApi): void {
  for (const loop of LOOPS) continueAfterFailure(api, loop, 'EOF')
}

/** Handles the scheduler's RELOAD and RESTART. The code of BCS does not dispatch messages. */
export function command(api: ExecutorApi, event: Received<'executor', 'frameworkMessage'>): void {
  const { data } = event.body
  const name = data === 'RELOAD' ? 'PUT /process/{id}/reload' : data === 'RESTART' ? 'PUT /process/{id}/restart' : null
  if (name) for (const id of api.data.tasks.keys()) sendToDaemon(api, name, { id })
}
