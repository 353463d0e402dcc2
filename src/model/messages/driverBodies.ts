/** Bodies of in-process calls between a scheduler and its driver or v1 library. Source: sched.cpp, scheduler.[ch]pp. */
import type { Evolved } from '../dialects.ts'
import type { MessageBodies } from './bodies.ts'
import type { CALLS } from './driver.ts'
import type { Filters, FrameworkInfo, MasterInfo, Offer, Operation, TaskInfo, TaskStatus } from './objects.ts'

/** Methods of the v0 driver, and `send` of the v1 library. */
export interface DriverCalls {
  start: Record<string, never>
  stop: { readonly failover: boolean }
  abort: Record<string, never>
  launchTasks: { readonly offerIds: readonly string[]; readonly tasks: readonly TaskInfo[]; readonly filters?: Filters }
  acceptOffers: {
    readonly offerIds: readonly string[]
    readonly operations: readonly Operation[]
    readonly filters?: Filters
  }
  declineOffer: { readonly offerId: string; readonly filters?: Filters }
  killTask: { readonly taskId: string }
  reconcileTasks: { readonly statuses: readonly { readonly taskId: string; readonly slaveId?: string }[] }
  reviveOffers: { readonly roles: readonly string[] }
  suppressOffers: { readonly roles: readonly string[] }
  updateFramework: { readonly frameworkInfo: FrameworkInfo; readonly suppressedRoles: readonly string[] }
  requestResources: { readonly requests: readonly { readonly resources: string }[] }
  sendFrameworkMessage: { readonly executorId: string; readonly slaveId: string; readonly data: string }
  acknowledgeStatusUpdate: { readonly status: TaskStatus }
  send: SchedulerCall
}

/** Calls of the v1 scheduler API. */
export type SchedulerCallType = Exclude<
  (typeof CALLS)[number]['name'],
  'DeactivateFrameworkMessage' | 'UPDATE_FRAMEWORK'
>

/** `Evolved` converts a v0 body to v1 names, such as `slaveId` to `agentId`. */
export type SchedulerCall = {
  [Type in SchedulerCallType]: { readonly type: Type; readonly body: Evolved<MessageBodies[Type]> }
}[SchedulerCallType]

/** Events of the v1 scheduler API that share a name with a call. */
export interface SchedulerEvents {
  MESSAGE: { readonly agentId: string; readonly executorId: string; readonly data: string }
}

/** Callbacks of the v0 driver and of the v1 library. */
export interface Callbacks {
  registered: { readonly frameworkId: string; readonly masterInfo: MasterInfo }
  reregistered: { readonly masterInfo: MasterInfo }
  disconnected: Record<string, never>
  resourceOffers: { readonly offers: readonly Offer[] }
  offerRescinded: { readonly offerId: string }
  statusUpdate: { readonly status: TaskStatus }
  slaveLost: { readonly slaveId: string }
  executorLost: { readonly executorId: string; readonly slaveId: string; readonly status: number }
  frameworkMessage: { readonly executorId: string; readonly slaveId: string; readonly data: string }
  error: { readonly message: string }
  connected: Record<string, never>
  /** Events in the form in which the master sent them. */
  received: { readonly events: readonly { readonly type: string; readonly body: unknown }[] }
}
