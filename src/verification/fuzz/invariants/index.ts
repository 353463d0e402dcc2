/** Invariants over whole runs, checked on their traces, that no single moment can show. */
import type { TraceStore } from '#model/trace/store.ts'
import { acknowledgementError } from './acknowledgements.ts'
import { filterError } from './filters.ts'
import { orderError } from './order.ts'

/** Each returns a sentence with the position of the violation, or null. */
const TRACE_INVARIANTS = {
  'messages of a pair keep their order': orderError,
  'nobody is offered what it refused': filterError,
  'no acknowledgement is forgotten': acknowledgementError,
}

/** `name: position` of the first violated invariant, or null. */
export function brokenTraceInvariant(trace: TraceStore): string | null {
  for (const [name, check] of Object.entries(TRACE_INVARIANTS)) {
    const fault = check(trace)
    if (fault !== null) return `${name}: ${fault}`
  }
  return null
}
