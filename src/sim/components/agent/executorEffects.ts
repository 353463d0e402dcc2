/**
 * Implements the actions of `executorMachine.ts`, the state machine with which an agent tracks one executor from the
 * launch of its container to its removal. `currentExecutor(api)` is the executor of the machine that runs the action.
 * Its `pid` is its address, as in libprocess, and is null until it has registered. Source: slave.cpp.
 */
import { nextInt } from '#base/rng.ts'
import { evolve as toV1 } from '#model/dialects.ts'
import type { TaskInfo } from '#model/messages/objects.ts'
import type { Definition, Effects } from '../../kernel/definition.ts'
import { defineComponent } from '../define.ts'
import { REAP_INTERVAL_MS } from '../executor/task.ts'
import { type AgentApi, type ExecutorEntry, frameworkOf, currentExecutor } from './data.ts'
import { destroyContainer, graceMs, startContainer } from './containers.ts'
import {
  confirmRegistration,
  confirmReregistration,
  confirmSubscription,
  scheduleHeartbeat,
  updateContainer,
} from './executorHandshake.ts'
import { executorMachine } from './executorMachine.ts'
import { TERMINATION_EFFECTS } from './executorTermination.ts'
import { memoryGrown, watchMemory } from './memory.ts'
import { taskRecord } from './tasks.ts'
import { usesHttpApi } from './executorApi.ts'

function sendTask(api: AgentApi, executor: ExecutorEntry, task: TaskInfo): void {
  const { id: frameworkId, info: framework } = frameworkOf(api, executor)
  const pid = executor.pid ?? ''
  if (usesHttpApi(api, executor)) return api.send(pid, 'LAUNCH', { task: toV1(task) })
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
    const { pid } = executor
    if (pid !== null) api.send(pid, usesHttpApi(api, executor) ? 'SHUTDOWN' : 'ShutdownExecutorMessage', {})
    api.startTimer('executorShutdownGrace', graceMs(api, executor))
  },
  cancelGraceTimer: (api) => api.cancelTimer('executorShutdownGrace'),
  // A task has outgrown its memory limit. If it still runs, `memoryGrown` sends the event `memoryLimit`.
  memoryGrown,
  /** Kills the container. A container that never started ends at once. */
  destroyContainer: (api) => {
    if (!destroyContainer(api, currentExecutor(api))) api.sendEvent(api.id, { type: 'containerEnded' })
  },
  /** Called when the container's first process has ended. The agent detects this at its next check of its children. */
  startReapTimer: (api) => {
    if (api.timerDueAt('reap') === null)
      api.startTimer('reap', nextInt(api.rng, 0, REAP_INTERVAL_MS), { type: 'containerEnded' })
  },
  ...TERMINATION_EFFECTS,
  forgetMachine: (api) => api.removeMachine(api.id),
} satisfies Effects<AgentApi>

export const AGENT_EXECUTOR: Definition = defineComponent<AgentApi>({
  kind: 'agent/executor',
  machine: executorMachine,
  effects: EXECUTOR_EFFECTS,
})
