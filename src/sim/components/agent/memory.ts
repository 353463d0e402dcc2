/**
 * Containers that exceed their memory limit. Source: slave/containerizer/mesos/isolators/cgroups/subsystems/memory.cpp,
 * oomWaited; slave.cpp, sendExecutorTerminatedStatusUpdate.
 */
import { refuse } from '#model/errors/refusal.ts'
import { scalarMilli } from '#model/resources.ts'
import type { TaskInfo } from '#model/messages/objects.ts'
import type { ActionOf } from '#model/scenario/types.ts'
import type { ActionApi, ActionDefinition, SimEvent } from '../../kernel/definition.ts'
import { KILLED_STATUS, memoryKillMs } from '../executor/ending.ts'
import { resourcesIn } from '../resourceText.ts'
import { type AgentApi, agentId, type ExecutorBook, executorMachine, ownExecutor, type Termination } from './books.ts'
import { allExecutors } from './lookUp.ts'

const MILLI = 1000
const UNIT = 1024

/** Formats an amount of memory as Mesos does: in the largest unit without a fraction. Source: stout/bytes.hpp. */
function bytesText(mb: number): string {
  if (!Number.isInteger(mb)) return `${Math.floor(mb * UNIT)}KB`
  return mb % UNIT === 0 ? `${mb / UNIT}GB` : `${mb}MB`
}

function memoryText({ info, launched }: ExecutorBook): string {
  const texts = [info.resources, ...[...launched.values()].map(({ resources }) => resources)]
  return bytesText(texts.reduce((sum, text) => sum + scalarMilli(resourcesIn(text), 'mem'), 0) / MILLI)
}

/** Simplified: the message omits the statistics of the cgroup. */
export function memoryLimitation(executor: ExecutorBook): Termination {
  const limit = memoryText(executor)
  return {
    state: 'TASK_FAILED',
    reason: 'REASON_CONTAINER_LIMITATION_MEMORY',
    message: `Memory limit exceeded: Requested: ${limit} Maximum Used: ${limit}`,
  }
}

/** Starts the timer at which a growing task exceeds its limit. Docker containers are not watched by the agent. */
export function watchMemory(api: AgentApi, { info }: ExecutorBook, task: TaskInfo): void {
  const ms = info.container?.type === 'DOCKER' ? null : memoryKillMs(api, agentId(api), task)
  const timer = `memoryGrowth ${task.taskId}`
  if (ms !== null && api.dueAt(timer) === null) api.arm(timer, ms, { type: 'memoryGrowth', taskId: task.taskId })
}

export function memoryGrown(api: AgentApi, { taskId }: SimEvent): void {
  if (ownExecutor(api).launched.has(taskId as string)) api.step(api.id, { type: 'memoryLimit' })
}

interface ContainerHost {
  readonly machine: string
  readonly isDocker: boolean
}

/** Container of a task, from the books of the task's agent; null if that agent is down. */
function placeOf(api: ActionApi, task: string): ContainerHost | null {
  for (const { agent, executor } of allExecutors(api))
    if (executor.launched.has(task))
      return { machine: executorMachine(executor.key, agent), isDocker: executor.info.container?.type === 'DOCKER' }
  return null
}

/**
 * Mesos destroys its own container with all tasks in it. In a Docker container the kernel kills the task, and its
 * executor receives the exit status.
 */
export const exceedMemory: ActionDefinition<ActionOf<'exceedMemory'>> = {
  possible: (api, { task }) => {
    if (api.stateOf(`task:${task}`) !== 'running') return refuse('taskNotRunning', { task })
    const place = placeOf(api, task)
    return place && api.stateOf(place.machine) === 'running' ? null : refuse('containerNotWatched', { task })
  },
  perform: (api, { task }) => {
    const place = placeOf(api, task)
    if (place?.isDocker === true) api.step(`task:${task}`, { type: 'end', exitCode: KILLED_STATUS })
    else if (place) api.step(place.machine, { type: 'memoryLimit' })
  },
}
