/**
 * The v1 scheduler library: two HTTP connections to the leading master, one for the event stream and one for calls.
 * Events: `detected` and `leaderLost` come from the leader detector, `send` is a call of the scheduler, `bothUp` says
 * that both connections are open. Numbers are the master's HTTP statuses, and names in capitals its v1 events.
 * Source: docs/reference/mesos.md#drivers-and-connections, #scheduler-and-executor-timers.
 */
import { isMessage } from '../../kernel/handlers.ts'
import { cancel } from 'xstate'
import { setupMachine } from '../define.ts'
import { MASTER } from '../detector.ts'
import type { LIBRARY_EFFECTS } from './library.ts'

const library = setupMachine<typeof LIBRARY_EFFECTS>().extend({
  guards: {
    fromMaster: ({ event }) => event.from === MASTER,
    isLinkToMaster: ({ event }) => event.peer === MASTER, // `exited` means that the link to `peer` broke.
    hasLeader: ({ event }) => event['leader'] === MASTER,
    isSubscribe: ({ event }) => isMessage(event, 'driver', 'send') && event.body.type === 'SUBSCRIBE',
  },
})

const toScheduler = { guard: 'fromMaster', actions: 'passToScheduler' } as const

/** Every end of the connections is reported to the scheduler, and the leader is detected again. */
const connectionLost = {
  target: '#library.started.disconnected',
  actions: ['notifyDisconnected', 'findLeader'],
} as const

const awaitNextSubscribe = { target: 'connected' } as const // The scheduler repeats its SUBSCRIBE.
const refused = { target: 'connected', actions: 'reportRefusedSubscribe' } as const

export const libraryMachine = library.createMachine({
  id: 'library',
  initial: 'notStarted',
  states: {
    notStarted: { on: { start: { target: 'started', actions: 'findLeader' } } },
    started: {
      initial: 'disconnected',
      states: {
        disconnected: {
          on: { detected: { guard: 'hasLeader', target: 'delayed' } },
        },
        // Waits for a random time before it connects.
        delayed: {
          entry: 'startConnectDelay',
          exit: cancel('connectDelay'),
          on: { connectDelay: { target: 'connecting' }, leaderLost: { target: 'disconnected' } },
        },
        connecting: {
          entry: ['linkMaster', 'connect'],
          on: {
            bothUp: { target: 'linked.connected', actions: 'notifyConnected' },
            connectFailed: { target: 'disconnected', actions: 'findLeader' },
          },
        },
        // Both connections are open.
        linked: {
          initial: 'connected',
          states: {
            connected: {
              on: { send: { guard: 'isSubscribe', target: 'subscribing', actions: 'sendToMaster' } },
            },
            subscribing: {
              on: {
                200: { target: 'subscribed' },
                SUBSCRIBED: { guard: 'fromMaster', target: 'subscribed', actions: 'passToScheduler' },
                307: awaitNextSubscribe,
                404: awaitNextSubscribe,
                503: awaitNextSubscribe,
                400: refused,
                401: refused,
                403: refused,
                ERROR: { guard: 'fromMaster', target: 'connected', actions: 'passToScheduler' },
              },
            },
            subscribed: {
              on: {
                // A second SUBSCRIBE is dropped. Source: scheduler.cpp, _send.
                send: [{ guard: 'isSubscribe' }, { actions: 'sendToMaster' }],
                200: { actions: 'forgetAnsweredCall' },
                202: { actions: 'forgetAnsweredCall' },
                400: { actions: 'reportRefusedCall' },
                401: { actions: 'reportRefusedCall' },
                403: { actions: 'reportRefusedCall' },
                SUBSCRIBED: toScheduler,
                OFFERS: toScheduler,
                RESCIND: toScheduler,
                INVERSE_OFFERS: toScheduler,
                RESCIND_INVERSE_OFFER: toScheduler,
                UPDATE: toScheduler,
                FAILURE: toScheduler,
                MESSAGE: toScheduler,
                HEARTBEAT: toScheduler,
                ERROR: toScheduler,
              },
            },
          },
          on: {
            exited: { guard: 'isLinkToMaster', ...connectionLost },
            detected: connectionLost,
            leaderLost: { target: 'disconnected', actions: 'notifyDisconnected' },
          },
        },
      },
    },
  },
})
