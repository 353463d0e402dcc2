/**
 * Divides a wait into stretches, each with one cause. The caller adds samples (diagnoses) in order of time. Where two
 * of them differ, we bisect for every change between them:
 *
 *     true cause   AAAAAAAAAABBBCCCCCCCCxCCCCCCC
 *     samples      A      A        C    x     C
 *     stretches    |A--------|B-|C--------------      x is a message on its way, and does not interrupt C
 */
import type { TraceStore } from '#model/trace/store.ts'
import type { Diagnosis } from '../why/explain.ts'
import { isObstacle, isStalledLaunch } from './causeClasses.ts'
import { LASTING_MS } from '../history/thresholds.ts'
import type { RecordStamp, Span, Wait } from '../history/types.ts'

/** A diagnosis with its time, and the last record up to that time. */
export interface CauseSample extends RecordStamp, Diagnosis {}

/** An immutable list, newest first, so that keeping a stretch keeps all that was known at its `sample`. */
export interface Stretch {
  readonly start: RecordStamp
  /** The last sample with this cause. */
  readonly sample: CauseSample
  readonly previous: Stretch | null
}

export interface CauseSource {
  readonly trace: TraceStore
  readonly sampleAt: (atMs: number) => CauseSample
  /** A change of the cause is dated to within this time, and exactly if it comes with one of the `actions`. */
  readonly precisionMs: number
  readonly actions: readonly RecordStamp[]
  /** Two equal samples that are this close are taken to have no other cause between them. */
  readonly minGapMs: number
  /** A cause that is back within this time has not been interrupted. */
  readonly toleranceMs: number
}

/** Whether an agent (`facts.agent`) has room and is about to be offered: no obstacle (`facts.how`) is known. */
function isOfferDue({ why, facts }: Diagnosis): boolean {
  return why === 'NoOffers' && !facts.how && Boolean(facts.agent)
}

/** Whether an earlier cause still holds. A due offer ends a lack of offers, and a start ends a stall, under one code. */
export function hasSameCause(earlier: Diagnosis, later: Diagnosis): boolean {
  if (isStalledLaunch(earlier) && !isStalledLaunch(later)) return false
  return earlier.why === later.why && (isOfferDue(earlier) || !isOfferDue(later))
}

const variantOf = ({ facts }: Diagnosis) => facts.returned ?? facts.direction ?? facts.check ?? facts.how

/** The variants of a cause have texts of their own, so each gets its own stretch. */
export function isSameVariant(a: Diagnosis, b: Diagnosis): boolean {
  return (
    a.why === b.why &&
    variantOf(a) === variantOf(b) &&
    isOfferDue(a) === isOfferDue(b) &&
    obstacleOf(a) === obstacleOf(b)
  )
}

/** The facts that the short text of an obstacle states. A stretch is labelled with its last sample, so they must not change within it. */
function obstacleOf({ why, facts }: Diagnosis): string {
  if (why === null || !(isObstacle(why) || facts.how === 'stuck')) return ''
  const { needed, together, constraint, oldOn, turnover, unaccepted, withheld, unusable, gaveUp } = facts
  const agent = why === 'AgentsUnavailable' || why === 'Unreachable' || facts.how ? facts.agent : ''
  return [
    needed,
    together,
    constraint,
    facts.agents ?? agent,
    facts.count,
    Boolean(oldOn && !turnover),
    Boolean(unaccepted),
    Boolean(withheld),
    Boolean(unusable),
    gaveUp,
  ].join()
}

/** A young cause may come and go, so we sample it often. A lasting one is trusted for as long again. */
export function recheckMs({ start, sample }: Stretch, minGapMs: number): number {
  const ageMs = sample.atMs - start.atMs
  return sample.atMs + Math.max(minGapMs, ageMs < LASTING_MS ? 0 : ageMs)
}

/** Adds a later sample, and returns the stretch that it is in. */
export function withSample(source: CauseSource, stretch: Stretch, sample: CauseSample): Stretch {
  const isSame = isSameVariant(stretch.sample, sample)
  const dueMs = recheckMs(stretch, source.minGapMs)
  if (isSame && sample.atMs <= dueMs) return { ...stretch, sample }
  const probeMs = isSame ? dueMs : timeToProbe(source, stretch.sample, sample)
  if (probeMs !== null) return withSample(source, withSample(source, stretch, source.sampleAt(probeMs)), sample)
  for (
    let brief = stretch;
    brief.previous && sample.atMs - brief.start.atMs < source.toleranceMs;
    brief = brief.previous
  )
    if (isSameVariant(brief.previous.sample, sample)) return { ...brief.previous, sample }
  return { start: sample, sample, previous: stretch }
}

/** Where to look for a change between two samples; null if they are close enough. */
function timeToProbe(
  { trace, precisionMs, actions }: CauseSource,
  earlier: RecordStamp,
  later: RecordStamp,
): number | null {
  const isBetween = (ms: number | undefined): boolean => ms !== undefined && ms > earlier.atMs && ms < later.atMs
  const actionMs = actions.findLast(({ atMs }) => atMs <= later.atMs)?.atMs ?? 0
  const besideActionMs = [actionMs, actionMs - 1].find(isBetween)
  if (later.atMs - earlier.atMs <= precisionMs) return besideActionMs ?? null
  // Most causes change with a record, and records are sparse. Only a few causes change by time alone.
  const middleMs = Math.floor((earlier.atMs + later.atMs) / 2)
  const middle = trace.ordinalAt(middleMs)
  if (earlier.ordinal === later.ordinal) return middleMs
  const nextMs = middle < later.ordinal ? trace.at[middle + 1] : undefined
  return [trace.at[middle], nextMs].find(isBetween) ?? later.atMs - 1
}

/** The time since which the code of the cause has been that of this stretch, whatever its variant. */
export function causeStartMs(stretch: Stretch): number {
  let first = stretch
  while (first.previous?.sample.why === stretch.sample.why) first = first.previous
  return first.start.atMs
}

/** The stretches of a period from `first`, or from its start, up to `last`. */
export function spansOf(last: Stretch, { toMs, open }: Span<unknown>, first?: Stretch): readonly Span<Wait>[] {
  const spans: Span<Wait>[] = []
  for (let stretch: Stretch | null = last; stretch; stretch = stretch === first ? null : stretch.previous) {
    const {
      start,
      sample: { ordinal, atMs, why, facts },
    } = stretch
    const step = { ordinal: start.ordinal, atMs: start.atMs, why, facts, diagnosedAt: { ordinal, atMs } }
    spans.push({ step, fromMs: start.atMs, toMs: spans.at(-1)?.fromMs ?? toMs, open: open && stretch === last })
  }
  return spans.reverse()
}
