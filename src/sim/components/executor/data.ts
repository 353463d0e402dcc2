/** Data of an executor, common to all kinds of executors. */
import type { AnyStateMachine } from 'xstate'
import type { SentBy } from '#model/messages/channels.ts'
import type { TaskInfo } from '#model/messages/objects.ts'
import type { Api, SimEvent, Definition, Effects } from '../../kernel/definition.ts'
import { defineComponent } from '../define.ts'
import type { ExecutorInput } from './input.ts'

export class SupervisedTask {
  readonly info: TaskInfo
  /** Id of the component that is the task's process. */
  readonly process: string
  /** Ids of all tasks in its group, including itself. */
  readonly group: readonly string[] | null
  killed = false
  /** Whether the task exceeded its max_completion_time. */
  exceededMaxTime = false
  /** Whether the task was killed because it was unhealthy. */
  unhealthy = false
  /** Virtual time at which the health checks began, ms. */
  checkedSince = 0
  /** Whether no health check has succeeded yet. */
  awaitsFirstSuccess = true
  consecutiveFailures = 0
  /** Whether the last health check passed; null before the first. */
  hasPassedCheck: boolean | null = null
  /** How many health check timers to cancel at the end. Normally one, but each reconnect can start another. */
  healthTimerCount = 0
  /** Virtual time of the first SIGTERM, ms. */
  sigtermAt = 0
  /** Virtual time at which SIGKILL follows, ms. */
  sigkillAt = 0

  constructor(info: TaskInfo, process: string, group: readonly string[] | null) {
    this.info = info
    this.process = process
    this.group = group
  }
}

/** Differences between the built-in executors. */
export interface ExecutorTraits {
  readonly sendsTaskStarting: boolean
  /** Whether the executor's task is a Docker container. */
  readonly docker: boolean
  readonly runsTaskGroups: boolean
  /** Whether the executor runs several tasks at a time, so that timer names must contain the task's id. */
  readonly runsManyTasks: boolean
}

export interface ExecutorData {
  readonly input: ExecutorInput
  readonly traits: ExecutorTraits
  readonly tasks: Map<string, SupervisedTask>
  /** The ids of the tasks whose nested containers are being launched. */
  readonly launching: Set<string>
  /**
   * Whether a task was killed because it was unhealthy. An executor of task groups then reports all further ends as
   * unhealthy. Source: default_executor.cpp, waited.
   */
  hasKilledUnhealthyTask: boolean
  /** Events that wait for the end of `docker inspect`. */
  postponed: SimEvent[]
  /** Number of updates that the agent has not acknowledged. Only the v1 library reports acknowledgements. */
  unacknowledged: number
}

export type ExecutorApi = Api<ExecutorData, SentBy['executor']>

export function timerNameOf(api: ExecutorApi, { info }: SupervisedTask, name: string): string {
  return api.data.traits.runsManyTasks ? `${name} ${info.taskId}` : name
}

function dataOf(input: ExecutorInput, traits: ExecutorTraits): ExecutorData {
  const running = input.running ?? []
  // Tasks imported from a real cluster's state have no groups, so those of a default executor count as one group.
  const group = traits.runsTaskGroups ? running.map(({ info }) => info.taskId) : null
  const tasks = new Map(running.map(({ info, process }) => [info.taskId, new SupervisedTask(info, process, group)]))
  return { input, traits, tasks, launching: new Set(), hasKilledUnhealthyTask: false, postponed: [], unacknowledged: 0 }
}

/** Defines a built-in executor. `traits`: its differences from the command executor. */
export function defineExecutor(
  kind: string,
  machine: AnyStateMachine,
  effects: Effects<ExecutorApi>,
  traits: Partial<ExecutorTraits> = {},
): Definition {
  const defaults = { sendsTaskStarting: true, docker: false, runsTaskGroups: false, runsManyTasks: false }
  const allTraits = { ...defaults, ...traits }
  const data = (input: unknown) => dataOf(input as ExecutorInput, allTraits)
  return defineComponent<ExecutorApi>({ kind, machine, effects, data })
}

/** The task of an executor that runs only one. */
export function onlyTask(api: ExecutorApi): SupervisedTask | undefined {
  return api.data.tasks.values().next().value
}

/** Wraps an effect so that it gets the executor's only task, and does nothing without one. */
export function withTask<E extends SimEvent>(act: (api: ExecutorApi, task: SupervisedTask, event: E) => void) {
  return (api: ExecutorApi, event: E): void => {
    const task = onlyTask(api)
    if (task) act(api, task, event)
  }
}
