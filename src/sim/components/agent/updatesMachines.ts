/** State machines of the status-update manager and its per-task streams. Source: task_status_update_manager.cpp. */
import { setupMachine } from '../define.ts'
import type { STREAM_EFFECTS, UPDATES_EFFECTS } from './updates.ts'
import type { StreamInput } from './updatesData.ts'

/** The manager is paused while its agent is not registered: updates are stored but not sent. */
export const updatesMachine = setupMachine<typeof UPDATES_EFFECTS>().createMachine({
  id: 'updates',
  initial: 'paused',
  entry: 'restoreStreams',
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
    isDuplicate: ({ event }) => event['known'] === true,
    isPaused: ({ event }) => event['paused'] === true,
    isForOtherUpdate: ({ event }) => event['matches'] !== true,
    isTerminal: ({ event }) => event['terminal'] === true,
    isLast: ({ event }) => event['more'] !== true,
  },
})

/**
 * Properties of the events: `known` (the uuid was received or acknowledged before) and `paused`; for an acknowledgement
 * also `matches` (it has the uuid of the oldest update), `terminal` (that update ends the task) and `more`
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
          { guard: 'isDuplicate' },
          { guard: 'isPaused', target: 'pending.held', actions: 'appendUpdate' },
          { target: 'pending.sent', actions: 'appendUpdate' },
        ],
      },
    },
    pending: {
      initial: 'held',
      on: {
        update: [{ guard: 'isDuplicate' }, { actions: 'appendUpdate' }],
        resume: 'pending.sent',
        acknowledgement: [
          { guard: 'isForOtherUpdate' },
          { guard: 'isTerminal', target: 'closed', actions: 'removeOldest' },
          { guard: 'isLast', target: 'idle', actions: 'removeOldest' },
          { guard: 'isPaused', target: 'pending.held', actions: 'removeOldest' },
          { target: 'pending.sent', actions: 'removeOldest' },
        ],
      },
      states: {
        held: {}, // Not sent, because the manager is paused.
        sent: {
          entry: 'sendOldest',
          exit: 'stopRetry',
          on: { pause: 'held', statusUpdateRetry: { actions: 'resendOldest' } },
        },
      },
    },
    closed: { type: 'final', entry: 'close' },
  },
})
