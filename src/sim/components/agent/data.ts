/**
 * An agent's data: frameworks, their pending launches and their executors. The tasks of an executor are in buckets:
 * pending → queued → launched → terminated → removed. Source: slave.cpp, Framework, Executor.
 */
import type { SentBy } from '#model/messages/channels.ts'
import { must } from '#base/assert.ts'
import type { AgentInfo, ExecutorInfo, FrameworkInfo, Task, TaskGroupInfo, TaskInfo } from '#model/messages/objects.ts'
import type { AgentSpec } from '#model/scenario/types.ts'
import type { Api } from '../../kernel/definition.ts'
import { resourceText } from '../resourceText.ts'

/** A task or task group that the agent has received, but is still checking and has not yet given to an executor. */
export interface Launch {
  readonly tasks: readonly TaskInfo[]
  readonly group: TaskGroupInfo | null
  readonly executor: ExecutorInfo
  /** Whether the agent created the executor, because the task has a command and no executor. */
  readonly isForCommandTask: boolean
  /** Whether the master expects a new executor; null if its message does not say. */
  readonly launchExecutor: boolean | null
}

/** Reason for a container's end, if it differs from TASK_FAILED, REASON_EXECUTOR_TERMINATED. */
export interface Termination {
  readonly state: string
  readonly reason: string
  readonly message: string
  /** Wait status of the container's first process, if it differs from the one that the agent received. */
  readonly status?: number
}

export class ExecutorEntry {
  readonly frameworkId: string
  readonly executorId: string
  /** Short name of machine, driver and process: the executor's id, made unique on this agent. */
  readonly key: string
  /** Ids of the agent's state machine for this executor, of the executor's driver, and of its container's process. */
  readonly machine: string
  readonly driver: string
  readonly process: string
  /** Id of the component that simulates the executor itself. */
  readonly component: string
  readonly info: ExecutorInfo
  readonly isForCommandTask: boolean
  readonly checkpoint: boolean
  readonly containerId: string
  /** The address from which the executor registered, which equals `driver`; null until then. */
  pid: string | null = null
  everSentTask = false
  /** Whether the executor has sent a status update. Unlike `everSentTask`, this survives a restart of the agent. */
  hasSentUpdate = false
  readonly queued = new Map<string, TaskInfo>()
  readonly queuedGroups: TaskGroupInfo[] = []
  readonly launched = new Map<string, Task>()
  readonly terminated = new Map<string, Task>()
  /** Kill grace periods of live tasks that have a kill policy, in nanoseconds. */
  readonly killGracePeriods = new Map<string, number>()
  termination: Termination | null = null
  /** Whether the agent itself destroyed the container. */
  destroyed = false

  constructor(
    agent: string,
    framework: FrameworkEntry,
    identity: Pick<ExecutorEntry, 'key' | 'info' | 'isForCommandTask' | 'containerId'>,
  ) {
    this.frameworkId = framework.id
    this.executorId = identity.info.executorId
    this.key = identity.key
    this.machine = executorMachineId(identity.key, agent)
    this.driver = driverId(identity.key, agent)
    this.process = containerProcessId(identity.key, agent)
    this.component = `executor:${identity.key}@${agent}`
    this.info = identity.info
    this.isForCommandTask = identity.isForCommandTask
    this.checkpoint = framework.info.checkpoint
    this.containerId = identity.containerId
  }
}

export interface FrameworkEntry {
  readonly id: string
  info: FrameworkInfo
  pid: string
  terminating: boolean
  /** Launches by task id; the tasks of a group share one launch. */
  readonly pending: Map<string, Launch>
  readonly executors: Map<string, ExecutorEntry>
}

export interface Draining {
  readonly markGone: boolean
  /** Nanoseconds. */
  readonly maxGracePeriod: number | null
}

export interface AgentRestart {
  /** Whether the host was rebooted, so that no container survived. */
  readonly rebooted?: boolean
  /** Whether the agent ignores the disk of an earlier agent. */
  readonly isNew?: boolean
  /** A new value of the flag `--resources`. */
  readonly newResources?: string | undefined
}

export type AgentInput = AgentSpec & AgentRestart

export class AgentData {
  readonly spec: AgentInput
  /** Contains the agent's id once it is registered. */
  info: AgentInfo
  readonly frameworks = new Map<string, FrameworkEntry>()
  /** Launches whose authorization is pending, oldest first. */
  readonly authorizing: { readonly frameworkId: string; readonly launch: Launch }[] = []
  /** Virtual time at which the pull of an image ends, by image. */
  readonly images = new Map<string, number>()
  /** Upper limit of the next random wait before registering again, ms. */
  backoffMs = 0
  /** Time without a ping after which the agent registers again, ms. Set by the master. */
  pingTimeoutMs = 75_000

  constructor(spec: AgentInput) {
    this.spec = spec
    this.info = {
      hostname: spec.id,
      port: 5051, // Default of SlaveInfo.port. Source: mesos.proto.
      resources: resourceText(spec.resources),
      attributes: spec.attributes,
      checkpoint: true,
      ...(spec.domain === null ? {} : { domain: spec.domain }),
    }
  }
}

export type AgentApi = Api<AgentData, SentBy['agent']>

export const driverId = (key: string, agent: string): string => `execdriver:${key}@${agent}`
export const containerProcessId = (key: string, agent: string): string => `container:${key}@${agent}`
export const executorMachineId = (key: string, agent: string): string => `${agent}/executor:${key}`

/** All executors, in the order of their frameworks. */
export function* executorsOf(data: AgentData): Generator<ExecutorEntry> {
  for (const framework of data.frameworks.values()) yield* framework.executors.values()
}

export function executorOf(data: AgentData, frameworkId: string, executorId: string): ExecutorEntry | undefined {
  return data.frameworks.get(frameworkId)?.executors.get(executorId)
}

/** The executor that has the task in any bucket, or undefined. */
export function executorWithTask(framework: FrameworkEntry, taskId: string): ExecutorEntry | undefined {
  for (const executor of framework.executors.values())
    if (executor.queued.has(taskId) || executor.launched.has(taskId) || executor.terminated.has(taskId)) return executor
  return undefined
}

export function isPartitionAware(info: FrameworkInfo): boolean {
  return info.capabilities.includes('PARTITION_AWARE')
}

/** The state for a framework: TASK_LOST if it is not partition-aware and therefore does not know `state`. */
export function stateOrLost(info: FrameworkInfo, state: 'TASK_DROPPED' | 'TASK_GONE'): string {
  return isPartitionAware(info) ? state : 'TASK_LOST'
}

/** Within an action of an executor's state machine: that executor. */
export function currentExecutor(api: AgentApi): ExecutorEntry {
  const { frameworkId, executorId } = api.context as { frameworkId: string; executorId: string }
  return must(executorOf(api.data, frameworkId, executorId), `${api.id} is in its agent's data`)
}

export function frameworkOf(api: AgentApi, executor: ExecutorEntry): FrameworkEntry {
  return must(api.data.frameworks.get(executor.frameworkId), `${executor.key} belongs to a framework`)
}

/** The framework with this id, unless it is unknown or ending. */
export function liveFramework({ data }: AgentApi, id: string): FrameworkEntry | undefined {
  const framework = data.frameworks.get(id)
  return framework?.terminating === false ? framework : undefined
}

/** The agent's id in the scenario, which is also its address. The id from the master is `info.id`. */
export function agentId(api: AgentApi): string {
  return api.data.spec.id
}

/** State of an executor's machine, without its substates. */
export function executorPhase(api: AgentApi, executor: ExecutorEntry): string {
  const value = api.stateOf(executor.machine) ?? 'terminated'
  const dot = value.indexOf('.')
  return dot < 0 ? value : value.slice(0, dot)
}
