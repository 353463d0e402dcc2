/**
 * Builds the rows of the detailed sequence diagram, with their labels, arrows (hops) and state changes (marks). A
 * `RowList` has already decided which events get a row: arrivals and losses of messages, timers, and user actions.
 * Trace records are passed by index: `sent` is a message's sending, and `stop` where the Next button lands for a row.
 */
import { getOrAdd } from '#base/collections.ts'
import { RECORD } from '#model/trace/records.ts'
import { DEPTH } from './depths.ts'
import { effectsOf } from './effects.ts'
import { eventLabel, foldLabel, pauseLabel } from './eventLabels.ts'
import { type LabelContext, messageLabel } from './labels.ts'
import { isClientEvent } from './repetitions.ts'
import { ROW_KIND, RowList } from './rowList.ts'
import { chooseStateMarks, MINOR_RANK } from './stateMarks.ts'
import { knownInstances, ownerOfMessage } from './followFilter.ts'
import type { DiagramHop, DiagramRow, StateMark } from './types.ts'
import { seriesIndex } from '../trace/seriesIndex.ts'

export interface RowContext extends LabelContext {
  readonly list: RowList
  /** The record after the chapter's last. */
  readonly end: number
  /** Records that the user or a lesson asked to see. Their state changes are marked in preference to others. */
  readonly revealed: readonly number[]
}

const ROW_DEFAULTS = { hops: [], lane: null, owner: null, isTrouble: false, records: [], repeat: null } as const
/** Stands for the arrival of a message in flight. */
const NOT_ARRIVED = -1
/** A fold is a row of collapsed repetitions. Maximum number of its events that are read for its label. */
const FOLD_SAMPLE = 60
/** Number of events before and after a message that are searched for a message that crosses it. */
const CROSSING_SEARCH_RADIUS = 8

/** Two of the twelve numbered steps of a launch. Messages that are no such step have the number 0. */
const STEP = { declineBeforeRequest: 3, offersForLaunch: 5 }

export function rowId(event: number): string {
  return `row-${event}`
}

type Labels = Pick<DiagramRow, 'label' | 'shortLabel'>

function sameLabels(label: string): Labels {
  return { label, shortLabel: label }
}

/** Adds the agent's name to the labels if the row is on the lane `agents`, which many agents share. */
function withAgent({ list, words }: RowContext, event: number, { label, shortLabel }: Labels): Labels {
  const agent = list.participantsOf(event).find((participant) => list.laneOf(participant) === 'agents')?.program
  const withAgentName = (name: string): string => (agent ? words.t('glossed', { name, gloss: agent }) : name)
  return { label: withAgentName(label), shortLabel: withAgentName(shortLabel) }
}

type LabelAndOwner = Labels & Pick<DiagramRow, 'owner'>

const LABEL_CACHE = new WeakMap<RowList, Map<string, LabelAndOwner>>()
const MAX_LABELS = 500

/** Cached, since a label may need to read the offers of a thousand agents. Only an offer's label changes with time. */
function labelAndOwner(context: RowContext, sent: number, event: number): LabelAndOwner {
  const { run, list, words, dialect, cursor } = context
  const cache = getOrAdd(LABEL_CACHE, list, () => new Map<string, LabelAndOwner>())
  if (cache.size > MAX_LABELS) cache.clear()
  const offerTimeKey = run.messageTypeOf(sent).kind === 'offer' ? run.trace.at[cursor] : ''
  // The request that submits an app has no owner until the trace knows that app.
  const appCount = seriesIndex(run.trace).withTopic('app').length
  const hasSeveralInstances = knownInstances(run.trace).byId.size > 1
  const key = [sent, event, offerTimeKey, words.lang, words.hidesCauses, dialect, appCount, hasSeveralInstances].join()
  const arrival = run.trace.type[event] === RECORD.delivered ? event : null
  return getOrAdd(cache, key, () => ({
    ...withAgent(context, sent, messageLabel(context, sent, arrival)),
    owner: ownerOfMessage(run, sent),
  }))
}

/** The mark of the most important state change that `event` has caused on `lane` up to the cursor, if any. */
function marksAt(context: RowContext, event: number, lane: string | null): readonly StateMark[] {
  const { run, words, list, cursor, revealed } = context
  const states = effectsOf(run, event, list.options.depth).states.filter((state) => state <= cursor)
  return chooseStateMarks(run, words, states, {
    laneOf: (participant) => (list.laneOf(participant) === lane && list.showsStatesOf(participant) ? lane : null),
    minRank: MINOR_RANK,
    preferred: revealed,
  })
}

/**
 * Whether a message in the opposite direction was in the network at the same time as this one. An executor does not
 * wait for acknowledgements, so those race with nothing.
 */
function isCrossed({ run, list, cursor }: RowContext, event: number): boolean {
  const { from, to } = run.trace
  const sent = run.sentRecordOf(event)
  const position = list.events.lastAtMost(event)
  const nearbyEvents = list.events.data.subarray(
    Math.max(0, position - CROSSING_SEARCH_RADIUS),
    Math.min(list.events.length, position + CROSSING_SEARCH_RADIUS),
  )
  const isAckToExecutor = (i: number): boolean =>
    run.messageTypeOf(i).kind === 'status' && run.to(i).role === 'execdriver'
  return nearbyEvents.some((otherArrival) => {
    const other = run.sentRecordOf(otherArrival)
    if (other < 0 || otherArrival > cursor || from[other] !== to[sent] || to[other] !== from[sent]) return false
    if (isAckToExecutor(sent) || isAckToExecutor(other)) return false
    return run.timeOf(other) < run.timeOf(event) && run.timeOf(sent) < run.timeOf(otherArrival)
  })
}

function buildArrow(context: RowContext, sent: number, event: number): DiagramHop {
  const { run, list } = context
  const outcome = run.trace.type[event] === RECORD.lost ? 'lost' : 'arrived'
  const step = run.trace.stepOf(sent)
  // Declining the offers that a launch leaves over gets no number: a 3 after a 5 would look out of order.
  const declinesLeftoverOffer =
    step === STEP.declineBeforeRequest && run.trace.stepOf(outerCauseOf(context, sent)) === STEP.offersForLaunch
  return {
    from: list.laneOf(run.from(sent)),
    to: list.laneOf(run.to(sent)),
    step: step === 0 || declinesLeftoverOffer ? null : step,
    fate: event === NOT_ARRIVED ? 'sent' : outcome,
  }
}

/** The record that caused a message, skipping calls within one program. For a DECLINE: the arrival of the offers. */
function outerCauseOf({ run }: RowContext, sent: number): number {
  let i = run.causeOf(sent)
  while (run.isMessage(i) && run.isInternalCall(i)) i = run.causeOf(i)
  return i
}

/** Returns the red text after a label: that the message was lost, duplicated or delayed. Otherwise empty. */
function remarkOf({ run, words }: RowContext, sent: number, event: number): string {
  const { trace } = run
  if (trace.type[event] === RECORD.lost) {
    const { why } = trace.body(event) as { readonly why: string }
    return why === 'lost by an action'
      ? words.t('lost')
      : words.t('lostWhy', { why: words.maybe(`lost.${why}`, {}, why) })
  }
  if (event !== NOT_ARRIVED && run.arrivalOrLossOf(sent) !== event) return words.t('duplicate')
  return run.delayMsOf(sent) > 0 ? words.t('delayed', { span: words.duration(run.delayMsOf(sent)) }) : ''
}

/** The parts that the row of a message has both in flight and after its arrival or loss (`event`). */
function messageParts(context: RowContext, sent: number, event: number) {
  const { run } = context
  const { kind } = run.messageTypeOf(sent)
  const remark = remarkOf(context, sent, event)
  return {
    ...ROW_DEFAULTS,
    ...labelAndOwner(context, sent, event),
    shape: kind === 'decline' || kind === 'status' ? kind : ('message' as const),
    isTrouble: kind === 'fault' || run.trace.type[event] === RECORD.lost,
    ...(remark === '' ? {} : { remark }),
  }
}

export function inFlightRow(context: RowContext, sent: number): DiagramRow {
  // The row takes the id of its arrival, if that is simulated, so that it keeps its id when it arrives.
  const id = rowId(Math.max(sent, context.run.arrivalOrLossOf(sent)))
  const hops = [buildArrow(context, sent, NOT_ARRIVED)]
  return { ...messageParts(context, sent, NOT_ARRIVED), id, hops, records: [sent], stop: Infinity, marks: [] }
}

/** `events`: the message's arrival or loss; for a relayed status update, one for each hop. */
function messageRow(context: RowContext, events: readonly number[], stop: number): DiagramRow {
  const { run, list } = context
  const [first = NOT_ARRIVED] = events
  const sent = run.sentRecordOf(first)
  // A single arrow that is late, or crosses another, slants down from the row where it was sent.
  const isSloped =
    events.length === 1 && (run.delayMsOf(sent) > 0 || (!run.isInternalCall(sent) && isCrossed(context, first)))
  const slope = isSloped ? { sentAfter: list.rowAt(sent) } : {}
  const hops = events.map((event) => ({ ...buildArrow(context, run.sentRecordOf(event), event), ...slope }))
  return {
    ...messageParts(context, sent, first),
    id: rowId(first),
    hops,
    // The second copy of a duplicated message has no `sent` record of its own.
    records: events.map((i) => (run.arrivalOrLossOf(run.sentRecordOf(i)) === i ? run.sentRecordOf(i) : i)),
    stop,
    marks: events.flatMap((i, k) => (hops[k]?.fate === 'arrived' ? marksAt(context, i, hops[k].to) : [])),
    atMs: run.timeOf(first),
  }
}

/** The row of a timer, an action or a broken connection. */
function eventRow(context: RowContext, event: number, stop: number): DiagramRow {
  const { run, list } = context
  const [participant] = list.participantsOf(event)
  const lane = participant ? list.laneOf(participant) : null
  return {
    ...ROW_DEFAULTS,
    ...withAgent(context, event, sameLabels(eventLabel(context, event))),
    id: rowId(event),
    shape: run.trace.type[event] === RECORD.timer ? 'timer' : 'note',
    lane,
    owner: knownInstances(run.trace).byId.get(participant?.instance ?? '')?.owner ?? null,
    isTrouble: run.trace.type[event] === RECORD.exited,
    records: [event],
    stop,
    atMs: run.timeOf(event),
    marks: marksAt(context, event, lane),
  }
}

/** Returns a row that is only a dotted line across the diagram, with a text. */
export function labelledPause(id: string, label: string, stop: number): DiagramRow {
  return { ...ROW_DEFAULTS, ...sameLabels(label), id, shape: 'pause', stop }
}

function pauseRow(context: RowContext, row: number): DiagramRow {
  const { run, words, list } = context
  const [previous, next] = [list.eventBefore(list.starts.at(row)), list.firstEventOf(row)]
  const span = words.duration(run.timeOf(next) - run.timeOf(previous))
  return { ...labelledPause(`pause-${next}`, span, next), label: pauseLabel(context, next, span) }
}

function foldRow(context: RowContext, events: Int32Array, stop: number, { isOpen = false } = {}): DiagramRow {
  const { run } = context
  const { type } = run.trace
  const [first, last] = [events[0] as number, events.at(-1) as number]
  const sample = [...events.subarray(0, FOLD_SAMPLE)]
  // Count the messages; in a fold of timers only, count the timers.
  const count = events.reduce((sum, event) => sum + Number(type[event] !== RECORD.timer), 0) || events.length
  return {
    ...ROW_DEFAULTS,
    ...sameLabels(foldLabel(context, sample, count, run.timeOf(last) - run.timeOf(first))),
    id: isOpen ? `fold-${first}` : rowId(first),
    shape: 'fold',
    isTrouble: sample.some((event) => type[event] === RECORD.lost),
    records: isOpen ? [] : sample.map((event) => (run.isMessage(event) ? run.sentRecordOf(event) : event)),
    stop,
    atMs: run.timeOf(first),
    fold: { ordinal: first, isOpen },
  }
}

/** Builds the row with this index as it looks at the cursor. Its first event must not be after the cursor. */
export function buildRow(context: RowContext, row: number): DiagramRow {
  const { run, list, cursor, end } = context
  const kind = list.kinds.at(row)
  if (kind === ROW_KIND.pause) return pauseRow(context, row)
  const last = Math.min(cursor, end - 1)
  const first = list.firstEventOf(row)
  if (kind === ROW_KIND.foldHeading) {
    const after = list.events.lastAtMost(Math.min(last, list.foldEnds.get(first) as number)) + 1
    return foldRow(context, list.events.data.subarray(list.starts.at(row), after), first, { isOpen: true })
  }
  const events = list.eventsOf(row, last)
  const stop = list.stopOf(row, end)
  const isSingleClientEvent = events.length === 1 && isClientEvent(run, first)
  if (kind === ROW_KIND.fold && !isSingleClientEvent) return foldRow(context, events, stop)
  return run.isMessage(first) ? messageRow(context, [...events], stop) : eventRow(context, first, stop)
}

/** Builds a single row for a message (by its `sent` record), a timer or a restart, at the zoom level `messages`. */
export function standaloneRow(labels: LabelContext, record: number): DiagramRow {
  const { run, cursor } = labels
  const noFilters = { followFilter: null, hiddenLanes: [], openFolds: [], revealed: new Set<number>() }
  // The list stays empty, and only assigns the lanes.
  const list = new RowList(run, record, { depth: DEPTH.messages, ...noFilters })
  const context = { ...labels, list, end: Infinity, revealed: [] }
  if (!run.isMessage(record)) return eventRow(context, record, record)
  const stop = run.arrivalOrLossOf(record)
  return run.hasEndedBy(record, cursor) ? messageRow(context, [stop], stop) : inFlightRow(context, record)
}
