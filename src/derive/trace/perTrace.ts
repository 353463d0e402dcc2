/** Memoizes one index for each trace; the index grows with its trace. */
import type { TraceStore } from '#model/trace/store.ts'

interface Growing {
  /** Reads the new records of the trace. A plain cache needs no such method. */
  grow?(): void
}

/**
 * Returns a function that memoizes an index per trace and extends it at each call. The index is rebuilt when an edit
 * truncates the trace, which changes `trace.truncationCount`.
 */
export function memoizePerTrace<T extends object>(
  createIndex: (trace: TraceStore) => T & Growing,
): (trace: TraceStore) => T {
  const cache = new WeakMap<TraceStore, { readonly index: T & Growing; readonly cuts: number }>()
  return (trace) => {
    let cached = cache.get(trace)
    if (cached?.cuts !== trace.truncationCount) {
      cached = { index: createIndex(trace), cuts: trace.truncationCount }
      cache.set(trace, cached)
    }
    cached.index.grow?.()
    return cached.index
  }
}
