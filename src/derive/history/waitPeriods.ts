/**
 * Finds the periods in which a workload (an app or job) waits, without diagnosing why. The two kinds may overlap:
 * - In a shortage, too few instances run.
 * - In a stuck stop, a deployment hangs because an old instance has not stopped within `STUCK_MS`.
 *
 * The input is the run's history, whose lists (`counts`, `steps`) have an entry for each change. An entry is stamped
 * with its time and its `ordinal`, the index of its trace record. `moment` is the playback position.
 */
import { getOrAdd } from '#base/collections.ts'
import { readAppSummary } from '#model/trace/appPoints.ts'
import { appSeries } from '#model/trace/series.ts'
import type { Series, TraceStore } from '#model/trace/store.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { STUCK_MS } from '../why/instances.ts'
import { historyOf } from './history.ts'
import { stepAt } from './steps.ts'
import type { ComponentStep, InstanceCounts, RecordStamp, Workload } from './types.ts'

export interface ShortagePeriod {
  readonly start: RecordStamp
  /** Null while the shortage lasts. */
  end: RecordStamp | null
}

export interface Period {
  readonly fromMs: number
  /** Infinity while the period lasts. */
  toMs: number
}

const PERIODS_BY_WORKLOAD = new WeakMap<Workload, WaitPeriods>()

/** Returns the periods in the whole trace so far, also those after the moment. */
export function waitPeriodsOf(moment: TraceMoment, workload: Workload): Pick<WaitPeriods, 'shortages' | 'stuckStops'> {
  const periods = getOrAdd(PERIODS_BY_WORKLOAD, workload, () => new WaitPeriods())
  const schedulerSteps = historyOf(moment).component(workload.framework)?.steps ?? []
  periods.readShortages(workload, schedulerSteps)
  periods.readStuckStops(workload, moment.trace)
  return periods
}

/** Returns the time since which a workload has waited without a break, or null. Periods that touch are one wait. */
export function waitingSinceMs(moment: TraceMoment, workload: Workload): number | null {
  const { shortages, stuckStops } = waitPeriodsOf(moment, workload)
  const periods = shortages
    .filter(({ start }) => start.ordinal <= moment.ordinal)
    .map(({ start, end }) => ({ fromMs: start.atMs, toMs: end?.atMs ?? Infinity }))
    .concat(stuckStops.filter(({ fromMs }) => fromMs <= moment.at))
  // Walk back in time, for as long as each period reaches the start of the one after it.
  let sinceMs: number | null = null
  for (const { fromMs, toMs } of periods.sort((a, b) => b.fromMs - a.fromMs))
    if (toMs >= (sinceMs ?? moment.at)) sinceMs = fromMs
  return sinceMs
}

/** Whether too few instances run on reachable agents, or the workload's scheduler is gone. */
function lacksInstances(counts: InstanceCounts | undefined, schedulerStep: ComponentStep | undefined): boolean {
  if (!counts || counts.wanted === 0) return false
  const isSchedulerGone = schedulerStep?.states.some((state) => state === 'down' || state === 'removed') ?? false
  return isSchedulerGone || counts.confirmedRunning < counts.wanted
}

/**
 * The time from which the stop that a deployment waits for counts as stuck, according to one of the snapshots that
 * Marathon records of an app. Null if the deployment waits for no stop.
 */
function stuckFromMs(trace: TraceStore, workload: Workload, snapshots: Series, index: number): number | null {
  const counts = stepAt(workload.counts, snapshots.ordinals[index] as number)
  // Parsing is costly, so we parse the snapshot only during a deployment whose new instances all run.
  if (!counts?.deploying || counts.running < counts.wanted) return null
  const snapshot = readAppSummary(trace, snapshots, index)
  return snapshot?.stopSinceMs === undefined ? null : snapshot.stopSinceMs + STUCK_MS
}

/** Each call of a `read…` method continues where the last one stopped. */
class WaitPeriods {
  readonly shortages: ShortagePeriod[] = []
  /** A period is added as soon as a stop begins, dated `STUCK_MS` ahead. It is removed if the stop ends in time. */
  readonly stuckStops: Period[] = []
  private countsRead = 0
  private schedulerStepsRead = 0
  private snapshotsRead = 0

  readShortages({ counts }: Workload, schedulerSteps: readonly ComponentStep[]): void {
    for (;;) {
      // The two lists are merged in the order of the trace.
      const [nextCounts, nextSchedulerStep] = [counts[this.countsRead], schedulerSteps[this.schedulerStepsRead]]
      const areCountsFirst = nextCounts && nextCounts.ordinal < (nextSchedulerStep?.ordinal ?? Infinity)
      const change = areCountsFirst ? nextCounts : nextSchedulerStep
      if (!change) return
      if (areCountsFirst) this.countsRead += 1
      else this.schedulerStepsRead += 1
      const isLacking = lacksInstances(counts[this.countsRead - 1], schedulerSteps[this.schedulerStepsRead - 1])
      const lastPeriod = this.shortages.at(-1)
      const wasLacking = lastPeriod?.end === null
      if (isLacking && !wasLacking) this.shortages.push({ start: change, end: null })
      if (wasLacking && !isLacking) lastPeriod.end = change
    }
  }

  readStuckStops(workload: Workload, trace: TraceStore): void {
    const snapshots = trace.series.get(appSeries(workload.framework, workload.id))
    for (; snapshots && this.snapshotsRead < snapshots.ordinals.length; this.snapshotsRead += 1) {
      const snapshotMs = snapshots.timesMs[this.snapshotsRead] as number
      const fromMs = stuckFromMs(trace, workload, snapshots, this.snapshotsRead)
      const lastPeriod = this.stuckStops.at(-1)
      if (lastPeriod?.toMs === Infinity) {
        const isSameStop = lastPeriod.fromMs === fromMs
        if (isSameStop) continue
        const hasStoppedInTime = snapshotMs < lastPeriod.fromMs
        if (hasStoppedInTime) this.stuckStops.pop()
        else lastPeriod.toMs = snapshotMs
      }
      if (fromMs !== null) this.stuckStops.push({ fromMs, toMs: Infinity })
    }
  }
}
