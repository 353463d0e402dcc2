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
  scheduleTeardown,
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
import { recordAppGone, recordOnStatusEntry } from './appPoint.ts'
import { awaitsTimer } from './pendingTimers.ts'
import { POOL_EFFECTS } from './pool.ts'
import { startTransactionTimers, finishTransaction, giveUp, attempt, scheduleNextAttempt } from './transactions.ts'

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
          exit: 'cancelSubscribeRetry',
          on: {
            subscribeAgain: { actions: 'subscribeAgain' },
            SUBSCRIBED: { target: 'registered', actions: 'noteRegistered' },
          },
        },
        registered: {
          on: {
            OFFERS: { actions: 'addOffersToPool' },
            offerLife: { actions: 'declineExpiredOffer' },
            masterSilence: { actions: 'reconnectIfSilent' },
            // Scenario actions and users' requests.
            killTask: { actions: 'killTask' },
            'DELETE /processes/{name}': { actions: 'stopProcess' },
            'PUT /processes/{name}/reload': { actions: 'reloadOrRestart' },
            'PUT /processes/{name}/restart': { actions: 'reloadOrRestart' },
            suppress: { actions: 'suppress' },
            revive: { actions: 'revive' },
            reconcile: { actions: 'reconcile' },
          },
        },
      },
      on: {
        disconnected: { target: '.unregistered', actions: 'clearPool' },
        received: { actions: 'dispatchEvents' },
        RESCIND: { actions: 'removeRescindedOffer' },
        offerTaken: { actions: 'removeUsedOffer' }, // A transaction has used an offer.
        UPDATE: { actions: 'onStatusUpdate' },
        FAILURE: { actions: 'noteLostAgent' },
        'POST /processes': { actions: 'submitProcess' },
        silenceCheck: { actions: 'loseSilentTaskgroups' },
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
  for (const name of event.body.lostStore?.apps.keys() ?? []) recordAppGone(api, name)
  restore(api)
  startDriver(api, 'library')
  apps.armSilentTaskgroupCheck(api)
  scheduleTeardown(api, api.data.spec.stopAtMs)
}

/** Recreates the state machines. Taskgroups and apps start in `staging`, so we send each its stored status. */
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

/** The v1 library delivers the master's events in batches. Passes each of them to our state machine. */
function dispatchEvents(api: BcsApi, event: Received<'scheduler', 'received'>): void {
  api.data.lastEventAt = api.now
  for (const { type, body } of event.body.events) api.sendEvent(api.id, { type, body })
}

function bcsData(input: unknown, scenario: Scenario): BcsData {
  const spec = frameworkSpec('bcs', input, scenario)
  const store = makeStore()
  return {
    framework: spec.id,
    spec,
    driver: '',
    store,
    pool: new Map(),
    lostAt: new Map(),
    lastEventAt: 0,
    pending: 0,
    instanceLogs: new Map(),
  }
}

const SCHEDULER_EFFECTS = {
  start: on('start', start),
  subscribe: calls.subscribe,
  subscribeAgain: calls.subscribe,
  cancelSubscribeRetry: (api) => api.cancelTimer('subscribeAgain'),
  noteRegistered: on('SUBSCRIBED', noteRegistered),
  dispatchEvents: on('received', dispatchEvents),
  ...POOL_EFFECTS,
  onStatusUpdate: on('UPDATE', apps.onStatusUpdate),
  submitProcess: on('POST /processes', apps.submitProcess),
  stopProcess: on('DELETE /processes/{name}', apps.stopProcess),
  reloadOrRestart: on(['PUT /processes/{name}/reload', 'PUT /processes/{name}/restart'], apps.reloadOrRestart),
  killTask: apps.killTask,
  suppress: (api, event) => sendCall(api, 'SUPPRESS', { roles: rolesOf(event) }),
  revive: (api, event) => sendCall(api, 'REVIVE', { roles: rolesOf(event) }),
  reconcile: (api) => sendCall(api, 'RECONCILE', { tasks: [] }),
  loseSilentTaskgroups: apps.loseSilentTaskgroups,
  /** After a silence of the master, makes the library drop its connections and detect the leader again. */
  reconnectIfSilent: (api) => {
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
  awaitsTimer: (data, view) => awaitsTimer(data as BcsData, view),
})

export const GROUP_EFFECTS = {
  storeGroupStatus: apps.storeGroupStatus,
  rescheduleFailed: (api) => apps.reschedule(api, ['OnFailure', 'Always']),
  rescheduleLost: (api) => apps.reschedule(api, ['Always']),
  rescheduleFinished: (api) => apps.reschedule(api, ['Always']),
} satisfies Effects<BcsApi>

export const APP_EFFECTS = { recordInTrace: recordOnStatusEntry } satisfies Effects<BcsApi>

export const TRANSACTION_EFFECTS = {
  startTransactionTimers,
  attempt,
  scheduleNextAttempt,
  finishTransaction,
  giveUp,
} satisfies Effects<BcsApi>

export const BCS_MACHINES: readonly Definition[] = [
  defineComponent<BcsApi>({ kind: 'bcs/taskgroup', machine: taskgroupMachine, effects: GROUP_EFFECTS }),
  defineComponent<BcsApi>({ kind: 'bcs/app', machine: appMachine, effects: APP_EFFECTS }),
  defineComponent<BcsApi>({ kind: 'bcs/transaction', machine: transactionMachine, effects: TRANSACTION_EFFECTS }),
]
