/** A simple scheduler that launches the scenario's tasks on the first offers that fit, once they are due (`atMs`). */
import { devolve } from '#model/dialects.ts'
import type { InverseOffer, Offer, TaskStatus } from '#model/messages/objects.ts'
import type { Scenario, TaskSpec } from '#model/scenario/types.ts'
import { isTerminal } from '#model/taskState.ts'
import type { Effects } from '../../kernel/definition.ts'
import { type MessageEvent, on, type Received, type Started } from '../../kernel/handlers.ts'
import { defineComponent } from '../define.ts'
import { sendSubscribe } from '../driver/v1.ts'
import { declineFilters, storeManualAnswer, type OfferAnswer, takeManualAnswer } from '../offerAnswers.ts'
import { resourceText } from '../resourceText.ts'
import {
  scheduleTeardown,
  EXIT_EFFECTS,
  EXIT_MS,
  frameworkSpec,
  openStore,
  rolesOf,
  type SchedulerInput,
  startDriver,
} from '../schedulerLife.ts'
import {
  addBatches,
  type BatchApi,
  type BatchData,
  type BatchStore,
  initialStore,
  takeNewlyDue,
  countDue,
  hasDueTask,
  addLaunchedTasks,
  liveTasksOf,
  setTaskState,
  withdrawUnlaunched,
} from './data.ts'
import * as calls from './calls.ts'
import { firstFit } from './fit.ts'
import { batchMachine } from './machine.ts'
import { storeReservation, reserveOperation, planReservations, unreserveOperation } from './reserve.ts'
import { CUSTOM_EXECUTOR, operationsOf } from './taskInfo.ts'
import { frameworkInfo } from './frameworkInfo.ts'
import { recordCause } from '../causes.ts'

function batchData(input: unknown, scenario: Scenario): BatchData {
  const spec = frameworkSpec('batch', input, scenario)
  const store = initialStore(spec, scenario.agents)
  const filters = { refuseSeconds: spec.refuseMs / 1000 }
  return { framework: spec.id, spec, driver: '', store, pending: 0, isIdle: false, filters, answers: new Map() }
}

/** Called when the process starts: reads the store of an earlier process, then creates and starts the driver. */
function start(api: BatchApi, event: Started<SchedulerInput<BatchStore>>): void {
  const { data } = api
  const { spec, framework } = data
  const isFreshStart = openStore(api, event)
  if (isFreshStart) recordCause(api, { note: 'fresh', framework })
  data.driver = `driver:${api.id}`
  data.isIdle = startsIdle(spec) && !hasDueTask(data.store, api.now)
  startDriver(api, spec.api === 'v0' ? 'driver' : 'library', { ...subscription(data), implicitAcknowledgements: true })
  refreshDueTasks(api)
  scheduleTeardown(api, spec.stopAtMs)
}

/** Records in the trace which tasks have become due, so that the run's summary can explain their launch. */
function recordNewlyDue(api: BatchApi): void {
  for (const [id, unlaunched] of takeNewlyDue(api.data.store, api.now))
    recordCause(api, { note: 'job', framework: api.data.framework, id, unlaunched })
}

/** Counts the tasks that are due and not launched, and arms a timer for the next task that becomes due. */
function refreshDueTasks(api: BatchApi): void {
  recordNewlyDue(api)
  const { pending, nextAt } = countDue(api.data.store, api.now)
  api.data.pending = pending
  if (nextAt !== null) api.startTimer('taskDue', nextAt - api.now)
  if (pending > 0 && api.data.isIdle) setIdle(api, false)
}

/** With `suppressWhenIdle`, suppressing all roles from the start means that the framework waits for its first task. */
function startsIdle({ suppressWhenIdle, roles, suppressedRoles }: BatchData['spec']): boolean {
  return suppressWhenIdle && roles.every((role) => suppressedRoles.includes(role))
}

/** The roles that stay suppressed while the framework has tasks to launch. */
const unusedRoles = (spec: BatchData['spec']): readonly string[] => (startsIdle(spec) ? [] : spec.suppressedRoles)

/** Suppresses or revives offers. */
function setIdle(api: BatchApi, isIdle: boolean): void {
  const { spec } = api.data
  api.data.isIdle = isIdle
  const activeRoles = spec.roles.filter((role) => !unusedRoles(spec).includes(role))
  calls.reviveOrSuppress(api, isIdle ? 'suppress' : 'revive', activeRoles)
}

function noteRegistered(
  api: BatchApi,
  event: Received<'scheduler', 'registered'> | Received<'driver', 'SUBSCRIBED'>,
): void {
  api.data.store.frameworkId = event.body.frameworkId
  const { requestResources } = api.data.spec
  if (requestResources !== null) calls.request(api, resourceText(requestResources))
}

function subscription({ spec, store, isIdle }: BatchData) {
  const { offerConstraints } = spec
  const suppressedRoles = isIdle ? spec.suppressedRoles : unusedRoles(spec)
  const constraints = Object.keys(offerConstraints).length === 0 ? {} : { offerConstraints }
  return { frameworkInfo: frameworkInfo(spec, store.frameworkId), suppressedRoles, ...constraints }
}

function subscribe(api: BatchApi): void {
  sendSubscribe(api, subscription(api.data))
}

/** Handles the v1 library's events. `devolve` gives them the v0 field names, so that the same code serves both APIs. */
function dispatchEvents(api: BatchApi, event: Received<'scheduler', 'received'>): void {
  for (const { type, body } of event.body.events) api.sendEvent(api.id, { type, body: devolve(body) })
}

function answerOffers(
  api: BatchApi,
  event: MessageEvent<'resourceOffers' | 'OFFERS', { readonly offers: readonly Offer[] }>,
): void {
  const { offers } = event.body
  const hasDueTasks = hasDueTask(api.data.store, api.now)
  recordNewlyDue(api)
  for (const offer of offers) {
    const manualAnswer = takeManualAnswer(api.data.answers, offer.hostname)
    if (hasDueTasks) launchOrDecline(api, offer, manualAnswer)
    else declineOrUnreserve(api, offer, manualAnswer)
  }
  refreshDueTasks(api)
  // Any offer without work suppresses again, in case the call was lost. Releasing a reservation needs an offer.
  const { spec, pending, store } = api.data
  if (spec.suppressWhenIdle && pending === 0 && store.reserved.size === 0) setIdle(api, true)
}

/** Declines inverse offers for agents on which its tasks run, and accepts the others. */
function answerInverseOffers(
  api: BatchApi,
  { body }: MessageEvent<'INVERSE_OFFERS', { readonly inverseOffers: readonly InverseOffer[] }>,
): void {
  const liveTasks = [...api.data.store.tasks.values()].filter(({ state }) => !isTerminal(state))
  const busyIds = new Set(liveTasks.map(({ slaveId }) => slaveId))
  const onIdleAgents = body.inverseOffers.filter(({ slaveId }) => !busyIds.has(slaveId)).map(({ id }) => id)
  const onBusyAgents = body.inverseOffers.filter(({ slaveId }) => busyIds.has(slaveId)).map(({ id }) => id)
  calls.answerInverse(api, 'ACCEPT_INVERSE_OFFERS', onIdleAgents)
  calls.answerInverse(api, 'DECLINE_INVERSE_OFFERS', onBusyAgents)
}

/** `manualAnswer` is the answer that a scenario action has set for the offer's agent, if any. */
function launchOrDecline(api: BatchApi, offer: Offer, manualAnswer: OfferAnswer | null): void {
  const { data } = api
  const { role } = offer.allocationInfo
  const fitting = firstFit(data.store.batches, offer.resources, api.now, manualAnswer?.launch)
  const { launches, reserved } = planReservations(fitting, role)
  if (launches.length === 0) return declineOrUnreserve(api, offer, manualAnswer)
  const reserveOperations = reserved.length === 0 ? [] : [reserveOperation(reserved, role)]
  calls.accept(api, offer.id, [...reserveOperations, ...operationsOf(data, launches, offer.slaveId)])
  storeReservation(data.store, offer.slaveId, reserved)
  for (const { batch, resources: perTask } of launches) addLaunchedTasks(data.store, batch, perTask.length, offer)
}

/** Declines an offer without a launch, or accepts it to unreserve resources that are not needed any more. */
function declineOrUnreserve(api: BatchApi, offer: Offer, manualAnswer: OfferAnswer | null): void {
  const operation = unreserveOperation(api.data.store, offer)
  if (operation === null) calls.decline(api, offer.id, declineFilters(manualAnswer, api.data.filters))
  else calls.accept(api, offer.id, [operation])
}

/** Stores a status update. If all tasks are done, the framework may leave in this callback. */
function onStatusUpdate(
  api: BatchApi,
  event: MessageEvent<'statusUpdate' | 'UPDATE', { readonly status: TaskStatus }>,
): void {
  const { status } = event.body
  const { data } = api
  const task = data.store.tasks.get(status.taskId)
  api.recordTask({
    framework: data.framework,
    task: status.taskId,
    agent: task?.agent ?? '',
    state: status.state,
    seenBy: 'scheduler',
    reason: status.reason ?? null,
  })
  const hadUnfinished = data.store.unfinished > 0
  if (task) setTaskState(data.store, task, status.state)
  const hasLastTaskEnded = hadUnfinished && data.store.unfinished === 0
  const howToLeave = hasLastTaskEnded ? data.spec.onDone : null
  if (task && status.state === 'TASK_RUNNING') messageExecutor(api, task.slaveId)
  // A v0 driver that is stopped inside the callback does not acknowledge the update.
  const stopsDriver = howToLeave === 'teardown' && data.spec.api === 'v0'
  if (!stopsDriver) calls.endUpdateCallback(api, status)
  if (howToLeave !== null) leave(api, howToLeave)
}

/** Messages a custom executor at each TASK_RUNNING, also a repeated one. A command executor ignores messages. */
function messageExecutor(api: BatchApi, slaveId: string): void {
  const { executor, messageToExecutor } = api.data.spec
  if (executor === 'custom' && messageToExecutor !== null)
    calls.message(api, CUSTOM_EXECUTOR, slaveId, messageToExecutor)
}

function killTask(api: BatchApi, task: string): void {
  recordCause(api, { note: 'kill', framework: api.data.framework, task, reason: 'user' })
  calls.kill(api, task)
}

function stopJob(api: BatchApi, job: string): void {
  const { store, framework, spec } = api.data
  withdrawUnlaunched(store, job)
  recordCause(api, { note: 'job', framework, id: job, unlaunched: 0 })
  for (const task of liveTasksOf(store, job)) killTask(api, task)
  refreshDueTasks(api)
  // Without a launched task, no status update will follow that lets the framework leave.
  if (store.unfinished === 0 && spec.onDone !== null) leave(api, spec.onDone)
}

function leave(api: BatchApi, how: 'teardown' | 'disconnect'): void {
  calls.leave(api, how)
  api.sendEvent(api.id, { type: 'leave', awaitsAnswer: how === 'teardown' && api.data.spec.api === 'v1' })
}

export const BATCH_EFFECTS = {
  start: on('start', start),
  subscribe,
  subscribeAgain: subscribe,
  cancelSubscribeRetry: (api) => api.cancelTimer('subscribeAgain'),
  noteRegistered: on(['SUBSCRIBED', 'registered'], noteRegistered),
  dispatchEvents: on('received', dispatchEvents),
  answerInverseOffers: on('INVERSE_OFFERS', answerInverseOffers),
  answerOffers: on(['OFFERS', 'resourceOffers'], answerOffers),
  onStatusUpdate: on(['UPDATE', 'statusUpdate'], onStatusUpdate),
  refreshDueTasks,
  // Actions of the scenario.
  submitTasks: (api, event) => {
    addBatches(api.data.store, event['tasks'] as readonly TaskSpec[])
    refreshDueTasks(api)
  },
  storeManualAnswer: (api, event) => storeManualAnswer(api.data.answers, event),
  killTask: (api, event) => killTask(api, event['task'] as string),
  stopJob: (api, event) => stopJob(api, event['job'] as string),
  suppress: (api, event) => calls.reviveOrSuppress(api, 'suppress', rolesOf(event)),
  revive: (api, event) => calls.reviveOrSuppress(api, 'revive', rolesOf(event)),
  reconcile: calls.reconcile,
  teardown: (api) => leave(api, 'teardown'),
  ...EXIT_EFFECTS,
  // The v1 library closes its connection at once.
  exitSoon: (api) => api.startTimer('processExit', api.data.spec.api === 'v0' ? EXIT_MS : 0),
} satisfies Effects<BatchApi>

export const BATCH = defineComponent<BatchApi>({
  kind: 'batch',
  machine: batchMachine,
  data: batchData,
  effects: BATCH_EFFECTS,
})
