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
    masterOf: ({ event }) => event.peer === MASTER, // The link that broke (`exited`) was to the master.
    leads: ({ event }) => event['leader'] === MASTER, // The detector has found a leader.
    isSubscribe: ({ event }) => isMessage(event, 'driver', 'send') && event.body.type === 'SUBSCRIBE',
  },
})

const toScheduler = { guard: 'fromMaster', actions: 'received' } as const

/** Every end of the connections is reported to the scheduler, and the leader is detected again. */
const connectionLost = { target: '#library.started.disconnected', actions: ['disconnected', 'findLeader'] } as const

const tryAgain = { target: 'connected' } as const
const refused = { target: 'connected', actions: 'refused' } as const

export const libraryMachine = library.createMachine({
  id: 'library',
  initial: 'notStarted',
  states: {
    notStarted: { on: { start: { target: 'started', actions: 'findLeader' } } },
    started: {
      initial: 'disconnected',
      states: {
        disconnected: {
          on: { detected: { guard: 'leads', target: 'delayed' } },
        },
        // Waits for a random time before it connects.
        delayed: {
          entry: 'awaitConnection',
          exit: cancel('connectDelay'),
          on: {
            connectDelay: { target: 'connecting' },
            leaderLost: { target: 'disconnected' },
          },
        },
        connecting: {
          entry: ['linkMaster', 'connect'],
          on: {
            bothUp: { target: 'linked.connected', actions: 'connected' },
            connectFailed: { target: 'disconnected', actions: 'findLeader' },
          },
        },
        linked: {
          initial: 'connected',
          states: {
            connected: {
              on: { send: { guard: 'isSubscribe', target: 'subscribing', actions: 'forward' } },
            },
            subscribing: {
              on: {
                200: { target: 'subscribed' },
                SUBSCRIBED: { guard: 'fromMaster', target: 'subscribed', actions: 'received' },
                307: tryAgain,
                404: tryAgain,
                503: tryAgain,
                400: refused,
                401: refused,
                403: refused,
                ERROR: { guard: 'fromMaster', target: 'connected', actions: 'received' },
              },
            },
            subscribed: {
              on: {
                // A second SUBSCRIBE is dropped. Source: scheduler.cpp, _send.
                send: [{ guard: 'isSubscribe' }, { actions: 'forward' }],
                200: { actions: 'answered' },
                202: { actions: 'answered' },
                400: { actions: 'callRefused' },
                401: { actions: 'callRefused' },
                403: { actions: 'callRefused' },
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
            exited: { guard: 'masterOf', ...connectionLost },
            detected: connectionLost,
            leaderLost: { target: 'disconnected', actions: 'disconnected' },
          },
        },
      },
    },
  },
})
