/**
 * Builds the sequence diagram of one chapter of the Overview, the summary of a run. A chapter is one cause and its
 * outcome. `planRows` groups the chapter's events into plans, usually one per row. Here each row gets its texts, its
 * arrows and its colour. A row without arrows is a note.
 *
 * An ordinal is the index of a trace record, and `cursor` is that of the playback position, where the diagram ends.
 * `scan` is what we have read from the whole trace. A `round` is one message with offers, and its answers.
 */
import { sort } from 'd3'
import { hasOutlivedSender } from '#facts/history/inFlight.ts'
import type { Owner } from '#facts/trace/owners.ts'
import { type Caption, truncateCaption } from '../../text/phrases.ts'
import type { LaneId, OverviewArrow, OverviewRow } from '../chapter.ts'
import { ordinalsUntil, tasksOf } from '#facts/history/steps.ts'
import { type OverviewContext, ownerOfWorkload } from '../context.ts'
import { unique } from '#base/collections.ts'
import { EVENT_TRAITS, isKind } from '../scan/eventKinds.ts'
import type { ChapterEvent } from '../scan/types.ts'
import { rowsAndStopsOf } from '../stops.ts'
import { arrowsOf, hideUnorderedStepNumbers } from './arrows.ts'
import { completionsOf, type RowCompletion } from './completion.ts'
import { describeRow } from './describeRow.ts'
import { captionInFlight, captionWithLoss, partialLossOf } from './lostMessages.ts'
import { planRows, type RowPlan } from './plan.ts'
import { loopFrameOf } from './repeats.ts'
import type { RowContext, RowTexts } from './rowTexts.ts'
import { decisionOfRound } from './shares.ts'
import { waveHeadline } from './waves.ts'

/** The rows in the order in which their messages arrive. Rows with messages still in flight come last. */
export function buildChapterRows(context: OverviewContext): readonly OverviewRow[] {
  const { scan, cursor, chapter } = context
  const plans = planRows(scan, chapter, cursor)
  const completeOrdinals = completeOrdinalsByPlanId(context, plans)
  const stoppedOrdinals = new Map(rowsAndStopsOf(scan, chapter).rows.map((row) => [row.id, row.stoppedOrdinal]))
  const rows = sort(plans, ({ id }) => stoppedOrdinals.get(id) ?? 0).flatMap((plan) => {
    const completeOrdinal = completeOrdinals.get(plan.id) as number
    const { kind, events } = plan
    const rowContext = { ...context, plan, kind, firstEvent: events[0], tasks: unique(tasksOf(events)) }
    return rowsOfPlan(rowContext, plans, completeOrdinal <= cursor ? completeOrdinal : Infinity)
  })
  // Two rows in flight both have Infinity. Their difference is NaN, which we count as a tie.
  rows.sort((a, b) => a.completeOrdinal - b.completeOrdinal || 0)
  return hideUnorderedStepNumbers(rows, chapter)
}

/**
 * The record at which each row is complete, because all its messages have arrived. The plans know only the events up to
 * the cursor: a row for three launches would look complete after the first. So we prefer the row as it is in the whole
 * trace, and use the plan only if the whole trace has no such row.
 */
function completeOrdinalsByPlanId({ scan, chapter, cursor }: OverviewContext, plans: readonly RowPlan[]) {
  const rowsAtCursor = completionsOf(scan, chapter, plans)
  const rowsOfWholeTrace = rowsAndStopsOf(scan, chapter).rows
  // A link or a lesson can stop between a message's arrival and the reaction. It means that message's row.
  const ordinalOf = (row: RowCompletion): number => Math.max(row.arrivalOrdinal, Math.min(cursor, row.completeOrdinal))
  return new Map([...rowsAtCursor, ...rowsOfWholeTrace].map((row) => [row.id, ordinalOf(row)])) // The last wins.
}

/** Usually one row. An offer may be split into a row per agent, of which the last keeps the plan's id. */
export function rowsOfPlan(context: RowContext, allPlans: readonly RowPlan[], completeOrdinal: number): OverviewRow[] {
  const { scan, phrases, cursor, chapter, plan, tasks } = context
  const { round, update } = context.firstEvent
  const arrows = arrowsOf(context)
  const hasLostMessage = arrows.some(({ fate }) => fate === 'lost')
  const partialLoss = hasLostMessage ? partialLossOf(context) : undefined
  const isSenderDown =
    arrows.length > 0 &&
    plan.events.every(({ messages }) => messages.some((sent) => hasOutlivedSender(scan.trace, sent, cursor)))
  const captionOf = ({ caption, isTrouble }: RowTexts): Caption => {
    if (hasLostMessage) return captionWithLoss(context, caption, partialLoss)
    return isSenderDown ? captionInFlight(context, caption, isTrouble) : caption
  }
  // The row also stands for the `folded` events, which repeat its own and get no rows.
  const ownRecords = plan.events.flatMap((event) => ordinalsOfEvent(event, cursor))
  const records = ownRecords.concat(
    plan.folded.concat(plan.joined ?? []).flatMap((event) => ordinalsOfEvent(event, cursor)),
  )
  const commonFields = {
    shape: shapeOf(context, arrows),
    hops: arrows,
    completeOrdinal,
    owner: ownerOfRow(context),
    tasks: tasks.map(({ id }) => id),
    records: unique(records).sort((a, b) => a - b),
    events: {
      kind: plan.kind,
      records: ownRecords,
      ...(chapter.isLargeRound && { isLargeRound: chapter.isLargeRound }),
    },
    ...(partialLoss && { partialLoss }),
    ...(isSenderDown && { hasOutlivedSender: true as const }),
    ...(update && { taskState: update.state }),
    ...(plan.kind === 'decline' && round && { accepts: round.accepts.filter((sent) => sent <= cursor) }),
    repeat: loopFrameOf(context, allPlans), // A frame around the row that counts the folded events: "3 more".
  }
  const id = `${chapter.id}/${plan.id}`
  return describeRow(context).map((texts, index, allTexts) => ({
    ...commonFields,
    ...texts.allocatorOrder, // Adds the DRF `order` and `stage` to an offer for which frameworks compete.
    id: index === allTexts.length - 1 ? id : `${id}/${index}`,
    decision: texts.decision ?? (round && decisionOfRound(context, round, tasks[0] && [tasks[0].agent])),
    label: texts.label,
    ...(texts.isRedundant && { isRedundant: true }),
    ...(texts.downloads && { downloads: texts.downloads }),
    ...(texts.launchHeadline && !isSenderDown && { launchHeadline: texts.launchHeadline }),
    turnHeadline: isSenderDown ? undefined : (texts.turnHeadline ?? waveHeadline(context)),
    drawnSentences: hasLostMessage || isSenderDown ? undefined : texts.drawnSentences,
    drawnLabel: texts.drawnLabel,
    shortLabel: phrases.truncateLabel(texts.shortLabel || texts.drawnLabel || texts.label),
    lane: commonFields.shape === 'note' ? (texts.lane ?? noteLane(context)) : null,
    isTrouble: texts.isTrouble || EVENT_TRAITS[plan.kind].isTrouble || hasLostMessage,
    agents: unique(texts.agents ?? tasks.map(({ agent }) => agent)),
    caption: truncateCaption(captionOf(texts)),
  }))
}

/** The ordinals of the records that an event stands for. */
function ordinalsOfEvent({ ordinal, messages, kind, round }: ChapterEvent, cursor: number): readonly number[] {
  // These notes point back to the allocation or the offer that they explain.
  if (round && kind === 'shareComparison') return [round.allocation.ordinal]
  if (round && kind === 'heldOffer') return [round.sentOrdinal]
  return messages.length > 0 ? ordinalsUntil(messages, cursor) : [ordinal]
}

function shapeOf({ kind, firstEvent }: RowContext, arrows: readonly OverviewArrow[]): OverviewRow['shape'] {
  if (arrows.length === 0) return 'note'
  if (kind === 'decline') return 'decline'
  return firstEvent.update ? 'status' : 'message'
}

/** The framework and app that a row is about; null if there is no single one. */
function ownerOfRow({
  chapter: { workload, isLargeRound },
  tasks,
  firstEvent: { round },
  kind,
}: RowContext): Owner | null {
  const [task] = tasks
  if (isLargeRound && unique(tasks.map(({ framework }) => framework)).length !== 1) return null
  if (task) {
    const isOneApp = task.app !== '' && tasks.every(({ app }) => app === task.app)
    return { framework: task.framework, app: isOneApp ? task.app : null }
  }
  // In a chapter about an app or job (`workload`), offers have no owner, because they go to the whole framework.
  const isAboutOffer = isKind(kind, 'offer', 'decline', 'offerWait', 'offerTimeout', 'rescind')
  if (workload) return isAboutOffer ? null : ownerOfWorkload(workload)
  // In other chapters, an offer belongs to its framework if several frameworks compete for it.
  return round?.allocation.isContested ? { framework: round.framework, app: null } : null
}

/** The lifeline on which a row without an arrow stands. */
function noteLane({ kind, chapter: { workload }, firstEvent: { round, task, subject } }: RowContext): LaneId {
  const { lane = 'master' } = EVENT_TRAITS[kind]
  // A scheduler's event without an offer, a task or an app has the framework itself as its `subject`.
  const framework = (round ?? task ?? workload)?.framework ?? subject
  return lane === 'scheduler' ? `framework:${framework}` : lane
}
