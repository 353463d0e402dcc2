/**
 * Sentences that explain the allocator's DRF order. `entries` are the frameworks in sorted order, `winner` is the index
 * of the one that gets the offer, and an entry's `sorterPath` lists its roles, then itself.
 */
import type { FeatureWords } from '#content/locales/words.ts'
import { isStandardResource, parseAmounts } from '#narration/cluster/amounts.ts'
import {
  explainPrecedence,
  QUOTA_STAGE,
  type SorterNodeShare,
  type GrantOrder,
  type DrfOrder,
  type RankedFramework,
} from '#facts/drf/order.ts'
import { useWords } from '../../../widgets/context.ts'
import { frameworkName } from '../../../widgets/names.ts'
import { offerText } from '../cluster/clusterText.ts'

export type DrfWords = FeatureWords<'cluster'> & FeatureWords<'drf'>

/** The texts of the DRF picture, and those of the cluster picture for amounts. */
export function useDrfWords(): DrfWords {
  return useWords('cluster').with('drf') as DrfWords // `with` adds to the existing texts
}

export function percent({ t, number }: DrfWords, share: number, digits = share < 0.1 ? 1 : 0): string {
  return t('percent', { n: number(share * 100, digits) })
}

export function resourceName({ t }: DrfWords, resource: string): string {
  return isStandardResource(resource) ? t(`name.${resource}`) : resource
}

/** `44 %`, or with a weight `44 % ÷ 2 = 22 %`. */
export function weightedText(words: DrfWords, { share, weight }: SorterNodeShare, digits?: number): string {
  const rawShare = percent(words, share, digits)
  return weight === 1 ? rawShare : `${rawShare} ÷ ${words.number(weight)} = ${percent(words, share / weight, digits)}`
}

/** The share on a framework's card. If it is alone in a top-level role, it is divided by that role's weight. */
export function decidingShareText(
  words: DrfWords,
  { entries }: DrfOrder,
  entry: RankedFramework,
  digits?: number,
): string {
  const isAloneInTopLevelRole =
    entry.sorterPath.length === 2 && entries.every((other) => other === entry || other.role !== entry.role)
  return percent(words, isAloneInTopLevelRole ? entry.share / entry.weight : entry.share, digits)
}

const REASONS_WITH_OWN_TEXT = ['Filtered', 'Suppressed', 'Served', 'NoGuarantee', 'Unrecorded'] as const

/** Why the allocator skipped a framework. A reason without any text is shown by its code. */
export function skipText({ t, maybe: textOrFallback }: DrfWords, reason: string): string {
  const known = REASONS_WITH_OWN_TEXT.find((name) => name === reason)
  return known ? t(`skip.${known}`) : t('skip.other', { reason: textOrFallback(`check.${reason}`, {}, reason) })
}

/** Display name of a role or framework in the order. A role with a single framework is named after that framework. */
function contenderName(words: DrfWords, order: DrfOrder, contender: SorterNodeShare): string {
  const members = order.entries.filter(({ sorterPath }) => sorterPath.includes(contender))
  return members.length === 1 ? frameworkName(members[0]?.framework ?? '') : words.t('role', { role: contender.name })
}

/**
 * Why the winner precedes the next framework that wants offers; null if there is none. Mesos sorts by weighted share,
 * then by count of allocations, then by name. Example: "{first} has the lower share: {a}, against {b} for {second}."
 */
function comparisonText(words: DrfWords, order: DrfOrder): string | null {
  const { t } = words
  const [recipient, ...behind] = order.entries.slice(order.winner)
  const runnerUp = behind.find(({ skipReason }) => skipReason === null)
  if (!recipient || !runnerUp) return null
  const { by, first, second } = explainPrecedence(recipient, runnerUp)
  const names = { first: contenderName(words, order, first), second: contenderName(words, order, second) }
  if (by === 'count') return t('why.count', { ...names, a: first.count, b: second.count })
  if (by === 'name')
    return first.kind === 'role' ? t('why.name', { a: first.name, b: second.name }) : t('why.id', names)
  // Shares that round to the same figure get more digits.
  const lookEqual = percent(words, first.share / first.weight) === percent(words, second.share / second.weight)
  const digits = lookEqual ? 3 : undefined
  const shares = { ...names, a: weightedText(words, first, digits), b: weightedText(words, second, digits) }
  return t(first.weight === 1 && second.weight === 1 ? 'why.share' : 'why.weighted', shares)
}

type HeadlineAndReason = readonly [headline: string, reason: string]

/** Who gets which resources, and why. */
export function explainGrant(words: DrfWords, order: GrantOrder): HeadlineAndReason {
  const { t } = words
  const { grant, entries, winner } = order
  const amount = offerText(words, parseAmounts(grant.resources))
  const headline = t('gets', { framework: frameworkName(grant.framework), amount, agent: grant.agent })
  if (grant.stage === QUOTA_STAGE) return [headline, t('why.guarantee', { role: grant.role })]
  // Every entry ahead of the winner either got another part of the agent (`Served`) or was skipped.
  const servedCount = entries.filter(({ skipReason }) => skipReason === 'Served').length
  const skippedCount = winner - servedCount
  const reasons = [
    servedCount > 0 && t('why.served'),
    skippedCount > 0 && t('why.skipped', { count: skippedCount }),
    comparisonText(words, order),
  ]
  return [headline, reasons.filter(Boolean).join(words.gap) || t('why.alone')]
}
