/** Definition of the v0 driver: SchedulerDriver and SchedulerProcess in one component. */
import { defineComponent } from '../define.ts'
import { findLeader, masterExited } from '../detector.ts'
import type { DriverApi, DriverData, DriverInput } from './data.ts'
import { CALLBACK_EFFECTS } from './callbacks.ts'
import { CALL_EFFECTS } from './calls.ts'
import { driverMachine } from './machine.ts'
import { makeSavedOffers } from './savedOffers.ts'
import { BACKOFF_FACTOR_MS, CONNECTION_EFFECTS } from './subscription.ts'

function driverData(input: DriverInput): DriverData {
  const { scheduler, implicitAcknowledgements, frameworkInfo, suppressedRoles, offerConstraints } = input
  return {
    scheduler,
    implicitAcknowledgements,
    stopsWhenDisconnected: input.stopsWhenDisconnected ?? false,
    isStopping: false,
    info: frameworkInfo,
    suppressedRoles,
    constrained: offerConstraints === undefined ? {} : { offerConstraints },
    failover: frameworkInfo.id !== undefined,
    backoffMs: BACKOFF_FACTOR_MS,
    updateAfterRegistration: false,
    savedOffers: makeSavedOffers(),
    savedAgents: new Map(),
  }
}

export const DRIVER_EFFECTS = { findLeader, masterExited, ...CONNECTION_EFFECTS, ...CALLBACK_EFFECTS, ...CALL_EFFECTS }

export const DRIVER = defineComponent<DriverApi>({
  kind: 'driver',
  machine: driverMachine,
  data: (input) => driverData(input as DriverInput),
  effects: DRIVER_EFFECTS,
})
