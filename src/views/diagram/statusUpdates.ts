/**
 * Finds out whether a status update was retried or queued, for the sequence diagram's labels. The agent's status update
 * manager sends one update of a task at a time, and repeats it until it is acknowledged.
 *
 * Each record of the trace points to the record that caused it. So we can walk back from an acknowledgement:
 *
 *     ACKNOWLEDGE  ←  update to the scheduler  ←  update to the master  ←  the update manager's retry timer
 *
 * An ordinal is the index of a record. A message has one record for its sending, and one for its arrival.
 * `run.from` and `run.to` return a message's sender and receiver. For a timer, `run.from` returns its owner.
 */
import { reportedState } from '#model/trace/messageParts.ts'
import { RECORD } from '#model/trace/records.ts'
import { DEPTH } from '#facts/records/depths.ts'
import { effectsOf } from '#facts/records/effects.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'

/** The name of the status update manager among the kinds of component (`role`). */
const UPDATE_MANAGER = 'updates'

/** Whether an update, or the one that an acknowledgement answers, was sent again because no acknowledgement came. */
export function isRetried(run: RunIndex, sentOrdinal: number): boolean {
  const origin = causesBackToOrigin(run, sentOrdinal).at(-1)
  return origin !== undefined && run.trace.type[origin] === RECORD.timer && run.from(origin).role === UPDATE_MANAGER
}

/** The task state, such as `TASK_RUNNING`, of the update that an acknowledgement answers. */
export function acknowledgedState(run: RunIndex, sentOrdinal: number): string | undefined {
  if (run.to(sentOrdinal).role !== 'execdriver') return stateOfFirstUpdate(run, causesBackToOrigin(run, sentOrdinal))
  // The agent's own acknowledgement to an executor is caused by the update that it has stored.
  const cause = run.causeOf(sentOrdinal)
  return run.isMessage(cause) ? reportedState(run.trace, run.sentRecordOf(cause)) : undefined
}

/** The task state of the update that the agent sends to the master when a message arrives, if it sends one. */
export function forwardedState(run: RunIndex, arrivalOrdinal: number): string | undefined {
  // At the level of detail `messages`, `effectsOf` follows the calls within the agent, and lists what leaves it.
  return stateOfFirstUpdate(run, effectsOf(run, arrivalOrdinal, DEPTH.messages).sent)
}

/** Whether an executor's update, on arrival at the agent, reaches the update manager but is not forwarded yet. */
export function isQueued(run: RunIndex, arrivalOrdinal: number): boolean {
  // At the finer level `wire`, `effectsOf` lists the calls within the agent themselves.
  const calls = effectsOf(run, arrivalOrdinal, DEPTH.wire).sent
  const hasArrived = (call: number): boolean => run.arrivalOrLossOf(call) >= 0
  const hasReachedManager = calls.some((call) => run.to(call).role === UPDATE_MANAGER && hasArrived(call))
  return hasReachedManager && forwardedState(run, arrivalOrdinal) === undefined
}

export function stateOfFirstUpdate(run: RunIndex, ordinals: readonly number[]): string | undefined {
  const update = ordinals.find((ordinal) => run.isSent(ordinal) && run.messageTypeOf(ordinal).isStatusUpdate)
  return update === undefined ? undefined : reportedState(run.trace, update)
}

/** The records that led to an update or acknowledgement, nearest first. The last one is the update's origin. */
function causesBackToOrigin(run: RunIndex, sentOrdinal: number): number[] {
  const causes: number[] = []
  for (let cause = run.causeOf(sentOrdinal); cause >= 0; cause = run.causeOf(cause)) {
    causes.push(cause)
    if (isOriginOfUpdate(run, cause)) break
  }
  return causes
}

/** An update is set off by a timer, a call to the update manager, or another kind of message, such as RECONCILE. */
function isOriginOfUpdate(run: RunIndex, ordinal: number): boolean {
  const type = run.trace.type[ordinal]
  if (type === RECORD.timer) return true
  if (type === RECORD.delivered && run.to(ordinal).role === UPDATE_MANAGER) return true
  return run.isMessage(ordinal) && run.messageTypeOf(ordinal).kind !== 'status' && !run.isInternalCall(ordinal)
}
