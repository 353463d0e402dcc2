/** Predicates on single trace records, shared by the search field, the "Run until" dialog and parameter sweeps. */
import { RECORD, type RecordType } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { appOfId } from '#model/taskOwner.ts'
import type { History } from '#facts/history/types.ts'

/** Whether the record with this index in the trace matches. */
export type Matcher = (ordinal: number) => boolean

/** Matches the records of a type; with `name`, only those of that message, timer or task state. */
export function recordTypeMatcher(trace: TraceStore, type: RecordType, name?: string): Matcher {
  const code = RECORD[type]
  if (name === undefined) return (i) => trace.type[i] === code
  // The trace stores each name as an index into its string table.
  const nameIndex = trace.stringIndexOf(name)
  return (i) => trace.type[i] === code && trace.name[i] === nameIndex
}

/** The id of the workload that a task, an instance or an executor belongs to; null for any other id. */
export function workloadOfId(history: History, id: string): string | null {
  return history.task(id)?.workload.id ?? appOfId(id)
}
