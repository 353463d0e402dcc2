/** What a result says about an app, in its headline or in the app's line, as data. */
import { lacksInstances, serviceAt } from '#facts/history/service.ts'
import { stepAt } from '#facts/history/steps.ts'
import type { Workload } from '#facts/history/types.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { keepsFailing } from '#facts/why/relaunching.ts'
import type { Lead } from './context.ts'
import type { Impact } from './impacts.ts'
import type { Verdict } from './types.ts'

export function verdictOn(app: Workload, now: TraceMoment, lead: Lead, impacts: readonly Impact[]): Verdict {
  const own = lead.subject === app ? lead : undefined
  if (own?.verdict) return own.verdict
  const impact = own ? own.impact : impacts.find(({ workload }) => workload === app)
  if (impact?.isOpen) return { kind: impact.severity === 'isDown' ? 'down' : 'degraded' }
  if (impact) return impact.downMs > 0 ? { kind: 'down', ms: impact.downMs } : { kind: 'degraded', ms: impact.shortMs }
  const { kind, ms, count = 0, expected = 0 } = own?.measure?.() ?? {}
  if (ms) return kind === 'surplus' ? { kind: 'duplicates', ms, count: count - expected } : { kind: 'waiting', ms }
  if (keepsFailing(now, app)) return { kind: 'failing' }
  if (!lacksInstances(app, now.ordinal)) return { kind: 'none' }
  const { wanted = 0 } = stepAt(app.counts, now.ordinal) ?? {}
  return { kind: serviceAt(app, now.ordinal) < wanted ? 'waiting' : 'unreported' }
}
