/**
 * Places the processes of an incident's workloads beside its rows. An *anchor* is a place at which a bar can change: a
 * chapter's line or a row. Positions are indexes of anchors, and `anchors.length` is the end of the incident.
 */
import { pairs, sum } from 'd3'
import type { DiagramRow } from '../diagram/types.ts'
import { isRollback } from '#facts/history/changes.ts'
import { isAlive } from '#facts/history/instances.ts'
import { type ProcessEnd, processEndOf } from '#facts/history/processEnd.ts'
import { serviceAt } from '#facts/history/service.ts'
import { IN_FLIGHT_MS, stepAt, stepsUntil, tasksUntil, workloadOwner } from '#facts/history/steps.ts'
import type { Task, Workload } from '#facts/history/types.ts'
import type { Chapter, LaneId } from '#narration/chapters/chapter.ts'
import { groupBy } from '#base/collections.ts'
import { launchKey } from '#facts/history/census.ts'
import { rowsAndStopsOf } from '#narration/chapters/stops.ts'
import { isKind } from '#narration/chapters/scan/eventKinds.ts'
import type { Scan } from '#narration/chapters/scan/scan.ts'
import type { ChapterEvent } from '#narration/chapters/scan/types.ts'
import { workloadOfChapter } from '#narration/result/subject.ts'
import { shortTaskId } from '#narration/text/names.ts'
import type { Owner } from '#facts/trace/owners.ts'
import { type Bracket, bracketsOf, type Extent } from './brackets.ts'
import { MAX_BARS, subjectsOf } from './chapters.ts'
import { moveExitsToTheirChapters } from './exits.ts'
import type { IncidentPlan, ShownIncident } from './incident.ts'
import { isPassedCheck } from './launches.ts'
import { isCollapsedRounds } from './rounds.ts'
import { hasKind } from './rowFacts.ts'
import type { Stretch } from './stretches.ts'
import type { IncidentContext, Wording } from './types.ts'

/** A collapsed launch may end this long after the next row, and still begin its bars. */
const OVERLAP_MS = 800

export interface Anchor {
  /** The id of the line's chapter, or of the row's stretch. */
  readonly id: string
  /** Null for a chapter's line. */
  readonly rowId: string | null
  /** The row's index in its stretch. */
  readonly index: number
  /** The bars show the processes as of this time. It never decreases. */
  readonly atMs: number
}

export interface Bar extends Extent {
  /** A pod's instance has several. */
  readonly tasks: readonly [Task, ...Task[]]
  readonly name: string
  readonly owner: Owner
  readonly column: number
  readonly isOld: boolean
  readonly parts: readonly (Extent & { readonly isServing: boolean })[]
  /** Null while the process is alive. */
  readonly end: ProcessEnd | null
}

export interface Bars {
  readonly lane: LaneId
  readonly anchors: readonly Anchor[]
  readonly bars: readonly Bar[]
  /** The ids of the chapters whose lines the bars pass, and of the stretch with which they end. */
  readonly crossedIds: readonly string[]
  readonly lastStretchId: string
  /** The processes that are alive at the end, by workload. Null if they are too many to draw. */
  readonly totals: readonly { readonly owner: Owner; readonly count: number; readonly name: string }[] | null
  /** Set if the bars of old versions stand apart: their number of columns, and the labels of both groups. */
  readonly versions: { readonly oldColumns: number; readonly labels: readonly [old: string, new: string] } | null
  readonly bracket: Bracket | null
  /** If the app is degraded: the part of that time in which it was down. `bracket` has the rest. */
  readonly downBracket: Bracket | null
}

/** The time at which an instance began to serve, if that was at most a message's flight before `row`. */
function servingSince({ workload, instance }: Task, { completeOrdinal, atMs = Infinity }: DiagramRow): number[] {
  const step = stepsUntil(workload.service, completeOrdinal).findLast(({ task }) => task?.instance === instance)
  return step && atMs - step.atMs < IN_FLIGHT_MS ? [step.atMs] : []
}

/** The times at which a row's launches start their processes, its kills end them, and its checks let them serve. */
function changesBy(scan: Scan, row: DiagramRow): readonly number[] {
  return (row.members ?? [row]).flatMap((one) => {
    if (!hasKind(one, 'launch', 'kill') && !isPassedCheck(one)) return []
    const tasks = (one.tasks ?? []).flatMap((id) => scan.history.task(id) ?? [])
    if (isPassedCheck(one)) return tasks.flatMap((task) => servingSince(task, one))
    const isItsChange = ({ isAlive: starts, ordinal }: Task['processChanges'][number]): boolean =>
      starts === hasKind(one, 'launch') && ordinal > (one.records[0] ?? 0)
    return tasks.flatMap(({ processChanges }) => processChanges.find(isItsChange)?.atMs ?? [])
  })
}

/** A line, and the rows down to the next. */
interface Section {
  readonly line: Chapter
  readonly isClosed: boolean
  readonly stretches: readonly Stretch[]
}

/** The chapters that the user has opened above or below the incident get no bars. */
function sectionsOf({ ids, causeId }: IncidentPlan, { lines, open, stretches }: ShownIncident): readonly Section[] {
  const first = lines.findIndex(({ id }) => id === causeId || ids.includes(id))
  const last = stretches.findLast(({ chapter }) => ids.includes(chapter.id))
  const byLine = groupBy(stretches, ({ line }) => line)
  return (last ? lines.slice(first, lines.indexOf(last.line) + 1) : []).map((line) => ({
    line,
    isClosed: open.every(({ chapter }) => chapter !== line),
    stretches: byLine.get(line) ?? [],
  }))
}

/** Grouped rows overlap in time. So each place has a time of its own, and a limit for the places above it. */
function anchorsOf(scan: Scan, sections: readonly Section[], subjects: readonly Workload[]): readonly Anchor[] {
  const places = sections.flatMap(({ line: chapter, stretches, isClosed }) => {
    const beforeMs = Math.min(chapter.fromMs, stretches[0]?.rows[0]?.atMs ?? Infinity) - 1
    const overlapMs = chapter.kind === 'fault' ? 0 : OVERLAP_MS
    const line = {
      id: chapter.id,
      lineId: chapter.id,
      rowId: null,
      index: -1,
      atMs: beforeMs,
      limitMs: beforeMs + overlapMs,
    }
    const rows = stretches.flatMap(({ id, entries }) =>
      entries.flatMap(({ row, atMs }, index) => {
        // A revive is for the whole framework, so it may be about another app's loss, just before this one's.
        if (row?.atMs === undefined || hasKind(row, 'revive')) return []
        const limitMs = Math.min(atMs + OVERLAP_MS, ...changesBy(scan, row)) - 1
        return { id, lineId: chapter.id, rowId: row.id, index, atMs: row.atMs, limitMs }
      }),
    )
    // What happens in a closed chapter is drawn at its line.
    const workload = workloadOfChapter(scan, chapter)
    const hasChanges = isClosed && (!workload || subjects.includes(workload))
    const keyRowMs = stretches[0]?.chapter === chapter ? stretches[0].rows[0]?.atMs : undefined
    const promptMs = keyRowMs === undefined ? chapter.fromMs + (workload ? IN_FLIGHT_MS : 0) : keyRowMs - 1
    const untilMs = workload && stretches.length === 0 ? chapter.toMs : promptMs
    return [line, ...(hasChanges ? [{ ...line, atMs: untilMs }] : []), ...rows]
  })
  let [limitMs, latestMs] = [Infinity, -Infinity]
  for (const place of places.toReversed()) {
    place.atMs = Math.min(place.atMs, limitMs)
    limitMs = Math.min(limitMs, place.limitMs)
  }
  for (const place of places) place.atMs = latestMs = Math.max(latestMs, place.atMs)
  moveExitsToTheirChapters(scan, places, subjects)
  return places
}

/** The checks that have passed already, although their row is still to come. */
function checksAhead({ scan, current, now }: IncidentContext) {
  const isCheck = ({ kind }: Pick<ChapterEvent, 'kind'>): boolean => isKind(kind, 'healthy', 'healthyUpdate')
  const chapter = scan.chaptersById.get(current.id)
  const ends = chapter
    ? rowsAndStopsOf(scan, chapter)
        .rows.filter(isCheck)
        .map((row) => row.completeOrdinal)
    : []
  if (!chapter || ends.every((end) => end <= now.ordinal)) return []
  const shownUntil = ends.findLast((end) => end <= now.ordinal) ?? 0
  return chapter.events.filter((event) => isCheck(event) && event.ordinal > shownUntil && event.ordinal <= now.ordinal)
}

/** The position of the passed check with which each task first serves, by its id; Infinity until that row is complete. */
function checkPositions(
  context: IncidentContext,
  anchors: readonly Anchor[],
  stretches: readonly Stretch[],
): ReadonlyMap<string, number> {
  const { scan } = context
  const positions = new Map<string, number>()
  const place = (task: Task, checkOrdinal: number, position: number): void => {
    const sinceMs = task.workload.service.find((step) => step.task === task)?.atMs ?? 0
    if (sinceMs >= scan.timeOf(checkOrdinal) - IN_FLIGHT_MS && !positions.has(task.id)) positions.set(task.id, position)
  }
  for (const row of stretches.flatMap(({ rows }) => rows)) {
    for (const check of (row.members ?? [row]).filter((one) => hasKind(one, 'healthy', 'healthyUpdate'))) {
      const position = row.atMs === undefined ? Infinity : anchors.findIndex(({ rowId }) => rowId === row.id)
      for (const task of (check.tasks ?? []).flatMap((taskId) => scan.history.task(taskId) ?? []))
        place(task, check.records[0] ?? 0, position)
    }
  }
  for (const { task, ordinal } of checksAhead(context)) if (task) place(task, ordinal, Infinity)
  return positions
}

/** `ordinals` has the last record for each anchor, and then for the end. BCS can restart a process: that is a new bar. */
function barsOfWorkload(
  { words, scan }: IncidentContext,
  workload: Workload,
  ordinals: readonly number[],
  checks: ReadonlyMap<string, number>,
): readonly Bar[] {
  const [first = 0, last = 0] = [ordinals[0], ordinals.at(-1)]
  const isShown = (task: Task): boolean => isAlive(task, first) || (task.processChanges.at(-1)?.ordinal ?? -1) > first
  const serviceChanges = pairs(stepsUntil(workload.service, last)).flatMap(([before, step]) =>
    step.task && step.instances !== before.instances
      ? { ...step, key: launchKey(step.task), isServing: step.instances > before.instances }
      : [],
  )
  const serviceByKey = groupBy(serviceChanges, ({ key }) => key)
  const newest = stepAt(workload.versions, last)
  return [...groupBy(tasksUntil(workload, last).filter(isShown), launchKey)].flatMap(([key, tasks]) => {
    const [{ id, agent, version }] = tasks
    const name = words.t('bar.name', { instance: shortTaskId(id), agent })
    const isOld = version !== newest?.number
    const bars: Bar[] = []
    let parts: { from: number; to: number; isServing: boolean }[] = []
    const close = (end: Bar['end']): void => {
      const [from = 0, to = 0] = [parts[0]?.from, parts.at(-1)?.to]
      bars.push({ tasks, name, owner: workloadOwner(workload), column: 0, isOld, from, to, parts, end })
      parts = []
    }
    for (const [position, ordinal] of ordinals.entries()) {
      const part = parts.at(-1)
      if (part) part.to = position
      // A row that hosts share has the time of the slowest, when the others may have passed their checks already.
      const isChecked = tasks.every((task) => position >= (checks.get(task.id) ?? 0))
      const isServing = isChecked && stepAt(serviceByKey.get(key) ?? [], ordinal)?.isServing === true
      if (tasks.some((task) => isAlive(task, ordinal))) {
        if (part?.isServing !== isServing) parts.push({ from: position, to: position, isServing })
      } else if (part) close(processEndOf(scan.trace, tasks, ordinal))
    }
    if (parts.length > 0) close(null)
    return bars
  })
}

/** Gives each bar the first free column, from `offset` on. */
function inColumns(bars: readonly Bar[], offset = 0): readonly Bar[] {
  const ends: number[] = []
  return bars
    .toSorted((a, b) => a.from - b.from)
    .map((bar) => {
      const free = ends.findIndex((end) => end < bar.from)
      const column = free < 0 ? ends.length : free
      ends[column] = bar.end ? bar.to : Infinity
      return { ...bar, column: offset + column }
    })
}

export const columnCount = (bars: readonly Bar[]): number => Math.max(0, ...bars.map(({ column }) => column + 1))

/** Gives each group columns of its own. Null if they would be too many. */
function inGroups(groups: readonly (readonly Bar[])[]): readonly Bar[] | null {
  const grouped: Bar[] = []
  for (const bars of groups) grouped.push(...inColumns(bars, columnCount(grouped)))
  return columnCount(grouped) <= MAX_BARS ? grouped : null
}

/** Old versions stand left of the new one. Workloads stand apart only at a result, since a new bar would push the others aside. */
function placed({ words }: Wording, byWorkload: readonly (readonly Bar[])[], isResult: boolean, ordinal: number) {
  const all = byWorkload.flat()
  const [old, current] = [all.filter(({ isOld }) => isOld), all.filter(({ isOld }) => !isOld)]
  const byVersion = byWorkload.length === 1 && old.length > 0 && inGroups([old, current])
  if (!byVersion) return { bars: (isResult && inGroups(byWorkload)) || inColumns(all), versions: null }
  const labelOf = (bars: readonly Bar[], version: 'old' | 'new'): string => {
    const task = bars[0]?.tasks[0]
    if (!task) return ''
    const alive = bars.filter(({ end }) => end === null)
    const count = alive.length
    if (!isRollback(stepAt(task.workload.versions, ordinal))) return words.t(`bars.${version}.alive`, { count })
    // After a rollback, "old" would pass for the version that is restored.
    const numbers = new Set((count > 0 ? alive : bars).map(({ tasks }) => `v${tasks[0]?.version}`))
    return `${[...numbers].join('/')} × ${words.number(count)}`
  }
  const labels = [labelOf(old, 'old'), labelOf(current, 'new')] as const
  return { bars: byVersion, versions: { oldColumns: columnCount(byVersion.slice(0, old.length)), labels } }
}

/** `ordinal` is the last record that the bars show. If they would be too many, only the bracket is left. */
export function barsOf(plan: IncidentPlan, shown: ShownIncident, ordinal: number): Bars | null {
  const { context, situation } = plan
  const sections = sectionsOf(plan, shown)
  const stretches = sections.flatMap((section) => section.stretches)
  if (stretches.some(({ rows }) => rows.some(isCollapsedRounds))) return null
  const subjects = subjectsOf(
    situation,
    sections.map(({ line }) => line),
  )
  const isLarge = (workload: Workload): boolean => (stepAt(workload.service, ordinal)?.wanted ?? 0) > MAX_BARS
  const lastStretchId = stretches.at(-1)?.id
  if (subjects.length === 0 || lastStretchId === undefined || !stretches.some(({ isCurrent }) => isCurrent)) return null
  const anchors = anchorsOf(context.scan, sections, subjects)
  const { bracket, downBracket } = bracketsOf(context, situation.result, anchors)
  const lane: LaneId = subjects[0]?.kind === 'process' ? 'daemons' : 'executors'
  const crossedIds = sections.flatMap(({ line, isClosed }, index) => (index > 0 || isClosed ? line.id : []))
  const frame = { lane, anchors, crossedIds, lastStretchId, bracket, downBracket }
  const onlyBracket = bracket && { ...frame, bars: [], totals: null, versions: null }
  if (subjects.some(isLarge) || sum(subjects, (workload) => serviceAt(workload, ordinal)) > MAX_BARS) return onlyBracket
  const ordinals = [...anchors.map(({ atMs }) => Math.min(ordinal, context.now.trace.ordinalAt(atMs))), ordinal]
  const checks = checkPositions(context, anchors, stretches)
  const byWorkload = subjects.map((workload) => barsOfWorkload(context, workload, ordinals, checks))
  const { bars, versions } = placed(context, byWorkload, situation.result !== null, ordinal)
  if (columnCount(bars) > MAX_BARS) return onlyBracket
  const totals = byWorkload.flatMap((own) => {
    const alive = own.filter(({ end }) => end === null)
    const name = context.phrases.tasks(alive.flatMap(({ tasks }) => tasks))
    return alive[0] ? { owner: alive[0].owner, count: alive.length, name } : []
  })
  if (situation.result && bars.length === 0 && !bracket) return null
  return { ...frame, bars, totals, versions }
}
