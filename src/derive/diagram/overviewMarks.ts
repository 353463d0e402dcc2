/**
 * Adds marks to a row of the Overview, the least detailed sequence diagram. A mark shows on a lane (lifeline) a state
 * change that the row caused, such as "task staging". A row is a message with hops (arrows), or a note on one `lane`.
 * It summarizes the trace records whose indexes are in `records`; `cursor` is the last record that the user sees.
 */
import { canonicalPath } from '#model/marathon/ids.ts'
import { appOfId } from '#model/taskOwner.ts'
import { reportedState, textsIn } from '#model/trace/messageParts.ts'
import { RECORD } from '#model/trace/records.ts'
import type { LaneId } from '../overview/chapter.ts'
import { DEPTH } from './depths.ts'
import { effectsOf, rowEventOf } from './effects.ts'
import type { LabelContext } from './labels.ts'
import { type TraceParticipant, GROUP_BY_ROLE } from './participants.ts'
import { chooseStateMarks, MAJOR_RANK } from './stateMarks.ts'
import type { DiagramRow } from './types.ts'

export interface OverviewContext extends Pick<LabelContext, 'run' | 'words' | 'cursor'> {
  /** The app that the rows are about. An offer may also launch instances of others, which are not marked. */
  readonly app?: string | null | undefined
  /** Records that the user or a lesson asked to see. */
  readonly revealed: readonly number[]
}

/** Number of records read from each end of a row: one row may cover a thousand agents. */
const SAMPLE_SIZE = 40

export function withMarks(context: OverviewContext, row: DiagramRow): DiagramRow {
  const stateRecords = stateChangesOf(context, row).filter((record) => record <= context.cursor)
  if (row.shape === 'status') return withStatusMarks(context, row, stateRecords)
  return { ...row, marks: marksOf(context, row, stateRecords) }
}

/** The `state` records that a row may mark. */
function stateChangesOf(context: OverviewContext, row: DiagramRow): readonly number[] {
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
function stateChangesCausedBy({ run, cursor }: OverviewContext, row: DiagramRow): readonly number[] {
  // A message takes effect when it arrives. `rowEventOf` finds that arrival, or keeps the `sent` record if in flight.
  const events = sampledRecords(row).map((record) => rowEventOf(run, record, DEPTH.messages))
  const completedEvents = events.filter((event) => event <= cursor && !run.isSent(event))
  return completedEvents.flatMap((event) => effectsOf(run, event, DEPTH.messages).states)
}

/** Marks the most important of `stateRecords` on each lane that the row reaches. */
function marksOf({ run, words, app, revealed }: OverviewContext, row: DiagramRow, stateRecords: readonly number[]) {
  const reachedLanes = row.lane ? [row.lane] : row.hops.filter(({ fate }) => fate === 'arrived').map(({ to }) => to)
  const rowApp = row.owner?.app ?? app
  // The lane on which to mark the changes of a state machine, or null to leave them out.
  const laneOf = (machine: TraceParticipant): LaneId | null => {
    const lane = overviewLane(machine)
    if (!reachedLanes.includes(lane)) return null
    const machineApp = machine.instance && appOfId(machine.instance)
    const isOtherApp = rowApp && machineApp && canonicalPath(machineApp) !== canonicalPath(rowApp)
    return isOtherApp ? null : lane
  }
  return chooseStateMarks(run, words, stateRecords, { laneOf, minRank: MAJOR_RANK, preferred: revealed })
}

/**
 * An agent's update may report TASK_STARTING while its `latestState` is already TASK_RUNNING. We call it outdated. The
 * master adopts the latest state, so a row labelled "starting" would get the puzzling mark "task running".
 */
function withStatusMarks(context: OverviewContext, row: DiagramRow, stateRecords: readonly number[]): DiagramRow {
  const { run } = context
  const rowState = reportedState(run.trace, row.records[0] as number)
  const latestStateOf = (update: number) => textsIn(run.trace, update, 'latestState')[0] ?? rowState
  const updates = sampledMessages(context, row).filter((sent) => run.from(sent).role === 'agent')
  const outdated = updates.filter((update) => rowState !== undefined && latestStateOf(update) !== rowState)

  // If all of the row's updates are outdated, we keep the marks and explain them in the label.
  if (outdated[0] !== undefined && outdated.length === updates.length) {
    const labels = labelsWithLatestState(context, row, latestStateOf(outdated[0]))
    return { ...row, ...labels, marks: marksOf(context, row, stateRecords) }
  }
  // Otherwise we omit the marks that outdated updates have caused.
  const updateBehind = (stateRecord: number): number => run.sentRecordOf(run.causeOf(stateRecord))
  const matchingLabel = stateRecords.filter((record) => !outdated.includes(updateBehind(record)))
  return { ...row, marks: marksOf(context, row, matchingLabel) }
}

/** Turns "starting" into "starting (latest state running)". The part in parentheses is the gloss. */
function labelsWithLatestState({ words }: OverviewContext, row: DiagramRow, latestState: string | undefined) {
  const translatedState = words.maybe(`task.${latestState}`, {}, /* fallback */ '')
  const gloss = words.t('latestState', { state: translatedState })
  const withGloss = (name: string): string => words.t('glossed', { name, gloss })
  return { label: withGloss(row.label), shortLabel: withGloss(row.shortLabel) }
}

export function overviewLane({ role, framework }: TraceParticipant): LaneId {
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
export function sampledMessages({ run }: OverviewContext, row: DiagramRow): readonly number[] {
  return sampledRecords(row).filter((record) => run.isSent(record))
}
