/**
 * A transaction is a job that the BCS scheduler retries until it succeeds or expires: launch, reschedule or delete an
 * application's taskgroups (one per instance). Its state machine starts the timers, repeats `attempt`, and ends with
 * `finishTransaction` or `giveUp`. Source: docs/reference/bcs.md#offers-and-launches, #stopping-a-taskgroup.
 */
import { sameJson } from '#base/json.ts'
import { hostnamesAt } from '#model/marathon/hostnames.ts'
import {
  type App,
  type BcsApi,
  updatePendingCount,
  groupMachineId,
  taskgroupsOfApp,
  schedulerComponentId,
  ownTransaction,
  type Taskgroup,
  type Transaction,
  type TransactionKind,
  transactionMachineId,
  type Offer,
} from './data.ts'
import * as calls from './calls.ts'
import { type Placed, unmetConstraint } from './constraints.ts'
import { newGroup } from './launch.ts'
import { ATTEMPT_DUE, ATTEMPT_ENDED, LIFETIME_EXPIRED } from './machines.ts'
import { agentsSoFar, isAvoided, rankedOffers } from './pool.ts'
import { forgetApp, forgetGroup, recordAppPresence, recordAppState, updateAppStatus } from './appPoint.ts'
import { isFinalStatus } from './status.ts'
import { fits } from './fit.ts'

const ATTEMPT_INTERVAL_MS: Readonly<Record<TransactionKind, number>> = { launch: 1000, reschedule: 3000, delete: 1000 }
const LIFETIME_MS: Readonly<Record<TransactionKind, number>> = {
  launch: 1_800_000,
  reschedule: 86_400_000,
  delete: 480_000,
}
/** Number of consecutive launch attempts without a fitting offer after which a launch gives up. */
const MAX_FAILED_ATTEMPTS = 10

type TransactionRequest = Pick<Transaction, 'kind' | 'app'> &
  Partial<Pick<Transaction, 'indexesToLaunch' | 'delayMs' | 'replaces'>>

export function openTransaction(api: BcsApi, request: TransactionRequest): void {
  const { store } = api.data
  const id = String(store.nextTransaction)
  store.nextTransaction += 1
  store.transactions.set(id, {
    id,
    indexesToLaunch: [],
    createdAt: api.now,
    delayMs: 0,
    failedAttempts: 0,
    replaces: null,
    ...request,
  })
  updatePendingCount(api)
  api.spawn('bcs/transaction', transactionMachineId(api, id), { id })
}

/** Arms the first attempt and the expiry. Both count from `createdAt`, so a restart of the scheduler delays neither. */
export function startTransactionTimers(api: BcsApi): void {
  const { kind, createdAt, delayMs } = ownTransaction(api)
  const firstDelayMs = kind === 'reschedule' ? delayMs : ATTEMPT_INTERVAL_MS[kind]
  const untilFirstAttemptMs = Math.max(0, createdAt + firstDelayMs - api.now)
  api.startTimer(ATTEMPT_DUE, untilFirstAttemptMs)
  api.startTimer(LIFETIME_EXPIRED, Math.max(0, createdAt + LIFETIME_MS[kind] - api.now))
}

export function scheduleNextAttempt(api: BcsApi): void {
  api.startTimer(ATTEMPT_DUE, ATTEMPT_INTERVAL_MS[ownTransaction(api).kind])
}

export function attempt(api: BcsApi): void {
  const transaction = ownTransaction(api)
  const app = api.data.store.apps.get(transaction.app)
  const isConnected = api.stateOf(schedulerComponentId(api)) === 'running.registered'
  if (!app) api.sendEvent(api.id, { type: 'cancelled' })
  else if (!isConnected) api.sendEvent(api.id, { type: ATTEMPT_ENDED })
  else if (transaction.kind === 'delete') checkAllEnded(api, transaction)
  else launchMissing(api, transaction, app)
}

function placedGroups(api: BcsApi): readonly Placed[] {
  const { apps, groups } = api.data.store
  const attributes = new Map(agentsSoFar(api).map((agent) => [agent.id, agent.attributes]))
  return [...groups.values()].map(({ app, agent, status }) => ({
    app,
    hasEnded: isFinalStatus(status),
    hostname: agent,
    attributes: attributes.get(agent) ?? {},
    labels: apps.get(app)?.spec.labels ?? {},
  }))
}

function unmetConstraintsByAgent(api: BcsApi, { spec }: App) {
  if (spec.constraint.length === 0) return []
  const placements = placedGroups(api)
  return agentsSoFar(api).flatMap(({ id, attributes }) => {
    const constraint = unmetConstraint(
      spec,
      { hostname: id, attributes },
      placements,
      hostnamesAt(api.scenario, api.now),
    )
    return constraint === null ? [] : [[id, constraint] as const]
  })
}

/** Records for the UI which agents the application cannot use: they fail a constraint, or were lost recently. */
export function recordUnusableAgents(api: BcsApi, app: App): void {
  const unmet = unmetConstraintsByAgent(api, app)
  const avoided = [...api.data.lostAt.keys()].filter((host) => isAvoided(api, host))
  const unusableAgents = {
    ...(unmet.length > 0 && { excluded: Object.fromEntries(unmet) }),
    ...(avoided.length > 0 && { avoided }),
  }
  if (sameJson(unusableAgents, app.unusableAgents)) return
  app.unusableAgents = unusableAgents
  recordAppState(api, app.spec.id)
}

/** Launches each missing taskgroup on the best offer that fits and meets the constraints. An offer is used once. */
function launchMissing(api: BcsApi, transaction: Transaction, app: App): void {
  const { spec } = app
  const unplaced: number[] = []
  const hosts = hostnamesAt(api.scenario, api.now)
  let offers = rankedOffers(api).filter((offer) => fits(spec, offer))
  for (const index of transaction.indexesToLaunch) {
    const placements = spec.constraint.length === 0 ? [] : placedGroups(api)
    const offer = offers.find((candidate) => unmetConstraint(spec, candidate, placements, hosts) === null)
    if (offer) {
      launchOn(api, transaction, spec, index, offer)
      offers = offers.filter((candidate) => candidate !== offer)
    } else unplaced.push(index)
  }
  const hasLaunchedAny = unplaced.length < transaction.indexesToLaunch.length
  transaction.failedAttempts = hasLaunchedAny ? 0 : transaction.failedAttempts + 1
  transaction.indexesToLaunch = unplaced
  updatePendingCount(api)
  // A list of avoided agents is refreshed even after a success, because lost agents are avoided only for a while.
  if (unplaced.length > 0 || app.unusableAgents.avoided) recordUnusableAgents(api, app)
  const givesUp = transaction.kind === 'launch' && transaction.failedAttempts >= MAX_FAILED_ATTEMPTS
  api.sendEvent(api.id, { type: ATTEMPT_ENDED, done: unplaced.length === 0, givesUp })
}

function launchOn(api: BcsApi, transaction: Transaction, spec: App['spec'], index: number, offer: Offer): void {
  api.sendEvent(schedulerComponentId(api), { type: 'offerTaken', host: offer.hostname })
  const { id, taskIds, operation } = newGroup(api, spec, index, offer)
  calls.accept(api, offer.id, operation)
  const predecessor = transaction.replaces === null ? undefined : api.data.store.groups.get(transaction.replaces)
  const taskgroup: Taskgroup = {
    id,
    app: transaction.app,
    index,
    agent: offer.hostname,
    slaveId: offer.agentId,
    tasks: new Map(taskIds.map((task) => [task, 'staging'])),
    status: 'staging',
    lastUpdateAt: api.now,
    launchedAt: api.now,
    rescheduleCount: predecessor ? predecessor.rescheduleCount + 1 : 0,
    replaced: false,
  }
  api.data.store.groups.set(id, taskgroup)
  if (transaction.replaces !== null) forgetGroup(api, transaction.replaces)
  api.spawn('bcs/taskgroup', groupMachineId(api, id), { id })
}

function checkAllEnded(api: BcsApi, { app }: Transaction): void {
  const done = taskgroupsOfApp(api.data, app).every(({ status }) => isFinalStatus(status) || status === 'lost')
  api.sendEvent(api.id, { type: ATTEMPT_ENDED, done })
}

function removeTransaction(api: BcsApi): Transaction {
  const transaction = ownTransaction(api)
  api.data.store.transactions.delete(transaction.id)
  updatePendingCount(api)
  api.removeMachine(api.id)
  return transaction
}

export function finishTransaction(api: BcsApi): void {
  const { kind, app } = removeTransaction(api)
  if (kind === 'delete') forgetApp(api, app)
  else updateAppStatus(api, app)
}

/** Called when the transaction has expired, or too many attempts have failed. Launched taskgroups stay. */
export function giveUp(api: BcsApi): void {
  const { kind, app } = removeTransaction(api)
  const entry = api.data.store.apps.get(app)
  if (entry && kind === 'launch') entry.gaveUp = true
  updateAppStatus(api, app)
}

/** Cancels all transactions of an application and shuts down its taskgroups. */
export function stopApp(api: BcsApi, app: App): void {
  const { store } = api.data
  const name = app.spec.id
  app.stopping = true
  app.stopSinceMs ??= api.now
  recordAppPresence(api, name, 'deleted')
  for (const { id, app: owner } of store.transactions.values())
    if (owner === name) api.sendEvent(transactionMachineId(api, id), { type: 'cancelled' })
  for (const group of taskgroupsOfApp(api.data, name))
    if (!isFinalStatus(group.status)) calls.shutdown(api, group, 'destroy')
  openTransaction(api, { kind: 'delete', app: name })
  updateAppStatus(api, name)
}
