/**
 * Status updates: stored first, then acknowledged. Source: TaskStatusUpdateProcessorImpl.scala, InstanceUpdater.scala;
 * docs/reference/marathon.md#status-updates.
 */
import { parsePodTaskId, parseTaskId } from '#model/marathon/ids.ts'
import type { TaskStatus } from '#model/messages/objects.ts'
import { isTerminal } from '#model/taskState.ts'
import type { Received } from '../../kernel/handlers.ts'
import { type MarathonApi, instanceMachineId, markAppChanged } from './data.ts'
import type { ContainerRecord, InstanceRecord, MarathonStore } from './store.ts'
import { conditionNamed, isLaunchingOrRunning, isTerminalCondition, unreachableSince } from './conditions.ts'
import { publish, publishStatusUpdate } from './events.ts'
import { killUnknown, finishKill } from './kills.ts'
import { combinedStatus, hasEnded } from './podState.ts'
import { markInstanceChanged } from './instanceCounts.ts'

export function statusUpdate(api: MarathonApi, event: Received<'scheduler', 'statusUpdate'>): void {
  const { status } = event.body
  const { taskId: task, state, reason = null } = status
  const instance = instanceOf(api, task)
  const agent = instance?.task?.placement.agent ?? ''
  api.recordTask({ framework: api.data.framework, task, agent, state, seenBy: 'scheduler', reason })
  if (instance) updateOfInstance(api, instance, status)
  else updateOfUnknownTask(api, status)
  if (status.uuid !== undefined) api.send(api.data.driver, 'acknowledgeStatusUpdate', { status })
}

/** Finds an instance by the part of the task id that contains its id. */
function instanceOf(api: MarathonApi, taskId: string): InstanceRecord | undefined {
  const idParts = parseTaskId(taskId) ?? parsePodTaskId(taskId)
  return idParts ? api.data.store.instances.get(idParts.instance) : undefined
}

const LOST_STATES: ReadonlySet<string> = new Set(['TASK_UNREACHABLE', 'TASK_LOST'])

/** `TASK_KILLED` becomes `Killed`; a permanently lost task is `Gone`. Source: TaskConditionMapping.scala. */
function conditionOf({ state, reason }: TaskStatus): string {
  if (state === 'TASK_GONE_BY_OPERATOR') return 'Gone'
  if (state === 'TASK_LOST') return reason === 'REASON_TASK_UNKNOWN' ? 'Unknown' : 'Gone'
  return conditionNamed(state)
}

/** Simplified: the pods of an imported cluster continue to run, although Marathon does not know them. */
export function isImportedPod({ podIds }: MarathonStore, taskId: string): boolean {
  const pod = parsePodTaskId(taskId)?.app
  return pod !== undefined && !podIds.has(pod)
}

/** Handles the update of a task without an instance. Source: UnknownInstanceTerminated. */
function updateOfUnknownTask(api: MarathonApi, status: TaskStatus): void {
  const { taskId, state } = status
  if (isImportedPod(api.data.store, taskId)) return
  if (isLaunchingOrRunning(state)) return killUnknown(api, taskId)
  if (state === 'TASK_KILLING') return
  finishKill(api, taskId)
  const idParts = parsePodTaskId(taskId) ?? parseTaskId(taskId)
  publish(api, 'unknown_instance_terminated_event', {
    instanceId: idParts?.instance ?? taskId,
    runSpecId: idParts?.app ?? null,
    condition: conditionOf(status),
  })
}

function updateOfInstance(api: MarathonApi, instance: InstanceRecord, status: TaskStatus): void {
  const { taskId, state } = status
  const container = instance.task?.containers?.find(({ id }) => id === taskId)
  if (container) updateOfContainer(api, instance, container, status)
  else if (instance.task?.id === taskId) applyStatus(api, instance, status)
  // Otherwise the task is not the instance's current one.
  else if (isLaunchingOrRunning(state)) killUnknown(api, taskId)
  else if (isTerminal(state)) finishKill(api, taskId)
}

/** Stores the status of one container of a pod; the instance follows the combined status of all. */
function updateOfContainer(
  api: MarathonApi,
  instance: InstanceRecord,
  container: ContainerRecord,
  status: TaskStatus,
): void {
  const { state, healthy = container.status?.healthy } = status
  if (isTerminal(state)) finishKill(api, container.id)
  if (hasEnded(container)) return
  const isChanged = container.status?.state !== state || container.status.healthy !== healthy
  container.status = healthy === undefined ? status : { ...status, healthy }
  if (state === 'TASK_RUNNING' && healthy !== undefined)
    container.check = { isPassing: healthy, hasPassed: healthy || container.check?.hasPassed === true }
  if (isChanged) {
    markInstanceChanged(api.data, instance)
    markAppChanged(api.data, instance.spec.app.id)
    publishStatusUpdate(api, instance, status)
  }
  const combined = combinedStatus(instance.task?.containers ?? [])
  if (combined) applyStatus(api, instance, combined)
}

function applyStatus(api: MarathonApi, instance: InstanceRecord, status: TaskStatus): void {
  const { state, reason, healthy } = status
  const { task, condition } = instance
  const isInactive = LOST_STATES.has(state) && shouldBecomeInactive(instance, status, api.now)
  const becomesInactive = condition === 'Unreachable' && isInactive
  const isNewStatus = task?.state !== state || (healthy !== undefined && healthy !== task.mesosHealthy)
  if (isTerminalCondition(condition) || !(becomesInactive || isNewStatus)) return
  api.sendEvent(instanceMachineId(api.data, instance.id), {
    type: state,
    status,
    reason: reason ?? null,
    isInactive,
    reserved: instance.reservation !== null,
  })
}

/**
 * Whether the task was unreachable for `inactiveAfterSeconds`, so that a replacement is started. Marathon checks this
 * only when Mesos reports the task as unreachable again, as it does after each reconciliation. Source:
 * InstanceUpdater.scala, mesosUpdate; Instance.scala, shouldBecomeInactive.
 */
function shouldBecomeInactive({ spec, unreachableSinceMs }: InstanceRecord, status: TaskStatus, now: number): boolean {
  const { unreachableStrategy } = spec.app
  if (unreachableStrategy === 'disabled') return false
  return now - (unreachableSinceMs ?? unreachableSince(status, now)) >= unreachableStrategy.inactiveAfterSeconds * 1000
}
