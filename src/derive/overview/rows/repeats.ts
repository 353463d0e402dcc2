/**
 * Labels the repetitions that a row of the Overview's sequence diagram counts instead of drawing them (its `folded`
 * events). Rows with the same repeat `id` are drawn inside one loop. A round is one offers message and its answers.
 */
import type { OverviewRow } from '../chapter.ts'
import { eventsUntil, nextChapterAt, ordinalsUntil, type OverviewContext } from '../context.ts'
import type { ChapterEvent, ChapterLog } from '../scan/types.ts'
import { backoffDelaysText } from './crashLoop.ts'
import { refuseMs } from './declines.ts'
import type { RowPlan } from './plan.ts'
import type { RowContext } from './rowTexts.ts'

/** When the filter of the last decline expires; null unless the chapter's app or job (`topic`) still waits for that. */
function awaitedFilterEndMs(context: OverviewContext, chapter: ChapterLog, offerRow: RowPlan): number | null {
  const { scan, cursor } = context
  const lastDecline = ordinalsUntil(offerRow.folded.at(-1)?.round?.declines ?? [], cursor).at(-1)
  if (lastDecline === undefined || !chapter.topic || nextChapterAt(chapter, cursor)) return null
  const endsWithOffer = eventsUntil(chapter.events, cursor).at(-1)?.kind === 'offer'
  const filterEndMs = scan.timeOf(lastDecline) + refuseMs(context, lastDecline)
  return endsWithOffer && filterEndMs > scan.timeOf(cursor) ? filterEndMs : null
}

export function repeatOf(context: RowContext, allRows: readonly RowPlan[]): OverviewRow['repeat'] {
  const { phrases, cursor, chapter, plan, firstEvent } = context
  switch (plan.foldReason) {
    case null:
      return null
    case 'failedRetries': {
      const count = eventsUntil(chapter.failures, cursor).length
      const delays = backoffDelaysText(context, chapter)
      const label = phrases.t(delays === '' ? 'repeat.relaunched' : 'repeat.retries', { count, delays })
      return { id: `${chapter.id}/retries`, count, label }
    }
    case 'tooManyRows': {
      const label = phrases.t('repeat.more', { count: plan.folded.length })
      return { id: `${chapter.id}/${plan.id}`, count: plan.folded.length + 1, label }
    }
    case 'unusedOffers': {
      // An answer takes the id of its offer's row, so that both are in one loop.
      const isSameRound = ({ round }: ChapterEvent): boolean => round === firstEvent.round
      const offerRow = allRows.find(({ kind, events }) => kind === 'offer' && events.some(isSameRound)) ?? plan
      const count = Math.max(offerRow.folded.length, plan.folded.length) + 1
      const filterEndMs = awaitedFilterEndMs(context, chapter, offerRow)
      const label =
        filterEndMs === null
          ? phrases.t('repeat.times', { count })
          : phrases.t('repeat.due', { count, at: phrases.timestamp(filterEndMs) })
      return { id: `${chapter.id}/${offerRow.id}`, count, label }
    }
  }
}
