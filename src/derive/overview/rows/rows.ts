/**
 * Builds the sequence diagram of an Overview chapter (one cause and its outcome) up to the playback position, `cursor`.
 * `planRows` groups the chapter's events into rows. Here each row gets its texts, its arrows (`hops`), the count of its
 * repetitions, and its stop: the trace record at which it is complete.
 *
 * An ordinal is the index of a trace record. A round is one offers message and its answers.
 */
import type { Owner } from '../../trace/owners.ts'
import type { Caption, OverviewArrow, OverviewRow } from '../chapter.ts'
import { isContested, ordinalsUntil, type OverviewContext, tasksOf } from '../context.ts'
import { topicOwner, truncateCaption, unique } from '../phrases.ts'
import { isKind } from '../scan/eventKinds.ts'
import type { ChapterEvent, ChapterLog } from '../scan/types.ts'
import { withStops } from './arrivals.ts'
import { arrowsOf, hideUnorderedStepNumbers } from './arrows.ts'
import { describeRow } from './describeRow.ts'
import { planRows, type RowPlan } from './plan.ts'
import { repeatOf } from './repeats.ts'
import type { RowContext } from './rowTexts.ts'

/** The framework and app in whose colour a row is drawn; null for a neutral row. */
function ownerOfRow({ chapter: { topic }, tasks, firstEvent: { round }, kind }: RowContext): Owner | null {
  const [task] = tasks
  if (task) {
    const isOneApp = task.app !== '' && tasks.every(({ app }) => app === task.app)
    return { framework: task.framework, app: isOneApp ? task.app : null }
  }
  // Offers go to the framework, not to the chapter's app or job (`topic`).
  if (topic) return isKind(kind, 'offer', 'decline', 'round', 'timeout') ? null : topicOwner(topic)
  return round && isContested(round) ? { framework: round.framework, app: null } : null
}

/** The ordinals of the records that an event stands for. */
function recordsOfEvent({ ordinal, messages, kind, round }: ChapterEvent, cursor: number): readonly number[] {
  // These two notes are about earlier records: the allocator's run, and the offer that the scheduler has held.
  if (round && kind === 'compare') return [round.allocationOrdinal]
  if (round && kind === 'kept') return [round.sentOrdinal]
  return messages.length > 0 ? ordinalsUntil(messages, cursor) : [ordinal]
}

function shapeOf({ kind, firstEvent }: RowContext, hops: readonly OverviewArrow[]): OverviewRow['shape'] {
  if (hops.length === 0) return 'note'
  if (kind === 'decline') return 'decline'
  return firstEvent.status ? 'status' : 'message'
}

function captionOfLostMessage({ phrases, kind }: RowContext, caption: Caption): Caption {
  const alreadyTellsOfLoss = isKind(kind, 'lost', 'ping', 'probe', 'readinessProbe')
  return alreadyTellsOfLoss
    ? caption
    : { ...caption, sentences: [phrases.t('tell.neverArrives'), ...caption.sentences] }
}

/** Usually one row. An offer may be split into a row per agent, of which the last keeps the plan's id. */
function rowsOfPlan(context: RowContext, allPlans: readonly RowPlan[], stop: number): readonly OverviewRow[] {
  const { phrases, cursor, chapter, plan, tasks } = context
  const hops = arrowsOf(context, chapter, plan)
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
    ...texts.allocatorOrder,
    id: k === all.length - 1 ? id : `${id}/${k}`,
    label: texts.label,
    shortLabel: phrases.truncateLabel(texts.shortLabel || texts.label),
    lane: shared.shape === 'note' ? (texts.lane ?? 'master') : null,
    isTrouble: texts.isTrouble || isLost,
    agents: unique(texts.agents ?? tasks.map(({ agent }) => agent)),
    caption: truncateCaption(isLost ? captionOfLostMessage(context, texts.caption) : texts.caption),
  }))
}

/**
 * Returns the rows in the order of their stops. Incomplete rows have the stop Infinity, and come last. `finalStops` has
 * the stops by row id as the whole trace shows them, so that a row which will gain more events counts as incomplete.
 */
export function buildChapterRows(
  context: OverviewContext,
  chapter: ChapterLog,
  finalStops: ReadonlyMap<string, number>,
): readonly OverviewRow[] {
  const { scan, cursor } = context
  const plans = planRows(scan, chapter, cursor)
  const rows = withStops(scan, plans).flatMap(({ plan, stop }) => {
    // A row has no final stop if it later turns out to be a repetition of another row.
    const finalStop = finalStops.get(plan.id) ?? stop
    const { kind, events } = plan
    const rowContext = { ...context, chapter, plan, kind, firstEvent: events[0], tasks: unique(tasksOf(events)) }
    return rowsOfPlan(rowContext, plans, finalStop <= cursor ? finalStop : Infinity)
  })
  rows.sort((a, b) => (a.stop === b.stop ? 0 : a.stop - b.stop))
  return hideUnorderedStepNumbers(rows, chapter)
}
