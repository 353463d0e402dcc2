/** Definition of the v0 driver: SchedulerDriver and SchedulerProcess in one component. */
import { defineComponent } from '../define.ts'
import { findLeader, masterExited } from '../detector.ts'
import { type DriverApi, DriverData, type DriverInput } from './data.ts'
import { CALLBACK_EFFECTS } from './callbacks.ts'
import { CALL_EFFECTS } from './calls.ts'
import { driverMachine } from './machine.ts'
import { CONNECTION_EFFECTS } from './subscription.ts'

export const DRIVER_EFFECTS = { findLeader, masterExited, ...CONNECTION_EFFECTS, ...CALLBACK_EFFECTS, ...CALL_EFFECTS }

export const DRIVER = defineComponent<DriverApi>({
  kind: 'driver',
  machine: driverMachine,
  data: (input) => new DriverData(input as DriverInput),
  effects: DRIVER_EFFECTS,
})
