/**
 * The v1 HTTP connection of a scheduler that runs outside the simulator; a returning scheduler opens a new one. Numeric
 * events are HTTP responses, and `{}` accepts an event without any effect here. Source: master/http.cpp, scheduler.
 */
import { setupMachine } from '../define.ts'
import { MASTER } from '../detector.ts'
import type { EXTERNAL_EFFECTS } from './external.ts'

const external = setupMachine<typeof EXTERNAL_EFFECTS>().extend({
  guards: { isLinkToMaster: ({ event }) => event.peer === MASTER },
})

const closed = { target: '#external.closed' } as const

export const externalMachine = external.createMachine({
  id: 'external',
  initial: 'connected',
  entry: 'linkMaster',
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
    call: { actions: 'sendCallToMaster' },
    teardown: { target: '#external.leaving', actions: 'sendCallToMaster' },
    ERROR: closed,
    exited: { guard: 'isLinkToMaster', ...closed },
  },
})
