/** The periods in which a deployment hangs because an old instance does not stop, although all wanted ones serve. */
import { appHead } from '#model/trace/appPoints.ts'
import { appSeries } from '#model/trace/series.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { STUCK_MS } from '../why/instances.ts'
import { stepAt } from './steps.ts'
import type { Workload } from './types.ts'

interface Period {
  readonly fromMs: number
  toMs: number
}

/** Finds these periods incrementally, from the snapshots (points) that Marathon records for the app. */
export class StuckStops {
  private readonly workload: Workload
  private readonly periods: Period[] = []
  private open: Period | null = null
  private pointsRead = 0

  constructor(workload: Workload) {
    this.workload = workload
  }

  /** A period that has not ended lasts until `Infinity`. */
  read(trace: TraceStore): readonly Period[] {
    const { framework, id, counts } = this.workload
    const series = trace.series.get(appSeries(framework, id))
    for (; series && this.pointsRead < series.ats.length; this.pointsRead += 1) {
      const { deploying, running = 0, wanted = 0 } = stepAt(counts, series.ordinals[this.pointsRead] as number) ?? {}
      // Most points are those of a launch, and need not be parsed.
      const sinceMs = deploying && running >= wanted ? appHead(trace, series, this.pointsRead)?.stopSinceMs : undefined
      const fromMs = sinceMs === undefined ? undefined : sinceMs + STUCK_MS
      if (fromMs === this.open?.fromMs) continue
      if (this.open) this.open.toMs = series.ats[this.pointsRead] as number
      this.open = fromMs === undefined ? null : { fromMs, toMs: Infinity }
      if (this.open) this.periods.push(this.open)
    }
    return this.periods
  }
}
