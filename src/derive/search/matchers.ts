/** Tests of single records, shared by the search, "Run until" and sweeps. */
import { RECORD, type RecordType } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'

/** Whether the record with this ordinal matches. */
export type Matcher = (ordinal: number) => boolean

/** Matches the records of a type; with `name`, only those of that message, timer or task state. */
export function ofType(trace: TraceStore, type: RecordType, name?: string): Matcher {
  const code = RECORD[type]
  if (name === undefined) return (i) => trace.type[i] === code
  const number = trace.numberOf(name)
  return (i) => trace.type[i] === code && trace.name[i] === number
}

/** Ids of an app's tasks begin with its path, with underscores for slashes. Source: docs/reference/marathon.md#names. */
export function taskPrefixOf(app: string): string {
  return `${app.replace(/^\//, '').replaceAll('/', '_')}.`
}
