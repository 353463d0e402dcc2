/**
 * Builds the visible rows of the sequence diagram from a `RowList`, the index of one chapter (an episode of the run).
 * Lane: a lifeline. Hop: one arrow. Mark: a state change shown on a lane. Fold: collapsed repetitions. `sent`, `event`,
 * `cursor` and `stop` are indexes of trace records: a message's sending; its arrival or loss (or a timer, an action);
 * the user's position; and where the Next button lands for the row.
 */
import { getOrAdd } from '#base/collections.ts'
import { RECORD } from '#model/trace/records.ts'
import { effectsOf } from './effects.ts'
import { eventLabel, foldLabel, pauseLabel } from './eventLabels.ts'
import { type LabelContext, messageLabel } from './labels.ts'
import { isClientEvent } from './repetitions.ts'
import { ROW_KIND, type RowList } from './rowList.ts'
import { chooseStateMarks } from './stateMarks.ts'
import { instanceIndexOf, ownerOfMessage } from './followFilter.ts'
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
/** Maximum number of a fold's events that are read for its label. */
const FOLD_SAMPLE = 60
/** Number of events before and after a message that are searched for a message that crosses it. */
const CROSSING_SEARCH_RADIUS = 8

export function rowId(event: number): string {
  return `row-${event}`
}

type Labels = Pick<DiagramRow, 'label' | 'shortLabel'>

function sameLabels(label: string): Labels {
  return { label, shortLabel: label }
}

/** Adds the agent's name to the labels if the row is on the lane `agents`, which many agents share. */
function withAgent({ list, words }: RowContext, event: number, { label, shortLabel }: Labels): Labels {
  const gloss = list.participantsOf(event).find((part) => list.laneOf(part) === 'agents')?.program
  const withAgentName = (name: string): string => (gloss === undefined ? name : words.t('glossed', { name, gloss }))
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
  const hasSeveralInstances = instanceIndexOf(run.trace).byId.size > 1
  const key = [sent, event, offerTimeKey, words.lang, words.hidesCauses, dialect, appCount, hasSeveralInstances].join()
  return getOrAdd(cache, key, () => ({
    ...withAgent(context, sent, messageLabel(context, sent, event)),
    owner: ownerOfMessage(run, sent),
  }))
}

/** The mark of the most important state change that `event` has caused on `lane` up to the cursor, if any. */
function marksAt(context: RowContext, event: number, lane: string | null): readonly StateMark[] {
  const { run, words, list, cursor, revealed } = context
  const states = effectsOf(run, event, list.options.depth).states.filter((state) => state <= cursor)
  return chooseStateMarks(run, words, states, {
    laneOf: (part) => (list.laneOf(part) === lane && list.showsStatesOf(part) ? lane : null),
    minRank: 1,
    preferred: revealed,
  })
}

/**
 * Whether a message in the opposite direction was in the network at the same time as this one. An executor does not
 * wait for acknowledgements, so those race with nothing.
 */
function isCrossed({ run, list, cursor }: RowContext, event: number): boolean {
  const { at, from, to } = run.trace
  const sent = run.sentRecordOf(event)
  const k = list.events.lastAtMost(event)
  const nearbyEvents = list.events.data.subarray(
    Math.max(0, k - CROSSING_SEARCH_RADIUS),
    Math.min(list.events.length, k + CROSSING_SEARCH_RADIUS),
  )
  const isAckToExecutor = (i: number): boolean =>
    run.messageTypeOf(i).kind === 'status' && run.to(i).role === 'execdriver'
  return nearbyEvents.some((otherArrival) => {
    const other = run.sentRecordOf(otherArrival)
    if (other < 0 || otherArrival > cursor || from[other] !== to[sent] || to[other] !== from[sent]) return false
    if (isAckToExecutor(sent) || isAckToExecutor(other)) return false
    return (at[other] as number) < (at[event] as number) && (at[sent] as number) < (at[otherArrival] as number)
  })
}

/** `event` is -1 in flight. With `canSlope`, a late or crossing arrow slants down from the row where it was sent. */
function buildArrow(context: RowContext, sent: number, event: number, canSlope: boolean): DiagramHop {
  const { run, list } = context
  const outcome = run.trace.type[event] === RECORD.lost ? 'lost' : 'arrived'
  const fate = event < 0 ? 'sent' : outcome
  const isSloped =
    canSlope && fate !== 'sent' && (run.delayMsOf(sent) > 0 || (!run.isInternalCall(sent) && isCrossed(context, event)))
  // A launch's messages are numbered 1 to 12, others 0. Step 3 is a DECLINE, step 5 the offers that led to the launch.
  const step = run.trace.stepOf(sent)
  const declinesLeftoverOffer = step === 3 && run.trace.stepOf(outerCauseOf(context, sent)) === 5
  return {
    from: list.laneOf(run.from(sent)),
    to: list.laneOf(run.to(sent)),
    step: step === 0 || declinesLeftoverOffer ? null : step,
    fate,
    ...(isSloped ? { sentAfter: list.rowAt(sent) } : {}),
  }
}

/** The record that caused a message, skipping calls within one program. For a DECLINE: the arrival of the offers. */
function outerCauseOf({ run }: RowContext, sent: number): number {
  let i = run.trace.cause[sent] as number
  while (run.sentRecordOf(i) >= 0 && run.isInternalCall(i)) i = run.trace.cause[i] as number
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
  if (event >= 0 && run.arrivalOrLossOf(sent) !== event) return words.t('duplicate')
  return run.delayMsOf(sent) > 0 ? words.t('delayed', { span: words.duration(run.delayMsOf(sent)) }) : ''
}

/** The row of a message. `events`: its arrival or loss; one per hop for a relayed status update; none in flight. */
export function messageRow(context: RowContext, sent: number, events: readonly number[], stop: number): DiagramRow {
  const { run } = context
  const [event = -1] = events
  const { kind } = run.messageTypeOf(sent)
  const hops =
    event < 0
      ? [buildArrow(context, sent, -1, false)]
      : events.map((i) => buildArrow(context, run.sentRecordOf(i), i, events.length === 1))
  const remark = remarkOf(context, sent, event)
  return {
    ...ROW_DEFAULTS,
    ...labelAndOwner(context, sent, event),
    // A message in flight takes the id of its arrival, if that is simulated, so that the row keeps its id.
    id: rowId(event < 0 ? Math.max(sent, run.arrivalOrLossOf(sent)) : event),
    shape: kind === 'decline' || kind === 'status' ? kind : 'message',
    hops,
    isTrouble: kind === 'fault' || hops[0]?.fate === 'lost',
    // The second copy of a duplicated message has no `sent` record of its own.
    records:
      event < 0
        ? [sent]
        : events.map((i) => (run.arrivalOrLossOf(run.sentRecordOf(i)) === i ? run.sentRecordOf(i) : i)),
    stop,
    marks: events.flatMap((i, k) => (hops[k]?.fate === 'arrived' ? marksAt(context, i, hops[k].to) : [])),
    ...(event < 0 ? {} : { atMs: run.trace.at[event] as number }),
    ...(remark === '' ? {} : { remark }),
  }
}

/** The row of a timer, an action or a broken connection. */
export function eventRow(context: RowContext, event: number, stop: number): DiagramRow {
  const { run, list } = context
  const [part] = list.participantsOf(event)
  const lane = part ? list.laneOf(part) : null
  return {
    ...ROW_DEFAULTS,
    ...withAgent(context, event, sameLabels(eventLabel(context, event))),
    id: rowId(event),
    shape: run.trace.type[event] === RECORD.timer ? 'timer' : 'note',
    lane,
    owner: instanceIndexOf(run.trace).byId.get(part?.instance ?? '')?.owner ?? null,
    isTrouble: run.trace.type[event] === RECORD.exited,
    records: [event],
    stop,
    atMs: run.trace.at[event] as number,
    marks: marksAt(context, event, lane),
  }
}

/** Returns a row that is only a dotted line across the diagram, with a text. */
export function labelledPause(id: string, label: string, stop: number): DiagramRow {
  return { ...ROW_DEFAULTS, ...sameLabels(label), id, shape: 'pause', stop }
}

function pauseRow(context: RowContext, row: number): DiagramRow {
  const { run, words, list } = context
  const { at } = run.trace
  const k = list.starts.at(row)
  const next = list.events.at(k)
  const span = words.duration((at[next] as number) - (at[k > 0 ? list.events.at(k - 1) : list.first] as number))
  return { ...labelledPause(`pause-${next}`, span, next), label: pauseLabel(context, next, span) }
}

function foldRow(context: RowContext, events: Int32Array, isOpen: boolean, stop: number): DiagramRow {
  const { run } = context
  const { at, type } = run.trace
  const [first, last] = [events[0] as number, events.at(-1) as number]
  const sample = [...events.subarray(0, FOLD_SAMPLE)]
  // Count the messages; in a fold of timers only, count the timers.
  const count = events.reduce((sum, event) => sum + Number(type[event] !== RECORD.timer), 0) || events.length
  return {
    ...ROW_DEFAULTS,
    ...sameLabels(foldLabel(context, sample, count, (at[last] as number) - (at[first] as number))),
    id: isOpen ? `fold-${first}` : rowId(first),
    shape: 'fold',
    isTrouble: sample.some((event) => type[event] === RECORD.lost),
    records: isOpen ? [] : sample.map((event) => (run.sentRecordOf(event) < 0 ? event : run.sentRecordOf(event))),
    stop,
    atMs: at[first] as number,
    fold: { ordinal: first, count, isOpen },
  }
}

/** Builds the row with this index as it looks at the cursor. Its first event must not be after the cursor. */
export function buildRow(context: RowContext, row: number): DiagramRow {
  const { run, list, cursor, end } = context
  const kind = list.kinds.at(row)
  if (kind === ROW_KIND.pause) return pauseRow(context, row)
  const last = Math.min(cursor, end - 1)
  if (kind === ROW_KIND.heading) {
    const start = list.starts.at(row)
    const first = list.events.at(start)
    const after = list.events.lastAtMost(Math.min(last, list.foldEnds.get(first) as number)) + 1
    return foldRow(context, list.events.data.subarray(start, after), true, first)
  }
  const events = list.eventsOf(row, last)
  const stop = list.stopOf(row, end)
  const isSingleClientEvent = events.length === 1 && isClientEvent(run, events[0] as number)
  if (kind === ROW_KIND.fold && !isSingleClientEvent) return foldRow(context, events, false, stop)
  const sent = run.sentRecordOf(events[0] as number)
  return sent < 0 ? eventRow(context, events[0] as number, stop) : messageRow(context, sent, [...events], stop)
}
