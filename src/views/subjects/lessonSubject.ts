/**
 * Finds what to highlight for one page of a lesson. The page names subjects, which each view resolves in its own way:
 *
 *     kind of subject   example              resolved by        to
 *     row               the newest DECLINE   diagramSubjects    a trace record, whose row the sequence diagram marks
 *     lane              `driver:marathon`    diagramSubjects    columns of that diagram
 *     state, chart      `master/task:*`      machineOfSubject   a state machine
 *     track, bar        `/web`               timelineTargets    a track or a task in the timeline
 *
 * Records and the `cursor` (the playback position) are indexes into the trace. The diagram is divided into chapters,
 * episodes such as "Submit /web", each with a body of rows. The Overview is the diagram's least detailed level, in
 * which one row sums up many messages.
 */
import type { RecordPattern, Subject } from '#model/lesson/document.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { overviewLane as laneOfParticipant } from '../diagram/overviewMarks.ts'
import type { DiagramBody, DiagramModel } from '../diagram/types.ts'
import { historyOf } from '#facts/history/history.ts'
import { tasksUntil, workloadsUntil } from '#facts/history/steps.ts'
import { runIndex } from '#facts/records/runIndex.ts'
import type { TimelineTarget } from '../timeline/types.ts'
import { stateIndex } from '#facts/trace/stateIndex.ts'
import { matchesRecord, matchesValue } from './recordPattern.ts'

/** For a record without a row, its chain of causes is searched this far back (virtual ms) for one that has a row. */
const CAUSE_LOOKBACK_MS = 20
const MESSAGE_TYPES: readonly string[] = ['sent', 'delivered', 'lost']

/** A run at a cursor, as the diagram shows it. */
export interface DisplayedRun {
  readonly trace: TraceStore
  readonly scenario: Scenario
  readonly model: DiagramModel
  readonly isOverview: boolean
  readonly cursor: number
}

/** One arrow of an Overview row: its message, and the lanes of its sender and receiver. */
export interface SubjectHop {
  readonly record: number
  readonly from: string
  readonly to: string
}

/** What the diagram highlights. */
export interface DiagramSubjects {
  /** The records whose rows are highlighted. If the level of detail hides one of them, the diagram adds its row. */
  readonly records: readonly number[]
  /** In the rows of these hops, nothing else is highlighted. */
  readonly hops: readonly SubjectHop[]
  readonly lanes: readonly string[]
  /** For each highlighted state machine, the record of its latest change, which may be in an earlier chapter. */
  readonly states: readonly number[]
}

export function diagramSubjects(run: DisplayedRun, subjects: readonly Subject[]): DiagramSubjects {
  const { trace, cursor } = run
  const records = subjects.flatMap((subject) => (subject.kind === 'row' ? (recordOfSubject(run, subject) ?? []) : []))
  const lanes: string[] = []
  const states: number[] = []
  // The state chart panel shows only one chart. The diagram stands in for the others, by highlighting their states.
  const hasBoard = subjects.some(({ kind }) => kind === 'machines')
  const chartInPanel = !hasBoard && subjects.find(({ kind }) => kind === 'chart')
  for (const subject of subjects) {
    if (subject === chartInPanel) continue
    if (subject.kind === 'lane') lanes.push(...lanesOfSubject(run, subject.id))
    if (subject.kind === 'state' || subject.kind === 'chart') {
      const machine = machineOfSubject(trace, cursor, subject.id)
      const lastChange = machine === null ? null : stateIndex(trace).at(machine, cursor)
      if (lastChange) states.push(lastChange.ordinal)
      else lanes.push(...lanesOfSubject(run, subject.id)) // No such machine has started yet.
    }
  }
  return { records, hops: subjects.flatMap((subject) => hopOfSubject(run, subject) ?? []), lanes, states }
}

/** A pattern that names both ends of a message means only that hop. */
function hopOfSubject({ trace, scenario, cursor, isOverview }: DisplayedRun, subject: Subject): SubjectHop | null {
  const pattern = isOverview && subject.kind === 'row' ? subject.match : undefined
  if (!pattern?.where?.['from'] || !pattern.where['to'] || !MESSAGE_TYPES.includes(pattern.type)) return null
  const record = newestMatch(trace, cursor, pattern)
  if (record < 0) return null
  const run = runIndex(trace, scenario)
  return { record, from: laneOfParticipant(run.from(record)), to: laneOfParticipant(run.to(record)) }
}

/** A `row` subject names its record by a pattern or by its index. The default is the cursor. */
function recordOfSubject(run: DisplayedRun, subject: Subject & { readonly kind: 'row' }) {
  const { match: pattern, ordinal: namedRecord } = subject
  const { trace, cursor, isOverview } = run
  const record = pattern ? newestMatch(trace, cursor, pattern) : Math.min(cursor, namedRecord ?? cursor)
  if (record < 0) return undefined
  const type = trace.typeOf(record)
  const isMessage = MESSAGE_TYPES.includes(type)
  // A pattern asks for one particular message or timer, so the diagram must show it, even if that takes an extra row.
  if (pattern) return isMessage || type === 'timer' ? record : standInRecord(run, record)
  // An index only means "what happens here". In the Overview, that is the row which sums up the message with others.
  return isMessage && !isOverview ? record : standInRecord(run, record)
}

/** The newest record up to the cursor that fits a pattern, or -1. With `nth: 2`, the second newest. */
function newestMatch(trace: TraceStore, cursor: number, pattern: RecordPattern): number {
  let matchesLeft = pattern.nth ?? 1
  for (let i = cursor; i >= 0; i -= 1) {
    if (matchesRecord(trace, i, pattern)) matchesLeft -= 1
    if (matchesLeft === 0) return i
  }
  return -1
}

/** Builds one row. A body has no array of its rows, but builds them on demand. */
export const rowAt = (body: DiagramBody, index: number) => body.slice(index, index + 1)[0]

/**
 * The inverse of `body.indexOf`: a record by which the diagram can find the row at `index`. A record that appears in
 * several rows leads to only one of them, so not every record of the row will do.
 */
export function recordOfRow(body: DiagramBody, index: number): number | undefined {
  const records = rowAt(body, index)?.records ?? []
  return records.findLast((record) => body.indexOf(record) === index) ?? records.at(-1)
}

/** For a record that gets no row of its own, returns the record of the existing row that represents it best. */
function standInRecord(run: DisplayedRun, record: number): number | undefined {
  const { model, cursor } = run
  const shownChapter = model.defaultChapterAt(record) ?? model.chapterOf(record, cursor)
  if (shownChapter === null) return undefined
  const shownBody = model.bodyAt(shownChapter, cursor)
  // The current row is the last one whose message has arrived (`newest`), or the first row if none has.
  const currentRowIndex = Math.max(0, shownBody.newest)
  const currentRowRecord = recordOfRow(shownBody, currentRowIndex)
  // Playback pauses at the record that completes a row, so a lesson that points to that record means this row.
  if (rowAt(shownBody, currentRowIndex)?.completeOrdinal === record) return currentRowRecord
  return recordOfCausingRow(run, shownBody, record) ?? currentRowRecord
}

/** Follows a record's chain of causes to a row, such as from a change of state to the message that triggered it. */
function recordOfCausingRow(
  { trace, model, cursor }: DisplayedRun,
  shownBody: DiagramBody,
  record: number,
): number | undefined {
  const fromMs = (trace.at[record] ?? 0) - CAUSE_LOOKBACK_MS
  for (let i = record; i >= 0 && (trace.at[i] as number) >= fromMs; i = trace.cause[i] as number) {
    // Chapters overlap in time, so the row may be in another one than that on screen.
    const otherChapter = shownBody.indexOf(i) < 0 ? model.chapterOf(i, cursor) : null
    const body = otherChapter === null ? shownBody : model.bodyAt(otherChapter, cursor)
    if (body.indexOf(i) >= 0) return recordOfRow(body, body.indexOf(i))
  }
  return undefined
}

/** The kinds of components that share a lane of the Overview. `exec` covers `executor` and `execdriver`. */
const EXECUTOR_PREFIXES = ['exec', 'task']
const MASTER_KINDS = ['master', 'allocator', 'registry', 'observer']

/** The Overview has a lane per framework, and one each for the client, the master, all agents and all executors. */
function overviewLane(scenario: Scenario, kind: string, name: string): string {
  if (scenario.frameworks.some(({ id }) => id === name)) return `framework:${name}`
  if (EXECUTOR_PREFIXES.some((prefix) => kind.startsWith(prefix))) return 'executors'
  if (kind === 'daemon') return 'daemons'
  if (MASTER_KINDS.includes(kind)) return 'master'
  return kind === 'client' ? 'client' : 'agents'
}

/** The lanes for an id, which is `KIND:NAME` (`driver:marathon`) or one word that serves as both (`master`). */
function lanesOfSubject({ model, cursor, scenario, isOverview }: DisplayedRun, idPattern: string): readonly string[] {
  const [kind = '', name = kind] = idPattern.split(':')
  if (isOverview) return [overviewLane(scenario, kind, name)]
  const shownChapter = model.defaultChapterAt(cursor)
  const ids = shownChapter === null ? [] : model.bodyAt(shownChapter, cursor).lanes.map(({ id }) => id)
  return ids.filter(
    (id) =>
      matchesValue(idPattern, id) || // `agent-*` finds `agent-1`.
      id === kind || // `daemon:agent-1` finds the lane `daemon`, which all agents share.
      id.startsWith(`${idPattern}:`), // `updates` finds `updates:agent-1`.
  )
}

/** What the `track` and `bar` subjects highlight in the timeline at a cursor; of several matching tasks, the newest. */
export function timelineTargets(
  run: { readonly trace: TraceStore; readonly scenario: Scenario },
  cursor: number,
  subjects: readonly Subject[],
): readonly TimelineTarget[] {
  return subjects.flatMap((subject): readonly TimelineTarget[] => {
    if (subject.kind !== 'track' && subject.kind !== 'bar') return []
    const workloads = workloadsUntil(historyOf(run), cursor)
    const matchesSubject = ({ id }: { readonly id: string }): boolean => matchesValue(subject.id, id)
    if (subject.kind === 'track') return [{ track: workloads.findLast(matchesSubject)?.id ?? subject.id }]
    const task = workloads.flatMap((workload) => tasksUntil(workload, cursor)).findLast(matchesSubject)
    return task ? [{ task: task.id }] : []
  })
}

/** The newest state machine at a cursor whose id matches a pattern such as `master/task:*`. */
export function machineOfSubject(trace: TraceStore, cursor: number, idPattern: string): string | null {
  const index = stateIndex(trace)
  return index.ids.findLast((id) => matchesValue(idPattern, id) && index.at(id, cursor) !== null) ?? null
}

/** The machines whose lines the subjects highlight in the panel of state machines. Null if none opens that panel. */
export function linesOfSubjects(
  trace: TraceStore,
  cursor: number,
  subjects: readonly Subject[],
): readonly string[] | null {
  const patterns = subjects.flatMap((subject) => (subject.kind === 'machines' ? subject.id : []))
  if (patterns.length === 0) return null
  return patterns.flatMap((pattern) => (pattern !== '*' && machineOfSubject(trace, cursor, pattern)) || [])
}
