/**
 * Finds the state changes and messages that an event caused, so that the diagram can show them in the event's row. An
 * event is a trace record that makes a component run: a message's arrival or loss, a fired timer, a broken connection,
 * a user's action or a restart. Records are passed by index. `depth` is the zoom level, from 1 (Messages) to 3 (Wire).
 *
 * At Messages, the arrival of an offer at Marathon's driver has these effects, since calls within a program are hidden:
 *
 *     ResourceOffersMessage → resourceOffers() → state "instance provisioned"
 *                                              → acceptOffers() → sent ACCEPT
 *
 * A scheduler's restart has no record of its own. Its first `state` record stands for it (`run.restarts`), and all its
 * effects name the scheduler's earlier exit as their cause.
 */
import type { Scenario } from '#model/scenario/types.ts'
import { type Depth, RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { DEPTH } from './depths.ts'
import { type RunIndex, runIndex } from './runIndex.ts'

export interface Effects {
  /** `state` records. */
  readonly states: readonly number[]
  /** `sent` records, without hidden calls. */
  readonly sent: readonly number[]
  /** The last record that the event caused, or the event if it caused none. */
  readonly last: number
}

export function effectsOf(run: RunIndex, event: number, depth: Depth): Effects {
  const { type, count } = run.trace
  const isRestart = type[event] === RECORD.state
  const states = isRestart ? [event] : []
  const sent: number[] = []
  // Hidden calls and hidden timers are appended to this list, because their effects count too.
  const eventsToVisit = [event]
  let last = event
  for (const current of eventsToVisit) {
    const cause = run.restarts.has(current) ? run.causeOf(current) : current
    last = Math.max(last, current)
    // Effects directly follow their event. Only the losses of messages that are dropped on sending come between.
    for (let i = current + 1; i < count; i += 1) {
      const isEffect = run.causeOf(i) === cause
      if (!isEffect && isLostOnSending(run, i)) continue
      if (!isEffect) break
      last = Math.max(last, i)
      if (type[i] === RECORD.state) states.push(i)
      else if (type[i] === RECORD.sent) {
        if (!isHiddenCall(run, i, depth)) sent.push(i)
        else if (run.arrivalOrLossOf(i) >= 0) eventsToVisit.push(run.arrivalOrLossOf(i))
      } else if (type[i] === RECORD.timer) {
        const fired = run.shortTimers.get(i)
        if (fired !== undefined && isHiddenTimer(run, fired, depth)) eventsToVisit.push(fired)
      }
    }
  }
  return { states, sent, last }
}

/** The event in whose effects `effectsOf` lists a record; -1 if the record has no cause. */
export function causingEventOf(run: RunIndex, record: number, depth: Depth): number {
  const { type } = run.trace
  let event = run.causeOf(record)
  // A cause at an earlier time is an exit, so the record belongs to the restart that followed it.
  if (event >= 0 && run.timeOf(event) !== run.timeOf(record))
    event = [...run.restarts].find((restart) => run.causeOf(restart) === event && restart <= record) ?? event
  // An event without a row is itself an effect of what made the call or armed the timer.
  for (;;) {
    const sent = run.sentRecordOf(event)
    const armed = run.causeOf(event)
    if (type[event] === RECORD.delivered && isHiddenCall(run, sent, depth)) event = run.causeOf(sent)
    else if (type[event] === RECORD.timer && isHiddenTimer(run, event, depth)) event = run.causeOf(armed)
    else return event
  }
}

/** The event whose row shows a record. For a message that is still in flight, its `sent` record. */
export function rowEventOf(run: RunIndex, record: number, depth: Depth): number {
  const { trace } = run
  const type = trace.typeOf(record)
  if (type === 'sent') return run.arrivalOrLossOf(record) < 0 ? record : run.arrivalOrLossOf(record)
  const isEffect =
    ['state', 'task', 'allocation'].includes(type) || (type === 'timer' && trace.timerEventOf(record) !== 'fired')
  const event = isEffect ? causingEventOf(run, record, depth) : record
  return event < 0 ? record : event
}

/** Whether a message is a call within a program that has no row at a depth. */
function isHiddenCall(run: RunIndex, sent: number, depth: Depth): boolean {
  const arrivesAtOnce = run.trace.due[sent] === run.timeOf(sent)
  return arrivesAtOnce && run.isInternalCall(sent) && run.messageTypeOf(sent).depth > depth
}

/** Whether a fired timer is so short that it counts as part of the event that armed it. At Wire: only those of 0 ms. */
export function isHiddenTimer(run: RunIndex, fired: number, depth: Depth): boolean {
  const armed = run.causeOf(fired)
  return run.shortTimers.get(armed) === fired && (depth < DEPTH.wire || run.timeOf(fired) === run.timeOf(armed))
}

/** Whether a record is the loss of the message that the record before it sent. */
function isLostOnSending(run: RunIndex, i: number): boolean {
  return run.trace.type[i] === RECORD.lost && run.sentRecordOf(i) === i - 1
}

/** The event that needs a row so that a record is visible. A timer record gets its own, even if it did not fire. */
export function eventToReveal(run: RunIndex, record: number, depth: Depth): number {
  return run.trace.type[record] === RECORD.timer ? record : rowEventOf(run, record, depth)
}

/** The `state` records that the row of a record caused in its receiver, hidden calls included. */
export function statesCausedBy(trace: TraceStore, scenario: Scenario, record: number): readonly number[] {
  const run = runIndex(trace, scenario)
  // Wire finds the nearest event. Messages hides the most calls, and so collects the most effects.
  return effectsOf(run, rowEventOf(run, record, DEPTH.wire), DEPTH.messages).states
}
