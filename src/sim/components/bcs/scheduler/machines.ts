/** Child machines of a BCS scheduler. Source: docs/reference/bcs.md#scheduler-states, #scheduler. */
import { setupMachine } from '../../define.ts'
import type { APP_EFFECTS, GROUP_EFFECTS, TRANSACTION_EFFECTS } from './scheduler.ts'

export interface EntryInput {
  readonly id: string
}

/** A taskgroup has the worst status of its tasks. */
export const taskgroupMachine = setupMachine<typeof GROUP_EFFECTS, EntryInput>().createMachine({
  id: 'taskgroup',
  context: ({ input }) => input,
  initial: 'staging',
  on: {
    staging: '.staging',
    starting: '.starting',
    running: '.running',
    killing: '.killing',
    lost: '.lost',
    restarting: '.restarting',
    finish: '.finish',
    fail: '.fail',
    error: '.error',
    killed: '.killed',
  },
  states: {
    staging: { entry: 'noteStatus' },
    starting: { entry: 'noteStatus' },
    running: { entry: 'noteStatus' },
    restarting: { entry: 'noteStatus' },
    killing: { entry: 'noteStatus' },
    lost: { entry: ['noteStatus', 'groupLost'] },
    finish: { entry: ['noteStatus', 'groupFinished'] },
    fail: { entry: ['noteStatus', 'groupFailed'] },
    error: { entry: 'noteStatus' },
    killed: { entry: 'noteStatus' },
  },
})

/** The status of an application depends on all its taskgroups and transactions. */
export const appMachine = setupMachine<typeof APP_EFFECTS, EntryInput>().createMachine({
  id: 'application',
  context: ({ input }) => input,
  initial: 'staging',
  on: {
    staging: '.staging',
    deploying: '.deploying',
    running: '.running',
    abnormal: '.abnormal',
    finish: '.finish',
    error: '.error',
    operating: '.operating',
  },
  states: {
    staging: { entry: 'notePoint' },
    deploying: { entry: 'notePoint' },
    running: { entry: 'notePoint' },
    abnormal: { entry: 'notePoint' },
    finish: { entry: 'notePoint' },
    error: { entry: 'notePoint' },
    operating: { entry: 'notePoint' },
  },
})

const transaction = setupMachine<typeof TRANSACTION_EFFECTS, EntryInput>().extend({
  guards: {
    isDone: ({ event }) => event['done'] === true,
    hasMissed: ({ event }) => event['missed'] === true,
  },
})

/** A launch, reschedule or delete that is retried: `look` makes one attempt, and `looked` reports its result. */
export const transactionMachine = transaction.createMachine({
  id: 'transaction',
  context: ({ input }) => input,
  initial: 'init',
  on: { cancelled: '.finish', lifetime: '.timeout' },
  states: {
    init: { entry: 'begin', on: { transactionLook: { target: 'operating', actions: 'look' } } },
    operating: {
      on: {
        transactionLook: { actions: 'look' },
        looked: [
          { guard: 'isDone', target: 'finish' },
          { guard: 'hasMissed', target: 'timeout' },
          { actions: 'lookLater' },
        ],
      },
    },
    finish: { type: 'final', entry: 'close' },
    timeout: { type: 'final', entry: 'giveUp' },
  },
})
