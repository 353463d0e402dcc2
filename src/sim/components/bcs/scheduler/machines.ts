/**
 * The state machines that the scheduler of Tencent BCS runs for each taskgroup, application and transaction. The first
 * two only mirror a status: the scheduler computes it (`status.ts`) and sends it as an event of the same name. Source:
 * docs/reference/bcs.md#scheduler-states, #scheduler.
 */
import { setupMachine } from '../../define.ts'
import type { APP_EFFECTS, GROUP_EFFECTS, TRANSACTION_EFFECTS } from './scheduler.ts'

/** The key of a state machine's record in the scheduler's store. */
export interface RecordRef {
  readonly id: string
}

const UNFINISHED_STATUSES = ['staging', 'starting', 'running', 'killing', 'lost', 'restarting']
const GROUP_STATUSES = [...UNFINISHED_STATUSES, 'finish', 'fail', 'error', 'killed']
const APP_STATUSES = ['staging', 'deploying', 'running', 'abnormal', 'finish', 'error', 'operating']

/** Transitions in which each event leads to the state of the same name. */
const followStatus = (statuses: readonly string[]) => Object.fromEntries(statuses.map((name) => [name, `.${name}`]))

/** A taskgroup has the worst status of its tasks. It is rescheduled only if its restart policy says so. */
export const taskgroupMachine = setupMachine<typeof GROUP_EFFECTS, RecordRef>().createMachine({
  id: 'taskgroup',
  context: ({ input }) => input,
  initial: 'staging',
  on: followStatus(GROUP_STATUSES),
  states: {
    staging: { entry: 'storeGroupStatus' },
    starting: { entry: 'storeGroupStatus' },
    running: { entry: 'storeGroupStatus' },
    restarting: { entry: 'storeGroupStatus' },
    killing: { entry: 'storeGroupStatus' },
    lost: { entry: ['storeGroupStatus', 'rescheduleLost'] },
    finish: { entry: ['storeGroupStatus', 'rescheduleFinished'] },
    fail: { entry: ['storeGroupStatus', 'rescheduleFailed'] },
    error: { entry: 'storeGroupStatus' },
    killed: { entry: 'storeGroupStatus' },
  },
})

/** An application's status depends on its taskgroups and transactions. */
export const appMachine = setupMachine<typeof APP_EFFECTS, RecordRef>().createMachine({
  id: 'application',
  context: ({ input }) => input,
  initial: 'staging',
  on: followStatus(APP_STATUSES),
  states: Object.fromEntries(APP_STATUSES.map((status) => [status, { entry: 'recordInTrace' } as const])),
})

// Events of a transaction. Their values are the names that traces contain.
export const ATTEMPT_DUE = 'transactionLook'
export const ATTEMPT_ENDED = 'looked'
export const LIFETIME_EXPIRED = 'lifetime'

const transaction = setupMachine<typeof TRANSACTION_EFFECTS, RecordRef>().extend({
  guards: {
    isDone: ({ event }) => event['done'] === true,
    isOutOfAttempts: ({ event }) => event['givesUp'] === true,
  },
})

/** A launch, reschedule or delete that is retried until it is done or expires. */
export const transactionMachine = transaction.createMachine({
  id: 'transaction',
  context: ({ input }) => input,
  initial: 'init',
  on: { cancelled: '.finish', [LIFETIME_EXPIRED]: '.timeout' },
  states: {
    init: { entry: 'startTransactionTimers', on: { [ATTEMPT_DUE]: { target: 'operating', actions: 'attempt' } } },
    operating: {
      on: {
        [ATTEMPT_DUE]: { actions: 'attempt' },
        [ATTEMPT_ENDED]: [
          { guard: 'isDone', target: 'finish' },
          { guard: 'isOutOfAttempts', target: 'timeout' },
          { actions: 'scheduleNextAttempt' },
        ],
      },
    },
    finish: { type: 'final', entry: 'finishTransaction' },
    timeout: { type: 'final', entry: 'giveUp' },
  },
})
