/**
 * Creates, changes and expunges instances. Each stored change is followed, in this order, by updates of health checks,
 * backoff, launch queue, event stream, scale check and deployments.
 *
 * To end an instance, `retire` and `setGoal` kill its task for good, and `terminate` kills it so that it is replaced.
 * `expunge` and `forceExpunge` only remove the record; `wipeOut` kills and removes at once.
 *
 * An instance is live while Mesos has a task of it that can be killed, and active if it is live or Unreachable. It is
 * lost if it is Unreachable, UnreachableInactive, Gone, Dropped or Unknown. Source: InstanceTracker,
 * InstanceUpdater.scala, InstanceChangedEventsGenerator.scala; docs/reference/marathon.md#status-updates.
 */
import { must } from '#base/assert.ts'
import { getOrAdd } from '#base/collections.ts'
import { instanceId, timeBased } from '#model/marathon/ids.ts'
import type { TaskStatus } from '#model/messages/objects.ts'
import type { SimEvent } from '../../kernel/definition.ts'
import { PROGRESS_CONDITIONS, updateBackoff } from './backoff.ts'
import {
  type MarathonApi,
  type MarathonData,
  endMachine,
  instanceMachineId,
  instancesOf,
  isInDeployment,
  machineSubject,
  markAppChanged,
  nextOfferRequest,
} from './data.ts'
import { type Goal, type InstanceRecord, newInstance, type RunSpec, type TaskRecord } from './store.ts'
import { isActive, isLive, isLost, isTerminalCondition, unreachableSince } from './conditions.ts'
import { publishInstanceChanged, publishStatusUpdate } from './events.ts'
import { applyReportedHealth } from './healthResults.ts'
import { noteFailure } from './failures.ts'
import { killTask, finishKill, noteKillReason } from './kills.ts'
import { requestOffersAgain, dropLauncher, syncLaunchQueue } from './launcher.ts'
import { notifyDeployment } from './progress.ts'
import type { KillReason } from '#model/trace/causes.ts'

/** Adds an instance to those of its app, and starts its machine in its condition. */
function registerInstance(api: MarathonApi, instance: InstanceRecord): void {
  const { id, spec, condition } = instance
  getOrAdd(api.data.byApp, spec.app.id, () => new Map()).set(id, instance)
  api.spawn('marathon/instance', instanceMachineId(api.data, id), { condition })
}

/** Restores an instance from the store with its condition. */
export function restoreInstance(api: MarathonApi, instance: InstanceRecord): void {
  registerInstance(api, instance)
  trackForPeriodicChecks(api, instance)
  syncLaunchQueue(api, instance)
}

/**
 * Adds instances that wait for an offer. Stopped ones with a reservation are reused before new ones are created.
 * Source: LaunchQueueActor.scala.
 */
export function schedule(api: MarathonApi, spec: RunSpec, count: number): void {
  const reusable = instancesOf(api.data, spec.app.id).filter(isStopped).slice(0, count)
  for (const instance of reusable) reschedule(api, instance, spec)
  for (let n = reusable.length; n < count; n += 1) add(api, spec)
}

function isStopped({ goal, condition, reservation }: InstanceRecord): boolean {
  return goal === 'Stopped' && reservation !== null && isTerminalCondition(condition)
}

/** Source: InstanceUpdateOperation.scala, RescheduleReserved. */
function reschedule(api: MarathonApi, instance: InstanceRecord, spec: RunSpec): void {
  Object.assign(instance, { spec, goal: 'Running' satisfies Goal })
  api.sendEvent(instanceMachineId(api.data, instance.id), { type: 'reschedule' })
}

function add(api: MarathonApi, spec: RunSpec): void {
  const instance = newInstance(instanceId(spec.app.id, timeBased(api.uuid())), spec, api.now)
  api.data.store.instances.set(instance.id, instance)
  registerInstance(api, instance)
  syncLaunchQueue(api, instance)
  publishInstanceChanged(api, instance)
}

/** Action of the instance's machine: stores the task that is about to be launched. */
export function provision(api: MarathonApi, event: SimEvent): void {
  const instance = ownInstance(api)
  instance.task = event['task'] as TaskRecord
  if (instance.reservation) instance.reservation.timeoutAt = null
  instance.incarnation += 1
  instance.healthy = null
}

function ownInstance(api: MarathonApi): InstanceRecord {
  return must(api.data.store.instances.get(machineSubject(api.id)), 'the instance of a state machine is stored')
}

function storeTaskStatus(api: MarathonApi, instance: InstanceRecord, status: TaskStatus): void {
  const { task } = instance
  if (!task) return
  task.state = status.state
  if (status.state === 'TASK_RUNNING') task.startedAt ??= api.now
  if (status.healthy !== undefined) task.mesosHealthy = status.healthy
}

/** Called after a transition of the instance's machine: stores the change, then updates all that depends on it. */
export function changed(api: MarathonApi, event: SimEvent): void {
  const instance = ownInstance(api)
  const condition = api.stateOf(api.id)
  if (condition === null) return
  const status = event['status'] as TaskStatus | undefined
  const before = instance.condition
  instance.condition = condition
  if (before !== condition) instance.since = api.now
  instance.activeSince = isActive(instance) ? (instance.activeSince ?? api.now) : null
  if (status) storeTaskStatus(api, instance, status)
  if (status?.state === 'TASK_GONE_BY_OPERATOR') instance.reservation = null
  trackForPeriodicChecks(api, instance, status)
  announceChange(api, instance, before !== condition, status)
  cleanUpEndedTask(api, instance, status)
  pursueGoal(api, instance)
}

const LAUNCHING: ReadonlySet<string> = new Set(['Provisioned', 'Staging', 'Starting'])

/** Updates the sets of instances that the leader's periodic checks process, and the instance's `lostSince`. */
function trackForPeriodicChecks({ data, now }: MarathonApi, instance: InstanceRecord, status?: TaskStatus): void {
  const { id, condition } = instance
  if (LAUNCHING.has(condition)) data.launchingInstances.add(id)
  else data.launchingInstances.delete(id)
  const isUnreachable = condition === 'Unreachable' || condition === 'UnreachableInactive'
  instance.lostSince = isUnreachable ? (instance.lostSince ?? unreachableSince(status, now)) : null
  if (condition === 'UnreachableInactive') data.inactiveInstances.add(id)
  else data.inactiveInstances.delete(id)
  trackReservation(data, instance)
}

/** Tracks reservations that may expire, and those of ended instances, which are to be released. */
function trackReservation(data: MarathonData, instance: InstanceRecord): void {
  const { id, reservation, spec } = instance
  if (reservation !== null && reservation.timeoutAt !== null) data.unusedReservations.add(id)
  else data.unusedReservations.delete(id)
  const isLeftover = reservation !== null && instance.goal === 'Decommissioned' && !isActive(instance)
  if (!isLeftover) data.reservationsToFree.delete(id)
  else if (!data.reservationsToFree.has(id)) {
    data.reservationsToFree.set(id, spec.app.role)
    data.revive.releaseRequests.set(spec.app.role, nextOfferRequest(data))
  }
}

/** Passes a change to health checks, backoff, launch queue and event stream. `status`: the update that caused it. */
function announceChange(
  api: MarathonApi,
  instance: InstanceRecord,
  hasNewCondition: boolean,
  status?: TaskStatus,
): void {
  applyReportedHealth(api, instance, status?.healthy)
  if (hasNewCondition) updateBackoff(api, instance, status?.reason ?? null)
  syncLaunchQueue(api, instance)
  if (hasNewCondition && PROGRESS_CONDITIONS.has(instance.condition)) requestOffersAgain(api, instance)
  // A pod's updates are published per container, where they arrive.
  if (status && !instance.spec.app.pod) publishStatusUpdate(api, instance, status)
  if (hasNewCondition) publishChangeAndRefundToken(api, instance)
  if (status) noteFailure(api, instance, status)
}

function cleanUpEndedTask(api: MarathonApi, instance: InstanceRecord, status?: TaskStatus): void {
  const { condition, task } = instance
  // A status update leads back to Scheduled only if the agent is gone: the instance starts over without its task.
  const startsOver = condition === 'Scheduled' && status !== undefined
  if (task && (startsOver || isTerminalCondition(condition))) forgetTask(api, task)
  if (startsOver) instance.task = null
}

/** Has a changed instance replaced, killed or expunged, as its condition and goal require. */
function pursueGoal(api: MarathonApi, instance: InstanceRecord): void {
  const { condition, spec } = instance
  if (isTerminalCondition(condition) || condition === 'UnreachableInactive') api.data.appsToScale.add(spec.app.id)
  markAppChanged(api.data, spec.app.id)
  if (instance.goal !== 'Running' && isLive(instance)) killTask(api, instance)
  if (isReadyToExpunge(instance) || isGivenUp(instance, api.now)) expunge(api, instance)
  else notifyDeployment(api, instance)
}

/** Removes the kill, health and readiness of an ended task. */
function forgetTask(api: MarathonApi, { id: task, containers = [] }: TaskRecord): void {
  const { data } = api
  finishKill(api, task)
  for (const { id } of containers) finishKill(api, id)
  data.health.delete(task)
  data.readyTasks.delete(task)
  data.readinessByTask.delete(task)
}

/**
 * Publishes a change of an instance. Each change of a running instance without a failed check adds a launch token,
 * without an upper limit: slow tasks that start after a refresh raise the number above `launch_tokens`. Source:
 * OfferMatcherLaunchTokensActor.scala; docs/reference/marathon.md#launch-tokens.
 */
function publishChangeAndRefundToken(api: MarathonApi, instance: InstanceRecord): void {
  if (instance.condition === 'Running' && instance.task?.mesosHealthy !== false) api.data.tokens += 1
  publishInstanceChanged(api, instance)
}

/**
 * Whether the instance was unreachable for `expungeAfterSeconds`, which is 0 by default. Source: InstanceUpdater.scala,
 * readyToExpungeUnreachable; docs/reference/marathon.md#unreachable-instances.
 */
export function isGivenUp({ lostSince, spec }: InstanceRecord, now: number): boolean {
  const { unreachableStrategy } = spec.app
  if (lostSince === null || unreachableStrategy === 'disabled') return false
  return now - lostSince >= unreachableStrategy.expungeAfterSeconds * 1000
}

/**
 * Whether the instance is decommissioned, and its task has ended. An unreachable task may return, so that its instance
 * is kept. Source: InstanceUpdater.scala, isTerminalDecomissionedAndEphemeral.
 */
function isReadyToExpunge(instance: InstanceRecord): boolean {
  const { goal, lostSince, reservation } = instance
  return goal === 'Decommissioned' && !isLive(instance) && lostSince === null && reservation === null
}

/** Removes the instance's record. The scale check decides whether another instance replaces it. */
export function expunge(api: MarathonApi, instance: InstanceRecord): void {
  const { data } = api
  const app = instance.spec.app.id
  if (!data.store.instances.has(instance.id)) return
  if (instance.lostSince !== null) noteKillReason(api, instance, 'givenUp')
  data.reservationsToFree.delete(instance.id)
  syncLaunchQueue(api, instance, /* isExpunged */ true)
  data.store.instances.delete(instance.id)
  data.byApp.get(app)?.delete(instance.id)
  data.launchingInstances.delete(instance.id)
  data.inactiveInstances.delete(instance.id)
  data.unusedReservations.delete(instance.id)
  endMachine(api, instanceMachineId(data, instance.id), 'expunge')
  if (instance.task) forgetTask(api, instance.task)
  data.appsToScale.add(app)
  markAppChanged(data, app)
  notifyDeployment(api, instance)
  const isLast = data.byApp.get(app)?.size === 0
  if (isLast && !data.store.apps.has(app) && !isInDeployment(data, app)) dropLauncher(api, app)
}

/**
 * Expunges an instance whatever its condition is, and reports it as Killed. Its task may still run. Source:
 * InstanceUpdater.scala, forceExpunge, reservationTimeout, unreserve.
 */
export function forceExpunge(api: MarathonApi, instance: InstanceRecord): void {
  if (instance.condition !== 'Killed') publishInstanceChanged(api, { ...instance, condition: 'Killed' })
  expunge(api, instance)
}

/**
 * Kills the task and expunges the instance at once, also one with a reservation on an unreachable agent. Source:
 * TaskKiller.scala, kill.
 */
export function wipeOut(api: MarathonApi, instance: InstanceRecord): void {
  setGoal(api, instance, 'Decommissioned', 'user')
  if (api.data.store.instances.has(instance.id)) forceExpunge(api, instance)
}

/**
 * Sets an instance's goal. Stopped and Decommissioned kill a live task; Decommissioned also expunges the instance once
 * it has ended. Source: docs/reference/marathon.md#killing, #apps.
 */
export function setGoal(
  api: MarathonApi,
  instance: InstanceRecord,
  goal: Exclude<Goal, 'Running'>,
  reason: KillReason,
): void {
  if (instance.goal === goal || instance.goal === 'Decommissioned') return
  noteKillReason(api, instance, reason)
  instance.goal = goal
  publishChangeAndRefundToken(api, instance)
  // The launch queue asks for offers, also for a reservation that is now to be released.
  trackReservation(api.data, instance)
  syncLaunchQueue(api, instance)
  markAppChanged(api.data, instance.spec.app.id)
  if (isLive(instance)) killTask(api, instance)
  else if (isReadyToExpunge(instance)) expunge(api, instance)
}

/**
 * Ends an instance that is not needed any more. One with a reservation is stopped, to be launched on it again later;
 * any other is decommissioned. Source: SchedulerActions.scala, scale.
 */
export function retire(api: MarathonApi, instance: InstanceRecord, reason: KillReason): void {
  setGoal(api, instance, instance.reservation === null ? 'Decommissioned' : 'Stopped', reason)
}

/**
 * Ends the task of an instance whose goal stays Running: by request, by failed health checks or by overdue launches. A
 * lost task cannot be killed: its instance is decommissioned and the scale check replaces it, unless it has a
 * reservation. Source: KillAction.scala; docs/reference/marathon.md#killing.
 */
export function terminate(api: MarathonApi, instance: InstanceRecord, reason: KillReason): void {
  if (isLive(instance)) {
    noteKillReason(api, instance, reason)
    killTask(api, instance)
  } else if (isLost(instance) && instance.goal === 'Running' && instance.reservation === null)
    setGoal(api, instance, 'Decommissioned', reason)
}
