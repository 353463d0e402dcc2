/**
 * Prepares the rows of the Overview, the least detailed sequence diagram, for drawing: adds arrival times, pauses and
 * marks (state changes shown on a lane, or lifeline). A row summarizes the trace records whose indexes are in
 * `records`, and is complete at the record `stop`. It has hops (arrows), or is a note on a single `lane`.
 * Besides these regular rows, rows are added for restarts and for records that the user asked to see (`revealed`).
 */
import { canonicalPath } from '#model/marathon/ids.ts'
import type { Role } from '#model/roles.ts'
import { appOfId } from '#model/taskOwner.ts'
import { reportedState, textsIn } from '#model/trace/messageParts.ts'
import { RECORD } from '#model/trace/records.ts'
import type { LaneId, OverviewRow } from '../overview/chapter.ts'
import type { ViewOptions } from '../view.ts'
import { effectsOf, causingEventOf, rowEventOf } from './effects.ts'
import type { LabelContext } from './labels.ts'
import { type TraceParticipant, GROUP_BY_ROLE } from './participants.ts'
import { RowList } from './rowList.ts'
import { eventRow, labelledPause, messageRow } from './rows.ts'
import { SHORT_TIMER_MS } from './runIndex.ts'
import { buildStateMark, chooseStateMarks, MAJOR_RANK } from './stateMarks.ts'
import { isQueued, isRetried } from './statusUpdates.ts'
import type { DiagramBody, DiagramRow, Lane } from './types.ts'

interface Context extends Pick<LabelContext, 'run' | 'words' | 'cursor'> {
  /** The app that the chapter is about. An offer may also launch instances of others, which are not marked. */
  readonly app?: string | null | undefined
}

/** Number of records read from each end of a row for its marks: one row may cover a thousand agents. */
const SAMPLE_SIZE = 40
/** The zoom level next to the Overview, whose rules decide which event caused a state change. */
const MESSAGES_DEPTH = 1
const NO_LANES: readonly Lane[] = []
/** Minimum virtual ms between two rows for a pause to be drawn between them. */
const PAUSE_MS = 500

function overviewLane({ role, framework }: TraceParticipant): LaneId {
  const group = GROUP_BY_ROLE[role]
  if (group === 'scheduler') return `framework:${framework}`
  return group === 'agent' || group === 'executor' ? `${group}s` : group
}

/** The first and the last records of a row, since a status lists its later hops after all its first ones. */
function sampledRecords({ records }: OverviewRow): readonly number[] {
  return records.length <= 2 * SAMPLE_SIZE
    ? records
    : [...records.slice(0, SAMPLE_SIZE), ...records.slice(-SAMPLE_SIZE)]
}

/**
 * The master gives a task the update's `latestState`, which may be ahead of the row's status. If only some of the row's
 * tasks are ahead, their states are not marked; if all are, the label names the latest state.
 */
function withLatestState({ run, words }: Context, row: OverviewRow, states: readonly number[]) {
  const { trace } = run
  const status = row.shape === 'status' ? reportedState(trace, row.records[0] as number) : undefined
  const forwarded = sampledRecords(row).filter((i) => run.sentRecordOf(i) === i && run.from(i).role === 'agent')
  const latestOf = (sent: number) => textsIn(trace, sent, 'latestState')[0] ?? status
  const ahead = status === undefined ? [] : forwarded.filter((sent) => latestOf(sent) !== status)
  if (ahead[0] === undefined) return { row, states }
  if (ahead.length < forwarded.length)
    return { row, states: states.filter((state) => !ahead.includes(run.sentRecordOf(trace.cause[state] as number))) }
  const gloss = words.t('latestState', { state: words.maybe(`task.${latestOf(ahead[0])}`, {}, '') })
  const glossed = (name: string): string => words.t('glossed', { name, gloss })
  return { row: { ...row, label: glossed(row.label), shortLabel: glossed(row.shortLabel) }, states }
}

/** Adds to a row its marks, its arrival time and, for a lost, delayed or queued message, a remark. */
function withMarks(context: Context, source: OverviewRow, revealed: readonly number[]): DiagramRow {
  const { run, words, cursor } = context
  const { trace } = run
  const events = sampledRecords(source)
    .map((record) => rowEventOf(run, record, MESSAGES_DEPTH))
    .filter((event) => event <= cursor && trace.type[event] !== RECORD.sent)
  // A note that cites `state` records marks only those, not every state that the same event changed.
  const cited = sampledRecords(source).filter((record) => trace.type[record] === RECORD.state)
  const caused =
    source.lane && cited.length > 0 ? cited : events.flatMap((event) => effectsOf(run, event, MESSAGES_DEPTH).states)
  const lanes = source.lane ? [source.lane] : source.hops.filter(({ fate }) => fate === 'arrived').map(({ to }) => to)
  const isAboutState =
    !source.lane || cited.length > 0 || source.records.some((record) => trace.type[record] === RECORD.action)
  const rowApp = source.owner?.app ?? context.app
  const isOfRowApp = ({ instance }: TraceParticipant): boolean =>
    !rowApp || canonicalPath(appOfId(instance ?? '') ?? rowApp) === canonicalPath(rowApp)
  const laneOf = (part: TraceParticipant) =>
    lanes.includes(overviewLane(part)) && isOfRowApp(part) ? overviewLane(part) : null
  const reachedStates = isAboutState ? caused.filter((state) => state <= cursor) : []
  const { row, states } = withLatestState(context, source, reachedStates)
  const marks = chooseStateMarks(run, words, states, { laneOf, minRank: MAJOR_RANK, preferred: revealed })
  const sent = sampledRecords(row).filter((record) => run.sentRecordOf(record) === record)
  const delayed = sent.findLast((i) => run.delayMsOf(i) > 0)
  if (row.shape === 'status' && row.hops.some(({ fate }) => fate === 'lost'))
    return { ...row, marks, ...arrivalTime(context, row.stop), remark: words.t('lost') }
  if (delayed === undefined)
    return { ...row, marks, ...arrivalTime(context, row.stop), ...queueRemark(context, row, sent) }
  // Next does not wait for a late message, but its row stands where it arrives.
  const stop =
    run.arrivalOrLossOf(delayed) >= 0 && run.arrivalOrLossOf(delayed) <= cursor
      ? Math.max(row.stop, run.arrivalOrLossOf(delayed))
      : Infinity
  const remark = words.t('delayed', { span: words.duration(run.delayMsOf(delayed)) })
  return { ...row, marks, stop, remark, ...arrivalTime(context, stop) }
}

function arrivalTime({ run, cursor }: Context, stop: number) {
  return stop <= cursor ? { atMs: run.trace.at[stop] as number } : {}
}

/** The remark for a status update that waited in the agent's update stream; empty for other rows. */
function queueRemark({ run, words }: Context, row: OverviewRow, sent: readonly number[]) {
  const hopFrom = (role: Role) => sent.find((i) => run.from(i).role === role)
  const [entered, left] = row.shape === 'status' ? [hopFrom('execdriver'), hopFrom('agent')] : []
  if (entered === undefined || left === undefined || !isQueued(run, run.arrivalOrLossOf(entered))) return {}
  const ms = (run.trace.at[left] as number) - (run.trace.at[run.arrivalOrLossOf(entered)] as number)
  return ms >= PAUSE_MS ? { remark: words.t('queuedFor', { span: words.duration(ms) }) } : {}
}

/** Builds a row that the Overview lacks (a message, timer or restart) as at Messages, on the Overview's lanes. */
function addedRow(context: Context, view: ViewOptions, record: number): DiagramRow {
  const { run, cursor } = context
  const list = new RowList(run, record, {
    depth: MESSAGES_DEPTH,
    followFilter: null,
    hiddenLanes: [],
    openFolds: [],
    revealed: new Set(),
  })
  const rowContext = { ...context, dialect: view.dialect, isOneInstance: false, list, end: Infinity, revealed: [] }
  const from = overviewLane(run.from(record))
  const onLane = ({ marks = [] }: DiagramRow, lane: string) => marks.map((mark) => ({ ...mark, lane }))
  if (run.sentRecordOf(record) < 0) {
    const row = eventRow(rowContext, record, record)
    return { ...row, lane: from, marks: onLane(row, from) }
  }
  const end = run.arrivalOrLossOf(record) <= cursor ? run.arrivalOrLossOf(record) : -1
  const row = messageRow(rowContext, record, end < 0 ? [] : [end], end < 0 ? Infinity : end)
  const to = overviewLane(run.to(record))
  return { ...row, hops: row.hops.map(({ step, fate }) => ({ from, to, step, fate })), marks: onLane(row, to) }
}

/** The acknowledgements that ended the retries of an update, and so released one that was queued behind it. */
function releasingAcknowledgements({ run }: Context, rows: readonly OverviewRow[]): readonly number[] {
  return rows.flatMap((row) => {
    const updates = row.shape === 'status' ? sampledRecords(row).filter((i) => run.sentRecordOf(i) === i) : []
    const causes = updates.map((sent) => run.sentRecordOf(causingEventOf(run, sent, MESSAGES_DEPTH)))
    return causes.filter((i) => i >= 0 && run.messageTypeOf(i).isAcknowledgement && isRetried(run, i)).slice(0, 1)
  })
}

/** The restarts of those schedulers whose exit, or whose SUBSCRIBE after the restart, is among the rows. */
function restartsAfter({ run }: Context, rows: readonly OverviewRow[]): readonly number[] {
  const { at, cause } = run.trace
  const isExit = ({ lane, stop }: OverviewRow, restart: number): boolean =>
    lane === overviewLane(run.from(restart)) &&
    Math.abs((at[stop] as number) - (at[cause[restart] as number] as number)) <= SHORT_TIMER_MS
  const isResubscribe = ({ hops: [hop], records: [sent = -1] }: OverviewRow, restart: number): boolean =>
    hop?.from === overviewLane(run.from(restart)) &&
    sent > restart &&
    run.trace.text(run.trace.name[sent] as number) === 'SUBSCRIBE' &&
    (at[sent] as number) - (at[restart] as number) < PAUSE_MS
  return [...run.restarts].filter((restart) => rows.some((row) => isExit(row, restart) || isResubscribe(row, restart)))
}

/** Drops the marks of an added row that would stand above an earlier state of the same machine. */
function withoutEarlyMarks(row: DiagramRow, regularRows: readonly DiagramRow[]): DiagramRow {
  const below = regularRows.flatMap(({ stop, marks = [] }) => (stop > row.stop ? marks : []))
  const marks = (row.marks ?? []).filter(
    (mark) => !below.some(({ machine, ordinal }) => machine === mark.machine && ordinal < mark.ordinal),
  )
  return { ...row, marks }
}

/** Marks each state on its first row only. A new offer is never marked, because it has a row of its own. */
function withUniqueMarks({ run }: Context, rows: readonly DiagramRow[]): readonly DiagramRow[] {
  const marked = new Set<number>()
  return rows.map((row) => {
    const marks = (row.marks ?? []).filter(
      ({ ordinal }) => !marked.has(ordinal) && run.trace.toAt(ordinal) !== 'outstanding',
    )
    for (const { ordinal } of marks) marked.add(ordinal)
    return { ...row, marks }
  })
}

/** Sets `sentAfter` on each delayed message, so that its arrow slants down from the row after which it was sent. */
function withSlopes({ run }: Context, rows: readonly DiagramRow[]): readonly DiagramRow[] {
  return rows.map((row, k) => {
    const [[hop, secondHop], [sent = -1]] = [row.hops, row.records]
    if (!hop || secondHop || hop.fate === 'sent') return row
    const isDelayedMessage = run.sentRecordOf(sent) === sent && run.delayMsOf(sent) !== 0
    if (!isDelayedMessage) return row
    const sentAtMs = run.trace.at[sent] as number
    const cause = run.sentRecordOf(causingEventOf(run, sent, MESSAGES_DEPTH))
    const above = rows.slice(0, k)
    const after = above.findLastIndex(({ records }) => records.includes(cause))
    const sentAfter = after >= 0 ? after : above.findLastIndex(({ atMs = Infinity }) => atMs <= sentAtMs)
    return { ...row, hops: [{ ...hop, sentAfter }] }
  })
}

/** Whether a row is the note about the wait for an offer. It names its duration, so it is drawn as a pause. */
const isPause = (row: DiagramRow): boolean => row.shape === 'note' && row.id.includes('/round-')

/** Sorts rows by their arrival. A pause stands above the added rows that come late in it, such as a REVIVE. */
function sortedByArrival(regularRows: readonly DiagramRow[], added: readonly DiagramRow[]): readonly DiagramRow[] {
  const sortKey = (row: DiagramRow): number => {
    const beganMs = (isPause(row) ? regularRows[regularRows.indexOf(row) - 1]?.atMs : undefined) ?? Infinity
    return Math.min(row.stop, ...added.filter(({ atMs = 0 }) => atMs >= beganMs + PAUSE_MS).map(({ stop }) => stop))
  }
  // Two rows in flight both have the key Infinity; `|| 0` replaces their NaN difference.
  return [...regularRows, ...added].sort((a, b) => sortKey(a) - sortKey(b) || 0)
}

/** Inserts a pause, labelled with its duration, wherever at least `PAUSE_MS` pass between two rows. */
function withPauses({ run, words }: Context, rows: readonly DiagramRow[]): readonly DiagramRow[] {
  const { trace } = run
  let lastPauseEndMs = 0
  return rows.flatMap((row, k): readonly DiagramRow[] => {
    if (isPause(row)) lastPauseEndMs = row.atMs ?? 0
    if (isPause(row)) return [{ ...row, shape: 'pause', marks: [] }]
    const before = rows[k - 1]
    const firstRecord = row.remark === undefined ? Math.max(row.records[0] ?? 0, before?.stop ?? 0) : row.stop
    const ms = (trace.at[firstRecord] as number) - Math.max(before?.atMs ?? Infinity, lastPauseEndMs)
    // Repeated rows are drawn in a frame, with no pause next to them. The negated comparison also rejects NaN.
    if (!(ms >= PAUSE_MS) || row.repeat || before?.repeat) return [row]
    const label = words.duration(Math.round(ms / 100) * 100)
    return [labelledPause(`pause-${row.id}`, label, row.stop), row]
  })
}

/** `revealed`: the records of `view.revealed` that belong to this chapter. */
export function overviewBody(
  context: Context,
  view: ViewOptions,
  overviewRows: readonly OverviewRow[],
  revealed: readonly number[],
): DiagramBody {
  const { run, cursor } = context
  const shows = (row: DiagramRow, record: number): boolean =>
    row.records.includes(record) ||
    (!isTimer(record) &&
      !run.restarts.has(record) &&
      row.records.includes(run.sentRecordOf(rowEventOf(run, record, MESSAGES_DEPTH)))) ||
    (row.marks ?? []).some(({ ordinal }) => ordinal === record)
  const isTimer = (record: number): boolean => run.trace.type[record] === RECORD.timer
  const regularRows = overviewRows.map((row) => withMarks(context, row, revealed))
  const extraRecords = [
    ...restartsAfter(context, overviewRows),
    ...releasingAcknowledgements(context, overviewRows),
    ...revealed.map((i) => (isTimer(i) ? i : run.sentRecordOf(i))),
  ]
  const added = [...new Set(extraRecords)]
    .filter((record) => record >= 0 && record <= cursor && !regularRows.some((row) => shows(row, record)))
    .map((record) => withoutEarlyMarks(addedRow(context, view, record), regularRows))
  const rows = withSlopes(context, withPauses(context, withUniqueMarks(context, sortedByArrival(regularRows, added))))
  return {
    count: rows.length,
    slice: (from, to) => rows.slice(Math.max(0, from), to),
    indexOf: (record) => {
      // A note may cite the message that it is about; the message's own row comes first.
      const isKnown = record >= 0 && record < run.trace.count
      const messageRowIndex = isKnown ? rows.findIndex((row) => row.hops.length > 0 && shows(row, record)) : -1
      return messageRowIndex >= 0 || !isKnown ? messageRowIndex : rows.findIndex((row) => shows(row, record))
    },
    newest: rows.findLastIndex(({ stop }) => stop <= cursor),
    markOf: (state) => buildStateMark(run, context.words, state, overviewLane(run.from(state))),
    hidden: 0,
    lanes: NO_LANES,
    follow: null,
  }
}
