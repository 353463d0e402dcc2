/**
 * The executor of BCS (Tencent's Mesos framework) has a daemon on its host run its tasks' processes, and polls their
 * status every second. A round of polling goes through the tasks one by one: `inspectNext` sends a request, and
 * `onInspectAnswer` calls `inspectNext` again. Each task has a state machine, which reports changes to Mesos.
 *
 * The option `asImplemented` follows BCS' code where that differs from its design document.
 * Source: docs/reference/bcs.md#executor.
 */
import type { DaemonAnswer, StatusInfo } from '#model/messages/bcsBodies.ts'
import { taskMachineId, type DaemonRequest, type ExecutorApi } from './data.ts'
import { requestFromDaemon, sendToDaemon } from './requests.ts'

export const POLL_MS = 1000
/** ReportTaskStatusPeriod: number of rounds between two reports of an unchanged status. */
const REPORT_ROUNDS = 30
/** Simplified: BCS does not define the interval of heartbeats; ours equals that of the reports. */
const HEARTBEAT_MS = 30_000

export function startInspecting(api: ExecutorApi): void {
  armInspectRound(api)
  if (!api.data.asImplemented) api.startTimer('heartbeat', HEARTBEAT_MS)
}

/** Only BCS' design has heartbeats; its code never sends them. Nothing waits for their responses. */
export function sendHeartbeats(api: ExecutorApi): void {
  for (const id of api.data.tasks.keys()) sendToDaemon(api, 'POST /heartbeat', { id })
  api.startTimer('heartbeat', HEARTBEAT_MS)
}

/** When this timer fires, the executor's state machine calls `inspectRound`. */
const armInspectRound = (api: ExecutorApi): void => api.startTimer('inspectLook', POLL_MS)

export function inspectRound(api: ExecutorApi): void {
  const { data } = api
  data.inspectRounds += 1
  data.loops.inspect.queue = [...data.tasks.keys()]
  inspectNext(api)
}

export function inspectNext(api: ExecutorApi): void {
  const id = api.data.loops.inspect.queue.shift()
  if (id === undefined) return armInspectRound(api)
  const isDaemonUp = requestFromDaemon(api, 'inspect', id, 'GET /process/{id}/status', { id })
  if (!isDaemonUp) inspectNext(api)
}

export function onInspectAnswer(api: ExecutorApi, { task }: DaemonRequest, { data: status }: DaemonAnswer): void {
  if (!status) return inspectNext(api)
  const machine = taskMachineId(api.id, task)
  const before = api.stateOf(machine)
  applyProcessStatus(api, task, status)
  const after = api.stateOf(machine)
  const mustRepeatUpdate = after === before && api.data.inspectRounds % REPORT_ROUNDS === 0
  if (mustRepeatUpdate) api.sendEvent(machine, { type: 'again' })
  // Polling stops when a task has ended, because the executor then shuts down the whole group.
  const hasEnded = after === 'finish' || after === 'failed'
  if (!hasEnded) inspectNext(api)
}

/**
 * Sends a process's status, such as `running` or `stopped`, as an event to its task's machine. A stopped task counts as
 * failed, unless someone `asked` for the shutdown or the process `endedWell`.
 */
export function applyProcessStatus(api: ExecutorApi, id: string, info: StatusInfo): void {
  const { data } = api
  const task = data.tasks.get(id)
  if (task) task.message = info.message
  // In the design, a process that started and exited with 0 has finished. The code of BCS reports it as failed.
  const endedWell = !data.asImplemented && info.exitCode === 0 && info.lastStartTime > 0
  api.sendEvent(taskMachineId(api.id, id), { type: info.status, asked: data.isShutdownRequested, endedWell })
}
