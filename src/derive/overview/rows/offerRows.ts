/**
 * Writes the texts for the rows of the Overview's sequence diagram that are about offers. A row merges events of one
 * kind (`plan.events`), each of which has a round: one offers message and the answers to it. A grant is the allocator's
 * decision to give one agent's resources to a framework. An allocation `isContested` if frameworks compete.
 *
 * Text keys begin with their place: `row.` is the label, `short.` the label on a phone, `head.` the caption's headline
 * and `tell.` a sentence under it.
 */
import { naturalOrder } from '#base/naturalOrder.ts'
import { type QuotaPoint, quotaSeries } from '#model/trace/series.ts'
import { firstGrantIndex, type GrantOrder } from '../../drf/order.ts'
import { parseCpusAndMemory } from '../../story/amount.ts'
import type { TraceMoment } from '../../trace/moment.ts'
import { readSeriesAt } from '../../trace/seriesIndex.ts'
import { allocatorRefusals } from '../../why/refusals.ts'
import type { OptionalTexts } from '../phrases.ts'
import type { OfferRound, OfferSummary } from '../scan/offers.ts'
import { declineRow } from './declines.ts'
import { type RowContext, type RowDescribers, type RowTexts, rowTexts } from './rowTexts.ts'
import { activeOrderEntries, explainOrder, grantIndexesOf, orderForGrant, orderForRound } from './shares.ts'
import { endedWaitRow, ongoingWaitRow } from './waitRows.ts'

/** A round with more grants than this gets one row for all agents. */
const MAX_GRANT_ROWS = 24
/** Up to these numbers, offers are listed one by one. */
const MAX_IN_LABEL = 3
const MAX_IN_CAPTION = 4

type Offers = readonly Pick<OfferSummary, 'agent' | 'resources'>[]

export const OFFER_ROWS = {
  decline: declineRow,
  shareComparison: shareComparisonRow,
  offerWait: endedWaitRow,
  longWait: ongoingWaitRow,
  heldOffer: heldOfferRow,
  offerTimeout: offerTimeoutRow,
} satisfies RowDescribers

export function offerRows(context: RowContext): readonly RowTexts[] {
  const { plan, firstEvent } = context
  const round = firstEvent.round as OfferRound
  const offers = plan.events.flatMap((event) => event.round?.offers ?? [])
  const contestedRows = round.allocation.isContested ? contestedOfferRows(context, round, offers) : []
  if (contestedRows.length > 0) return contestedRows
  return [describeOffers(context, round.framework, offers, withheldSentences(context, round.framework, offers))]
}

/** The DRF order may differ for each agent, so a chapter about shares has a row per agent. Empty without an order. */
function contestedOfferRows(context: RowContext, round: OfferRound, offers: Offers): RowTexts[] {
  const { workload, origin } = context.chapter
  const grantIndexes = grantIndexesOf(context, round)
  // Other chapters are about one app or job, or about offers that nobody needs (`idle`).
  const isChapterAboutShares = !workload && origin !== 'idle'
  if (!isChapterAboutShares || grantIndexes.length > MAX_GRANT_ROWS) {
    const order = orderForRound(context, round)
    return order ? [describeWithOrder(context, round, offers, order)] : []
  }
  return grantIndexes
    .flatMap((index) => orderForGrant(context, round.allocation.ordinal, index) ?? [])
    .filter(({ grant }) => offers.some(({ agent }) => agent === grant.agent))
    .map((order) => describeWithOrder(context, round, [order.grant], order))
}

/** Describes offers, and why their framework came first in DRF order. */
function describeWithOrder(context: RowContext, round: OfferRound, offers: Offers, order: GrantOrder): RowTexts {
  const texts = describeOffers(context, round.framework, offers)
  const { clause, sentences } = explainOrder(context, order)
  return {
    ...texts,
    caption: { headline: texts.caption.headline, sentences: [context.phrases.sentence(clause), ...sentences] },
    allocatorOrder: { stage: order.grant.stage, order: activeOrderEntries(order) },
  }
}

/** The label has the sum of the offers, or for a few offers the CPUs of each. `notes` are added to the caption. */
function describeOffers(context: RowContext, framework: string, offers: Offers, notes: OptionalTexts = []): RowTexts {
  const { phrases, chapter } = context
  const agents = offers.map(({ agent }) => agent)
  const amount = phrases.totalResources(offers.map(({ resources }) => resources))
  const scheduler = phrases.framework(framework)
  const params = { scheduler, agents: phrases.agents(agents), amount, count: offers.length }
  const listedOffers = offers.length > MAX_IN_CAPTION ? [] : offers.toSorted((a, b) => naturalOrder(a.agent, b.agent))
  const amountPerAgent = listedOffers.map(({ agent, resources }) =>
    phrases.t('offer.each', { agent, amount: phrases.totalResources([resources]) }),
  )
  const listSentence = listedOffers.length > 1 && phrases.sentence(amountPerAgent.join(phrases.t('semicolon')))
  // Where no app or job needs the offer, as at the start of the cluster, the caption introduces offers in general.
  const explanation = phrases.t(chapter.workload ? 'tell.offer' : 'tell.firstOffer')
  const texts = { ...rowTexts(phrases, 'offer', params, [listSentence, ...notes, explanation]), agents }
  const isListedInLabel = offers.length > 1 && offers.length <= MAX_IN_LABEL
  if (!isListedInLabel) return texts
  const cpusPerAgent = listedOffers.map(({ agent, resources }) =>
    phrases.t('offer.part', { agent, amount: phrases.amount('cpus', parseCpusAndMemory(resources).cpus) }),
  )
  return { ...texts, label: phrases.t('row.offers', { list: phrases.words.series(cpusPerAgent) }) }
}

/** What keeps free resources out of an offer: earlier declines, or the quota of the framework's role. */
function withheldSentences(context: RowContext, framework: string, offers: Offers): OptionalTexts {
  const { scan, phrases, firstEvent } = context
  const moment = scan.runAt(firstEvent.ordinal)
  const offeredAgents = new Set(offers.map(({ agent }) => agent))
  // The agents that the allocator has skipped in this very allocation because of a decline filter.
  const filtered = allocatorRefusals(moment, scan.history.frameworkName(framework))
    .filter(({ agent, at, reason }) => reason === 'Filtered' && at === moment.at && !offeredAgents.has(agent))
    .map(({ agent }) => agent)
  const params = { agents: phrases.agents(filtered), count: filtered.length, scheduler: phrases.framework(framework) }
  const roleAtLimit = scan.frameworks.get(framework)?.roles.find((role) => isAtQuotaLimit(moment, role))
  return [
    filtered.length > 0 && phrases.t('tell.withheld', params),
    roleAtLimit && phrases.t('tell.limited', { role: roleAtLimit }),
  ]
}

function isAtQuotaLimit({ trace, ordinal }: TraceMoment, role: string): boolean {
  const series = trace.series.get(quotaSeries(role))
  const quota = series && readSeriesAt<QuotaPoint | null>(trace, series, ordinal)?.body
  return Object.entries(quota?.limits ?? {}).some(([resource, limit]) => (quota?.consumed[resource] ?? 0) >= limit)
}

/** Compares the frameworks' shares as they were at the allocation's first grant. */
function shareComparisonRow(context: RowContext): RowTexts {
  const { phrases, scan, firstEvent } = context
  const { allocation } = firstEvent.round as OfferRound
  const order = orderForGrant(context, allocation.ordinal, firstGrantIndex(scan.trace, allocation.ordinal))
  const { clause = '', figures = '', sentences = [] } = order ? explainOrder(context, order) : {}
  const caption = phrases.caption(clause, ...sentences)
  return { label: phrases.t('row.compare', { figures }), shortLabel: figures, caption }
}

/** The note that a launch uses an offer which the scheduler has held since before this chapter. */
function heldOfferRow({ phrases, firstEvent, scan }: RowContext): RowTexts {
  const { framework, sentOrdinal } = firstEvent.round as OfferRound
  const at = phrases.timestamp(scan.timeOf(sentOrdinal))
  return rowTexts(phrases, 'kept', { scheduler: phrases.framework(framework), at })
}

function offerTimeoutRow({ phrases, firstEvent, plan }: RowContext): RowTexts {
  const count = plan.events.reduce((sum, { messages }) => sum + messages.length, 0)
  return rowTexts(phrases, 'rescind', { who: phrases.framework((firstEvent.round as OfferRound).framework), count })
}
