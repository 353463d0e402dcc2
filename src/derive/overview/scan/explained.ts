/** Cheap tests of whether the full diagnosis (`explain`) would report an app (`topic`) as waiting. */
import { partitionPoint } from '#base/search.ts'
import { appHead } from '#model/trace/appPoints.ts'
import { componentsUntil } from '../../history/steps.ts'
import { servingCountsAt } from '../../trace/seriesIndex.ts'
import { pendingWorkloadOf } from '../../why/explain.ts'
import { isWaiting, STUCK_MS } from '../../why/instances.ts'
import { toTraceMoment, appSeriesOfTopic, explainSubjectOf } from '../context.ts'
import { instanceCountsAt } from '../facts.ts'
import type { Scan } from './scan.ts'
import type { Moment, Topic } from './types.ts'

/** The time since which a deployment hangs because an old instance does not stop; null if it does not hang. */
export function deploymentHangsSinceMs(scan: Scan, topic: Topic, { ordinal, at }: Moment): number | null {
  const series = instanceCountsAt(topic, ordinal)?.deploying ? appSeriesOfTopic(scan, topic) : undefined
  const sinceMs = series && appHead(scan.trace, series, scan.trace.pointAt(series, ordinal))?.stopSinceMs
  return sinceMs !== undefined && sinceMs + STUCK_MS <= at ? sinceMs + STUCK_MS : null
}

/** `explain` follows the scheduler, which learns later than the master that instances run. */
export function isExplainedAsWaiting(scan: Scan, topic: Topic, when: Moment | number): boolean {
  if (topic.id === '') return false
  const moment = toTraceMoment(scan, when)
  // Without trouble in the cluster the scheduler's counts decide, which are read without parsing its instances.
  const series = componentsUntil(scan.history, moment.ordinal).length === 0 ? appSeriesOfTopic(scan, topic) : undefined
  const k = series ? scan.trace.pointAt(series, moment.ordinal) : -1
  const served = series && k >= 0 ? servingCountsAt(scan.trace, series, k) : null
  if (served) return served.serving < served.wanted || deploymentHangsSinceMs(scan, topic, moment) !== null
  const pendingWorkload = pendingWorkloadOf(moment, explainSubjectOf(topic))
  return pendingWorkload === null || isWaiting(moment, topic.framework, pendingWorkload)
}

/** Time within which a status update gets from the master to a connected scheduler. */
const IN_FLIGHT_MS = 50

/** The time at which a failure makes `explain` say that an app waits; the failure's own if that does not follow at once. */
export function failureNoticedMs(scan: Scan, topic: Topic, failure: number, now: Moment): number {
  const fromMs = scan.timeOf(failure)
  const toMs = Math.min(fromMs + IN_FLIGHT_MS, now.at)
  const found = partitionPoint(
    fromMs,
    toMs,
    (at) => !isExplainedAsWaiting(scan, topic, { ordinal: scan.trace.ordinalAt(at), at }),
  )
  return found < toMs ? found : fromMs
}
