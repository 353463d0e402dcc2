/**
 * Chooses the messages that the detailed sequence diagram draws as still in flight at the playback position (`cursor`).
 * Messages and positions are indexes of trace records. `list` has the diagram's rows, which stop before the record
 * `end`, and `revealed` are the records that the user has asked to see in spite of any filter.
 */
import type { RowContext } from './rows.ts'

/** Returns `sent` records in the order of their arrival. `newestRow` is the last row up to the cursor, or -1. */
export function messagesInFlight(context: RowContext, newestRow: number): readonly number[] {
  const { run, list, cursor, end, revealed } = context
  if (cursor >= end) return []
  // A ping or a folded follow-up gets no row of its own if it arrives on time, so a row for its flight would
  // only flicker. We do show it if the run has halted, because then it never arrives.
  const isRoutine = (sent: number): boolean =>
    run.messageTypeOf(sent).isPeriodic || list.isFollowUp(sent) || list.asideOf(sent) !== null
  const hasHalted = run.trace.typeOf(cursor) === 'halted'
  const wouldFlicker = (sent: number): boolean => !hasHalted && isRoutine(sent) && run.delayMsOf(sent) === 0
  const shown = new Set(
    run.inFlight(cursor).filter((sent) => list.visibility.showsMessage(sent) && !wouldFlicker(sent)),
  )

  // A shared URL can put the cursor exactly on the sending of a ping, and then the user wants to see that ping. This
  // does not apply where the Next button stops, because the cursor is then on the ping only by chance.
  const isAtNextButtonStop = newestRow >= 0 && list.nextButtonStopOf(newestRow, end) === cursor
  if (!isAtNextButtonStop && run.isSent(cursor) && list.visibility.showsMessage(cursor)) shown.add(cursor)

  const isInFlight = (record: number) => run.isSent(record) && record <= cursor && !run.hasEndedBy(record, cursor)
  for (const sent of revealed.filter(isInFlight)) shown.add(sent)
  const arrivalMs = run.trace.due
  return [...shown].sort((a, b) => (arrivalMs[a] as number) - (arrivalMs[b] as number) || a - b)
}
