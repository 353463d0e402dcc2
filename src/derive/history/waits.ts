/**
 * Tells why a workload (an app or job) waits, up to the playback position (`cursor`). A wait is a period with one cause
 * in which the workload lacks instances (a shortage), or in which an old instance does not stop. It is a `Span<Wait>`:
 *
 *     fromMs: 5000, toMs: 42000
 *     open: true                      the wait still lasts at the cursor
 *     step.why: 'InsufficientCpus'    the cause; null if none has lasted, as in a normal launch
 *     step.facts                      the details of the cause
 *     step.seen.atMs: 37000           when the cause was last diagnosed
 *
 * A diagnosis checks every agent, so we take one (a sample) only now and then. `lastingWaitsOf` relies on these
 * samples alone, and may thus lag some seconds behind. `waitsOf` and `waitCauseAt` take one more at the cursor.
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
  /** The last result of `sampleAtCursor`. */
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
  const sample = sampleAtCursor(cache, cursor, workload)
  return [...waits.slice(0, -1), ...refreshOpenWait(lastWait, sample, cache.sampler)]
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
  const previousSecondEndMs = Math.floor(at / SECOND_MS) * SECOND_MS - 1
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
  const { ordinal, atMs, why, facts } = newSample
  if (atMs <= wait.seen.atMs) return [span]
  if (why === wait.why) return [{ ...span, step: { ...wait, facts, seen: { ordinal, atMs } } }]
  const oldSample: CauseSample = { ...wait.seen, why: wait.why, facts: wait.facts }
  const causeEnd = sampler.findEndOfCause(oldSample, newSample)
  return [
    { ...span, toMs: causeEnd.atMs, open: false },
    { ...span, fromMs: causeEnd.atMs, step: waitStartingAt(causeEnd, why, newSample) },
  ]
}
