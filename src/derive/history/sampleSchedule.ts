/**
 * Decides when to sample (diagnose) the cause of a workload's wait. A diagnosis is expensive, so we take one soon after
 * each change, and ever more rarely while nothing changes: after 4 s, 8 s, and then every 16 s. A large cluster is
 * sampled less often, by the sampler's `intervalFactor`.
 */
import type { CauseSampler } from './causeSampler.ts'

/** The shortest time between samples. */
export const MIN_GAP_MS = 2000
/** While nothing changes, the time between samples doubles from the first value up to the second. */
const MIN_QUIET_MS = 4000
const MAX_QUIET_MS = 16_000
/** Time after a change by which its messages have arrived and an allocation has run. */
const SETTLE_MS = 1100

export class SampleSchedule {
  private readonly sampler: CauseSampler
  private lastSampleMs: number
  /** The time until the next sample if nothing changes. */
  private quietIntervalMs = MIN_QUIET_MS

  constructor(startMs: number, sampler: CauseSampler) {
    this.sampler = sampler
    this.lastSampleMs = startMs
  }

  /** The earliest time at which the next sample is allowed. */
  earliestMs(): number {
    return this.lastSampleMs + MIN_GAP_MS
  }

  /** The time at which the next sample is needed, because something has changed or the quiet interval is over. */
  dueMs(): number {
    const { sampler, lastSampleMs } = this
    // A change just before the last sample had not taken effect in that sample, so we look back a little.
    const lookBackMs = lastSampleMs - SETTLE_MS
    const workloadChangeMs = sampler.workloadChangeAfter(lookBackMs)?.atMs ?? Infinity
    const clusterChangeMs = sampler.clusterChangeAfter(lookBackMs)?.atMs ?? Infinity
    // A change is sampled once it has settled, but not too soon after the last sample.
    const dueForWorkloadMs = Math.max(workloadChangeMs + SETTLE_MS, lastSampleMs + MIN_GAP_MS)
    const dueForClusterMs = Math.max(clusterChangeMs + SETTLE_MS, lastSampleMs + MIN_GAP_MS * sampler.intervalFactor)
    const dueAnywayMs = lastSampleMs + this.quietIntervalMs
    return Math.min(dueForWorkloadMs, dueForClusterMs, dueAnywayMs)
  }

  /** Notes a sample. If it comes within the quiet interval, something is changing, so we reset the interval. */
  advanceTo(sampleMs: number): void {
    const wasQuiet = sampleMs - this.lastSampleMs >= this.quietIntervalMs
    const maxQuietMs = MAX_QUIET_MS * this.sampler.intervalFactor
    this.quietIntervalMs = wasQuiet ? Math.min(2 * this.quietIntervalMs, maxQuietMs) : MIN_QUIET_MS
    this.lastSampleMs = sampleMs
  }

  /** Continues from a sample at an earlier time. */
  rewindTo(sampleMs: number): void {
    this.lastSampleMs = sampleMs
  }
}
