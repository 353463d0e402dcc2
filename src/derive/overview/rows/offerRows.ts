/**
 * Writes the label and the caption of the rows in the Overview's sequence diagram that are about offers, declines and
 * waiting for an offer. A round is one offers message and the answers to it. A grant is the allocator's decision to
 * give one agent's resources to a framework. `topic` is the app or job that needs offers.
 */

import { naturalOrder } from '#base/naturalOrder.ts'
import { type QuotaPoint, quotaSeries } from '#model/trace/series.ts'
import { firstGrant } from '../../drf/order.ts'
import { readSeriesAt } from '../../trace/seriesIndex.ts'
import { parseCpusAndMemory } from '../../story/amount.ts'
import { whyText } from '../../text/whyText.ts'
import { allocatorRefusals } from '../../why/refusals.ts'
import { diagnoseAt, firstOrdinalAtTime, toTraceMoment, ordinalsUntil } from '../context.ts'
import { shortCauseText } from '../lines/why.ts'
import type { OfferEventKind } from '../scan/eventKinds.ts'
import { offersOfRound } from '../scan/offers.ts'
import type { OfferSummary, OfferRound, Topic } from '../scan/types.ts'
import { isObstacle } from '../waits.ts'
import { groupDeclinesByReason, refuseMs } from './declines.ts'
import type { RowTexts, RowDescribers, RowContext } from './rowTexts.ts'
import { activeOrderEntries, grantIndexesOf, orderForGrant, explainOrder } from './shares.ts'

/** Larger rounds among competing frameworks have one row for all agents. */
const MAX_GRANT_ROWS = 24
/** Offers are listed in a caption up to this number. */
const MAX_LISTED = 4

function roundsOf({ plan }: RowContext): readonly OfferRound[] {
  return plan.events.flatMap(({ round }) => round ?? [])
}

/** What keeps free resources out of an offer: earlier declines, or the quota of the framework's role. */
function withheldSentences(
  { scan, phrases, first }: RowContext,
  framework: string,
  offers: readonly OfferSummary[],
): string[] {
  const moment = toTraceMoment(scan, first.at)
  const offered = new Set(offers.map(({ agent }) => agent))
  const filtered = allocatorRefusals(moment, scan.history.frameworkName(framework)).flatMap(({ agent, at, reason }) =>
    reason === 'Filtered' && at === moment.at && !offered.has(agent) ? [agent] : [],
  )
  const params = { agents: phrases.agents(filtered), count: filtered.length, scheduler: phrases.framework(framework) }
  const role = scan.frameworks.get(framework)?.roles.find((one) => {
    const series = scan.trace.series.get(quotaSeries(one))
    const { limits = {}, consumed = {} } =
      (series && readSeriesAt<QuotaPoint | null>(scan.trace, series, first.at)?.body) ?? {}
    return Object.entries(limits).some(([resource, limit]) => (consumed[resource] ?? 0) >= limit)
  })
  return [
    ...(filtered.length > 0 ? [phrases.t('tell.withheld', params)] : []),
    ...(role === undefined ? [] : [phrases.t('tell.limited', { role })]),
  ]
}

function describeOffers(
  context: RowContext,
  framework: string,
  offers: readonly OfferSummary[],
  notes: string[] = [],
): RowTexts {
  const { phrases, chapter } = context
  const agents = offers.map(({ agent }) => agent)
  const amount = phrases.totalResources(offers.map(({ resources }) => resources))
  const params = {
    scheduler: phrases.framework(framework),
    agents: phrases.agents(agents),
    amount,
    count: offers.length,
  }
  const sorted = offers.length > MAX_LISTED ? [] : offers.toSorted((a, b) => naturalOrder(a.agent, b.agent))
  const each = sorted.map(({ agent, resources }) =>
    phrases.t('offer.each', { agent, amount: phrases.totalResources([resources]) }),
  )
  const cpus = sorted.map(({ agent, resources }) =>
    phrases.t('offer.part', { agent, amount: phrases.amount('cpus', parseCpusAndMemory(resources).cpus) }),
  )
  const label =
    offers.length > 1 && offers.length < MAX_LISTED
      ? phrases.t('row.offers', { list: phrases.words.series(cpus) })
      : phrases.t('row.offer', params)
  const listed = offers.length > 1 && offers.length <= MAX_LISTED && phrases.sentence(each.join(phrases.t('semicolon')))
  const caption = phrases.caption(
    phrases.t('head.offer', params),
    listed,
    ...notes,
    phrases.t(chapter.topic ? 'tell.offer' : 'tell.firstOffer'),
  )
  return { label, shortLabel: phrases.t('short.offer', params), caption, agents }
}

/** One row, or among competing frameworks one for each agent, since the allocator sorts again for each. */
export function offerRows(context: RowContext): readonly RowTexts[] {
  const { scan, phrases, chapter } = context
  const round = context.first.round as OfferRound
  const offers = roundsOf(context).flatMap((one) => offersOfRound(scan.trace, one))
  // `allocation` is the record of the allocator's run if frameworks competed in it, and -1 otherwise.
  const grants = round.allocation < 0 ? [] : grantIndexesOf(context, round)
  const hasRowPerAgent = !chapter.topic && chapter.origin !== 'idle' && grants.length <= MAX_GRANT_ROWS
  const orders = (hasRowPerAgent ? grants : grants.slice(0, 1)).flatMap(
    (index) => orderForGrant(context, round.allocation, index) ?? [],
  )
  const rows = orders.flatMap((order): RowTexts[] => {
    const { agent, resources, stage } = order.grant
    const isOffered = offers.some((offer) => offer.agent === agent)
    if (hasRowPerAgent && !isOffered) return []
    const draft = describeOffers(context, round.framework, hasRowPerAgent ? [{ id: '', agent, resources }] : offers)
    const { clause, sentences } = explainOrder(context, order)
    const caption = { headline: draft.caption.headline, sentences: [phrases.sentence(clause), ...sentences] }
    return [{ ...draft, caption, stage, order: activeOrderEntries(order) }]
  })
  return rows.length > 0
    ? rows
    : [describeOffers(context, round.framework, offers, withheldSentences(context, round.framework, offers))]
}

function declineRow(context: RowContext): RowTexts {
  const { phrases, plan, chapter, first } = context
  const round = first.round as OfferRound
  const scheduler = phrases.framework(round.framework)
  const answers = plan.events.map((event) => ({ round: event.round as OfferRound, declines: event.messages }))
  const groups = groupDeclinesByReason(context, chapter.topic, answers)
  const agents = groups.flatMap((group) => group.agents)
  const briefs = groups.map(({ brief }) => brief)
  const reason = groups.length === 1 ? (groups[0]?.text ?? '') : phrases.words.series(briefs)
  const params = { scheduler, agents: phrases.agents(agents), reason }
  const details = groups.map((group) =>
    phrases.sentence(phrases.agents(group.agents) + phrases.words.colon + group.text),
  )
  const ms = refuseMs(context, first.at)
  const filter =
    ms > 0 ? phrases.t('tell.filter', { scheduler, time: phrases.duration(ms) }) : phrases.t('tell.noFilter')
  const caption = phrases.caption(
    phrases.t('head.decline', params),
    ...(groups.length > 1 ? details.slice(0, 2) : []),
    filter,
  )
  const shortLabel = phrases.t('short.decline', { reason: briefs[0] ?? '' })
  const each = groups.map((group) =>
    phrases.t('offer.part', { agent: phrases.agents(group.agents), amount: group.brief }),
  )
  const label =
    groups.length === 2
      ? phrases.t('row.declineEach', { list: phrases.words.series(each) })
      : phrases.t('row.decline', params)
  return { label, shortLabel, caption, agents }
}

function shareComparisonRow(context: RowContext): RowTexts {
  const { phrases } = context
  const round = context.first.round as OfferRound
  const order = orderForGrant(context, round.allocation, firstGrant(context.scan.trace, round.allocation))
  const { clause = '', figures = '', sentences = [] } = order ? explainOrder(context, order) : {}
  const caption = phrases.caption(clause, ...sentences)
  return { label: phrases.t('row.compare', { figures }), shortLabel: figures, caption, lane: 'master' }
}

/** A wait of a workload: for the next allocation round, or for the cause that `explain` finds. */
function waitRow(context: RowContext): RowTexts {
  const { phrases, scan, first, chapter, plan } = context
  const topic = chapter.topic as Topic
  const ms = scan.timeOf(first.at) - scan.timeOf(first.since ?? first.at)
  const interval = scan.scenario.master.allocationIntervalMs
  const intervalWithSlackMs = interval * 1.1
  const name = phrases.name(topic)
  // `round`: a wait that an offer has ended. One allocation interval, with 10% slack, needs no diagnosis.
  if (plan.kind === 'round' && ms <= intervalWithSlackMs) {
    const label = phrases.t('row.round', { time: phrases.duration(ms) })
    const headline = phrases.t('head.round', { name })
    return {
      label,
      caption: phrases.caption(headline, phrases.t('tell.round', { time: phrases.duration(interval) })),
      lane: 'master',
    }
  }
  const spec = scan.frameworks.get(topic.framework)
  const lane = `framework:${topic.framework}` as const
  const revive = ordinalsUntil(scan.revives.get(topic.framework) ?? [], first.at).at(-1)
  const followsRevive = revive !== undefined && scan.timeOf(first.at) - scan.timeOf(revive) <= intervalWithSlackMs
  if (plan.kind === 'round' && spec?.kind === 'marathon' && followsRevive) {
    const params = { time: phrases.duration(ms), scheduler: phrases.framework(spec.id) }
    const rule = phrases.t('tell.reviveInterval', { time: phrases.duration(spec.flags.minReviveOffersIntervalMs) })
    return {
      label: phrases.t('row.reviveWait', params),
      caption: phrases.caption(phrases.t('head.reviveWait', { name }), rule),
      lane,
    }
  }
  // A wait that an offer has ended is diagnosed at its midpoint, because its cause is gone at its end.
  const ordinal =
    plan.kind === 'wait' ? first.at : Math.min(first.at, firstOrdinalAtTime(scan, scan.timeOf(first.at) - ms / 2))
  const found = diagnoseAt(scan, topic, ordinal)
  const why = shortCauseText(phrases, found, topic)
  // An obstacle is named by the chapter's line, unless that tells of failures.
  const isNamedInSummary =
    found.why !== null && isObstacle(found.why) && (chapter.failures[0]?.at ?? Infinity) > first.at
  const label =
    plan.kind === 'wait'
      ? phrases.t(isNamedInSummary ? 'row.stalled' : 'row.wait', { why })
      : phrases.t('row.waited', { why, time: phrases.duration(ms) })
  const sentence = found.why !== null && whyText(phrases.words, found.why, found.facts, topic.framework)
  return {
    label,
    caption: phrases.caption(
      phrases.t(plan.kind === 'wait' ? 'head.waiting' : 'head.waited', { name }),
      plan.kind === 'wait' && sentence,
    ),
    lane,
  }
}

/** The note that a launch uses an offer which the scheduler has held since before this chapter. */
function heldOfferRow({ phrases, first, scan }: RowContext): RowTexts {
  const { framework, sent } = first.round as OfferRound
  const label = phrases.t('row.kept', {
    scheduler: phrases.framework(framework),
    at: phrases.timestamp(scan.timeOf(sent)),
  })
  return {
    label,
    caption: phrases.caption(phrases.t('head.kept'), phrases.t('tell.kept')),
    lane: `framework:${framework}`,
  }
}

function offerTimeoutRow({ phrases, first, plan }: RowContext): RowTexts {
  const count = plan.events.reduce((sum, { messages }) => sum + messages.length, 0)
  const label = phrases.t('row.rescind', { who: phrases.framework((first.round as OfferRound).framework), count })
  return { label, caption: phrases.caption(phrases.t('head.rescind', { count }), phrases.t('tell.rescind')) }
}

export const OFFER_ROWS: RowDescribers<Exclude<OfferEventKind, 'offer'>> = {
  decline: declineRow,
  compare: shareComparisonRow,
  round: waitRow,
  wait: waitRow,
  kept: heldOfferRow,
  timeout: offerTimeoutRow,
}
