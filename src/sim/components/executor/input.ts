/** Input of an executor's process: the environment that the agent sets. Source: slave.cpp, executorEnvironment. */
import type { FrameworkInfo, TaskInfo } from '#model/messages/objects.ts'
import type { Span } from '#model/scenario/types.ts'

/** The pull of a nested container's image, which the agent begins when it starts the default executor. */
export interface NestedPull {
  readonly taskId: string
  readonly image: string
  /** Virtual time, ms. */
  readonly endsAt: number
  readonly fails: boolean
}

export interface ExecutorInput {
  readonly agent: string
  readonly slaveId: string
  /** Component ids of the driver and, in `executorComponent`, of the executor that gets its callbacks. */
  readonly driver: string
  readonly executorComponent: string
  /** The framework's id in the scenario. */
  readonly framework: string
  readonly frameworkId: string
  readonly frameworkInfo: FrameworkInfo
  readonly executorId: string
  readonly checkpoint: boolean
  /** True for the docker executor, whose driver stops when a terminal update is acknowledged. */
  readonly docker: boolean
  /** Whether the executor uses the v1 API over HTTP. */
  readonly v1: boolean
  /** Maximum wait for a disconnected agent. */
  readonly recoveryTimeoutMs: number
  readonly shutdownGraceMs: number
  readonly dockerStopTimeoutMs: number
  /** Minimum and maximum time until the agent has launched a nested container. */
  readonly containerLaunchMs: Span
  /** Minimum and maximum time to fetch one URI of a nested container. */
  readonly fetchMs: Span
  readonly pulls?: readonly NestedPull[]
  /** Upper limit of a v1 executor's random wait before it reconnects. */
  readonly reconnectBackoffMs: number
  /** Tasks that run since before the scenario began, with the ids of their processes. */
  readonly running?: readonly { readonly info: TaskInfo; readonly process: string }[]
}
