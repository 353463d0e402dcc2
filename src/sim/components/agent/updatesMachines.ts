/** State machines of the status-update manager and its per-task streams. Source: task_status_update_manager.cpp. */
import { setupMachine } from '../define.ts'
import type { STREAM_EFFECTS, UPDATES_EFFECTS } from './updates.ts'
import type { StreamInput } from './updatesData.ts'

/** The manager is paused while its agent is not registered: updates are stored but not sent. */
export const updatesMachine = setupMachine<typeof UPDATES_EFFECTS>().createMachine({
  id: 'updates',
  initial: 'paused',
  entry: 'replay',
  on: {
    update: { actions: 'store' },
    acknowledgement: { actions: 'acknowledge' },
    cleanup: { actions: 'closeStreams' },
    pause: { target: '.paused', actions: 'pauseStreams' },
    resume: { target: '.forwarding', actions: 'resumeStreams' },
  },
  states: { paused: {}, forwarding: {} },
})

const stream = setupMachine<typeof STREAM_EFFECTS, StreamInput>().extend({
  guards: {
    hasPending: ({ context }) => context.hasPending,
    isKnown: ({ event }) => event['known'] === true,
    isPaused: ({ event }) => event['paused'] === true,
    isOther: ({ event }) => event['matches'] !== true,
    isTerminal: ({ event }) => event['terminal'] === true,
    isLast: ({ event }) => event['more'] !== true,
  },
})

/**
 * Properties of the events: `known` (the uuid was received or acknowledged before) and `paused`; for an acknowledgement
 * also `matches` (it has the uuid of the first update), `terminal` (the state of the first update is final) and `more`
 * (further updates are waiting). A transition with only a guard ignores the event.
 */
export const streamMachine = stream.createMachine({
  id: 'stream',
  context: ({ input }) => input,
  initial: 'opening',
  on: { cleanup: '.closed' },
  states: {
    opening: { always: [{ guard: 'hasPending', target: 'pending.held' }, { target: 'idle' }] },
    idle: {
      on: {
        update: [
          { guard: 'isKnown' },
          { guard: 'isPaused', target: 'pending.held', actions: 'append' },
          { target: 'pending.sent', actions: 'append' },
        ],
      },
    },
    pending: {
      initial: 'held',
      on: {
        update: [{ guard: 'isKnown' }, { actions: 'append' }],
        resume: 'pending.sent',
        acknowledgement: [
          { guard: 'isOther' },
          { guard: 'isTerminal', target: 'closed', actions: 'pop' },
          { guard: 'isLast', target: 'idle', actions: 'pop' },
          { guard: 'isPaused', target: 'pending.held', actions: 'pop' },
          { target: 'pending.sent', actions: 'pop' },
        ],
      },
      states: {
        held: {},
        sent: {
          entry: 'forward',
          exit: 'stopRetry',
          on: { pause: 'held', statusUpdateRetry: { actions: 'forwardAgain' } },
        },
      },
    },
    closed: { type: 'final', entry: 'close' },
  },
})
