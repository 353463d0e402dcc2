/**
 * Writes the summary of the chapter (an episode of a run) that collects the offers which no framework uses. A round is
 * one offers message and the answers to it, of which those up to the playback position (`cursor`) count.
 *
 * The page shows `label: result`, the command line shows `title (remark)`, and the `caption` explains them.
 */
import { firstGrantIndex } from '../../drf/order.ts'
import type { Task } from '../../history/types.ts'
import { ordinalsUntil, type OverviewContext, unique } from '../context.ts'
import { type Phrases, nonEmptyTexts } from '../phrases.ts'
import { equalSharesCaption, orderForGrant } from '../rows/shares.ts'
import type { OfferRound } from '../scan/offers.ts'
import type { Scan } from '../scan/scan.ts'
import type { ChapterLine } from './line.ts'

/** `Unused offers: a and b decline 6 offers` */
export function idleLine(context: OverviewContext, rounds: readonly OfferRound[]): ChapterLine {
  const { phrases, cursor, scan } = context
  const isUnanswered = (round: OfferRound) => round.count('declines', cursor) + round.count('accepts', cursor) === 0
  const heldRounds = rounds.filter((round) => mayHoldOffers(scan, round) && isUnanswered(round))
  const declined = rounds.filter((round) => round.count('declines', cursor) > 0)
  const declineCount = countDeclinesDuring(scan, declined, cursor)
  const offers = phrases.t('offers', { count: declineCount })
  const parts = nonEmptyTexts([
    heldRounds.length > 0 && phrases.t('line.holds', frameworkParams(phrases, heldRounds)),
    declined.length > 0 && phrases.t('line.declineAll', { ...frameworkParams(phrases, declined), offers }),
  ])
  const title =
    parts.length === 0 ? phrases.t('line.offered', frameworkParams(phrases, rounds)) : phrases.paragraph(parts)
  const rescindCount = rounds.reduce((sum, round) => sum + round.count('rescinds', cursor), 0)
  const remark = rescindCount > 0 ? phrases.t('remark.takenBack', { count: rescindCount }) : ''
  const textKey = heldRounds.length > 0 ? 'held' : 'idle'
  const fairResult = () => {
    const allocation = declined.at(-1)?.allocation.ordinal
    if (allocation === undefined || heldRounds.length > 0) return null
    const order = orderForGrant(context, allocation, firstGrantIndex(scan.trace, allocation))
    return order && equalSharesCaption(context, order)
  }
  return {
    label: phrases.t('label.idle'),
    // In a challenge the user must find the cause of a wait, so the result only says "open it to find out".
    result: phrases.words.hidesCauses ? phrases.t('fault.open') : (parts[0] ?? title),
    title,
    remark,
    caption: () => fairResult() ?? phrases.caption(phrases.t(`head.${textKey}`), phrases.t(`tell.${textKey}`)),
  }
}

/** Counts all declines of these rounds' frameworks from the first round to the last, also while nobody competed. */
function countDeclinesDuring(scan: Scan, rounds: readonly OfferRound[], cursor: number): number {
  const firstOrdinal = rounds[0]?.sentOrdinal ?? 0
  const lastOrdinal = rounds.reduce(
    (last, { declines }) => Math.max(last, ordinalsUntil(declines, cursor).at(-1) ?? 0),
    0,
  )
  return unique(rounds.map(({ framework }) => framework))
    .flatMap((framework) => scan.roundsByFramework.get(framework) ?? [])
    .reduce((sum, round) => sum + round.count('declines', lastOrdinal) - round.count('declines', firstOrdinal), 0)
}

/** The placeholder values that name the frameworks of some tasks or rounds. */
export function frameworkParams(phrases: Phrases, items: readonly (Task | OfferRound)[]) {
  const frameworks = unique(items.map(({ framework }) => framework))
  return { who: phrases.namesOrCount(frameworks, 'frameworks'), count: frameworks.length }
}

/** Whether this kind of scheduler may hold offers instead of answering them at once. */
export function mayHoldOffers({ frameworks }: Scan, { framework }: OfferRound): boolean {
  return ['hoarder', 'bcs', 'external'].includes(frameworks.get(framework)?.kind ?? '')
}
