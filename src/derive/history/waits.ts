/**
 * Lists the waits of a workload, for the timeline and the Overview. A wait is a period in which the workload lacks
 * instances, or its deployment hangs, for one cause. Waits are computed on demand and cached, because diagnosing a
 * cause means checking every agent. The cursor (`moment`) is the playback position.
 */
import { getOrAdd } from '#base/collections.ts'
import { partitionPoint } from '#base/search.ts'
import { type Diagnosis, diagnoseWorkload } from '../why/explain.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { historyOf } from './history.ts'
import { type CauseSampler, type CauseSample, Shortage } from './shortage.ts'
import { stepAt } from './steps.ts'
import { waitPeriodsOf } from './waitPeriods.ts'
import type { History, Span, Wait, Workload } from './types.ts'

/** Number of agents up to which a cause is sampled after every change in the cluster. */
export const SMALL_CLUSTER_AGENTS = 100
/** In a larger cluster, time alone changes the cause at the cursor only this often, not at every frame. */
const COARSE_MS = 1000

/** The periods in which one workload has too few instances. Each period is split into waits, one per cause. */
class Shortages {
  private readonly shortages: Shortage[] = []
  private readonly workload: Workload
  private readonly history: History
  private readonly sampler: CauseSampler
  private run: TraceMoment
  /** Cached waits of the shortages that are over; `finishedCounts[k]` is their number up to shortage k. */
  private readonly finished: Span<Wait>[] = []
  private readonly finishedCounts: number[] = []
  private cursorSample: CauseSample | null = null

  constructor(run: TraceMoment, workload: Workload, history: History) {
    this.run = run
    this.workload = workload
    this.history = history
    const sampleAt: CauseSampler['sampleAt'] = (atMs) => {
      const { trace, scenario } = this.run
      const ordinal = trace.ordinalAt(atMs)
      return { ordinal, atMs, ...diagnoseWorkload({ trace, scenario, ordinal, at: atMs }, workload) }
    }
    const scale = Math.max(1, Math.ceil(run.scenario.agents.length / SMALL_CLUSTER_AGENTS))
    this.sampler = { sampleAt, own: workload.counts, events: history.events, scale }
  }

  /** The cause at the cursor. */
  now(moment: TraceMoment): CauseSample {
    const { trace, ordinal, at } = moment
    const lastCounts = stepAt(this.workload.counts, ordinal)
    const tickMs = at - (at % COARSE_MS) - 1
    const isCoarse =
      this.sampler.scale > 1 && (lastCounts?.atMs ?? at) < tickMs - COARSE_MS && trace.typeOf(ordinal) !== 'halted'
    const stamp = isCoarse ? { ordinal: trace.ordinalAt(tickMs), atMs: tickMs } : { ordinal, atMs: at }
    if (this.cursorSample?.ordinal === stamp.ordinal && this.cursorSample.atMs === stamp.atMs) return this.cursorSample
    const found = diagnoseWorkload({ ...moment, ordinal: stamp.ordinal, at: stamp.atMs }, this.workload)
    return (this.cursorSample = { ...stamp, ...found })
  }

  waits(moment: TraceMoment): readonly Span<Wait>[] {
    const lasting = this.lasting(moment)
    const last = lasting.at(-1)
    if (!last?.open || last.step.why === null) return lasting
    const now = this.now(moment)
    const shortage = this.shortages.findLast(({ period }) => period.start.ordinal <= moment.ordinal)
    if (!shortage || last.step.facts.how === 'stuck' || now.atMs <= last.step.seen.atMs) return lasting
    return [...lasting.slice(0, -1), ...shortage.untilNow(last, now)]
  }

  cause(moment: TraceMoment): Diagnosis | undefined {
    if (this.sampler.scale === 1) return this.now(moment)
    // Hundreds of launches may be under way, and those that are short are not worth a look at every agent.
    const last = this.waits(moment).at(-1)
    return last?.open ? last.step : undefined
  }

  lasting(moment: TraceMoment): readonly Span<Wait>[] {
    this.run = moment
    for (const period of waitPeriodsOf(moment, this.workload).shortages.slice(this.shortages.length))
      this.shortages.push(new Shortage(period, this.sampler))
    const [short, stuck] = [this.shortageWaits(moment), this.stuckStopWaits(moment)]
    return stuck.length === 0 ? short : [...short, ...stuck].sort((a, b) => a.fromMs - b.fromMs)
  }

  /** Waits for an old instance that does not stop, clipped to the periods in which enough instances run. */
  private stuckStopWaits(moment: TraceMoment): readonly Span<Wait>[] {
    const { at } = moment
    const { shortages, stuckStops } = waitPeriodsOf(moment, this.workload)
    const periods = stuckStops.filter(({ fromMs, toMs }) => fromMs < Math.min(toMs, at + 1))
    // Gap k lasts from the end of the previous shortage (or time 0) to the start of shortage k.
    return periods.flatMap((period) =>
      [0, ...shortages.map(({ end }) => end?.atMs ?? Infinity)].flatMap((gapStartMs, k) => {
        const fromMs = Math.max(period.fromMs, gapStartMs)
        const endMs = Math.min(period.toMs, shortages[k]?.start.atMs ?? Infinity)
        if (fromMs >= Math.min(endMs, at + 1)) return []
        return this.splitAtOutages(moment, fromMs, endMs)
      }),
    )
  }

  /** The waits of a stop that hangs. Its cause changes only with an outage of the master or the scheduler. */
  private splitAtOutages({ trace, at }: TraceMoment, startMs: number, endMs: number): readonly Span<Wait>[] {
    const steps = ['master', this.workload.framework].flatMap((id) => this.history.component(id)?.steps ?? [])
    const changes = steps.map(({ atMs }) => atMs).filter((ms) => ms > startMs && ms < Math.min(endMs, at))
    const spans: Span<Wait>[] = []
    for (const toMs of [...new Set(changes), endMs].sort((a, b) => a - b)) {
      const { why, facts, ...seen } = this.sampler.sampleAt(Math.min(toMs - 1, at))
      // If the previous span has the same cause, this one absorbs it.
      const fromMs = (spans.at(-1)?.step.why === why ? spans.pop()?.fromMs : spans.at(-1)?.toMs) ?? startMs
      const step = { ordinal: trace.ordinalAt(fromMs), atMs: fromMs, why, facts, seen }
      spans.push({ step, fromMs, toMs: Math.min(toMs, at), open: toMs > at })
    }
    return spans
  }

  private shortageWaits(moment: TraceMoment): readonly Span<Wait>[] {
    const { shortages, finished, finishedCounts } = this
    const begun = partitionPoint(
      0,
      shortages.length,
      (k) => (shortages[k] as Shortage).period.start.ordinal <= moment.ordinal,
    )
    if (begun === 0) return []
    for (const shortage of shortages.slice(finishedCounts.length, begun - 1))
      finishedCounts.push(finished.push(...shortage.spans(moment)))
    return [...finished.slice(0, finishedCounts[begun - 2] ?? 0), ...(shortages[begun - 1] as Shortage).spans(moment)]
  }
}

const SHORTAGES = new WeakMap<Workload, Shortages>()

function shortagesOf(moment: TraceMoment, workload: Workload): Shortages {
  const history = historyOf(moment)
  return getOrAdd(SHORTAGES, workload, () => new Shortages(moment, workload, history))
}

/** Waits up to the cursor, in order of time. A cause begins a wait once it has lasted for a few seconds. */
export function lastingWaitsOf(moment: TraceMoment, workload: Workload): readonly Span<Wait>[] {
  return shortagesOf(moment, workload).lasting(moment)
}

/** As `lastingWaitsOf`, but a wait that is open names no other cause than the one at the cursor. */
export function waitsOf(moment: TraceMoment, workload: Workload): readonly Span<Wait>[] {
  return shortagesOf(moment, workload).waits(moment)
}

/** The cause for which a workload waits at the cursor, as `explain` gives it; null if it has none. */
export function waitCauseAt(moment: TraceMoment, workload: Workload): Diagnosis | null {
  const found = shortagesOf(moment, workload).cause(moment)
  return found?.why ? found : null
}
