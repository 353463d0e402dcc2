/**
 * Connection of an external scheduler: forwards its calls to the master, and receives the master's events. It ends with
 * its stream; a returning scheduler opens a new one. Source: master/http.cpp, scheduler.
 */
import { setupMachine } from '../define.ts'
import { MASTER } from '../detector.ts'
import type { EXTERNAL_EFFECTS } from './external.ts'

const external = setupMachine<typeof EXTERNAL_EFFECTS>().extend({
  guards: { masterOf: ({ event }) => event.peer === MASTER },
})

const closed = { target: '#external.closed' } as const

export const externalMachine = external.createMachine({
  id: 'external',
  initial: 'connected',
  entry: 'open',
  states: {
    connected: { on: { SUBSCRIBED: 'subscribed', 400: closed, 403: closed, 503: closed } },
    subscribed: {
      on: {
        UPDATE: { actions: 'noteStatus' },
        OFFERS: {},
        RESCIND: {},
        INVERSE_OFFERS: {},
        RESCIND_INVERSE_OFFER: {},
        FAILURE: {},
        MESSAGE: {},
        HEARTBEAT: {},
      },
    },
    leaving: { on: { 202: closed } },
    closed: { entry: 'exitSoon', on: { processExit: { actions: 'exit' } } },
  },
  on: {
    call: { actions: 'forward' },
    teardown: { target: '#external.leaving', actions: 'forward' },
    ERROR: closed,
    exited: { guard: 'masterOf', ...closed },
  },
})
