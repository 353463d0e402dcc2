/** The payload type of each Mesos message. `Evolved<T>` is T with the v1 API's names (`agentId` for `slaveId`). */
import type { Evolved } from '../dialects.ts'
import type { OfferConstraints } from '../offerConstraints.ts'
import type {
  FrameworkInfo,
  AgentInfo,
  Offer,
  Filters,
  ExecutorInfo,
  TaskInfo,
  TaskGroupInfo,
  TaskStatus,
  StatusUpdate,
  Task,
  Operation,
  MasterInfo,
  InverseAnswer,
  InverseOffer,
} from './objects.ts'

/** What a framework tells the master about itself. */
export interface FrameworkSettings {
  readonly frameworkInfo: FrameworkInfo
  readonly suppressedRoles: readonly string[]
  readonly offerConstraints?: OfferConstraints
}

/** Names one executor in the cluster. */
type OfExecutor = { readonly frameworkId: string; readonly slaveId: string; readonly executorId: string }

type FrameworkMessage = OfExecutor & { readonly data: string }

/** Bodies of messages by name. */
export interface MessageBodies {
  // scheduler → master
  SUBSCRIBE: FrameworkSettings & { readonly force?: boolean }
  TEARDOWN: { readonly frameworkId: string }
  DeactivateFrameworkMessage: { readonly frameworkId: string }
  ACCEPT: MessageBodies['DECLINE'] & { readonly operations: readonly Operation[] }
  DECLINE: { readonly frameworkId: string; readonly offerIds: readonly string[]; readonly filters: Filters }
  ACCEPT_INVERSE_OFFERS: InverseAnswer
  DECLINE_INVERSE_OFFERS: InverseAnswer
  REVIVE: { readonly frameworkId: string; readonly roles: readonly string[] }
  SUPPRESS: { readonly frameworkId: string; readonly roles: readonly string[] }
  KILL: MessageBodies['KillTaskMessage'] & { readonly slaveId?: string }
  SHUTDOWN: OfExecutor
  ACKNOWLEDGE: MessageBodies['ACKNOWLEDGED'] & { readonly frameworkId: string; readonly slaveId: string }
  RECONCILE: {
    readonly frameworkId: string
    readonly tasks: readonly { readonly taskId: string; readonly slaveId?: string }[]
  }
  MESSAGE: FrameworkMessage
  REQUEST: { readonly frameworkId: string; readonly requests: readonly { readonly resources: string }[] }
  UPDATE_FRAMEWORK: FrameworkSettings & { readonly frameworkId: string }
  // master → scheduler
  FrameworkRegisteredMessage: { readonly frameworkId: string; readonly masterInfo: MasterInfo }
  FrameworkReregisteredMessage: { readonly frameworkId: string; readonly masterInfo: MasterInfo }
  ResourceOffersMessage: { readonly offers: readonly Offer[]; readonly pids: readonly string[] }
  RescindResourceOfferMessage: { readonly offerId: string }
  InverseOffersMessage: { readonly inverseOffers: readonly InverseOffer[]; readonly pids: readonly string[] }
  RescindInverseOfferMessage: { readonly inverseOfferId: string }
  /** Also agent → master and executor → agent. An empty `pid` marks an update of the master: no acknowledgement. */
  StatusUpdateMessage: { readonly update: StatusUpdate; readonly pid?: string }
  LostSlaveMessage: { readonly slaveId: string }
  ExitedExecutorMessage: OfExecutor & { readonly status: number }
  ExecutorToFrameworkMessage: FrameworkMessage
  FrameworkErrorMessage: { readonly message: string }
  // v1 scheduler events
  SUBSCRIBED: MessageBodies['FrameworkRegisteredMessage'] & { readonly heartbeatIntervalSeconds: number }
  OFFERS: { readonly offers: readonly Evolved<Offer>[] }
  RESCIND: { readonly offerId: string }
  INVERSE_OFFERS: { readonly inverseOffers: readonly Evolved<InverseOffer>[] }
  RESCIND_INVERSE_OFFER: { readonly inverseOfferId: string }
  UPDATE: { readonly status: Evolved<TaskStatus> }
  FAILURE: { readonly agentId: string; readonly executorId?: string; readonly status?: number }
  ERROR: { readonly message: string }
  HEARTBEAT: Record<string, never>
  // agent ↔ master
  RegisterSlaveMessage: {
    readonly slave: AgentInfo
    readonly version: string
    readonly agentCapabilities: readonly string[]
    /** Dynamic reservations; absent if there are none. */
    readonly checkpointedResources?: string
  }
  SlaveRegisteredMessage: {
    readonly slaveId: string
    readonly connection: { readonly totalPingTimeoutSeconds: number }
  }
  ReregisterSlaveMessage: MessageBodies['RegisterSlaveMessage'] & {
    readonly tasks: readonly Task[]
    readonly executorInfos: readonly ExecutorInfo[]
    readonly frameworks: readonly FrameworkInfo[]
    readonly completedFrameworks: readonly string[]
  }
  SlaveReregisteredMessage: MessageBodies['SlaveRegisteredMessage'] & {
    readonly reconciliations: readonly {
      readonly frameworkId: string
      readonly taskIds: readonly string[]
      /** Sent because the agent may not know the framework. */
      readonly framework?: FrameworkInfo
    }[]
  }
  UpdateSlaveMessage: {
    readonly slaveId: string
    readonly updateOversubscribedResources: boolean
    readonly total?: string
    /** Uuids of operations whose final status the master has not acknowledged; absent if there are none. */
    readonly operations?: readonly string[]
  }
  UpdateFrameworkMessage: { readonly frameworkId: string; readonly pid: string; readonly frameworkInfo: FrameworkInfo }
  PingSlaveMessage: { readonly connected: boolean }
  PongSlaveMessage: Record<string, never>
  UnregisterSlaveMessage: { readonly slaveId: string }
  ShutdownMessage: { readonly message: string }
  DrainSlaveMessage: { readonly config: { readonly maxGracePeriod?: number; readonly markGone: boolean } }
  // master → agent: work
  /** `frameworkId` is absent for an operation of an operator. */
  ApplyOperationMessage: {
    readonly frameworkId?: string
    readonly operationUuid: string
    readonly operationInfo: Operation
  }
  UpdateOperationStatusMessage: {
    readonly slaveId: string
    readonly operationUuid: string
    readonly frameworkId?: string
    /** Not acknowledged if it has no uuid: the agent then reports an operation that it never received. */
    readonly status:
      | { readonly state: 'OPERATION_FINISHED'; readonly uuid: string; readonly slaveId: string }
      | { readonly state: 'OPERATION_DROPPED'; readonly uuid?: undefined; readonly slaveId: string }
  }
  ReconcileOperationsMessage: { readonly operations: readonly { readonly operationUuid: string }[] }
  AcknowledgeOperationStatusMessage: { readonly statusUuid: string; readonly operationUuid: string }
  RunTaskMessage: {
    readonly framework: FrameworkInfo
    readonly frameworkId: string
    readonly task: TaskInfo
    /** Address of the scheduler; empty for v1, absent in messages to an executor. */
    readonly pid?: string
    readonly launchExecutor?: boolean
  }
  RunTaskGroupMessage: Omit<MessageBodies['RunTaskMessage'], 'task'> & {
    readonly executor: ExecutorInfo
    readonly taskGroup: TaskGroupInfo
    readonly launchExecutor: boolean
  }
  KillTaskMessage: {
    readonly frameworkId: string
    readonly taskId: string
    readonly killPolicy?: { readonly gracePeriod: number }
  }
  ShutdownExecutorMessage: { readonly executorId?: string; readonly frameworkId?: string }
  ShutdownFrameworkMessage: { readonly frameworkId: string }
  StatusUpdateAcknowledgementMessage: MessageBodies['ACKNOWLEDGE']
  FrameworkToExecutorMessage: FrameworkMessage
  // agent ↔ executor
  RegisterExecutorMessage: { readonly frameworkId: string; readonly executorId: string }
  ExecutorRegisteredMessage: MessageBodies['ExecutorReregisteredMessage'] & {
    readonly executorInfo: ExecutorInfo
    readonly frameworkId: string
    readonly frameworkInfo: FrameworkInfo
  }
  ExecutorReregisteredMessage: { readonly slaveId: string; readonly slaveInfo: AgentInfo }
  ReconnectExecutorMessage: { readonly slaveId: string }
  ReregisterExecutorMessage: MessageBodies['RegisterExecutorMessage'] & {
    readonly tasks: readonly TaskInfo[]
    readonly updates: readonly StatusUpdate[]
  }
  LAUNCH: { readonly task: Evolved<TaskInfo> }
  LAUNCH_GROUP: { readonly taskGroup: Evolved<TaskGroupInfo> }
  ACKNOWLEDGED: { readonly taskId: string; readonly uuid: string }
}
