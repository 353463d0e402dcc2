/**
 * Explains why a scheduler declined offers, for a row of the Overview's diagram. A round is one offers message and the
 * answers to it. An ordinal is the index of a trace record. The row's events (`plan.events`) have one round each.
 *
 * The kinds of `DeclineReason` are `idle` (nothing is left to launch), `backoff`, and `misfit`, whose `reason` names
 * the need that the offer does not meet. The texts `lack.*` are brief reasons, and `no.*` full ones. `hidesCauses` is
 * set in an exercise in which the user must find the reason.
 */
import { getOrAdd } from '#base/collections.ts'
import { ARROW_TEXTS } from '#content/locales/features/arrows.ts'
import type { MessageBodies } from '#model/messages/bodies.ts'
import { insufficientResource } from '#model/shortages.ts'
import { type DeclineReason, declineReasonFinder } from '../../declineReason.ts'
import type { OverviewContext } from '../context.ts'
import { demandAt, type OfferRound } from '../scan/offers.ts'
import { type RowContext, type RowTexts, rowTexts } from './rowTexts.ts'

/** Mesos' filter if a DECLINE names none. */
const DEFAULT_REFUSE_S = 5
/** The label pairs exactly this many reasons with their agents, and the caption details at most this many. */
const DETAILED_REASONS = 2

/** Declined offers with the same reason. */
interface DeclineGroup {
  readonly agents: readonly string[]
  /** `too few CPUs` */
  readonly brief: string
  /** `it offers 1 CPU, /api needs 2 CPUs` */
  readonly full: string
}

/** The label has one reason in full, two reasons each with its agents, or else a brief list of all reasons. */
export function declineRow(context: RowContext): RowTexts {
  const { phrases, firstEvent } = context
  const round = firstEvent.round as OfferRound
  const scheduler = phrases.framework(round.framework)
  const groups = groupDeclinesByReason(context)
  const agents = groups.flatMap((group) => group.agents)
  const briefs = groups.map(({ brief }) => brief)
  const reason = groups.length === 1 ? (groups[0]?.full ?? '') : phrases.words.series(briefs)
  const params = { scheduler, agents: phrases.agents(agents), reason }
  const details = groups.map((group) => phrases.sentence(phrases.withDetail(phrases.agents(group.agents), group.full)))
  const filterText = filterSentence(context, scheduler)
  const sentences = groups.length > 1 ? [...details.slice(0, DETAILED_REASONS), filterText] : [filterText]
  const shortLabel = phrases.t('short.decline', { reason: briefs[0] ?? '' })
  const texts = { ...rowTexts(phrases, 'decline', params, sentences), shortLabel, agents }
  if (groups.length !== DETAILED_REASONS) return texts
  // `offer.part` only pairs agents with a text, which here is a reason.
  const reasonsWithAgents = groups.map((group) =>
    phrases.t('offer.part', { agent: phrases.agents(group.agents), amount: group.brief }),
  )
  return { ...texts, label: phrases.t('row.declineEach', { list: phrases.words.series(reasonsWithAgents) }) }
}

/** Says for how long the declined resources will not be offered again. */
function filterSentence(context: RowContext, scheduler: string): string {
  const { phrases, firstEvent } = context
  const ms = refuseMs(context, firstEvent.ordinal)
  return ms > 0 ? phrases.t('tell.filter', { scheduler, time: phrases.duration(ms) }) : phrases.t('tell.noFilter')
}

/** The declined offers of a row by reason, the most frequent first. */
function groupDeclinesByReason(context: RowContext): readonly DeclineGroup[] {
  const { scan, plan } = context
  const { workload } = context.chapter
  const groups = new Map<string, { agents: string[]; reasons: (DeclineReason | null)[] }>()
  for (const { round, messages: declineOrdinals, ordinal } of plan.events) {
    if (!round) continue
    const waitingWorkload = workload ? { id: workload.id, demand: demandAt(scan, workload, ordinal) } : undefined
    const reasonFor = declineReasonFinder(scan.runAt(ordinal), round.framework, waitingWorkload)
    for (const offer of round.declinedOffers(declineOrdinals.length)) {
      const reason = reasonFor(offer)
      const isSplitByNeed = reason?.kind === 'misfit' && !context.phrases.words.hidesCauses
      const key = isSplitByNeed ? reason.reason : (reason?.kind ?? '')
      const group = getOrAdd(groups, key, () => ({ agents: [], reasons: [] }))
      group.agents.push(offer.agent)
      group.reasons.push(reason)
    }
  }
  return [...groups.values()]
    .sort((a, b) => b.agents.length - a.agents.length)
    .map(({ agents, reasons }) => ({ agents, ...describeReasons(context, reasons) }))
}

/** Describes one group. Its reasons, one per offer, are of one kind, so the first one chooses the text. */
function describeReasons({ phrases, chapter: { workload } }: RowContext, reasons: readonly (DeclineReason | null)[]) {
  const [first] = reasons
  const briefOnly = (brief: string) => ({ brief, full: brief })
  if (!first) return briefOnly(phrases.t('lack.other'))
  if (first.kind === 'idle') return briefOnly(phrases.t(workload ? 'lack.placed' : 'lack.idle'))
  if (phrases.words.hidesCauses) return briefOnly(phrases.t('why.hidden'))
  const workloadName = workload ? phrases.nameOf(workload) : first.subject
  if (first.kind === 'backoff')
    return { brief: phrases.t('lack.backoff'), full: phrases.t('no.backoff', { name: workloadName }) }
  const name = first.isOldVersion ? phrases.t('no.oldVersion', { name: workloadName }) : workloadName
  const brief = ARROW_TEXTS[phrases.words.lang][first.reason]
  const resource = insufficientResource(first.reason)
  if (resource === undefined) return { brief, full: phrases.tOrEmpty(`no.${first.reason}`, { name }) || brief }
  // A lack of CPUs, memory or the like compares the need with the group's largest offer.
  const amounts = reasons.map((reason) => (reason?.kind === 'misfit' ? Number(reason.offered ?? 0) : 0))
  const largestOffer = amounts.reduce((a, b) => Math.max(a, b))
  const params = { name, count: reasons.length, needed: phrases.amount(resource, Number(first.needed)) }
  if (largestOffer === 0 && resource === 'cpus') return { brief, full: phrases.t('no.cpus', params) }
  return { brief, full: phrases.t('no.short', { ...params, offered: phrases.amount(resource, largestOffer) }) }
}

export function refuseMs({ scan }: OverviewContext, declineOrdinal: number): number {
  const { filters } = scan.trace.body(declineOrdinal) as MessageBodies['DECLINE']
  return (filters?.refuseSeconds ?? DEFAULT_REFUSE_S) * 1000
}
