/**
 * Labels the loop frame around repeating rows in the sequence diagram of an Overview chapter (one episode of a run).
 * A `RowPlan` has the events of one row. Repetitions get no rows: they are `folded` into the row that they repeat.
 * A round is one offers message and its answers. `cursor` is the playback position.
 */
import type { OverviewRow } from '../chapter.ts'
import { eventsUntil, ordinalsUntil, type OverviewContext } from '../context.ts'
import type { ChapterEvent } from '../scan/types.ts'
import { backoffDelaysText } from './crashLoop.ts'
import { refuseMs } from './declines.ts'
import type { RowPlan } from './plan.ts'
import type { RowContext } from './rowTexts.ts'

/** The frame of the row `context.plan`; null if the row does not repeat. Rows that get the same `id` share a frame. */
export function loopFrameOf(context: RowContext, allPlans: readonly RowPlan[]): OverviewRow['repeat'] {
  const { phrases, cursor, chapter, plan } = context
  if (plan.foldReason === null) return null
  if (plan.foldReason === 'unusedOffers') return frameOfUnusedOffers(context, allPlans)
  if (plan.foldReason === 'failedRetries') {
    const count = eventsUntil(chapter.failures, cursor).length
    const delays = backoffDelaysText(context)
    const label = phrases.t(delays === '' ? 'repeat.relaunched' : 'repeat.retries', { count, delays })
    return { id: `${chapter.id}/retries`, count, label }
  }
  // `tooManyRows`: the label counts the hidden events ("3 more"), while `count` includes the shown one.
  const label = phrases.t('repeat.more', { count: plan.folded.length })
  return { id: `${chapter.id}/${plan.id}`, count: plan.folded.length + 1, label }
}

/** The row of an offer and the row of its answer share the offer's frame. */
function frameOfUnusedOffers(context: RowContext, allPlans: readonly RowPlan[]): OverviewRow['repeat'] {
  const { phrases, chapter, plan, firstEvent } = context
  const isSameRound = ({ round }: ChapterEvent): boolean => round === firstEvent.round
  const offerPlan = allPlans.find(({ kind, events }) => kind === 'offer' && events.some(isSameRound)) ?? plan
  // The first offer and 3 repetitions make "4 times", even while the last decline is still to come.
  const count = Math.max(offerPlan.folded.length, plan.folded.length) + 1
  const id = `${chapter.id}/${offerPlan.id}`
  const filterEndMs = awaitedFilterEndMs(context, offerPlan)
  if (filterEndMs === null) return { id, count, label: phrases.t('repeat.times', { count }) }
  return { id, count, label: phrases.t('repeat.due', { count, at: phrases.timestamp(filterEndMs) }) }
}

/** When the filter of the last decline expires; null unless the chapter's app or job still waits for that. */
function awaitedFilterEndMs(context: OverviewContext, offerPlan: RowPlan): number | null {
  const { scan, cursor, chapter } = context
  const hasNextChapterBegun = chapter.nextAt(cursor) !== null
  const lastRound = offerPlan.folded.at(-1)?.round
  const declineOrdinal = lastRound && ordinalsUntil(lastRound.declines, cursor).at(-1)
  if (declineOrdinal === undefined || !chapter.workload || hasNextChapterBegun) return null
  const isOfferLastEvent = eventsUntil(chapter.events, cursor).at(-1)?.kind === 'offer'
  const filterEndMs = scan.timeOf(declineOrdinal) + refuseMs(context, declineOrdinal)
  return isOfferLastEvent && filterEndMs > scan.timeOf(cursor) ? filterEndMs : null
}
