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
const IDLE = /^(?:Suppressed|Inactive)$/
const MAX_EXPLAINED_SKIPS = 2

const GRANTS = new WeakMap<OfferRound, readonly number[]>()

export interface OrderExplanation {
  /** `cpu-hungry has the lower share (33 % < 44 %)` */
  readonly clause: string
  /** `33 % < 44 %` */
  readonly figures: string
  readonly sentences: readonly string[]
}

export function explainOrder({ phrases }: OverviewContext, order: GrantOrder): OrderExplanation {
  const { entries, grant } = order
  const winnerIndex = order.winner
  const winner = entries[winnerIndex] as RankedFramework
  // The allocator's first stage serves quota guarantees, before any fair shares.
  if (grant.stage === 1)
    return {
      clause: phrases.t('share.quota', { who: phrases.framework(winner.framework), role: grant.role }),
      figures: phrases.t('share.quotaFirst'),
      sentences: [phrases.t('tell.quota')],
    }
  const isRival = ({ framework, skipReason: skipped }: RankedFramework): boolean =>
    framework !== winner.framework && !IDLE.test(skipped ?? '')
  const ahead = entries.slice(0, winnerIndex).filter(isRival)
  const runnerUp = entries.slice(winnerIndex + 1).find(isRival)
  return ahead.length === 0 && runnerUp
    ? explainAgainstRival(phrases, winner, runnerUp)
    : explainUnopposed(phrases, winner, ahead)
}

/** The winner came before its nearest rival by a lower share or, in a tie, by fewer grants so far or by name. */
function explainAgainstRival(phrases: Phrases, winner: RankedFramework, rival: RankedFramework): OrderExplanation {
  // `first` and `second` are what the sorter compared for the winner and the rival: their roles, or themselves.
  const { by, first, second } = explainPrecedence(winner, rival)
  const isWeighted = first.weight !== second.weight
  const figures = [first, second]
    .map((node) => shareText(phrases, node, isWeighted))
    .join(by === 'share' ? ' < ' : ' = ')
  const [who, other] = [phrases.framework(winner.framework), phrases.framework(rival.framework)]
  // For a tie, `own` and `others` are the numbers of grants that the winner and the rival have had so far.
  const params = { who, other, figures, own: first.count, others: second.count }
  const nameKind = first.kind === 'role' ? 'roleName' : 'frameworkId'
  const decidedBy = by === 'name' ? nameKind : by
  const sentences = [
    holdingsSentence(phrases, first, winner),
    holdingsSentence(phrases, second, rival),
    decidedBy === 'share'
      ? phrases.t(isWeighted ? 'tell.weighted' : 'tell.drf')
      : phrases.t(`tell.tie.${decidedBy}`, params),
  ]
  return { clause: phrases.tUnchecked(`share.by.${decidedBy}`, params), figures, sentences }
}

function shareText(phrases: Phrases, { share, weight }: SorterNodeShare, isWeighted: boolean): string {
  return isWeighted ? `${phrases.percent(share)} ÷ ${phrases.words.number(weight)}` : phrases.percent(share)
}

/** `X holds 33 % of the CPUs and 6 % of the memory: CPUs are its dominant resource.` */
function holdingsSentence(
  phrases: Phrases,
  { kind, name, share, dominant, amounts }: SorterNodeShare,
  ranked: RankedFramework,
): string {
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
function explainUnopposed(
  phrases: Phrases,
  winner: RankedFramework,
  ahead: readonly RankedFramework[],
): OrderExplanation {
  const who = phrases.framework(winner.framework)
  const aheadIds = ahead.map(({ framework }) => framework)
  const params = { who, others: phrases.namesOrCount(aheadIds, 'frameworks'), count: ahead.length }
  const skipSentences = ahead.slice(0, MAX_EXPLAINED_SKIPS).map(({ framework, skipReason: skipped }) => {
    const reason = phrases.tOrEmpty(`skip.${skipped}`) || phrases.t('skip.other')
    return phrases.t('share.skipped', { other: phrases.framework(framework), reason })
  })
  return {
    clause: phrases.t(ahead.length > 0 ? 'share.next' : 'share.alone', params),
    figures: phrases.t('share.isNext', { who }),
    sentences: [...skipSentences, holdingsSentence(phrases, winner.sorterPath.at(-1) as SorterNodeShare, winner)],
  }
}

export function activeOrderEntries({ entries }: GrantOrder): readonly OrderEntry[] {
  return entries
    .filter(({ skipReason: skipped }) => !IDLE.test(skipped ?? ''))
    .map(({ framework, role, weight, share }) => ({ framework, role, weight, share }))
}

/** The indexes of an allocation's grants to the framework of a round, in the order in which they were made. */
export function grantIndexesOf({ scan }: OverviewContext, round: OfferRound): readonly number[] {
  return getOrAdd(GRANTS, round, () => {
    const allocation = indexedAllocationAt(scan.trace, round.allocation.ordinal)
    const name = scan.history.frameworkName(round.framework)
    const indexes = (allocation?.record.grants ?? []).flatMap(({ framework }, index) =>
      framework === name ? [index] : [],
    )
    // The record does not list the grants in that order. `turns` has the position of each.
    return indexes.sort((a, b) => (allocation?.sorters.turns[a] ?? 0) - (allocation?.sorters.turns[b] ?? 0))
  })
}

/** The order for one grant, with the scenario's ids of the frameworks. */
export function orderForGrant(
  { scan }: OverviewContext,
  allocationOrdinal: number,
  grantIndex: number,
): GrantOrder | null {
  const order = drfOrderForGrant(scan.trace, allocationOrdinal, grantIndex)
  if (!order) return null
  const entries = order.entries.map((rank) => ({ ...rank, framework: scan.history.frameworkIdOfName(rank.framework) }))
  return { ...order, entries }
}

export function orderForRound(context: OverviewContext, round: OfferRound): GrantOrder | null {
  const [firstIndex] = grantIndexesOf(context, round)
  return firstIndex === undefined ? null : orderForGrant(context, round.allocation.ordinal, firstIndex)
}
