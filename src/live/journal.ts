/** The event stream `/live/events`, with which the page follows a session: actions, virtual time and API requests. */
import type { SimTime } from '#base/units.ts'
import type { Action } from '#model/scenario/document.ts'
import { EVENT_STREAM, type Sink, type Stream } from './http.ts'

/** One HTTP request of an external program, as the page lists it. */
export interface LoggedRequest {
  readonly atMs: SimTime
  /** Program that sent the request, such as `curl`. */
  readonly who: string
  /** Method and path, such as `POST /v2/apps`. */
  readonly what: string
  readonly status: number
}

interface ClockStatus {
  readonly now: SimTime
  readonly speed: number
  readonly paused: boolean
  /** Whether the session refuses changes because of its size. */
  readonly full: boolean
}

const MAX_RECENT_REQUESTS = 50
/** Number of ticks between two messages about the time: half a second. */
const TICKS_PER_TIME_EVENT = 20

export class Journal {
  private readonly sinks = new Set<Sink>()
  /** The latest requests, newest last. */
  readonly recent: LoggedRequest[] = []
  private ticks = 0

  private broadcast(event: string, data: unknown): void {
    for (const sink of this.sinks) sink.write(`event: ${event}\ndata: ${JSON.stringify(data)}\n\n`)
  }

  addAction(action: Action): void {
    this.broadcast('edit', action)
  }

  /** Adds a request. A repeated one (polling) replaces its former entry; a repeated GET is not broadcast. */
  addRequest(request: LoggedRequest): void {
    const formerIndex = this.recent.findIndex(({ who, what }) => who === request.who && what === request.what)
    if (formerIndex >= 0) this.recent.splice(formerIndex, 1)
    this.recent.push(request)
    if (this.recent.length > MAX_RECENT_REQUESTS) this.recent.shift()
    if (formerIndex < 0 || !request.what.startsWith('GET ')) this.broadcast('talk', request)
  }

  tick(time: ClockStatus): void {
    this.ticks += 1
    if (this.ticks % TICKS_PER_TIME_EVENT === 0) this.broadcast('now', time)
  }

  reset(now: SimTime): void {
    this.recent.length = 0
    this.broadcast('reset', { now })
  }

  /** Opens a stream that begins with `state`. */
  open(state: () => object): Stream {
    return {
      status: 200,
      headers: EVENT_STREAM,
      open: (sink) => {
        sink.write(`event: session\ndata: ${JSON.stringify(state())}\n\n`)
        this.sinks.add(sink)
        return () => void this.sinks.delete(sink)
      },
    }
  }
}
