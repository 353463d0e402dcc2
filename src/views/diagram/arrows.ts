/**
 * Builds the arrows (`DiagramHop`) of the detailed sequence diagram: their lanes, their numbers, and whether they
 * slant. A message has two records in the run's trace, which are passed by index: `sent` for its sending, and `end` for
 * its arrival or loss. An arrow is drawn in the row of its `end`. `context.list` is the list of the diagram's rows.
 */
import { RECORD } from '#model/trace/records.ts'
import { shownStepOf } from '#facts/trace/launchStep.ts'
import type { DiagramHop } from './types.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import type { RowContext } from './rows.ts'

/** Number of events before and after a message that are searched for a message that crosses it. */
const CROSSING_SEARCH_RADIUS = 8

/**
 * The DC/OS documentation has a figure that numbers the messages of a task launch from 1 to 12, and our arrows carry
 * the same numbers (docs/reference/launch-steps.md).
 */
const STEP = { none: 0, declineBeforeRequest: 3, offersForLaunch: 5 }

export function arrowOf(context: RowContext, sent: number, fate: DiagramHop['fate']): DiagramHop {
  const { run, list, hidesStepNumbers } = context
  const [from, to] = [list.visibility.laneOf(run.from(sent)), list.visibility.laneOf(run.to(sent))]
  return { from, to, fate, step: hidesStepNumbers || list.hidesStepOf(sent) ? null : stepNumberOf(run, sent) }
}

/** The arrows of one row. If it has only one, which is late or crossed, that slants down from the row `sentAfter`. */
export function finishedArrows(context: RowContext, ends: readonly number[]): readonly DiagramHop[] {
  const { run, list } = context
  return ends.map((end) => {
    const sent = run.sentRecordOf(end)
    const arrow = arrowOf(context, sent, run.trace.type[end] === RECORD.lost ? 'lost' : 'arrived')
    const slants = ends.length === 1 && (run.delayMsOf(sent) > 0 || isCrossed(context, end))
    return slants ? { ...arrow, sentAfter: list.lastRowUntil(sent) } : arrow
  })
}

function stepNumberOf(run: RunIndex, sent: number): number | null {
  const step = shownStepOf(run.trace, sent)
  if (step === STEP.none) return null
  // A DECLINE is step 3. If it answers the offers of a launch (5), that number would look out of order.
  const declinesLeftovers =
    step === STEP.declineBeforeRequest && run.trace.stepOf(externalCauseOf(run, sent)) === STEP.offersForLaunch
  return declinesLeftovers ? null : step
}

/** The record that made a program send a message. Calls within it, as from a scheduler to its driver, are skipped. */
function externalCauseOf(run: RunIndex, sent: number): number {
  let cause = run.causeOf(sent)
  while (run.isMessage(cause) && run.isInternalCall(cause)) cause = run.causeOf(cause)
  return cause
}

/** Whether a message in the opposite direction was in the network at the same time, so that the two raced. */
function isCrossed({ run, list, cursor: playbackPosition }: RowContext, end: number): boolean {
  const { from: senders, to: receivers } = run.trace
  const sent = run.sentRecordOf(end)
  if (run.isInternalCall(sent) || isAckToExecutor(run, sent)) return false
  return list.eventsAround(end, CROSSING_SEARCH_RADIUS).some((otherEnd) => {
    const isAheadOfPlayback = otherEnd > playbackPosition
    if (isAheadOfPlayback || !run.isMessage(otherEnd)) return false
    const otherSent = run.sentRecordOf(otherEnd)
    const isOpposite = senders[otherSent] === receivers[sent] && receivers[otherSent] === senders[sent]
    const overlapsInTime = run.timeOf(otherSent) < run.timeOf(end) && run.timeOf(sent) < run.timeOf(otherEnd)
    return isOpposite && overlapsInTime && !isAckToExecutor(run, otherSent)
  })
}

/** An executor does not wait for the acknowledgements of its status updates, so crossing one of them is no race. */
function isAckToExecutor(run: RunIndex, sent: number): boolean {
  // Updates travel away from the executor's driver, so a status message to it is an acknowledgement.
  return run.messageTypeOf(sent).kind === 'status' && run.to(sent).role === 'execdriver'
}
