/**
 * Tells why a workload (an app or job) has waited, up to the playback position (`cursor`). A shortage is a period in
 * which the workload lacks instances, and it consists of one wait for each cause. An old instance that does not stop
 * makes a wait too. Finding a cause means checking every agent, so we do it only now and then, and call that a sample:
 *
 *     samples          A    A    B    B      C     the last one is an extra sample at the cursor
 *     lastingWaitsOf   |A-------|B-----------      uses only the regular samples, and so may lag behind
 *     waitsOf          |A-------|B--------|C-      also uses the extra sample
 *     waitCauseAt                            C
 *
 * A wait is returned as a `Span`, which has its times, and is `open` if it still lasts at the cursor. The span's `step`
 * is the `Wait` itself: the cause (`why`, null in a normal launch), its details (`facts`), and the moment of its sample
 * (`diagnosedAt`). A moment is a time in ms (`at` or `atMs`) and an `ordinal`, the index of a trace record.
 */
import { getOrAdd } from '#base/collections.ts'
import type { TraceMoment } from '../trace/moment.ts'
import type { Diagnosis } from '../why/explain.ts'
import { type CauseSample, CauseSampler } from './causeSampler.ts'
import { waitStartingAt, Shortage } from './shortage.ts'
import { stepAt } from './steps.ts'
import { stuckStopWaits } from './stuckStops.ts'
import type { Span, Wait, Workload } from './types.ts'
import { waitPeriodsOf } from './waitPeriods.ts'

/** A cluster with more agents counts as large, and is sampled less often. */
export const SMALL_CLUSTER_AGENTS = 100
const SECOND_MS = 1000
/** The time that a change of a workload may need to show in its diagnosis. */
const SETTLE_MS = 1000

interface WaitCache {
  readonly sampler: CauseSampler
  /** All shortages in the trace so far. */
  readonly shortages: Shortage[]
  /** The waits of the shortages that are over, under the same indexes. */
  readonly endedShortageWaits: (readonly Span<Wait>[])[]
  /** The last result of `sampleAtCursor`. */
  cursorSample: CauseSample | null
}

const CACHES = new WeakMap<Workload, WaitCache>()

/** The waits up to the cursor, in order of time. A cause begins a wait only once it has lasted for a few seconds. */
export function lastingWaitsOf(cursor: TraceMoment, workload: Workload): readonly Span<Wait>[] {
  const cache = updatedCache(cursor, workload)
  const waits = shortageWaits(cache, cursor)
  const stopWaits = stuckStopWaits(cursor, workload, cache.sampler)
  return stopWaits.length === 0 ? waits : [...waits, ...stopWaits].sort((a, b) => a.fromMs - b.fromMs)
}

/** As `lastingWaitsOf`, but an open wait has the cause at the cursor, however new that cause is. */
export function waitsOf(cursor: TraceMoment, workload: Workload): readonly Span<Wait>[] {
  const waits = lastingWaitsOf(cursor, workload)
  const openWait = openWaitWithCause(waits)
  if (!openWait) return waits
  const isUpToDate = openWait.step.diagnosedAt.atMs >= cursor.at
  if (isUpToDate) return waits
  const cache = updatedCache(cursor, workload)
  const sample = sampleAtCursor(cache, cursor, workload)
  return [...waits.slice(0, -1), ...refreshOpenWait(openWait, sample, cache.sampler)]
}

/** The cause for which a workload waits at the cursor; null if it has none. */
export function waitCauseAt(cursor: TraceMoment, workload: Workload): Diagnosis | null {
  const cache = updatedCache(cursor, workload)
  // A large cluster may have hundreds of launches under way, so we diagnose only those that have a lasting cause.
  if (cache.sampler.isLargeCluster) return openWaitWithCause(waitsOf(cursor, workload))?.step ?? null
  const sample = sampleAtCursor(cache, cursor, workload)
  return sample.why ? sample : null
}

/** The last wait, if it still lasts at the cursor and has a cause. */
function openWaitWithCause(waits: readonly Span<Wait>[]): Span<Wait> | null {
  const last = waits.at(-1)
  return last?.open && last.step.why !== null ? last : null
}

/** The workload's cache, extended by the shortages that the growing trace has gained since the last call. */
function updatedCache(cursor: TraceMoment, workload: Workload): WaitCache {
  const cache = getOrAdd(CACHES, workload, () => {
    // With 300 agents, samples are three times as far apart as in a small cluster.
    const intervalFactor = Math.max(1, Math.ceil(cursor.scenario.agents.length / SMALL_CLUSTER_AGENTS))
    const sampler = new CauseSampler(cursor, workload, intervalFactor)
    return { sampler, shortages: [], endedShortageWaits: [], cursorSample: null }
  })
  // The sampler's scenario may be outdated, because a live session makes a new one whenever it adds an action.
  cache.sampler.scenario = cursor.scenario
  const newPeriods = waitPeriodsOf(cursor, workload).shortages.slice(cache.shortages.length)
  for (const period of newPeriods) cache.shortages.push(new Shortage(period, cache.sampler))
  return cache
}

function shortageWaits({ shortages, endedShortageWaits }: WaitCache, cursor: TraceMoment): Span<Wait>[] {
  const begun = shortages.filter(({ period }) => period.start.ordinal <= cursor.ordinal)
  // Only the last shortage may still go on at the cursor, so the waits of the others are cached.
  const ended = begun
    .slice(0, -1)
    .flatMap((shortage, index) => (endedShortageWaits[index] ??= shortage.waitsUntil(cursor)))
  return [...ended, ...(begun.at(-1)?.waitsUntil(cursor) ?? [])]
}

function sampleAtCursor(cache: WaitCache, cursor: TraceMoment, workload: Workload): CauseSample {
  const atMs = cache.sampler.isLargeCluster ? roundedSampleTime(cursor, workload) : cursor.at
  // One millisecond can have many records, so at the time of the cursor we must use its own record.
  const ordinal = atMs === cursor.at ? cursor.ordinal : cursor.trace.ordinalAt(atMs)
  if (cache.cursorSample?.ordinal !== ordinal || cache.cursorSample.atMs !== atMs)
    cache.cursorSample = cache.sampler.sampleAt(atMs, ordinal)
  return cache.cursorSample
}

/**
 * Sampling a large cluster at every frame is too slow, so all cursors from 42,000 to 42,999 ms share the sample at
 * 41,999 ms. We keep the exact time if that sample could miss a change of the workload, and at the end of the run.
 */
function roundedSampleTime({ trace, ordinal, at }: TraceMoment, workload: Workload): number {
  const roundedMs = Math.floor(at / SECOND_MS) * SECOND_MS - 1
  const lastCountChange = stepAt(workload.counts, ordinal)
  const hasSettledByThen = lastCountChange !== undefined && roundedMs - lastCountChange.atMs > SETTLE_MS
  const hasRunEnded = trace.typeOf(ordinal) === 'halted'
  return hasSettledByThen && !hasRunEnded ? roundedMs : at
}

/** Updates an open wait with a fresh sample. Another cause splits the wait in two. */
function refreshOpenWait(span: Span<Wait>, newSample: CauseSample, sampler: CauseSampler): readonly Span<Wait>[] {
  const wait = span.step
  const { ordinal, atMs, why, facts } = newSample
  if (atMs <= wait.diagnosedAt.atMs) return [span] // A sample at a rounded time can be older than what we know.
  if (why === wait.why) return [{ ...span, step: { ...wait, facts, diagnosedAt: { ordinal, atMs } } }]
  const oldSample: CauseSample = { ...wait.diagnosedAt, why: wait.why, facts: wait.facts }
  const causeEnd = sampler.findEndOfCause(oldSample, newSample)
  return [
    { ...span, toMs: causeEnd.atMs, open: false },
    { ...span, fromMs: causeEnd.atMs, step: waitStartingAt(causeEnd, why, newSample) },
  ]
}
