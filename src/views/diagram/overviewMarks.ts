/**
 * Adds marks to a row of the Overview, the least detailed sequence diagram. A mark shows on a lane (lifeline) a state
 * change that the row caused: the row of an ACCEPT, for example, gets "task staging" on the master's lane.
 *
 * A row is either a message with hops (arrows), or a note that stands on one `lane`. It summarizes the trace records
 * whose indexes are in `records`. `run` looks up records, and `cursor` is the last record that the user sees.
 */
import { canonicalPath } from '#model/marathon/ids.ts'
import { appOfId } from '#model/taskOwner.ts'
import { RECORD } from '#model/trace/records.ts'
import type { LaneId } from '#narration/chapters/chapter.ts'
import { isDaemonRole } from '#model/roles.ts'
import { isClusterKind } from '#narration/chapters/scan/eventKinds.ts'
import { DEPTH } from '#facts/records/depths.ts'
import { effectsOf, rowEventOf } from '#facts/records/effects.ts'
import type { LabelContext } from './labels.ts'
import { reconcileStatusRow } from './outdatedUpdates.ts'
import { type TraceParticipant, GROUP_BY_ROLE } from '#facts/records/participants.ts'
import { chooseStateMarks, MAJOR_RANK } from './stateMarks.ts'
import type { DiagramRow } from './types.ts'

export interface OverviewDiagramContext extends Pick<LabelContext, 'run' | 'words' | 'cursor'> {
  /** The app that the rows are about. An offer may also launch instances of others, which are not marked. */
  readonly app?: string | null | undefined
  /** Records that the user or a lesson asked to see. */
  readonly revealed: readonly number[]
}

/** Number of records read from each end of a row: one row may cover a thousand agents. */
const SAMPLE_SIZE = 40

export function withMarks(context: OverviewDiagramContext, row: DiagramRow): DiagramRow {
  const stateRecords = stateChangesOf(context, row).filter((record) => record <= context.cursor)
  // A note such as "marks agent-1 unreachable" already names the state change in its records.
  const namedRecords = row.lane && row.events && isClusterKind(row.events.kind) ? row.records : []
  // A status update can cause a newer state than the one in its label, so we make label and marks agree.
  const { recordsToMark, recordsWithoutText } =
    row.shape === 'status'
      ? reconcileStatusRow(context, row, sampledMessages(context, row), stateRecords)
      : { recordsToMark: stateRecords, recordsWithoutText: namedRecords }
  const marks = marksOf(context, row, recordsToMark).map((mark) =>
    recordsWithoutText?.includes(mark.ordinal) ? { ...mark, hidesText: true } : mark,
  )
  return { ...row, marks }
}

/** The `state` records that a row may mark. */
function stateChangesOf(context: OverviewDiagramContext, row: DiagramRow): readonly number[] {
  const isMessage = row.lane === null
  if (isMessage) return stateChangesCausedBy(context, row)
  // A note may be about state changes itself. Of the other notes, only that of a user's action has effects to mark.
  const { type } = context.run.trace
  const ownStateChanges = sampledRecords(row).filter((record) => type[record] === RECORD.state)
  if (ownStateChanges.length > 0) return ownStateChanges
  const isAction = row.records.some((record) => type[record] === RECORD.action)
  return isAction ? stateChangesCausedBy(context, row) : []
}

/** We borrow the effects that the next finer zoom level, Messages, shows for each of the row's records. */
function stateChangesCausedBy({ run, cursor }: OverviewDiagramContext, row: DiagramRow): readonly number[] {
  return sampledRecords(row).flatMap((record) => {
    // The event is the record at which something takes effect. For a message, that is its arrival.
    const event = rowEventOf(run, record, DEPTH.messages)
    const isInFlight = run.isSent(event) // A message without an arrival is still represented by its sending.
    return isInFlight || event > cursor ? [] : effectsOf(run, event, DEPTH.messages).states
  })
}

/** Marks the most important of `stateRecords` on each lane that the row reaches. */
function marksOf(
  { run, words, app, revealed }: OverviewDiagramContext,
  row: DiagramRow,
  stateRecords: readonly number[],
) {
  const reachedLanes = row.lane ? [row.lane] : row.hops.filter(({ fate }) => fate === 'arrived').map(({ to }) => to)
  const rowApp = row.owner?.app ?? app
  // The lane on which to mark the changes of a state machine, or null to leave them out.
  const laneOf = (machine: TraceParticipant): LaneId | null => {
    const lane = overviewLane(machine)
    return reachedLanes.includes(lane) && !belongsToOtherApp(run, machine, rowApp) ? lane : null
  }
  return chooseStateMarks(run, words, stateRecords, { laneOf, minRank: MAJOR_RANK, preferred: revealed })
}

/** The state machine of a task or an executor has the id of its `instance`, from which we read the app. */
function belongsToOtherApp(
  { trace }: OverviewDiagramContext['run'],
  { instance }: TraceParticipant,
  rowApp: OverviewDiagramContext['app'],
): boolean {
  const machineApp = instance && appOfId(instance, trace)
  if (!machineApp || !rowApp) return false
  return canonicalPath(machineApp) !== canonicalPath(rowApp)
}

/** Each scheduler has its own lane, while all agents share one, as do all executors. `role` is a component's kind. */
export function overviewLane({ role, framework }: TraceParticipant): LaneId {
  if (isDaemonRole(role)) return 'daemons'
  const group = GROUP_BY_ROLE[role]
  if (group === 'scheduler') return `framework:${framework}`
  return group === 'agent' || group === 'executor' ? `${group}s` : group
}

/** Samples both ends: a row of status updates lists the first hop of every update before any of the later hops. */
function sampledRecords({ records }: DiagramRow): readonly number[] {
  if (records.length <= 2 * SAMPLE_SIZE) return records
  return [...records.slice(0, SAMPLE_SIZE), ...records.slice(-SAMPLE_SIZE)]
}

/** The `sent` records in the sample of a row. */
export function sampledMessages({ run }: OverviewDiagramContext, row: DiagramRow): readonly number[] {
  return sampledRecords(row).filter((record) => run.isSent(record))
}
