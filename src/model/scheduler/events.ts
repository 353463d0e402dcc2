/** Converts events of the v1 scheduler API to JSON. Source: include/mesos/v1/scheduler/scheduler.proto, Event. */
import { parseAttributeValue } from '../attributes.ts'
import type { Evolved } from '../dialects.ts'
import type { MessageBodies } from '../messages/bodies.ts'
import type { MasterInfo, Offer, TaskStatus, InverseOffer, Unavailability } from '../messages/objects.ts'
import type { SchedulerEvents } from '../messages/driverBodies.ts'
import { resourcesOf } from '../resources.ts'
import { uuidToBytes } from './bytes.ts'
import { omitUndefined } from './reader.ts'
import { resourcesProtobuf } from './resources.ts'

/** An id as a protobuf. */
export const wrapId = (text: string) => ({ value: text })

/** Placeholder address, because simulated machines have only names. */
const IP = '127.0.0.1'
const AGENT_PORT = 5051

export function attributeJson(name: string, text: string): object {
  const parsed = parseAttributeValue(text)
  if (parsed.type === 'scalar') return { name, type: 'SCALAR', scalar: { value: parsed.value } }
  if (parsed.type !== 'ranges') return { name, type: 'TEXT', text: { value: text } }
  const range = parsed.ranges.map(([begin, end]) => ({ begin: Number(begin), end: Number(end) }))
  return { name, type: 'RANGES', ranges: { range } }
}

function offerIdsJson({ id, frameworkId, agentId }: Evolved<Offer> | Evolved<InverseOffer>): object {
  return { id: wrapId(id), framework_id: wrapId(frameworkId), agent_id: wrapId(agentId) }
}

function offerJson(offer: Evolved<Offer>): object {
  const { hostname, domain, allocationInfo, unavailability } = offer
  return {
    ...offerIdsJson(offer),
    hostname,
    url: { scheme: 'http', address: { hostname, ip: IP, port: AGENT_PORT }, path: '/slave(1)', query: [] },
    ...(domain ? { domain: { fault_domain: { region: { name: domain.region }, zone: { name: domain.zone } } } } : {}),
    resources: resourcesProtobuf(resourcesOf(offer.resources), allocationInfo.role),
    attributes: Object.entries(offer.attributes).map(([name, text]) => attributeJson(name, text)),
    executor_ids: offer.executorIds.map(wrapId),
    allocation_info: allocationInfo,
    ...(unavailability ? { unavailability: unavailabilityJson(unavailability) } : {}),
  }
}

export function unavailabilityJson({ start, duration }: Unavailability): object {
  return { start: { nanoseconds: start }, ...(duration !== undefined && { duration: { nanoseconds: duration } }) }
}

function inverseOfferJson(offer: Evolved<InverseOffer>): object {
  return { ...offerIdsJson(offer), unavailability: unavailabilityJson(offer.unavailability), resources: [] }
}

function statusJson(status: Evolved<TaskStatus>): object {
  const { taskId, agentId, uuid, unreachableTime } = status
  return omitUndefined({
    task_id: wrapId(taskId),
    state: status.state,
    message: status.message,
    source: status.source,
    reason: status.reason,
    // The agent's command executor has the id of its task. Source: slave.cpp, getExecutorInfo.
    ...(agentId === undefined ? {} : { agent_id: wrapId(agentId), executor_id: wrapId(status.executorId ?? taskId) }),
    timestamp: status.timestamp,
    uuid: uuid === undefined ? undefined : uuidToBytes(uuid),
    healthy: status.healthy,
    unreachable_time: unreachableTime === undefined ? undefined : { nanoseconds: unreachableTime },
  })
}

export function masterInfoJson({ id, port, hostname }: MasterInfo, ip = IP): object {
  const isV6 = ip.includes(':')
  return {
    id,
    // The bytes of an IPv4 address in network order, read as a little-endian number.
    ip: isV6 ? 0 : ip.split('.').reduceRight((sum, byte) => sum * 256 + Number(byte), 0),
    port,
    pid: `master@${isV6 ? `[${ip}]` : ip}:${port}`,
    hostname,
    version: '1.12.0',
    address: { hostname, ip, port },
  }
}

type Bodies = Omit<MessageBodies, 'MESSAGE'> & SchedulerEvents // `MESSAGE` names both a call and an event.

/** Writes the payload of each event, which goes under the event's type in lower case. */
const PAYLOADS: { readonly [K in keyof Bodies]?: (body: Bodies[K]) => object } = {
  SUBSCRIBED: ({ frameworkId = '', heartbeatIntervalSeconds, masterInfo }) => ({
    framework_id: wrapId(frameworkId),
    heartbeat_interval_seconds: heartbeatIntervalSeconds,
    ...(masterInfo ? { master_info: masterInfoJson(masterInfo) } : {}),
  }),
  OFFERS: ({ offers }) => ({ offers: offers.map(offerJson) }),
  RESCIND: ({ offerId }) => ({ offer_id: wrapId(offerId) }),
  INVERSE_OFFERS: ({ inverseOffers }) => ({ inverse_offers: inverseOffers.map(inverseOfferJson) }),
  RESCIND_INVERSE_OFFER: ({ inverseOfferId }) => ({ inverse_offer_id: wrapId(inverseOfferId) }),
  UPDATE: ({ status }) => ({ status: statusJson(status) }),
  MESSAGE: ({ agentId, executorId, data }) => ({ agent_id: wrapId(agentId), executor_id: wrapId(executorId), data }),
  FAILURE: ({ agentId, executorId, status }) => ({
    agent_id: wrapId(agentId),
    ...(executorId === undefined ? {} : { executor_id: wrapId(executorId) }),
    ...(status === undefined ? {} : { status }),
  }),
  ERROR: ({ message }) => ({ message }),
}

/** JSON of an event, or null if the message is not an event of the stream. */
export function eventJson(name: string, body: unknown): object | null {
  if (name === 'HEARTBEAT') return { type: name }
  if (!Object.hasOwn(PAYLOADS, name)) return null
  const write = PAYLOADS[name as keyof Bodies] as (body: unknown) => object
  return { type: name, [name.toLowerCase()]: write(body) }
}
