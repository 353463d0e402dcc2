/**
 * Cheap tests of whether the full diagnosis (`explain`) would report an app (`topic`) as waiting. They read the snapshots
 * that a scheduler records of each app. A moment is a time together with the index (`ordinal`) of a trace record.
 */
import { partitionPoint } from '#base/search.ts'
import { appHead } from '#model/trace/appPoints.ts'
import { componentsUntil } from '../../history/steps.ts'
import { servingCountsAt } from '../../trace/seriesIndex.ts'
import { pendingWorkloadOf } from '../../why/explain.ts'
import { isWaiting, STUCK_MS } from '../../why/instances.ts'
import { toTraceMoment, appSeriesOfTopic, explainSubjectOf, isAppOrProcess } from '../context.ts'
import { instanceCountsAt } from '../facts.ts'
import type { Scan } from './scan.ts'
import type { Moment, Topic } from './types.ts'

/** Time within which a status update gets from the master to a connected scheduler. */
const DELIVERY_MS = 50

/** The time since which a deployment hangs because an old instance does not stop; null if it does not hang. */
export function deploymentHangsSinceMs(scan: Scan, topic: Topic, moment: Moment): number | null {
  if (!instanceCountsAt(topic, moment.ordinal)?.deploying) return null
  const snapshots = appSeriesOfTopic(scan, topic)
  const snapshot = snapshots && appHead(scan.trace, snapshots, scan.trace.pointAt(snapshots, moment.ordinal))
  if (snapshot?.stopSinceMs === undefined) return null
  const hangsFromMs = snapshot.stopSinceMs + STUCK_MS
  return hangsFromMs <= moment.atMs ? hangsFromMs : null
}

/** The instance counts in the scheduler's newest snapshot, read without parsing the instances; null without one. */
function schedulerCountsAt(scan: Scan, topic: Topic, ordinal: number) {
  const snapshots = appSeriesOfTopic(scan, topic)
  if (!snapshots) return null
  const index = scan.trace.pointAt(snapshots, ordinal)
  return index < 0 ? null : servingCountsAt(scan.trace, snapshots, index)
}

/** `explain` follows the scheduler, which learns later than the master that instances run. Always false for a job. */
export function isExplainedAsWaiting(scan: Scan, topic: Topic, moment: Moment): boolean {
  if (!isAppOrProcess(topic)) return false
  // The scheduler's counts are a shortcut. After an outage they may include instances that are cut off or dead.
  const hasHadOutage = componentsUntil(scan.history, moment.ordinal).length > 0
  const counts = hasHadOutage ? null : schedulerCountsAt(scan, topic, moment.ordinal)
  if (counts) return counts.serving < counts.wanted || deploymentHangsSinceMs(scan, topic, moment) !== null
  const traceMoment = toTraceMoment(scan, moment)
  const app = pendingWorkloadOf(traceMoment, explainSubjectOf(topic))
  const isUnknownToScheduler = app === null
  return isUnknownToScheduler || isWaiting(traceMoment, topic.framework, app)
}

/** The time at which the scheduler notices a task's failure. If that takes unusually long, the time of the failure. */
export function failureNoticedMs(scan: Scan, topic: Topic, failureOrdinal: number, now: Moment): number {
  const failureMs = scan.timeOf(failureOrdinal)
  const limitMs = Math.min(failureMs + DELIVERY_MS, now.atMs)
  const isUnnoticedAt = (atMs: number): boolean => !isExplainedAsWaiting(scan, topic, scan.momentAtTime(atMs))
  const noticedMs = partitionPoint(failureMs, limitMs, isUnnoticedAt)
  return noticedMs < limitMs ? noticedMs : failureMs
}
