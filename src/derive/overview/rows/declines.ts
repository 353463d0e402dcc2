/**
 * Explains why a scheduler declined offers, for the Overview's diagram. A round is one offers message and the answers
 * to it, `topic` is the app or job that needs offers, and a decline is given by the index of its trace record.
 */
import { getOrAdd } from '#base/collections.ts'
import type { MessageBodies } from '#model/messages/bodies.ts'
import { insufficientResource } from '#model/shortages.ts'
import { type DeclineReason, declineReasonFinder } from '../../declineReason.ts'
import { type OverviewContext, toTraceMoment } from '../context.ts'
import { demandAt, type OfferRound, type OfferSummary } from '../scan/offers.ts'
import type { RowContext } from './rowTexts.ts'

/** Mesos' filter if a DECLINE names none. */
const DEFAULT_REFUSE_S = 5

/** Declined offers with the same reason. */
export interface DeclineGroup {
  readonly agents: readonly string[]
  /** `too few CPUs` */
  readonly brief: string
  /** `it offers 1 CPU, /api needs 2 CPUs` */
  readonly text: string
}

function bodyOf({ scan }: OverviewContext, decline: number): MessageBodies['DECLINE'] {
  return scan.trace.body(decline) as MessageBodies['DECLINE']
}

export function refuseMs(context: OverviewContext, decline: number): number {
  return (bodyOf(context, decline).filters?.refuseSeconds ?? DEFAULT_REFUSE_S) * 1000
}

/** The offers that these DECLINEs of a round answer. */
function declinedOffers(context: RowContext, round: OfferRound, declines: readonly number[]): readonly OfferSummary[] {
  const { offers } = round
  if (declines.length === offers.length) return offers
  // `declinedIds` caches the offer ids of each DECLINE, so that its body is decoded only once.
  for (let k = round.declinedIds.length; k < declines.length; k += 1)
    round.declinedIds.push(bodyOf(context, declines[k] as number).offerIds)
  const ids = new Set(round.declinedIds.slice(0, declines.length).flat())
  return offers.filter(({ id }) => ids.has(id))
}

/** Describes one group. Its reasons, one per offer, are of one kind, so the first one chooses the text. */
function describeReasons({ phrases, chapter: { topic } }: RowContext, reasons: readonly (DeclineReason | null)[]) {
  const [first] = reasons
  if (!first) return { brief: phrases.t('lack.other'), text: phrases.t('lack.other') }
  const idle = phrases.t(topic ? 'lack.placed' : 'lack.idle')
  if (first.kind === 'idle') return { brief: idle, text: idle }
  // In a challenge, the user must find the cause.
  if (phrases.words.hidesCauses) return { brief: phrases.t('why.hidden'), text: phrases.t('why.hidden') }
  const workloadName = topic ? phrases.topicName(topic) : first.subject
  if (first.kind === 'backoff')
    return { brief: phrases.t('lack.backoff'), text: phrases.t('no.backoff', { name: workloadName }) }
  const name = first.isOldVersion ? phrases.t('no.oldVersion', { name: workloadName }) : workloadName
  const brief = phrases.reason(first.reason)
  const resource = insufficientResource(first.reason)
  if (resource === undefined) return { brief, text: phrases.tOrEmpty(`no.${first.reason}`, { name }) || brief }
  const amounts = reasons.map((one) => (one?.kind === 'misfit' ? Number(one.offered ?? 0) : 0))
  const largestOffer = amounts.reduce((a, b) => Math.max(a, b))
  const [offered, needed] = [phrases.amount(resource, largestOffer), phrases.amount(resource, Number(first.needed))]
  if (largestOffer === 0 && resource === 'cpus')
    return { brief, text: phrases.t('no.cpus', { name, count: reasons.length, needed }) }
  return { brief, text: phrases.t('no.short', { name, count: reasons.length, offered, needed }) }
}

/** The declined offers of a row by reason, the most frequent first. */
export function groupDeclinesByReason(context: RowContext): readonly DeclineGroup[] {
  const { scan, plan } = context
  const { topic } = context.chapter
  const groups = new Map<string, { agents: string[]; reasons: (DeclineReason | null)[] }>()
  for (const { round, messages: declines, ordinal } of plan.events) {
    if (!round) continue
    const candidate = topic ? { id: topic.id, demand: demandAt(scan, topic, ordinal) } : undefined
    const reasonFor = declineReasonFinder(toTraceMoment(scan, ordinal), round.framework, candidate)
    for (const offer of declinedOffers(context, round, declines)) {
      const reason = reasonFor(offer)
      const isReasonShown = reason?.kind === 'misfit' && !context.phrases.words.hidesCauses
      const key = isReasonShown ? reason.reason : (reason?.kind ?? '')
      const group = getOrAdd(groups, key, () => ({ agents: [], reasons: [] }))
      group.agents.push(offer.agent)
      group.reasons.push(reason)
    }
  }
  return [...groups.values()]
    .sort((a, b) => b.agents.length - a.agents.length)
    .map(({ agents, reasons }) => ({ agents, ...describeReasons(context, reasons) }))
}
