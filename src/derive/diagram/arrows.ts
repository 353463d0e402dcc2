/**
 * Builds the arrows (hops) of the detailed sequence diagram. `sent` is the index of the trace record of a message's
 * sending, and `event` that of its arrival or loss.
 */
import { RECORD } from '#model/trace/records.ts'
import type { DiagramHop } from './types.ts'
import type { RunIndex } from './runIndex.ts'
import type { RowContext } from './rows.ts'

/** Number of events before and after a message that are searched for a message that crosses it. */
const CROSSING_SEARCH_RADIUS = 8

/** Two of the twelve numbered steps of a launch. Messages that are no such step have the number 0. */
const STEP = { declineBeforeRequest: 3, offersForLaunch: 5 }

export function arrowOf({ run, list }: RowContext, sent: number, fate: DiagramHop['fate']): DiagramHop {
  const [from, to] = [list.visibility.laneOf(run.from(sent)), list.visibility.laneOf(run.to(sent))]
  return { from, to, fate, step: stepNumberOf(run, sent) }
}

/** The arrows of one row. A single arrow that is late, or crosses another, slants down from the row where it left. */
export function finishedArrows(context: RowContext, events: readonly number[]): readonly DiagramHop[] {
  const { run, list } = context
  return events.map((event) => {
    const sent = run.sentRecordOf(event)
    const arrow = arrowOf(context, sent, run.trace.type[event] === RECORD.lost ? 'lost' : 'arrived')
    const isSloped = events.length === 1 && (run.delayMsOf(sent) > 0 || isCrossed(context, event))
    return isSloped ? { ...arrow, sentAfter: list.rowAt(sent) } : arrow
  })
}

function stepNumberOf(run: RunIndex, sent: number): number | null {
  const step = run.trace.stepOf(sent)
  if (step !== STEP.declineBeforeRequest) return step || null
  // Declining the offers that a launch leaves over gets no number: a 3 after a 5 would look out of order.
  let cause = run.causeOf(sent)
  while (run.isMessage(cause) && run.isInternalCall(cause)) cause = run.causeOf(cause)
  return run.trace.stepOf(cause) === STEP.offersForLaunch ? null : step
}

/**
 * Whether a message in the opposite direction was in the network at the same time as this one. An executor does not
 * wait for acknowledgements, so those race with nothing.
 */
function isCrossed({ run, list, cursor }: RowContext, event: number): boolean {
  const { from, to } = run.trace
  const sent = run.sentRecordOf(event)
  const isAckToExecutor = (i: number): boolean =>
    run.messageTypeOf(i).kind === 'status' && run.to(i).role === 'execdriver'
  if (run.isInternalCall(sent) || isAckToExecutor(sent)) return false
  return list.eventsAround(event, CROSSING_SEARCH_RADIUS).some((otherArrival) => {
    const other = run.sentRecordOf(otherArrival)
    const isOpposite = other >= 0 && from[other] === to[sent] && to[other] === from[sent]
    if (!isOpposite || otherArrival > cursor || isAckToExecutor(other)) return false
    return run.timeOf(other) < run.timeOf(event) && run.timeOf(sent) < run.timeOf(otherArrival)
  })
}
