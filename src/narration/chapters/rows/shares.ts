/**
 * Finds the DRF order behind a round of offers. `text/orderText.ts` puts it into words.
 *
 * In one allocation, the allocator makes several grants, each of which gives an agent's resources to a framework. A
 * `GrantOrder` ranks the frameworks for one grant. A round is the offers message with all grants to one framework.
 * An allocation is identified by its ordinal, the index of its record in the trace (the log of the simulated run).
 */
import { getOrAdd, unique } from '#base/collections.ts'
import { indexedAllocationAt } from '#facts/drf/allocationIndex.ts'
import type { Decision } from '#facts/drf/decision.ts'
import { firstGrantIndex, type GrantOrder, type OrderEntry, wantsOffers } from '#facts/drf/order.ts'
import { orderForGrant } from '#facts/drf/skips.ts'
import { memoizePerTrace } from '#facts/trace/perTrace.ts'
import type { Caption } from '../../text/phrases.ts'
import type { OverviewContext } from '../context.ts'
import type { OfferRound } from '../scan/offers.ts'

const MAX_LISTED_SHARES = 4

const GRANT_INDEXES_BY_ROUND = new WeakMap<OfferRound, readonly number[]>()
/** By the record of an offer or an allocation. Decoding a large allocation at each jump would be slow. */
const ordersOf = memoizePerTrace(() => new Map<number | string, GrantOrder | null>())

/** Says that the frameworks have reached equal shares; null unless a few of them have, with equal weights. */
export function equalSharesCaption({ phrases }: OverviewContext, { entries }: GrantOrder): Caption | null {
  const rivals = entries.filter((entry) => wantsOffers(entry) || entry.share > 0)
  const [first] = rivals
  if (!first || first.share === 0 || rivals.length < 2 || rivals.length > MAX_LISTED_SHARES) return null
  const share = phrases.percent(first.share)
  if (rivals.some((rival) => phrases.percent(rival.share) !== share || rival.weight !== first.weight)) return null
  const parts = rivals.map((rival) => {
    const dominant = rival.dominant ?? ''
    const resource = phrases.tOrEmpty(`resource.${dominant}`) || dominant
    return phrases.t('share.standing', { who: phrases.framework(rival.framework), share, resource })
  })
  const standing = phrases.t('tell.standing', { list: phrases.words.list(parts) })
  return phrases.caption(phrases.t('head.sharesEqual', { share }), standing, phrases.t('tell.restUnused'))
}

export function activeOrderEntries({ entries }: GrantOrder): readonly OrderEntry[] {
  return entries.filter(wantsOffers).map(({ framework, role, weight, share }) => ({ framework, role, weight, share }))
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
    orderForGrant(context.scan, round.allocation.ordinal, grantOn(context, round, choice) as number),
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
    orderForGrant(context.scan, allocation, firstGrantIndex(trace, allocation)),
  )
}
