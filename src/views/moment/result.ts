import { getOrAdd } from '#base/collections.ts'
import { findOutcomeRecord } from '#narration/pauses/outcome.ts'
import type { Overview } from '#narration/chapters/chapter.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { memoizePerTrace } from '#facts/trace/perTrace.ts'

/** One click may make several actions, and a scenario's own may come before the result of the user's. */
const MAX_RECENT_CHANGES = 4

/** The pauses by the time of their change. They hold until the trace grows. */
const cacheOf = memoizePerTrace(() => ({ recordCount: 0, pauses: new Map<number, number>() }))

/** Whether playback pauses at this very record after a recent action or new framework. */
export function isPauseAfterChange(overview: Overview, now: TraceMoment): boolean {
  return pausesAfterChanges(overview, now).includes(now.ordinal)
}

/** The records of the recent changes' results, including those after `at`. */
export function pausesAfterChanges(overview: Overview, { trace, scenario, at }: TraceMoment): readonly number[] {
  const cache = cacheOf(trace)
  if (cache.recordCount !== trace.count) cache.pauses.clear()
  cache.recordCount = trace.count
  const pauseAfter = (atMs: number): number =>
    getOrAdd(cache.pauses, atMs, () => findOutcomeRecord(overview, { trace, scenario, at: Infinity }, { atMs }) ?? -1)
  const times = [...scenario.actions.map(({ atMs }) => atMs), ...scenario.frameworks.map(({ startAtMs }) => startAtMs)]
  return [...new Set(times.filter((atMs) => atMs > 0 && atMs <= at))]
    .sort((a, b) => b - a)
    .slice(0, MAX_RECENT_CHANGES)
    .map(pauseAfter)
    .filter((pause) => pause >= 0)
}
