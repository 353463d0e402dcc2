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
  const isAckToExecutor = run.to(sent).role === 'execdriver' && !run.isInternalCall(sent)
  const state = isAckToExecutor || isAckCall(run, sent) ? acknowledgedState(run, sent) : undefined
  return state === undefined ? [] : [state]
}

/** A scheduler's call to its HTTP library, or the agent's to its update manager. */
export function isAckCall({ trace }: LabelContext['run'], sent: number): boolean {
  const name = trace.nameAt(sent)
  return name === 'acknowledgement' || (name === 'send' && textsIn(trace, sent, 'type')[0] === 'ACKNOWLEDGE')
}

/** The state that a scheduler acknowledges, and the queued update that the agent may send as a result. */
function schedulerAckDetails({ run, words }: LabelContext, sent: number, arrival: number | null): string[] {
  const released = arrival !== null && run.to(sent).role === 'agent' ? forwardedState(run, arrival) : undefined
  const texts = [acknowledgedState(run, sent), released && words.t('releases', { state: released })]
  return texts.filter((text) => text !== undefined)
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
