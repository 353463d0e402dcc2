/**
 * Finds out whether a status update was retried or queued, for the diagram's labels. The agent's status update manager
 * (the role `updates`) sends one update of a task at a time, and repeats it until it is acknowledged. `sent` and
 * `event` are indexes of trace records: a message's sending and its arrival.
 */
import { reportedState } from '#model/trace/messageParts.ts'
import { RECORD } from '#model/trace/records.ts'
import { DEPTH } from './depths.ts'
import { effectsOf } from './effects.ts'
import type { RunIndex } from './runIndex.ts'

/** The records that led to a message, nearest first, back to a timer, the update manager or a non-status message. */
function* causesOf(run: RunIndex, sent: number): Generator<number> {
  const { cause, type } = run.trace
  for (let i = cause[sent] as number; i >= 0; i = cause[i] as number) {
    yield i
    if (type[i] === RECORD.timer || (type[i] === RECORD.delivered && run.to(i).role === 'updates')) return
    if (run.isMessage(i) && run.messageTypeOf(i).kind !== 'status' && !run.isInternalCall(i)) return
  }
}

/** Whether an update, or the one that an acknowledgement answers, was sent again because no acknowledgement came. */
export function isRetried(run: RunIndex, sent: number): boolean {
  const origin = [...causesOf(run, sent)].at(-1) ?? -1
  return run.trace.type[origin] === RECORD.timer && run.from(origin).role === 'updates'
}

/** The state of the update that an acknowledgement answers. */
export function acknowledgedState(run: RunIndex, sent: number): string | undefined {
  const update = [...causesOf(run, sent)].find((i) => run.isSent(i) && run.messageTypeOf(i).isStatusUpdate)
  return update === undefined ? undefined : reportedState(run.trace, update)
}

/** The state of the update that the agent sends to the master because of an event; undefined if it sends none. */
export function forwardedState(run: RunIndex, event: number): string | undefined {
  const update = effectsOf(run, event, DEPTH.messages).sent.find((i) => run.messageTypeOf(i).isStatusUpdate)
  return update === undefined ? undefined : reportedState(run.trace, update)
}

/** Whether an executor's update, on arrival at the agent, reaches the update manager but is not forwarded yet. */
export function isQueued(run: RunIndex, event: number): boolean {
  const enters = effectsOf(run, event, DEPTH.wire).sent.some(
    (i) => run.to(i).role === 'updates' && run.arrivalOrLossOf(i) >= 0,
  )
  return enters && forwardedState(run, event) === undefined
}
