/**
 * Event streams of the operator API: first the whole state, then its changes. Source: master.cpp, subscribe,
 * Subscribers::send; include/mesos/v1/master/master.proto, Event.
 */
import { agentsResponse, frameworksResponse } from '#sim/components/master/answers/operator.ts'
import { executorsResponse, tasksResponse } from '#sim/components/master/answers/operatorTasks.ts'
import { masterView, type MasterView } from '#sim/components/master/answers/view.ts'
import type { LiveServerInfo } from '#sim/components/served.ts'
import type { Sink, Stream } from '../http.ts'
import { encodeRecordIo } from '../scheduler/connection.ts'
import type { Session } from '../session.ts'
import { MasterEvents } from './events.ts'

/** DEFAULT_HEARTBEAT_INTERVAL. Source: master/constants.hpp. */
const HEARTBEAT_MS = 15_000
const HEARTBEAT = encodeRecordIo({ type: 'HEARTBEAT' })

export function stateResponse(view: MasterView): object {
  return {
    get_tasks: tasksResponse(view),
    get_executors: executorsResponse(view),
    get_frameworks: frameworksResponse(view),
    get_agents: agentsResponse(view),
  }
}

interface Subscriber {
  readonly sink: Sink
  readonly view: MasterView // Not a snapshot: it reads the master's current data.
  /** Virtual time of the next heartbeat. */
  nextHeartbeatAt: number
}

export class OperatorStreams {
  private readonly session: Session
  private readonly subscribers = new Set<Subscriber>()
  private stopWatching: (() => void) | null = null

  constructor(session: Session) {
    this.session = session
  }

  stream(served: LiveServerInfo): Stream {
    return { status: 200, headers: { 'content-type': 'application/json' }, open: (sink) => this.open(sink, served) }
  }

  /** Closes all streams. */
  end(): void {
    for (const subscriber of this.subscribers) {
      this.remove(subscriber)
      subscriber.sink.close()
    }
  }

  private open(sink: Sink, served: LiveServerInfo): () => void {
    const { session } = this
    const view = masterView(session.view(), served)
    if (!view) {
      sink.close()
      return () => undefined
    }
    const subscribed = { get_state: stateResponse(view), heartbeat_interval_seconds: HEARTBEAT_MS / 1000 }
    sink.write(encodeRecordIo({ type: 'SUBSCRIBED', subscribed }))
    sink.write(HEARTBEAT)
    if (this.subscribers.size === 0) {
      const events = new MasterEvents(view.data)
      this.stopWatching = session.watch(events.onRecord, () => this.send(events))
    }
    const subscriber = { sink, view, nextHeartbeatAt: session.now + HEARTBEAT_MS }
    this.subscribers.add(subscriber)
    return () => this.remove(subscriber)
  }

  private remove(subscriber: Subscriber): void {
    if (this.subscribers.delete(subscriber) && this.subscribers.size === 0) this.stopWatching?.()
  }

  /** Sends what the last event of the simulation has changed. If it ended the master, closes the streams. */
  private send(source: MasterEvents): void {
    const world = this.session.view()
    if (world.stateOf('master') !== 'leading') return this.end()
    const eventBuilders = source.drain()
    for (const subscriber of this.subscribers) {
      const { sink, view } = subscriber
      for (; subscriber.nextHeartbeatAt <= world.now; subscriber.nextHeartbeatAt += HEARTBEAT_MS) sink.write(HEARTBEAT)
      for (const buildEvent of eventBuilders) sink.write(encodeRecordIo(buildEvent(view)))
    }
  }
}
