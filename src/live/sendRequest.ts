/**
 * Sends the HTTP request of a real program into the simulation, and waits for the response. We find the response by
 * following the `cause` of the trace records; `link` points from a delivery or loss to the record of the sending.
 * Example: the action (record 40) causes "POST /v2/apps" sent (41), which is delivered (45), which causes "201" sent
 * (47). The delivery of record 47 ends the wait, and so does the loss of 41 or 47.
 */
import { ok, type Result } from '#base/result.ts'
import type { HttpAnswer } from '#model/messages/marathonBodies.ts'
import { RECORD } from '#model/trace/records.ts'
import type { ActionRequest, Refusal, Session } from './session.ts'

/** The client's timeout in virtual ms, equal to Marathon's own. Source: MarathonConf.scala, zk_timeout. */
const TIMEOUT_MS = 10_000

interface SimulatedResponse {
  readonly status: number
  readonly headers: Readonly<Record<string, string>>
  /** Absent if the answer has no body. */
  readonly body?: unknown
}

/**
 * Performs an action that is a request, and advances the session until the answer arrives. Null if none does: a link is
 * cut, a message was lost, or the scheduler is gone.
 */
export function sendRequest(
  session: Session,
  actionRequest: ActionRequest,
  requester = 'client',
): Result<SimulatedResponse | null, Refusal> {
  // Events of the current millisecond may still be due, and their records come before that of the action.
  session.advance(session.now)
  // Indexes of the records that cause each other; -1 while unknown.
  const chain = { action: session.records, request: -1, arrival: -1, answer: -1 }
  let responseInFlight: SimulatedResponse | null = null
  // Undefined while we wait; null if the request or the response was lost.
  let outcome: SimulatedResponse | null | undefined
  const stopWatching = session.watch((batch, i) => {
    const [type, cause, link, record] = [batch.type[i], batch.cause[i], batch.link[i], batch.first + i]
    const [isSent, isDelivered] = [type === RECORD.sent, type === RECORD.delivered]
    if (isSent && chain.request < 0 && cause === chain.action && batch.fromAt(i) === requester) chain.request = record
    if (isDelivered && chain.arrival < 0 && link === chain.request) chain.arrival = record
    if (isSent && chain.answer < 0 && chain.arrival >= 0 && cause === chain.arrival) {
      const status = Number(batch.nameAt(i)) // A response is named after its HTTP status; other messages give NaN.
      if (!(status >= 100) || batch.toAt(i) !== requester) return
      const { headers = {}, body } = JSON.parse(batch.bodyText(i)) as HttpAnswer
      chain.answer = record
      responseInFlight = { status, headers, body }
    }
    if (isDelivered && link === chain.answer && outcome !== null) outcome = responseInFlight
    if (type === RECORD.lost && (link === chain.request || link === chain.answer)) outcome = null
  })
  const done = session.perform(actionRequest)
  if (done.ok) session.advanceUntil(() => outcome !== undefined, TIMEOUT_MS)
  stopWatching()
  return done.ok ? ok(outcome ?? null) : done
}
