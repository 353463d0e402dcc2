/**
 * Finds the periods in which a workload waits, without diagnosing their causes. There are two kinds, which may overlap.
 * In a shortage, too few instances run. In a stuck stop, the deployment hangs because an old instance does not stop.
 */
import { getOrAdd } from '#base/collections.ts'
import { appHead } from '#model/trace/appPoints.ts'
import { appSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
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

interface Period {
  readonly fromMs: number
  /** Infinity while the period lasts. */
  toMs: number
}

/** Whether too few instances run on reachable agents, or the workload's scheduler is gone. */
function lacksInstances(counts: InstanceCounts | undefined, scheduler: ComponentStep | undefined): boolean {
  if (!counts || counts.wanted === 0) return false
  const isGone = scheduler?.states.some((state) => state === 'down' || state === 'removed') ?? false
  return isGone || counts.confirmed < counts.wanted
}

/** Each call of a `read…` method continues where the last one stopped. */
class WaitPeriods {
  readonly shortages: ShortagePeriod[] = []
  readonly stuckStops: Period[] = []
  private openStop: Period | null = null
  private countsRead = 0
  private schedulerRead = 0
  private pointsRead = 0

  /** Reads the changes of the workload's counts and of its scheduler's state, in the order of the trace. */
  readShortages({ counts }: Workload, schedulerSteps: readonly ComponentStep[]): void {
    for (;;) {
      const [nextCounts, nextScheduler] = [counts[this.countsRead], schedulerSteps[this.schedulerRead]]
      const step =
        nextCounts && (!nextScheduler || nextCounts.ordinal < nextScheduler.ordinal) ? nextCounts : nextScheduler
      if (!step) return
      if (step === nextCounts) this.countsRead += 1
      else this.schedulerRead += 1
      const last = this.shortages.at(-1)
      const isOpen = last?.end === null
      if (isOpen === lacksInstances(counts[this.countsRead - 1], schedulerSteps[this.schedulerRead - 1])) continue
      if (isOpen) last.end = step
      else this.shortages.push({ start: step, end: null })
    }
  }

  /** Reads the snapshots (points) that Marathon records for the app. */
  readStuckStops({ framework, id, counts }: Workload, trace: TraceStore): void {
    const series = trace.series.get(appSeries(framework, id))
    for (; series && this.pointsRead < series.ats.length; this.pointsRead += 1) {
      const { deploying, running = 0, wanted = 0 } = stepAt(counts, series.ordinals[this.pointsRead] as number) ?? {}
      // Most points are those of a launch, and need not be parsed.
      const sinceMs = deploying && running >= wanted ? appHead(trace, series, this.pointsRead)?.stopSinceMs : undefined
      const fromMs = sinceMs === undefined ? undefined : sinceMs + STUCK_MS
      if (fromMs === this.openStop?.fromMs) continue
      if (this.openStop) this.openStop.toMs = series.ats[this.pointsRead] as number
      this.openStop = fromMs === undefined ? null : { fromMs, toMs: Infinity }
      if (this.openStop) this.stuckStops.push(this.openStop)
    }
  }
}

const PERIODS = new WeakMap<Workload, WaitPeriods>()

/** Returns the periods in the whole trace so far, also those after the moment. */
export function waitPeriodsOf(moment: TraceMoment, workload: Workload): Pick<WaitPeriods, 'shortages' | 'stuckStops'> {
  const periods = getOrAdd(PERIODS, workload, () => new WaitPeriods())
  periods.readShortages(workload, historyOf(moment).component(workload.framework)?.steps ?? [])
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
  let sinceMs: number | null = null
  for (const { fromMs, toMs } of periods.sort((a, b) => b.fromMs - a.fromMs))
    if (toMs >= (sinceMs ?? moment.at)) sinceMs = fromMs
  return sinceMs
}
