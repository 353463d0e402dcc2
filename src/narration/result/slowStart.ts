import { behaviourInEnvironment } from '#model/process.ts'
import type { Workload } from '#facts/history/types.ts'
import type { Phrases } from '../text/phrases.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { appAt } from '#facts/trace/seriesIndex.ts'
import { processesOf } from '#model/marathon/appProcesses.ts'

/** The start time and the grace period of an app whose health check has killed it before it could start; else null. */
export function slowStartTimes(
  { trace, ordinal }: Pick<TraceMoment, 'trace' | 'ordinal'>,
  phrases: Phrases,
  { framework, id }: Workload,
): { start: string; grace: string } | null {
  const app = appAt(trace, framework, id, ordinal)?.point
  if (app?.failures?.kind !== 'health' || app.failures.wasHealthy) return null
  for (const { healthChecks = [], env = {} } of processesOf(app)) {
    const startMs = behaviourInEnvironment(env as Record<string, string>).healthyAfterMs ?? 0
    const graceMs = healthChecks
      .map(({ gracePeriodSeconds }) => 1000 * Number(gracePeriodSeconds))
      .find((ms) => startMs > ms)
    if (graceMs !== undefined) return { start: phrases.duration(startMs), grace: phrases.duration(graceMs) }
  }
  return null
}
