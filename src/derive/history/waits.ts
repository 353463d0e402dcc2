/**
 * Lists the waits of a workload up to the playback position (`cursor`), for the timeline and the run summary. A wait is
 * a period with one cause (`why`), in which the workload lacks instances (a shortage) or an old one does not stop:
 *
 *     { fromMs: 5000, toMs: 42000, open: true, step: { why: 'InsufficientCpus', facts, seen: { atMs: 37000 } } }
 *
 * Diagnosing a cause checks every agent, so it is only sampled now and then, and cached. This wait still lasts at the
 * cursor (it is `open`), and its cause was last `seen` in the sample at 37 s.
 */
import { getOrAdd } from '#base/collections.ts'
import type { TraceMoment } from '../trace/moment.ts'
import type { Diagnosis } from '../why/explain.ts'
import { type CauseSample, CauseSampler } from './causeSampler.ts'
import { waitStartingAt, Shortage } from './shortage.ts'
import { stepAt } from './steps.ts'
import { stuckStopWaits } from './stuckStops.ts'
import type { RecordStamp, Span, Wait, Workload } from './types.ts'
import { waitPeriodsOf } from './waitPeriods.ts'

/** Number of agents up to which a cause is sampled after every change in the cluster. */
export const SMALL_CLUSTER_AGENTS = 100
const SECOND_MS = 1000
/** The time that a change of a workload may need to show in its diagnosis. */
const SETTLE_MS = 1000

interface WaitCache {
  readonly sampler: CauseSampler
  /** All shortages in the trace so far. */
  readonly shortages: Shortage[]
  /** The waits of the shortages that are over, under the same indexes. */
  readonly finalWaits: (readonly Span<Wait>[])[]
  cursorSample: CauseSample | null
}

const CACHES = new WeakMap<Workload, WaitCache>()

/** The waits up to the cursor, in order of time. A cause begins a wait only once it has lasted for a few seconds. */
export function lastingWaitsOf(cursor: TraceMoment, workload: Workload): readonly Span<Wait>[] {
  const cache = updatedCache(cursor, workload)
  const waits = shortageWaits(cache, cursor)
  const stuck = stuckStopWaits(cursor, workload, cache.sampler)
  return stuck.length === 0 ? waits : [...waits, ...stuck].sort((a, b) => a.fromMs - b.fromMs)
}

/** As `lastingWaitsOf`, but an open wait has the cause at the cursor, however new that cause is. */
export function waitsOf(cursor: TraceMoment, workload: Workload): readonly Span<Wait>[] {
  const waits = lastingWaitsOf(cursor, workload)
  const lastWait = waits.at(-1)
  if (!lastWait?.open || lastWait.step.why === null) return waits
  const isUpToDate = lastWait.step.seen.atMs >= cursor.at
  if (isUpToDate) return waits
  const cache = updatedCache(cursor, workload)
  return [...waits.slice(0, -1), ...refreshOpenWait(lastWait, sampleAtCursor(cache, cursor, workload), cache.sampler)]
}

/** The cause for which a workload waits at the cursor; null if it has none. */
export function waitCauseAt(cursor: TraceMoment, workload: Workload): Diagnosis | null {
  const cache = updatedCache(cursor, workload)
  if (cache.sampler.isLargeCluster) {
    // Hundreds of launches may be under way, so only those that already have a lasting wait are diagnosed.
    const lastWait = waitsOf(cursor, workload).at(-1)
    return lastWait?.open && lastWait.step.why ? lastWait.step : null
  }
  const sample = sampleAtCursor(cache, cursor, workload)
  return sample.why ? sample : null
}

function updatedCache(cursor: TraceMoment, workload: Workload): WaitCache {
  const cache = getOrAdd(CACHES, workload, () => {
    // With 300 agents, samples are three times as far apart as in a small cluster.
    const intervalFactor = Math.max(1, Math.ceil(cursor.scenario.agents.length / SMALL_CLUSTER_AGENTS))
    const sampler = new CauseSampler(cursor, workload, intervalFactor)
    return { sampler, shortages: [], finalWaits: [], cursorSample: null }
  })
  // A live session replaces its scenario whenever it adds an action.
  cache.sampler.scenario = cursor.scenario
  const newPeriods = waitPeriodsOf(cursor, workload).shortages.slice(cache.shortages.length)
  for (const period of newPeriods) cache.shortages.push(new Shortage(period, cache.sampler))
  return cache
}

function shortageWaits({ shortages, finalWaits }: WaitCache, cursor: TraceMoment): Span<Wait>[] {
  const begun = shortages.filter(({ period }) => period.start.ordinal <= cursor.ordinal)
  // Only the last shortage may still go on at the cursor, so the waits of the others are cached.
  const ended = begun.slice(0, -1).flatMap((shortage, index) => (finalWaits[index] ??= shortage.waitsUntil(cursor)))
  return [...ended, ...(begun.at(-1)?.waitsUntil(cursor) ?? [])]
}

/**
 * The time and the index (`ordinal`) of the trace record to diagnose. A large cluster is not diagnosed at every frame:
 * the end of the previous second stands in for the cursor, unless the workload has just changed or the run has ended.
 */
function momentToSample({ trace, ordinal, at }: TraceMoment, workload: Workload, sampler: CauseSampler): RecordStamp {
  const previousSecondEndMs = at - (at % SECOND_MS) - 1
  const lastChangeMs = stepAt(workload.counts, ordinal)?.atMs ?? at
  const hasJustChanged = lastChangeMs + SETTLE_MS >= previousSecondEndMs
  const hasRunEnded = trace.typeOf(ordinal) === 'halted'
  if (!sampler.isLargeCluster || hasJustChanged || hasRunEnded) return { ordinal, atMs: at }
  return { ordinal: trace.ordinalAt(previousSecondEndMs), atMs: previousSecondEndMs }
}

function sampleAtCursor(cache: WaitCache, cursor: TraceMoment, workload: Workload): CauseSample {
  const { ordinal, atMs } = momentToSample(cursor, workload, cache.sampler)
  if (cache.cursorSample?.ordinal !== ordinal || cache.cursorSample.atMs !== atMs)
    cache.cursorSample = cache.sampler.sampleAt(atMs, ordinal)
  return cache.cursorSample
}

/** Updates an open wait with a fresh sample. Another cause splits the wait in two. */
function refreshOpenWait(span: Span<Wait>, newSample: CauseSample, sampler: CauseSampler): readonly Span<Wait>[] {
  const wait = span.step
  const lastSample = { ...wait.seen, why: wait.why, facts: wait.facts }
  if (newSample.atMs <= lastSample.atMs) return [span]
  if (newSample.why === wait.why) return [{ ...span, step: waitStartingAt(wait, wait.why, newSample) }]
  const causeEnd = sampler.findEndOfCause(lastSample, newSample)
  return [
    { ...span, toMs: causeEnd.atMs, open: false },
    { ...span, fromMs: causeEnd.atMs, step: waitStartingAt(causeEnd, newSample.why, newSample) },
  ]
}
