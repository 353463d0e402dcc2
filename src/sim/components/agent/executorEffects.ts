/**
 * Implements the actions of `executorMachine.ts`, the state machine with which an agent tracks one executor from the
 * launch of its container to its removal. `currentExecutor(api)` is the executor of the machine that runs the action.
 * 1. The container starts, and the executor registers (v0 API) or subscribes (v1 API). After a restart of the agent, it
 *    re-registers or subscribes again. Its `pid` is its address, as in libprocess.
 * 2. The agent updates the container's resources, and then sends the queued tasks.
 * 3. If something goes wrong, a `note…` action stores the reason. Once the container has ended, `reportTermination`
 *    sends a status update with that reason for each remaining task.
 * Source: slave.cpp.
 */
import { nextInt } from '#base/rng.ts'
import { evolve as toV1 } from '#model/dialects.ts'
import type { StatusUpdate, TaskInfo } from '#model/messages/objects.ts'
import type { ExecutorEvents } from '#model/messages/executorBodies.ts'
import type { Definition, Effects, SimEvent } from '../../kernel/definition.ts'
import { defineComponent } from '../define.ts'
import { durationText } from '../durationText.ts'
import { REAP_INTERVAL_MS } from '../executor/task.ts'
import {
  type AgentApi,
  type ExecutorEntry,
  frameworkOf,
  currentExecutor,
  stateOrLost,
  type Termination,
} from './data.ts'
import { destroyContainer, graceMs, startContainer } from './containers.ts'
import { agentDisk, checkpointedTasks, checkpointPid } from './disk.ts'
import { executorMachine } from './executorMachine.ts'
import { interruptedLaunch, destroyedDuring, stepFailure } from './launchFailures.ts'
import { memoryGrown, memoryLimitation, watchMemory } from './memory.ts'
import { sendExitedExecutor } from './registration.ts'
import { removeExecutorIfDone, removeFrameworkIfIdle } from './removal.ts'
import { makeUpdate, handleStatusUpdate } from './statusUpdates.ts'
import { taskRecord } from './tasks.ts'
import { cancelPull } from './launchTimes.ts'

/** Time to update a container's resources before its executor gets tasks. Simplified: always 1 ms. */
const CONTAINER_UPDATE_MS = 1
/** DEFAULT_EXECUTOR_HEARTBEAT_INTERVAL. Source: slave/constants.hpp. */
const HEARTBEAT_MS = 30 * 60_000

/** Stores the address of a registering executor, and links to its driver to get `exited` when its process ends. */
function bindExecutorAddress(api: AgentApi, event: SimEvent): ExecutorEntry {
  const executor = currentExecutor(api)
  executor.pid = event.from ?? null
  api.link(executor.driver)
  checkpointPid(api, executor)
  return executor
}

/** The update is simulated as a mere delay, after which the machine runs `sendQueuedTasks`. */
function updateContainer(api: AgentApi): void {
  if (api.timerDueAt('containerUpdate') === null) api.startTimer('containerUpdate', CONTAINER_UPDATE_MS)
}

function scheduleHeartbeat(api: AgentApi): void {
  api.startTimer('heartbeat', HEARTBEAT_MS, { type: 'heartbeat' }, { isBackground: true })
}

function confirmRegistration(api: AgentApi, event: SimEvent): void {
  const executor = bindExecutorAddress(api, event)
  const { id: frameworkId, info: frameworkInfo } = frameworkOf(api, executor)
  const { info: slaveInfo } = api.data
  const body = { executorInfo: executor.info, frameworkId, frameworkInfo, slaveId: slaveInfo.id ?? '', slaveInfo }
  api.send(event.from ?? '', 'ExecutorRegisteredMessage', body)
  updateContainer(api)
}

/**
 * Catches up with an executor that may have outlived a restart of the agent. The event has the `tasks` and `updates`
 * that the executor holds as unacknowledged. Source: slave.cpp, reregisterExecutor, subscribe.
 */
function reconcileExecutor(api: AgentApi, executor: ExecutorEntry, { tasks, updates }: SimEvent): void {
  for (const update of updates as readonly StatusUpdate[])
    handleStatusUpdate(api, update, /* sender */ executor.pid ?? '')
  dropUndeliveredTasks(api, executor, tasks as readonly TaskInfo[])
  // A restart loses the timers that simulate memory use, and `everSentTask`. Both are restored from the checkpoint.
  for (const task of checkpointedTasks(api, executor))
    if (executor.launched.has(task.taskId)) watchMemory(api, executor, task)
  if (executor.hasSentUpdate || executor.launched.size > 0) executor.everSentTask = true
}

/** A task that is still staging, and that the executor does not know, was lost on its way there. */
function dropUndeliveredTasks(api: AgentApi, executor: ExecutorEntry, received: readonly TaskInfo[]): void {
  const { info, id: frameworkId } = frameworkOf(api, executor)
  const receivedTaskIds = new Set(received.map(({ taskId }) => taskId))
  for (const { taskId, state } of executor.launched.values()) {
    if (state !== 'TASK_STAGING' || receivedTaskIds.has(taskId)) continue
    const reason = 'REASON_SLAVE_RESTARTED'
    const message = 'Task launched during agent restart'
    const { executorId } = executor
    const dropped = { frameworkId, taskId, state: stateOrLost(info, 'TASK_DROPPED'), reason, message, executorId }
    handleStatusUpdate(api, makeUpdate(api, dropped))
  }
}

/** Whether the executor never got a task and none waits for it. It would then never exit by itself. */
function isUnneeded({ everSentTask, queued }: ExecutorEntry): boolean {
  return !everSentTask && queued.size === 0
}

function confirmReregistration(api: AgentApi, event: SimEvent): void {
  const executor = bindExecutorAddress(api, event)
  const { info: slaveInfo } = api.data
  api.send(event.from ?? '', 'ExecutorReregisteredMessage', { slaveId: slaveInfo.id ?? '', slaveInfo })
  reconcileExecutor(api, executor, event)
  if (isUnneeded(executor)) api.sendEvent(executor.machine, { type: 'shutdown' })
  else updateContainer(api)
}

function confirmSubscription(api: AgentApi, event: SimEvent): void {
  const executor = bindExecutorAddress(api, event)
  const { info: frameworkInfo } = frameworkOf(api, executor)
  const { info: agentInfo } = api.data
  const { info: executorInfo, containerId } = executor
  const body: ExecutorEvents['SUBSCRIBED'] = { executorInfo, frameworkInfo, agentInfo, containerId }
  api.send(event.from ?? '', '200', {}) // The HTTP response that opens the stream of events.
  reconcileExecutor(api, executor, event)
  if (isUnneeded(executor)) return void api.sendEvent(executor.machine, { type: 'shutdown' })
  api.send(event.from ?? '', 'SUBSCRIBED', body)
  updateContainer(api)
  scheduleHeartbeat(api)
}

function sendTask(api: AgentApi, executor: ExecutorEntry, task: TaskInfo): void {
  const { id: frameworkId, info: framework } = frameworkOf(api, executor)
  const pid = executor.pid ?? ''
  if (executor.info.api === 'v1') return api.send(pid, 'LAUNCH', { task: toV1(task) })
  api.send(pid, 'RunTaskMessage', { framework, frameworkId, task })
}

/** Sends the queued tasks, once the container has resources for them. Source: slave.cpp, ___run. */
function sendQueuedTasks(api: AgentApi): void {
  const executor = currentExecutor(api)
  const { queued, queuedGroups, launched } = executor
  const grouped = new Set(queuedGroups.flatMap(({ tasks }) => tasks.map(({ taskId }) => taskId)))
  for (const task of queued.values()) if (!grouped.has(task.taskId)) sendTask(api, executor, task)
  for (const taskGroup of queuedGroups.splice(0))
    api.send(executor.pid ?? '', 'LAUNCH_GROUP', { taskGroup: toV1(taskGroup) })
  for (const task of queued.values()) {
    launched.set(task.taskId, taskRecord(executor, task, 'TASK_STAGING'))
    watchMemory(api, executor, task)
  }
  if (queued.size > 0) executor.everSentTask = true
  queued.clear()
}

/** Makes a `note…` action, which stores why the container ends. */
function terminationAction(make: (api: AgentApi, executor: ExecutorEntry, event: SimEvent) => Termination) {
  return (api: AgentApi, event: SimEvent): void => {
    const executor = currentExecutor(api)
    executor.termination = make(api, executor, event)
  }
}

/** Source: slave.cpp, executorTerminated, sendExecutorTerminatedStatusUpdate. */
function reportTermination(api: AgentApi): void {
  const executor = currentExecutor(api)
  const framework = frameworkOf(api, executor)
  const { termination, executorId, frameworkId } = executor
  delete agentDisk(api).containers[executor.key]
  // Simplified: the wait status is 9 (SIGKILL) if the container was killed or has live tasks.
  const status = termination?.status ?? (executor.destroyed || executor.launched.size > 0 ? 9 : 0)
  const state = termination?.state ?? 'TASK_FAILED'
  const reason = termination?.reason ?? 'REASON_EXECUTOR_TERMINATED'
  const message = termination?.message ?? 'Executor terminated'
  for (const taskId of [...executor.launched.keys(), ...executor.queued.keys()])
    handleStatusUpdate(api, makeUpdate(api, { frameworkId, taskId, state, reason, message, executorId }))
  if (!executor.isForCommandTask) sendExitedExecutor(api, frameworkId, executorId, status)
  removeExecutorIfDone(api, framework, executor)
  removeFrameworkIfIdle(api, framework)
}

export const EXECUTOR_EFFECTS = {
  startRegistrationTimer: (api) => {
    if ((api.context as { recovered: boolean }).recovered) return // It was launched before the agent's restart.
    const { executorRegistrationTimeoutMs } = api.data.spec.flags
    api.startTimer('executorRegistrationTimeout', executorRegistrationTimeoutMs)
  },
  cancelRegistrationTimer: (api) => api.cancelTimer('executorRegistrationTimeout'),
  startContainer: (api) => startContainer(api, currentExecutor(api)),
  confirmRegistration,
  confirmReregistration,
  confirmSubscription,
  updateContainer,
  sendQueuedTasks,
  sendHeartbeat: (api) => {
    const { pid } = currentExecutor(api)
    if (pid !== null) api.send(pid, 'HEARTBEAT', {})
    scheduleHeartbeat(api)
  },
  cancelRunningTimers: (api) => {
    api.cancelTimer('containerUpdate')
    api.cancelTimer('heartbeat')
  },
  askToShutDown: (api) => {
    const executor = currentExecutor(api)
    const { pid, info } = executor
    if (pid !== null) api.send(pid, info.api === 'v1' ? 'SHUTDOWN' : 'ShutdownExecutorMessage', {})
    api.startTimer('executorShutdownGrace', graceMs(api, executor))
  },
  cancelGraceTimer: (api) => api.cancelTimer('executorShutdownGrace'),
  noteRegistrationTimeout: terminationAction((api) => ({
    state: 'TASK_FAILED',
    reason: 'REASON_EXECUTOR_REGISTRATION_TIMEOUT',
    message: `Executor did not register within ${durationText(api.data.spec.flags.executorRegistrationTimeoutMs)}`,
  })),
  // The registration timeout has expired during a step of the container's launch.
  notePullTimedOut: terminationAction((_api, executor) => interruptedLaunch('pull', executor)),
  noteFetchTimedOut: terminationAction((_api, executor) => interruptedLaunch('fetch', executor)),
  noteStartTimedOut: terminationAction((_api, executor) => interruptedLaunch('start', executor)),
  noteReregistrationTimeout: terminationAction((api, executor) => ({
    state: stateOrLost(frameworkOf(api, executor).info, 'TASK_GONE'),
    reason: 'REASON_EXECUTOR_REREGISTRATION_TIMEOUT',
    message: `Executor did not reregister within ${durationText(api.data.spec.flags.executorReregistrationTimeoutMs)}`,
  })),
  // A user has crashed the executor during its launch, or has made the current step fail.
  noteCrashDuringLaunch: terminationAction((_api, _executor, { during: phase }) => destroyedDuring(phase as string)),
  noteStepFailed: terminationAction((api, executor, { step }) => {
    if (step === 'pull') cancelPull(api, executor)
    return stepFailure(step as string, executor)
  }),
  // The launch has finished a step that the scenario's faults make fail.
  notePullFailed: terminationAction((_api, executor) => stepFailure('pull', executor)),
  noteFetchFailed: terminationAction((_api, executor) => stepFailure('fetch', executor)),
  noteStartFailed: terminationAction((_api, executor) => stepFailure('start', executor)),
  // A task has outgrown its memory limit. If it still runs, `memoryGrown` sends the event `memoryLimit`.
  memoryGrown,
  noteMemoryLimit: terminationAction((_api, executor) => memoryLimitation(executor)),
  /** Kills the container. A container that never started ends at once. */
  destroyContainer: (api) => {
    if (!destroyContainer(api, currentExecutor(api))) api.sendEvent(api.id, { type: 'containerEnded' })
  },
  /** Called when the container's first process has ended. The agent detects this at its next check of its children. */
  startReapTimer: (api) => {
    if (api.timerDueAt('reap') === null)
      api.startTimer('reap', nextInt(api.rng, 0, REAP_INTERVAL_MS), { type: 'containerEnded' })
  },
  reportTermination,
  forgetMachine: (api) => api.removeMachine(api.id),
} satisfies Effects<AgentApi>

export const AGENT_EXECUTOR: Definition = defineComponent<AgentApi>({
  kind: 'agent/executor',
  machine: executorMachine,
  effects: EXECUTOR_EFFECTS,
})
