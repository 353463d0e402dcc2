/**
 * Tells whether and since when an app (`workload`) waits in its scheduler's view, without the costly search for the
 * cause. A scheduler records a snapshot of an app at each change. A moment is a time and the index (`ordinal`) of a
 * trace record.
 */
import { troubledComponentsUntil } from '#facts/history/steps.ts'
import { STUCK_MS } from '#facts/history/thresholds.ts'
import { appSummaryAt, servingCountsAt } from '#facts/trace/seriesIndex.ts'
import { pendingWorkloadOf } from '#facts/why/explain.ts'
import { isWaiting } from '#facts/why/instances.ts'
import { appSnapshotsOf, countsAt } from '../facts.ts'
import { explainSubjectOf } from '../waits.ts'
import type { Scan } from './scan.ts'
import type { Moment, WorkloadLog } from './types.ts'

/** The time since which a deployment hangs because an old instance does not stop; null if it does not hang. */
export function deploymentHangsSinceMs(scan: Scan, workload: WorkloadLog, moment: Moment): number | null {
  if (!countsAt(workload, moment.ordinal)?.deploying) return null
  const snapshot = appSummaryAt(scan.trace, workload.framework, workload.id, moment.ordinal)
  if (snapshot?.stopSinceMs === undefined) return null
  const hangsFromMs = snapshot.stopSinceMs + STUCK_MS // Since `stopSinceMs`, it waits only for old instances.
  return hangsFromMs <= moment.atMs ? hangsFromMs : null
}

/** The instance counts in the scheduler's newest snapshot, read without parsing the instances; null without one. */
export function schedulerCountsAt(scan: Scan, workload: WorkloadLog, ordinal: number) {
  const snapshots = appSnapshotsOf(scan, workload)
  return snapshots ? servingCountsAt(scan.trace, snapshots, scan.trace.pointIndexAt(snapshots, ordinal)) : null
}

/** Whether instances are missing or a deployment hangs, as far as the scheduler has heard. Always false for a job. */
export function waitsInSchedulerView(scan: Scan, workload: WorkloadLog, moment: Moment): boolean {
  if (!workload.isAppOrBcsProcess) return false
  // The snapshot's counts suffice, except after an outage: they may then include instances that are cut off or dead.
  const hasHadOutage = troubledComponentsUntil(scan.history, moment.ordinal).length > 0
  const counts = hasHadOutage ? null : schedulerCountsAt(scan, workload, moment.ordinal)
  if (counts) return counts.serving < counts.wanted || deploymentHangsSinceMs(scan, workload, moment) !== null
  // The slow way: look at each instance that the scheduler has.
  const traceMoment = scan.traceMomentAt(moment)
  const app = pendingWorkloadOf(traceMoment, explainSubjectOf(workload))
  const isUnknownToScheduler = app === null
  return isUnknownToScheduler || isWaiting(traceMoment, workload.framework, app)
}
