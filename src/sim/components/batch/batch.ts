/** Definition of the plain framework's component. */
import { assert } from '#base/assert.ts'
import { devolve } from '#model/dialects.ts'
import type { Offer, TaskStatus, InverseOffer } from '#model/messages/objects.ts'
import type { BatchSpec, Scenario, TaskSpec } from '#model/scenario/types.ts'
import { isTerminal } from '#model/taskState.ts'
import type { Definition, Effects, SimEvent } from '../../kernel/definition.ts'
import { type MessageEvent, on, type Received, type Started } from '../../kernel/handlers.ts'
import { defineComponent } from '../define.ts'
import type { DriverInput } from '../driver/books.ts'
import { filtersOf, noteAnswer, type OfferAnswer, takeAnswer } from '../offerAnswers.ts'
import { resourceText } from '../resourceText.ts'
import {
  addBatches,
  storedBefore,
  takeNewlyDue,
  taskIdOf,
  waiting,
  wantsAny,
  type BatchApi,
  type BatchBooks,
  type BatchInput,
  type BatchStore,
} from './books.ts'
import * as calls from './calls.ts'
import { firstFit, type Launch } from './fit.ts'
import { batchMachine } from './machine.ts'
import { noteReserved, reserveOperation, reserving, unreserveOperation } from './reserve.ts'
import { constraintsOf, CUSTOM_EXECUTOR, frameworkInfo, operationsOf } from './taskInfo.ts'
import { noteCause } from '../causes.ts'

/**
 * Time from a v0 driver's last call until the operating system has closed its connection. The v1 library closes its
 * connection at once.
 */
const EXIT_MS = 1
/** Maximum wait of a v1 scheduler for the response to TEARDOWN. */
const ANSWER_MS = 1000
/**
 * Interval in which a v1 scheduler repeats SUBSCRIBE, as the built-in executors do. Source:
 * docs/reference/mesos.md#scheduler-and-executor-timers.
 */
const SUBSCRIBE_AGAIN_MS = 1000

function specOf(scenario: Scenario, framework: string): BatchSpec {
  const spec = scenario.frameworks.find(({ id }) => id === framework)
  assert(spec?.kind === 'batch', `${framework} is a plain framework`)
  return spec
}

function batchBooks(input: BatchInput, scenario: Scenario): BatchBooks {
  const spec = specOf(scenario, input.framework)
  const store = input.store ?? storedBefore(spec, scenario.agents)
  const filters = { refuseSeconds: spec.refuseMs / 1000 }
  return { framework: input.framework, spec, driver: '', store, pending: 0, filters, answers: new Map() }
}

/** Called when the process starts: reads the store of an earlier process, then creates and starts the driver. */
function start(api: BatchApi, event: Started<BatchInput>): void {
  const { books } = api
  const given = event.body.store
  const stored = api.disk['store'] as BatchStore | undefined
  books.store = given ?? stored ?? books.store
  api.disk['store'] = books.store
  if (!given && !stored) noteCause(api, { note: 'fresh', framework: books.framework })
  Object.assign(books, { driver: `driver:${api.id}` })
  const input: DriverInput = {
    scheduler: api.id,
    frameworkInfo: frameworkInfo(books.spec, books.store.frameworkId),
    suppressedRoles: books.spec.suppressedRoles,
    ...constraintsOf(books.spec),
    implicitAcknowledgements: true,
  }
  api.spawn(books.spec.api === 'v0' ? 'driver' : 'library', books.driver, input)
  api.send(books.driver, 'start', {})
  countPending(api)
  const { stopAtMs } = books.spec
  if (stopAtMs !== null && stopAtMs >= api.now) api.arm('stopAt', stopAtMs - api.now, { type: 'stopAt' })
}

function noteDue(api: BatchApi): void {
  for (const [id, unlaunched] of takeNewlyDue(api.books.store, api.now))
    noteCause(api, { note: 'job', framework: api.books.framework, id, unlaunched })
}

function countPending(api: BatchApi): void {
  noteDue(api)
  const { pending, nextAt } = waiting(api.books.store, api.now)
  api.books.pending = pending
  if (nextAt !== null) api.arm('taskDue', nextAt - api.now, { type: 'taskDue' })
}

function noteRegistered(
  api: BatchApi,
  event: Received<'scheduler', 'registered'> | Received<'driver', 'SUBSCRIBED'>,
): void {
  const { frameworkId } = event.body
  api.books.store.frameworkId = frameworkId
  const { requestResources } = api.books.spec
  if (requestResources !== null) calls.request(api, resourceText(requestResources))
}

function subscribe(api: BatchApi): void {
  const { spec, store } = api.books
  calls.sendCall(api, {
    type: 'SUBSCRIBE',
    body: {
      frameworkInfo: frameworkInfo(spec, store.frameworkId),
      suppressedRoles: spec.suppressedRoles,
      ...constraintsOf(spec),
    },
  })
  api.arm('subscribeAgain', SUBSCRIBE_AGAIN_MS, { type: 'subscribeAgain' })
}

/**
 * Handles the events of the v1 library in sequence. They are converted to the field names of the v0 driver, so that the
 * same code handles both.
 */
function takeEvents(api: BatchApi, event: Received<'scheduler', 'received'>): void {
  const { events } = event.body
  for (const { type, body } of events) api.step(api.id, { type, body: devolve(body) })
}

function answerOffers(
  api: BatchApi,
  event: MessageEvent<'resourceOffers' | 'OFFERS', { readonly offers: readonly Offer[] }>,
): void {
  const { offers } = event.body
  const wants = wantsAny(api.books.store, api.now)
  noteDue(api)
  for (const offer of offers) {
    const given = takeAnswer(api.books.answers, offer.hostname)
    if (wants) answer(api, offer, given)
    else giveBack(api, offer, given)
  }
  countPending(api)
}

/** Declines inverse offers for agents on which its tasks run, and accepts the others. */
function answerInverseOffers(
  api: BatchApi,
  { body }: MessageEvent<'INVERSE_OFFERS', { readonly inverseOffers: readonly InverseOffer[] }>,
): void {
  const { tasks } = api.books.store
  const busy = new Set([...tasks.values()].filter(({ state }) => !isTerminal(state)).map(({ slaveId }) => slaveId))
  const idsOf = (stays: boolean): string[] =>
    body.inverseOffers.filter(({ slaveId }) => busy.has(slaveId) === stays).map(({ id }) => id)
  calls.answerInverse(api, 'ACCEPT_INVERSE_OFFERS', idsOf(false))
  calls.answerInverse(api, 'DECLINE_INVERSE_OFFERS', idsOf(true))
}

function answer(api: BatchApi, offer: Offer, given: OfferAnswer | null): void {
  const { books } = api
  const { role } = offer.allocationInfo
  const { launches, reserved } = reserving(firstFit(books.store.batches, offer.resources, api.now, given?.launch), role)
  if (launches.length === 0) return giveBack(api, offer, given)
  const first = reserved.length === 0 ? [] : [reserveOperation(reserved, role)]
  calls.accept(api, offer.id, [...first, ...operationsOf(books, launches, offer.slaveId)])
  noteReserved(books.store, offer.slaveId, reserved)
  for (const launch of launches) noteLaunched(api, launch, offer)
}

/** Declines an offer without a launch, or accepts it to unreserve resources that are not needed any more. */
function giveBack(api: BatchApi, offer: Offer, given: OfferAnswer | null): void {
  const operation = unreserveOperation(api.books.store, offer)
  if (operation === null) calls.decline(api, offer.id, filtersOf(given, api.books.filters))
  else calls.accept(api, offer.id, [operation])
}

function noteLaunched(api: BatchApi, { batch, first, resources }: Launch, { slaveId, hostname }: Offer): void {
  const { tasks } = api.books.store
  for (let at = 0; at < resources.length; at += 1) {
    tasks.set(taskIdOf(batch.spec, first + at), { state: 'TASK_STAGING', slaveId, agent: hostname })
  }
  batch.next = first + resources.length
}

/** Stores a status update. If all tasks are done, the framework may leave in this callback. */
function noteUpdate(
  api: BatchApi,
  event: MessageEvent<'statusUpdate' | 'UPDATE', { readonly status: TaskStatus }>,
): void {
  const { status } = event.body
  const { books } = api
  const task = books.store.tasks.get(status.taskId)
  api.task({
    framework: books.framework,
    task: status.taskId,
    agent: task?.agent ?? '',
    state: status.state,
    seenBy: 'scheduler',
    reason: status.reason ?? null,
  })
  const before = books.store.open
  if (task) {
    if (isTerminal(task.state)) books.store.open += 1
    task.state = status.state
    if (isTerminal(status.state)) books.store.open -= 1
  }
  const { onDone } = books.spec
  const done = books.store.open === 0 && before > 0 && onDone !== null
  if (task && status.state === 'TASK_RUNNING') greet(api, task.slaveId)
  if (done && onDone === 'teardown' && books.spec.api === 'v0') return leave(api, onDone)
  calls.returnFromUpdate(api, status)
  if (done) leave(api, onDone)
}

/** Sends a message to the framework's own executor. A command executor would ignore it. */
function greet(api: BatchApi, slaveId: string): void {
  const { executor, messageToExecutor } = api.books.spec
  if (executor === 'custom' && messageToExecutor !== null)
    calls.message(api, CUSTOM_EXECUTOR, slaveId, messageToExecutor)
}

function leave(api: BatchApi, how: 'teardown' | 'disconnect'): void {
  calls.leave(api, how)
  api.step(api.id, { type: 'leave', awaitsAnswer: how === 'teardown' && api.books.spec.api === 'v1' })
}

function submitTasks(api: BatchApi, event: SimEvent): void {
  addBatches(api.books.store, event['tasks'] as readonly TaskSpec[])
  countPending(api)
}

function killTask(api: BatchApi, event: SimEvent): void {
  const task = event['task'] as string
  noteCause(api, { note: 'kill', framework: api.books.framework, task, reason: 'user' })
  calls.kill(api, task)
}

function rolesOf(event: SimEvent): readonly string[] {
  return (event['roles'] as readonly string[] | undefined) ?? []
}

export const BATCH_EFFECTS = {
  start: on('start', start),
  subscribe,
  subscribeAgain: subscribe,
  endSubscribing: (api) => api.cancel('subscribeAgain'),
  noteRegistered: on(['SUBSCRIBED', 'registered'], noteRegistered),
  takeEvents: on('received', takeEvents),
  answerInverseOffers: on('INVERSE_OFFERS', answerInverseOffers),
  answerOffers: on(['OFFERS', 'resourceOffers'], answerOffers),
  noteUpdate: on(['UPDATE', 'statusUpdate'], noteUpdate),
  countPending,
  submitTasks,
  answerOffer: (api, event) => noteAnswer(api.books.answers, event),
  killTask,
  suppress: (api, event) => calls.setOffers(api, 'suppress', rolesOf(event)),
  revive: (api, event) => calls.setOffers(api, 'revive', rolesOf(event)),
  reconcile: (api) => calls.reconcile(api),
  teardown: (api) => leave(api, 'teardown'),
  awaitAnswer: (api) => api.arm('processExit', ANSWER_MS, { type: 'processExit' }),
  exitSoon: (api) => api.arm('processExit', api.books.spec.api === 'v0' ? EXIT_MS : 0, { type: 'processExit' }),
  exit: (api) => api.endProcess(api.id),
} satisfies Effects<BatchApi>

export const BATCH: Definition = defineComponent<BatchApi>({
  kind: 'batch',
  machine: batchMachine,
  books: (input, scenario) => batchBooks(input as BatchInput, scenario),
  effects: BATCH_EFFECTS,
})
