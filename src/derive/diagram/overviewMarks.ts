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

/** The `state` records that a row may mark: those that a note cites, or else the effects of a message or an action. */
function stateChangesOf({ run, cursor }: OverviewContext, row: DiagramRow): readonly number[] {
  const { type } = run.trace
  const isNote = row.lane !== null
  if (isNote) {
    const cited = sampledRecords(row).filter((record) => type[record] === RECORD.state)
    if (cited.length > 0) return cited
    if (!row.records.some((record) => type[record] === RECORD.action)) return []
  }
  // For a message, `rowEventOf` gives its arrival, or its `sent` record if it has not arrived.
  return sampledRecords(row)
    .map((record) => rowEventOf(run, record, DEPTH.messages))
    .filter((event) => event <= cursor && !run.isSent(event))
    .flatMap((event) => effectsOf(run, event, DEPTH.messages).states)
}

/** Marks the most important of `stateRecords` on each lane that the row reaches. */
function marksOf({ run, words, app, revealed }: OverviewContext, row: DiagramRow, stateRecords: readonly number[]) {
  const reachedLanes = row.lane ? [row.lane] : row.hops.filter(({ fate }) => fate === 'arrived').map(({ to }) => to)
  const rowApp = row.owner?.app ?? app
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
 * The master gives a task the `latestState` of an agent's update, which may be ahead of the status that the update
 * reports: a row "starting" would be marked "task running". If all the row's updates are ahead, its label says so.
 * If only some are, their states are not marked.
 */
function withStatusMarks(context: OverviewContext, row: DiagramRow, stateRecords: readonly number[]): DiagramRow {
  const { run, words } = context
  const status = reportedState(run.trace, row.records[0] as number)
  const latestStateOf = (update: number) => textsIn(run.trace, update, 'latestState')[0] ?? status
  const updates = sampledMessages(context, row).filter((sent) => run.from(sent).role === 'agent')
  const updatesAhead = updates.filter((update) => status !== undefined && latestStateOf(update) !== status)
  if (updatesAhead[0] !== undefined && updatesAhead.length === updates.length) {
    const gloss = words.t('latestState', { state: words.maybe(`task.${latestStateOf(updatesAhead[0])}`, {}, '') })
    const withGloss = (name: string): string => words.t('glossed', { name, gloss })
    const labels = { label: withGloss(row.label), shortLabel: withGloss(row.shortLabel) }
    return { ...row, ...labels, marks: marksOf(context, row, stateRecords) }
  }
  const reportedRecords = stateRecords.filter((record) => !updatesAhead.includes(run.sentRecordOf(run.causeOf(record))))
  return { ...row, marks: marksOf(context, row, reportedRecords) }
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
