import { asObjects } from '#base/json.ts'
import { lacksInstances } from '#facts/history/service.ts'
import type { Workload } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import { processesOf } from '#model/marathon/appProcesses.ts'
import { isMarathonProtocol } from '#facts/why/behavior.ts'
import type { Phase } from './phases.ts'

/** Marathon runs its first check after at most this long, whatever the interval is. */
const FIRST_CHECK_SECONDS = 5
/** A Mesos check that fails right after the start adds its short delay to the wait. */
const SLACK_MS = 2000

/** The interval of an app's health check, if `phase` was a single wait for that check's next run. */
export function awaitedCheckIntervalMs(now: TraceMoment, workload: Workload, phase: Phase): number | null {
  const isOver = !lacksInstances(workload, now.ordinal) || phase.spans.every(({ toMs }) => toMs < now.at)
  const point =
    phase.kind === 'health' && isOver && appAt(now.trace, workload.framework, workload.id, now.ordinal)?.point
  if (!point) return null
  for (const check of processesOf(point).flatMap(({ healthChecks }) => asObjects(healthChecks))) {
    const intervalMs = 1000 * Number(check['intervalSeconds'])
    const delaySeconds = isMarathonProtocol(check['protocol']) ? 0 : Number(check['delaySeconds'])
    const firstCheckMs = 1000 * Math.max(FIRST_CHECK_SECONDS, delaySeconds)
    if (phase.ms > firstCheckMs + SLACK_MS && phase.ms <= intervalMs + SLACK_MS) return intervalMs
  }
  return null
}
