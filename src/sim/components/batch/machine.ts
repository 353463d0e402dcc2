/**
 * Scheduler of the batch framework, over either API: registers, answers every offer at once, receives status updates,
 * leaves. Upper-case events are those of the v1 API; the others are callbacks (scheduler.hpp), timers or user actions.
 */
import { setupMachine } from '../define.ts'
import { EXIT_STATES } from '../schedulerLife.ts'
import type { BATCH_EFFECTS } from './batch.ts'

const batch = setupMachine<typeof BATCH_EFFECTS>().extend({
  guards: { awaitsTeardownResponse: ({ event }) => event['awaitsAnswer'] === true },
})

export const batchMachine = batch.createMachine({
  id: 'batch',
  initial: 'running',
  entry: 'start',
  states: {
    running: {
      initial: 'unregistered',
      states: {
        unregistered: {
          on: {
            registered: { target: 'registered', actions: 'noteRegistered' },
            reregistered: { target: 'registered' },
            connected: { target: 'subscribing' },
          },
        },
        subscribing: {
          entry: 'subscribe',
          exit: 'cancelSubscribeRetry',
          on: {
            subscribeAgain: { actions: 'subscribeAgain' },
            SUBSCRIBED: { target: 'registered', actions: 'noteRegistered' },
          },
        },
        registered: {
          on: {
            resourceOffers: { actions: 'answerOffers' },
            OFFERS: { actions: 'answerOffers' },
            INVERSE_OFFERS: { actions: 'answerInverseOffers' },
            killTask: { actions: 'killTask' },
            stopJob: { actions: 'stopJob' },
            suppress: { actions: 'suppress' },
            revive: { actions: 'revive' },
            reconcile: { actions: 'reconcile' },
          },
        },
      },
      on: {
        disconnected: { target: '.unregistered' },
        received: { actions: 'dispatchEvents' }, // A list of v1 events; each is sent to this machine again.
        statusUpdate: { actions: 'onStatusUpdate' },
        UPDATE: { actions: 'onStatusUpdate' },
        taskDue: { actions: 'refreshDueTasks' },
        submitTasks: { actions: 'submitTasks' },
        answerOffer: { actions: 'storeManualAnswer' }, // The user decides on an agent's next offer.
        stopAt: { actions: 'teardown' }, // The scenario's `stopAtMs` has come; this sends `leave`.
        leave: [{ guard: 'awaitsTeardownResponse', target: 'tearingDown' }, { target: 'leaving' }],
        error: { target: 'leaving' },
        ERROR: { target: 'leaving' },
      },
    },
    ...EXIT_STATES,
  },
})
