/** Where the timeline's axis starts and ends, and which long quiet periods it collapses (`folds`). */
import { max, min, sort } from 'd3'
import { findFoldedPeriods, type Period } from './axis.ts'
import { timelineIndexOf } from './timelineIndex.ts'
import type { SeenRun } from './types.ts'

/** Minimum length of the axis while the cluster is idle, and from its first activity on. */
const MIN_IDLE_LENGTH_MS = 15_000
const MIN_ACTIVE_LENGTH_MS = 2500
const GROWTH_FACTOR = 1.6
/** Part of the axis that stays free before the first action, and after the cursor for the newest labels. */
const MARGIN = 0.12
/** An idle beginning is left out if it would take more than this part of the axis. */
const MAX_IDLE_SHARE = 0.2

/** The time of the first action, app or job, unless it lies after `at`, the latest time that the user has seen. */
function firstActivityMs({ history, at }: SeenRun): number | undefined {
  const firstWorkloadCreation = history.workloads[0]?.counts[0]
  const firstMs = min([history.actions[0], firstWorkloadCreation], (event) => event?.atMs)
  return firstMs !== undefined && firstMs <= at ? firstMs : undefined
}

/** Without an end of the scenario, the axis grows in steps when the user nears its end, so that bars seldom move. */
function axisEndMs(run: SeenRun, isLive: boolean): number {
  const { untilMs, actions } = run.scenario
  if (untilMs !== null && !isLive) return Math.max(untilMs, run.at, 1)
  const firstMs = firstActivityMs(run)
  const [fromMs, minLengthMs] = firstMs === undefined ? [0, MIN_IDLE_LENGTH_MS] : [firstMs, MIN_ACTIVE_LENGTH_MS]
  const neededMs = (1 + MARGIN) * (Math.max(run.at, actions.at(-1)?.atMs ?? 0) - fromMs)
  // The fewest multiplications by `GROWTH_FACTOR` that make the axis long enough.
  const steps = Math.max(0, Math.ceil(Math.log(neededMs / minLengthMs) / Math.log(GROWTH_FACTOR)))
  return Math.round(fromMs + minLengthMs * GROWTH_FACTOR ** steps)
}

export interface Extent {
  /** Shortly before the first action, or 0. */
  readonly startMs: number
  readonly endMs: number
  readonly folds: readonly Period[]
}

/** `runs` has two entries in a comparison, whose sides share the axis. A live run ignores the scenario's end. */
export function extentOf(runs: readonly SeenRun[], isLiveRun = false): Extent {
  const endMs = max(runs, (run) => axisEndMs(run, isLiveRun)) ?? 1
  const firstMs = min(runs, firstActivityMs) ?? 0
  const isIdleLong = firstMs > MAX_IDLE_SHARE * endMs && firstMs < endMs
  const startMs = isIdleLong ? Math.floor(Math.max(0, firstMs - MARGIN * (endMs - firstMs))) : 0
  const changesMs = sort(runs.flatMap(({ history, at }) => timelineIndexOf(history).changesUntil(at)))
  return { startMs, endMs, folds: findFoldedPeriods(changesMs, endMs) }
}
