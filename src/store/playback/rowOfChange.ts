import type { RowReference } from '#views/moment/selectedRow.ts'
import { DEPTH } from '#facts/records/depths.ts'
import { rowEventOf } from '#facts/records/effects.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import { playbackMoment, type Session } from '../session/session.ts'
import { adjacentStop, rowOf } from './selectedRow.ts'

/**
 * The row of the message that caused a state change, or else the row at which Next first shows the change. Null if
 * that is at the cursor.
 */
export function rowOfChange(session: Session, change: number): RowReference | null {
  const { trace, scenario } = playbackMoment(session)
  const run = runIndex(trace, scenario)
  const event = rowEventOf(run, change, session.view.figure === 'overview' ? DEPTH.messages : session.view.depth)
  const cause = { ordinal: run.sentRecordOf(event) }
  const found = rowOf(session, cause)
  const showsChange = found?.row.records.includes(cause.ordinal) && found.now.ordinal >= change
  return showsChange ? cause : adjacentStop(session, change - 1, 1)
}
