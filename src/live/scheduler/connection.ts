/**
 * Streams the simulated master's events to a real scheduler as RecordIO: each record is a length and a JSON text.
 * Source: common/recordio.hpp; docs of the scheduler HTTP API.
 */
import type { Hosts } from '#model/marathon/hostnames.ts'
import { bytesOfText } from '#base/platform.ts'
import type { MasterInfo } from '#model/messages/objects.ts'
import { eventJson, masterInfoJson } from '#model/scheduler/events.ts'
import { containerStatus, type LiveServerInfo } from '#sim/components/served.ts'
import type { DeliveredMessage } from '../mail.ts'
import type { Sink } from '../http.ts'

export function encodeRecordIo(event: object): string {
  const text = JSON.stringify(event)
  return `${bytesOfText(text).length}\n${text}`
}

/** The parts of an event that depend on the server. */
interface ServedEvent {
  readonly subscribed?: object
  readonly update?: { readonly status: { readonly source: string; readonly task_id: { readonly value: string } } }
}

interface Offers {
  readonly offers: readonly { readonly hostname: string }[]
}

export class Connection {
  /** Id of the framework in the scenario. */
  readonly scenarioId: string
  /** Id of the scheduler's component in the simulated cluster. */
  readonly component: string
  readonly streamId: string
  /** Framework id assigned by the master; empty until SUBSCRIBED arrives. */
  mesosId = ''
  hasReceivedEvent = false
  private readonly served: LiveServerInfo
  private readonly hosts: () => Hosts
  private sink: Sink | null = null
  private readonly waiting: string[] = []

  constructor(scenarioId: string, component: string, streamId: string, served: LiveServerInfo, hosts: () => Hosts) {
    this.hosts = hosts
    this.served = served
    this.scenarioId = scenarioId
    this.component = component
    this.streamId = streamId
  }

  /** Handles an event; those that arrive before the stream is open are queued. */
  readonly onEvent = ({ name, body }: DeliveredMessage): void => {
    const event = eventJson(name, name === 'OFFERS' ? this.withHostnames(body as Offers) : body)
    if (!event) return
    this.hasReceivedEvent = true
    if (name === 'SUBSCRIBED') this.mesosId = (body as { readonly frameworkId: string }).frameworkId
    const record = encodeRecordIo(this.withAddresses(event, body))
    if (this.sink) this.sink.write(record)
    else this.waiting.push(record)
  }

  /** A simulated offer has the agent's id in place of its host name. */
  private withHostnames(body: Offers): Offers {
    const hosts = this.hosts()
    return {
      ...body,
      offers: body.offers.map((offer) => ({ ...offer, hostname: hosts.get(offer.hostname) ?? offer.hostname })),
    }
  }

  /** Adds the addresses of the master and of a task's container. */
  private withAddresses(event: ServedEvent, body: unknown): object {
    const { served } = this
    const { subscribed, update } = event
    const { masterInfo } = (body ?? {}) as { readonly masterInfo?: MasterInfo }
    if (subscribed && masterInfo) {
      const master_info = masterInfoJson({ ...masterInfo, hostname: served.ip, port: served.port }, served.ip)
      return { ...event, subscribed: { ...subscribed, master_info } }
    }
    if (!update || update.status.source === 'SOURCE_MASTER') return event
    const status = { ...update.status, ...containerStatus(served, this.mesosId, update.status.task_id.value) }
    return { ...event, update: { status } }
  }

  open(sink: Sink): void {
    this.sink = sink
    for (const record of this.waiting.splice(0)) sink.write(record)
  }

  close(): void {
    this.sink?.close()
  }
}
