/**
 * Maps each message, timer and operator request that a leading master receives to its handler.
 * Source: master.cpp; messages.proto.
 */
import type { Effects } from '../../kernel/definition.ts'
import { on } from '../../kernel/handlers.ts'
import * as accept from './accept.ts'
import * as agents from './agents.ts'
import type { MasterApi } from './data.ts'
import { onCall } from './callers.ts'
import * as departures from './departures.ts'
import * as frameworks from './frameworks.ts'
import { CALL_EFFECTS } from './schedulerCalls.ts'
import * as startup from './startup.ts'
import * as maintenance from './maintenance.ts'
import * as observers from './observers.ts'
import * as offers from './offers.ts'
import * as operator from './operator.ts'
import * as registrar from './registrar.ts'
import * as reregister from './reregister.ts'
import * as reservations from './reservations.ts'
import * as subscribe from './subscribe.ts'
import * as updates from './updates.ts'

export const LEADING_EFFECTS = {
  // Calls of schedulers. `onCall` also passes the calling framework to the handler.
  SUBSCRIBE: on('SUBSCRIBE', subscribe.SUBSCRIBE),
  TEARDOWN: onCall('TEARDOWN', frameworks.TEARDOWN),
  DeactivateFrameworkMessage: on('DeactivateFrameworkMessage', frameworks.DeactivateFrameworkMessage),
  ACCEPT: onCall('ACCEPT', accept.ACCEPT),
  DECLINE: onCall('DECLINE', offers.DECLINE),
  ACCEPT_INVERSE_OFFERS: onCall('ACCEPT_INVERSE_OFFERS', maintenance.answerInverseOffers('ACCEPT')),
  DECLINE_INVERSE_OFFERS: onCall('DECLINE_INVERSE_OFFERS', maintenance.answerInverseOffers('DECLINE')),
  ...CALL_EFFECTS,
  ACKNOWLEDGE: onCall('ACKNOWLEDGE', updates.ACKNOWLEDGE),
  // Reports of agents.
  RegisterSlaveMessage: on('RegisterSlaveMessage', agents.RegisterSlaveMessage),
  ReregisterSlaveMessage: on('ReregisterSlaveMessage', reregister.ReregisterSlaveMessage),
  UnregisterSlaveMessage: on('UnregisterSlaveMessage', departures.UnregisterSlaveMessage),
  UpdateSlaveMessage: on('UpdateSlaveMessage', agents.UpdateSlaveMessage),
  StatusUpdateMessage: on('StatusUpdateMessage', updates.StatusUpdateMessage),
  UpdateOperationStatusMessage: on('UpdateOperationStatusMessage', reservations.UpdateOperationStatusMessage),
  ExitedExecutorMessage: on('ExitedExecutorMessage', updates.ExitedExecutorMessage),
  ExecutorToFrameworkMessage: on('ExecutorToFrameworkMessage', updates.ExecutorToFrameworkMessage),
  // Timers, and calls of allocator and observers.
  offerCallback: on('offerCallback', offers.offerCallback),
  inverseOfferCallback: on('inverseOfferCallback', maintenance.inverseOfferCallback),
  inverseOfferTimeout: maintenance.inverseOfferTimeout,
  markUnreachable: on('markUnreachable', observers.markUnreachable),
  ponged: on('ponged', observers.ponged),
  awaitPermit: observers.awaitPermit,
  grantPermit: observers.grantPermit,
  exited: agents.exited,
  storeRegistry: registrar.storeRegistry,
  registryStored: registrar.registryStored,
  settled: operator.applyWrittenOperation,
  recoveredAgentsTimeout: startup.recoveredAgentsTimeout,
  registryGcInterval: startup.registryGcInterval,
  ...operator.OPERATOR_EFFECTS,
} satisfies Effects<MasterApi>
