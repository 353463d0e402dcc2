/**
 * Simulates tasks that run out of memory, either because the scenario makes their memory grow (`watchMemory`) or
 * because the user injects that fault (`exceedMemory`). What ends depends on the container:
 * - In a Docker container, the kernel kills the task's process, and the executor receives its exit status.
 * - A nested container with a cgroup of its own is destroyed alone.
 * - Otherwise the agent destroys the executor's container with all its tasks.
 *
 * Events go to one of two state machines: `task:ID` simulates the task's process, and `executor.machine` is the agent's
 * view of the executor and its container.
 *
 * Source: slave/containerizer/mesos/isolators/cgroups/subsystems/memory.cpp, oomWaited; slave.cpp,
 * sendExecutorTerminatedStatusUpdate.
 */
import { refuse } from '#model/errors/refusal.ts'
import type { TaskInfo } from '#model/messages/objects.ts'
import type { ActionOf } from '#model/scenario/types.ts'
import type { ActionDefinition, SimEvent } from '../../kernel/definition.ts'
import type { ExecutorData } from '../executor/data.ts'
import {
  hasOwnCgroup,
  KILLED_STATUS,
  msUntilOutOfMemory,
  outOfMemoryStatus,
  memoryMb,
} from '../executor/forcedFailures.ts'
import { type AgentApi, type ExecutorEntry, currentExecutor, type Termination } from './data.ts'
import { launchSiteOf } from './launchFailures.ts'
import { findExecutor, findRunningProcess } from './lookUp.ts'

/** The status for tasks whose executor's container is out of memory. Its limit covers the executor and the tasks. */
export function memoryLimitation({ info, launched }: ExecutorEntry): Termination {
  // The sum is taken in thousandths of an MB to avoid floating-point errors.
  const parts = [info, ...launched.values()].map(({ resources }) => Math.round(memoryMb(resources) * 1000))
  return outOfMemoryStatus(parts.reduce((sum, part) => sum + part) / 1000)
}

/** Memory of the other tasks of a default executor, which a task can use if they share the cgroup. */
function sharedMb({ info, launched, queued }: ExecutorEntry, { taskId }: TaskInfo): number {
  if (info.type !== 'DEFAULT') return 0
  const tasks = new Map<string, { readonly resources: string }>([...launched, ...queued])
  tasks.delete(taskId)
  return [...tasks.values()].reduce((sum, { resources }) => sum + memoryMb(resources), 0)
}

/**
 * If the task's memory grows, starts a timer for the moment at which it exceeds the limit of the executor's container.
 * Docker tasks and tasks with their own cgroup are watched by `../executor/supervise.ts` instead.
 */
export function watchMemory(api: AgentApi, executor: ExecutorEntry, task: TaskInfo): void {
  if (executor.info.container?.type === 'DOCKER' || hasOwnCgroup(task.container)) return
  const delayMs = msUntilOutOfMemory(api, launchSiteOf(api, executor), task, sharedMb(executor, task))
  const timer = `memoryGrowth ${task.taskId}`
  if (delayMs !== null && api.timerDueAt(timer) === null)
    api.startTimer(timer, delayMs, { type: 'memoryGrowth', taskId: task.taskId })
}

/** Handles the timer of `watchMemory` in the executor's machine (`api.id`), unless the task has ended meanwhile. */
export function memoryGrown(api: AgentApi, { taskId }: SimEvent): void {
  if (currentExecutor(api).launched.has(taskId as string)) api.sendEvent(api.id, { type: 'memoryLimit' })
}

/** The user's action that makes a task run out of memory now. `whyNot` returns null if the action is possible. */
export const exceedMemory: ActionDefinition<ActionOf<'exceedMemory'>> = {
  whyNot: (api, action) => {
    const { task } = action
    if (!findRunningProcess(api, action)) return refuse('taskNotRunning', { task })
    const executor = findExecutor(api, action, 'launched') // There is none while the agent is down.
    return executor && api.stateOf(executor.machine) === 'running' ? null : refuse('containerNotWatched', { task })
  },
  perform: (api, action) => {
    const executor = findExecutor(api, action, 'launched')
    const process = findRunningProcess(api, action)
    if (!executor || !process) return
    // The agent does not keep the TaskInfo of a launched task, so it is read from the simulated executor's own data.
    const executorData = api.dataOf(executor.component) as ExecutorData | null
    const taskContainer = executorData?.tasks.get(action.task)?.info.container
    if (executor.info.container?.type === 'DOCKER') api.sendEvent(process, { type: 'end', exitCode: KILLED_STATUS })
    else if (hasOwnCgroup(taskContainer)) api.sendEvent(process, { type: 'memoryLimit' })
    else api.sendEvent(executor.machine, { type: 'memoryLimit' })
  },
}
