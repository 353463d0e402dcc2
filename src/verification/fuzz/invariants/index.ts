/** List of all invariants over whole runs. */
import type { TraceStore } from '#model/trace/store.ts'
import { ACKNOWLEDGEMENTS } from './acknowledgements.ts'
import { FILTERS } from './filters.ts'
import type { TraceInvariant } from './types.ts'
import { ORDER } from './order.ts'

export const TRACE_INVARIANTS: readonly TraceInvariant[] = [ORDER, FILTERS, ACKNOWLEDGEMENTS]

/** `name: position` of the first violated invariant, or null. */
export function brokenTraceInvariant(trace: TraceStore): string | null {
  for (const { name, check } of TRACE_INVARIANTS) {
    const fault = check(trace)
    if (fault !== null) return `${name}: ${fault}`
  }
  return null
}
