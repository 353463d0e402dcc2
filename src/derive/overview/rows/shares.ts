/**
 * Explains why the allocator made an offer to one framework before the others: by DRF share, quota or a tie-break. A
 * grant gives one agent's resources to one framework, and the allocator sorts the frameworks anew for each grant. A
 * round is the offers message that results from the grants to one framework.
 */

import { getOrAdd } from '#base/collections.ts'
import {
  explainPrecedence,
  type SorterNodeShare,
  type GrantOrder,
  drfOrderForGrant,
  type RankedFramework,
} from '../../drf/order.ts'
import { indexedAllocationAt } from '../../drf/round.ts'
import type { OrderEntry } from '../chapter.ts'
import type { OverviewContext } from '../context.ts'
import type { OfferRound } from '../scan/types.ts'

const IDLE = /^(?:Suppressed|Inactive)$/

export function activeOrderEntries({ entries }: GrantOrder): readonly OrderEntry[] {
  return entries
    .filter(({ skipped }) => !IDLE.test(skipped ?? ''))
    .map(({ framework, role, weight, share }) => ({ framework, role, weight, share }))
}

const GRANTS = new WeakMap<OfferRound, readonly number[]>()

/** The indexes of an allocation's grants to the framework of a round, in the order in which they were made. */
export function grantIndexesOf({ scan }: OverviewContext, round: OfferRound): readonly number[] {
  return getOrAdd(GRANTS, round, () => {
    const run = indexedAllocationAt(scan.trace, round.allocation)
    const name = scan.history.frameworkName(round.framework)
    const indexes = (run?.record.grants ?? []).flatMap(({ framework }, index) => (framework === name ? [index] : []))
    return indexes.sort((a, b) => (run?.sorters.turns[a] ?? 0) - (run?.sorters.turns[b] ?? 0))
  })
}

/** The order for one grant, with the scenario's ids of the frameworks. */
export function orderForGrant({ scan }: OverviewContext, allocation: number, grant: number): GrantOrder | null {
  const order = drfOrderForGrant(scan.trace, allocation, grant)
  if (!order) return order
  return {
    ...order,
    entries: order.entries.map((ranked) => ({
      ...ranked,
      framework: scan.history.frameworkWithName(ranked.framework),
    })),
  }
}

export function orderForRound(context: OverviewContext, round: OfferRound): GrantOrder | null {
  return orderForGrant(context, round.allocation, grantIndexesOf(context, round)[0] ?? -1)
}

export interface OrderExplanation {
  /** `cpu-hungry has the lower share (33 % < 44 %)` */
  readonly clause: string
  /** `33 % < 44 %` */
  readonly figures: string
  readonly sentences: readonly string[]
}

function shareText({ phrases }: OverviewContext, { share, weight }: SorterNodeShare, isWeighted: boolean): string {
  return isWeighted ? `${phrases.percent(share)} ÷ ${phrases.words.number(weight)}` : phrases.percent(share)
}

/** `X holds 33 % of the CPUs and 6 % of the memory: CPUs are its dominant resource.` */
function holdingsSentence(
  { phrases }: OverviewContext,
  { kind, name, dominant, amounts }: SorterNodeShare,
  ranked: RankedFramework,
): string {
  // `sorterPath` leads through the roles to the framework. If the role's share equals its own, name the framework.
  const isFrameworkShare =
    kind === 'framework' ||
    ranked.sorterPath.at(-1)?.share === ranked.sorterPath.find((level) => level.name === name)?.share
  const who = isFrameworkShare ? phrases.framework(ranked.framework) : phrases.t('role', { name })
  if (dominant === null) return phrases.t('share.nothing', { who })
  const resourceName = (resource: string): string => phrases.optional(`resource.${resource}`) || resource
  const parts = amounts
    .filter(({ resource, held }) => resource === dominant || (held > 0 && /^(?:cpus|mem)$/.test(resource)))
    .map(({ resource, held, total }) =>
      phrases.t('share.part', { share: phrases.percent(held / total), resource: resourceName(resource) }),
    )
  return phrases.t('share.holds', { who, parts: phrases.words.list(parts), resource: resourceName(dominant) })
}

export function explainOrder(context: OverviewContext, { entries, winner, grant }: GrantOrder): OrderExplanation {
  const { phrases } = context
  const ranked = entries[winner] as RankedFramework
  const who = phrases.framework(ranked.framework)
  const isRival = ({ framework, skipped }: RankedFramework): boolean =>
    framework !== ranked.framework && !IDLE.test(skipped ?? '')
  const ahead = entries.slice(0, winner).filter(isRival)
  const rival = entries.slice(winner + 1).find(isRival)
  const skips = ahead.slice(0, 2).map(({ framework, skipped }) =>
    phrases.t('share.skipped', {
      other: phrases.framework(framework),
      reason: phrases.optional(`skip.${skipped}`) || phrases.t('skip.other'),
    }),
  )
  // The allocator's first stage serves quota guarantees, before any fair shares.
  if (grant.stage === 1)
    return {
      clause: phrases.t('share.quota', { who, role: grant.role }),
      figures: phrases.t('share.quotaFirst'),
      sentences: [phrases.t('tell.quota')],
    }
  if (ahead.length > 0 || !rival) {
    const others = phrases.names(
      ahead.map(({ framework }) => framework),
      'frameworks',
    )
    const clause =
      ahead.length > 0
        ? phrases.t('share.next', { who, others, count: ahead.length })
        : phrases.t('share.alone', { who })
    return {
      clause,
      figures: phrases.t('share.isNext', { who }),
      sentences: [...skips, holdingsSentence(context, ranked.sorterPath.at(-1) as SorterNodeShare, ranked)],
    }
  }
  const { by, first, second } = explainPrecedence(ranked, rival)
  const isWeighted = first.weight !== second.weight
  const figures = `${shareText(context, first, isWeighted)} ${by === 'share' ? '<' : '='} ${shareText(context, second, isWeighted)}`
  const params = { who, figures, other: phrases.framework(rival.framework), own: first.count, others: second.count }
  const decidedBy = by === 'name' ? (first.kind === 'role' ? 'roleName' : 'frameworkId') : by
  const rule = phrases.t(isWeighted ? 'tell.weighted' : 'tell.drf')
  const sentences = [
    holdingsSentence(context, first, ranked),
    holdingsSentence(context, second, rival),
    decidedBy === 'share' ? rule : phrases.t(`tell.tie.${decidedBy}`, params),
  ]
  return { clause: phrases.say(`share.by.${decidedBy}`, params), figures, sentences }
}
