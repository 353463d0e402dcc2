/** Counts and classifies the instances of a Marathon app. Source: docs/reference/marathon.md#appinfo. */
import type { AppTask } from '#model/trace/series.ts'
import { type MarathonApi, type MarathonData, eachInstanceOf, instancesOf, isInDeployment } from './data.ts'
import type { InstanceRecord } from './store.ts'
import { isHealthy, isLive, isEndedOrUnreachable } from './conditions.ts'
import { isBecomingReady } from './readiness.ts'
import { awaitsContainerCheck } from './podState.ts'

/** The task counts of `GET /v2/apps`. */
export function appTaskCounts(data: MarathonData, app: string) {
  const counts = { tasksStaged: 0, tasksRunning: 0, tasksHealthy: 0, tasksUnhealthy: 0 }
  for (const instance of eachInstanceOf(data, app)) {
    if (isStaged(instance)) counts.tasksStaged += 1
    if (instance.condition !== 'Running') continue
    counts.tasksRunning += 1
    if (instance.healthy === true) counts.tasksHealthy += 1
    if (instance.healthy === false) counts.tasksUnhealthy += 1
  }
  return counts
}

/** Staged: without a status from Mesos yet, or TASK_STAGING. TASK_STARTING counts as neither staged nor running. */
export function isStaged({ condition, task }: InstanceRecord): boolean {
  return condition === 'Provisioned' || (task?.state === 'TASK_STAGING' && condition === 'Staging')
}

/** Instances in the launch queue: scheduled or provisioned. */
export function queuedInstances(data: MarathonData, app: string): readonly InstanceRecord[] {
  const scheduled = data.launchers.get(app)?.scheduled
  return instancesOf(data, app).filter(
    ({ id, condition }) => condition === 'Provisioned' || (scheduled?.has(id) ?? false),
  )
}

/** The check that a running instance has not passed yet. */
export function unpassedCheck(api: MarathonApi, instance: InstanceRecord): AppTask['lacks'] {
  if (instance.condition !== 'Running') return undefined
  if (!isHealthy(instance) || awaitsContainerCheck(instance)) return 'health'
  const hasCheck = instance.spec.app.readinessChecks.length > 0
  return hasCheck && isBecomingReady(api, instance) ? 'readiness' : undefined
}

/** Whether an app's deletion is complete. Once its deployment is over, ended and unreachable instances may remain. */
export function isGone(data: MarathonData, id: string): boolean {
  if (data.store.apps.has(id)) return false
  const isBeingDeleted = isInDeployment(data, id)
  for (const instance of eachInstanceOf(data, id)) if (isBeingDeleted || !isEndedOrUnreachable(instance)) return false
  return true
}

/** Whether the deployment of an app waits for an instance that was told to stop. */
export function awaitsStop(data: MarathonData, app: string): boolean {
  // A resumed deployment does not await earlier kills. But without a master they cannot be sent, so the wait goes on.
  const outlastsRestart = !data.hasRegistered && data.store.stopAwaitedSince.has(app)
  if (!outlastsRestart && !isInDeployment(data, app)) return false
  if (outlastsRestart || !data.store.apps.has(app)) {
    // A deletion waits for all instances.
    for (const instance of eachInstanceOf(data, app)) if (instance.goal !== 'Running' && isLive(instance)) return true
    return false
  }
  const isStopping = (id: string): boolean => {
    const instance = data.instancesByApp.get(app)?.get(id)
    return instance !== undefined && instance.goal !== 'Running' && isLive(instance)
  }
  for (const { awaitingEnd } of data.deploymentActions.values())
    for (const id of awaitingEnd) if (isStopping(id)) return true
  return false
}
