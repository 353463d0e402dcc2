/** The offers and answers of a large round, in which one row stands for the messages of all frameworks. */
import { firstGrantIndex } from '#facts/drf/order.ts'
import { unique } from '#base/collections.ts'
import type { OfferRound } from '../scan/offers.ts'
import { drawnOfferLabel } from './offerRows.ts'
import { type RowContext, type RowTexts, rowTexts } from './rowTexts.ts'
import { activeOrderEntries, firstOrderOf } from './shares.ts'

export function largeRoundRow(context: RowContext<'offer' | 'accept' | 'decline'>): RowTexts {
  const { phrases, scan, chapter, kind, plan, tasks } = context
  const frameworks = unique(plan.events.map(({ round }) => (round as OfferRound).framework))
  const agents = plan.events
    .flatMap<{ readonly agent: string }>(
      ({ round, task, messages }) =>
        task ?? (kind === 'offer' ? round?.offers : round?.declinedOffers(messages.length)) ?? [],
    )
    .map(({ agent }) => agent)
  const params = {
    who: phrases.namesOrCount(frameworks, 'frameworks'),
    count: frameworks.length,
    agents: phrases.agentOrCount(agents),
    tasks: phrases.t('tasks', { count: tasks.length }),
  }
  const drawn = kind === 'offer' && { drawnLabel: drawnOfferLabel(phrases, agents) }
  const texts = { ...rowTexts(phrases, `round.${kind}`, params), ...drawn, agents }
  const allocation = chapter.firstOrdinal
  const order = kind === 'offer' && firstOrderOf(context, allocation)
  if (!order) return texts
  const decision = { allocation, grant: firstGrantIndex(scan.trace, allocation) }
  return { ...texts, decision, allocatorOrder: { stage: order.grant.stage, order: activeOrderEntries(order) } }
}
