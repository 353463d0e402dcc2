/**
 * The actions of a Marathon instance's state machine. Each stored change is followed, in this order, by updates of
 * health checks, backoff, launch queue, event stream, scale check and deployments. Source: InstanceUpdater.scala,
 * InstanceChangedEventsGenerator.scala; docs/reference/marathon.md#status-updates.
 */
import { must } from '#base/assert.ts'
import type { TaskStatus } from '#model/messages/objects.ts'
import type { SimEvent } from '../../kernel/definition.ts'
import { PROGRESS_CONDITIONS, updateBackoff } from './backoff.ts'
import { type MarathonApi, subjectIdOf, markAppChanged } from './data.ts'
import type { InstanceRecord, TaskRecord } from './store.ts'
import { isActive, isLive, isTerminalCondition } from './conditions.ts'
import { publishStatusUpdate } from './events.ts'
import { applyReportedHealth } from './healthResults.ts'
import { noteIfFailed } from './failures.ts'
import { updateIndexes } from './instanceIndexes.ts'
import { abandonKills, killTask } from './kills.ts'
import { requestOffersAgain, syncLaunchQueue } from './launcher.ts'
import { notifyDeployment } from './progress.ts'
import {
  expunge,
  forgetTask,
  isReadyToExpunge,
  isUnreachableTooLong,
  publishAndRefundLaunchToken,
  updateUnreachableSince,
} from './instances.ts'

/** Action of the instance's machine: stores the task that is about to be launched. */
export function provision(api: MarathonApi, event: SimEvent): void {
  const instance = ownInstance(api)
  instance.task = event['task'] as TaskRecord
  if (instance.reservation) instance.reservation.timeoutAt = null
  instance.incarnation += 1
  instance.healthy = null
}

/** Called after a transition of the instance's machine: stores the change, then updates all that depends on it. */
export function applyChange(api: MarathonApi, event: SimEvent): void {
  const instance = ownInstance(api)
  const condition = api.stateOf(api.id)
  if (condition === null) return // The machine has been removed.
  const status = event['status'] as TaskStatus | undefined
  const isNewCondition = condition !== instance.condition
  instance.condition = condition
  if (isNewCondition) instance.since = api.now
  instance.activeSince = isActive(instance) ? (instance.activeSince ?? api.now) : null
  if (status) storeTaskStatus(api, instance, status)
  if (status?.state === 'TASK_GONE_BY_OPERATOR') instance.reservation = null
  updateUnreachableSince(instance, api.now, status)
  updateIndexes(api.data, instance)
  announceChange(api, instance, isNewCondition, status)
  cleanUpEndedTask(api, instance, status)
  pursueGoal(api, instance)
}

function ownInstance(api: MarathonApi): InstanceRecord {
  return must(api.data.store.instances.get(subjectIdOf(api.id)), 'the instance of a state machine is stored')
}

function storeTaskStatus(api: MarathonApi, instance: InstanceRecord, status: TaskStatus): void {
  const { task } = instance
  if (!task) return
  task.state = status.state
  if (status.state === 'TASK_RUNNING') task.startedAt ??= api.now
  if (status.healthy !== undefined) task.mesosHealthy = status.healthy
}

/** Passes a change to health checks, backoff, launch queue and event stream. `status`: the update that caused it. */
function announceChange(
  api: MarathonApi,
  instance: InstanceRecord,
  isNewCondition: boolean,
  status?: TaskStatus,
): void {
  applyReportedHealth(api, instance, status?.healthy)
  // The backoff learns of a launch later, when the offers are answered: see `resourceOffers`.
  const changesBackoff = isNewCondition && instance.condition !== 'Provisioned'
  if (changesBackoff) updateBackoff(api, instance, status?.reason ?? null)
  syncLaunchQueue(api, instance)
  if (changesBackoff && PROGRESS_CONDITIONS.has(instance.condition)) requestOffersAgain(api, instance.spec)
  // A pod's updates are published per container, where they arrive.
  if (status && !instance.spec.app.pod) publishStatusUpdate(api, instance, status)
  if (isNewCondition) publishAndRefundLaunchToken(api, instance)
  if (status) noteIfFailed(api, instance, status)
}

function cleanUpEndedTask(api: MarathonApi, instance: InstanceRecord, status?: TaskStatus): void {
  const { condition, task } = instance
  // A status update leads back to Scheduled only if the agent is gone: the instance starts over without its task.
  const startsOver = condition === 'Scheduled' && status !== undefined
  if (task && (startsOver || isTerminalCondition(condition))) forgetTask(api, task)
  if (startsOver) instance.task = null
}

/** Kills or expunges the instance, or asks for a replacement, as its condition and goal require. */
function pursueGoal(api: MarathonApi, instance: InstanceRecord): void {
  const { condition, spec } = instance
  if (isTerminalCondition(condition) || condition === 'UnreachableInactive') api.data.appsToScale.add(spec.app.id)
  markAppChanged(api.data, spec.app.id)
  if (instance.goal !== 'Running' && isLive(instance)) killTask(api, instance)
  if (isReadyToExpunge(instance) || isUnreachableTooLong(instance, api.now)) expunge(api, instance)
  else {
    if (instance.unreachableSinceMs !== null) abandonKills(api, instance)
    notifyDeployment(api, instance)
  }
}
