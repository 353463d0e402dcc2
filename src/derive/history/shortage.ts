/**
 * Splits a shortage (a period in which a workload has too few instances) into waits, one for each cause. Diagnosing a
 * cause means checking every agent, so we only sample it: soon after any change, and ever more rarely while nothing
 * changes. Sample times depend only on earlier records, so the result is the same at every playback position.
 *
 *     samples   . A   A       A   B C   C       C
 *     waits     |A----------------|C--------------
 *
 * Cause B was too brief to get a wait, so the wait for C starts when A ended.
 *
 * Example: a shortage begins at 0 s with cause A, which turns into C at 9 s without an event that triggers a sample.
 *
 *      2 s   A   becomes the `candidate`
 *      4 s   A   seen twice and lasting: its wait begins, dated 0 s
 *      8 s   A   nothing has changed, so the interval doubles
 *     16 s   C   bisection finds that A ended at 9 s (`causeEnd`), and sampling goes back there
 *     11 s   C   becomes the `candidate`
 *     13 s   C   its wait begins, dated 9 s, but is shown only after 16 s (`knownAtMs`)
 *
 * `why` is the cause, or null if none is known. An `ordinal` is the index of a trace record.
 */
import { partitionPoint } from '#base/search.ts'
import type { Why } from '#model/questions.ts'
import type { Diagnosis } from '../why/explain.ts'
import type { Cursor } from '../view.ts'
import type { Span, RecordStamp, Wait } from './types.ts'
import type { ShortagePeriod } from './waitPeriods.ts'

/** Time for which a cause must hold to get a wait of its own. */
const LASTING_MS = 4000
/** In a large cluster nearly every launch waits 5 s for Marathon's next revive, which is not worth the samples. */
const BUSY_LAUNCH_MS = 7000
/** Time between samples while something changes. */
const SAMPLE_MS = 2000
/** How long before a sample `hasHeld` checks the cause again. */
const RECHECK_OFFSETS_MS = [650, 1300]
/** Time after a change by which its messages have arrived and an allocation has run. */
const SETTLE_MS = 1100
/** While nothing changes, the time between samples (`quietMs`) doubles up to this limit. */
const MAX_QUIET_MS = 16_000
/** Precision of the moment at which a cause ends. */
const PRECISION_MS = 500

/** Whether a later diagnosis has the same cause. An offer that is about to come ends any other lack of offers. */
export function hasSameCause(before: Diagnosis, after: Diagnosis): boolean {
  // The diagnosis names an agent, and no special reason (`how`) that keeps its offer away.
  const isOfferDue = ({ why, facts }: Diagnosis): boolean => why === 'NoOffers' && !facts.how && Boolean(facts.agent)
  return before.why === after.why && (isOfferDue(before) || !isOfferDue(after))
}

export interface CauseSample extends RecordStamp, Diagnosis {}

export interface CauseSampler {
  /** The cause at the end of a millisecond. */
  readonly sampleAt: (atMs: number) => CauseSample
  /** The changes that trigger a sample: those of the workload's counts (`own`), and all in the cluster (`events`). */
  readonly own: readonly RecordStamp[]
  readonly events: readonly { readonly step: RecordStamp }[]
  /** Factor on the time between samples, unless the workload itself changes: 1, or more in a large cluster. */
  readonly scale: number
}

/** A wait, and the samples that found its cause. */
interface SampledWait {
  readonly from: RecordStamp
  /** Time of the sample from which on the wait is known. */
  readonly knownAtMs: number
  readonly why: Why | null
  readonly samples: CauseSample[]
  /** The last moment with its cause, known once the wait is over. */
  last?: CauseSample
}

export class Shortage {
  readonly period: ShortagePeriod
  private readonly sampler: CauseSampler
  private readonly waits: SampledWait[] = []
  private finalWait: readonly SampledWait[] | undefined
  private lastSample: CauseSample | null = null
  /** The moment at which the current cause ended, until it returns or another one has lasted. */
  private causeEnd: RecordStamp | null
  /** First sample of a new cause that has not lasted long enough to begin a wait. */
  private candidate: CauseSample | null = null
  private quietMs = SAMPLE_MS
  /** The furthest time sampled. `lastSample` is earlier after sampling has gone back to a change noticed late. */
  private reachedMs = 0

  constructor(period: ShortagePeriod, sampler: CauseSampler) {
    this.period = period
    this.causeEnd = period.start
    this.sampler = sampler
  }

  /** Returns the waits up to a playback position, which must not be before the start of the shortage. */
  spans({ ordinal, at }: Cursor): readonly Span<Wait>[] {
    const { start } = this.period
    const end = this.period.end && this.period.end.ordinal <= ordinal ? this.period.end : null
    const toMs = end?.atMs ?? Math.max(at, start.atMs)
    if (toMs - start.atMs > (this.sampler.scale > 1 ? BUSY_LAUNCH_MS : LASTING_MS)) this.sampleUntil(toMs)
    const known = this.waits.filter(({ knownAtMs }) => knownAtMs < toMs)
    // The waits must cover the whole shortage, so one without a cause fills any gap at the start.
    if (known[0]?.from !== start) known.unshift({ from: start, knownAtMs: 0, why: null, samples: [] })
    if (end) known.push(...(this.finalWait ??= this.finalWaitAfter(known.at(-1) as SampledWait, end.atMs)))
    return known.map((wait, k) => {
      const next = known[k + 1]?.from ?? end
      const seen = next ? this.lastSampleOfWait(wait, next.atMs) : wait.samples.findLast(({ atMs }) => atMs < toMs)
      const { from, why } = wait
      const step = { ...stampOf(from), why, facts: seen?.facts ?? {}, seen: stampOf(seen ?? from) }
      return { step, fromMs: from.atMs, toMs: next?.atMs ?? toMs, open: !next }
    })
  }

  /** Updates the open wait `last` with the cause found right now. A different cause splits it in two. */
  untilNow(last: Span<Wait>, now: CauseSample): readonly Span<Wait>[] {
    const { why, facts } = now
    const seen = stampOf(now)
    if (why === last.step.why) return [{ ...last, step: { ...last.step, facts, seen } }]
    const from = stampOf(this.findEndOfCause(now, { ...last.step.seen, why: last.step.why, facts: last.step.facts }))
    const present = { step: { ...from, why, facts, seen }, fromMs: from.atMs, toMs: last.toMs, open: true }
    return [{ ...last, toMs: from.atMs, open: false }, present]
  }

  /**
   * Returns one more wait if the last cause ended long before the shortage, and its successor was not sampled twice.
   */
  private finalWaitAfter(wait: SampledWait, endMs: number): readonly SampledWait[] {
    const last = this.lastSampleOfWait(wait, endMs)
    if (!last || this.sampler.scale > 1 || endMs - last.atMs <= LASTING_MS + PRECISION_MS) return []
    const sample = this.sampler.sampleAt(endMs - PRECISION_MS)
    if (sample.why === null || sample.why === wait.why || !this.hasHeld(sample)) return []
    return [{ from: this.findEndOfCause(sample, last), knownAtMs: endMs, why: sample.why, samples: [sample] }]
  }

  private lastSampleOfWait(wait: SampledWait, endMs: number): CauseSample | undefined {
    const seen = wait.samples.at(-1)
    if (seen && wait.why !== null) wait.last ??= this.lastWithCause(seen, endMs)
    return wait.last
  }

  /** Bisects between a sample and a later moment at which its cause does not hold. */
  private lastWithCause(seen: CauseSample, endMs: number): CauseSample {
    let [last, afterMs] = [seen, endMs]
    while (afterMs - last.atMs > PRECISION_MS * this.sampler.scale) {
      const sample = this.sampler.sampleAt(Math.floor((last.atMs + afterMs) / 2))
      if (hasSameCause(seen, sample)) last = sample
      else afterMs = sample.atMs
    }
    return last
  }

  private sampleUntil(endMs: number): void {
    for (let atMs = this.nextSampleMs(); atMs < endMs; atMs = this.nextSampleMs()) {
      const isQuiet = this.lastSample !== null && atMs - this.lastSample.atMs >= this.quietMs
      this.addSample(this.sampler.sampleAt(atMs))
      this.quietMs = isQuiet ? Math.min(2 * this.quietMs, MAX_QUIET_MS * this.sampler.scale) : 2 * SAMPLE_MS
    }
  }

  /** Time of the next sample: after the quiet interval, or sooner if the workload or the cluster changes. */
  private nextSampleMs(): number {
    if (!this.lastSample) return this.period.start.atMs + SAMPLE_MS
    const { own, scale } = this.sampler
    const { atMs } = this.lastSample
    if (this.causeEnd) return atMs + SAMPLE_MS
    // Look back by `SETTLE_MS`: a change just before the last sample had not taken effect in it.
    const workloadChangeMs =
      own[partitionPoint(0, own.length, (k) => (own[k] as RecordStamp).atMs <= atMs - SETTLE_MS)]?.atMs ?? Infinity
    const clusterChangeMs = this.firstChangeAfter(atMs - SETTLE_MS)?.atMs ?? Infinity
    return Math.min(
      atMs + this.quietMs,
      Math.max(atMs + SAMPLE_MS, workloadChangeMs + SETTLE_MS),
      Math.max(atMs + SAMPLE_MS * scale, clusterChangeMs + SETTLE_MS),
    )
  }

  /** Extends the current wait, or begins one if a new cause is seen twice and the old one ended `LASTING_MS` ago. */
  private addSample(sample: CauseSample): void {
    const current = this.waits.at(-1)
    this.lastSample = sample
    this.reachedMs = Math.max(this.reachedMs, sample.atMs)
    if (current && sample.why === current.why) {
      if (hasSameCause(current.samples[0] ?? sample, sample)) current.samples.push(sample)
      this.causeEnd = this.candidate = null
      return
    }
    const isChangeJustNoticed = this.causeEnd === null
    const causeEnd = (this.causeEnd ??= this.findEndOfCause(sample, current?.samples.at(-1)))
    // A whole wait could hide between the end of the old cause and this sample, so go back and sample that gap.
    if (isChangeJustNoticed && sample.atMs - causeEnd.atMs > LASTING_MS)
      return this.addSample(this.sampler.sampleAt(causeEnd.atMs + SAMPLE_MS))
    // The first sample of the new cause: the candidate if this sample confirms it, or else this sample itself.
    const first = this.candidate?.why === sample.why && this.hasHeld(sample) ? this.candidate : sample
    this.candidate = first
    if (first === sample || sample.atMs - causeEnd.atMs < LASTING_MS) {
      // If no new cause lasts, as in a crash loop, a wait without a cause follows, so that the old one is not shown.
      if (sample.atMs - causeEnd.atMs >= 2 * LASTING_MS && current?.why) this.beginWait(causeEnd, sample, null)
      return
    }
    // Date the wait back to `causeEnd`, unless it would claim a long period for which no cause was known.
    const startsAtChange = first.atMs - causeEnd.atMs <= LASTING_MS || (current?.why ?? null) !== null
    this.beginWait(startsAtChange ? causeEnd : first, sample, sample.why)
  }

  /** Samples fall in step with allocations and with crash loops, so a new cause is also looked for between them. */
  private hasHeld({ atMs, why }: CauseSample): boolean {
    const { scale, sampleAt } = this.sampler
    return scale > 1 || RECHECK_OFFSETS_MS.every((ms) => sampleAt(atMs - ms).why === why)
  }

  private beginWait(from: RecordStamp, sample: CauseSample, why: Why | null): void {
    this.waits.push({ from, knownAtMs: this.reachedMs, why, samples: why === sample.why ? [sample] : [] })
    this.causeEnd = this.candidate = null
  }

  /** The moment at which the cause of `before` ended: the first step of the history near it, if there is one. */
  private findEndOfCause(sample: CauseSample, before: CauseSample | undefined): RecordStamp {
    if (!before || before.why === null) return sample
    const { atMs } = this.lastWithCause(before, sample.atMs)
    const latestMs = Math.min(sample.atMs, atMs + PRECISION_MS * this.sampler.scale)
    const step = this.firstChangeAfter(atMs)
    if (step && step.atMs <= latestMs && step.ordinal <= sample.ordinal) return step
    return latestMs === sample.atMs ? sample : this.sampler.sampleAt(latestMs)
  }

  private firstChangeAfter(atMs: number): RecordStamp | undefined {
    const { events } = this.sampler
    return events[partitionPoint(0, events.length, (k) => (events[k]?.step.atMs as number) <= atMs)]?.step
  }
}

function stampOf({ ordinal, atMs }: RecordStamp): RecordStamp {
  return { ordinal, atMs }
}
