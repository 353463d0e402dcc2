/**
 * Detects the lasting causes for which a workload lacks instances; each one begins a wait. A diagnosis is expensive,
 * so the cause (`why`, null if none is known) is only sampled: soon after a change, and ever more rarely without one.
 * A large cluster is sampled less often, by the sampler's `intervalFactor`. The detector has two states:
 *
 * - steady: the samples have the cause of the newest wait
 * - in transition: that cause has ended, or there is no wait yet, and no other cause has lasted so far
 *
 * Example: the cause is A from 0 s, and turns into B at 9 s.
 *
 *      2 s   A   in transition since 0 s; A is the candidate
 *      4 s   A   the candidate is confirmed: a wait for A begins, dated 0 s
 *      8 s   A   steady, so the interval doubles
 *     16 s   B   bisection finds that A ended at 9 s: in transition since then, and sampling resumes there
 *     11 s   B   B is the candidate
 *     13 s   B   the candidate is confirmed: a wait for B begins, dated 9 s, and known from 16 s on
 */
import type { Why } from '#model/explanation.ts'
import { type CauseSample, type CauseSampler, hasOfferBecomeDue, PRECISION_MS } from './causeSampler.ts'
import type { RecordStamp } from './types.ts'

/** Time for which a cause must hold to get a wait of its own. */
export const LASTING_MS = 4000
/** If no cause has lasted after this time, as in a crash loop, a wait without a cause replaces the outdated one. */
const MAX_TRANSITION_MS = 2 * LASTING_MS
/** The shortest time between samples. */
const MIN_GAP_MS = 2000
/** While nothing changes, the time between samples doubles from the first value up to the second. */
const MIN_QUIET_MS = 4000
const MAX_QUIET_MS = 16_000
/** Time after a change by which its messages have arrived and an allocation has run. */
const SETTLE_MS = 1100

export interface DetectedWait {
  readonly start: RecordStamp
  /** The latest time that had been sampled when the wait was detected. Playback must not show the wait earlier. */
  readonly knownAtMs: number
  readonly why: Why | null
  /** The samples whose details describe the wait. */
  readonly samples: CauseSample[]
}

interface Transition {
  readonly start: RecordStamp
  /** The first sample of the cause that may begin the next wait. */
  candidate: CauseSample | null
}

export class WaitDetector {
  readonly waits: DetectedWait[] = []
  private readonly sampler: CauseSampler
  /** Null in the steady state. */
  private transition: Transition | null
  /** The time from which sampling goes on. It is before `furthestSampleMs` after sampling has gone back. */
  private lastSampleMs: number
  private furthestSampleMs = 0
  private quietIntervalMs = MIN_QUIET_MS

  constructor(start: RecordStamp, sampler: CauseSampler) {
    this.sampler = sampler
    this.transition = { start, candidate: null }
    this.lastSampleMs = start.atMs
  }

  /** The times of samples depend only on earlier records, so it does not matter in which portions a run is sampled. */
  sampleUntil(endMs: number): void {
    const maxQuietMs = MAX_QUIET_MS * this.sampler.intervalFactor
    for (let atMs = this.nextSampleMs(); atMs < endMs; atMs = this.nextSampleMs()) {
      const wasQuiet = atMs - this.lastSampleMs >= this.quietIntervalMs
      this.quietIntervalMs = wasQuiet ? Math.min(2 * this.quietIntervalMs, maxQuietMs) : MIN_QUIET_MS
      const sample = this.takeSampleAt(atMs)
      if (this.transition) this.onSampleInTransition(sample, this.transition)
      else this.onSteadySample(sample)
    }
  }

  private nextSampleMs(): number {
    const { sampler, lastSampleMs } = this
    if (this.transition) return lastSampleMs + MIN_GAP_MS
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

  private takeSampleAt(atMs: number): CauseSample {
    this.lastSampleMs = atMs
    this.furthestSampleMs = Math.max(this.furthestSampleMs, atMs)
    return this.sampler.sampleAt(atMs)
  }

  /** Another cause begins a transition. If the old one ended long ago, we go back (from 16 s to 11 s above). */
  private onSteadySample(sample: CauseSample): void {
    const wait = this.waits.at(-1)
    if (wait?.why === sample.why) return this.continueWait(wait, sample)
    const previous = wait?.samples.at(-1)
    const start = previous ? this.sampler.findEndOfCause(previous, sample) : sample
    this.transition = { start, candidate: null }
    const mayHaveSkippedWait = sample.atMs - start.atMs > LASTING_MS
    const firstSample = mayHaveSkippedWait ? this.takeSampleAt(start.atMs + MIN_GAP_MS) : sample
    this.onSampleInTransition(firstSample, this.transition)
  }

  private onSampleInTransition(sample: CauseSample, transition: Transition): void {
    const oldWait = this.waits.at(-1)
    if (oldWait?.why === sample.why) return this.continueWait(oldWait, sample)
    const { start, candidate } = transition
    const elapsedMs = sample.atMs - start.atMs
    // In a crash loop, two samples can agree by coincidence, so we also check some moments between them.
    const confirmsCandidate = candidate?.why === sample.why && this.sampler.heldJustBefore(sample)
    if (confirmsCandidate) {
      if (elapsedMs >= LASTING_MS) this.beginConfirmedWait(start, candidate, sample)
      return
    }
    transition.candidate = sample
    if (this.newestWaitHasCause() && elapsedMs >= MAX_TRANSITION_MS) this.beginWaitWithoutCause(start, sample)
  }

  private newestWaitHasCause(): boolean {
    return Boolean(this.waits.at(-1)?.why)
  }

  /** Begins the wait for a confirmed cause. It is normally dated back to the start of the transition. */
  private beginConfirmedWait(transitionStart: RecordStamp, candidate: CauseSample, sample: CauseSample): void {
    const hadCause = this.newestWaitHasCause()
    // If no cause lasted from 0 s until B was first seen at 30 s, it would be wrong to blame those 30 s on B.
    const wasLongWithoutCause = !hadCause && candidate.atMs - transitionStart.atMs > LASTING_MS
    const start = wasLongWithoutCause ? candidate : transitionStart
    // If A ended at 9 s, and the user brought about B at 10 s, the wait for B begins at 10 s, and the gap has no cause.
    // We know `start` only to within `PRECISION_MS`, so an action closer than that makes no difference.
    const userAction = this.sampler.actionThatBeganCause(candidate, start.atMs + PRECISION_MS)
    if (userAction && hadCause) this.beginWaitWithoutCause(transitionStart, sample)
    this.beginWait(userAction ?? start, sample.why, [sample])
  }

  private continueWait(wait: DetectedWait, sample: CauseSample): void {
    this.transition = null
    // At the end of a wait for offers, a sample only says "an offer is about to come". We drop such a sample, because
    // the newest one describes the wait to the user, who wants to know what held the offers up.
    const [first] = wait.samples
    if (!first || !hasOfferBecomeDue(first, sample)) wait.samples.push(sample)
  }

  /** Ends the previous wait. The new one keeps the sample only if that has no cause either. */
  private beginWaitWithoutCause(start: RecordStamp, sample: CauseSample): void {
    this.beginWait(start, null, sample.why === null ? [sample] : [])
  }

  private beginWait(start: RecordStamp, why: Why | null, samples: CauseSample[]): void {
    this.transition = null
    this.waits.push({ start, knownAtMs: this.furthestSampleMs, why, samples })
  }
}
