/**
 * Divides the time in which a workload (an app or job) lacks instances into waits, one for each lasting cause. A wait
 * ends where the next begins. The cause (`why`, null if none is known) is only sampled, and we debounce the samples, so
 * that a brief cause gets no wait. The detector has two states:
 *
 * - steady: the samples have the cause of the newest wait, and are taken rarely
 * - in transition: that cause has ended, or there is no wait yet; we sample often, until two samples in a row agree
 *
 * Example: the cause is A from 0 s, and turns into B at 9 s.
 *
 *      2 s   A   in transition since 0 s; A is the candidate
 *      4 s   A   the candidate is confirmed: a wait for A begins, dated 0 s
 *      8 s   A   steady
 *     16 s   B   bisection finds that A ended at 9 s: in transition since then, and sampling resumes there
 *     11 s   B   B is the candidate
 *     13 s   B   the candidate is confirmed: a wait for B begins, dated 9 s; playback shows it from 16 s on
 */
import type { Why } from '#model/explanation.ts'
import { type CauseSample, type CauseSampler, hasOfferBecomeDue, PRECISION_MS } from './causeSampler.ts'
import { MIN_GAP_MS, SampleSchedule } from './sampleSchedule.ts'
import type { RecordStamp } from './types.ts'

/** Time for which a cause must hold to get a wait of its own. */
export const LASTING_MS = 4000
/** If no cause has lasted after this time, as in a crash loop, a wait without a cause ends the previous wait. */
const MAX_TRANSITION_MS = 2 * LASTING_MS

export interface DetectedWait {
  /** The time, and the index of the trace record, at which the wait begins. A sample has both too. */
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
  private readonly schedule: SampleSchedule
  /** Null in the steady state. */
  private transition: Transition | null
  /** The latest time sampled so far. The current sample can be earlier, because sampling sometimes goes back. */
  private furthestSampleMs = 0

  constructor(start: RecordStamp, sampler: CauseSampler) {
    this.sampler = sampler
    this.transition = { start, candidate: null }
    this.schedule = new SampleSchedule(start.atMs, sampler)
  }

  /** Can be called repeatedly as the run grows. The waits are the same as after a single call. */
  sampleUntil(endMs: number): void {
    for (let atMs = this.nextSampleMs(); atMs < endMs; atMs = this.nextSampleMs()) {
      this.schedule.advanceTo(atMs)
      this.furthestSampleMs = Math.max(this.furthestSampleMs, atMs)
      this.onSample(this.sampler.sampleAt(atMs))
    }
  }

  private nextSampleMs(): number {
    return this.transition ? this.schedule.earliestMs() : this.schedule.dueMs()
  }

  private onSample(sample: CauseSample): void {
    const wait = this.waits.at(-1)
    if (wait?.why === sample.why) this.continueWait(wait, sample)
    else if (this.transition) this.continueTransition(this.transition, sample)
    else this.beginTransition(sample)
  }

  private beginTransition(sample: CauseSample): void {
    const lastWithOldCause = this.waits.at(-1)?.samples.at(-1)
    const start = lastWithOldCause ? this.sampler.findEndOfCause(lastWithOldCause, sample) : sample
    this.transition = { start, candidate: null }
    if (sample.atMs - start.atMs <= LASTING_MS) return this.continueTransition(this.transition, sample)
    // The old cause ended so long ago that we may have missed a whole wait, so we go back (from 16 s to 11 s above).
    const resumeMs = start.atMs + MIN_GAP_MS
    this.schedule.rewindTo(resumeMs)
    this.onSample(this.sampler.sampleAt(resumeMs))
  }

  private continueTransition(transition: Transition, sample: CauseSample): void {
    const { start, candidate } = transition
    const elapsedMs = sample.atMs - start.atMs
    // In a crash loop, two samples can agree by coincidence, so `heldJustBefore` also checks moments between them.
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

  /**
   * Begins the wait for a confirmed cause B. It is dated back to the start of the transition, with two exceptions:
   * 1. No cause is known from 0 s until B is first seen at 30 s. B is not to blame for that time, and begins at 30 s.
   * 2. A ends at 9 s, and the user brings about B at 10 s. B begins at 10 s, and a wait without a cause fills the gap.
   */
  private beginConfirmedWait(transitionStart: RecordStamp, candidate: CauseSample, sample: CauseSample): void {
    const hadCause = this.newestWaitHasCause()
    const wasLongWithoutCause = !hadCause && candidate.atMs - transitionStart.atMs > LASTING_MS
    const start = wasLongWithoutCause ? candidate : transitionStart
    // We know `start` only to within `PRECISION_MS`, so an action closer than that makes no difference.
    const userAction = this.sampler.actionThatBeganCause(candidate, start.atMs + PRECISION_MS)
    if (userAction && hadCause) this.beginWaitWithoutCause(transitionStart, sample)
    this.beginWait(userAction ?? start, sample.why, [sample])
  }

  private continueWait(wait: DetectedWait, sample: CauseSample): void {
    this.transition = null
    // The newest sample describes the wait to the user, who wants to know what held the offers up. So we drop a sample
    // that, unlike the wait's first one, only says "an offer is about to come".
    const [first] = wait.samples
    const onlyAnnouncesOffer = first !== undefined && hasOfferBecomeDue(first, sample)
    if (!onlyAnnouncesOffer) wait.samples.push(sample)
  }

  /** A wait's samples must all have its cause, so a sample with a cause is left out. */
  private beginWaitWithoutCause(start: RecordStamp, sample: CauseSample): void {
    this.beginWait(start, null, sample.why === null ? [sample] : [])
  }

  private beginWait(start: RecordStamp, why: Why | null, samples: CauseSample[]): void {
    this.transition = null
    this.waits.push({ start, knownAtMs: this.furthestSampleMs, why, samples })
  }
}
