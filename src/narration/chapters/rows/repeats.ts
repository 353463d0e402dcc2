/**
 * Labels the loop frame around repeating rows in the sequence diagram of an Overview chapter (one episode of a run).
 * If an offer is made and declined four times, the diagram shows only the first round (an offer and its answer):
 *
 *     ┌ 4 times ─────────────┐
 *     │ ◀───── offer ─────── │    Each row has a `RowPlan`. Its `events` are those that the row shows,
 *     │ ────── decline ────▶ │    and its `folded` events are the three hidden repetitions.
 *     └──────────────────────┘
 *
 * An ordinal is the index of a trace record, and `cursor` is the ordinal of the playback position.
 */
import { max, range, rollup, sum } from 'd3'
import { type FilterPeriod, filterOfDecline } from '#facts/history/filters.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import type { OverviewRow } from '../chapter.ts'
import { eventsUntil, ordinalsUntil, tasksOf } from '#facts/history/steps.ts'
import type { OverviewContext } from '../context.ts'
import { endCauseOf } from '../facts.ts'
import { instanceCount } from '#facts/history/census.ts'
import type { ChapterEvent } from '../scan/types.ts'
import { backoffDelaysText } from './crashLoop.ts'
import type { RowPlan } from './plan.ts'
import type { RowContext } from './rowTexts.ts'
import { PARALLEL_MS } from './sharingRules.ts'

/** Counts the failures of a crash loop, and lists the backoff delays between them. An exit with 0 is no failure. */
function retriesLabel(context: RowContext): string {
  const { phrases, chapter, cursor } = context
  const ends = eventsUntil(chapter.failures, cursor)
  const count = ends.length
  const delays = backoffDelaysText(context)
  if (ends.some(({ task }) => endCauseOf(task, cursor) !== 'finished'))
    return phrases.t(delays === '' ? 'repeat.relaunched' : 'repeat.retries', { count, delays })
  const times = phrases.t('brief.finishes', { count })
  return delays === '' ? times : phrases.t('repeat.withDelays', { times, delays })
}

/** The frame of the row `context.plan`; null if the row does not repeat. Rows that get the same `id` share a frame. */
export function loopFrameOf(context: RowContext, allPlans: readonly RowPlan[]): OverviewRow['repeat'] {
  const { phrases, cursor, chapter, plan } = context
  if (plan.foldReason === null) return null
  if (plan.foldReason === 'unusedOffers') return frameOfUnusedOffers(context, allPlans)
  if (plan.foldReason === 'failedRetries') {
    const count = eventsUntil(chapter.failures, cursor).length
    const label = retriesLabel(context)
    return { id: `${chapter.id}/retries`, count, label }
  }
  // The events were folded only to keep the diagram short. The label says "3 more", while `count` is the total, 4.
  const sizes = foldedBatchSizes(context)
  // The label of a backoff has no number of events that its repetitions could differ from.
  const isUneven = plan.kind !== 'backoff' && sizes.some((size) => size !== plan.events.length)
  const label = isUneven
    ? phrases.t('repeat.uneven', { count: instanceCount(tasksOf(plan.folded)) || plan.folded.length })
    : phrases.t('repeat.more', { count: sizes.length })
  return {
    id: `${chapter.id}/${plan.id}`,
    count: sizes.length + 1,
    label,
    ...(isUneven && { isUneven, isPerAgent: isCountedPerAgent(context) }),
  }
}

/** Each agent is pinged, and retries, on its own clock. */
const isCountedPerAgent = ({ kind, chapter }: RowContext): boolean =>
  kind === 'ping' || (kind === 'reregister' && chapter.isHostGroup)

/** A row such as "launch /web × 15" has several events, so it takes a whole batch of events to repeat it once. */
function foldedBatchSizes(context: RowContext): readonly number[] {
  const { scan, plan } = context
  if (isCountedPerAgent(context)) {
    const counts = [
      ...rollup(
        plan.folded,
        ({ length }) => length,
        ({ subject }) => subject,
      ).values(),
    ]
    return range(max(counts) ?? 0).map((round) => sum(counts, (count) => Number(count > round)))
  }
  const sizes: number[] = []
  let lastMs = -Infinity
  for (const { ordinal } of plan.folded) {
    const isSameBatch = plan.events.length > 1 && scan.timeOf(ordinal) - lastMs <= PARALLEL_MS
    sizes.push(isSameBatch ? (sizes.pop() ?? 0) + 1 : 1)
    lastMs = scan.timeOf(ordinal)
  }
  return sizes
}

/** In a large round, the messages of all frameworks in one allocation count once. */
function repetitionsOf({ chapter }: OverviewContext, { folded }: RowPlan): number {
  return chapter.isLargeRound ? new Set(folded.map(({ round }) => round?.allocation)).size : folded.length
}

/** The row is an offer or its answer. Both get the id of the offer's row, if any, so that they share a frame. */
function frameOfUnusedOffers(context: RowContext, allPlans: readonly RowPlan[]): OverviewRow['repeat'] {
  const { phrases, chapter, plan, firstEvent } = context
  const isSameRound = ({ round }: ChapterEvent): boolean => round === firstEvent.round
  const offerPlan = allPlans.find(({ kind, events }) => kind === 'offer' && events.some(isSameRound)) ?? plan
  // The answer's row lags behind while the last offer is unanswered, so we take the higher number of repetitions.
  const count = Math.max(repetitionsOf(context, offerPlan), repetitionsOf(context, plan)) + 1
  const id = `${chapter.id}/${offerPlan.id}`
  const filterEndMs = awaitedFilterEndMs(context, offerPlan)
  if (filterEndMs === null) return { id, count, label: phrases.t('repeat.times', { count }) }
  const previous = offerPlan.folded.at(-2) ?? offerPlan.events[0]
  const wasRevived = filterOfRound(context, previous)?.endAt(offerPlan.folded.at(-1)?.ordinal ?? 0)?.how === 'revived'
  return {
    id,
    count,
    dueMs: filterEndMs,
    label: phrases.t(wasRevived ? 'repeat.revived' : 'repeat.due', { count, at: phrases.timestamp(filterEndMs) }),
  }
}

/** The filter of a round's last decline. */
function filterOfRound({ scan, cursor }: OverviewContext, offer: ChapterEvent | undefined): FilterPeriod | null {
  const decline = ordinalsUntil(offer?.round?.declines ?? [], cursor).at(-1)
  const filter = decline === undefined ? null : filterOfDecline(runIndex(scan.trace, scan.scenario), decline, cursor)
  return filter === 'none' ? null : filter
}

/** When the last decline's filter expires. Null if it has ended, or if no app or job is waiting. */
function awaitedFilterEndMs(context: OverviewContext, offerPlan: RowPlan): number | null {
  const { cursor, chapter } = context
  if (!chapter.workload || chapter.nextChapterAt(cursor) !== null) return null
  // A decline is part of its offer's event. So any later event, such as a launch, means that the loop is over.
  const isStillLooping = eventsUntil(chapter.events, cursor).at(-1)?.kind === 'offer'
  const filter = isStillLooping && filterOfRound(context, offerPlan.folded.at(-1))
  return filter && !filter.endAt(cursor) ? filter.untilMs : null
}
