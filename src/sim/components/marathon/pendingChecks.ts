/**
 * Health and readiness checks are periodic, so their timers do not keep a run from ending. A run without an end still
 * waits for the result that they are about to have. That wait is bounded, because a check may never pass.
 */
import { isMesosLevel } from '#model/marathon/migrate.ts'
import type { NetworkView } from '../../kernel/definition.ts'
import { unfinishedTaskIds } from './podState.ts'
import type { MarathonData } from './data.ts'
import type { InstanceRecord } from './store.ts'

/** A readiness check has no grace period that could bound the wait. */
const MAX_READINESS_WAIT_MS = 600_000

function awaitsHealth({ spec, since, healthy, task }: InstanceRecord, now: number, healthSetAtMs: number): boolean {
  return spec.app.healthChecks.some((check) => {
    const roundMs = 1000 * (check.intervalSeconds + check.timeoutSeconds)
    if (since <= healthSetAtMs && now <= healthSetAtMs + roundMs * (check.maxConsecutiveFailures + 1)) return true
    const startMs = 1000 * Math.max(check.delaySeconds ?? 0, check.gracePeriodSeconds)
    return !healthy && !task?.hasBeenHealthy && now <= since + startMs + roundMs
  })
}

function awaitsReadiness({ readinessByTask }: MarathonData, { task, since }: InstanceRecord, now: number): boolean {
  return readinessByTask.get(task?.id ?? '')?.ready === false && now <= since + MAX_READINESS_WAIT_MS
}

export function awaitsCheck(data: MarathonData, { now, scenario }: NetworkView): boolean {
  const healthSetAtMs = scenario.actions.findLast((action) => action.do === 'setHealth')?.atMs ?? -Infinity
  for (const instance of data.store.instances.values()) {
    if (instance.condition !== 'Running') continue
    if (awaitsHealth(instance, now, healthSetAtMs) || awaitsReadiness(data, instance, now)) return true
  }
  return false
}

/** Whether a task keeps failing a check that kills it. Marathon's own checks can kill only through the master. */
export function awaitsUnhealthyKill(data: MarathonData, view: NetworkView, hasMaster: boolean): boolean {
  const isUnhealthy = (id: string): boolean => (view.contextOf(id) as { healthy: boolean } | null)?.healthy === false
  for (const { condition, spec, task } of data.store.instances.values()) {
    if (condition !== 'Running' || !task) continue
    for (const check of spec.app.healthChecks) {
      if (check.maxConsecutiveFailures === 0) continue
      const fails = (id: string): boolean =>
        isMesosLevel(check) ? isUnhealthy(id) : hasMaster && (isUnhealthy(id) || !view.areConnected(data.driver, id))
      if (unfinishedTaskIds(task).some((id) => fails(`task:${id}`))) return true
    }
  }
  return false
}
