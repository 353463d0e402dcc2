/**
 * Divides a shortage (a period in which a workload has too few instances) into waits, one for each lasting cause. The
 * causes (`why`) come from samples, which are diagnoses at single moments. The waits cover the whole shortage:
 *
 *     samples   . A   A       A   B C   C       C
 *     waits     |A----------------|C--------------      `.` found no cause; B was too brief to get a wait
 *
 * The cursor is the playback position: a trace record (`ordinal`) and a time in ms (`at`).
 */
import type { Cursor } from '../view.ts'
import { type CauseSample, type CauseSampler, PRECISION_MS } from './causeSampler.ts'
import type { Span, RecordStamp, Wait } from './types.ts'
import { type DetectedWait, LASTING_MS, WaitDetector } from './waitDetector.ts'
import type { ShortagePeriod } from './waitPeriods.ts'

/** In a large cluster nearly every launch waits 5 s for Marathon's next revive, which is not worth any samples. */
const LARGE_CLUSTER_LAUNCH_MS = 7000

/** Builds a wait. `sample` supplies the details of its cause (`facts`), and when they were observed (`seen`). */
export function waitStartingAt(start: RecordStamp, why: Wait['why'], sample: CauseSample | undefined): Wait {
  const { ordinal, atMs } = sample ?? start
  return { ordinal: start.ordinal, atMs: start.atMs, why, facts: sample?.facts ?? {}, seen: { ordinal, atMs } }
}

export class Shortage {
  readonly period: ShortagePeriod
  private readonly sampler: CauseSampler
  private readonly detector: WaitDetector
  /** The cached result of `findUnconfirmedWait`: undefined until computed, null if there is none. */
  private unconfirmedWait: DetectedWait | null | undefined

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
      if (this.unconfirmedWait === undefined) this.unconfirmedWait = this.findUnconfirmedWait(waits.at(-1), untilMs)
      if (this.unconfirmedWait) waits.push(this.unconfirmedWait)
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
    if (untilMs - start.atMs > normalLaunchMs) this.detector.sampleUntil(untilMs)
    // After a rewind the detector is ahead of the cursor, so we hide what it has learnt from later samples.
    const waits = this.detector.waits.filter(({ knownAtMs }) => knownAtMs < untilMs)
    if (waits[0]?.start !== start) waits.unshift({ start, knownAtMs: 0, why: null, samples: [] })
    return waits
  }

  /** A shortage may end before the detector has confirmed its last cause. Returns its wait, unless it was brief. */
  private findUnconfirmedWait(lastDetected: DetectedWait | undefined, endMs: number): DetectedWait | null {
    const { sampler } = this
    const previous = lastDetected && this.finalSampleOf(lastDetected, endMs)
    const justBeforeEndMs = endMs - PRECISION_MS
    const hasTimeForAnotherWait = previous && justBeforeEndMs - previous.atMs > LASTING_MS
    if (!hasTimeForAnotherWait || sampler.isLargeCluster) return null
    const sample = sampler.sampleAt(justBeforeEndMs)
    const isNewCause = sample.why !== null && sample.why !== previous.why
    if (!isNewCause || !sampler.heldJustBefore(sample)) return null
    return { start: sampler.findEndOfCause(previous, sample), knownAtMs: endMs, why: sample.why, samples: [sample] }
  }

  /** The last moment at which the cause of a finished wait held; undefined for a wait without a cause. */
  private finalSampleOf(wait: DetectedWait, endMs: number): CauseSample | undefined {
    const newest = wait.samples.at(-1)
    if (!newest || wait.why === null) return undefined
    return (wait.finalSample ??= this.sampler.lastSampleWithCause(newest, endMs))
  }
}
