/** Measures an app's upgrade from its `counts`: an entry per change, with its time and trace index (`ordinal`). */
import { serviceIn, summarize } from './service.ts'
import { stepAt } from './steps.ts'
import type { InstanceCounts, Workload } from './types.ts'

export interface Upgrade {
  /** Time from the change to the end of its deployment; null if it has not ended. */
  readonly tookMs: number | null
  /** Minimum and maximum number of instances that served during the upgrade, of either version. */
  readonly least: number
  readonly most: number
}

/** Measures the first deployment that starts at `sinceMs` or later; null if there is none. */
export function measureUpgrade(workload: Workload, sinceMs: number): Upgrade | null {
  const { counts, versions } = workload
  const newVersion = versions.find(({ atMs }) => atMs >= sinceMs)
  const newVersionOrdinal = newVersion?.ordinal ?? Infinity
  const startsDeployment = ({ atMs, ordinal, deploying, wanted }: InstanceCounts, index: number): boolean => {
    if (atMs < sinceMs || !deploying) return false
    const before = counts[index - 1]
    // A forced change replaces a deployment without a pause, so a new instance count or version also marks a start.
    return !before?.deploying || before.wanted !== wanted || ordinal >= newVersionOrdinal
  }
  const start = counts.find(startsDeployment)
  if (!start) return null
  const end = counts.find(({ ordinal, deploying }) => ordinal > start.ordinal && !deploying)
  // A forced change may leave the counts as they are until its first instances run.
  const isForced = newVersion !== undefined && stepAt(counts, newVersion.ordinal)?.deploying === true
  const startMs = isForced ? Math.min(start.atMs, newVersion.atMs) : start.atMs
  const { fewest, most } = summarize(serviceIn([workload], startMs, end?.atMs ?? Infinity, end?.ordinal))
  return { tookMs: end ? end.atMs - sinceMs : null, least: fewest, most }
}
