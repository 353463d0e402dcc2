/**
 * Computes the earliest time at which an offer was possible. The offer follows at most one batch interval later: a
 * filter of 5 s lasts 5 to 6 s, because only the batch run offers the resources again. Source: hierarchical.cpp,
 * recoverResources, expire.
 * A batch is the allocator's periodic run. `offerTimes.ts` uses this to compare real and simulated offers.
 */
import { containsResources, parseResources, type Resources } from '#model/resources.ts'
import { effectiveTime, isUpdate, type LoggedEvent, type LoggedOffer } from './eventLog.ts'
import { agentEndpoint, taskKey } from './nameIndex.ts'
import type { ComparedLog } from './names.ts'

type OutstandingOffer = LoggedOffer & { readonly framework: string }

interface Filter {
  readonly agent: string
  readonly framework: string
  readonly resources: Resources
  readonly fromMs: number
  readonly untilMs: number
}

interface Release {
  /** Agent of the released resources, or null for every agent. */
  readonly agent: string | null
  /** Framework that can be offered them, or null for every framework. */
  readonly framework: string | null
  readonly at: number
}

const TERMINAL = /^TASK_(FINISHED|FAILED|KILLED|ERROR|LOST|DROPPED|GONE|GONE_BY_OPERATOR|UNREACHABLE)$/
const SUBSCRIPTIONS: ReadonlySet<string> = new Set(['SUBSCRIBE', 'REVIVE', 'UPDATE_FRAMEWORK'])
const ADMISSIONS: ReadonlySet<string> = new Set([
  'RegisterSlaveMessage',
  'ReregisterSlaveMessage',
  'UpdateSlaveMessage',
  'SlaveRegisteredMessage',
  'SlaveReregisteredMessage',
])

function resources(text: string): Resources {
  const parsed = parseResources(text)
  return parsed.ok ? parsed.value : []
}

/** The filter of an answer to an offer, on the resources that it does not use. It lasts at least one interval. */
function filterOf(
  event: LoggedEvent,
  { agent, framework, resources: text }: OutstandingOffer,
  intervalMs: number,
): Filter {
  // Simplified: of several offers that are accepted together, each is charged with all launches. Ports are not subtracted.
  const used = resources(event.launches.map((launch) => launch.resources).join(';'))
  const left = event.launches.length === 0 ? resources(text) : subtractScalars(resources(text), used)
  const fromMs = effectiveTime(event)
  return { agent, framework, resources: left, fromMs, untilMs: fromMs + Math.max(event.refuseMs ?? 0, intervalMs) }
}

function subtractScalars(whole: Resources, part: Resources): Resources {
  return whole
    .map((entry) => {
      const taken = part.find(({ name, role }) => name === entry.name && role === entry.role)
      return taken && entry.ranges === null ? { ...entry, milli: entry.milli - taken.milli } : entry
    })
    .filter(({ milli, ranges }) => ranges !== null || milli > 0)
}

/** Makes a function that tells when an offer of this log became possible, or null if that is unknown. */
export function makeEarliestOfferTime({ log, index }: ComparedLog, intervalMs: number) {
  const offersById = new Map<string, OutstandingOffer>()
  const filters: Filter[] = []
  const releases: Release[] = []
  for (const event of log.items) {
    const { framework, name, task } = event
    const at = effectiveTime(event)
    for (const offer of event.offers) offersById.set(offer.id, { ...offer, framework: framework ?? '' })
    for (const id of event.offerIds) {
      const offer = offersById.get(id)
      if (!offer) continue
      const isRescinded = name === 'RescindResourceOfferMessage' || name === 'RESCIND'
      if (event.refuseMs && !isRescinded) filters.push(filterOf(event, offer, intervalMs))
      releases.push({ agent: offer.agent, framework: null, at })
    }
    if (SUBSCRIPTIONS.has(name)) releases.push({ agent: null, framework, at })
    if (ADMISSIONS.has(name)) releases.push({ agent: agentEndpoint(event), framework: null, at })
    const ended = isUpdate(event) && TERMINAL.test(event.latestState ?? event.state ?? '')
    const taskAgent = index.agentByTaskKey.get(taskKey(framework, task)) ?? null
    if (ended) releases.push({ agent: taskAgent, framework: null, at: event.at })
    if (name === 'TEARDOWN' || event.kind === 'broken') releases.push({ agent: null, framework: null, at })
  }
  return (event: LoggedEvent, offer: LoggedOffer) => earliestOfferTime(filters, releases, event, offer)
}

function earliestOfferTime(filters: Filter[], releases: Release[], event: LoggedEvent, offer: LoggedOffer) {
  const { framework, at } = event
  const offered = resources(offer.resources)
  let since: number | null = null
  let filtersClearedAt = 0
  for (const release of releases) {
    if (release.at > at) continue
    const isSameAgent = release.agent === null || release.agent === offer.agent
    const isSameFramework = release.framework === null || release.framework === framework
    if (!isSameAgent || !isSameFramework) continue
    since = Math.max(since ?? 0, release.at)
    // Only SUBSCRIBE, REVIVE and UPDATE_FRAMEWORK name a framework; they count as clearing its filters.
    if (release.agent === null && release.framework !== null) filtersClearedAt = Math.max(filtersClearedAt, release.at)
  }
  for (const filter of filters) {
    const applies = filter.agent === offer.agent && filter.framework === framework && filter.fromMs < at
    if (!applies || filter.fromMs < filtersClearedAt || !containsResources(filter.resources, offered)) continue
    since = Math.max(since ?? 0, filter.untilMs)
  }
  return since
}
