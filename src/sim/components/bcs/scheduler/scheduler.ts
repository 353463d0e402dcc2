/**
 * The scheduler of Tencent BCS, on Mesos' v1 library. It keeps offers in a pool, and launches from it in transactions:
 * jobs that are retried until they succeed. The `…_EFFECTS` tables bind the state machines' action names to functions.
 * Source: docs/reference/bcs.md#components, #scheduler-states.
 */
import type { Scenario } from '#model/scenario/types.ts'
import type { Definition, Effects } from '../../../kernel/definition.ts'
import { on, type Received, type Started } from '../../../kernel/handlers.ts'
import { setupMachine, defineComponent } from '../../define.ts'
import { sendCall } from '../../driver/v1.ts'
import {
  scheduleStop,
  EXIT_EFFECTS,
  EXIT_STATES,
  frameworkSpec,
  openStore,
  rolesOf,
  type SchedulerInput,
  startDriver,
} from '../../schedulerLife.ts'
import * as apps from './apps.ts'
import {
  appMachineId,
  type BcsApi,
  type BcsData,
  type BcsStore,
  updatePendingCount,
  groupMachineId,
  makeStore,
  transactionMachineId,
} from './data.ts'
import * as calls from './calls.ts'
import { appMachine, taskgroupMachine, transactionMachine } from './machines.ts'
import { recordOnStatusEntry } from './appPoint.ts'
import { POOL_EFFECTS } from './pool.ts'
import { begin, close, giveUp, attempt, scheduleNextAttempt } from './transactions.ts'

/** Time without an event from the master after which the scheduler reconnects. */
const SILENT_MASTER_MS = 120_000

export const bcsMachine = setupMachine<typeof SCHEDULER_EFFECTS>().createMachine({
  id: 'bcs',
  initial: 'running',
  entry: 'start',
  states: {
    running: {
      initial: 'unregistered',
      states: {
        unregistered: { on: { connected: { target: 'subscribing' } } },
        subscribing: {
          entry: 'subscribe',
          exit: 'endSubscribing',
          on: {
            subscribeAgain: { actions: 'subscribeAgain' },
            SUBSCRIBED: { target: 'registered', actions: 'noteRegistered' },
          },
        },
        registered: {
          on: {
            OFFERS: { actions: 'keepOffers' },
            offerLife: { actions: 'giveBack' }, // An offer in the pool has expired.
            masterSilence: { actions: 'watchMaster' }, // Reconnects if the master sends nothing.
            // Scenario actions and users' requests.
            killTask: { actions: 'killTask' },
            'DELETE /processes/{name}': { actions: 'stopProcess' },
            'PUT /processes/{name}/reload': { actions: 'commandProcess' },
            'PUT /processes/{name}/restart': { actions: 'commandProcess' },
            suppress: { actions: 'suppress' },
            revive: { actions: 'revive' },
            reconcile: { actions: 'reconcile' },
          },
        },
      },
      on: {
        disconnected: { target: '.unregistered', actions: 'clearPool' },
        received: { actions: 'takeEvents' },
        RESCIND: { actions: 'rescinded' },
        offerTaken: { actions: 'taken' }, // A transaction has used an offer.
        UPDATE: { actions: 'noteUpdate' },
        FAILURE: { actions: 'noteFailure' },
        'POST /processes': { actions: 'submitProcess' },
        silenceCheck: { actions: 'checkSilence' }, // Looks for taskgroups that send no updates.
        stopAt: { target: 'tearingDown', actions: 'teardown' },
        ERROR: { target: 'leaving' },
      },
    },
    ...EXIT_STATES,
  },
})

/** Reads the store of an earlier process: its applications, taskgroups and open transactions continue. */
function start(api: BcsApi, event: Started<SchedulerInput<BcsStore>>): void {
  openStore(api, event)
  api.data.driver = `driver:${api.id}`
  restore(api)
  startDriver(api, 'library')
  apps.armSilentTaskgroupCheck(api)
  scheduleStop(api, api.data.spec.stopAtMs)
}

/** Recreates the state machines. A taskgroup's or app's starts in `staging`; an event named after a status moves it. */
function restore(api: BcsApi): void {
  const { store } = api.data
  for (const [id, { status }] of store.groups) {
    api.spawn('bcs/taskgroup', groupMachineId(api, id), { id })
    if (status !== 'staging') api.sendEvent(groupMachineId(api, id), { type: status })
  }
  for (const [id, { status }] of store.apps) {
    api.spawn('bcs/app', appMachineId(api, id), { id })
    if (status !== 'staging') api.sendEvent(appMachineId(api, id), { type: status })
  }
  for (const id of store.transactions.keys()) api.spawn('bcs/transaction', transactionMachineId(api, id), { id })
  updatePendingCount(api)
}

function noteRegistered(api: BcsApi, event: Received<'driver', 'SUBSCRIBED'>): void {
  api.data.store.frameworkId = event.body.frameworkId
  api.startTimer('masterSilence', SILENT_MASTER_MS, { type: 'masterSilence' }, { isBackground: true })
}

/** Handles the events of the v1 library in sequence. */
function takeEvents(api: BcsApi, event: Received<'scheduler', 'received'>): void {
  const { events } = event.body
  api.data.lastEventAt = api.now
  for (const { type, body } of events) api.sendEvent(api.id, { type, body })
}

function bcsData(input: unknown, scenario: Scenario): BcsData {
  const spec = frameworkSpec('bcs', input, scenario)
  const store = makeStore()
  return { framework: spec.id, spec, driver: '', store, pool: new Map(), lostAt: new Map(), lastEventAt: 0, pending: 0 }
}

const SCHEDULER_EFFECTS = {
  start: on('start', start),
  subscribe: calls.subscribe,
  subscribeAgain: calls.subscribe,
  endSubscribing: (api) => api.cancelTimer('subscribeAgain'),
  noteRegistered: on('SUBSCRIBED', noteRegistered),
  takeEvents: on('received', takeEvents),
  ...POOL_EFFECTS,
  noteUpdate: on('UPDATE', apps.noteUpdate),
  submitProcess: on('POST /processes', apps.submitProcess),
  stopProcess: on('DELETE /processes/{name}', apps.stopProcess),
  commandProcess: on(['PUT /processes/{name}/reload', 'PUT /processes/{name}/restart'], apps.commandProcess),
  killTask: apps.killTask,
  suppress: (api, event) => sendCall(api, 'SUPPRESS', { roles: rolesOf(event) }),
  revive: (api, event) => sendCall(api, 'REVIVE', { roles: rolesOf(event) }),
  reconcile: (api) => sendCall(api, 'RECONCILE', { tasks: [] }),
  checkSilence: apps.loseSilentTaskgroups,
  /** After a silence of the master, makes the library drop its connections and detect the leader again. */
  watchMaster: (api) => {
    const silentMs = api.now - api.data.lastEventAt
    if (silentMs >= SILENT_MASTER_MS) api.sendEvent(api.data.driver, { type: 'detected', leader: 'master' })
    else api.startTimer('masterSilence', SILENT_MASTER_MS - silentMs, { type: 'masterSilence' }, { isBackground: true })
  },
  teardown: (api) => sendCall(api, 'TEARDOWN', {}),
  ...EXIT_EFFECTS,
} satisfies Effects<BcsApi>

export const BCS = defineComponent<BcsApi>({
  kind: 'bcs',
  machine: bcsMachine,
  data: bcsData,
  effects: SCHEDULER_EFFECTS,
})

export const GROUP_EFFECTS = {
  noteStatus: apps.noteStatus,
  groupFailed: (api) => apps.reschedule(api, ['OnFailure', 'Always']),
  groupLost: (api) => apps.reschedule(api, ['Always']),
  groupFinished: (api) => apps.reschedule(api, ['Always']),
} satisfies Effects<BcsApi>

export const APP_EFFECTS = { notePoint: recordOnStatusEntry } satisfies Effects<BcsApi>

export const TRANSACTION_EFFECTS = {
  begin,
  look: attempt,
  lookLater: scheduleNextAttempt,
  close,
  giveUp,
} satisfies Effects<BcsApi>

export const BCS_MACHINES: readonly Definition[] = [
  defineComponent<BcsApi>({ kind: 'bcs/taskgroup', machine: taskgroupMachine, effects: GROUP_EFFECTS }),
  defineComponent<BcsApi>({ kind: 'bcs/app', machine: appMachine, effects: APP_EFFECTS }),
  defineComponent<BcsApi>({ kind: 'bcs/transaction', machine: transactionMachine, effects: TRANSACTION_EFFECTS }),
]
