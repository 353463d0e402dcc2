/**
 * Explains why the allocator made an offer to one framework before the others: by DRF share, quota or a tie-break.
 *
 * In one allocation, the allocator makes several grants, each of which gives an agent's resources to a framework. A
 * `GrantOrder` ranks the frameworks for one grant. A round is the offers message with all grants to one framework.
 * An allocation is identified by its ordinal, the index of its record in the trace (the log of the simulated run).
 *
 * The DRF sorters form a tree, with roles as inner nodes and frameworks as leaves. So the shares that decide between
 * two frameworks are those of their roles, unless both are in the same role.
 */
import { getOrAdd, unique } from '#base/collections.ts'
import { indexedAllocationAt } from '../../drf/allocationIndex.ts'
import type { Decision } from '../../drf/decision.ts'
import {
  drfOrderForGrant,
  explainPrecedence,
  firstGrantIndex,
  type GrantOrder,
  type RankedFramework,
  type SorterNodeShare,
  type OrderEntry,
} from '../../drf/order.ts'
import { skipReasonOf } from '../../drf/skips.ts'
import { memoizePerTrace } from '../../trace/perTrace.ts'
import type { Caption, Phrases } from '../../text/phrases.ts'
import type { OverviewContext } from '../context.ts'
import type { OfferRound } from '../scan/offers.ts'

/** A framework that the allocator skips for these reasons wants no offers, and is left out of the order. */
const isIdle = ({ skipReason }: RankedFramework): boolean => skipReason === 'Suppressed' || skipReason === 'Inactive'

const leafOf = ({ sorterPath }: RankedFramework) => sorterPath.at(-1) as SorterNodeShare

/** The allocator's first stage serves quota guarantees, before any fair shares. */
export const QUOTA_STAGE = 1
const MAX_EXPLAINED_SKIPS = 2
const MAX_LISTED_SHARES = 4

const GRANT_INDEXES_BY_ROUND = new WeakMap<OfferRound, readonly number[]>()
/** By the record of an offer or an allocation. Decoding a large allocation at each jump would be slow. */
const ordersOf = memoizePerTrace(() => new Map<number | string, GrantOrder | null>())

export interface OrderExplanation {
  /** Set if the winner came first because this figure of its own was the lowest. */
  readonly lowest?: 'share' | 'weightedShare'
  /** The reason in brief: `cpu-hungry has the lower share (33 % < 44 %)` */
  readonly clause: string
  /** The clause without its figures, where it has some. */
  readonly headline?: string
  /** The narration's sentence: `builds is next: share 0% < 22%`. */
  readonly turn: string
  /** Its shortest form: `33 % < 44 %`, or a few words if no shares were compared. */
  readonly figures: string
  /** The full explanation. */
  readonly sentences: readonly string[]
  /** What is left to say where the shares are drawn. */
  readonly rules: readonly string[]
}

export function explainOrder({ phrases }: OverviewContext, order: GrantOrder): OrderExplanation {
  const { entries, grant, winner: winnerIndex } = order
  const winner = entries[winnerIndex] as RankedFramework
  const who = phrases.framework(winner.framework)
  if (grant.stage === QUOTA_STAGE)
    return {
      clause: phrases.t('share.quota', { who, role: grant.role }),
      turn: phrases.withDetail(phrases.t('share.isNext', { who }), phrases.t('share.quotaFirst')),
      figures: phrases.t('share.quotaFirst'),
      sentences: [phrases.t('tell.quota')],
      rules: [phrases.t('tell.quota')],
    }
  const isRival = (entry: RankedFramework): boolean => entry.framework !== winner.framework && !isIdle(entry)
  const skipped = entries.slice(0, winnerIndex).filter(isRival)
  const runnerUp = entries.slice(winnerIndex + 1).find(isRival)
  return skipped.length === 0 && runnerUp
    ? explainAgainstRival(phrases, winner, runnerUp)
    : explainUnopposed(phrases, winner, skipped)
}

/** The winner came before its nearest rival by a lower share or, in a tie, by a lower `count` of grants or by name. */
function explainAgainstRival(phrases: Phrases, winner: RankedFramework, rival: RankedFramework): OrderExplanation {
  const { by: criterion, first: winnerNode, second: rivalNode } = explainPrecedence(winner, rival)
  const isWeighted = winnerNode.weight !== rivalNode.weight
  const shareText = ({ share, weight }: SorterNodeShare): string =>
    isWeighted ? `${phrases.percent(share)} ÷ ${phrases.words.number(weight)}` : phrases.percent(share)
  const figures = `${shareText(winnerNode)} ${criterion === 'share' ? '<' : '='} ${shareText(rivalNode)}`
  const who = phrases.framework(winner.framework)
  const holdings = [holdingsSentence(phrases, winnerNode, winner), holdingsSentence(phrases, rivalNode, rival)]
  const valueOf = ({ share, weight }: SorterNodeShare): string => phrases.percent(share / weight)
  const values = { who, own: valueOf(winnerNode), other: valueOf(rivalNode) }
  if (criterion === 'share') {
    const turnKey = winnerNode.weight === 1 && rivalNode.weight === 1 ? 'turn.share' : 'turn.weighted'
    const rule = phrases.t(isWeighted ? 'tell.weighted' : 'tell.drf')
    const headline = phrases.t('head.lowerShare', { who })
    const looksEqual = shareText(winnerNode) === shareText(rivalNode)
    return {
      clause: looksEqual ? headline : phrases.t('share.by.share', { who, figures }),
      headline,
      turn: phrases.t(values.own === values.other ? 'turn.close' : turnKey, values),
      ...(!looksEqual &&
        leafOf(winner).share === winnerNode.share && { lowest: isWeighted ? 'weightedShare' : 'share' }),
      figures: looksEqual ? phrases.t('share.isNext', { who }) : figures,
      sentences: [...holdings, rule],
      rules: [rule],
    }
  }
  const alphabeticalTieBreaker = winnerNode.kind === 'role' ? 'roleName' : 'frameworkId'
  const tieBreaker = criterion === 'count' ? 'count' : alphabeticalTieBreaker
  const earlierGrants = { own: winnerNode.count, others: rivalNode.count }
  const rule = phrases.t(`tell.tie.${tieBreaker}`, earlierGrants)
  return {
    clause: phrases.t(`share.by.${tieBreaker}`, { who, figures }),
    headline: phrases.t('head.tie', { who }),
    turn: phrases.t('turn.tie', values),
    figures,
    sentences: [...holdings, rule],
    rules: [phrases.t('tell.drf'), rule],
  }
}

/** The winner beat nobody: the allocator skipped the frameworks ahead of it, or it has no rival. */
function explainUnopposed(phrases: Phrases, winner: RankedFramework, skipped: RankedFramework[]): OrderExplanation {
  const who = phrases.framework(winner.framework)
  const skippedIds = skipped.map(({ framework }) => framework)
  const params = { who, others: phrases.namesOrCount(skippedIds, 'frameworks'), count: skipped.length }
  const skipSentences = skipped.slice(0, MAX_EXPLAINED_SKIPS).map(({ framework, skipReason }) => {
    const reason = phrases.tOrEmpty(`skip.${skipReason}`) || phrases.t('skip.other')
    return phrases.t('share.skipped', { other: phrases.framework(framework), reason })
  })
  const clause = phrases.t(skipped.length > 0 ? 'share.next' : 'share.alone', params)
  return {
    clause,
    turn: clause,
    figures: phrases.t('share.isNext', { who }),
    sentences: [...skipSentences, holdingsSentence(phrases, leafOf(winner), winner)],
    rules: skipped.length > 0 ? skipSentences : [phrases.sentence(phrases.t('share.alone', params))],
  }
}

/** `The dominant resource of X is CPU: its tasks and open offers hold 33 % of it.` */
function holdingsSentence(phrases: Phrases, node: SorterNodeShare, ranked: RankedFramework): string {
  const { kind, name, share, dominant } = node
  // If a role's share is all due to this framework, we name the framework rather than the role.
  const isFrameworkShare = kind === 'framework' || leafOf(ranked).share === share
  const who = isFrameworkShare ? phrases.framework(ranked.framework) : phrases.t('role', { name })
  if (dominant === null) return phrases.t('share.nothing', { who })
  const resource = phrases.tOrEmpty(`resource.${dominant}`) || dominant
  return phrases.t('share.holds', { who, share: phrases.percent(share), resource })
}

/** Says that the frameworks have reached equal shares; null unless a few of them have, with equal weights. */
export function equalSharesCaption({ phrases }: OverviewContext, { entries }: GrantOrder): Caption | null {
  const rivals = entries.filter((entry) => !isIdle(entry) || entry.share > 0)
  const [first] = rivals
  if (!first || first.share === 0 || rivals.length < 2 || rivals.length > MAX_LISTED_SHARES) return null
  const share = phrases.percent(first.share)
  if (rivals.some((rival) => phrases.percent(rival.share) !== share || rival.weight !== first.weight)) return null
  const parts = rivals.map((rival) => {
    const dominant = leafOf(rival).dominant ?? ''
    const resource = phrases.tOrEmpty(`resource.${dominant}`) || dominant
    return phrases.t('share.standing', { who: phrases.framework(rival.framework), share, resource })
  })
  const standing = phrases.t('tell.standing', { list: phrases.words.list(parts) })
  return phrases.caption(phrases.t('head.sharesEqual', { share }), standing, phrases.t('tell.restUnused'))
}

export function activeOrderEntries({ entries }: GrantOrder): readonly OrderEntry[] {
  return entries
    .filter((entry) => !isIdle(entry))
    .map(({ framework, role, weight, share }) => ({ framework, role, weight, share }))
}

/** The grants behind a round, earliest first, as indexes into the allocation's list of grants. */
export function grantIndexesOf({ scan }: Pick<OverviewContext, 'scan'>, round: OfferRound): readonly number[] {
  return getOrAdd(GRANT_INDEXES_BY_ROUND, round, () => {
    const allocation = indexedAllocationAt(scan.trace, round.allocation.ordinal)
    const nameInAllocator = scan.history.frameworkName(round.framework)
    return (
      allocation?.grantOrder.filter((index) => allocation.record.grants[index]?.framework === nameInAllocator) ?? []
    )
  })
}

/** The order for one grant, with the allocator's names of the frameworks replaced by their ids in the scenario. */
export function orderForGrant({ scan }: OverviewContext, allocationOrdinal: number, index: number): GrantOrder | null {
  const order = drfOrderForGrant(scan.trace, allocationOrdinal, index)
  if (!order) return null
  const skipped = order.entries.slice(0, order.winner).filter((rank) => !isIdle(rank))
  const explained = new Set(skipped.slice(0, MAX_EXPLAINED_SKIPS))
  const entries = order.entries.map((rank) => ({
    ...rank,
    framework: scan.history.frameworkIdOfName(rank.framework),
    skipReason: explained.has(rank)
      ? skipReasonOf(scan.trace, allocationOrdinal, order.grant.agent, rank)
      : rank.skipReason,
  }))
  return { ...order, entries }
}

/** The decision behind a round's earliest offer of one of `agents`, or else behind its first offer. */
export function decisionOfRound(
  context: Pick<OverviewContext, 'scan'>,
  round: OfferRound,
  agents: readonly string[] = [],
): Decision | undefined {
  if (!round.allocation.isContested) return undefined
  const [allocation, grant] = [round.allocation.ordinal, grantOn(context, round, agents)]
  return grant === undefined ? undefined : { allocation, grant }
}

/** The order behind a round's earliest offer of one of `agents`, or else behind its first offer. */
export function orderForRound(
  context: OverviewContext,
  round: OfferRound,
  agents: readonly string[] = [],
): GrantOrder | null {
  const indexes = grantIndexesOf(context, round)
  if (indexes.length === 0) return null
  const choice = indexes.length > 1 ? unique(agents) : []
  return getOrAdd(ordersOf(context.scan.trace), [round.sentOrdinal, ...choice].join(), () =>
    orderForGrant(context, round.allocation.ordinal, grantOn(context, round, choice) as number),
  )
}

function grantOn(context: Pick<OverviewContext, 'scan'>, round: OfferRound, agents: readonly string[]) {
  const indexes = grantIndexesOf(context, round)
  const grants =
    agents.length === 0 ? [] : indexedAllocationAt(context.scan.trace, round.allocation.ordinal)?.record.grants
  return indexes.find((index) => agents.includes(grants?.[index]?.agent ?? '')) ?? indexes[0]
}

/** The order at the first grant of an allocation. */
export function firstOrderOf(context: OverviewContext, allocation: number): GrantOrder | null {
  const { trace } = context.scan
  return getOrAdd(ordersOf(trace), allocation, () =>
    orderForGrant(context, allocation, firstGrantIndex(trace, allocation)),
  )
}
