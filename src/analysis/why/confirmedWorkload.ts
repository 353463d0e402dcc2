/** The counts by which a trial is judged: the scheduler's, without the instances that the census finds unhealthy. */
import { censusAt } from '#derive/history/census.ts'
import { historyOf } from '#derive/history/history.ts'
import type { Workload } from '#derive/history/types.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { pendingWorkloadOf } from '#derive/why/explain.ts'
import type { PendingWorkload } from '#derive/why/pendingWorkload.ts'
import type { Subject } from '#model/explanation.ts'

const wasEverSick = ({ service }: Workload): boolean =>
  service.some(({ isTaskUp, instances }, k) => isTaskUp && instances < (service[k - 1]?.instances ?? 0))

export function confirmedWorkloadOf(moment: TraceMoment, subject: Subject): PendingWorkload | null {
  const pending = pendingWorkloadOf(moment, subject)
  const workload = pending && 'app' in subject && historyOf(moment).workload(subject.app, pending.framework)
  // Dead and cut-off instances are excluded already, so most runs need no census.
  if (!workload || !wasEverSick(workload)) return pending
  // BCS counts a process as running before its first health check.
  const confirmed = censusAt(moment, workload).filter(
    ({ state, belief, isOld, reach }) =>
      (state === 'serving' || state === 'unready') && belief === 'serving' && !isOld && !reach,
  )
  return { ...pending, serving: Math.min(pending.serving, confirmed.length) }
}
