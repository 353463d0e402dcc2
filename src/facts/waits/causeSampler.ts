/**
 * Decides when to diagnose a workload during one period of waiting, and keeps the results. A diagnosis checks every
 * agent, so we take one soon after each change, and ever more rarely while the cause stays the same.
 *
 * The times depend only on earlier records, and the sample at a cursor is kept apart. So a cursor gets the same answer
 * however far the run has been read, and whatever was asked before.
 */
import { partitionPoint } from '#base/search.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { diagnoseWorkload } from '../why/explain.ts'
import { historyOf } from '../history/history.ts'
import { IN_FLIGHT_MS } from '../history/steps.ts'
import { type CauseSample, type CauseSource, causeStartMs, recheckMs, type Stretch, withSample } from './stretches.ts'
import { isSampledCoarsely, LASTING_MS, samplingFactor } from '../history/thresholds.ts'
import type { RecordStamp, Workload } from '../history/types.ts'

/** The shortest time between samples. With whole seconds, they could fall in step with the allocator. */
const MIN_GAP_MS = 850
/** The same for changes of other workloads, and for all changes in a large cluster. */
const SLOW_GAP_MS = 2000
const MAX_GAP_MS = 16_000
/** Time after a change by which its messages have arrived and an allocation has run. */
const SETTLE_MS = 1100
/** Time in which a scheduler usually hears what the master knows. */
const NOTICE_MS = 20
/** Multiplied by the sampling factor. A small cluster is exact to the millisecond. */
const LARGE_CLUSTER_PRECISION_MS = 500

export function sampleCause(moment: TraceMoment, workload: Workload): CauseSample {
  return { ordinal: moment.ordinal, atMs: moment.at, ...diagnoseWorkload(moment, workload) }
}

export class CauseSampler {
  private readonly start: RecordStamp
  /** What was known after each scheduled sample. */
  private readonly sampled: Stretch[] = []
  /** The last result of `stretchAt`. */
  private latest: Stretch | null = null

  constructor(start: RecordStamp) {
    this.start = start
  }

  /** The stretch of the last scheduled sample before a moment, which may be some seconds old. */
  stretchBefore(moment: TraceMoment, workload: Workload): Stretch | null {
    const { sampled } = this
    const source = sourceOf(moment, workload)
    const untilMs = Math.floor(moment.at)
    this.dropOutdated(({ atMs, ordinal }) => moment.trace.ordinalAt(atMs) !== ordinal)
    for (let atMs = this.nextSampleMs(moment, workload); atMs < untilMs; atMs = this.nextSampleMs(moment, workload))
      sampled.push(this.extend(source, sampled.at(-1) ?? null, source.sampleAt(atMs)))
    return sampled[partitionPoint(0, sampled.length, (k) => (sampled[k] as Stretch).sample.atMs < untilMs) - 1] ?? null
  }

  /** The stretch that a moment is in. */
  stretchAt(moment: TraceMoment, workload: Workload): Stretch {
    const at = Math.floor(moment.at)
    if (this.latest?.sample.ordinal === moment.ordinal && this.latest.sample.atMs === at) return this.latest
    const before = this.stretchBefore(moment, workload)
    return (this.latest = this.extend(sourceOf(moment, workload), before, sampleCause({ ...moment, at }, workload)))
  }

  /** Forgets the newest samples: those after an edit, and those taken before their records had arrived. */
  dropOutdated(isOutdated: (sample: RecordStamp) => boolean): void {
    this.sampled.length = this.sampled.findLastIndex(({ sample }) => !isOutdated(sample)) + 1
    if (this.latest && isOutdated(this.latest.sample)) this.latest = null
  }

  private extend(source: CauseSource, stretch: Stretch | null, sample: CauseSample): Stretch {
    return stretch ? withSample(source, stretch, sample) : { start: this.start, sample, previous: null }
  }

  private nextSampleMs(moment: TraceMoment, workload: Workload): number {
    const [isLarge, factor] = [isSampledCoarsely(moment.scenario), samplingFactor(moment.scenario)]
    const stretch = this.sampled.at(-1)
    if (!stretch) return this.start.atMs + (isLarge ? SLOW_GAP_MS : 0)
    const { events } = historyOf(moment)
    const lastMs = stretch.sample.atMs
    const minGapMs = isLarge ? SLOW_GAP_MS : MIN_GAP_MS
    const lastingMs = causeStartMs(stretch) + LASTING_MS
    // A change just before the last sample had not taken effect in that sample, so we look back a little.
    const settledMs = <T>(list: readonly T[], stampOf: (item: T) => RecordStamp): number =>
      firstMsAfter(list, stampOf, lastMs - SETTLE_MS) + SETTLE_MS
    const dueMs = Math.min(
      recheckMs(stretch, minGapMs),
      lastMs + MAX_GAP_MS * factor,
      lastingMs > lastMs ? lastingMs : Infinity,
      Math.max(
        lastMs + minGapMs,
        settledMs(workload.counts, (step) => step),
      ),
      Math.max(
        lastMs + SLOW_GAP_MS * factor,
        settledMs(events, ({ step }) => step),
      ),
    )
    if (isLarge) return dueMs
    // An action, or a change of an own task, may bring a cause that is over before things have settled.
    const [first, end] = [lastMs - NOTICE_MS, dueMs].map((ms) => countUntil(events, ({ step }) => step, ms))
    const own = events
      .slice(first, end)
      .find((event) => event.kind === 'action' || (event.kind === 'task' && event.task.workload === workload))
    return own ? Math.min(dueMs, Math.max(lastMs + minGapMs, own.step.atMs + NOTICE_MS)) : dueMs
  }
}

function countUntil<T>(list: readonly T[], stampOf: (item: T) => RecordStamp, untilMs: number): number {
  return partitionPoint(0, list.length, (k) => stampOf(list[k] as T).atMs <= untilMs)
}

function firstMsAfter<T>(list: readonly T[], stampOf: (item: T) => RecordStamp, afterMs: number): number {
  const item = list[countUntil(list, stampOf, afterMs)]
  return item ? stampOf(item).atMs : Infinity
}

function sourceOf(moment: TraceMoment, workload: Workload): CauseSource {
  const { trace, scenario } = moment
  return {
    trace,
    sampleAt: (at) => sampleCause({ trace, scenario, ordinal: trace.ordinalAt(at), at }, workload),
    precisionMs: isSampledCoarsely(scenario) ? LARGE_CLUSTER_PRECISION_MS * samplingFactor(scenario) : 1,
    actions: historyOf(moment).actions,
    toleranceMs: IN_FLIGHT_MS,
    minGapMs: isSampledCoarsely(scenario) ? Infinity : MIN_GAP_MS,
  }
}
