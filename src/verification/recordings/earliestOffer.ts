/**
 * Computes from a log of messages the time from which an offer was possible. The allocator runs periodically, so it
 * must have made the offer at most one interval later.
 *
 * An offer needs available resources and no filter against them. Example: a task releases its CPUs at 3 s, and the
 * framework has declined that agent until 7 s. The offer is possible from the later of the two times, 7 s.
 * An event's `at` is when it was sent, and its `receivedOrSentAt` when it was received.
 * Source: hierarchical.cpp, recoverResources, expire.
 */
import { containsResources, parseResources, type Resources } from '#model/resources.ts'
import { isTerminal } from '#model/taskState.ts'
import { receivedOrSentAt, isUpdate, type LoggedEvent, type LoggedOffer } from './eventLog.ts'
import { agentAtEitherEnd, type NameIndex, taskKey } from './nameIndex.ts'
import type { ComparedLog } from './names.ts'

/** Calls that ask for offers and clear the framework's filters. */
const REVIVING_CALLS: ReadonlySet<string> = new Set(['SUBSCRIBE', 'REVIVE', 'UPDATE_FRAMEWORK'])
const AGENT_REGISTRATIONS: ReadonlySet<string> = new Set([
  'RegisterSlaveMessage',
  'ReregisterSlaveMessage',
  'UpdateSlaveMessage',
  'SlaveRegisteredMessage',
  'SlaveReregisteredMessage',
])

/** An offer with the framework that received it. */
type SentOffer = LoggedOffer & Pick<LoggedEvent, 'framework'>

/** An event with the offers that it accepts, declines or rescinds. */
type EventWithOffers = LoggedEvent & { readonly endedOffers: readonly SentOffer[] }

/** Makes a function that tells when an offer in a message of this log became possible, or null if that is unknown. */
export function makeEarliestOfferTime({ log, index }: ComparedLog, intervalMs: number) {
  const events = withEndedOffers(log.items)
  return ({ framework, at: offeredAt }: LoggedEvent, logged: LoggedOffer): number | null => {
    const offer = { ...logged, framework }
    const releases = events.flatMap((event) => releaseTime(event, offer, index) ?? []).filter((at) => at <= offeredAt)
    const times = [...releases, ...filterExpiries(events, offer, offeredAt, intervalMs)]
    return times.length === 0 ? null : Math.max(...times)
  }
}

function withEndedOffers(events: readonly LoggedEvent[]): readonly EventWithOffers[] {
  const offersById = new Map<string, SentOffer>()
  return events.map((event) => {
    for (const offer of event.offers) offersById.set(offer.id, { ...offer, framework: event.framework })
    return { ...event, endedOffers: event.offerIds.flatMap((id) => offersById.get(id) ?? []) }
  })
}

const freesResources = (state: string): boolean => isTerminal(state) || state === 'TASK_UNREACHABLE'

/** An event that names no agent or framework may concern any. */
const mayConcern = (named: string | null, id: string | null): boolean => named === null || named === id

/** When an event may have made the offer's resources available to its framework; null if it cannot have. */
function releaseTime(event: EventWithOffers, offer: SentOffer, index: NameIndex): number | null {
  const endsTask = isUpdate(event) && freesResources(event.latestState ?? event.state ?? '')
  if (endsTask) {
    const taskAgent = index.agentByTaskKey.get(taskKey(event.framework, event.task)) ?? null
    // The master frees the resources as it forwards the update, so the time of sending counts.
    return mayConcern(taskAgent, offer.agent) ? event.at : null
  }
  const endsOffer = event.endedOffers.some(({ agent }) => agent === offer.agent)
  const revives = REVIVING_CALLS.has(event.name) && mayConcern(event.framework, offer.framework)
  const addsAgent = AGENT_REGISTRATIONS.has(event.name) && mayConcern(agentAtEitherEnd(event), offer.agent)
  const mayFreeAnything = event.name === 'TEARDOWN' || event.kind === 'broken' // A broken connection.
  return endsOffer || revives || addsAgent || mayFreeAnything ? receivedOrSentAt(event) : null
}

/** The times at which the filters that held back an offer expired. A filter lasts at least one allocation interval. */
function filterExpiries(events: readonly EventWithOffers[], offer: SentOffer, offeredAt: number, intervalMs: number) {
  const revivals = events.filter(({ name, framework }) => REVIVING_CALLS.has(name) && framework === offer.framework)
  const lastRevivedAt = Math.max(0, ...revivals.map(receivedOrSentAt).filter((at) => at <= offeredAt))
  return events
    .filter((event) => receivedOrSentAt(event) >= lastRevivedAt && receivedOrSentAt(event) < offeredAt)
    .filter((answer) => answer.endedOffers.some((answered) => isFilteredBy(answer, answered, offer)))
    .map((answer) => receivedOrSentAt(answer) + Math.max(answer.refuseMs ?? 0, intervalMs))
}

/** Whether an ACCEPT or DECLINE of the offer `answered` has left a filter that covers the offer `later`. */
function isFilteredBy(answer: LoggedEvent, answered: SentOffer, later: SentOffer): boolean {
  if (!answer.refuseMs || answered.agent !== later.agent || answered.framework !== later.framework) return false
  // Simplified: each of several offers accepted together is charged with all launches. Ports are not subtracted.
  const used = resourcesIn(answer.launches.map((launch) => launch.resources).join(';'))
  const refused = subtractScalars(resourcesIn(answered.resources), used)
  return containsResources(refused, resourcesIn(later.resources))
}

function resourcesIn(text: string): Resources {
  const parsed = parseResources(text)
  return parsed.ok ? parsed.value : []
}

function subtractScalars(whole: Resources, part: Resources): Resources {
  return whole
    .map((entry) => {
      const taken = part.find(({ name, role }) => name === entry.name && role === entry.role)
      return taken && entry.ranges === null ? { ...entry, milli: entry.milli - taken.milli } : entry
    })
    .filter(({ milli, ranges }) => ranges !== null || milli > 0)
}
