import { asObject, asObjects } from '#base/json.ts'
import { embeddedPod } from '#model/marathon/podDocument.ts'
import { behaviourInEnvironment } from '#model/process.ts'
import type { Workload } from '../history/types.ts'
import type { Phrases } from '../overview/phrases.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { appAt } from '../trace/seriesIndex.ts'

/** The start time and the grace period of an app whose health check has killed it before it could start; else null. */
export function slowStartTimes(
  { trace, ordinal }: Pick<TraceMoment, 'trace' | 'ordinal'>,
  phrases: Phrases,
  { framework, id }: Workload,
): { start: string; grace: string } | null {
  const { app, failures } = appAt(trace, framework, id, ordinal)?.point ?? {}
  if (failures?.kind !== 'health' || failures.wasHealthy) return null
  const pod = embeddedPod(app)
  const checked = pod
    ? asObjects(pod['containers']).map(({ healthCheck, environment }) => ({
        check: asObject(healthCheck),
        env: { ...asObject(pod['environment']), ...asObject(environment) },
      }))
    : asObjects(asObject(app)?.['healthChecks']).map((check) => ({
        check,
        env: asObject(asObject(app)?.['env']) ?? {},
      }))
  for (const { check, env } of checked) {
    const startMs = behaviourInEnvironment(env as Record<string, string>).healthyAfterMs ?? 0
    const graceMs = 1000 * Number(check?.['gracePeriodSeconds'])
    if (startMs > graceMs) return { start: phrases.duration(startMs), grace: phrases.duration(graceMs) }
  }
  return null
}
