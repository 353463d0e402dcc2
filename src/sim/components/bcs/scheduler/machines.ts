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

const OPEN_STATUSES = ['staging', 'starting', 'running', 'killing', 'lost', 'restarting']
const GROUP_STATUSES = [...OPEN_STATUSES, 'finish', 'fail', 'error', 'killed']
const APP_STATUSES = ['staging', 'deploying', 'running', 'abnormal', 'finish', 'error', 'operating']

/** Transitions in which each event leads to the state of the same name. */
const followStatus = (statuses: readonly string[]) => Object.fromEntries(statuses.map((name) => [name, `.${name}`]))

/** A taskgroup has the worst status of its tasks. `noteStatus` stores it; the `group…` actions may reschedule. */
export const taskgroupMachine = setupMachine<typeof GROUP_EFFECTS, RecordRef>().createMachine({
  id: 'taskgroup',
  context: ({ input }) => input,
  initial: 'staging',
  on: followStatus(GROUP_STATUSES),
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

/** An application's status depends on its taskgroups and transactions. `notePoint` writes it to the trace. */
export const appMachine = setupMachine<typeof APP_EFFECTS, RecordRef>().createMachine({
  id: 'application',
  context: ({ input }) => input,
  initial: 'staging',
  on: followStatus(APP_STATUSES),
  states: Object.fromEntries(APP_STATUSES.map((status) => [status, { entry: 'notePoint' } as const])),
})

// Events of a transaction. Their values are the names that traces contain.
export const ATTEMPT_DUE = 'transactionLook'
export const ATTEMPT_ENDED = 'looked'
export const LIFETIME_EXPIRED = 'lifetime'

const transaction = setupMachine<typeof TRANSACTION_EFFECTS, RecordRef>().extend({
  guards: {
    isDone: ({ event }) => event['done'] === true,
    // Too many attempts in a row found no fitting offer.
    hasMissed: ({ event }) => event['givesUp'] === true,
  },
})

/** A launch, reschedule or delete that is retried. The action `look` makes an attempt; `lookLater` plans the next. */
export const transactionMachine = transaction.createMachine({
  id: 'transaction',
  context: ({ input }) => input,
  initial: 'init',
  on: { cancelled: '.finish', [LIFETIME_EXPIRED]: '.timeout' },
  states: {
    init: { entry: 'begin', on: { [ATTEMPT_DUE]: { target: 'operating', actions: 'look' } } },
    operating: {
      on: {
        [ATTEMPT_DUE]: { actions: 'look' },
        [ATTEMPT_ENDED]: [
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
