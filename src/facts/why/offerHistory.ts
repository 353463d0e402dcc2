/** Reads an agent's recent offers from the trace: who leaves them unanswered, and who gets them again and again. */
import { type Resources, resourcesOf } from '#model/resources.ts'
import { agentSeries, type AgentPoint } from '#model/trace/series.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { agentOffersUntil } from '../trace/offers.ts'
import { agentPoint } from '../trace/seriesIndex.ts'

/** Yields the agent's outstanding offers (resources by framework) after each change of the agent, newest first. */
function* offersBackFrom({ trace, ordinal }: TraceMoment, agent: string) {
  const series = trace.series.get(agentSeries(agent))
  if (!series) return
  for (let index = trace.pointIndexAt(series, ordinal); index >= 0; index -= 1) {
    const point = agentPoint(trace, series, index)
    yield { atMs: series.timesMs[index] as number, offers: point?.offered ?? {} }
  }
}

/** The frameworks that have left an offer of the agent unanswered for at least `forMs`. */
export function frameworksNotAnswering(moment: TraceMoment, agent: string, forMs: number): readonly string[] {
  let unanswered: (readonly [framework: string, resources: string])[] | undefined
  for (const { atMs, offers } of offersBackFrom(moment, agent)) {
    unanswered ??= Object.entries(offers) // We start with the newest offers, and keep those that were there before.
    unanswered = unanswered.filter(([framework, text]) => offers[framework] === text)
    if (unanswered.length === 0 || moment.at - atMs >= forMs) return unanswered.map(([framework]) => framework)
  }
  return []
}

/** Most frameworks answer at once, so an offer counts as held once it is overdue by this time. */
const HELD_AFTER_MS = 100
/** After this time, an offer counts as unanswered. Marathon needs at most 3 s. */
export const MAX_ANSWER_MS = 5000

/** How long a framework took to answer its last offer of the agent, and at least the time of one of its callbacks. */
function usualAnswerMs({ trace, scenario, ordinal, at }: TraceMoment, agent: string, framework: string): number {
  const callbackMs = scenario.frameworks.find(({ id }) => id === framework)?.callbackMs ?? 0
  for (const offer of agentOffersUntil(trace, agent, ordinal)) {
    const endMs = offer.changedMsAt(ordinal)
    if (endMs < at - 2 * RECENT_OFFERS_MS) break
    const outcome = offer.outcomeAt(ordinal)
    if (outcome?.framework === framework && (outcome.end === 'accepted' || outcome.end === 'declined'))
      return Math.max(callbackMs, endMs - (trace.at[offer.createdOrdinal] as number))
  }
  return callbackMs
}

/** Whether a framework is keeping its open offer of the agent, and is not just taking its usual time to answer. */
export function isHoldingOffer(moment: TraceMoment, agent: string, framework: string): boolean {
  const isOpenFor = (ms: number): boolean => frameworksNotAnswering(moment, agent, ms).includes(framework)
  if (offerHoardingFrameworks(moment).includes(framework)) return true
  if (!isOpenFor(HELD_AFTER_MS)) return false
  const usualMs = usualAnswerMs(moment, agent, framework)
  // The offer may be queued behind another callback.
  return usualMs > MAX_ANSWER_MS || isOpenFor(2 * usualMs + HELD_AFTER_MS)
}

/** Period in which past offers are searched: twice the default duration of a decline filter. */
export const RECENT_OFFERS_MS = 10_000
/** Minimum number of offers to others in that period; fewer are coincidence. */
const MIN_OFFERS_TO_OTHERS = 5

/** The frameworks that repeatedly get an offer of an agent that `isEnough` for `framework`, which itself gets none. */
export function frameworksServedFirst(
  moment: TraceMoment,
  agent: string,
  framework: string,
  isEnough: (offered: Resources) => boolean,
): readonly string[] {
  const recipients: string[] = []
  let newerOffers: AgentPoint['offered'] = {}
  let [newerMs, offeredMs] = [moment.at, 0]
  for (const { atMs, offers } of offersBackFrom(moment, agent)) {
    if (atMs < moment.at - RECENT_OFFERS_MS) break
    const { [framework]: ownOffer, ...others } = offers
    if (ownOffer !== undefined && isEnough(resourcesOf(ownOffer))) return []
    // An offer that stays outstanding over several changes of the agent counts once.
    const sufficient = Object.entries(others).filter(([, resources]) => isEnough(resourcesOf(resources)))
    for (const [other, resources] of sufficient) if (resources !== newerOffers[other]) recipients.push(other)
    if (sufficient.length > 0) offeredMs += newerMs - atMs
    newerOffers = others
    newerMs = atMs
  }
  // Slow frameworks get fewer offers, but keep each for longer.
  const isMostlyOffered = recipients.length > 1 && offeredMs >= RECENT_OFFERS_MS / 2
  return isMostlyOffered || recipients.length >= MIN_OFFERS_TO_OTHERS ? [...new Set(recipients)].toSorted() : []
}

/** Frameworks that have started and keep every offer: BCS, and the demo framework of kind `hoarder`. */
export function offerHoardingFrameworks({ scenario, at }: TraceMoment): readonly string[] {
  const hoarders = scenario.frameworks.filter(({ kind }) => kind === 'bcs' || kind === 'hoarder')
  return hoarders.filter(({ startAtMs }) => startAtMs <= at).map(({ id }) => id)
}
