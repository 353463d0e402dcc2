/**
 * Divides a shortage (a period in which an app or job lacks instances) into waits, one for each lasting cause. The
 * causes (`why`) come from samples, which are diagnoses at single moments. The waits cover the whole shortage:
 *
 *     samples   . A   A       A   B C   C       C
 *     waits     |A----------------|C--------------      `.` found no cause; B was too brief to get a wait
 *
 * `WaitDetector` takes the samples and finds where each wait starts (`DetectedWait`). This file adds the waits that it
 * misses at either end, and turns each into a `Span`: a period whose `step` has the cause and its details.
 * The cursor is the playback position: a trace record (`ordinal`) and a time in ms (`at`).
 */
import { getOrAdd } from '#base/collections.ts'
import type { Cursor } from '../view.ts'
import { type CauseSample, type CauseSampler, PRECISION_MS } from './causeSampler.ts'
import type { Span, RecordStamp, Wait } from './types.ts'
import { type DetectedWait, LASTING_MS, WaitDetector } from './waitDetector.ts'
import type { ShortagePeriod } from './waitPeriods.ts'

/** In a large cluster nearly every launch waits 5 s for Marathon's next revive, which is not worth any samples. */
const LARGE_CLUSTER_LAUNCH_MS = 7000

/** Builds a wait. `sample` supplies the details of its cause (`facts`), and when they were observed (`diagnosedAt`). */
export function waitStartingAt(start: RecordStamp, why: Wait['why'], sample: CauseSample | undefined): Wait {
  const { ordinal, atMs } = sample ?? start
  return { ordinal: start.ordinal, atMs: start.atMs, why, facts: sample?.facts ?? {}, diagnosedAt: { ordinal, atMs } }
}

export class Shortage {
  readonly period: ShortagePeriod
  private readonly sampler: CauseSampler
  private readonly detector: WaitDetector
  /** Samples are costly, so these two cache the results of `findMissedLastWait` and `finalSampleOf`. */
  private missedLastWait?: DetectedWait | null // Undefined until we have searched.
  private readonly finalSamples = new Map<DetectedWait, CauseSample>()

  constructor(period: ShortagePeriod, sampler: CauseSampler) {
    this.period = period
    this.sampler = sampler
    this.detector = new WaitDetector(period.start, sampler)
  }

  /** Returns the waits up to a cursor, which must not be before the start of the shortage. */
  waitsUntil(cursor: Cursor): readonly Span<Wait>[] {
    const { start, end } = this.period
    const isOver = end !== null && end.ordinal <= cursor.ordinal
    const untilMs = isOver ? end.atMs : Math.max(cursor.at, start.atMs)
    const waits = this.detectWaits(untilMs)
    if (isOver) {
      if (this.missedLastWait === undefined) this.missedLastWait = this.findMissedLastWait(waits.at(-1), untilMs)
      if (this.missedLastWait) waits.push(this.missedLastWait)
    }
    return waits.map((wait, index) => {
      const next = waits[index + 1]
      const toMs = next?.start.atMs ?? untilMs
      const isOngoing = !next && !isOver
      const sample = isOngoing ? wait.samples.findLast(({ atMs }) => atMs < toMs) : this.finalSampleOf(wait, toMs)
      return { step: waitStartingAt(wait.start, wait.why, sample), fromMs: wait.start.atMs, toMs, open: isOngoing }
    })
  }

  /** Samples up to a time and returns the waits. A wait without a cause fills any gap at the start. */
  private detectWaits(untilMs: number): DetectedWait[] {
    const { start } = this.period
    const normalLaunchMs = this.sampler.isLargeCluster ? LARGE_CLUSTER_LAUNCH_MS : LASTING_MS
    // A shortage no longer than a normal launch needs no cause, so it is not sampled.
    if (untilMs - start.atMs > normalLaunchMs) this.detector.sampleUntil(untilMs)
    // After a rewind the detector is ahead of the cursor, so we hide what it has learnt from later samples.
    const waits = this.detector.waits.filter(({ knownAtMs }) => knownAtMs < untilMs)
    if (waits[0]?.start !== start) waits.unshift({ start, knownAtMs: 0, why: null, samples: [] })
    return waits
  }

  /**
   * Samples can be many seconds apart, so the detector may miss the last cause. If it samples A at 32 s, A turns into B
   * at 35 s, and the shortage ends at 45 s before the next sample, this returns the wait for B.
   */
  private findMissedLastWait(lastDetected: DetectedWait | undefined, endMs: number): DetectedWait | null {
    const { sampler } = this
    const oldCauseSample = lastDetected && this.finalSampleOf(lastDetected, endMs)
    if (!oldCauseSample || sampler.isLargeCluster) return null
    const justBeforeEndMs = endMs - PRECISION_MS
    const isTooShortForWait = justBeforeEndMs - oldCauseSample.atMs <= LASTING_MS
    if (isTooShortForWait) return null
    const sample = sampler.sampleAt(justBeforeEndMs)
    const isNewLastingCause = sample.why !== null && sample.why !== oldCauseSample.why && sampler.heldJustBefore(sample)
    if (!isNewLastingCause) return null
    return {
      start: sampler.findEndOfCause(oldCauseSample, sample),
      knownAtMs: endMs,
      why: sample.why,
      samples: [sample],
    }
  }

  /** The last sample that still has the cause of a finished wait; undefined for a wait without a cause. */
  private finalSampleOf(wait: DetectedWait, endMs: number): CauseSample | undefined {
    const newest = wait.samples.at(-1)
    if (!newest || wait.why === null) return undefined
    return getOrAdd(this.finalSamples, wait, () => this.sampler.lastSampleWithCause(newest, endMs))
  }
}
