/**
 * Explains why the allocator made an offer to one framework before the others: by DRF share, quota or a tie-break. A
 * grant gives one agent's resources to one framework, and the allocator sorts the frameworks anew for each grant. A
 * round is the offers message that results from the grants to one framework.
 */
import { getOrAdd } from '#base/collections.ts'
import { indexedAllocationAt } from '../../drf/allocationIndex.ts'
import {
  drfOrderForGrant,
  explainPrecedence,
  type GrantOrder,
  type RankedFramework,
  type SorterNodeShare,
} from '../../drf/order.ts'
import type { OrderEntry } from '../chapter.ts'
import type { OverviewContext } from '../context.ts'
import type { Phrases } from '../phrases.ts'
import type { OfferRound } from '../scan/offers.ts'

/** A framework that the allocator skips for these reasons wants no offers, and is left out of the order. */
const isIdle = ({ skipReason }: RankedFramework): boolean => skipReason === 'Suppressed' || skipReason === 'Inactive'

/** The allocator's first stage serves quota guarantees, before any fair shares. */
const QUOTA_STAGE = 1
const MAX_EXPLAINED_SKIPS = 2

const GRANT_INDEXES_BY_ROUND = new WeakMap<OfferRound, readonly number[]>()

export interface OrderExplanation {
  /** `cpu-hungry has the lower share (33 % < 44 %)` */
  readonly clause: string
  /** `33 % < 44 %` */
  readonly figures: string
  readonly sentences: readonly string[]
}

export function explainOrder({ phrases }: OverviewContext, order: GrantOrder): OrderExplanation {
  const { entries, grant, winner: winnerIndex } = order
  const winner = entries[winnerIndex] as RankedFramework
  if (grant.stage === QUOTA_STAGE)
    return {
      clause: phrases.t('share.quota', { who: phrases.framework(winner.framework), role: grant.role }),
      figures: phrases.t('share.quotaFirst'),
      sentences: [phrases.t('tell.quota')],
    }
  const isRival = (entry: RankedFramework): boolean => entry.framework !== winner.framework && !isIdle(entry)
  const skipped = entries.slice(0, winnerIndex).filter(isRival)
  const runnerUp = entries.slice(winnerIndex + 1).find(isRival)
  return skipped.length === 0 && runnerUp
    ? explainAgainstRival(phrases, winner, runnerUp)
    : explainUnopposed(phrases, winner, skipped)
}

/** The winner came before its nearest rival by a lower share or, in a tie, by fewer grants so far or by name. */
function explainAgainstRival(phrases: Phrases, winner: RankedFramework, rival: RankedFramework): OrderExplanation {
  // The sorter compared two nodes of its tree: the frameworks' roles or, within one role, the frameworks themselves.
  const { by, first: winnerNode, second: rivalNode } = explainPrecedence(winner, rival)
  const isWeighted = winnerNode.weight !== rivalNode.weight
  const shareText = ({ share, weight }: SorterNodeShare): string =>
    isWeighted ? `${phrases.percent(share)} ÷ ${phrases.words.number(weight)}` : phrases.percent(share)
  const figures = `${shareText(winnerNode)} ${by === 'share' ? '<' : '='} ${shareText(rivalNode)}`
  const [who, other] = [phrases.framework(winner.framework), phrases.framework(rival.framework)]
  // For a tie, `own` and `others` are the numbers of grants that the winner and the rival have had so far.
  const params = { who, other, figures, own: winnerNode.count, others: rivalNode.count }
  const nameKind = winnerNode.kind === 'role' ? 'roleName' : 'frameworkId'
  const decidedBy = by === 'name' ? nameKind : by
  const sentences = [
    holdingsSentence(phrases, winnerNode, winner),
    holdingsSentence(phrases, rivalNode, rival),
    decidedBy === 'share'
      ? phrases.t(isWeighted ? 'tell.weighted' : 'tell.drf')
      : phrases.t(`tell.tie.${decidedBy}`, params),
  ]
  return { clause: phrases.tUnchecked(`share.by.${decidedBy}`, params), figures, sentences }
}

/** `X holds 33 % of the CPUs and 6 % of the memory: CPUs are its dominant resource.` */
function holdingsSentence(phrases: Phrases, node: SorterNodeShare, ranked: RankedFramework): string {
  const { kind, name, share, dominant, amounts } = node
  // `sorterPath` leads through the roles to the framework. If the role's share equals its own, name the framework.
  const isFrameworkShare = kind === 'framework' || ranked.sorterPath.at(-1)?.share === share
  const who = isFrameworkShare ? phrases.framework(ranked.framework) : phrases.t('role', { name })
  if (dominant === null) return phrases.t('share.nothing', { who })
  const resourceName = (resource: string): string => phrases.tOrEmpty(`resource.${resource}`) || resource
  const parts = amounts
    .filter(({ resource, held }) => resource === dominant || (held > 0 && /^(?:cpus|mem)$/.test(resource)))
    .map(({ resource, held, total }) =>
      phrases.t('share.part', { share: phrases.percent(held / total), resource: resourceName(resource) }),
    )
  return phrases.t('share.holds', { who, parts: phrases.words.list(parts), resource: resourceName(dominant) })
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
  return {
    clause: phrases.t(skipped.length > 0 ? 'share.next' : 'share.alone', params),
    figures: phrases.t('share.isNext', { who }),
    sentences: [...skipSentences, holdingsSentence(phrases, winner.sorterPath.at(-1) as SorterNodeShare, winner)],
  }
}

export function activeOrderEntries({ entries }: GrantOrder): readonly OrderEntry[] {
  return entries
    .filter((entry) => !isIdle(entry))
    .map(({ framework, role, weight, share }) => ({ framework, role, weight, share }))
}

/** The indexes of an allocation's grants to the framework of a round, in the order in which they were made. */
export function grantIndexesOf({ scan }: OverviewContext, round: OfferRound): readonly number[] {
  return getOrAdd(GRANT_INDEXES_BY_ROUND, round, () => {
    const allocation = indexedAllocationAt(scan.trace, round.allocation.ordinal)
    const name = scan.history.frameworkName(round.framework)
    const indexes = (allocation?.record.grants ?? []).flatMap(({ framework }, index) =>
      framework === name ? [index] : [],
    )
    // The record does not list the grants in that order. `turns` has the position of each.
    return indexes.sort((a, b) => (allocation?.sorters.turns[a] ?? 0) - (allocation?.sorters.turns[b] ?? 0))
  })
}

/** The order for one grant, with the allocator's names of the frameworks replaced by their ids in the scenario. */
export function orderForGrant({ scan }: OverviewContext, allocationOrdinal: number, index: number): GrantOrder | null {
  const order = drfOrderForGrant(scan.trace, allocationOrdinal, index)
  if (!order) return null
  const entries = order.entries.map((rank) => ({ ...rank, framework: scan.history.frameworkIdOfName(rank.framework) }))
  return { ...order, entries }
}

export function orderForRound(context: OverviewContext, round: OfferRound): GrantOrder | null {
  const [firstIndex] = grantIndexesOf(context, round)
  return firstIndex === undefined ? null : orderForGrant(context, round.allocation.ordinal, firstIndex)
}
