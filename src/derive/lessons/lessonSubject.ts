/**
 * Finds what to highlight for one part (page) of a lesson. The part names subjects, such as "the newest DECLINE" or
 * "the master's lane"; this module turns them into trace records, lanes, timeline tracks and state machines. Records
 * and the `cursor` are indexes into the trace. The sequence diagram is divided into chapters, each with a body of rows;
 * the Overview is its least detailed level.
 */
import type { RecordPattern, Subject } from '#model/lesson/document.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { DiagramBody, DiagramModel } from '../diagram/types.ts'
import { historyOf } from '../history/history.ts'
import { tasksUntil, workloadsUntil } from '../history/steps.ts'
import type { TimelineTarget } from '../timeline/types.ts'
import { stateIndex } from '../trace/stateIndex.ts'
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

/** What the diagram highlights. */
export interface DiagramSubjects {
  /** The records whose rows are highlighted. If the level of detail hides one of them, the diagram adds its row. */
  readonly records: readonly number[]
  readonly lanes: readonly string[]
  /** The `state` records that hold at the cursor. They may belong to earlier chapters. */
  readonly states: readonly number[]
}

export function diagramSubjects(run: DisplayedRun, subjects: readonly Subject[]): DiagramSubjects {
  const { trace, cursor } = run
  const records = subjects.flatMap((subject) => (subject.kind === 'row' ? (recordOfSubject(run, subject) ?? []) : []))
  const lanes: string[] = []
  const states: number[] = []
  // The state chart panel shows only one chart. The diagram stands in for the others, by highlighting their states.
  const chartInPanel = subjects.find(({ kind }) => kind === 'chart')
  for (const subject of subjects) {
    if (subject === chartInPanel) continue
    if (subject.kind === 'lane') lanes.push(...lanesOfSubject(run, subject.id))
    if (subject.kind === 'state' || subject.kind === 'chart') {
      const machine = machineOfSubject(trace, cursor, subject.id)
      const state = machine === null ? null : stateIndex(trace).at(machine, cursor)
      if (state) states.push(state.ordinal)
      else lanes.push(...lanesOfSubject(run, subject.id)) // No such machine has started yet.
    }
  }
  return { records, lanes, states }
}

/** A `row` subject names its record by a pattern (`match`) or by its index (`ordinal`). The default is the cursor. */
function recordOfSubject(run: DisplayedRun, { match, ordinal }: Subject & { readonly kind: 'row' }) {
  const { trace, cursor, isOverview } = run
  const record = match ? newestMatch(trace, cursor, match) : Math.min(cursor, ordinal ?? cursor)
  if (record < 0) return undefined
  const type = trace.typeOf(record)
  const isMessage = MESSAGE_TYPES.includes(type)
  // A pattern asks for this very message or timer, so it is shown even if the diagram has to add a row for it.
  if (match && (isMessage || type === 'timer')) return record
  // The detailed levels draw single messages, whereas a row of the Overview sums up many.
  if (isMessage && !isOverview) return record
  return recordOfNearestRow(run, record)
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

/** A record that identifies the row at `index`. Rows can share records, so prefer one that maps back to this row. */
export function recordOfRow(body: DiagramBody, index: number): number | undefined {
  const records = rowAt(body, index)?.records ?? []
  return records.findLast((record) => body.indexOf(record) === index) ?? records.at(-1)
}

/**
 * Picks an existing row to stand for a record, and returns that row's record. It takes the newest row if the record
 * completes it. Otherwise it follows the record's chain of causes to one that has a row, as from a change of state to
 * the message that triggered it. If that fails too, it takes the newest row after all.
 */
function recordOfNearestRow({ trace, model, cursor }: DisplayedRun, record: number): number | undefined {
  // Chapters overlap in time, so the one on screen at the record's time need not be the record's own. We search both.
  const chapterIds = new Set([model.defaultChapterAt(record), model.chapterOf(record, cursor)])
  const bodies = [...chapterIds].flatMap((id) => (id === null ? [] : model.bodyAt(id, cursor)))
  const [shownBody] = bodies
  if (!shownBody) return undefined
  const newestRowIndex = Math.max(0, shownBody.newest) // `newest` is -1 until a message has arrived.
  const endsNewestRow = rowAt(shownBody, newestRowIndex)?.completeOrdinal === record
  if (endsNewestRow) return recordOfRow(shownBody, newestRowIndex)
  const fromMs = (trace.at[record] ?? 0) - CAUSE_LOOKBACK_MS
  for (let i = record; i >= 0 && (trace.at[i] as number) >= fromMs; i = trace.cause[i] as number) {
    const body = bodies.find((candidate) => candidate.indexOf(i) >= 0)
    if (body) return recordOfRow(body, body.indexOf(i))
  }
  return recordOfRow(shownBody, newestRowIndex)
}

const EXECUTOR_PREFIXES = ['exec', 'task', 'daemon']
const MASTER_KINDS = ['master', 'allocator', 'registry', 'observer']

/** The Overview has one lane for each framework, and one each for the client, the master, all agents and all executors. */
function overviewLane(scenario: Scenario, kind: string, name: string): string {
  if (scenario.frameworks.some(({ id }) => id === name)) return `framework:${name}`
  if (EXECUTOR_PREFIXES.some((prefix) => kind.startsWith(prefix))) return 'executors'
  if (MASTER_KINDS.includes(kind)) return 'master'
  return kind === 'client' ? 'client' : 'agents'
}

/** The lanes for an id, which is `KIND:NAME` (`driver:marathon`) or one word. */
function lanesOfSubject({ model, cursor, scenario, isOverview }: DisplayedRun, idPattern: string): readonly string[] {
  const [kind = '', name] = idPattern.split(':')
  if (isOverview) return [overviewLane(scenario, kind, name ?? idPattern)]
  const openChapter = model.defaultChapterAt(cursor)
  const ids = openChapter === null ? [] : model.bodyAt(openChapter, cursor).lanes.map(({ id }) => id)
  // `agent-*` finds `agent-1`; `daemon:agent-1` finds the shared lane `daemon`; `updates` finds `updates:agent-1`.
  return ids.filter((id) => matchesValue(idPattern, id) || id === kind || id.startsWith(`${idPattern}:`))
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
    const isWanted = ({ id }: { readonly id: string }): boolean => matchesValue(subject.id, id)
    if (subject.kind === 'track') return [{ track: workloads.findLast(isWanted)?.id ?? subject.id }]
    const task = workloads.flatMap((workload) => tasksUntil(workload, cursor)).findLast(isWanted)
    return task ? [{ task: task.id }] : []
  })
}

/** The newest state machine at a cursor whose id matches a pattern such as `master/task:*`. */
export function machineOfSubject(trace: TraceStore, cursor: number, idPattern: string): string | null {
  const index = stateIndex(trace)
  return index.ids.findLast((id) => matchesValue(idPattern, id) && index.at(id, cursor) !== null) ?? null
}
