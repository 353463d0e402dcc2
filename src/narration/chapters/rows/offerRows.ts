/**
 * Writes the texts for the rows about offers in the Overview. That view divides a run into chapters, such as
 * "Submit /web", and draws a sequence diagram for each.
 *
 * A row shows one or more events of the same kind, `plan.events`. Each belongs to a round: one offers message and the
 * answers to it. Each offer results from a grant, the allocator's decision to give one agent's resources to a
 * framework. If frameworks compete (`isContested`), the trace has their DRF order for each grant, and we explain it.
 *
 * Text keys begin with their place: `row.` is the label, and `tell.` a sentence of the caption that explains the row.
 */
import { unique } from '#base/collections.ts'
import { naturalOrder } from '#base/naturalOrder.ts'
import { firstGrantIndex, type GrantOrder } from '#facts/drf/order.ts'
import { orderForGrant } from '#facts/drf/skips.ts'
import { parseCpusAndMemory } from '../../launchSteps/amount.ts'
import { explainOrder } from '../../text/orderText.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { quotasAt } from '#facts/why/quota.ts'
import { allocatorRefusals } from '#facts/why/refusals.ts'
import type { OptionalTexts, Phrases } from '../../text/phrases.ts'
import type { OfferRound, OfferSummary } from '../scan/offers.ts'
import { rescindRow } from './clusterRows.ts'
import { declineRow } from './declines.ts'
import { type RowContext, type RowDescribers, type RowTexts, rowTexts } from './rowTexts.ts'
import { activeOrderEntries, grantIndexesOf, orderForRound } from './shares.ts'
import { endedWaitRow, ongoingWaitRow } from './waitRows.ts'

/** A round with more grants than this gets one row for all agents. */
const MAX_GRANT_ROWS = 24
/** Up to this number, offers are listed one by one instead of as a sum. */
const MAX_OFFERS_IN_LABEL = 3

type Offers = readonly Pick<OfferSummary, 'agent' | 'resources'>[]

/** By kind of event. The kind 'offer' itself is handled by `offerRows`, because it may need several rows. */
export const OFFER_ROW_DESCRIBERS = {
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

/**
 * Rows that explain the DRF order; none if the trace has not recorded it. The allocator sorts anew for each agent, so
 * a chapter about shares gets one row per agent. Other chapters get one row, with the order of the first grant.
 */
function contestedOfferRows(context: RowContext, round: OfferRound, offers: Offers): RowTexts[] {
  const { workload, origin } = context.chapter
  const grantIndexes = grantIndexesOf(context, round)
  // A chapter is about shares unless it is about one app or job, or about offers that nobody can use (`idle`).
  const isChapterAboutShares = !workload && origin !== 'idle'
  if (!isChapterAboutShares || grantIndexes.length > MAX_GRANT_ROWS) {
    const order = orderForRound(context, round)
    return order ? [describeWithOrder(context, round, offers, order)] : []
  }
  const wasOffered = ({ grant }: GrantOrder): boolean => offers.some(({ agent }) => agent === grant.agent)
  const allocation = round.allocation.ordinal
  return grantIndexes.flatMap((grant) => {
    const order = orderForGrant(context.scan, allocation, grant)
    if (!order || !wasOffered(order)) return []
    return { ...describeWithOrder(context, round, [order.grant], order), decision: { allocation, grant } }
  })
}

/** Describes offers, and why their framework came first in DRF order. */
function describeWithOrder(context: RowContext, round: OfferRound, offers: Offers, order: GrantOrder): RowTexts {
  const texts = describeOffers(context, round.framework, offers)
  const { clause: whyFirst, turn, sentences, rules } = explainOrder(context, order)
  return {
    ...texts,
    caption: { headline: texts.caption.headline, sentences: [context.phrases.sentence(whyFirst), ...sentences] },
    drawnSentences: rules,
    turnHeadline: turn,
    allocatorOrder: { stage: order.grant.stage, order: activeOrderEntries(order) },
  }
}

/** The label has the sum of the offers, or for a few offers the CPUs of each. `notes` are caption sentences. */
function describeOffers(context: RowContext, framework: string, offers: Offers, notes: OptionalTexts = []): RowTexts {
  const { phrases, chapter } = context
  const agents = offers.map(({ agent }) => agent)
  const amount = phrases.totalResources(offers.map(({ resources }) => resources))
  const scheduler = phrases.framework(framework)
  const params = { scheduler, agents: phrases.agents(agents), amount, count: offers.length }
  // Where no app or job needs the offer, as at the start of the cluster, the caption introduces offers in general.
  const explanation = phrases.t(chapter.workload ? 'tell.offer' : 'tell.firstOffer')
  const drf = chapter.origin === 'start' && phrases.t('tell.offer.drf')
  const texts = rowTexts(phrases, 'offer', params, [...notes, explanation, drf])
  const drawnLabel = drawnOfferLabel(phrases, agents)
  return { ...texts, agents, drawnLabel, label: cpusPerAgentLabel(context, offers) ?? texts.label }
}

/** Several offers are counted, as in Flow: “offers 3 agents” reads like “offers to 3 agents”. */
export function drawnOfferLabel(phrases: Phrases, agents: readonly string[]): string {
  if (unique(agents).length > 1) return phrases.t('short.offer.several', { count: agents.length })
  return phrases.t('short.offer', { agents: phrases.agents(agents) })
}

const sortByAgent = (offers: Offers): Offers => offers.toSorted((a, b) => naturalOrder(a.agent, b.agent))

function cpusPerAgentLabel({ phrases }: RowContext, offers: Offers): string | null {
  if (offers.length < 2 || offers.length > MAX_OFFERS_IN_LABEL) return null
  const parts = sortByAgent(offers).map(({ agent, resources }) =>
    phrases.t('offer.part', { agent, amount: phrases.amount('cpus', parseCpusAndMemory(resources).cpus) }),
  )
  return phrases.t('row.offers', { list: phrases.words.series(parts) })
}

/** What keeps free resources out of an offer: earlier declines, or the quota of the framework's role. */
function withheldSentences(context: RowContext, framework: string, offers: Offers): OptionalTexts {
  const { scan, phrases, firstEvent } = context
  const moment = scan.traceMomentAt(firstEvent.ordinal)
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

function isAtQuotaLimit(moment: TraceMoment, role: string): boolean {
  const quota = quotasAt(moment).get(role)
  return Object.entries(quota?.limits ?? {}).some(([resource, limit]) => (quota?.consumed[resource] ?? 0) >= limit)
}

/** Compares the frameworks' shares as they were at the allocation's first grant. */
function shareComparisonRow(context: RowContext): RowTexts {
  const { phrases, scan, firstEvent } = context
  const { allocation } = firstEvent.round as OfferRound
  const decision = { allocation: allocation.ordinal, grant: firstGrantIndex(scan.trace, allocation.ordinal) }
  const order = orderForGrant(context.scan, decision.allocation, decision.grant)
  // For example, the clause "a has the lower share (33 % < 44 %)" with the figures "33 % < 44 %".
  const { clause = '', headline, figures = '', sentences = [], rules } = order ? explainOrder(context, order) : {}
  const caption = phrases.caption(headline ?? clause, headline && phrases.sentence(clause), ...sentences)
  const drawn = { drawnLabel: phrases.t('short.compare'), drawnSentences: rules }
  return { label: phrases.t('row.compare', { figures }), ...drawn, caption, decision }
}

/** Says that a launch uses an offer which the scheduler has held since before this chapter. */
function heldOfferRow({ phrases, firstEvent, scan }: RowContext): RowTexts {
  const { framework, sentOrdinal } = firstEvent.round as OfferRound
  const at = phrases.timestamp(scan.timeOf(sentOrdinal))
  return rowTexts(phrases, 'kept', { scheduler: phrases.framework(framework), at })
}

/** The master rescinds offers of the chapter that a scheduler has not answered. */
function offerTimeoutRow(context: RowContext): RowTexts {
  const frameworks = context.plan.events.map(({ round }) => (round as OfferRound).framework)
  return rescindRow(context, { who: context.phrases.namesOrCount(frameworks, 'frameworks') })
}
