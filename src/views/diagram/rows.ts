/**
 * Builds the rows of the detailed sequence diagram. A `RowList` has already decided which events get a row, and this
 * file adds what is drawn. There are four kinds of row:
 *
 *     message   |── TASK_RUNNING ──▶| running    an arrow for each hop, and a mark for the receiver's new state
 *     event     | timer fires       |            a timer, a user's action or a broken connection, on one lane
 *     pause     ········ 5 s ········            time passes
 *     fold      [    12 messages    ]            repeated events; once opened, it is a heading above their rows
 *
 * Trace records are passed by index (ordinal), and `cursor` is the playback position. A message has two records: `sent`
 * and its arrival or loss. An event is a record that is given a row: that arrival or loss, a timer or an action. A
 * row's `records` are its events, but with `sent` for a message. The Next button stops at the row's `completeOrdinal`.
 */
import { RECORD } from '#model/trace/records.ts'
import { arrowOf, finishedArrows } from './arrows.ts'
import { DEPTH } from '#facts/records/depths.ts'
import { effectsOf } from '#facts/records/effects.ts'
import { eventLabel, foldLabel, pauseLabel } from './eventLabels.ts'
import { hasOutlivedSender } from '#facts/history/inFlight.ts'
import type { LabelContext } from './labels.ts'
import { labelAndOwner, withAgentIfLaneIsShared } from './rowLabels.ts'
import { type AsideLine, RowList } from './rowList.ts'
import { chooseStateMarks, MINOR_RANK } from './stateMarks.ts'
import { knownInstances } from '#facts/records/instances.ts'
import type { DiagramRow, StateMark } from './types.ts'
import { Visibility } from './visibility.ts'

export interface RowContext extends LabelContext {
  readonly list: RowList
  /** The record after the last one that the list covers. */
  readonly end: number
  /** Records that the user or a lesson asked to see. Their state changes are marked in preference to others. */
  readonly revealed: readonly number[]
  readonly hidesStepNumbers?: boolean
}

const ROW_DEFAULTS = { hops: [], lane: null, owner: null, isTrouble: false, records: [], repeat: null } as const
/** A fold can be very long, so it is described by a sample: its first events. */
const FOLD_SAMPLE_SIZE = 60

/** Builds the row with this index as it looks at the cursor. Its first event must not be after the cursor. */
export function buildRow(context: RowContext, rowIndex: number): DiagramRow {
  const { run, list, cursor, end } = context
  const kind = list.kinds[rowIndex]
  if (kind === 'pause') return pauseRow(context, rowIndex)
  const lastShown = Math.min(cursor, end - 1)
  const first = list.firstEventOf(rowIndex)
  const aside = kind === 'events' ? undefined : list.asideLines.get(first)
  if (aside) return asideRow(context, aside, /* isOpen */ kind === 'foldHeading')
  if (kind === 'foldHeading')
    return foldRow(context, list.eventsOfOpenFold(rowIndex, lastShown), { completeOrdinal: first, isOpen: true })
  const events = list.eventsOf(rowIndex, lastShown)
  const completeOrdinal = list.nextButtonStopOf(rowIndex, end)
  const isSingleFollowUp = events.length === 1 && list.isFollowUp(first)
  if (kind === 'fold' && !isSingleFollowUp) return foldRow(context, events, { completeOrdinal, isOpen: false })
  if (run.isMessage(first)) return messageRow(context, [...events], completeOrdinal)
  return eventRow(context, first, completeOrdinal)
}

/** Builds the row of an event that has none in the list. */
export function extraRow(context: RowContext, event: number): DiagramRow {
  const { run, cursor } = context
  return run.isMessage(event) ? messageRow(context, [event], cursor) : eventRow(context, event, cursor)
}

/** Builds a row for the least detailed diagram, which has no `RowList`, from a sent message, a timer or a restart. */
export function standaloneRow(labelContext: LabelContext, record: number): DiagramRow {
  const { run, cursor } = labelContext
  // The functions below ask `list.visibility` for the lanes and the zoom level, so an empty, unfiltered list will do.
  const unfiltered = new Visibility(run, DEPTH.messages, /* hiddenLanes */ [], /* followFilter */ null)
  const context = { ...labelContext, list: new RowList(unfiltered, record), end: Infinity, revealed: [] }
  if (!run.isMessage(record)) return eventRow(context, record, /* completeOrdinal */ record)
  if (!run.hasEndedBy(record, cursor)) return inFlightRow(context, record)
  const arrivalOrLoss = run.arrivalOrLossOf(record)
  return messageRow(context, [arrivalOrLoss], /* completeOrdinal */ arrivalOrLoss)
}

/** `events`: the message's arrival or loss; for a relayed status update, one for each hop. */
function messageRow(context: RowContext, events: readonly number[], completeOrdinal: number): DiagramRow {
  const { run, words } = context
  const first = events[0] as number
  const isLost = run.trace.type[first] === RECORD.lost
  // The second copy of a duplicated message has no `sent` record of its own, so its row lists its arrival.
  const isCopy = (event: number): boolean => run.arrivalOrLossOf(run.sentRecordOf(event)) !== event
  const hops = finishedArrows(context, events)
  const row = {
    ...senderRemark(context, events),
    ...messageFields(context, run.sentRecordOf(first), isLost ? null : first),
    id: rowId(first),
    hops,
    records: events.map((event) => (isCopy(event) ? event : run.sentRecordOf(event))),
    completeOrdinal,
    marks: events.flatMap((event, i) => (hops[i]?.fate === 'arrived' ? marksAt(context, event, hops[i].to) : [])),
    atMs: run.timeOf(events.at(-1) as number),
  }
  if (isLost) return { ...row, isTrouble: true, remark: lossRemark(context, first) }
  return isCopy(first) ? { ...row, remark: words.t('duplicate') } : row
}

export function inFlightRow(context: RowContext, sent: number): DiagramRow {
  // The simulation may be ahead of the playback. The row then takes the id that it will have once it has arrived.
  const arrivalOrLoss = context.run.arrivalOrLossOf(sent)
  const isSimulated = arrivalOrLoss >= 0
  const id = rowId(isSimulated ? arrivalOrLoss : sent)
  const hops = [arrowOf(context, sent, 'sent')]
  const fields = { ...senderRemark(context, [sent]), ...messageFields(context, sent, null) }
  return { ...fields, id, hops, records: [sent], completeOrdinal: Infinity, marks: [] }
}

/** The row of a timer, an action or a broken connection. */
function eventRow(context: RowContext, event: number, completeOrdinal: number): DiagramRow {
  const { run, list } = context
  const [participant] = list.visibility.participantsOf(event)
  const lane = participant ? list.visibility.laneOf(participant) : null
  return {
    ...ROW_DEFAULTS,
    ...withAgentIfLaneIsShared(context, event, asLongAndShortLabel(eventLabel(context, event))),
    id: rowId(event),
    shape: run.trace.type[event] === RECORD.timer ? 'timer' : 'note',
    lane,
    owner: knownInstances(run.trace).byId.get(participant?.instance ?? '')?.owner ?? null,
    isTrouble: run.trace.type[event] === RECORD.exited, // A connection has broken.
    records: [event],
    completeOrdinal,
    atMs: run.timeOf(event),
    marks: marksAt(context, event, lane),
  }
}

function pauseRow(context: RowContext, rowIndex: number): DiagramRow {
  const { run, words, list } = context
  const [previous, next] = [list.eventAbove(rowIndex), list.firstEventOf(rowIndex)]
  const duration = words.duration(run.timeOf(next) - run.timeOf(previous))
  return { ...labelledPause(`pause-${next}`, pauseLabel(context, next, duration), next), shortLabel: duration }
}

function asideRow(context: RowContext, { kind, events }: AsideLine, isOpen: boolean): DiagramRow {
  const { run, words, list, cursor } = context
  const first = events[0] as number
  const past = Int32Array.from(events).filter((event) => event <= cursor)
  return {
    ...foldRow(context, past, { completeOrdinal: first, isOpen }),
    ...asLongAndShortLabel(words.maybe(`aside.${kind}`, { count: past.length }, kind)),
    id: `fold-${first}`,
    lane: list.visibility.laneOf(run.from(first)),
    fold: { ordinal: first, isOpen, isAside: true },
  }
}

function foldRow(
  context: RowContext,
  events: Int32Array,
  { completeOrdinal, isOpen }: { completeOrdinal: number; isOpen: boolean },
): DiagramRow {
  const { run } = context
  const { type } = run.trace
  const [first, last] = [events[0] as number, events.at(-1) as number]
  const sample = [...events.subarray(0, FOLD_SAMPLE_SIZE)]
  const messageCount = events.reduce((sum, event) => sum + Number(type[event] !== RECORD.timer), 0)
  const count = messageCount > 0 ? messageCount : events.length // Timers count only in a fold without messages.
  return {
    ...ROW_DEFAULTS,
    ...asLongAndShortLabel(foldLabel(context, sample, count, run.timeOf(last) - run.timeOf(first))),
    id: isOpen ? `fold-${first}` : rowId(first),
    shape: 'fold',
    isTrouble: sample.some((event) => type[event] === RECORD.lost),
    // The records of an open fold belong to the rows below its heading.
    records: isOpen ? [] : sample.map((event) => (run.isMessage(event) ? run.sentRecordOf(event) : event)),
    completeOrdinal,
    atMs: run.timeOf(first),
    fold: { ordinal: first, isOpen },
  }
}

/** Without it, a message would seem to leave a component that is down. */
function senderRemark({ run, words, cursor }: RowContext, records: readonly number[]) {
  const isSenderDown = records.some((record) => hasOutlivedSender(run.trace, run.sentRecordOf(record), cursor))
  return isSenderDown && { remark: words.t('alreadySent') }
}

/** The fields that arrived, lost and in-flight messages share. The remark is the text after the label. */
function messageFields(context: RowContext, sent: number, arrival: number | null) {
  const { run, words } = context
  const { kind } = run.messageTypeOf(sent)
  const delayMs = run.delayMsOf(sent)
  return {
    ...ROW_DEFAULTS,
    ...labelAndOwner(context, sent, arrival),
    isTrouble: kind === 'fault',
    ...(delayMs > 0 && { remark: words.t('delayed', { span: words.duration(delayMs) }) }),
  }
}

export function rowId(event: number): string {
  return `row-${event}`
}

const asLongAndShortLabel = (label: string) => ({ label, shortLabel: label })

/** The mark of the most important state change that `event` has caused on `lane` up to the cursor, if any. */
function marksAt(context: RowContext, event: number, lane: string | null): readonly StateMark[] {
  const { run, words, cursor, revealed } = context
  const { visibility } = context.list
  const stateChanges = effectsOf(run, event, visibility.depth).states.filter((change) => change <= cursor)
  return chooseStateMarks(run, words, stateChanges, {
    // Null means no mark: the state machine is on another lane, or the user's filters hide it.
    laneOf: (machine) => (visibility.laneOf(machine) === lane && visibility.showsStatesOf(machine) ? lane : null),
    minRank: MINOR_RANK,
    preferred: revealed,
  })
}

function lossRemark({ run, words }: RowContext, loss: number): string {
  const { why } = run.trace.body(loss) as { readonly why: string }
  if (why === 'lost by an action') return words.t('lost')
  return words.t('lostWhy', { why: words.maybe(`lost.${why}`, {}, why) })
}

/** Returns a row that is only a dotted line across the diagram, with a text. */
export function labelledPause(id: string, label: string, completeOrdinal: number): DiagramRow {
  return { ...ROW_DEFAULTS, ...asLongAndShortLabel(label), id, shape: 'pause', completeOrdinal }
}
