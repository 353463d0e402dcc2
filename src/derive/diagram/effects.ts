/**
 * Finds the state changes and messages that an event caused, so that the diagram can show them in the event's row. An
 * event is a trace record that makes a component run: a message's arrival or loss, a fired timer, a broken connection,
 * a user's action or a restart. Records are passed by index. `depth` is the zoom level, from 1 (Messages) to 3 (Wire).
 *
 * At Messages, the arrival of an offer at Marathon's driver has these effects, since the inner call has no row:
 *
 *     ResourceOffersMessage → resourceOffers() → state "instance provisioned"
 *                                              → acceptOffers() → sent ACCEPT
 */
import type { Scenario } from '#model/scenario/types.ts'
import { type Depth, RECORD } from '#model/trace/records.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { type RunIndex, runIndex } from './runIndex.ts'

const MESSAGES_DEPTH = 1
const WIRE_DEPTH = 3

export interface Effects {
  /** `state` records. */
  readonly states: readonly number[]
  /** `sent` records, without the inner calls that the depth leaves out. */
  readonly sent: readonly number[]
  /** Ordinal of the last record that the event caused, or of the event if it caused none. */
  readonly last: number
}

/** Whether a message is a call within a program that has no row at a depth. */
function isHiddenCall(run: RunIndex, sent: number, depth: Depth): boolean {
  return run.isInternalCall(sent) && run.messageTypeOf(sent).depth > depth && run.trace.due[sent] === run.trace.at[sent]
}

/** Whether a fired timer counts as part of the step that armed it. Wire leaves out only those of 0 ms. */
export function isFoldedTimer({ trace, shortTimers }: RunIndex, fired: number, depth: Depth): boolean {
  const armed = trace.cause[fired] as number
  return shortTimers.get(armed) === fired && (depth < WIRE_DEPTH || trace.at[fired] === trace.at[armed])
}

export function effectsOf(run: RunIndex, event: number, depth: Depth): Effects {
  const { type, cause, count } = run.trace
  const states: number[] = []
  const sent: number[] = []
  // A work list: internal calls and short timers that have no row are appended, and their effects count too.
  const events = [event]
  let last = event
  for (const start of events) {
    const isState = type[start] === RECORD.state
    if (isState) states.push(start)
    // A restart is a series of records that all name the scheduler's earlier exit as their cause.
    const sharedCause = isState && run.restarts.has(start) ? cause[start] : start
    last = Math.max(last, start)
    // Effects directly follow their event, interrupted only by the `lost` records of messages dropped on sending.
    for (let i = start + 1; i < count && (cause[i] === sharedCause || isLostAtOnce(run, i)); i += 1) {
      if (cause[i] !== sharedCause) continue
      last = Math.max(last, i)
      if (type[i] === RECORD.state) states.push(i)
      else if (type[i] === RECORD.sent) {
        if (!isHiddenCall(run, i, depth)) sent.push(i)
        else if (run.arrivalOrLossOf(i) >= 0) events.push(run.arrivalOrLossOf(i))
      } else if (type[i] === RECORD.timer) {
        const fired = run.shortTimers.get(i)
        if (fired !== undefined && isFoldedTimer(run, fired, depth)) events.push(fired)
      }
    }
  }
  return { states, sent, last }
}

function isLostAtOnce({ trace }: RunIndex, i: number): boolean {
  return trace.type[i] === RECORD.lost && trace.link[i] === i - 1
}

/** The event in whose effects `effectsOf` lists a record; -1 if the record has no cause. */
export function causingEventOf(run: RunIndex, record: number, depth: Depth): number {
  const { type, cause, link } = run.trace
  let event = cause[record] as number
  // A cause at an earlier time is an exit, so the record belongs to the restart that followed it.
  if (event >= 0 && run.trace.at[event] !== run.trace.at[record])
    event = [...run.restarts].find((restart) => cause[restart] === event && restart <= record) ?? event
  // Go back past events without a row: delivered → sent (`link`) → its cause, or fired → armed → its cause.
  for (;;) {
    if (type[event] === RECORD.delivered && isHiddenCall(run, link[event] as number, depth))
      event = cause[link[event] as number] as number
    else if (type[event] === RECORD.timer && isFoldedTimer(run, event, depth))
      event = cause[cause[event] as number] as number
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

/** The event that needs a row so that a record is visible. A timer record gets its own, even if it did not fire. */
export function eventToReveal(run: RunIndex, record: number, depth: Depth): number {
  return run.trace.type[record] === RECORD.timer ? record : rowEventOf(run, record, depth)
}

/** The `state` records that the row of a record caused in its receiver, inner calls included. */
export function statesCausedBy(trace: TraceStore, scenario: Scenario, record: number): readonly number[] {
  const run = runIndex(trace, scenario)
  return effectsOf(run, rowEventOf(run, record, WIRE_DEPTH), MESSAGES_DEPTH).states
}
