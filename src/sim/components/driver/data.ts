/** Data of a SchedulerProcess, and its input. */
import type { SentBy } from '#model/messages/channels.ts'
import type { Callbacks } from '#model/messages/driverBodies.ts'
import type { FrameworkInfo, StatusUpdate, TaskStatus } from '#model/messages/objects.ts'
import type { OfferConstraints } from '#model/offerConstraints.ts'
import type { Api } from '../../kernel/definition.ts'
import { receiver } from '../../kernel/handlers.ts'
import type { SavedOffers } from './savedOffers.ts'

/** Arguments of `MesosSchedulerDriver`. */
export interface DriverInput {
  /** Component of the scheduler, which receives the callbacks. */
  readonly scheduler: string
  /** With an `id`, this driver takes over the framework registered under it. */
  readonly frameworkInfo: FrameworkInfo
  readonly suppressedRoles: readonly string[]
  readonly offerConstraints?: OfferConstraints
  /** Whether the driver acknowledges updates when the callback returns (Mesos' default). */
  readonly implicitAcknowledgements: boolean
  /** Whether the scheduler stops the driver inside its callback `disconnected`, as Marathon does. */
  readonly stopsWhenDisconnected?: boolean
}

export interface DriverData {
  readonly scheduler: string
  readonly implicitAcknowledgements: boolean
  readonly stopsWhenDisconnected: boolean
  /** Set once such a scheduler got `disconnected`. The real callback is synchronous, so no SUBSCRIBE may follow. */
  isStopping: boolean
  info: FrameworkInfo
  suppressedRoles: readonly string[]
  /** Empty if the framework has no constraints. */
  readonly constrained: { readonly offerConstraints?: OfferConstraints }
  /** Whether the next SUBSCRIBE takes the framework over from another scheduler. */
  failover: boolean
  /** Upper limit of the next random wait before SUBSCRIBE is repeated, ms. */
  backoffMs: number
  /** Whether roles or info changed while the driver was disconnected. */
  updateAfterRegistration: boolean
  readonly savedOffers: SavedOffers
  /** Addresses of agents from accepted offers, by agent id. */
  readonly savedAgents: Map<string, string>
}

export type DriverApi = Api<DriverData, SentBy['driver']>

export const on = receiver<DriverApi, 'driver'>()

export function callBack<Name extends keyof Callbacks>(api: DriverApi, name: Name, body: SentBy['driver'][Name]): void {
  api.send(api.data.scheduler, name, body)
}

/**
 * Status of an update for the scheduler: without a uuid if no acknowledgement is expected (sched.cpp, statusUpdate).
 */
export function statusOf(update: StatusUpdate, pid: string | undefined): TaskStatus {
  const { uuid: _uuid, ...status } = update.status
  const uuid = update.uuid ?? update.status.uuid
  return pid === undefined || pid === '' || uuid === undefined ? status : { ...status, uuid }
}
