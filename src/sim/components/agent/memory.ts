/**
 * Containers that exceed their memory limit. Source: slave/containerizer/mesos/isolators/cgroups/subsystems/memory.cpp,
 * oomWaited; slave.cpp, sendExecutorTerminatedStatusUpdate.
 */
import { refuse } from '#model/errors/refusal.ts'
import type { TaskInfo } from '#model/messages/objects.ts'
import type { ActionOf } from '#model/scenario/types.ts'
import type { ActionApi, ActionDefinition, SimEvent } from '../../kernel/definition.ts'
import type { ExecutorData } from '../executor/data.ts'
import { hasOwnCgroup, KILLED_STATUS, memoryKillMs, memoryLimitationAt, memoryMb } from '../executor/ending.ts'
import { type AgentApi, agentId, type ExecutorEntry, currentExecutor, type Termination } from './data.ts'
import { findExecutor } from './lookUp.ts'

/** The termination of a container that is out of memory. Its limit is summed in thousandths to avoid float errors. */
export function memoryLimitation({ info, launched }: ExecutorEntry): Termination {
  const parts = [info, ...launched.values()].map(({ resources }) => Math.round(memoryMb(resources) * 1000))
  return memoryLimitationAt(parts.reduce((sum, part) => sum + part) / 1000)
}

/** Memory of the other tasks of a default executor, which a task can use if they share the cgroup. */
function sharedMb({ info, launched, queued }: ExecutorEntry, { taskId }: TaskInfo): number {
  if (info.type !== 'DEFAULT') return 0
  const tasks = new Map<string, { readonly resources: string }>([...launched, ...queued])
  tasks.delete(taskId)
  return [...tasks.values()].reduce((sum, { resources }) => sum + memoryMb(resources), 0)
}

/**
 * Starts the timer at which a growing task exceeds the limit of its executor's container. In a Docker container or a
 * cgroup of its own, only the task's process ends (`../executor/supervise.ts`).
 */
export function watchMemory(api: AgentApi, executor: ExecutorEntry, task: TaskInfo): void {
  if (executor.info.container?.type === 'DOCKER' || hasOwnCgroup(task.container)) return
  const ms = memoryKillMs(api, agentId(api), task, sharedMb(executor, task))
  const timer = `memoryGrowth ${task.taskId}`
  if (ms !== null && api.timerDueAt(timer) === null)
    api.startTimer(timer, ms, { type: 'memoryGrowth', taskId: task.taskId })
}

export function memoryGrown(api: AgentApi, { taskId }: SimEvent): void {
  if (currentExecutor(api).launched.has(taskId as string)) api.sendEvent(api.id, { type: 'memoryLimit' })
}

/** Executor of a task, from the data of the task's agent; undefined if that agent is down. */
const executorOfTask = (api: ActionApi, task: string) => findExecutor(api, ({ launched }) => launched.has(task))

/**
 * Mesos destroys the container that has the cgroup: a nested one, or the executor's with all its tasks. In a Docker
 * container the kernel kills the task, and its executor receives the exit status.
 */
export const exceedMemory: ActionDefinition<ActionOf<'exceedMemory'>> = {
  whyNot: (api, { task }) => {
    if (api.stateOf(`task:${task}`) !== 'running') return refuse('taskNotRunning', { task })
    const owner = executorOfTask(api, task)
    return owner && api.stateOf(owner.machine) === 'running' ? null : refuse('containerNotWatched', { task })
  },
  perform: (api, { task }) => {
    const owner = executorOfTask(api, task)
    if (!owner) return
    // Only the executor keeps the TaskInfo of a launched task.
    const executorData = api.dataOf(owner.component) as ExecutorData | null // -- the parent of a `task:` process
    const taskContainer = executorData?.tasks.get(task)?.info.container
    if (owner.info.container?.type === 'DOCKER') api.sendEvent(`task:${task}`, { type: 'end', exitCode: KILLED_STATUS })
    else if (hasOwnCgroup(taskContainer)) api.sendEvent(`task:${task}`, { type: 'memoryLimit' })
    else api.sendEvent(owner.machine, { type: 'memoryLimit' })
  },
}
