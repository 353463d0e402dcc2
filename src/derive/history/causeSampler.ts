/**
 * Finds out why a workload (an app or job) waits for instances at chosen times, and when that cause began or ended. A
 * sample is one diagnosis: the cause (`why`, null if none is known) and its details (`facts`). A diagnosis checks every
 * agent, so a large cluster is sampled less precisely.
 */
import { partitionPoint } from '#base/search.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { type Diagnosis, diagnoseWorkload } from '../why/explain.ts'
import { historyOf } from './history.ts'
import type { History, RecordStamp, Workload } from './types.ts'

/** In a small cluster, the end of a cause is dated to within this time. */
export const PRECISION_MS = 500
/** How far `heldJustBefore` looks back. These are not whole seconds, because the allocator runs once per second. */
const RECHECK_OFFSETS_MS = [650, 1300]

/** A diagnosis with its time, and the index (`ordinal`) of the last trace record up to that time. */
export interface CauseSample extends RecordStamp, Diagnosis {}

/** Whether an agent (`facts.agent`) has room and is about to be offered: no obstacle (`facts.how`) is known. */
function isOfferDue({ why, facts }: Diagnosis): boolean {
  return why === 'NoOffers' && !facts.how && Boolean(facts.agent)
}

export function hasOfferBecomeDue(earlier: Diagnosis, later: Diagnosis): boolean {
  return isOfferDue(later) && !isOfferDue(earlier)
}

/** Whether an earlier cause still holds. A due offer ends a lack of offers, although both are `NoOffers`. */
export function hasSameCause(earlier: Diagnosis, later: Diagnosis): boolean {
  return earlier.why === later.why && !hasOfferBecomeDue(earlier, later)
}

export class CauseSampler {
  /** The caller replaces this when the user adds an action to the running scenario. */
  scenario: Scenario
  /** The factor by which samples are further apart than in a small cluster. */
  readonly intervalFactor: number
  readonly isLargeCluster: boolean
  private readonly trace: TraceStore
  private readonly history: History
  private readonly workload: Workload

  constructor(moment: TraceMoment, workload: Workload, intervalFactor: number) {
    this.trace = moment.trace
    this.scenario = moment.scenario
    this.history = historyOf(moment)
    this.workload = workload
    this.intervalFactor = intervalFactor
    this.isLargeCluster = intervalFactor > 1
  }

  /** The cause at a record; by default at the last one up to `atMs`. */
  sampleAt(atMs: number, ordinal = this.trace.ordinalAt(atMs)): CauseSample {
    const { trace, scenario, workload } = this
    return { ordinal, atMs, ...diagnoseWorkload({ trace, scenario, ordinal, at: atMs }, workload) }
  }

  /**
   * Whether a sample's cause also held shortly before. Regular samples can fall in step with allocations or a crash
   * loop, and so make a recurring cause look constant. A large cluster does without this check.
   */
  heldJustBefore({ atMs, why }: CauseSample): boolean {
    return this.isLargeCluster || RECHECK_OFFSETS_MS.every((ms) => this.sampleAt(atMs - ms).why === why)
  }

  /** Bisects for the last sample with the cause of `earlier`, given that this cause is over at `causeGoneMs`. */
  lastSampleWithCause(earlier: CauseSample, causeGoneMs: number): CauseSample {
    let [lastWithCause, upperMs] = [earlier, causeGoneMs]
    while (upperMs - lastWithCause.atMs > PRECISION_MS * this.intervalFactor) {
      const middle = this.sampleAt(Math.floor((lastWithCause.atMs + upperMs) / 2))
      if (hasSameCause(earlier, middle)) lastWithCause = middle
      else upperMs = middle.atMs
    }
    return lastWithCause
  }

  /** Dates the end of the cause of `earlier`, given a later sample with another cause. */
  findEndOfCause(earlier: CauseSample, later: CauseSample): RecordStamp {
    if (earlier.why === null) return later // There is no cause whose end could be searched for.
    const lowerMs = this.lastSampleWithCause(earlier, later.atMs).atMs
    const upperMs = Math.min(later.atMs, lowerMs + PRECISION_MS * this.intervalFactor)
    // A change in the cluster between the two bounds is most likely what ended the cause.
    const change = this.clusterChangeAfter(lowerMs)
    if (change && change.atMs <= upperMs && change.ordinal <= later.ordinal) return change
    return upperMs === later.atMs ? later : this.sampleAt(upperMs)
  }

  /** The last user action since `sinceMs` that began the sample's cause: 1 ms earlier, the cause was another. */
  actionThatBeganCause({ ordinal, why }: CauseSample, sinceMs: number): RecordStamp | undefined {
    if (this.isLargeCluster) return undefined // One more diagnosis per action would be too slow.
    const recentActions = this.history.actions.filter((action) => action.atMs >= sinceMs && action.ordinal <= ordinal)
    return recentActions.findLast(({ atMs }) => this.sampleAt(atMs - 1).why !== why)
  }

  /** The first action, or change of any task, workload or component, after a time. */
  clusterChangeAfter(atMs: number): RecordStamp | undefined {
    const { events } = this.history
    return events[partitionPoint(0, events.length, (index) => (events[index]?.step.atMs as number) <= atMs)]?.step
  }

  /** The first change of this workload's instance counts after a time. */
  workloadChangeAfter(atMs: number): RecordStamp | undefined {
    const { counts } = this.workload
    return counts[partitionPoint(0, counts.length, (index) => (counts[index]?.atMs as number) <= atMs)]
  }
}
