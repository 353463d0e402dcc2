/**
 * `GET /v2/events`: events of the simulated Marathon as server-sent events. The simulation has its own API client,
 * which subscribes to Marathon. We forward its events to real clients, and close their streams when its stream ends.
 * Source: HttpEventStreamServlet.scala; HttpEventStreamActor.scala.
 */
import { combineCallbacks } from '#base/collections.ts'
import { formatIso } from '#base/units.ts'
import { RECORD } from '#model/trace/records.ts'
import { marathonView, type MarathonView } from '#sim/components/marathon/answers/view.ts'
import { taskAddress } from '#sim/components/served.ts'
import { type HttpRequest, EVENT_STREAM, messageReply, type Response, type Sink } from '../http.ts'
import { LOOPBACK } from '../served.ts'
import type { Session } from '../session.ts'

/** Virtual time in which the simulated client reaches a Marathon that has just started. */
const RECONNECT_MS = 2500

/**
 * Adds the groups before and after the change to a plan. Marathon before 1.8 sent them unless `plan-format=light`
 * was requested, and clients of that time, such as python-marathon, cannot parse a plan without them.
 */
function withGroups(event: object): object {
  const { plan } = event as { readonly plan?: { readonly version?: string } }
  return plan
    ? { ...event, plan: { ...plan, original: { id: '/' }, target: { id: '/', version: plan.version } } }
    : event
}

function withAddress({ data, served }: MarathonView, event: object): object {
  const { taskId } = event as { readonly taskId: string }
  return served ? { ...event, ipAddresses: [taskAddress(served, data.store.frameworkId ?? '', taskId)] } : event
}

const connectionOf = ({ data }: MarathonView): string => `client/connection:${data.framework}`

interface Listener {
  readonly view: MarathonView
  /** Writes an event to the stream, unless the client's `event_type` filter excludes it. */
  readonly writeEvent: (type: string, event: object) => void
  /** Stops listening to the session. */
  readonly stop: () => void
  readonly sink: Sink
}

/** Open event streams. Every attached client receives events about others that attach or detach. */
export class EventStreams {
  private readonly session: Session
  private readonly listeners = new Set<Listener>()

  constructor(session: Session) {
    this.session = session
  }

  open(view: MarathonView, request: HttpRequest): Response {
    const { session } = this
    if (!session.advanceUntil(() => session.view().stateOf(connectionOf(view)) === 'listening', RECONNECT_MS))
      return messageReply(503, 'The simulated client cannot reach Marathon')
    return { status: 200, headers: EVENT_STREAM, open: (sink) => this.attach(view, request, sink) }
  }

  /** Closes the streams of a Marathon that no longer leads. */
  closeStaleStreams(): void {
    for (const listener of this.listeners) {
      const { id, framework } = listener.view.data
      if (marathonView(this.session.view(), framework)?.data.id !== id) this.close(listener)
    }
  }

  end(): void {
    for (const listener of this.listeners) this.close(listener)
  }

  private attach(view: MarathonView, { query }: HttpRequest, sink: Sink): () => void {
    const types = new Set(query.get('event_type') ?? [])
    const isLight = query.get('plan-format')?.includes('light') ?? false
    const writeEvent = (type: string, event: object) => {
      if (types.size > 0 && !types.has(type)) return
      const withPlan = isLight || !type.startsWith('deployment_') ? event : withGroups(event)
      const payload = type === 'status_update_event' ? withAddress(view, event) : withPlan
      sink.write(`event: ${type}\ndata: ${JSON.stringify(payload)}\n\n`)
    }
    const stopMessages = this.session.listen('client', ({ from, name, body }) => {
      // Skip HTTP responses, whose names begin with a digit, and events about the simulated client's own stream.
      if (from === view.data.id && /^[a-z]/.test(name) && !name.startsWith('event_stream_'))
        writeEvent(name, body as object)
    })
    // Close when the connection changes state: `closeStaleStreams` misses a crash and recovery between two calls.
    const connection = connectionOf(view)
    const stopRecords = this.session.watch((records, i) => {
      if (records.type[i] === RECORD.state && records.machineAt(i) === connection) this.close(listener)
    })
    const stop = combineCallbacks(stopMessages, stopRecords)
    const listener = { view, writeEvent, sink, stop }
    this.listeners.add(listener)
    this.broadcast('event_stream_attached')
    return () => {
      stop()
      if (this.listeners.delete(listener)) this.broadcast('event_stream_detached')
    }
  }

  private close(listener: Listener): void {
    listener.stop()
    this.listeners.delete(listener)
    listener.sink.close()
  }

  private broadcast(type: string): void {
    const event = { remoteAddress: LOOPBACK, eventType: type, timestamp: formatIso(this.session.now) }
    for (const { writeEvent } of this.listeners) writeEvent(type, event)
  }
}
