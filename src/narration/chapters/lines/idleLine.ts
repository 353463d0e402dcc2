/**
 * Writes the summary of the chapter (an episode of a run) that collects the offers which no framework uses. A round is
 * one offers message and the answers to it, of which those up to the playback position (`cursor`) count.
 *
 * The page shows `label: result`, the command line shows `title`, and the `caption` explains them.
 */
import { lastAtMost } from '#base/search.ts'
import type { Task } from '#facts/history/types.ts'
import type { OverviewContext } from '../context.ts'
import { unique } from '#base/collections.ts'
import { type Phrases, nonEmptyTexts } from '../../text/phrases.ts'
import { equalSharesCaption, firstOrderOf } from '../rows/shares.ts'
import type { OfferRound } from '../scan/offers.ts'
import type { Scan } from '../scan/scan.ts'
import type { ChapterLine } from './line.ts'

/** `Unused offers: a and b decline 6 offers` */
export function idleLine(context: OverviewContext, rounds: readonly OfferRound[], toMs: number): ChapterLine {
  const { phrases, cursor, scan } = context
  const { heldRounds, decliners, lastDeclined } = tallyAnswers(scan, rounds, cursor)
  const offers = phrases.t('offers', { count: declineCount(context, decliners, toMs) })
  const parts = nonEmptyTexts([
    heldRounds.length > 0 && phrases.t('line.holds', frameworkParams(phrases, heldRounds)),
    decliners.length > 0 && phrases.t('line.declineAll', { ...frameworkParams(phrases, decliners), offers }),
  ])
  const title =
    parts.length === 0 ? phrases.t('line.offered', frameworkParams(phrases, rounds)) : phrases.paragraph(parts)

  const textKey = heldRounds.length > 0 ? 'held' : 'idle'
  const fairResult = () => {
    const allocation = lastDeclined?.allocation.ordinal
    if (allocation === undefined || heldRounds.length > 0) return null
    const order = firstOrderOf(context, allocation)
    return order && equalSharesCaption(context, order)
  }
  return {
    label: phrases.t('label.idle'),
    // In a challenge the user must find the cause of a wait, so the result only says "expand it for details".
    result: phrases.words.hidesCauses ? phrases.t('fault.open') : (parts[0] ?? title),
    title,
    caption: () => fairResult() ?? phrases.caption(phrases.t(`head.${textKey}`), phrases.t(`tell.${textKey}`)),
  }
}

/** A large run has ten thousand rounds here, and each jump asks again, so this is one pass that copies no list. */
function tallyAnswers(scan: Scan, rounds: readonly OfferRound[], cursor: number) {
  const heldRounds: OfferRound[] = []
  const firstDeclinedBy = new Map<string, OfferRound>()
  let lastDeclined: OfferRound | undefined

  for (const round of rounds) {
    if (latestUntil(round.declines, cursor) > 0) {
      if (!firstDeclinedBy.has(round.framework)) firstDeclinedBy.set(round.framework, round)
      lastDeclined = round
    } else if (round.count('accepts', cursor) === 0 && mayHoldOffers(scan, round)) heldRounds.push(round)
  }
  return { heldRounds, decliners: [...firstDeclinedBy.values()], lastDeclined }
}

/** All declines of these frameworks in the period that the line names, also while nobody competed. */
function declineCount(
  { scan, chapter, cursor }: OverviewContext,
  decliners: readonly OfferRound[],
  toMs: number,
): number {
  const { trace } = scan
  const [before, last] = [
    trace.ordinalAt(scan.timeOf(chapter.firstOrdinal) - 1),
    Math.min(cursor, trace.ordinalAt(toMs)),
  ]
  return decliners
    .map(({ framework }) => scan.declineOrdinals.get(framework) ?? [])
    .reduce((sum, declines) => sum + lastAtMost(declines, last) - lastAtMost(declines, before), 0)
}

/** The last of some ascending ordinals that is not after the cursor, or 0. */
export function latestUntil(ordinals: readonly number[], cursor: number): number {
  const index = lastAtMost(ordinals, cursor)
  return index < 0 ? 0 : (ordinals[index] as number)
}

/** The placeholder values that name the frameworks of some tasks or rounds. */
export function frameworkParams(phrases: Phrases, items: readonly (Task | OfferRound)[]) {
  const frameworks = unique(items.map(({ framework }) => framework))
  return { who: phrases.namesOrCount(frameworks, 'frameworks'), count: frameworks.length }
}

/** Whether this kind of scheduler may hold offers instead of answering them at once. */
export function mayHoldOffers({ frameworks }: Scan, { framework }: Pick<OfferRound, 'framework'>): boolean {
  return ['hoarder', 'bcs', 'external'].includes(frameworks.get(framework)?.kind ?? '')
}
