/**
 * Tells why a workload (an app or job) has waited, up to the playback position (`cursor`). `waitPeriods.ts` has the
 * periods, and one `CauseSampler` for each finds its causes. All views read these, in more or less detail:
 *
 *     stretchesOf       |a|B-------|c|D--------|e      every cause
 *     waitsOf           |B---------|D----------|e      the lasting causes, and the one at the cursor
 *     lastingWaitsOf    |B---------|D------------      takes no sample at the cursor, and so may lag behind
 *     waitCauseAt                               e
 */
import { getOrAdd } from '#base/collections.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { memoizePerTrace } from '../trace/perTrace.ts'
import type { Diagnosis } from '../why/explain.ts'
import { CauseSampler, sampleCause } from './causeSampler.ts'
import { historyOf } from '../history/history.ts'
import { joinEqualCauses, joinIntoWaits } from './lastingCauses.ts'
import { stepAt } from '../history/steps.ts'
import { type CauseSample, spansOf, type Stretch } from './stretches.ts'
import { isSampledCoarsely, minWaitMs } from '../history/thresholds.ts'
import type { Span, Wait, Workload } from '../history/types.ts'
import { type WaitPeriod, waitPeriodsUntil } from '../history/waitPeriods.ts'

const SECOND_MS = 1000

class Samples {
  /** By workload and start of the period. */
  readonly samplers = new Map<string, CauseSampler>()
  /** The last result of `waitCauseAt`. */
  readonly atCursor = new Map<Workload, CauseSample>()

  resume(_trace: unknown, keptCount: number): boolean {
    // A sample at the last kept record may be later than the edit.
    for (const sampler of this.samplers.values()) sampler.dropOutdated(({ ordinal }) => ordinal >= keptCount - 1)
    this.atCursor.clear()
    return true
  }
}

const samplesOf = memoizePerTrace(() => new Samples())

/** Each stretch of time with one cause. A period as short as a plain launch is one stretch without a cause. */
export function stretchesOf(cursor: TraceMoment, workload: Workload): readonly Span<Wait>[] {
  return waitPeriodsUntil(cursor, workload).flatMap((period) =>
    needsCause(cursor, period)
      ? stretchesIn(roundedCursor(cursor, workload, period), workload, period)
      : withoutCause(period),
  )
}

/** The stretches that end after a time, with a cause even in the shortest period. */
export function stretchesSince(cursor: TraceMoment, workload: Workload, sinceMs: number): readonly Span<Wait>[] {
  const isRecent = ({ toMs, open }: Span<unknown>): boolean => open || toMs > sinceMs
  const periods = waitPeriodsUntil(cursor, workload).filter(isRecent)
  return periods.flatMap((period) => stretchesIn(cursor, workload, period).filter(isRecent))
}

/** The waits cover each period without a gap. */
export function waitsOf(cursor: TraceMoment, workload: Workload): readonly Span<Wait>[] {
  return waitPeriodsUntil(cursor, workload).flatMap((period) => {
    if (!needsCause(cursor, period)) return withoutCause(period)
    const last = lastStretchOf(roundedCursor(cursor, workload, period), workload, period)
    return joinEqualCauses(joinIntoWaits(last, period, historyOf(cursor).actions, /* isLastKept */ true))
  })
}

/** The waits for a lasting cause, in the periods that end after `sinceMs`. */
export function lastingWaitsOf(cursor: TraceMoment, workload: Workload, sinceMs: number): readonly Span<Wait>[] {
  return waitPeriodsUntil(cursor, workload).flatMap((period) => {
    if (period.toMs < sinceMs || !needsCause(cursor, period)) return []
    const last = period.open
      ? samplerOf(cursor, workload, period).stretchBefore(cursor, workload)
      : lastStretchOf(cursor, workload, period)
    if (!last) return []
    return joinIntoWaits(last, period, historyOf(cursor).actions, /* isLastKept */ false).filter(
      ({ isLasting }) => isLasting,
    )
  })
}

/** The cause for which a workload waits at the cursor; null if it has none. */
export function waitCauseAt(cursor: TraceMoment, workload: Workload): Diagnosis | null {
  let moment = cursor
  if (isSampledCoarsely(cursor.scenario)) {
    // Hundreds of launches may be under way, so we diagnose only those that take long.
    const period = waitPeriodsUntil(cursor, workload).at(-1)
    if (!period?.open || !needsCause(cursor, period)) return null
    moment = roundedCursor(cursor, workload, period)
  }
  const { atCursor } = samplesOf(cursor.trace)
  const cached = atCursor.get(workload)
  const sample =
    cached?.ordinal === moment.ordinal && cached.atMs === moment.at ? cached : sampleCause(moment, workload)
  atCursor.set(workload, sample)
  return sample.why ? sample : null
}

function needsCause({ scenario }: TraceMoment, { fromMs, toMs, hasStuckStop }: WaitPeriod): boolean {
  return hasStuckStop || toMs - fromMs > minWaitMs(scenario)
}

function withoutCause({ step, fromMs, toMs, open }: WaitPeriod): Span<Wait> {
  return { step: { ...step, why: null, facts: {}, diagnosedAt: step }, fromMs, toMs, open }
}

function samplerOf({ trace }: TraceMoment, { framework, id }: Workload, { step }: WaitPeriod): CauseSampler {
  const key = `${framework} ${id} ${step.ordinal} ${step.atMs}`
  return getOrAdd(samplesOf(trace).samplers, key, () => new CauseSampler(step))
}

function stretchesIn(cursor: TraceMoment, workload: Workload, period: WaitPeriod): readonly Span<Wait>[] {
  return spansOf(lastStretchOf(cursor, workload, period), period)
}

function lastStretchOf(cursor: TraceMoment, workload: Workload, period: WaitPeriod): Stretch {
  const { trace, scenario } = cursor
  const at = period.toMs - 1
  const lastMoment = period.open ? cursor : { trace, scenario, ordinal: trace.ordinalAt(at), at }
  return samplerOf(cursor, workload, period).stretchAt(lastMoment, workload)
}

/**
 * Sampling a large cluster at every frame is too slow, so all cursors from 42,000 to 42,999 ms share the sample at
 * 41,999 ms. We keep the exact time if that sample could miss a change of the workload, and at the end of the run.
 */
function roundedCursor(cursor: TraceMoment, { counts }: Workload, { fromMs }: WaitPeriod): TraceMoment {
  const { trace, scenario, ordinal } = cursor
  if (!isSampledCoarsely(scenario) || trace.typeOf(ordinal) === 'halted') return cursor
  const at = Math.floor(cursor.at / SECOND_MS) * SECOND_MS - 1
  const hasSettled = at - Math.max(fromMs, stepAt(counts, ordinal)?.atMs ?? 0) > SECOND_MS
  return hasSettled ? { trace, scenario, ordinal: trace.ordinalAt(at), at } : cursor
}
