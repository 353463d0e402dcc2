/**
 * How every executor starts a task and reports its states. `kill.ts` and `exit.ts` end the task. Source:
 * launcher/executor.cpp, default_executor.cpp, docker/executor.cpp.
 */
import { secondsAt, NANOS_PER_MS } from '#base/units.ts'
import type { CommandInfo, TaskInfo, TaskStatus } from '#model/messages/objects.ts'
import { behaviourInEnvironment, behaviourVariablesIn, commandOfArguments, parseCommand } from '#model/process.ts'
import { textFromBytes } from '#model/scheduler/bytes.ts'
import { recordCause } from '../causes.ts'
import { type ExecutorApi, SupervisedTask, timerNameOf } from './data.ts'
import { forcedExit, hasOwnCgroup, msUntilOutOfMemory } from './forcedFailures.ts'
import { startChecks } from './health.ts'
import type { TaskProcessInput } from './task.ts'

export type StatusDetails = Pick<TaskStatus, 'message' | 'reason' | 'healthy'>

/** Launches a task: reports TASK_RUNNING at once. Some kinds of executor report TASK_STARTING first. */
export function launch(api: ExecutorApi, info: TaskInfo): void {
  if (api.data.traits.sendsTaskStarting) sendStatus(api, info.taskId, 'TASK_STARTING')
  beginSupervising(api, forkTask(api, info))
}

/** Passes a status to the driver, which adds uuid and timestamp. */
export function sendStatus(api: ExecutorApi, taskId: string, state: string, details: StatusDetails = {}): void {
  const { driver, framework, agent } = api.data.input
  const status: TaskStatus = {
    taskId,
    state,
    source: 'SOURCE_EXECUTOR',
    timestamp: secondsAt(api.now),
    ...details,
  }
  api.data.unacknowledged += 1
  api.recordTask({ framework, task: taskId, agent, state, seenBy: 'executor', reason: details.reason ?? null })
  api.send(driver, 'sendStatusUpdate', { status })
}

/** Id of a task's process. If two frameworks use the same task id, the later process' id contains its framework. */
function processId(api: ExecutorApi, taskId: string): string {
  const id = `task:${taskId}`
  return api.isUp(id) ? `${id}~${api.data.input.framework}` : id
}

/** Only an image can supply a missing executable. Source: launcher/executor.cpp, launch. */
const lacksExecutable = ({ command, container }: TaskInfo): boolean =>
  command !== undefined && command.value === undefined && container?.image === undefined

/** Without a shell, the first argument only names the executable. Docker passes all of them to the entry point. */
function commandLine({ shell, value, arguments: args = [] }: CommandInfo, isDocker: boolean): string {
  if (value === undefined) return commandOfArguments(args)
  return shell ? value : commandOfArguments([value, ...args.slice(isDocker ? 0 : 1)])
}

/** Command of a task. A custom executor gets it as `data`: text from batch frameworks, base64 over the HTTP API. */
function commandOf({ command, container, data }: TaskInfo): string | undefined {
  if (command) return commandLine(command, container?.type === 'DOCKER') || undefined
  return data === undefined ? undefined : (textFromBytes(data) ?? data)
}

/**
 * Reports a task whose command takes 0 ms as running and ended in one callback, without a process, as a framework's own
 * executor does. Returns false for any other task. Source: examples/test_executor.cpp, launchTask.
 */
export function finishIfInstant(api: ExecutorApi, info: TaskInfo): boolean {
  const { runMs, exitCode } = parseCommand(commandOf(info))
  if (runMs !== 0) return false
  sendStatus(api, info.taskId, 'TASK_RUNNING')
  sendStatus(api, info.taskId, exitCode === 0 ? 'TASK_FINISHED' : 'TASK_FAILED')
  return true
}

/** Starts a task's process, without a status update. `group`: the ids of all tasks in its task group. */
export function forkTask(api: ExecutorApi, info: TaskInfo, group: readonly string[] | null = null): SupervisedTask {
  const process = processId(api, info.taskId)
  const task = new SupervisedTask(info, process, group)
  api.data.tasks.set(info.taskId, task)
  const input: TaskProcessInput = {
    taskId: info.taskId,
    parent: api.id,
    ...(group && { podFramework: api.data.input.framework }),
    ...injectedFailures(api, info),
    ...(lacksExecutable(info) && { exit: { afterMs: 0, exitCode: 1 } }),
  }
  api.spawn('task', process, input)
  const environment = behaviourVariablesIn(info.command?.environment)
  const { healthyAfterMs, readyAfterMs } = behaviourInEnvironment(environment)
  const [healthy, ready] = [healthyAfterMs === 0, readyAfterMs === 0]
  if (!healthy || !ready) recordCause(api, { note: 'health', process, healthy, ready, isSick: false })
  const [image, command] = [info.container?.image, lacksExecutable(info) ? undefined : commandOf(info)]
  api.send(process, 'fork', {
    ...(image !== undefined && { image }),
    ...(command !== undefined && { command }),
    ...(environment && { environment }),
  })
  return task
}

/** How the scenario's faults end a process early: with an exit code, or at the memory limit of its own cgroup. */
function injectedFailures(api: ExecutorApi, info: TaskInfo): Pick<TaskProcessInput, 'exit' | 'memoryKillMs'> {
  const { input, traits } = api.data
  const exit = forcedExit(api, input, info, traits.docker)
  const outOfMemoryAfterMs = hasOwnCgroup(info.container) ? msUntilOutOfMemory(api, input, info) : null
  return { ...(exit && { exit }), ...(outOfMemoryAfterMs !== null && { memoryKillMs: outOfMemoryAfterMs }) }
}

export function reportRunningAndStartChecks(api: ExecutorApi, task: SupervisedTask): void {
  sendStatus(api, task.info.taskId, 'TASK_RUNNING')
  startChecks(api, task)
}

export function beginSupervising(api: ExecutorApi, task: SupervisedTask): void {
  reportRunningAndStartChecks(api, task)
  armMaxCompletionTime(api, task)
}

export function armMaxCompletionTime(api: ExecutorApi, task: SupervisedTask): void {
  const { taskId, maxCompletionTime } = task.info
  if (maxCompletionTime === undefined || maxCompletionTime <= 0) return
  const limitMs = Math.ceil(maxCompletionTime / NANOS_PER_MS)
  api.startTimer(timerNameOf(api, task, 'maxCompletionTime'), limitMs, { type: 'maxCompletionTime', taskId })
}
