/**
 * The executor of BCS (Tencent's Mesos framework) launches its task group by asking a daemon on its host to create one
 * process after another: `launchNext` sends a request, and `onLaunchAnswer` calls `launchNext` again.
 *
 * The outcome goes as an event to the executor's state machine, whose id is `api.id`. Each task has a machine too,
 * which sends Mesos a status update when its state changes. Source: docs/reference/bcs.md#executor.
 */
import type { DaemonAnswer, ProcessInfo } from '#model/messages/bcsBodies.ts'
import type { Received } from '../../../kernel/handlers.ts'
import { decodeData, taskMachineId, type DaemonRequest, type ExecutorApi, type TaskEntry } from './data.ts'
import { noteProbe } from './health.ts'
import { requestFromDaemon } from './requests.ts'

export function launch(api: ExecutorApi, event: Received<'executor', 'launchTaskGroup'>): void {
  const { tasks, loops } = api.data
  for (const task of event.body.taskGroup.tasks) {
    const id = task.taskId
    const process = decodeData(task)
    if (!process) return rejectTask(api, id)
    noteProbe(api, addTask(api, id, process), 'pending')
  }
  loops.launch.queue = [...tasks.keys()]
  launchNext(api)
}

function addTask(api: ExecutorApi, id: string, process: ProcessInfo, message = ''): TaskEntry {
  const task = { id, process, message, healthy: null, failures: 0, runningAt: 0, isShutDown: false }
  api.data.tasks.set(id, task)
  api.spawn('process-executor/task', taskMachineId(api.id, id), { id })
  return task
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
  if (!task) return void api.sendEvent(api.id, { type: 'launched' })
  const isDaemonUp = requestFromDaemon(api, 'launch', task.id, 'POST /process', { process: task.process })
  if (!isDaemonUp) failLaunch(api, task.id, 'dial unix /var/run/process.sock: connection refused')
}

export function onLaunchAnswer(api: ExecutorApi, { task }: DaemonRequest, answer: DaemonAnswer): void {
  const { result: succeeded, message } = answer
  if (succeeded) launchNext(api)
  else failLaunch(api, task, message)
}

/** Reports the task as TASK_FAILED, and makes the executor shut down the whole group. */
export function failLaunch(api: ExecutorApi, id: string, message: string): void {
  const task = api.data.tasks.get(id)
  if (task) task.message = message
  api.sendEvent(taskMachineId(api.id, id), { type: 'createFailed' })
  api.sendEvent(api.id, { type: 'launchFailed' })
}
