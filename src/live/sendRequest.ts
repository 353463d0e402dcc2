/**
 * Sends the HTTP request of a real program into the simulation, and waits for the response. We find the response by
 * following the `cause` of the trace records; `link` points from a delivery or loss to the record of the sending.
 * Example: the action (record 40) causes "POST /v2/apps" sent (41), which is delivered (45), which causes "201" sent
 * (47). The delivery of record 47 ends the wait, and so does the loss of 41 or 47.
 */
import { ok, type Result } from '#base/result.ts'
import type { HttpAnswer } from '#model/messages/marathonBodies.ts'
import { RECORD } from '#model/trace/records.ts'
import type { RecordWatcher } from './run.ts'
import type { ActionRequest, Refusal, Session } from './session.ts'

/** The client's timeout in virtual ms, equal to Marathon's own. Source: MarathonConf.scala, zk_timeout. */
const TIMEOUT_MS = 10_000

interface SimulatedResponse {
  readonly status: number
  readonly headers: Readonly<Record<string, string>>
  /** Absent if the answer has no body. */
  readonly body?: unknown
}

interface Exchange {
  readonly requester: string
  /** The time of the action. */
  readonly atMs: number
  state: 'waiting' | 'answered' | 'lost'
  response?: SimulatedResponse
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
  const exchange: Exchange = { requester, atMs: session.now + 1, state: 'waiting' }
  const stopWatching = session.watch(followExchange(exchange))
  const done = session.perform(actionRequest)
  if (done.ok) session.advanceUntil(() => exchange.state !== 'waiting', TIMEOUT_MS)
  stopWatching()
  if (!done.ok) return done
  return ok(exchange.state === 'answered' ? (exchange.response ?? null) : null)
}

/** Returns a function that updates `exchange` with each new record, which is row `i` of a batch. */
function followExchange(exchange: Exchange): RecordWatcher {
  // Indexes of the records found so far: 40, 41, 45 and 47 in the example.
  let found: { action?: number; request?: number; arrival?: number; response?: number } = {}
  return (batch, i) => {
    const record = batch.first + i
    const type = batch.type[i]
    const link = batch.link[i]
    // Scripted actions of the same millisecond come first, so the last action is ours.
    if (type === RECORD.action && batch.at[i] === exchange.atMs) found = { action: record }
    if (type === RECORD.lost && (link === found.request || link === found.response)) exchange.state = 'lost'
    if (type === RECORD.delivered && link === found.request) found.arrival ??= record
    if (type === RECORD.delivered && link === found.response && exchange.state !== 'lost') exchange.state = 'answered'
    if (type !== RECORD.sent || exchange.response) return

    if (batch.cause[i] === found.action && batch.fromAt(i) === exchange.requester) found.request ??= record
    if (batch.cause[i] !== found.arrival || batch.toAt(i) !== exchange.requester) return
    const status = Number(batch.nameAt(i)) // A response is named after its HTTP status.
    if (Number.isNaN(status)) return
    const { headers = {}, body } = JSON.parse(batch.bodyText(i)) as HttpAnswer
    found.response = record
    exchange.response = { status, headers, body }
  }
}
