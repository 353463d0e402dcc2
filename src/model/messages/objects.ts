/**
 * The types of mesos.proto, in camelCase. Ids are plain strings, and resources are text such as `cpus:1;mem:128`. Times
 * are seconds where Mesos has doubles, and nanoseconds where it has DurationInfo or TimeInfo.
 */

export interface FrameworkInfo {
  readonly user: string
  readonly name: string
  readonly id?: string
  /** In seconds. */
  readonly failoverTimeout: number
  readonly checkpoint: boolean
  readonly roles: readonly string[]
  readonly hostname: string
  readonly principal?: string
  readonly capabilities: readonly string[]
  readonly webuiUrl?: string
  readonly labels?: readonly { readonly key: string; readonly value?: string }[]
  /** Minimum quantities by role; an offer must contain at least one of them. */
  readonly offerFilters?: Readonly<Record<string, readonly string[]>>
}

export interface AgentInfo {
  readonly hostname: string
  readonly port: number
  readonly resources: string
  readonly attributes: Readonly<Record<string, string>>
  readonly id?: string
  readonly domain?: { readonly region: string; readonly zone: string }
  readonly checkpoint: boolean
}

export interface Offer {
  /** Id such as `MASTER-O0`. */
  readonly id: string
  readonly frameworkId: string
  /** Id such as `MASTER-S0`. */
  readonly slaveId: string
  /** Id of the agent in the scenario. */
  readonly hostname: string
  readonly resources: string
  readonly attributes: Readonly<Record<string, string>>
  readonly domain?: { readonly region: string; readonly zone: string }
  readonly executorIds: readonly string[]
  readonly allocationInfo: { readonly role: string }
  /** Scheduled maintenance of the agent's machine. */
  readonly unavailability?: Unavailability
}

export interface Filters {
  /** In seconds; absent for Mesos' default of 5. */
  readonly refuseSeconds?: number
}

export interface CommandInfo {
  readonly value?: string
  readonly arguments?: readonly string[]
  readonly shell: boolean
  readonly environment?: Readonly<Record<string, string>>
  readonly uris?: readonly string[]
  readonly user?: string
}

export interface PortMappingInfo {
  readonly hostPort: number
  readonly containerPort: number
  readonly protocol: string
}

export interface ContainerInfo {
  readonly type: 'MESOS' | 'DOCKER'
  readonly image?: string
  readonly forcePullImage?: boolean
  /** Only for the Docker containerizer. */
  readonly network?: 'HOST' | 'BRIDGE' | 'USER'
  readonly networkInfos?: readonly { readonly name: string }[]
  readonly portMappings?: readonly PortMappingInfo[]
  /** `shareCgroups`: whether a nested container uses the cgroup of its executor, which is the default. */
  readonly linuxInfo?: { readonly shareCgroups: boolean }
}

export interface ExecutorInfo {
  readonly type?: 'DEFAULT' | 'CUSTOM'
  readonly executorId: string
  readonly frameworkId?: string
  readonly command?: CommandInfo
  readonly container?: ContainerInfo
  readonly resources: string
  /** In nanoseconds. */
  readonly shutdownGracePeriod?: number
  readonly name?: string
  /** Role to which the offered resources were allocated; set by the master. */
  readonly allocationInfo?: { readonly role: string }
}

export interface HealthCheckInfo {
  readonly type: 'COMMAND' | 'HTTP' | 'TCP'
  readonly delaySeconds: number
  readonly intervalSeconds: number
  readonly timeoutSeconds: number
  readonly consecutiveFailures: number
  readonly gracePeriodSeconds: number
  /** Set by the simulator if nothing listens on the check's port inside the container. */
  readonly unmapped?: true
}

export interface TaskInfo {
  readonly name: string
  readonly taskId: string
  readonly slaveId: string
  readonly resources: string
  readonly command?: CommandInfo
  readonly executor?: ExecutorInfo
  readonly container?: ContainerInfo
  readonly healthCheck?: HealthCheckInfo
  /** Grace period in nanoseconds. */
  readonly killPolicy?: { readonly gracePeriod: number }
  /** In nanoseconds. */
  readonly maxCompletionTime?: number
  /** Memory limit in MB, if it is higher than the task's `mem`. */
  readonly limits?: { readonly mem: number | 'Infinity' }
  readonly labels?: Readonly<Record<string, string>>
  readonly discovery?: { readonly name: string; readonly ports: readonly number[] }
  readonly data?: string
  /** Role to which the offered resources were allocated; set by the master (mesos.proto, Resource.allocation_info). */
  readonly allocationInfo?: { readonly role: string }
}

export interface TaskGroupInfo {
  readonly tasks: readonly TaskInfo[]
}

/** The v1 APIs use SOURCE_AGENT instead of SOURCE_SLAVE. */
export type StatusSource = 'SOURCE_MASTER' | 'SOURCE_SLAVE' | 'SOURCE_AGENT' | 'SOURCE_EXECUTOR'

export interface TaskStatus {
  readonly taskId: string
  readonly state: string
  readonly message?: string
  readonly source: StatusSource
  readonly reason?: string
  readonly data?: string
  readonly slaveId?: string
  readonly executorId?: string
  /** Unix time in seconds. */
  readonly timestamp: number
  /** Present if the update must be acknowledged. */
  readonly uuid?: string
  readonly healthy?: boolean
  /** Unix time in nanoseconds. */
  readonly unreachableTime?: number
}

export interface StatusUpdate {
  readonly frameworkId: string
  readonly executorId?: string
  readonly slaveId?: string
  readonly status: TaskStatus
  readonly timestamp: number
  readonly uuid?: string
  /** Newest state that the agent knows; may be newer than `status.state`. */
  readonly latestState?: string
}

/** A past status of a task, as master and agents store it. */
export type SeenStatus = Pick<TaskStatus, 'state' | 'timestamp' | 'healthy'>

/** A task, as master and agents store it. */
export interface Task {
  readonly name: string
  readonly taskId: string
  readonly frameworkId: string
  readonly slaveId: string
  readonly executorId?: string
  readonly state: string
  readonly resources: string
  readonly statusUpdateState?: string
  readonly statusUpdateUuid?: string
  /** Past statuses, oldest first; of consecutive ones with equal states only the newest. */
  readonly statuses?: readonly SeenStatus[]
  /** Allocation role, as the master sent it with the task. */
  readonly allocationInfo?: { readonly role: string }
}

export type Operation =
  | { readonly type: 'LAUNCH'; readonly taskInfos: readonly TaskInfo[] }
  | { readonly type: 'LAUNCH_GROUP'; readonly executor: ExecutorInfo; readonly taskGroup: TaskGroupInfo }
  | {
      readonly type: 'RESERVE' | 'UNRESERVE'
      /** Amounts, written without a role. */
      readonly resources: string
      readonly role: string
      readonly labels?: Readonly<Record<string, string>>
    }
  /** Persistent volumes on reserved disk: `disk(prod){key:value}[ID:PATH]:10`. */
  | { readonly type: 'CREATE' | 'DESTROY'; readonly volumes: string }

export interface MasterInfo {
  readonly id: string
  readonly hostname: string
  readonly port: number
}

/** Maintenance window of a machine: start and duration in ns; without a duration it never ends. */
export interface Unavailability {
  readonly start: number
  readonly duration?: number
}

/** Asks a framework to leave a whole agent before its maintenance, and therefore names no resources. */
export interface InverseOffer {
  readonly id: string
  readonly frameworkId: string
  readonly slaveId: string
  readonly unavailability: Unavailability
}

export interface InverseAnswer {
  readonly frameworkId: string
  readonly inverseOfferIds: readonly string[]
  readonly filters: Filters
}
