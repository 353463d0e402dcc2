/**
 * Lists the waits (periods with one cause each) in which an app's deployment hangs because an old instance does not
 * stop. Periods include `fromMs` and exclude `toMs`. The cursor is the playback position, `cursor.at` its time in ms.
 */
import type { TraceMoment } from '../trace/moment.ts'
import type { CauseSampler } from './causeSampler.ts'
import { historyOf } from './history.ts'
import { waitStartingAt } from './shortage.ts'
import type { Span, Wait, Workload } from './types.ts'
import { type Period, type ShortagePeriod, waitPeriodsOf } from './waitPeriods.ts'

/** Leaves out the shortages, the periods with too few instances, because those have waits of their own. */
export function stuckStopWaits(cursor: TraceMoment, workload: Workload, sampler: CauseSampler): readonly Span<Wait>[] {
  const { shortages, stuckStops } = waitPeriodsOf(cursor, workload)
  if (stuckStops.length === 0) return []
  // Why a stop hangs changes only with an outage of the master or the scheduler, so we diagnose it only there.
  const outageSteps = ['master', workload.framework].flatMap((id) => historyOf(cursor).component(id)?.steps ?? [])
  const cutTimesMs = outageSteps.map(({ atMs }) => atMs)
  return stuckStops
    .flatMap((stop) => partsOutside(stop, shortages))
    .filter(({ fromMs }) => fromMs <= cursor.at)
    .flatMap((period) => splitByCause(cursor, period, cutTimesMs, sampler))
}

/** The parts of a period that lie before, between and after the shortages. */
function partsOutside(period: Period, shortages: readonly ShortagePeriod[]): readonly Period[] {
  const parts: Period[] = []
  let { fromMs } = period
  for (const { start, end } of shortages) {
    parts.push({ fromMs, toMs: Math.min(period.toMs, start.atMs) })
    fromMs = Math.max(fromMs, end?.atMs ?? Infinity)
  }
  parts.push({ fromMs, toMs: period.toMs })
  return parts.filter((part) => part.fromMs < part.toMs)
}

/** Cuts a period at `cutTimesMs`, diagnoses the cause (`why`) of each piece, and joins neighbours of equal cause. */
function splitByCause(
  cursor: TraceMoment,
  period: Period,
  cutTimesMs: readonly number[],
  sampler: CauseSampler,
): readonly Span<Wait>[] {
  const innerCutsMs = new Set(cutTimesMs.filter((ms) => ms > period.fromMs && ms < Math.min(period.toMs, cursor.at)))
  const pieceEndsMs = [...innerCutsMs, period.toMs].sort((a, b) => a - b)
  // Each piece is diagnosed in its last millisecond.
  const pieces = pieceEndsMs.map((toMs) => ({ toMs, sample: sampler.sampleAt(Math.min(toMs - 1, cursor.at)) }))
  const waits: Span<Wait>[] = []
  let { fromMs } = period
  for (const [index, { toMs, sample }] of pieces.entries()) {
    if (pieces[index + 1]?.sample.why === sample.why) continue
    const wait = waitStartingAt({ ordinal: cursor.trace.ordinalAt(fromMs), atMs: fromMs }, sample.why, sample)
    waits.push({ step: wait, fromMs, toMs: Math.min(toMs, cursor.at), open: toMs > cursor.at })
    fromMs = toMs
  }
  return waits
}
