/** Lets the user change when one message arrives: reads its times from the trace and builds the `deliverAt` action. */
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'

export interface Delivery {
  /** Index (ordinal) of its `sent` record in the trace. */
  readonly sent: number
  /** Id of the message: its sender and a sequence number, `SENDER#n`. */
  readonly message: string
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
  return { sent, message: trace.messageId(sent), sentAt: trace.at[sent] as number, arrivesAt: arrivalMs(trace, sent) }
}

type DeliverAt = Extract<Action, { readonly do: 'deliverAt' }>

/**
 * The action that delivers the message at `deliverMs`, in whole virtual ms. If the message is in flight at the cursor
 * and stays so, the action is placed right after the cursor; else it is placed at the time of sending, and the effects
 * of the message are simulated again.
 */
export function deliverAt({ message, sentAt, arrivesAt }: Delivery, deliverMs: number, cursorMs: number): DeliverAt {
  const afterCursor = Math.floor(cursorMs) + 1
  const staysInFlight =
    sentAt < afterCursor && afterCursor <= deliverMs && arrivesAt !== null && afterCursor <= arrivesAt
  return { atMs: staysInFlight ? afterCursor : sentAt, do: 'deliverAt', message, deliverMs }
}

/** The document with the action. An action for the same message at the same time or later is replaced. */
export function withDelivery(document: ScenarioDocument, action: DeliverAt): ScenarioDocument {
  const otherActions = (document.actions ?? []).filter(
    (other) => other.do !== 'deliverAt' || other.message !== action.message || (other.atMs ?? 0) < (action.atMs ?? 0),
  )
  return { ...document, actions: [...otherActions, action] }
}
