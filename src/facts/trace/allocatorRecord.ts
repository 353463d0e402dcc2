import type { TraceStore } from '#model/trace/store.ts'

/**
 * The record at which the allocator's accounts are those that the master has at `ordinal`. The two tell each other of
 * offers, answers and agents with calls that take a few records, but no time.
 */
export function allocatorRecordAt(trace: TraceStore, ordinal: number): number {
  if (trace.typeOf(ordinal) === 'allocation') return ordinal - 1
  const isLater = (i: number): boolean =>
    trace.at[i] !== trace.at[ordinal] ||
    trace.typeOf(i) === 'allocation' ||
    (trace.typeOf(i) === 'delivered' && trace.toAt(i) === 'allocator' && trace.sentRecordOf(i) > ordinal)
  let last = ordinal
  while (last + 1 < trace.count && !isLater(last + 1)) last += 1
  return last
}
