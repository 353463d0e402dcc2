/**
 * Creates and ends Marathon's instances. Each has a stored record, and a state machine for its condition.
 * - `killForReplacement` kills the task, but Marathon still wants the instance.
 * - `setGoal` and `retire` kill the task of an instance that is no longer wanted.
 * - `expunge` and `forceExpunge` remove the record, and kill nothing.
 * - `killAndExpunge` kills the task, and removes the record without waiting for the task's end.
 *
 * An instance is live while Mesos has a task of it that can be killed, and active if it is live or Unreachable. It is
 * lost if it is Unreachable, UnreachableInactive, Gone, Dropped or Unknown. Source: InstanceTracker.
 */
import { getOrAdd } from '#base/collections.ts'
import { instanceId, asTimeBasedUuid } from '#model/marathon/ids.ts'
import type { TaskStatus } from '#model/messages/objects.ts'
import {
  type MarathonApi,
  type MarathonData,
  endMachine,
  instanceMachineId,
  instancesOf,
  isInDeployment,
  markAppChanged,
  nextOfferRequestNumber,
} from './data.ts'
import { type Goal, type InstanceRecord, newInstance, type RunSpec, type TaskRecord } from './store.ts'
import { isActive, isLive, isLost, isTerminalCondition, unreachableSince } from './conditions.ts'
import { publishInstanceChanged } from './events.ts'
import { killTask, finishKill, noteKillReason } from './kills.ts'
import { dropLauncher, syncLaunchQueue } from './launcher.ts'
import { notifyDeployment } from './progress.ts'
import type { KillReason } from '#model/trace/causes.ts'

/** Adds an instance to those of its app, and starts its machine in its condition. */
function registerInstance(api: MarathonApi, instance: InstanceRecord): void {
  const { id, spec, condition } = instance
  getOrAdd(api.data.instancesByApp, spec.app.id, () => new Map()).set(id, instance)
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
  const reusable = instancesOf(api.data, spec.app.id).filter(isStoppedOnReservation).slice(0, count)
  for (const instance of reusable) reschedule(api, instance, spec)
  for (let n = reusable.length; n < count; n += 1) createInstance(api, spec)
}

function isStoppedOnReservation({ goal, condition, reservation }: InstanceRecord): boolean {
  return goal === 'Stopped' && reservation !== null && isTerminalCondition(condition)
}

/** Source: InstanceUpdateOperation.scala, RescheduleReserved. */
function reschedule(api: MarathonApi, instance: InstanceRecord, spec: RunSpec): void {
  instance.spec = spec
  instance.goal = 'Running'
  api.sendEvent(instanceMachineId(api.data, instance.id), { type: 'reschedule' })
}

function createInstance(api: MarathonApi, spec: RunSpec): void {
  const instance = newInstance(instanceId(spec.app.id, asTimeBasedUuid(api.uuid())), spec, api.now)
  api.data.store.instances.set(instance.id, instance)
  registerInstance(api, instance)
  syncLaunchQueue(api, instance)
  publishInstanceChanged(api, instance)
}

const LAUNCHING: ReadonlySet<string> = new Set(['Provisioned', 'Staging', 'Starting'])

/** Updates what Marathon's periodic checks read to find overdue launches, unreachable instances and reservations. */
export function trackForPeriodicChecks(
  { data, now }: MarathonApi,
  instance: InstanceRecord,
  status?: TaskStatus,
): void {
  const { id, condition } = instance
  if (LAUNCHING.has(condition)) data.launchingInstances.add(id)
  else data.launchingInstances.delete(id)
  const isUnreachable = condition === 'Unreachable' || condition === 'UnreachableInactive'
  instance.unreachableSinceMs = isUnreachable ? (instance.unreachableSinceMs ?? unreachableSince(status, now)) : null
  if (condition === 'UnreachableInactive') data.inactiveInstances.add(id)
  else data.inactiveInstances.delete(id)
  trackReservation(data, instance)
}

/** Tracks reservations that may expire, and those of ended instances, which are to be released. */
function trackReservation(data: MarathonData, instance: InstanceRecord): void {
  const { id, reservation, spec } = instance
  if (reservation !== null && reservation.timeoutAt !== null) data.unusedReservations.add(id)
  else data.unusedReservations.delete(id)
  const mustBeReleased = reservation !== null && instance.goal === 'Decommissioned' && !isActive(instance)
  if (!mustBeReleased) data.reservationsToFree.delete(id)
  else if (!data.reservationsToFree.has(id)) {
    data.reservationsToFree.set(id, spec.app.role)
    // UNRESERVE needs an offer. A new request number for the role makes `revive.ts` ask Mesos for offers again.
    data.revive.releaseRequests.set(spec.app.role, nextOfferRequestNumber(data))
  }
}

/** Forgets the pending kill and the check results of an ended task. */
export function forgetTask(api: MarathonApi, { id: task, containers = [] }: TaskRecord): void {
  const { data } = api
  finishKill(api, task)
  for (const { id } of containers) finishKill(api, id)
  data.healthByTask.delete(task)
  data.readyTasks.delete(task)
  data.readinessByTask.delete(task)
}

/**
 * Publishes a change of an instance. A launch costs a token, which Marathon refunds when it sees the instance running
 * and not unhealthy. Like the real one, we refund at every such change, even one of the goal, and so may exceed
 * `launch_tokens`. Source: OfferMatcherLaunchTokensActor.scala; docs/reference/marathon.md#launch-tokens.
 */
export function publishChangeAndRefundToken(api: MarathonApi, instance: InstanceRecord): void {
  if (instance.condition === 'Running' && instance.task?.mesosHealthy !== false) api.data.launchTokens += 1
  publishInstanceChanged(api, instance)
}

/**
 * Whether the instance was unreachable for `expungeAfterSeconds`, which is 0 by default. Source: InstanceUpdater.scala,
 * readyToExpungeUnreachable; docs/reference/marathon.md#unreachable-instances.
 */
export function isUnreachableTooLong({ unreachableSinceMs, spec }: InstanceRecord, now: number): boolean {
  const { unreachableStrategy } = spec.app
  if (unreachableSinceMs === null || unreachableStrategy === 'disabled') return false
  return now - unreachableSinceMs >= unreachableStrategy.expungeAfterSeconds * 1000
}

/**
 * Whether the instance is decommissioned, and its task has ended. An unreachable task may return, so its instance
 * is kept. Source: InstanceUpdater.scala, isTerminalDecomissionedAndEphemeral.
 */
export function isReadyToExpunge(instance: InstanceRecord): boolean {
  const { goal, unreachableSinceMs, reservation } = instance
  return goal === 'Decommissioned' && !isLive(instance) && unreachableSinceMs === null && reservation === null
}

/** Removes the instance's record. The scale check decides whether another instance replaces it. */
export function expunge(api: MarathonApi, instance: InstanceRecord): void {
  const { data } = api
  const app = instance.spec.app.id
  if (!data.store.instances.has(instance.id)) return
  if (instance.unreachableSinceMs !== null) noteKillReason(api, instance, 'givenUp')
  data.reservationsToFree.delete(instance.id)
  syncLaunchQueue(api, instance, /* isExpunged */ true)
  data.store.instances.delete(instance.id)
  data.instancesByApp.get(app)?.delete(instance.id)
  data.launchingInstances.delete(instance.id)
  data.inactiveInstances.delete(instance.id)
  data.unusedReservations.delete(instance.id)
  endMachine(api, instanceMachineId(data, instance.id), 'expunge')
  if (instance.task) forgetTask(api, instance.task)
  data.appsToScale.add(app)
  markAppChanged(data, app)
  notifyDeployment(api, instance)
  const wasLastInstance = data.instancesByApp.get(app)?.size === 0
  if (wasLastInstance && !data.store.apps.has(app) && !isInDeployment(data, app)) dropLauncher(api, app)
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
export function killAndExpunge(api: MarathonApi, instance: InstanceRecord): void {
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
  // In this order, so that the launch queue sees a reservation that now needs an offer to be released.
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
export function killForReplacement(api: MarathonApi, instance: InstanceRecord, reason: KillReason): void {
  if (isLive(instance)) {
    noteKillReason(api, instance, reason)
    killTask(api, instance)
  } else if (isLost(instance) && instance.goal === 'Running' && instance.reservation === null)
    setGoal(api, instance, 'Decommissioned', reason)
}
