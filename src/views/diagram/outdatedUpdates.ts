/**
 * Keeps the label of a status update's row in the sequence diagram consistent with the state changes marked on it.
 *
 * An agent's update may report TASK_STARTING while its `latestState` is already TASK_RUNNING. We call it outdated. The
 * master adopts the latest state, so a row labelled "starting" would get the puzzling mark "task running". If all of
 * the row's updates are outdated, that mark has no text. If only some are, we leave out their marks.
 */
import { reportedState, textsIn } from '#model/trace/messageParts.ts'
import type { LabelContext } from './labels.ts'
import type { DiagramRow } from './types.ts'

/** `messages` are the row's messages, and `stateRecords` the state changes they caused, both as trace indexes. */
export function reconcileStatusRow(
  { run }: Pick<LabelContext, 'run'>,
  row: DiagramRow,
  messages: readonly number[],
  stateRecords: readonly number[],
): { readonly recordsToMark: readonly number[]; readonly recordsWithoutText?: readonly number[] } {
  const stateInLabel = reportedState(run.trace, row.records[0] as number)
  if (stateInLabel === undefined) return { recordsToMark: stateRecords }
  const updates = messages.filter((message) => run.from(message).role === 'agent')
  const outdated = updates.filter((update) => {
    const [latestState = stateInLabel] = textsIn(run.trace, update, 'latestState')
    return latestState !== stateInLabel
  })
  if (outdated.length === 0) return { recordsToMark: stateRecords }
  const isAhead = (record: number): boolean => outdated.includes(run.sentRecordOf(run.causeOf(record)))
  return outdated.length === updates.length
    ? { recordsToMark: stateRecords, recordsWithoutText: stateRecords.filter(isAhead) }
    : { recordsToMark: stateRecords.filter((record) => !isAhead(record)) }
}
