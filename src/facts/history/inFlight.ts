/** A message that has been sent still arrives if its sender goes down. */
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { stateIndex } from '../trace/stateIndex.ts'

/** Whether an action, such as a crash, has stopped a message's sender while it was in flight, up to the cursor. */
export function hasOutlivedSender(trace: TraceStore, sent: number, cursor: number): boolean {
  const outcome = trace.outcomeOrdinal[sent] as number
  const last = stateIndex(trace).at(trace.fromAt(sent), outcome < 0 ? cursor : Math.min(cursor, outcome))
  if (last?.state !== '') return false
  const cause = trace.cause[last.ordinal] as number
  return cause > sent && trace.type[cause] === RECORD.action
}
