/** Lets the user change when one message arrives: reads its times from the trace and builds the `deliverAt` action. */
import { isTargetOf, patternKeysOf } from '#facts/records/messageTarget.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'

export interface Delivery {
  /** Index (ordinal) of its `sent` record in the trace. */
  readonly sent: number
  readonly sentAt: number
  /** Virtual ms of the past or future arrival; null if the message was lost as it was sent. */
  readonly arrivesAt: number | null
}

function arrivalMs(trace: TraceStore, sent: number): number | null {
  const dueMs = trace.due[sent] ?? Number.NaN
  const wasLostWhenSent = Number.isNaN(dueMs)
  if (wasLostWhenSent) return null
  // `outcomeOrdinal` is the index of the message's `delivered` or `lost` record, or -1 while it is in flight.
  const outcome = trace.outcomeOrdinal[sent] ?? -1
  return outcome < 0 ? dueMs : (trace.at[outcome] as number)
}

/** The delivery of the message that a record belongs to; null if the record belongs to no message. */
export function deliveryOf(trace: TraceStore, ordinal: number): Delivery | null {
  if (ordinal < 0 || ordinal >= trace.count) return null
  const sent = trace.sentRecordOf(ordinal)
  if (trace.type[sent] !== RECORD.sent) return null
  return { sent, sentAt: trace.at[sent] as number, arrivesAt: arrivalMs(trace, sent) }
}

/**
 * The document in which the message arrives at `deliverMs`, in whole virtual ms. The action replaces any other that
 * moves this message.
 */
export function withDelivery(
  document: ScenarioDocument,
  trace: TraceStore,
  sent: number,
  deliverMs: number,
): ScenarioDocument {
  const otherActions = (document.actions ?? []).filter(
    (other) => other.do !== 'deliverAt' || !isTargetOf(trace, other, other.atMs ?? 0, sent),
  )
  return { ...document, actions: [...otherActions, { ...patternKeysOf(trace, sent), do: 'deliverAt', deliverMs }] }
}
