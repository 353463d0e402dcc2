/**
 * Computes from a log of messages the earliest time at which an offer was possible. The allocator's periodic run (the
 * batch) makes the offer at most one interval later. Example: a task releases its CPUs at 3 s, and the framework has
 * declined that agent until 7 s; an offer is possible from the later of the two. A message's `effectiveTime` is that of
 * its reception, if it has one. Source: hierarchical.cpp, recoverResources, expire.
 */
import { containsResources, parseResources, type Resources } from '#model/resources.ts'
import { isTerminal } from '#model/taskState.ts'
import { effectiveTime, isUpdate, type LoggedEvent, type LoggedOffer } from './eventLog.ts'
import { agentAtEitherEnd, taskKey } from './nameIndex.ts'
import type { ComparedLog } from './names.ts'

const freesResources = (state: string): boolean => isTerminal(state) || state === 'TASK_UNREACHABLE'
/** Calls that ask for offers and clear the framework's filters. */
const SUBSCRIPTIONS: ReadonlySet<string> = new Set(['SUBSCRIBE', 'REVIVE', 'UPDATE_FRAMEWORK'])
const ADMISSIONS: ReadonlySet<string> = new Set([
  'RegisterSlaveMessage',
  'ReregisterSlaveMessage',
  'UpdateSlaveMessage',
  'SlaveRegisteredMessage',
  'SlaveReregisteredMessage',
])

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

/** An offer with the framework that received it. */
type SentOffer = LoggedOffer & Pick<LoggedEvent, 'framework'>

/** Whether an ACCEPT or DECLINE of the offer `answered` has left a filter that covers the offer `later`. */
function isFilteredBy(answer: LoggedEvent, answered: SentOffer, later: SentOffer): boolean {
  if (!answer.refuseMs || answered.agent !== later.agent || answered.framework !== later.framework) return false
  // Simplified: each of several offers accepted together is charged with all launches. Ports are not subtracted.
  const used = resourcesIn(answer.launches.map((launch) => launch.resources).join(';'))
  const refused = subtractScalars(resourcesIn(answered.resources), used)
  return containsResources(refused, resourcesIn(later.resources))
}

/** An event that names no agent or framework may concern any. */
const mayConcern = (named: string | null, id: string | null): boolean => named === null || named === id

/** Makes a function that tells when an offer of this log became possible, or null if that is unknown. */
export function makeEarliestOfferTime({ log: { items }, index }: ComparedLog, intervalMs: number) {
  const offersById = new Map<string, SentOffer>()
  /** The offers that each event answers or rescinds. */
  const endedOffers = new Map<LoggedEvent, readonly SentOffer[]>()
  for (const event of items) {
    for (const offer of event.offers) offersById.set(offer.id, { ...offer, framework: event.framework })
    const answeredOrRescinded = event.offerIds.flatMap((id) => offersById.get(id) ?? [])
    endedOffers.set(event, answeredOrRescinded)
  }

  /** The time at which an event may have made the offer's resources available; null if it cannot have. */
  function releaseTime(event: LoggedEvent, { agent, framework }: SentOffer): number | null {
    if (isUpdate(event) && freesResources(event.latestState ?? event.state ?? ''))
      return mayConcern(index.agentByTaskKey.get(taskKey(event.framework, event.task)) ?? null, agent) ? event.at : null
    const isRelease =
      endedOffers.get(event)?.some((ended) => ended.agent === agent) ||
      (SUBSCRIPTIONS.has(event.name) && mayConcern(event.framework, framework)) ||
      (ADMISSIONS.has(event.name) && mayConcern(agentAtEitherEnd(event), agent)) ||
      event.name === 'TEARDOWN' ||
      event.kind === 'broken' // A closed connection can end any offer.
    return isRelease ? effectiveTime(event) : null
  }

  /** The ends of the filters that held back an offer made at `at`. A filter lasts at least one interval. */
  function filterEnds(offer: SentOffer, at: number): readonly number[] {
    const clearings = items.filter(({ name, framework }) => SUBSCRIPTIONS.has(name) && framework === offer.framework)
    const clearedAt = Math.max(0, ...clearings.map(effectiveTime).filter((time) => time <= at))
    return items
      .filter((answer) => effectiveTime(answer) >= clearedAt && effectiveTime(answer) < at)
      .filter((answer) => endedOffers.get(answer)?.some((answered) => isFilteredBy(answer, answered, offer)))
      .map((answer) => effectiveTime(answer) + Math.max(answer.refuseMs ?? 0, intervalMs))
  }

  return ({ framework, at }: LoggedEvent, logged: LoggedOffer): number | null => {
    const offer = { ...logged, framework }
    const releases = items.flatMap((event) => releaseTime(event, offer) ?? []).filter((time) => time <= at)
    const times = [...releases, ...filterEnds(offer, at)]
    return times.length === 0 ? null : Math.max(...times)
  }
}
