/** Finds a message's cause or effect by following the trace's `cause` links. An ordinal is a record's index. */
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'

/** Number of records searched for an effect. */
const MAX_SEARCHED_RECORDS = 20_000

/** Whether a record is drawn. For a hidden one, its nearest drawn cause or effect is returned. */
type Shown = (ordinal: number) => boolean
const all: Shown = () => true

/** The message or user action that caused a record and is shown; -1 if there is none. */
export function findShownCause(trace: TraceStore, ordinal: number, shown: Shown = all): number {
  const causeOf = (record: number) => trace.cause[record] as number
  for (let i = causeOf(trace.sentRecordOf(ordinal)); i >= 0; i = causeOf(i)) {
    const origin = trace.sentRecordOf(i)
    const type = trace.typeOf(origin)
    if ((type === 'sent' || type === 'action') && shown(origin)) return origin
  }
  return -1
}

/** The first shown message that a record caused; -1 if there is none or it is not simulated yet. */
export function findShownEffect(trace: TraceStore, ordinal: number, shown: Shown = all): number {
  const origin = trace.sentRecordOf(ordinal)
  const arrivalOrLoss = trace.type[origin] === RECORD.sent ? (trace.outcomeOrdinal[origin] as number) : -1
  const consequences = new Set([origin, arrivalOrLoss].filter((i) => i >= 0))
  const end = Math.min(trace.count, origin + MAX_SEARCHED_RECORDS)
  for (let i = origin + 1; i < end; i += 1) {
    if (!consequences.has(trace.cause[i] as number)) continue
    if (trace.type[i] === RECORD.sent && shown(i)) return i
    consequences.add(i)
  }
  return -1
}
