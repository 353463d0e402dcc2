/** Memoizes one index for each trace; the index grows with its trace. */
import type { TraceStore } from '#model/trace/store.ts'

interface Growing {
  /** Reads the new records of the trace. A plain cache needs no such method. */
  grow?(): void
  /**
   * Forgets all but the first `keptCount` records, or more, to go on with `trace`, which may be a fork of the trace
   * that it has read. An index that lacks this method, or returns false, is rebuilt.
   */
  resume?(trace: TraceStore, keptCount: number): boolean
}

interface Entry<T> {
  readonly index: T & Growing
  /** The trace's `truncationCount` at the last call. */
  readonly cuts: number
  /** Set while an index that was handed over has not resumed: how many of its records are valid. */
  readonly inheritedCount?: number
}

const CACHES: WeakMap<TraceStore, Entry<object>>[] = []

/** Returns a function that memoizes an index per trace and extends it at each call. Call it once for each kind. */
export function memoizePerTrace<T extends object>(
  createIndex: (trace: TraceStore) => T & Growing,
): (trace: TraceStore) => T {
  const cache = new WeakMap<TraceStore, Entry<T>>()
  CACHES.push(cache)
  return (trace) => {
    let entry = cache.get(trace)
    if (entry?.cuts !== trace.truncationCount || entry.inheritedCount !== undefined) {
      const index = entry?.index.resume?.(trace, keptCountOf(trace, entry)) ? entry.index : createIndex(trace)
      entry = { index, cuts: trace.truncationCount }
      cache.set(trace, entry)
    }
    entry.index.grow?.()
    return entry.index
  }
}

function keptCountOf({ keptCounts }: TraceStore, { cuts, inheritedCount = Infinity }: Entry<object>): number {
  return Math.min(inheritedCount, ...keptCounts.slice(cuts))
}

/** Forks a trace, and moves the indexes that can resume to the fork. The parent builds new ones if it is shown again. */
export function forkWithIndexes(parent: TraceStore, count: number): TraceStore {
  const fork = parent.fork(count)
  for (const cache of CACHES) {
    const entry = cache.get(parent)
    cache.delete(parent)
    if (entry?.index.resume)
      cache.set(fork, {
        index: entry.index,
        cuts: fork.truncationCount,
        inheritedCount: Math.min(count, keptCountOf(parent, entry)),
      })
  }
  // What was derived from the parent may refer to objects that now belong to the fork.
  parent.invalidateDerived()
  return fork
}
