/** The numbers behind a result's sentences about one app. A comparison shows those of two results side by side. */
import { once } from '#base/once.ts'
import { peakInstances } from '#facts/history/peak.ts'
import { isApp, stepAt, workloadsUntil } from '#facts/history/steps.ts'
import type { Workload } from '#facts/history/types.ts'
import { measureUpgrade } from '#facts/history/upgradeMetrics.ts'
import type { Context, Lead } from './context.ts'
import { duplicatesIn } from './duplicates.ts'
import type { Impact } from './impacts.ts'

export interface AppFigures {
  /** The app's worst loss of service. */
  readonly impact: Impact | null
  /** The instances that ran beside their replacements. */
  readonly duplicates: number
  /** How long its launch took, if the headline says that. */
  readonly launchMs: number | null
  /** For a finished upgrade: its duration, and the most instances that were starting or running at once. */
  readonly upgrade: { readonly tookMs: number; readonly peak: number } | null
}

export const NO_FIGURES: AppFigures = { impact: null, duplicates: 0, launchMs: null, upgrade: null }

function upgradeOf({ now, period }: Context, app: Workload): AppFigures['upgrade'] {
  const version = stepAt(app.versions, now.ordinal)
  const isDeploying = stepAt(app.counts, now.ordinal)?.deploying
  if (!version || version.atMs < period.fromMs || version.cause === 'created' || isDeploying) return null
  const tookMs = measureUpgrade(app, period.fromMs)?.tookMs ?? null
  return tookMs === null ? null : { tookMs, peak: peakInstances(app, period.fromMs, now.ordinal) }
}

/** The returned function leaves out what was over before `sinceMs`. */
export function appFigures(context: Context, lead: Lead, impacts: readonly Impact[]) {
  const { now, scan } = context
  const allDuplicates = once(() => duplicatesIn(context, workloadsUntil(scan.history, now.ordinal).filter(isApp)))
  return (app: Workload, sinceMs = 0): AppFigures => {
    const lasts = ({ toMs }: { readonly toMs: number }): boolean => toMs >= sinceMs
    const isSubject = lead.subject === app
    const impact = (isSubject && lead.impact) || impacts.find(({ workload }) => workload === app)
    const duplicates = allDuplicates().find((one) => one.app === app && (one.isOpen || one.measure.periods.some(lasts)))
    const isOver = now.at < sinceMs
    return {
      impact: impact && (impact.isOpen || impact.losses.some(lasts)) ? impact : null,
      duplicates: duplicates?.count ?? 0,
      launchMs: (isSubject && !isOver && lead.launchMs) || null,
      upgrade: isOver ? null : upgradeOf(context, app),
    }
  }
}
