/** A point in a simulated run, which most derived data takes as its input. */
import { getOrAdd } from '#base/collections.ts'
import { lastValueCache } from '#base/once.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'

export interface TraceMoment {
  readonly trace: TraceStore
  readonly scenario: Scenario
  /** Index of the latest trace record that has happened; -1 before the first. */
  readonly ordinal: number
  /** Virtual ms, at or after the record. */
  readonly at: number
}

export function momentOfRecord(
  { trace, scenario }: Pick<TraceMoment, 'trace' | 'scenario'>,
  ordinal: number,
): TraceMoment {
  return { trace, scenario, ordinal, at: trace.at[ordinal] ?? 0 }
}

/** The end of a period that lasts until `toMs`; `now` if that comes first. */
export function lastMomentBefore(now: TraceMoment, toMs: number): TraceMoment {
  const { trace, scenario } = now
  return toMs > now.at ? now : { trace, scenario, at: toMs - 1, ordinal: trace.ordinalAt(toMs - 1) }
}

/** Memoizes the last result of `compute` for each trace: the Overview asks for many apps at the same moment. */
export function memoizePerMoment<A extends readonly (string | null)[], T>(
  compute: (moment: TraceMoment, ...args: A) => T,
): (moment: TraceMoment, ...args: A) => T {
  const newest = new WeakMap<TraceStore, ReturnType<typeof lastValueCache<T>>>()
  return (moment, ...args) => {
    const { trace, scenario, ordinal, at } = moment
    // `trace.truncationCount` counts how often an edit has truncated the trace.
    const key = [scenario, trace.truncationCount, Math.min(ordinal, trace.count - 1), at, ...args]
    return getOrAdd(newest, trace, lastValueCache<T>)(key, () => compute(moment, ...args))
  }
}
