/**
 * The v0 driver. The outer states are the Status of the SchedulerDriver, the inner ones the connection of its
 * SchedulerProcess. An action named like a callback of the Scheduler interface (`registered`, `error`) calls it.
 * The leader detector sends `detected` with its result, and `leaderLost` when the leader's ZooKeeper session expires.
 * Source: docs/reference/mesos.md#drivers-and-connections, #driver-methods.
 */
import { isMessage } from '../../kernel/handlers.ts'
import { cancel } from 'xstate'
import { setupMachine } from '../define.ts'
import { MASTER } from '../detector.ts'
import type { DRIVER_EFFECTS } from './driver.ts'

const driver = setupMachine<typeof DRIVER_EFFECTS>().extend({
  guards: {
    fromMaster: ({ event }) => event.from === MASTER,
    isLinkToMaster: ({ event }) => event.peer === MASTER, // `exited` means that the link to `peer` broke.
    hasLeader: ({ event }) => event['leader'] === MASTER,
    isFailover: ({ event }) => isMessage(event, 'driver', 'stop') && event.body.failover,
  },
})

/** Calls without a connection to the master: the driver answers launches itself, and stores or drops the others. */
const callsWithoutMaster = {
  launchTasks: { actions: 'reportLaunchDropped' },
  acceptOffers: { actions: 'reportLaunchDropped' },
  reviveOffers: { actions: 'noteRevived' },
  suppressOffers: { actions: 'noteSuppressed' },
  updateFramework: { actions: 'storeFrameworkUpdate' },
} as const

const connected = driver.createStateConfig({
  on: {
    ResourceOffersMessage: { guard: 'fromMaster', actions: 'resourceOffers' },
    RescindResourceOfferMessage: { guard: 'fromMaster', actions: 'offerRescinded' },
    StatusUpdateMessage: { guard: 'fromMaster', actions: 'statusUpdate' },
    LostSlaveMessage: { guard: 'fromMaster', actions: 'slaveLost' },
    ExitedExecutorMessage: { guard: 'fromMaster', actions: 'executorLost' },
    FrameworkErrorMessage: { target: '#driver.aborted', actions: ['error', 'deactivate'] },
    launchTasks: { actions: ['accept', 'forgetOffers'] },
    acceptOffers: { actions: ['accept', 'forgetOffers'] },
    declineOffer: { actions: ['decline', 'forgetOffers'] },
    reviveOffers: { actions: ['noteRevived', 'revive'] },
    suppressOffers: { actions: ['noteSuppressed', 'suppress'] },
    killTask: { actions: 'kill' },
    reconcileTasks: { actions: 'reconcile' },
    requestResources: { actions: 'request' },
    sendFrameworkMessage: { actions: 'sendMessage' },
    updateFramework: { actions: 'updateFramework' },
    returned: { actions: 'acknowledgeImplicitly' }, // The scheduler's `statusUpdate` callback has returned.
    acknowledgeStatusUpdate: { actions: 'acknowledgeExplicitly' },
    stop: [
      { guard: 'isFailover', target: '#driver.stopped' },
      { target: '#driver.stopped', actions: 'teardown' },
    ],
    abort: { target: '#driver.aborted', actions: 'deactivate' },
    detected: [
      { guard: 'hasLeader', target: 'connecting', actions: 'disconnected' },
      { target: 'noMaster', actions: 'disconnected' },
    ],
    leaderLost: { target: 'noMaster', actions: ['disconnected', 'findLeader'] },
  },
})

export const driverMachine = driver.createMachine({
  id: 'driver',
  initial: 'notStarted',
  states: {
    notStarted: { on: { start: { target: 'running', actions: 'findLeader' } } },
    running: {
      initial: 'noMaster',
      states: {
        noMaster: { on: { ...callsWithoutMaster, detected: { guard: 'hasLeader', target: 'connecting' } } },
        connecting: {
          entry: ['linkMaster', 'subscribe'],
          exit: cancel('subscribeBackoff'),
          on: {
            ...callsWithoutMaster,
            subscribeBackoff: { actions: 'subscribe' }, // The retry timer, which `subscribe` starts.
            FrameworkRegisteredMessage: { guard: 'fromMaster', target: 'connected', actions: 'registered' },
            FrameworkReregisteredMessage: { guard: 'fromMaster', target: 'connected', actions: 'reregistered' },
            detected: [{ guard: 'hasLeader', target: 'connecting', reenter: true }, { target: 'noMaster' }],
            leaderLost: { target: 'noMaster', actions: 'findLeader' },
          },
        },
        connected,
      },
      on: {
        exited: { guard: 'isLinkToMaster', actions: 'masterExited' },
        FrameworkErrorMessage: { target: 'aborted', actions: 'error' },
        ExecutorToFrameworkMessage: { actions: 'frameworkMessage' },
        stop: { target: 'stopped' },
        abort: { target: 'aborted' },
      },
    },
    aborted: { on: { stop: { target: 'stopped' } } },
    stopped: {},
  },
})
