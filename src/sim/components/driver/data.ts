/** State and constructor arguments of the v0 scheduler driver (Mesos' SchedulerProcess). */
import type { SentBy } from '#model/messages/channels.ts'
import type { Callbacks } from '#model/messages/driverBodies.ts'
import type { FrameworkInfo, StatusUpdate, TaskStatus } from '#model/messages/objects.ts'
import type { OfferConstraints } from '#model/offerConstraints.ts'
import type { Api } from '../../kernel/definition.ts'
import { receiver } from '../../kernel/handlers.ts'
import { makeSavedOffers } from './savedOffers.ts'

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

export class DriverData {
  readonly input: DriverInput
  /** Set once a scheduler with `stopsWhenDisconnected` got that callback: no SUBSCRIBE may follow it. */
  isStopping = false
  info: FrameworkInfo
  suppressedRoles: readonly string[]
  /** Spread into SUBSCRIBE and UPDATE_FRAMEWORK calls; empty if the framework has no offer constraints. */
  readonly offerConstraintsField: { readonly offerConstraints?: OfferConstraints }
  /** Whether the next SUBSCRIBE takes the framework over from another scheduler. */
  failover: boolean
  /** Upper limit of the next random wait before SUBSCRIBE is repeated, ms. */
  backoffMs = 0
  /** Whether roles or info changed while the driver was disconnected. */
  updateAfterRegistration = false
  readonly savedOffers = makeSavedOffers()
  /** Addresses of agents from accepted offers, by agent id. */
  readonly savedAgents = new Map<string, string>()

  constructor(input: DriverInput) {
    this.input = input
    this.info = input.frameworkInfo
    this.suppressedRoles = input.suppressedRoles
    this.offerConstraintsField =
      input.offerConstraints === undefined ? {} : { offerConstraints: input.offerConstraints }
    this.failover = input.frameworkInfo.id !== undefined
  }
}

export type DriverApi = Api<DriverData, SentBy['driver']>

export const on = receiver<DriverApi, 'driver'>()

export function callBack<Name extends keyof Callbacks>(api: DriverApi, name: Name, body: SentBy['driver'][Name]): void {
  api.send(api.data.input.scheduler, name, body)
}

/** An update without an agent's `pid` needs no acknowledgement, so it gets no uuid. Source: sched.cpp, statusUpdate. */
export function statusForScheduler(update: StatusUpdate, pid: string | undefined): TaskStatus {
  const { uuid: _uuid, ...status } = update.status
  const uuid = update.uuid ?? update.status.uuid
  return pid === undefined || pid === '' || uuid === undefined ? status : { ...status, uuid }
}
