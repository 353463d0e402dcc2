/**
 * An event log lists the messages and broken links between a cluster's processes. A real cluster's recording and a
 * simulated run are both converted to one, so that they can be compared. Each keeps its own ids (see `names.ts`).
 */
import { ACKNOWLEDGEMENTS } from '#model/messages/catalogue.ts'

export type ActorRole = 'framework' | 'master' | 'observer' | 'agent' | 'executor'

export interface Actor {
  readonly role: ActorRole
  /** Id within the role: the framework, the agent (also for its observer), or the executor's id. */
  readonly id: string
}

export interface LoggedOffer {
  readonly id: string
  readonly role: string
  readonly resources: string
  /** Name of the agent in the log. */
  readonly agent: string
}

export interface LoggedTask {
  readonly task: string
  readonly resources: string
}

export interface LoggedEvent {
  readonly position: number
  /** `broken`: `to` detects that its connection to `from` was closed. */
  readonly kind: 'message' | 'broken'
  /** Time of sending in ms; for HTTP calls and events, the time at which they were logged. */
  readonly at: number
  /** Time of reception, or null if it was never received. */
  readonly receivedAt: number | null
  readonly from: Actor
  readonly to: Actor
  /** Such as `StatusUpdateMessage`, or a call's type, such as `ACCEPT`. */
  readonly name: string
  readonly framework: string | null
  readonly task: string | null
  readonly executor: string | null
  readonly agent: string | null
  readonly state: string | null
  readonly reason: string | null
  readonly source: string | null
  /** State of the acknowledged update. */
  readonly acknowledges: string | null
  readonly latestState: string | null
  readonly offers: readonly LoggedOffer[]
  /** Ids of the answered or rescinded offers. */
  readonly offerIds: readonly string[]
  readonly refuseMs: number | null
  readonly launches: readonly LoggedTask[]
  readonly resources: string | null
  /** Further values that must be equal, as text. */
  readonly detail: string
}

export interface EventLog {
  readonly items: readonly LoggedEvent[]
  /** End of the recording in ms; later events are not compared. */
  readonly endMs: number
}

export function makeLoggedEvent(
  keys: Pick<LoggedEvent, 'position' | 'kind' | 'at' | 'receivedAt' | 'from' | 'to' | 'name'> & Partial<LoggedEvent>,
): LoggedEvent {
  return {
    framework: null,
    task: null,
    executor: null,
    agent: null,
    state: null,
    reason: null,
    source: null,
    acknowledges: null,
    latestState: null,
    offers: [],
    offerIds: [],
    refuseMs: null,
    launches: [],
    resources: null,
    detail: '',
    ...keys,
  }
}

type Named = Pick<LoggedEvent, 'name'>

export const isUpdate = ({ name }: Named): boolean => name === 'StatusUpdateMessage' || name === 'UPDATE'
export const isOffers = ({ name }: Named): boolean => name === 'ResourceOffersMessage' || name === 'OFFERS'
export const isAcknowledgement = ({ name }: Named): boolean => ACKNOWLEDGEMENTS.has(name)

export const receivedOrSentAt = ({ receivedAt, at }: LoggedEvent): number => receivedAt ?? at

interface Details {
  readonly connected?: unknown
  readonly pingTimeoutSeconds: unknown
  readonly roles: readonly string[] | undefined
  readonly tasks?: readonly { readonly state?: unknown }[]
  readonly message?: string | null
}

/** Of an error's text, only the reason why the framework was refused is compared. */
const ERROR_KINDS = ['failed over', 'disconnected', 'removed', 'torn down']

/** Builds `LoggedEvent.detail` from the values that matter in a message of this name. */
export function detailText(name: string, details: Details): string {
  const { connected, pingTimeoutSeconds, roles, tasks = [], message } = details
  const sorted = (values: readonly unknown[]): string => values.map(String).sort().join(',')
  if (name === 'PingSlaveMessage') return `connected ${String(connected)}`
  if (name === 'SlaveRegisteredMessage' || name === 'SlaveReregisteredMessage')
    return `ping timeout ${String(pingTimeoutSeconds)} s`
  if (name === 'SUBSCRIBE' && roles) return `roles ${sorted(roles)}`
  if (name === 'ReregisterSlaveMessage') return `tasks ${sorted(tasks.map(({ state }) => state))}`
  if (name !== 'FrameworkErrorMessage' && name !== 'ERROR') return ''
  return ERROR_KINDS.find((kind) => message?.toLowerCase().includes(kind)) ?? ''
}

/** Default filter duration of an answer to an offer. Source: mesos.proto, Filters. */
export const DEFAULT_REFUSE_SECONDS = 5
export const isOfferAnswer = (name: string): boolean => name === 'ACCEPT' || name === 'DECLINE'

/** Null if an end of the link is not part of the cluster. */
export function brokenLinkEvent(position: number, at: number, from: Actor | null, to: Actor | null) {
  return from && to && makeLoggedEvent({ position, kind: 'broken', at, receivedAt: at, from, to, name: 'link broken' })
}
