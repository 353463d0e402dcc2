/** Measures how many instances of an app served over time, for upgrade summaries and parameter sweeps. */
import type { AppPoint } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { countStepsUntil } from './steps.ts'
import type { InstanceCounts, Workload } from './types.ts'

/** Instances of any version that serve, without those that the master is wrong about. */
export function confirmedServingCount({ serving, unconfirmed }: InstanceCounts): number {
  return serving - unconfirmed
}

/** The counts that held just before the record `from`, and their changes up to the record `to`. */
export function countsDuring({ counts }: Workload, from: number, to: number): readonly InstanceCounts[] {
  return counts.slice(Math.max(0, countStepsUntil(counts, from - 1) - 1), countStepsUntil(counts, to))
}

export interface Upgrade {
  /** Time from the change to the end of its deployment; null if it has not ended. */
  readonly tookMs: number | null
  /** Minimum and maximum number of instances that served during the upgrade, of either version. */
  readonly least: number
  readonly most: number
}

/** Null if no deployment of the workload started since that time. */
export function measureUpgrade(workload: Workload, sinceMs: number): Upgrade | null {
  const { counts, versions } = workload
  const version = versions.find(({ atMs }) => atMs >= sinceMs)
  // A forced change replaces a deployment without a pause, so a new instance count or version also marks a start.
  const isStart = ({ atMs, ordinal, deploying, wanted }: InstanceCounts, k: number): boolean =>
    atMs >= sinceMs &&
    deploying &&
    (!counts[k - 1]?.deploying || counts[k - 1]?.wanted !== wanted || ordinal >= (version?.ordinal ?? Infinity))
  const start = counts.find(isStart)
  if (!start) return null
  const end = counts.find(({ ordinal, deploying }) => ordinal > start.ordinal && !deploying)
  const served = countsDuring(workload, start.ordinal, end?.ordinal ?? Infinity).map(confirmedServingCount)
  return {
    tookMs: end ? end.atMs - sinceMs : null,
    least: served.reduce((least, one) => Math.min(least, one)),
    most: served.reduce((most, one) => Math.max(most, one)),
  }
}

interface Period {
  readonly fromMs: number
  readonly ms: number
  /** The record at which the period ends, or the last one of the run. */
  readonly ordinal: number
}

/**
 * Periods in which a scheduler counts fewer running instances of an app than it wants. Unlike the waits of `waits.ts`,
 * these ignore health and versions: the sweep's measure `waits` was released with that meaning.
 */
export function periodsBelowWanted(trace: TraceStore, app: string): readonly Period[] {
  const periods: Period[] = []
  for (const series of trace.series.values()) {
    // The time series of an app is named `app/<framework>/<app id>`.
    if (!series.name.startsWith('app/') || !series.name.endsWith(`/${app}`)) continue
    let fromMs: number | null = null
    // One extra pass, without a snapshot of the app, closes a period that lasts to the end of the run.
    for (let k = 0; k <= series.ordinals.length; k += 1) {
      const ordinal = series.ordinals[k] ?? trace.count - 1
      const atMs = series.ats[k] ?? (trace.at[ordinal] as number)
      const point = k < series.ordinals.length ? (trace.pointBody(series, k) as AppPoint | null) : null
      if (point && point.running < point.wanted) fromMs ??= atMs
      else if (fromMs !== null) {
        periods.push({ fromMs, ms: atMs - fromMs, ordinal })
        fromMs = null
      }
    }
  }
  return periods
}
