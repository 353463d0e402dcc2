/**
 * Finds the state changes and messages that an event caused, so that the diagram can show them in the event's row. An
 * event is a trace record that makes a component run: a message's arrival or loss, a fired timer, a broken connection,
 * a user's action or a restart. Records are passed by index.
 *
 * `depth` is the zoom level. The lowest, `messages`, hides short timers and calls within a program, so their effects
 * count as the event's own. There, an offer's arrival at Marathon has two effects, a state change and a message:
 *
 *     ResourceOffersMessage → resourceOffers() → state "instance provisioned"
 *                                              → acceptOffers() → sent ACCEPT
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
  const { type } = run.trace
  const states = type[event] === RECORD.state ? [event] : []
  const sent: number[] = []
  const eventsToVisit = [event] // Grows during the loop.
  let last = event
  for (const current of eventsToVisit) {
    const effects = directEffectsOf(run, current)
    last = Math.max(last, effects.at(-1) ?? current)
    for (const effect of effects) {
      if (type[effect] === RECORD.state) states.push(effect)
      if (type[effect] === RECORD.sent && !isHiddenCall(run, effect, depth)) sent.push(effect)
      const hiddenEvent = hiddenEventAfter(run, effect, depth)
      if (hiddenEvent !== null) eventsToVisit.push(hiddenEvent)
    }
  }
  return { states, sent, last }
}

/** The records written while an event was handled. They follow it in the trace, with only immediate losses between. */
function directEffectsOf(run: RunIndex, event: number): readonly number[] {
  // A scheduler's restart has no record of its own, so its first state change stands for it. That record and all other
  // effects of the restart name the scheduler's earlier exit as their cause.
  const cause = run.restarts.has(event) ? run.causeOf(event) : event
  const effects: number[] = []
  for (let record = event + 1; record < run.trace.count; record += 1) {
    if (run.causeOf(record) === cause) effects.push(record)
    else if (!isLostOnSending(run, record)) break
  }
  return effects
}

/** If a record makes a hidden call or arms a hidden timer, returns the call's arrival or the timer's firing. */
function hiddenEventAfter(run: RunIndex, record: number, depth: Depth): number | null {
  if (run.trace.type[record] === RECORD.sent) {
    const arrival = run.arrivalOrLossOf(record)
    return arrival >= 0 && isHiddenCall(run, record, depth) ? arrival : null
  }
  const fired = run.shortTimerFirings.get(record)
  return fired !== undefined && isHiddenTimer(run, fired, depth) ? fired : null
}

/** The inverse of `hiddenEventAfter`: the record that made the call or armed the timer. Null for a visible event. */
function originOfHiddenEvent(run: RunIndex, event: number, depth: Depth): number | null {
  const type = run.trace.type[event]
  if (type === RECORD.delivered && isHiddenCall(run, run.sentRecordOf(event), depth)) return run.sentRecordOf(event)
  return type === RECORD.timer && isHiddenTimer(run, event, depth) ? run.causeOf(event) : null
}

/** The event in whose effects `effectsOf` lists a record; -1 if the record has no cause. */
export function causingEventOf(run: RunIndex, record: number, depth: Depth): number {
  let event = run.causeOf(record)
  // Effects take no time. So an earlier cause is a scheduler's exit, and the event is the restart that followed it.
  if (event >= 0 && run.timeOf(event) !== run.timeOf(record))
    event = [...run.restarts].find((restart) => run.causeOf(restart) === event && restart <= record) ?? event
  for (;;) {
    const origin = originOfHiddenEvent(run, event, depth)
    if (origin === null) return event
    event = run.causeOf(origin)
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

/** Whether a fired timer is too short for a row. The deepest zoom level, `wire`, hides only timers of 0 ms. */
export function isHiddenTimer(run: RunIndex, fired: number, depth: Depth): boolean {
  const armed = run.causeOf(fired)
  return run.shortTimerFirings.get(armed) === fired && (depth < DEPTH.wire || run.timeOf(fired) === run.timeOf(armed))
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
  // The level `wire` gives the most direct cause. `messages` hides the most calls, and so collects the most effects.
  return effectsOf(run, rowEventOf(run, record, DEPTH.wire), DEPTH.messages).states
}
