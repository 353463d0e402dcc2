/**
 * The Overview, the least detailed sequence diagram, omits most trace records. This file picks those that get an extra
 * row nonetheless:
 * - the restart of a scheduler, without which it would seem to subscribe after it has exited;
 * - a late acknowledgement, which explains why the next status update was held up;
 * - the messages and timers that the user has asked to see (`revealed`).
 *
 * A record is given by its index in the trace (its ordinal), and a message by the record of its sending. A row is
 * either a note on one lifeline (`lane`), or a chain of arrows (`hops`).
 */
import { RECORD } from '#model/trace/records.ts'
import { DEPTH } from '#facts/records/depths.ts'
import { causingEventOf } from '#facts/records/effects.ts'
import { type RunIndex, SHORT_TIMER_MS } from '#facts/records/runIndex.ts'
import { isRetried } from './statusUpdates.ts'
import type { DiagramRow } from './types.ts'
import { type OverviewDiagramContext, overviewLane, sampledMessages } from './overviewMarks.ts'

/** A SUBSCRIBE belongs to a restart if it follows within so many virtual ms. */
const RESUBSCRIBE_MS = 500

/** The records to show in addition to the regular `rows`, up to the playback position (`cursor`). */
export function extraRecords(context: OverviewDiagramContext, rows: readonly DiagramRow[]): readonly number[] {
  const { run, cursor, revealed } = context
  const restarts = [...run.restarts].filter((restart) =>
    rows.some((row) => isNoteAtExit(run, row, restart) || isSubscribeAfter(run, row, restart)),
  )
  const acknowledgements = rows.flatMap((row) => lateAcknowledgementBefore(context, row) ?? [])
  const revealedRecords = revealed
    .filter((record) => run.isMessage(record) || run.trace.type[record] === RECORD.timer)
    .map((record) => (run.isMessage(record) ? run.sentRecordOf(record) : record))
  return [...new Set([...restarts, ...acknowledgements, ...revealedRecords])].filter((record) => record <= cursor)
}

/** For a record that is no message, such as a restart, `run.from` gives the component in which it happened. */
const schedulerLane = (run: RunIndex, restart: number) => overviewLane(run.from(restart))

/** Whether a row is a note on the scheduler at the time of the exit that has caused its restart. */
function isNoteAtExit(run: RunIndex, row: DiagramRow, restart: number): boolean {
  if (row.lane !== schedulerLane(run, restart)) return false
  const exitMs = run.timeOf(run.causeOf(restart))
  const noteMs = run.timeOf(row.completeOrdinal) // The record that completes the row.
  // Components defer work with very short timers, so times that close together count as the same.
  return Math.abs(noteMs - exitMs) <= SHORT_TIMER_MS
}

/** Whether a row is the SUBSCRIBE that the scheduler sends right after its restart. */
function isSubscribeAfter(run: RunIndex, row: DiagramRow, restart: number): boolean {
  const [message] = row.records
  const isFromScheduler = row.hops[0]?.from === schedulerLane(run, restart)
  if (!isFromScheduler || message === undefined || message <= restart) return false
  return run.trace.nameAt(message) === 'SUBSCRIBE' && run.timeOf(message) - run.timeOf(restart) < RESUBSCRIBE_MS
}

/**
 * An agent holds back a task's next status update until the previous one is acknowledged. If the previous one had to be
 * retried, this returns the acknowledgement that has finally released an update of the row.
 */
function lateAcknowledgementBefore(context: OverviewDiagramContext, row: DiagramRow): number | undefined {
  const { run } = context
  if (row.shape !== 'status') return undefined
  const updates = sampledMessages(context, row) // A row may have thousands, so we check only the first and last few.
  // `DEPTH.messages` skips the calls within the agent, and so leads back to what has reached it from outside.
  const triggers = updates.map((update) => causingEventOf(run, update, DEPTH.messages))
  // Given an acknowledgement, `isRetried` tests the update that it answers.
  const acknowledgesRetriedUpdate = (message: number) =>
    run.messageTypeOf(message).isSchedulerAck && isRetried(run, message)
  return triggers
    .filter((trigger) => run.isMessage(trigger))
    .map((arrival) => run.sentRecordOf(arrival))
    .find(acknowledgesRetriedUpdate)
}
