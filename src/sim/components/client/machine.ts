/**
 * The client is the user's page or command line. It looks up each scheduler, receives its events, and sends the user's
 * requests. Source: docs/reference/launch-steps.md#steps; docs/reference/marathon.md#rest-interface.
 */
import { setupMachine } from '../define.ts'
import type { CLIENT_EFFECTS, CONNECTION_EFFECTS } from './client.ts'
import { REQUESTS } from './requests.ts'

export interface ConnectionInput {
  /** The framework's id in the scenario. */
  readonly framework: string
}

export const clientMachine = setupMachine<typeof CLIENT_EFFECTS>().createMachine({
  id: 'client',
  initial: 'open',
  entry: 'spawnConnections',
  states: {
    open: {
      on: {
        ...Object.fromEntries(Object.keys(REQUESTS).map((action) => [action, { actions: 'sendRequest' } as const])),
        200: { actions: 'passToConnection' }, // An HTTP response is an event named by its status code.
        status_update_event: { actions: 'recordTaskState' },
        exited: { actions: 'connectionLost' },
      },
    },
  },
})

/** A connection to one scheduler: looks it up by name, then opens its event stream. */
export const connectionMachine = setupMachine<typeof CONNECTION_EFFECTS, ConnectionInput>().createMachine({
  id: 'connection',
  context: ({ input }) => input,
  initial: 'looking',
  states: {
    looking: {
      entry: ['requestInfo', 'startRetryTimer'],
      exit: 'cancelRetryTimer',
      on: { found: 'attaching', connectRetry: { target: 'looking', reenter: true } },
    },
    attaching: {
      entry: ['openStream', 'startRetryTimer'],
      exit: 'cancelRetryTimer',
      on: { attached: 'listening', connectRetry: 'looking', lost: 'lost' },
    },
    listening: { on: { lost: 'lost' } },
    lost: { entry: 'startRetryTimer', exit: 'cancelRetryTimer', on: { connectRetry: 'looking' } },
  },
})
