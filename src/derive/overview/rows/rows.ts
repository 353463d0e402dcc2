/**
 * Builds the sequence diagram of an Overview chapter (one cause and its outcome) up to the playback position, `cursor`.
 * `planRows` groups the chapter's events into rows. Here each row gets its texts, its arrows (`hops`), the count of its
 * repetitions, and its stop: the trace record at which it is complete.
 *
 * An ordinal is the index of a trace record. A round is one offers message and its answers.
 */
import type { Owner } from '../../trace/owners.ts'
import type { Caption, LaneId, OverviewArrow, OverviewRow } from '../chapter.ts'
import { eventsUntil, nextChapterAt, ordinalsUntil, type OverviewContext, tasksOf } from '../context.ts'
import { topicOwner, truncateCaption, unique } from '../phrases.ts'
import { EVENT_TRAITS, isKind } from '../scan/eventKinds.ts'
import type { ChapterEvent } from '../scan/types.ts'
import { stopsOfChapter, withStops } from '../stops.ts'
import { arrowsOf, hideUnorderedStepNumbers } from './arrows.ts'
import { backoffDelaysText } from './crashLoop.ts'
import { refuseMs } from './declines.ts'
import { describeRow } from './describeRow.ts'
import { planRows, type RowPlan } from './plan.ts'
import type { RowContext } from './rowTexts.ts'

/** The framework and app in whose colour a row is drawn; null for a neutral row. */
function ownerOfRow({ chapter: { topic }, tasks, firstEvent: { round }, kind }: RowContext): Owner | null {
  const [task] = tasks
  if (task) {
    const isOneApp = task.app !== '' && tasks.every(({ app }) => app === task.app)
    return { framework: task.framework, app: isOneApp ? task.app : null }
  }
  // Offers, and the wait for their next `round`, concern the framework and not the chapter's app or job (`topic`).
  if (topic) return isKind(kind, 'offer', 'decline', 'round', 'timeout') ? null : topicOwner(topic)
  // Colours tell offers apart only if several frameworks compete for them.
  return round?.isContested ? { framework: round.framework, app: null } : null
}

/** The ordinals of the records that an event stands for. */
function recordsOfEvent({ ordinal, messages, kind, round }: ChapterEvent, cursor: number): readonly number[] {
  // Two notes are about earlier records: the allocator compared shares, or the scheduler kept an offer for later.
  if (round && kind === 'compare') return [round.allocationOrdinal]
  if (round && kind === 'kept') return [round.sentOrdinal]
  return messages.length > 0 ? ordinalsUntil(messages, cursor) : [ordinal]
}

function shapeOf({ kind, firstEvent }: RowContext, hops: readonly OverviewArrow[]): OverviewRow['shape'] {
  if (hops.length === 0) return 'note'
  if (kind === 'decline') return 'decline'
  return firstEvent.status ? 'status' : 'message'
}

/** The lifeline on which a row without an arrow stands. */
function noteLane({ kind, chapter: { topic }, firstEvent: { round, task, subject } }: RowContext): LaneId {
  const { lane = 'master' } = EVENT_TRAITS[kind]
  // A scheduler's event without an offer, a task or an app has the framework itself as its `subject`.
  const framework = (round ?? task ?? topic)?.framework ?? subject
  return lane === 'scheduler' ? `framework:${framework}` : lane
}

function captionOfLostMessage({ phrases, kind }: RowContext, caption: Caption): Caption {
  const alreadyTellsOfLoss = isKind(kind, 'lost', 'ping', 'probe', 'readinessProbe')
  return alreadyTellsOfLoss
    ? caption
    : { ...caption, sentences: [phrases.t('tell.neverArrives'), ...caption.sentences] }
}

/** When the filter of the last decline expires; null unless the chapter's app or job (`topic`) still waits for that. */
function awaitedFilterEndMs(context: OverviewContext, offerPlan: RowPlan): number | null {
  const { scan, cursor, chapter } = context
  const lastDecline = ordinalsUntil(offerPlan.folded.at(-1)?.round?.declines ?? [], cursor).at(-1)
  if (lastDecline === undefined || !chapter.topic || nextChapterAt(chapter, cursor)) return null
  const endsWithOffer = eventsUntil(chapter.events, cursor).at(-1)?.kind === 'offer'
  const filterEndMs = scan.timeOf(lastDecline) + refuseMs(context, lastDecline)
  return endsWithOffer && filterEndMs > scan.timeOf(cursor) ? filterEndMs : null
}

/** Labels the repetitions that a row only counts (its `folded` events). Rows with the same `id` share a loop frame. */
function repeatOf(context: RowContext, allPlans: readonly RowPlan[]): OverviewRow['repeat'] {
  const { phrases, cursor, chapter, plan, firstEvent } = context
  switch (plan.foldReason) {
    case null:
      return null
    case 'failedRetries': {
      const count = eventsUntil(chapter.failures, cursor).length
      const delays = backoffDelaysText(context)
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
      const offerPlan = allPlans.find(({ kind, events }) => kind === 'offer' && events.some(isSameRound)) ?? plan
      // The first offer and 3 repetitions make "4 times", even while the last decline is still to come.
      const count = Math.max(offerPlan.folded.length, plan.folded.length) + 1
      const filterEndMs = awaitedFilterEndMs(context, offerPlan)
      const label =
        filterEndMs === null
          ? phrases.t('repeat.times', { count })
          : phrases.t('repeat.due', { count, at: phrases.timestamp(filterEndMs) })
      return { id: `${chapter.id}/${offerPlan.id}`, count, label }
    }
  }
}

/** Usually one row. An offer may be split into a row per agent, of which the last keeps the plan's id. */
function rowsOfPlan(context: RowContext, allPlans: readonly RowPlan[], stop: number): readonly OverviewRow[] {
  const { phrases, cursor, chapter, plan, tasks } = context
  const hops = arrowsOf(context)
  const isLost = hops.some(({ fate }) => fate === 'lost')
  const records = [...plan.events, ...plan.folded].flatMap((event) => recordsOfEvent(event, cursor))
  const shared = {
    shape: shapeOf(context, hops),
    hops,
    stop,
    owner: ownerOfRow(context),
    tasks: tasks.map(({ id }) => id),
    records: unique(records).sort((a, b) => a - b),
    repeat: repeatOf(context, allPlans),
  }
  const id = `${chapter.id}/${plan.id}`
  return describeRow(context).map((texts, k, all) => ({
    ...shared,
    ...texts.allocatorOrder, // `stage` and `order`
    id: k === all.length - 1 ? id : `${id}/${k}`,
    label: texts.label,
    shortLabel: phrases.truncateLabel(texts.shortLabel || texts.label),
    lane: shared.shape === 'note' ? (texts.lane ?? noteLane(context)) : null,
    isTrouble: texts.isTrouble || EVENT_TRAITS[plan.kind].isTrouble || isLost,
    agents: unique(texts.agents ?? tasks.map(({ agent }) => agent)),
    caption: truncateCaption(isLost ? captionOfLostMessage(context, texts.caption) : texts.caption),
  }))
}

/** Returns the rows in the order of their stops. Incomplete rows have the stop Infinity, and come last. */
export function buildChapterRows(context: OverviewContext): readonly OverviewRow[] {
  const { scan, cursor, chapter } = context
  // These are the stops as the whole trace shows them, so that a row which will gain more events counts as incomplete.
  const finalStops = stopsOfChapter(scan, chapter).byRow
  const plans = planRows(scan, chapter, cursor)
  const rows = withStops(scan, plans).flatMap(({ plan, stop }) => {
    // A row has no final stop if it later turns out to be a repetition of another row.
    const finalStop = finalStops.get(plan.id) ?? stop
    const { kind, events } = plan
    const rowContext = { ...context, plan, kind, firstEvent: events[0], tasks: unique(tasksOf(events)) }
    return rowsOfPlan(rowContext, plans, finalStop <= cursor ? finalStop : Infinity)
  })
  rows.sort((a, b) => (a.stop === b.stop ? 0 : a.stop - b.stop)) // Infinity minus Infinity would be NaN.
  return hideUnorderedStepNumbers(rows, chapter)
}
