/**
 * Lists the details that follow the name of a status update or its acknowledgement in the sequence diagram.
 *
 * `sent` is the index of the trace record at which the message was sent. `arrival` is the index of its delivery, or
 * null if it is lost or in flight. A `role` is a kind of component; `execdriver` is the Mesos library in an executor.
 */
import { reportedState, textsIn } from '#model/trace/messageParts.ts'
import type { LabelContext } from './labels.ts'
import { acknowledgedState, forwardedState, isRetried } from './statusUpdates.ts'

export function statusDetails(context: LabelContext, sent: number, arrival: number | null): string[] {
  const { run } = context
  const { isSchedulerAck, isStatusUpdate } = run.messageTypeOf(sent)
  if (isSchedulerAck) return schedulerAckDetails(context, sent, arrival)
  if (isStatusUpdate) return updateDetails(context, sent)
  // The agent's own acknowledgement to an executor names no state, so we take that of the update which caused it.
  const cause = run.causeOf(sent)
  const isAckToExecutor = run.to(sent).role === 'execdriver' && !run.isInternalCall(sent) && run.isMessage(cause)
  const state = isAckToExecutor ? reportedState(run.trace, run.sentRecordOf(cause)) : undefined
  return state === undefined ? [] : [state]
}

/** The state that a scheduler acknowledges. If that lets the agent send a queued update, we name that one instead. */
function schedulerAckDetails({ run, words }: LabelContext, sent: number, arrival: number | null): string[] {
  const released = arrival !== null && run.to(sent).role === 'agent' ? forwardedState(run, arrival) : undefined
  const text = released === undefined ? acknowledgedState(run, sent) : words.t('releases', { state: released })
  return text === undefined ? [] : [text]
}

/** For example "unhealthy" or "sent again". */
function updateDetails({ run, words }: LabelContext, sent: number): string[] {
  const { trace } = run
  const isFromAgent = run.from(sent).role === 'agent'
  const [latest] = isFromAgent ? textsIn(trace, sent, 'latestState') : []
  // Causes are hidden during an exercise in which the user is to find them.
  const reason = words.hidesCauses ? undefined : trace.bodyString(sent, 'reason')
  // "healthy" or "unhealthy" says the same as this reason.
  const reasonName = reason === 'REASON_TASK_HEALTH_CHECK_STATUS_UPDATED' ? undefined : reason?.replace(/^REASON_/, '')
  const health = trace.bodyBoolean(sent, 'healthy')
  return [
    reasonName !== undefined && words.maybe(`reason.${reasonName}`, {}, reasonName.replaceAll('_', ' ').toLowerCase()),
    health !== undefined && words.t(health ? 'healthy' : 'unhealthy'),
    isFromAgent && isRetried(run, sent) && words.t('retry'),
    latest !== undefined && latest !== reportedState(trace, sent) && words.t('latestState', { state: latest }),
  ].filter((text) => text !== false)
}
