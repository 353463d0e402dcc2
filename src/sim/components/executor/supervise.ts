/**
 * Functions common to all executors: start, supervise and end a task, and report its states. Source:
 * launcher/executor.cpp, default_executor.cpp, docker/executor.cpp.
 */
import { secondsAt, NANOS_PER_MS } from '#base/units.ts'
import type { TaskInfo, TaskStatus } from '#model/messages/objects.ts'
import type { KillPolicy, TaskExit } from '#model/messages/executorBodies.ts'
import { behaviourVariablesIn, parseCommand } from '#model/process.ts'
import { textFromBytes } from '#model/scheduler/bytes.ts'
import type { Effect } from '../../kernel/definition.ts'
import { on, type Received } from '../../kernel/handlers.ts'
import { type ExecutorApi, SupervisedTask, timerOf, withTask } from './data.ts'
import { forcedExit, hasOwnCgroup, memoryKillMs, memoryLimitationAt, memoryLimitMb, memoryMb } from './ending.ts'
import { startChecks, stopChecks } from './health.ts'
import type { TaskProcessInput } from './task.ts'

type StatusDetails = Pick<TaskStatus, 'message' | 'reason' | 'healthy'>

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

/** Command of a task. A custom executor gets it as `data`: text from batch frameworks, base64 over the HTTP API. */
function commandOf({ command, container, data }: TaskInfo): string {
  // Only an image can supply a missing executable. Source: containerizer/mesos/launch.cpp.
  if (command && command.value === undefined && container?.image === undefined) return 'exit 1'
  if (command) return (command.value ?? command.arguments?.join(' ') ?? '') || UNTIL_KILLED
  return data === undefined ? UNTIL_KILLED : (textFromBytes(data) ?? data)
}

/** Command that stands for an image's entry point, whose duration is unknown. */
const UNTIL_KILLED = 'sleep infinity'

/**
 * Reports a task whose command takes 0 ms as running and ended in one callback, without a process, as a framework's own
 * executor does. Returns false for any other task. Source: examples/test_executor.cpp, launchTask.
 */
export function finishAtOnce(api: ExecutorApi, info: TaskInfo): boolean {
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
  // The scenario's faults may end the process early: with an exit code, or at the limit of its own cgroup.
  const exit = forcedExit(api, api.data.input.agent, info, api.data.traits.docker)
  const killMs = hasOwnCgroup(info.container) ? memoryKillMs(api, api.data.input.agent, info) : null
  const earlyEnds = { ...(exit ? { exit } : {}), ...(killMs === null ? {} : { memoryKillMs: killMs }) }
  const input: TaskProcessInput = { taskId: info.taskId, parent: api.id, ...earlyEnds }
  api.spawn('task', process, input)
  const environment = behaviourVariablesIn(info.command?.environment)
  api.send(process, 'fork', { command: commandOf(info), ...(environment === undefined ? {} : { environment }) })
  return task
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
  if (maxCompletionTime !== undefined && maxCompletionTime > 0)
    api.startTimer(timerOf(api, task, 'maxCompletionTime'), Math.ceil(maxCompletionTime / NANOS_PER_MS), {
      type: 'maxCompletionTime',
      taskId,
    })
}

/** Launches a task: sends TASK_STARTING if the executor does, then TASK_RUNNING at once. */
export function launch(api: ExecutorApi, info: TaskInfo): void {
  if (api.data.traits.sendsTaskStarting) sendStatus(api, info.taskId, 'TASK_STARTING')
  beginSupervising(api, forkTask(api, info))
}

/** Source: launcher/executor.cpp, kill; default_executor.cpp, kill. */
const KILL_GRACE_MS = 3000

/**
 * Grace period of a kill: that of the KILL, else the task's, else the executor's. For a Docker container the default is
 * the agent's shutdown grace period for the executor, and `docker stop` uses whole seconds. Source:
 * docker/executor.cpp, killTask; docker.cpp, stop.
 */
export function killGraceMs(api: ExecutorApi, task: SupervisedTask, killPolicy?: KillPolicy): number {
  const { traits, input } = api.data
  const policy = killPolicy ?? task.info.killPolicy
  const policyMs = policy && Math.ceil(policy.gracePeriod / NANOS_PER_MS)
  return traits.docker ? wholeSeconds(policyMs ?? input.shutdownGraceMs) : (policyMs ?? KILL_GRACE_MS)
}

/** The effect of a KILL in an executor of one task: `act` gets that task and the grace period. */
export function onKill(act: (api: ExecutorApi, task: SupervisedTask, graceMs: number) => void): Effect<ExecutorApi> {
  const effect = withTask((api, task, { body }: Received<'executor', 'killTask'>) =>
    act(api, task, killGraceMs(api, task, body.killPolicy)),
  )
  return on('killTask', effect)
}

export function wholeSeconds(ms: number): number {
  return Math.trunc(ms / 1000) * 1000
}

/**
 * Grace period of a kill that the executor itself decides. An executor of task groups ignores the kill policy then.
 * Source: default_executor.cpp, kill.
 */
export function selfKillGraceMs(api: ExecutorApi, task: SupervisedTask): number {
  return api.data.traits.runsTaskGroups ? KILL_GRACE_MS : killGraceMs(api, task)
}

/**
 * Sends SIGTERM, and SIGKILL after the grace period. TASK_KILLING is sent first if the framework supports it and the
 * kill was requested. Runs once per task.
 */
export function kill(api: ExecutorApi, task: SupervisedTask, graceMs: number): void {
  const { taskId } = task.info
  if (task.killed) return
  task.killed = true
  stopChecks(api, task)
  api.cancelTimer(timerOf(api, task, 'maxCompletionTime'))
  if (!task.overdue && api.data.input.frameworkInfo.capabilities.includes('TASK_KILLING_STATE'))
    sendStatus(api, taskId, 'TASK_KILLING')
  api.send(task.process, 'SIGTERM', {})
  task.sigtermAt = api.now
  armGrace(api, task, graceMs)
}

function armGrace(api: ExecutorApi, task: SupervisedTask, leftMs: number): void {
  task.sigkillAt = api.now + leftMs
  api.startTimer(timerOf(api, task, 'killGrace'), leftMs, { type: 'killGrace', taskId: task.info.taskId })
}

/**
 * Handles a second kill, which can only shorten the time until SIGKILL. Its grace period counts from the first kill or,
 * for another `docker stop`, from now. Source: launcher/executor.cpp, kill; docker/executor.cpp, _killTask.
 */
export function shortenGrace(api: ExecutorApi, task: SupervisedTask, graceMs: number): void {
  const since = api.data.traits.docker ? api.now : task.sigtermAt
  if (since + graceMs < task.sigkillAt) armGrace(api, task, Math.max(0, since + graceMs - api.now))
}

export function killHard(api: ExecutorApi, task: SupervisedTask): void {
  api.send(task.process, 'SIGKILL', {})
}

/** Kills a task that exceeded its time, without a grace period. It counts as failed. */
export function killOverdue(api: ExecutorApi, task: SupervisedTask): void {
  if (task.killed) return
  task.overdue = true
  kill(api, task, /* graceMs */ 0)
}

function stateAtEnd(task: SupervisedTask, exitCode: number | null): string {
  if (task.overdue) return 'TASK_FAILED'
  if (task.killed) return 'TASK_KILLED'
  return exitCode === 0 ? 'TASK_FINISHED' : 'TASK_FAILED'
}

/** Source: stout, WSTRINGIFY. */
function commandText({ exitCode, signal }: TaskExit): string {
  return signal === null ? `Command exited with status ${exitCode}` : `Command terminated with signal ${signal}`
}

/** Exit statuses of `docker run` for a container that a signal ended: 128 and the signal's number. */
const SIGNAL_STATUS: Readonly<Record<string, number>> = { Terminated: 143, Killed: 137 }

/**
 * The executor's child is `docker run`, which always exits by itself, also if a signal ended the container. Source:
 * docker/executor.cpp, _reaped.
 */
function containerText({ exitCode, signal }: TaskExit): string {
  return `Container exited with status ${signal === null ? exitCode : SIGNAL_STATUS[signal]}`
}

/** Status fields that override the usual ones if the task ran out of memory. Source: default_executor.cpp, waited. */
function limitationOf({ info }: SupervisedTask, end: TaskExit): StatusDetails & { readonly state?: string } {
  if (!end.outOfMemory) return {}
  const limitMb = memoryLimitMb(info)
  const limitation = memoryLimitationAt(limitMb === Infinity ? memoryMb(info.resources) : limitMb)
  return { ...limitation, message: `${commandText(end)}: ${limitation.message}` }
}

/**
 * Called when the task's process was reaped: reports the final state and returns it. Source: launcher/executor.cpp,
 * reaped.
 */
export function reportEnd(api: ExecutorApi, task: SupervisedTask, end: TaskExit): string {
  const { taskId } = task.info
  stopChecks(api, task)
  api.cancelTimer(timerOf(api, task, 'killGrace'))
  api.cancelTimer(timerOf(api, task, 'maxCompletionTime'))
  api.data.tasks.delete(taskId)
  api.removeMachine(task.process)
  const { state = stateAtEnd(task, end.exitCode), ...limitation } = limitationOf(task, end)
  // Once the default executor has killed one unhealthy task, it reports every further end as unhealthy.
  const isUnhealthy = task.unhealthy || (api.data.traits.runsTaskGroups && api.data.hasKilledUnhealthyTask)
  sendStatus(api, taskId, state, {
    message: api.data.traits.docker ? containerText(end) : commandText(end),
    ...(task.overdue ? { reason: 'REASON_MAX_COMPLETION_TIME_REACHED' } : {}),
    ...(isUnhealthy ? { healthy: false } : {}),
    ...limitation,
  })
  return state
}

/** The effect of the end of an executor's only task. */
export const onExit = on(
  'exit',
  withTask((api, task, { body }: Received<'executor', 'exit'>) => reportEnd(api, task, body)),
)

/** Delay of a v0 executor's exit, so that its last update is sent first. Source: launcher/executor.cpp, reaped. */
const SELF_EXIT_MS = 1000
/**
 * Maximum wait of a v1 executor for acknowledgements before it exits. Source: launcher/executor.cpp, reaped;
 * default_executor.cpp, _shutdown.
 */
const FAIL_SAFE_MS = 60_000

export function waitToExit(api: ExecutorApi): void {
  if (!api.data.input.v1) return api.startTimer('selfExit', SELF_EXIT_MS)
  api.startTimer('selfExit', FAIL_SAFE_MS)
  if (api.data.unacknowledged === 0) api.sendEvent(api.id, { type: 'settled' })
}

/** Notifies the machine when all updates are acknowledged: a v1 executor then exits. */
export function countAcknowledged(api: ExecutorApi): void {
  const { data } = api
  data.unacknowledged = Math.max(0, data.unacknowledged - 1)
  if (data.unacknowledged === 0) api.sendEvent(api.id, { type: 'settled' })
}

/** Stops the driver, and with it the process. */
export function stopDriver(api: ExecutorApi): void {
  api.send(api.data.input.driver, 'stop', {})
}
