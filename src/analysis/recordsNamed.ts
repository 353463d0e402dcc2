import { RECORD, type RecordType } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'

/** The ordinals (indexes) of a trace's records with a type and a name. A response is named after its HTTP status. */
export function recordsNamed(trace: TraceStore, type: RecordType, name: string, lastOrdinal = trace.count - 1) {
  // A record stores its name as an index into the trace's table of strings.
  const nameIndex = trace.strings.indexOf(name)
  const ordinals: number[] = []
  for (let i = 0; nameIndex >= 0 && i <= lastOrdinal; i += 1)
    if (trace.name[i] === nameIndex && trace.type[i] === RECORD[type]) ordinals.push(i)
  return ordinals
}
