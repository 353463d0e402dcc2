/**
 * Payload types of messages on an agent's host: the v1 executor API, the calls between an executor, its driver and its
 * tasks, and those of the status update manager. `Evolved<T>` is T with the v1 names (`agentId` for `slaveId`).
 * Source: v1/executor.proto, exec.cpp, task_status_update_manager.cpp.
 */
import type { Evolved } from '../dialects.ts'
import type { MessageBodies } from './bodies.ts'
import type {
  AgentInfo,
  ExecutorInfo,
  FrameworkInfo,
  StatusUpdate,
  TaskGroupInfo,
  TaskInfo,
  TaskStatus,
} from './objects.ts'

export interface KillPolicy {
  /** In nanoseconds. */
  readonly gracePeriod: number
}

/** Calls from executor to agent, v1. Each names framework and executor, as the HTTP calls do. */
export interface ExecutorCalls {
  SUBSCRIBE: {
    readonly frameworkId: string
    readonly executorId: string
    readonly unacknowledgedTasks: readonly Evolved<TaskInfo>[]
    readonly unacknowledgedUpdates: readonly { readonly status: Evolved<TaskStatus> }[]
  }
  UPDATE: { readonly frameworkId: string; readonly executorId: string; readonly status: Evolved<TaskStatus> }
  MESSAGE: { readonly frameworkId: string; readonly executorId: string; readonly data: string }
  HEARTBEAT: { readonly frameworkId: string; readonly executorId: string }
}

/** Events from agent to executor, v1. LAUNCH, LAUNCH_GROUP and ACKNOWLEDGED are in `bodies.ts`. */
export interface ExecutorEvents {
  SUBSCRIBED: {
    readonly executorInfo: ExecutorInfo
    readonly frameworkInfo: FrameworkInfo
    readonly agentInfo: AgentInfo
    readonly containerId: string
  }
  KILL: { readonly taskId: string; readonly killPolicy?: KillPolicy }
  SHUTDOWN: Record<string, never>
  MESSAGE: { readonly data: string }
  HEARTBEAT: Record<string, never>
}

/** Callbacks from driver or library to executor code. */
export interface ExecutorCallbacks {
  registered: Pick<MessageBodies['ExecutorRegisteredMessage'], 'executorInfo' | 'frameworkInfo' | 'slaveInfo'>
  reregistered: { readonly slaveInfo: AgentInfo }
  launchTask: { readonly task: TaskInfo }
  launchTaskGroup: { readonly taskGroup: TaskGroupInfo }
  killTask: { readonly taskId: string; readonly killPolicy?: KillPolicy }
  shutdown: Record<string, never>
  frameworkMessage: { readonly data: string }
  acknowledged: { readonly taskId: string; readonly uuid: string }
}

/** Methods of the driver or library that executor code calls. */
export interface ExecutorMethods {
  sendStatusUpdate: { readonly status: TaskStatus }
  sendFrameworkMessage: { readonly data: string }
  stop: Record<string, never>
}

/** Messages from an executor to the process of a task. */
export interface TaskSignals {
  /** `environment` has only the variables that control the simulated process (`model/process.ts`), if any. */
  fork: {
    readonly image?: string
    /** Absent if the image's own entry point runs. */
    readonly command?: string
    readonly environment?: Readonly<Record<string, string>>
  }
  SIGTERM: Record<string, never>
  SIGKILL: Record<string, never>
}

/** End of a task's process, as reported to its parent. Exactly one of exit code and signal is null. */
export interface TaskExit {
  readonly taskId: string
  readonly exitCode: number | null
  readonly signal: string | null
  /** Set if the process exceeded the memory limit of its own cgroup. */
  readonly outOfMemory?: true
}

/** The status-update manager sends `updated`, `forward` and `acknowledged` to its agent, and receives the others. */
export interface UpdateManagerCalls {
  /** `pid`: executor that receives the acknowledgement once the update is stored; empty for the agent's own updates. */
  update: {
    readonly update: StatusUpdate
    readonly framework: string
    readonly checkpoint: boolean
    readonly pid: string
  }
  /** Reports that the update is stored. */
  updated: { readonly update: StatusUpdate; readonly pid: string }
  forward: { readonly update: StatusUpdate }
  acknowledgement: { readonly frameworkId: string; readonly taskId: string; readonly uuid: string }
  /** `open` is false after the terminal update, which closes the stream. */
  acknowledged: { readonly frameworkId: string; readonly taskId: string; readonly open: boolean }
  pause: Record<string, never>
  resume: Record<string, never>
  cleanup: { readonly frameworkId: string }
}
