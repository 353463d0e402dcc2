/**
 * Finds the state changes and messages that an event caused, so that the diagram can show them in the event's row. An
 * event is a trace record that makes a component run: a message's arrival or loss, a fired timer, a broken connection,
 * a user's action or a restart. Records are passed by index.
 *
 * `depth` is the level of detail: `messages`, `inside` or `wire`. The lowest hides short timers and calls within a
 * program, so their effects count as the event's own. There, an offer's arrival at Marathon has two effects:
 *
 *     ResourceOffersMessage → resourceOffers() → state "instance provisioned"
 *                                              → acceptOffers() → sent ACCEPT
 *
 * Each record names its cause, which normally is its event. The exception is a scheduler's restart, which has no record
 * of its own. Its effects name the scheduler's earlier exit as their cause, and the first of them stands for the event:
 *
 *     record 50   at 10 s   the scheduler exits
 *     record 80   at 15 s   a state change, caused by 50   the event (listed in `run.restarts`)
 *     record 81   at 15 s   a message, caused by 50        an effect of 80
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
  const states = type[event] === RECORD.state ? [event] : [] // A restart is itself a state change.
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

/**
 * The records written while an event was handled. They follow the event in one block, which is interrupted only if a
 * message is lost as soon as it is sent.
 */
function directEffectsOf(run: RunIndex, event: number): readonly number[] {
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
  const fired = run.trace.type[record] === RECORD.timer ? run.shortTimerFirings.get(record) : undefined
  return fired !== undefined && isHiddenTimer(run, fired, depth) ? fired : null
}

/** The inverse of `hiddenEventAfter`: the record that made the call or armed the timer. Null for a visible event. */
function originOfHiddenEvent(run: RunIndex, event: number, depth: Depth): number | null {
  const type = run.trace.type[event]
  if (type === RECORD.delivered && isHiddenCall(run, run.sentRecordOf(event), depth)) return run.sentRecordOf(event)
  return type === RECORD.timer && isHiddenTimer(run, event, depth) ? run.causeOf(event) : null
}

/** The inverse of `directEffectsOf`; -1 if the record has no cause. */
function directEventOf(run: RunIndex, record: number): number {
  const cause = run.causeOf(record)
  const isEffectOfRestart = cause >= 0 && run.timeOf(cause) !== run.timeOf(record) // All other effects are immediate.
  if (!isEffectOfRestart) return cause
  return [...run.restarts].find((restart) => run.causeOf(restart) === cause && restart <= record) ?? cause
}

/** The inverse of `effectsOf`: goes back through hidden calls and timers to a visible event; -1 if there is none. */
export function causingEventOf(run: RunIndex, record: number, depth: Depth): number {
  let event = directEventOf(run, record)
  for (;;) {
    const origin = originOfHiddenEvent(run, event, depth)
    if (origin === null) return event
    event = run.causeOf(origin)
  }
}

/**
 * The event whose row shows a record. A message is shown at its arrival or loss, and any other effect at the event that
 * caused it. An event, a message in flight and a record without a cause stand for themselves.
 */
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

/** Whether a fired timer is too short for a row. The greatest depth, `wire`, hides only timers of 0 ms. */
export function isHiddenTimer(run: RunIndex, fired: number, depth: Depth): boolean {
  const armed = run.causeOf(fired)
  const isShort = run.shortTimerFirings.get(armed) === fired
  return isShort && (depth < DEPTH.wire || run.timeOf(fired) === run.timeOf(armed))
}

/** Whether a record is the loss of the message that the record before it sent. */
function isLostOnSending(run: RunIndex, record: number): boolean {
  return run.trace.type[record] === RECORD.lost && run.sentRecordOf(record) === record - 1
}

/** The state changes caused by the event whose row shows `record`, such as those in the receiver of a message. */
export function statesCausedBy(trace: TraceStore, scenario: Scenario, record: number): readonly number[] {
  const run = runIndex(trace, scenario)
  // `wire` hides the least, so it gives the nearest event. `messages` then adds the effects of the calls that follow.
  const nearestEvent = rowEventOf(run, record, DEPTH.wire)
  return effectsOf(run, nearestEvent, DEPTH.messages).states
}
