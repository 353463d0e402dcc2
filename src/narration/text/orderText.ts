/**
 * Explains why the allocator made an offer to one framework before the others: by DRF share, quota or a tie-break.
 *
 * The DRF sorters form a tree, with roles as inner nodes and frameworks as leaves. So the shares that decide between
 * two frameworks are those of their roles, unless both are in the same role.
 */
import {
  explainPrecedence,
  type GrantOrder,
  QUOTA_STAGE,
  type RankedFramework,
  rivalsOf,
  type SorterNodeShare,
} from '#facts/drf/order.ts'
import { MAX_EXPLAINED_SKIPS } from '#facts/drf/skips.ts'
import type { Phrases } from './phrases.ts'

const leafOf = ({ sorterPath }: RankedFramework) => sorterPath.at(-1) as SorterNodeShare

export interface OrderExplanation {
  /** What decided. `close`: a lower share that rounds to the same figure. `skip`: those ahead were passed over. */
  readonly by: 'quota' | 'share' | 'close' | 'tie' | 'skip' | 'alone'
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

interface Context {
  readonly phrases: Phrases
  /** Formats a share; by default, as `phrases` does. */
  readonly shareText?: (share: number) => string
}

const percentOf = ({ phrases, shareText }: Context, share: number): string =>
  shareText?.(share) ?? phrases.percent(share)

export function explainOrder(context: Context, order: GrantOrder): OrderExplanation {
  const { phrases } = context
  const { entries, grant, winner: winnerIndex } = order
  const winner = entries[winnerIndex] as RankedFramework
  const who = phrases.framework(winner.framework)
  if (grant.stage === QUOTA_STAGE)
    return {
      by: 'quota',
      clause: phrases.t('share.quota', { who, role: grant.role }),
      turn: phrases.withDetail(phrases.t('share.isNext', { who }), phrases.t('share.quotaFirst')),
      figures: phrases.t('share.quotaFirst'),
      sentences: [phrases.t('tell.quota')],
      rules: [phrases.t('tell.quota')],
    }
  const { skipped, runnerUp } = rivalsOf(order)
  return runnerUp ? explainAgainstRival(context, winner, runnerUp) : explainUnopposed(context, winner, skipped)
}

/** The winner came before its nearest rival by a lower share or, in a tie, by a lower `count` of grants or by name. */
function explainAgainstRival(context: Context, winner: RankedFramework, rival: RankedFramework): OrderExplanation {
  const { phrases } = context
  const { by: criterion, first: winnerNode, second: rivalNode } = explainPrecedence(winner, rival)
  const isWeighted = winnerNode.weight !== rivalNode.weight
  const shareText = ({ share, weight }: SorterNodeShare): string =>
    isWeighted ? `${percentOf(context, share)} ÷ ${phrases.words.number(weight)}` : percentOf(context, share)
  const figures = `${shareText(winnerNode)} ${criterion === 'share' ? '<' : '='} ${shareText(rivalNode)}`
  const who = phrases.framework(winner.framework)
  const holdings = [holdingsSentence(context, winnerNode, winner), holdingsSentence(context, rivalNode, rival)]
  const valueOf = ({ share, weight }: SorterNodeShare): string => percentOf(context, share / weight)
  const values = { who, own: valueOf(winnerNode), other: valueOf(rivalNode) }
  if (criterion === 'share') {
    const turnKey = winnerNode.weight === 1 && rivalNode.weight === 1 ? 'turn.share' : 'turn.weighted'
    const rule = phrases.t(isWeighted ? 'tell.weighted' : 'tell.drf')
    const headline = phrases.t('head.lowerShare', { who })
    const looksEqual = shareText(winnerNode) === shareText(rivalNode)
    return {
      by: looksEqual ? 'close' : 'share',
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
    by: 'tie',
    clause: phrases.t(`share.by.${tieBreaker}`, { who, figures }),
    headline: phrases.t('head.tie', { who }),
    turn: phrases.t('turn.tie', values),
    figures,
    sentences: [...holdings, rule],
    rules: [phrases.t('tell.drf'), rule],
  }
}

/** The winner beat nobody: the allocator skipped the frameworks ahead of it, or it has no rival. */
function explainUnopposed(context: Context, winner: RankedFramework, skipped: RankedFramework[]): OrderExplanation {
  const { phrases } = context
  const who = phrases.framework(winner.framework)
  const skippedIds = skipped.map(({ framework }) => framework)
  const params = { who, others: phrases.namesOrCount(skippedIds, 'frameworks'), count: skipped.length }
  const skipSentences = skipped.slice(0, MAX_EXPLAINED_SKIPS).map(({ framework, skipReason }) => {
    const reason = phrases.tOrEmpty(`skip.${skipReason}`) || phrases.t('skip.other')
    return phrases.t('share.skipped', { other: phrases.framework(framework), reason })
  })
  const clause = phrases.t(skipped.length > 0 ? 'share.next' : 'share.alone', params)
  return {
    by: skipped.length > 0 ? 'skip' : 'alone',
    clause,
    turn: clause,
    figures: phrases.t('share.isNext', { who }),
    sentences: [...skipSentences, holdingsSentence(context, leafOf(winner), winner)],
    rules: skipped.length > 0 ? skipSentences : [phrases.sentence(phrases.t('share.alone', params))],
  }
}

/** `The dominant resource of X is CPU: its tasks and open offers hold 33 % of it.` */
function holdingsSentence(context: Context, node: SorterNodeShare, ranked: RankedFramework): string {
  const { phrases } = context
  const { kind, name, share, dominant } = node
  // If a role's share is all due to this framework, we name the framework rather than the role.
  const isFrameworkShare = kind === 'framework' || leafOf(ranked).share === share
  const who = isFrameworkShare ? phrases.framework(ranked.framework) : phrases.t('role', { name })
  if (dominant === null) return phrases.t('share.nothing', { who })
  const resource = phrases.tOrEmpty(`resource.${dominant}`) || dominant
  return phrases.t('share.holds', { who, share: percentOf(context, share), resource })
}
