/**
 * Cheap tests of whether an app waits in its scheduler's view, as the full diagnosis (`explain`) would report. They
 * read the snapshots that a scheduler records of each app. A moment is a time and the index (`ordinal`) of a record.
 */
import { partitionPoint } from '#base/search.ts'
import { appHead } from '#model/trace/appPoints.ts'
import { componentsUntil } from '../../history/steps.ts'
import { servingCountsAt } from '../../trace/seriesIndex.ts'
import { pendingWorkloadOf } from '../../why/explain.ts'
import { isWaiting, STUCK_MS } from '../../why/instances.ts'
import { appSnapshotsOf, countsAt } from '../facts.ts'
import { explainSubjectOf } from '../waits.ts'
import type { Scan } from './scan.ts'
import type { Moment, WorkloadLog } from './types.ts'

/** Time within which a status update gets from the master to a connected scheduler. */
const DELIVERY_MS = 50

/** The time since which a deployment hangs because an old instance does not stop; null if it does not hang. */
export function deploymentHangsSinceMs(scan: Scan, workload: WorkloadLog, moment: Moment): number | null {
  if (!countsAt(workload, moment.ordinal)?.deploying) return null
  const snapshots = appSnapshotsOf(scan, workload)
  const snapshot = snapshots && appHead(scan.trace, snapshots, scan.trace.pointAt(snapshots, moment.ordinal))
  if (snapshot?.stopSinceMs === undefined) return null
  const hangsFromMs = snapshot.stopSinceMs + STUCK_MS
  return hangsFromMs <= moment.atMs ? hangsFromMs : null
}

/** The instance counts in the scheduler's newest snapshot, read without parsing the instances; null without one. */
function schedulerCountsAt(scan: Scan, workload: WorkloadLog, ordinal: number) {
  const snapshots = appSnapshotsOf(scan, workload)
  if (!snapshots) return null
  const index = scan.trace.pointAt(snapshots, ordinal)
  return index < 0 ? null : servingCountsAt(scan.trace, snapshots, index)
}

/** The scheduler learns later than the master that instances run. Always false for a job. */
export function waitsInSchedulerView(scan: Scan, workload: WorkloadLog, moment: Moment): boolean {
  if (!workload.isAppOrProcess) return false
  // The snapshot's counts suffice, except after an outage: they may then include instances that are cut off or dead.
  const hasHadOutage = componentsUntil(scan.history, moment.ordinal).length > 0
  const counts = hasHadOutage ? null : schedulerCountsAt(scan, workload, moment.ordinal)
  if (counts) return counts.serving < counts.wanted || deploymentHangsSinceMs(scan, workload, moment) !== null
  const traceMoment = scan.runAt(moment)
  const app = pendingWorkloadOf(traceMoment, explainSubjectOf(workload))
  const isUnknownToScheduler = app === null
  return isUnknownToScheduler || isWaiting(traceMoment, workload.framework, app)
}

/** The time at which the scheduler notices a task's failure. If that takes unusually long, the time of the failure. */
export function failureNoticedMs(scan: Scan, workload: WorkloadLog, failureOrdinal: number, now: Moment): number {
  const failureMs = scan.timeOf(failureOrdinal)
  const limitMs = Math.min(failureMs + DELIVERY_MS, now.atMs)
  const isUnnoticedAt = (atMs: number): boolean => !waitsInSchedulerView(scan, workload, scan.momentAtTime(atMs))
  const noticedMs = partitionPoint(failureMs, limitMs, isUnnoticedAt)
  return noticedMs < limitMs ? noticedMs : failureMs
}
