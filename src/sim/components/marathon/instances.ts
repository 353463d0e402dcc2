/**
 * Creates and ends Marathon's instances. Each has a stored record, and a state machine for its condition.
 *
 * An instance normally ends in two steps: `setGoal` decommissions it and kills its task, and once Mesos has reported
 * the task's end, `expunge` removes the record. An instance is "live" while Mesos has a task of it that can be killed.
 * `noteKillReason` kills nothing: it only records a reason, to be shown to the user. Source: InstanceTracker.
 */
import { getOrAdd } from '#base/collections.ts'
import { instanceId, asTimeBasedUuid } from '#model/marathon/ids.ts'
import type { TaskStatus } from '#model/messages/objects.ts'
import { type MarathonApi, endMachine, instanceMachineId, instancesOf, isInDeployment, markAppChanged } from './data.ts'
import { type Goal, type InstanceRecord, newInstance, type RunSpec, type TaskRecord } from './store.ts'
import { isLive, isLost, isTerminalCondition, unreachableSince } from './conditions.ts'
import { publishInstanceChanged } from './events.ts'
import { restoreReportedHealth } from './healthResults.ts'
import { removeFromIndexes, updateIndexes, updateReservationIndexes } from './instanceIndexes.ts'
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
  restoreReportedHealth(api, instance)
  updateUnreachableSince(instance, api.now)
  updateIndexes(api.data, instance)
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

/** Sets or clears `unreachableSinceMs`. Mesos' `status` may say when the agent became unreachable. */
export function updateUnreachableSince(instance: InstanceRecord, now: number, status?: TaskStatus): void {
  const isUnreachable = instance.condition === 'Unreachable' || instance.condition === 'UnreachableInactive'
  if (isUnreachable) instance.unreachableSinceMs ??= unreachableSince(status, now)
  else instance.unreachableSinceMs = null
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
 * Marathon limits its launch rate with tokens: a launch costs one, and each published change of a running instance
 * that is not unhealthy gives one back. As in the real Marathon, one launch may thus be refunded several times.
 * Source: OfferMatcherLaunchTokensActor.scala; docs/reference/marathon.md#launch-tokens.
 */
export function publishAndRefundLaunchToken(api: MarathonApi, instance: InstanceRecord): void {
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

/** Removes the instance's record and state machine, without killing its task. */
export function expunge(api: MarathonApi, instance: InstanceRecord): void {
  const { data } = api
  if (!data.store.instances.has(instance.id)) return
  if (instance.unreachableSinceMs !== null) noteKillReason(api, instance, 'givenUp')
  removeFromIndexes(data, instance) // First, so that the launch queue asks for no offers to release its reservation.
  syncLaunchQueue(api, instance, /* isExpunged */ true)
  data.store.instances.delete(instance.id)
  data.instancesByApp.get(instance.spec.app.id)?.delete(instance.id)
  endMachine(api, instanceMachineId(data, instance.id), 'expunge')
  if (instance.task) forgetTask(api, instance.task)
  updateAppAfterExpunge(api, instance)
}

/** Requests a scale check, which may replace the instance. A deleted app leaves the launch queue with its last one. */
function updateAppAfterExpunge(api: MarathonApi, instance: InstanceRecord): void {
  const { data } = api
  const app = instance.spec.app.id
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
  publishAndRefundLaunchToken(api, instance)
  // In this order, so that the launch queue sees a reservation that now needs an offer to be released.
  updateReservationIndexes(api.data, instance)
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
 * lost task (unreachable, gone, dropped or unknown) cannot be killed. Unless its instance has a reservation, that
 * instance is decommissioned, and the scale check replaces it. Source: KillAction.scala;
 * docs/reference/marathon.md#killing.
 */
export function killForReplacement(api: MarathonApi, instance: InstanceRecord, reason: KillReason): void {
  if (isLive(instance)) {
    noteKillReason(api, instance, reason)
    killTask(api, instance)
  } else if (isLost(instance) && instance.goal === 'Running' && instance.reservation === null)
    setGoal(api, instance, 'Decommissioned', reason)
}
