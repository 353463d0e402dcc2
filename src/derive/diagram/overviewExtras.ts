/**
 * Finds the trace records that get an extra row in the Overview, the least detailed sequence diagram: those without
 * which its regular rows would be puzzling, and those that the user asked to see. Records are passed by index.
 */
import { RECORD } from '#model/trace/records.ts'
import { DEPTH } from './depths.ts'
import { causingEventOf } from './effects.ts'
import { SHORT_TIMER_MS } from './runIndex.ts'
import { isRetried } from './statusUpdates.ts'
import type { DiagramRow } from './types.ts'
import { type OverviewContext, overviewLane, sampledMessages } from './overviewMarks.ts'

/** A SUBSCRIBE belongs to a restart if it follows within so many virtual ms. */
const RESUBSCRIBE_MS = 500

/** For a row of status updates that were queued behind a retried one: the acknowledgement that released them. */
function releasingAcknowledgement(context: OverviewContext, row: DiagramRow): number | undefined {
  const { run } = context
  if (row.shape !== 'status') return undefined
  return sampledMessages(context, row)
    .map((update) => causingEventOf(run, update, DEPTH.messages))
    .filter((cause) => run.isMessage(cause))
    .map((cause) => run.sentRecordOf(cause))
    .find((sent) => run.messageTypeOf(sent).isSchedulerAck && isRetried(run, sent))
}

/** Whether a row is the note on the exit that led to a scheduler's restart, or the SUBSCRIBE that followed it. */
function isAboutRestart({ run }: OverviewContext, row: DiagramRow, restart: number): boolean {
  const schedulerLane = overviewLane(run.from(restart))
  const exit = run.causeOf(restart)
  // `completeOrdinal` is the record at which the row is complete.
  if (row.lane === schedulerLane) return Math.abs(run.timeOf(row.completeOrdinal) - run.timeOf(exit)) <= SHORT_TIMER_MS
  const [sent] = row.records
  if (sent === undefined || sent <= restart || row.hops[0]?.from !== schedulerLane) return false
  return run.trace.nameAt(sent) === 'SUBSCRIBE' && run.timeOf(sent) - run.timeOf(restart) < RESUBSCRIBE_MS
}

/** Returns restarts, timers and the `sent` records of messages, up to the cursor. */
export function extraRecords(context: OverviewContext, rows: readonly DiagramRow[]): readonly number[] {
  const { run, cursor, revealed } = context
  const restarts = [...run.restarts].filter((restart) => rows.some((row) => isAboutRestart(context, row, restart)))
  const acknowledgements = rows.flatMap((row) => releasingAcknowledgement(context, row) ?? [])
  const requested = revealed
    .filter((record) => run.isMessage(record) || run.trace.type[record] === RECORD.timer)
    .map((record) => (run.isMessage(record) ? run.sentRecordOf(record) : record))
  return [...new Set([...restarts, ...acknowledgements, ...requested])].filter((record) => record <= cursor)
}
