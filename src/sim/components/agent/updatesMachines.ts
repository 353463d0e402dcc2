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

/** Guards cannot read the manager's data, so `updates.ts` adds the facts that they need to each event. */
const stream = setupMachine<typeof STREAM_EFFECTS, StreamInput>().extend({
  guards: {
    hasPending: ({ context }) => context.hasPending, // The stream was restored with unacknowledged updates.
    isDuplicate: ({ event }) => event['known'] === true, // The uuid was received or acknowledged before.
    isPaused: ({ event }) => event['paused'] === true,
    isForOtherUpdate: ({ event }) => event['matches'] !== true, // Only the oldest update can be acknowledged.
    isTerminal: ({ event }) => event['terminal'] === true, // The acknowledged update ends the task.
    isLast: ({ event }) => event['more'] !== true, // No further updates are waiting.
  },
})

/** Sends one task's updates in order, each until acknowledged. A transition with only a guard ignores the event. */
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
